"""Runs examples/mesh.sh with stand-ins for the programs that it calls. Its files go into a folder."""

import subprocess

from tests.launcher.run.hosts.stand_ins import SUDO
from tests.places import ROOT

PROGRAMS = {
    "sudo": SUDO,
    "systemctl": "#!/bin/sh\n",
    "nft": "#!/bin/sh\n",
    "iw": r"""#!/bin/sh
case "$*" in
dev) printf '\tInterface wlan%s\n' 0 1 2 3 ;;
"dev wlan"[0-5]" info") printf 'Interface %s\n\ttype managed\n\twiphy %s\n' "$2" "${2#wlan}" ;;
"phy#0 info") printf '\t\t * managed\n' ;;
phy*) printf '\t\t * managed\n\t\t * mesh point\n' ;;
"dev wlan1 get mesh_param mesh_nolearn") echo 1 ;;
*) exit 237 ;;
esac
""",
    "readlink": """#!/bin/sh
case $2 in */wlan[$USB]/device) echo /sys/devices/usb1/1-1 ;; */driver) echo /sys/bus/usb/drivers/$DRIVER ;; esac
""",
    "rfkill": r"""#!/bin/sh
printf '%s: Wireless LAN\n\tSoft blocked: %s\n\tHard blocked: %s\n' \
    "0: phy0" yes no "1: phy1" no no "2: phy4" yes no "3: phy5" no yes "4: phy11" yes no
""",
    "ip": """#!/bin/sh
case "$*" in
*address*wlan[02]*) echo "3: $5 inet 192.0.2.7/24 scope global" ;;
*link*) echo "4: $5: <BROADCAST> link/ether 06:00:00:00:00:99 brd ff:ff:ff:ff:ff:ff permaddr 02:00:00:00:00:11" ;;
esac
""",
}
"""wlan0 is a built-in card, wlan1 a free adapter, and wlan2 one that is connected. wlan3 lacks mesh_nolearn.
wlan4 is blocked as on a Raspberry Pi without a country, and wlan5 by a switch."""


def join(home, *arguments, usb="012", driver="mt76x2u"):
    (home / "bin").mkdir(parents=True)
    for name, text in PROGRAMS.items():
        (home / "bin" / name).write_text(text)
        (home / "bin" / name).chmod(0o755)
    shell = {
        "HOME": str(home),
        "PATH": f"{home}/bin:/usr/bin:/bin",
        "USB": usb,
        "DRIVER": driver,
    }
    return subprocess.run(["sh", ROOT / "examples" / "mesh.sh", *arguments], env=shell, capture_output=True, text=True)
