"""Hosts 10.77.0.1, 10.77.0.2 and so on, on one medium: a bridge that loses packets, or the 802.11 of ns-3.

Each host is a network namespace without a name, which ends with its processes. The caller has to run in a namespace of
its own, too. It reaches each host by a wire that no figure counts, and the hosts reach nothing else.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import threading
from collections.abc import Mapping
from itertools import combinations
from pathlib import Path

JUDGE = "10.78.0.1"
"""The address of the caller."""

OUT_OF_RANGE_DB = 200
IN_RANGE_DB = 60

NS3_PARTS = ("core", "network", "wifi", "mobility", "propagation")

Losses = Mapping[tuple[int, int], float]
"""Two hosts, the lower first → the share of packets that they lose in either direction."""


def lacking(*, needs_ns3: bool) -> str:
    """What this machine lacks for a medium; empty if nothing."""
    if os.geteuid() != 0:
        return "it needs root, to make network namespaces"
    if missing := [one for one in ("ip", "unshare", "nsenter", "g++" if needs_ns3 else "nft") if not shutil.which(one)]:
        return f"it needs {', '.join(missing)}: on Debian, apt-get install iproute2 nftables g++"
    if needs_ns3 and not Path("/usr/include/ns3/wifi-module.h").exists():
        return "it needs ns-3: on Debian, apt-get install libns3-dev libgsl-dev"
    trial = "ip link add br0 type bridge && " + ("test -c /dev/net/tun" if needs_ns3 else "nft add table bridge trial")
    if subprocess.run(["unshare", "--net", "sh", "-c", trial], capture_output=True, check=False).returncode:
        return "this kernel allows no network namespace with " + ("a tap" if needs_ns3 else "a filtering bridge")
    return ""


def build_channel(folder: Path) -> Path:
    """Compile the program that runs ns-3."""
    source = Path(__file__).with_name("channel.cc")
    program = folder / "channel"
    libraries = [f"-lns3-{part}" for part in NS3_PARTS]
    subprocess.run(["g++", "-std=c++17", "-O1", str(source), "-o", str(program), *libraries], check=True)
    return program


def address_of(host: int) -> str:
    return f"10.77.0.{host + 1}"


class Medium:
    """All hosts are in range at first. Close it whatever happens.

    Args:
        hosts: their number.
        channel: the program of :func:`build_channel` and a rate in Mbit/s; None: a bridge.
    """

    def __init__(self, hosts: int, channel: tuple[Path, int] | None = None) -> None:
        self.pairs = list(combinations(range(hosts), 2))
        self.seconds: list[tuple[float, float, float]] = []
        """Of ns-3: the time since 1970, for how long stations have sent in the second before, and its greatest lag."""
        self._losses: Losses = {}
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, "bufsize": 1}
        self._holders = [
            subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec cat"], **pipes) for _ in range(hosts)
        ]
        _shell("echo 1 > /proc/sys/net/ipv6/conf/default/disable_ipv6 || true; ip link set lo up")
        _shell(f"ip address add {JUDGE}/32 dev lo; ip link add br0 up type bridge mcast_snooping 0")
        self._ns3 = None
        if channel is not None:
            self._ns3 = subprocess.Popen(["nice", "-n", "-15", str(channel[0]), str(hosts), str(channel[1])], **pipes)
            self._ns3.stdout.readline()
            threading.Thread(target=self._read_ns3, daemon=True).start()
        for host, holder in enumerate(self._holders):
            holder.stdout.readline()
            self._connect(host, holder.pid)

    def on(self, host: int, *command: object) -> list[str]:
        """A command that runs on a host."""
        return ["nsenter", "--target", str(self._holders[host].pid), "--net", *map(str, command)]

    def lose(self, losses: Losses) -> None:
        """Set what all links lose. In ns-3, a link loses either everything or what the channel makes it lose."""
        if losses == self._losses:
            return
        self._losses = losses
        if self._ns3 is not None:
            for pair in self.pairs:
                loss_db = OUT_OF_RANGE_DB if losses.get(pair) == 1.0 else IN_RANGE_DB
                self._ns3.stdin.write(f"{pair[0]} {pair[1]} {loss_db}\n")
            return
        rules = []
        for pair, share in losses.items():
            draw = f"numgen random mod 1000 < {share * 1000:.0f}" if share < 1.0 else ""
            ways = (pair, pair[::-1]) if share else ()
            rules += [f"iifname port{one} oifname port{other} {draw} drop" for one, other in ways]
        lines = ["flush ruleset", "table bridge air {", "chain losses {", "type filter hook forward priority 0", *rules]
        subprocess.run(["nft", "-f", "-"], input="\n".join([*lines, "}", "}", ""]), text=True, check=True)

    def route_along_chain(self) -> None:
        """Let each host forward packets along the row of all hosts, as a mesh does."""
        for host in range(len(self._holders)):
            routes = [
                f"ip route replace {address_of(to)} via {address_of(host + (1 if to > host else -1))} dev wlan onlink"
                for to in range(len(self._holders))
                if abs(to - host) > 1
            ]
            switches = ["echo 1 > /proc/sys/net/ipv4/ip_forward"]
            switches += [f"echo 0 > /proc/sys/net/ipv4/conf/{one}/send_redirects" for one in ("all", "wlan")]
            _shell("; ".join([*switches, *routes]), *self.on(host))

    def block_udp(self, host: int) -> None:
        """Let a host's firewall pass only TCP from the medium."""
        chain = "add table ip wall; add chain ip wall arrivals { type filter hook input priority 0; }"
        subprocess.run(
            self.on(host, "nft", f"{chain}; add rule ip wall arrivals iifname wlan meta l4proto udp drop"), check=True
        )

    def sent(self) -> tuple[int, int]:
        """The packets that all hosts have sent on the medium so far, and their bytes from the IP head on."""
        packets = length_bytes = 0
        for holder in self._holders:
            line = next(one for one in Path(f"/proc/{holder.pid}/net/dev").read_text().splitlines() if "wlan" in one)
            with_heads, count = map(int, line.partition(":")[2].split()[8:10])
            packets = packets + count
            length_bytes = length_bytes + with_heads - 14 * count
        return packets, length_bytes

    def close(self) -> None:
        for process in (*self._holders, *filter(None, [self._ns3])):
            process.stdin.close()
            process.wait()

    def _read_ns3(self) -> None:
        for line in self._ns3.stdout:
            self.seconds.append(tuple(map(float, line.split())))

    def _connect(self, host: int, pid: int) -> None:
        if self._ns3 is None:
            _shell(f"ip link add port{host} type veth peer name wlan netns {pid}; ip link set port{host} master br0 up")
        else:
            _shell(f"ip link set tap{host} netns {pid} name wlan")
        _shell(f"ip link add wire{host} up type veth peer name wire netns {pid}")
        _shell(f"ip route add {address_of(host)} dev wire{host} src {JUDGE}")
        commands = (
            "echo 0 > /proc/sys/net/ipv4/ip_forward",
            "echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6 || true",
            "ip link set lo up; ip link set wire up",
            f"ip link set wlan address 00:00:00:00:00:{host + 1:02x} gso_max_segs 1 up",
            f"ip address add {address_of(host)}/24 dev wlan; ip route add {JUDGE} dev wire",
        )
        _shell("; ".join(commands), *self.on(host))


def _shell(commands: str, *before: str) -> None:
    subprocess.run([*before, "sh", "-ec", commands], check=True)
