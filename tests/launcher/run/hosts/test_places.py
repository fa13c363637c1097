"""Where peers of several hosts listen, and which tables of hosts do not fit."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from msgspec import structs

from agents.mission import RosterEntry
from launcher.describe.scenario_file.network_table import HOSTS_PORT, Network, misplaced
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.places import address_of, check_guessed_address, elsewhere, endpoint, hosts_of, spread
from tests.missions import make_mission

MISSION = make_mission((0.0, 0.0), (1.0, 0.0), [(2.0, 0.0), (3.0, 0.0), (4.0, 0.0)])


def test_each_peer_listens_at_the_address_of_its_host_at_a_port_of_its_own() -> None:
    hosts = {"robot1": "10.0.0.11", "robot3": "10.0.0.11", "robot2": "10.0.0.10"}
    mission = spread(MISSION, Network(address="10.0.0.10", hosts=hosts))
    assert hosts_of(mission) == {"10.0.0.10": ["base", "agent", "robot2"], "10.0.0.11": ["robot1", "robot3"]}
    assert elsewhere(mission) == ("robot1", "robot3"), "robot2 is where `sightline run` is"
    places = [address_of(place) for place in (*mission.endpoints, mission.meeting)]
    assert [port for _, port in places] == list(range(HOSTS_PORT, HOSTS_PORT + 6))
    assert places[-1][0] == "10.0.0.10"
    assert hosts_of(MISSION) == {}


def test_a_router_moves_no_other_port() -> None:
    network = Network(hosts={"robot1": "127.0.0.2"})
    hall = RosterEntry(name="hall", role="router", start=(5.0, 0.0))
    before = spread(MISSION, network)
    after = spread(structs.replace(MISSION, roster=(*MISSION.roster, hall)), network)
    assert (after.endpoints, after.meeting) == ([*before.endpoints, "tcp/127.0.0.1:17453"], before.meeting)


def test_the_address_of_this_machine_is_found() -> None:
    mission = spread(MISSION, Network(hosts={"robot1": "127.0.0.2"}))
    assert address_of(mission.meeting)[0] == "127.0.0.1"


@pytest.mark.parametrize(
    ("own", "mask", "other", "is_refused"),
    [
        ("192.168.1.7", "255.255.255.0", "10.0.0.11", True),
        ("10.0.3.7", "255.255.255.0", "10.0.0.11", True),
        ("10.0.3.7", "255.255.0.0", "10.0.0.11", False),
        ("10.0.0.10", "255.255.255.255", "10.0.0.11", False),
        ("fd00:1::7", "ffff:ffff:ffff:ffff::", "fd00::11", True),
        ("fd00::7", "ffff:ffff:ffff:ffff::", "fd00::11", False),
    ],
)
def test_an_address_outside_the_hosts_network_is_no_guess(
    monkeypatch: pytest.MonkeyPatch, own: str, mask: str, other: str, is_refused: bool
) -> None:
    monkeypatch.setattr("launcher.run.hosts.places.own_address", lambda _: own)
    monkeypatch.setattr("psutil.net_if_addrs", lambda: {"wlan0": [SimpleNamespace(address=own, netmask=mask)]})
    mission = spread(MISSION, Network(hosts={"robot1": other}))
    if is_refused:
        with pytest.raises(ScenarioFault, match=rf"reach {other} from {own}, .* set network\.address"):
            check_guessed_address(mission)
    else:
        check_guessed_address(mission)


def test_addresses_of_both_kinds_become_endpoints_and_back() -> None:
    for address in ("10.0.0.11", "fd00::11"):
        assert address_of(endpoint(address, 17447)) == (address, 17447)


@pytest.mark.parametrize(
    ("network", "said"),
    [
        (Network(hosts={"robot9": "10.0.0.11"}), "not a peer of this team"),
        (Network(hosts={"robot1": "robot1.local"}), "IP address"),
        (Network(hosts={"robot1": "0.0.0.0"}), "not the address of one host"),
        (Network(address="10.0.0.10"), "remove address"),
    ],
)
def test_tables_that_do_not_fit(network: Network, said: str) -> None:
    assert said in misplaced(network, ["base", "agent", "robot1"])
