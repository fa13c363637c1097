"""examples/mesh.sh touches only a free adapter that has a mesh mode. Stand-ins play the programs that it calls."""

import re
import subprocess

import pytest

from launcher.describe.scenario_file.network_table import HOSTS_PORT
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.run.hosts.services.scripts import MESH_PORTS
from launcher.watch.device.phone_door import PAGE_PORTS
from tests.launcher.run.hosts.mesh_script import join


def test_the_mesh_returns_with_its_adapter_and_forwards_nothing(tmp_path):
    assert join(tmp_path, "wlan1", "10.0.0.11").returncode == 0
    unit = (tmp_path / "sightline-mesh.service").read_text()
    for part in "WantedBy=sys-subsystem-net-devices-wlan1.device", "mesh_fwding=0", "10.0.0.11/24 dev wlan1":
        assert part in unit
    assert "mac:02:00:00:00:00:11\n" in (tmp_path / "sightline-mesh.conf").read_text()
    assert "reenable sightline-mesh" in (tmp_path / "calls").read_text()


def test_a_service_joins_the_mesh_again_whenever_the_adapter_has_no_carrier_or_no_firewall(tmp_path):
    join(tmp_path, "wlan1", "10.0.0.11")
    assert "restart sightline-mesh-watch" in (tmp_path / "calls").read_text()
    assert "Also=sightline-mesh-watch.service" in (tmp_path / "sightline-mesh.service").read_text()
    (watch,) = re.findall(r"^ExecStart=sh -c '(.*)'$", (tmp_path / "sightline-mesh-watch.service").read_text(), re.M)
    stand_ins = 'sleep() { read -r flags; }; ip() { echo "<$flags>"; }; systemctl() { echo "$flags: $*"; }; '
    stand_ins += 'nft() { [ "$flags" != LOWER_UP,flushed ]; }; '
    looks = "UP,LOWER_UP\nNO-CARRIER,UP\nUP,LOWER_UP\nBROADCAST\nLOWER_UP,flushed\n"
    calls = subprocess.run(["sh", "-c", stand_ins + watch], input=looks, capture_output=True, text=True).stdout
    assert calls.splitlines() == [
        f"{flags}: restart sightline-mesh" for flags in ("NO-CARRIER,UP", "BROADCAST", "LOWER_UP,flushed")
    ]


def test_the_firewall_stands_before_the_adapter_is_up_and_has_the_ports_of_the_largest_team(tmp_path):
    join(tmp_path, "wlan1", "10.0.0.11")
    unit = (tmp_path / "sightline-mesh.service").read_text()
    assert unit.index("ExecStart=nft -f /etc/sightline-mesh.nft") < unit.index("wlan1 up")

    peers = 1 + len(PAGE_PORTS) + MOST_ROBOTS + 1 + MOST_ROUTERS  # with the base station and the launcher
    assert range(HOSTS_PORT, HOSTS_PORT + peers) == MESH_PORTS
    team, pages = (f"{ports[0]}-{ports[-1]}" for ports in (MESH_PORTS, PAGE_PORTS))
    assert f"tcp dport {{ 22, {pages}, {team} }}" in (tmp_path / "sightline-mesh.nft").read_text()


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
        ("--open wlan1 10.0.0.11", "--open needs a port"),
        ("--open 9010-9000 wlan1 10.0.0.11", "--open needs a port"),
        ("--open 70000 wlan1 10.0.0.11", "--open needs a port"),
        ("--open", "--open needs a port"),
    ],
)
def test_a_wrong_card_or_address_changes_nothing(tmp_path, arguments, said):
    result = join(tmp_path, *arguments.split())
    assert (result.returncode, said in result.stderr) == (1, True)
    assert [file.name for file in tmp_path.iterdir()] == ["bin"]
