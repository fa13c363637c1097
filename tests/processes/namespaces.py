"""Hosts on one machine: network namespaces in a row, with clocks of their own where the kernel has them."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Sequence


class NoNamespaces(Exception):
    """This machine allows none; the text says why."""


class HostNetwork:
    """Hosts 10.77.0.1, 10.77.0.2 and so on. Close it whatever happens.

    Each host reaches only its neighbours, and forwards nothing. As on a radio channel, all have one subnet, and what
    is sent to a host out of range is lost without notice.

    Args:
        leads_s: how far the clock of each host is ahead of this machine's, seconds.

    Raises:
        NoNamespaces: it cannot be made; nothing is left behind.
    """

    def __init__(self, leads_s: Sequence[int]) -> None:
        if os.geteuid() != 0 or shutil.which("ip") is None:
            raise NoNamespaces("needs root and iproute2")
        self._leads_s = list(leads_s)
        self._name = f"sightline{os.getpid()}"
        self._made: list[str] = []
        try:
            self._make(f"{self._name}s")
            for number in range(1, len(leads_s) + 1):
                self._make(f"{self._name}h{number}")
                # A new namespace may inherit the forwarding of this machine.
                forwards_nothing = ["sh", "-c", "! grep -q 1 $0 || echo 0 > $0", "/proc/sys/net/ipv4/ip_forward"]
                inside = ["ip", "netns", "exec", f"{self._name}h{number}"]
                subprocess.run([*inside, *forwards_nothing], check=True, capture_output=True, text=True)
            for number in range(1, len(leads_s)):
                self._ip("s", f"link add bridge{number} up type bridge")
                self._wire(number, number + 1)
                self._wire(number + 1, number)
            for number in range(1, len(leads_s) + 1):
                self._ip(f"h{number}", "link set lo up", f"route add 10.77.0.0/24 dev to{number - 1 or 2}")
        except subprocess.CalledProcessError as problem:
            self.close()
            raise NoNamespaces(f"no network namespaces here: {problem.stderr.strip()}") from problem
        unshared = ["unshare", "--time", "--boottime", "1", "--fork", "true"]
        self._has_clocks = shutil.which("unshare") is not None and subprocess.run(unshared, check=False).returncode == 0

    def command(self, host: int, *command: str) -> list[str]:
        """A command that runs on a host, which counts from 1."""
        inside = ["ip", "netns", "exec", f"{self._name}h{host}"]
        if self._leads_s[host - 1] and self._has_clocks:
            lead = str(self._leads_s[host - 1])
            inside += ["unshare", "--time", "--boottime", lead, "--monotonic", lead, "--fork", "--kill-child"]
        return [*inside, *command]

    def reboot(self, host: int) -> None:
        """Set a host's clock back for its later commands, as a reboot does. The caller ends its processes."""
        self._leads_s[host - 1] //= 2

    def link(self, host: int, *, holds: bool) -> None:
        """Cut the link between a host and the next one, or heal it. Neither is told."""
        self._ip("s", f"link set from{host}to{host + 1} " + (f"master bridge{host}" if holds else "nomaster"))

    def close(self) -> None:
        """Remove everything."""
        for name in self._made:
            subprocess.run(["ip", "netns", "delete", name], check=False)

    def _make(self, name: str) -> None:
        subprocess.run(["ip", "netns", "add", name], check=True, capture_output=True, text=True)
        self._made.append(name)

    def _wire(self, host: int, other: int) -> None:
        """Connect a host to the bridge that it shares with a neighbour."""
        port = f"from{host}to{other}"
        device = f"to{other}"
        self._ip(
            "s",
            f"link add {port} type veth peer name {device} netns {self._name}h{host}",
            f"link set {port} master bridge{min(host, other)} up",
        )
        self._ip(f"h{host}", f"address add 10.77.0.{host} peer 10.77.0.{other} dev {device}", f"link set {device} up")

    def _ip(self, place: str, *commands: str) -> None:
        words = ["ip", "-n", f"{self._name}{place}", "-batch", "-"]
        subprocess.run(words, input="\n".join(commands) + "\n", check=True, capture_output=True, text=True)
