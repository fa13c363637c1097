"""A laptop: a host of a medium, with a home of its own, and with stand-ins for the programs that need a Wi-Fi card.

``wlan`` is its USB adapter, and ``builtin`` the card of the hotspot. The scripts' calls of ``ip`` are real, so a laptop
has an address only if its scripts set one. What they write below /etc goes to the laptop's home.
"""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from tests.campaigns.air.medium import Medium
from tests.places import ROOT

PROGRAMS = {
    "sudo": r"""case $1 in
tee) mkdir -p "$HOME${2%/*}" && cat > "$HOME$2" ;;
nmcli | systemctl) "$@" ;;
*) exit 127 ;;
esac""",
    "systemctl": r"""[ "$1" = restart ] || exit 0
commands=$(sed -nE "s|/etc/|$HOME/etc/|; s/^ExecStart=-?//p" "$HOME/etc/systemd/system/$2.service")
if grep -q Type=oneshot "$HOME/etc/systemd/system/$2.service"; then
    [ ! -e "$HOME/flight_mode" ] && sh -ec "$commands"
else
    setsid sh -c "$commands" >/dev/null 2>&1 &
    echo $! > "$HOME/$2.pid"
fi""",
    "systemd-inhibit": 'while [ "${1#--}" != "$1" ]; do shift; done; exec "$@"',
    "iw": r"""case "$*" in
dev) printf '\tInterface builtin\n\tInterface wlan\n' ;;
"dev wlan info") printf '\ttype %s\n\twiphy 1\n' "$(cat "$HOME/mode" 2>/dev/null || echo managed)" ;;
"dev wlan set type mp") echo 'mesh point' > "$HOME/mode" ;;
"phy#1 info") printf '\t\t * mesh point\n' ;;
*" get mesh_param mesh_nolearn") echo 1 ;;
esac""",
    "readlink": 'case "$*" in */wlan/device) echo /sys/devices/usb1/1-1 ;; *) command -p readlink "$@" ;; esac',
    "rfkill": "",
    "nmcli": r"""case "$*" in
*"STATE device") printf 'builtin:wifi:connected\nwlan:wifi:unmanaged\n' ;;
*"WIFI-PROPERTIES.AP device show builtin") echo yes ;;
"connection show "*) test -f "$HOME/hotspot" ;;
"connection add "*) echo "$*" | sed -E 's/.* ssid ([^ ]+).* wifi-sec.psk ([^ ]+).*/\1 \2/' > "$HOME/hotspot.secret" ;;
*" 802-11-wireless.ssid connection show "*) cut -d ' ' -f 1 "$HOME/hotspot.secret" ;;
*" 802-11-wireless-security.psk connection show "*) cut -d ' ' -f 2 "$HOME/hotspot.secret" ;;
*" ipv4.addresses "*) echo "$*" | sed 's/.* ipv4.addresses //' > "$HOME/hotspot" ;;
"connection up "*) ip address add "$(cat "$HOME/hotspot")" dev builtin ;;
esac""",
}


class Laptop:
    """Switch it off whatever happens.

    Args:
        medium: joins the adapters.
        host: this laptop's number there.
        home: a new folder.
        environment: of Python, in which Sightline is installed.
    """

    def __init__(self, medium: Medium, host: int, home: Path, environment: Path) -> None:
        self.host = host
        self.home = home
        self._medium = medium
        self._process: subprocess.Popen[bytes] | None = None
        stand_ins = home / "stand_ins"
        (stand_ins / "pyroute2" / "netlink").mkdir(parents=True)
        for name, text in PROGRAMS.items():
            (stand_ins / name).write_text(f"#!/bin/sh\n{text}\n")
            (stand_ins / name).chmod(0o755)
        shutil.copy(Path(__file__).with_name("card.py"), stand_ins / "pyroute2" / "iwutil.py")
        (stand_ins / "pyroute2" / "__init__.py").touch()
        (stand_ins / "pyroute2" / "netlink" / "exceptions.py").write_text("class NetlinkError(Exception): ...\n")
        self._variables = {name: value for name, value in os.environ.items() if "DISPLAY" not in name} | {
            "HOME": str(home),
            "XDG_CACHE_HOME": os.environ.get("XDG_CACHE_HOME", str(Path.home() / ".cache")),
            "PATH": f"{stand_ins}:{environment / 'bin'}:{os.environ['PATH']}",
            "PYTHONPATH": f"{stand_ins}:{ROOT}",
            "PYTHONUTF8": "1",
        }
        subprocess.run(medium.on(host, "ip", "address", "flush", "dev", "wlan"), check=True)

    def start(self, command: str) -> None:
        """Type a command into the laptop's terminal."""
        with (self.home / "terminal.txt").open("ab", buffering=0) as terminal:
            terminal.write(f"$ {command}\n".encode())
            self._process = subprocess.Popen(
                self._medium.on(self.host, "sh", "-c", f"exec {command}"),
                cwd=self.home,
                env=self._variables,
                stdin=subprocess.DEVNULL,
                stdout=terminal,
                stderr=terminal,
                start_new_session=True,
            )

    def call(self, command: str) -> str:
        """Type a command, and wait until it has succeeded. Returns what it has printed."""
        self.start(command)
        assert self.wait() == 0, self.printed()
        return self.printed().rpartition(f"$ {command}\n")[2]

    def printed(self) -> str:
        return (self.home / "terminal.txt").read_text()

    def is_busy(self) -> bool:
        return self._process.poll() is None

    def wait(self) -> int:
        return self._process.wait(600.0)

    def press_ctrl_c(self) -> None:
        self._process.send_signal(signal.SIGINT)

    def switch_off(self) -> None:
        if self._process is not None and self.is_busy():
            with suppress(ProcessLookupError):
                os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()
        for file in self.home.glob("*.pid"):  # the services
            with suppress(ProcessLookupError):
                os.killpg(int(file.read_text()), signal.SIGKILL)
            file.unlink()
        self._take_adapter_down()

    def begin_flight_mode(self) -> None:
        """Take the adapter down, and let no service raise it, as a block by rfkill does."""
        (self.home / "flight_mode").touch()
        self._take_adapter_down()

    def end_flight_mode(self) -> None:
        """Lift the block. As in Linux, the adapter stays down."""
        (self.home / "flight_mode").unlink()

    def is_in_mesh(self) -> bool:
        """Whether the adapter is up, and has the static neighbours that it loses when it goes down."""
        return bool(subprocess.check_output(self._medium.on(self.host, "ip", "neighbour", "show", "nud", "permanent")))

    def _take_adapter_down(self) -> None:
        subprocess.run(self._medium.on(self.host, "ip", "link", "set", "wlan", "down"), check=True)

    def adapter(self) -> str:
        """The MAC address that the adapter has now."""
        shown = subprocess.check_output(self._medium.on(self.host, "ip", "-json", "link", "show", "wlan"))
        return json.loads(shown)[0]["address"]

    def hear(self, address: str, signals_dbm: Mapping[str, int]) -> None:
        """Set what the adapter with this MAC address says of its neighbours."""
        (new := self.home / "card.new").write_text(json.dumps({"address": address, "signals": signals_dbm}))
        new.replace(self.home / "card.json")

    def lend_built_in_card(self) -> None:
        """Join the card of the hotspot to the caller's device ``phone``."""
        wire = f"ip link add builtin up type veth peer name phone netns {os.getpid()}"
        subprocess.run(self._medium.on(self.host, *wire.split()), check=True)
