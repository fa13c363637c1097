"""examples/mesh.sh touches only a free adapter that has a mesh mode. Stand-ins play the programs that it calls."""

import re
import subprocess

import pytest

from tests.launcher.run.hosts.stand_ins import SUDO
from tests.places import ROOT

PROGRAMS = {
    "sudo": SUDO,
    "systemctl": "#!/bin/sh\n",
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


def test_the_mesh_returns_with_its_adapter_and_forwards_nothing(tmp_path):
    assert join(tmp_path, "wlan1", "10.0.0.11").returncode == 0
    unit = (tmp_path / "sightline-mesh.service").read_text()
    for part in "WantedBy=sys-subsystem-net-devices-wlan1.device", "mesh_fwding=0", "10.0.0.11/24 dev wlan1":
        assert part in unit
    assert "mac:02:00:00:00:00:11\n" in (tmp_path / "sightline-mesh.conf").read_text()
    assert "reenable sightline-mesh" in (tmp_path / "calls").read_text()


def test_a_service_joins_the_mesh_again_whenever_the_adapter_has_no_carrier(tmp_path):
    join(tmp_path, "wlan1", "10.0.0.11")
    assert "restart sightline-mesh-watch" in (tmp_path / "calls").read_text()
    assert "Also=sightline-mesh-watch.service" in (tmp_path / "sightline-mesh.service").read_text()
    (watch,) = re.findall(r"^ExecStart=sh -c '(.*)'$", (tmp_path / "sightline-mesh-watch.service").read_text(), re.M)
    stand_ins = 'sleep() { read -r flags; }; ip() { echo "<$flags>"; }; systemctl() { echo "$flags: $*"; }; '
    looks = "UP,LOWER_UP\nNO-CARRIER,UP\nUP,LOWER_UP\nBROADCAST\n"
    calls = subprocess.run(["sh", "-c", stand_ins + watch], input=looks, capture_output=True, text=True).stdout
    assert calls.splitlines() == ["NO-CARRIER,UP: restart sightline-mesh", "BROADCAST: restart sightline-mesh"]


@pytest.mark.parametrize(("driver", "warns"), [("rtw_8821cu", True), ("rtw88_8822bu", True), ("rtw89_8852bu", False)])
def test_a_driver_whose_mesh_mode_does_not_work_joins_with_a_warning(tmp_path, driver, warns):
    result = join(tmp_path, "wlan1", "10.0.0.11", driver=driver)
    assert (result.returncode, "MT7612U" in result.stderr) == (0, warns)


def test_hosts_that_are_set_up_apart_know_each_others_hardware_addresses(tmp_path):
    own = {}
    known = {}
    for address in "10.0.200.1", "10.0.200.254":
        assert not join(tmp_path / address, "wlan1", address).stderr
        unit = (tmp_path / address / "sightline-mesh.service").read_text()
        # Linux changes the address only of a card that is down, and forgets its neighbours with its last IP address.
        order = r"down\n.*wlan1 address (\S+).* up\n.*beacon-interval 100.*mesh_nolearn=1.*flush.*-batch /etc/(\S+)"
        own[address], file = re.search(order, unit, re.DOTALL).groups()
        entries = (tmp_path / address / file).read_text()
        known[address] = dict(re.findall(r"(\S+) lladdr (\S+) dev wlan1 nud permanent", entries))
    first, second = ({address: own[address], **known[address]} for address in own)
    assert first == second and len(set(first.values())) == 254
    assert own["10.0.200.254"] == "02:53:0a:00:c8:fe"


def test_without_a_name_it_takes_the_only_free_usb_adapter_with_a_mesh_mode(tmp_path):
    assert join(tmp_path, "10.0.0.11").returncode == 0
    assert "10.0.0.11/24 dev wlan1" in (tmp_path / "sightline-mesh.service").read_text()


@pytest.mark.parametrize(("usb", "said"), [("02", "no free USB adapter"), ("13", "wlan1 and wlan3 could both")])
def test_it_never_guesses_among_adapters_nor_takes_a_built_in_card(tmp_path, usb, said):
    result = join(tmp_path, "10.0.0.11", usb=usb)
    assert (result.returncode, said in result.stderr) == (1, True)
    assert [file.name for file in tmp_path.iterdir()] == ["bin"]


def test_a_system_that_cannot_skip_path_discovery_joins_with_a_warning(tmp_path):
    result = join(tmp_path, "wlan3", "10.0.0.11")
    assert (result.returncode, "upgrade Linux and iw" in result.stderr) == (0, True)


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        ("wlan0 10.0.0.11", "has no mesh mode"),
        ("wlan2 10.0.0.11", "is in use"),
        ("wlan4 10.0.0.11", "set the Wi-Fi country"),
        ("wlan5 10.0.0.11", "blocked by a switch"),
        ("eth0 10.0.0.11", "is no Wi-Fi card"),
        ("wlan1 10.0.0.311", "is no IPv4 address"),
        ("", "give the adapter"),
    ],
)
def test_a_wrong_card_or_address_changes_nothing(tmp_path, arguments, said):
    result = join(tmp_path, *arguments.split())
    assert (result.returncode, said in result.stderr) == (1, True)
    assert [file.name for file in tmp_path.iterdir()] == ["bin"]
