"""From one line for each sensor in a scenario to what the team learns: nobody writes down an address."""

from itertools import permutations
from pathlib import Path

import numpy as np
import pytest

from agents.belief.links.link_meter import LinkMeter
from agents.core.role import Publish, Record, Woken
from agents.hardware import checked_sensor
from agents.hardware.address_book import AddressBook
from agents.hardware.linux.wifi import WifiSignals
from agents.leader.link_readings import ReadingBook
from agents.mission import brief
from agents.peer import peer_sensors
from agents.peer.peer_sensors import PeerSensors, needs_pressure
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.kit.tally import Tally
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import PeerAppeared
from protocol.messages import LinkReport
from tests.agents.hardware.linux.sensed_links import heard
from tests.agents.hardware.linux.stand_ins import Batctl, interface, station
from tests.agents.peer.scripted_sensors import SCENARIO, mission_of

MACS = {"base": "02:00:00:00:00:0b", "robot1": "02:00:00:00:00:01", "robot2": "02:00:00:00:00:02"}
RADIO = RadioModel(model="path-loss", links="radio")
PLACES = {"base": (1.0, 1.0), "robot1": (9.0, 1.0), "robot2": (17.0, 1.0)}
HERE = Woken((0.0, 0.0))


class Mesh:
    """Three peers in a row on a mesh that routes: all hear each other, but the two ends have no link."""

    def __init__(self, folder: Path, kernel, clock, lines):
        self.kernel = kernel
        self.clock = clock
        self.batctls = {peer: Batctl(folder / peer, address) for peer, address in MACS.items()}
        tables = {"base": "[base]\nposition = [5.0, 10.0]", "robot1": "[robots.robot1]", "robot2": "[robots.robot2]"}
        own = (
            f"{table}\n{lines.replace('BATCTL', str(self.batctls[peer].program))}\n" for peer, table in tables.items()
        )
        mission = mission_of(f'map = "office"\n[agent]\nstart = [8.0, 10.0]\n[robots]\ncount = 2\n{"".join(own)}')
        briefing = brief(mission)
        self.sensors = {peer: PeerSensors(mission, peer, mission.sensors[peer]) for peer in MACS}
        self.meters = {peer: LinkMeter(briefing.team, briefing.ranging, peer, lambda: False) for peer in MACS}
        self.book = ReadingBook(RADIO, PLACES.get)

    def run(self, steps, delivers=lambda _sender: True):
        for _ in range(steps):
            self.clock.now_s += 0.9
            for peer in MACS:
                self._wake(peer, self.clock.now_s, delivers(peer))
        return {peer: {to: one.delivery for to, one in meter.links.items()} for peer, meter in self.meters.items()}

    def _wake(self, peer, now_s, delivers):
        others = tuple(other for other in MACS if other != peer)
        silences_s = {MACS[other]: now_s % 1.0 if "robot1" in (peer, other) else 30.0 + now_s for other in others}
        self.batctls[peer].hear(silences_s | {"02:99:99:99:99:99": 0.1})
        self.kernel.interfaces = [interface(3, "wlan0", MACS[peer])]
        self.kernel.stations[3] = [station(mac, -61, 20 if s < 1.0 else 30_000) for mac, s in silences_s.items()]
        woken = self.sensors[peer].add_to(Woken(PLACES[peer], hears=others), (), now_s).woken
        for effect in (*self.sensors[peer].address_book.handle(woken, now_s), *self.meters[peer].handle(woken, now_s)):
            if isinstance(effect, Record):
                continue
            if isinstance(effect.body, LinkReport):
                self.book.note(peer, effect.body.links, has_routers=False)
            for other in others if delivers else ():
                self.sensors[other].address_book.handle(heard(peer, effect.body), now_s)


@pytest.fixture
def mesh(tmp_path, kernel, clock, monkeypatch):
    take = checked_sensor.CheckedSensor.take
    monkeypatch.setattr(checked_sensor.CheckedSensor, "take", lambda self, _: take(self, 60.0))
    monkeypatch.setattr(peer_sensors, "LOOKS_EVERY_S", 0.0)
    return lambda lines: Mesh(tmp_path, kernel, clock, lines)


def test_the_meshs_neighbours_tell_the_dead_link_but_an_unknown_address_or_a_failed_batctl_does_not(mesh):
    mesh = mesh('sensors.batman = { batctl = "BATCTL" }')
    assert mesh.run(4, lambda sender: sender != "robot2")["robot1"] == {"base": 1.0}
    assert mesh.run(7) == {
        "base": {"robot1": 1.0, "robot2": 0.0},
        "robot1": {"base": 1.0, "robot2": 1.0},
        "robot2": {"base": 0.0, "robot1": 1.0},
    }
    is_dead = {abs(one.p[0] - one.q[0]): one.least_db > RADIO.budget_db for one in mesh.book.readings}
    assert is_dead == {8.0: False, 16.0: True}
    mesh.batctls["robot1"].set("complaint", "Error - failed to connect to batadv")
    assert mesh.run(1)["robot1"] == {}


def test_signals_of_wifi_cards_become_the_losses_of_the_direct_links(mesh):
    mesh = mesh("sensors.wifi = {}")
    assert mesh.run(3)["base"] == {"robot1": 1.0}
    assert [(one.least_db, one.most_db) for one in mesh.book.readings] == [(RADIO.power_dbm + 61.0,) * 2] * 2


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("sensors.barometer = {}", r"agent.sensors.barometer tells a height only against .* to \[base\]"),
        ("sensors.wifi = { interface = 0 }", "interface is 0; write a name in quotes"),
        ('sensors.batman = { mesh = "bat0" }', "it takes interface, batctl"),
    ],
)
def test_a_wrong_line_is_refused_with_a_remedy(line, said):
    with pytest.raises(ScenarioFault, match=said):
        mission_of(f"{SCENARIO.replace('sensors.card', '# sensors.card')}device = true\n{line}")


def test_a_line_at_the_person_and_one_at_the_base_station_are_all_that_the_pressure_needs():
    lines = SCENARIO.replace("sensors.card", "# sensors.card").replace("[robots]", "sensors.barometer = {}\n[robots]")
    assert not needs_pressure(mission_of(lines), "base")
    mission = mission_of(f"{lines}device = true\nsensors.barometer = {{}}")
    assert [peer for peer in ("base", "robot1", "agent") if needs_pressure(mission, peer)] == ["base", "agent"]


def test_doctor_learns_the_address_of_a_card(kernel):
    kernel.interfaces, kernel.stations = [interface(3, "wlan0", MACS["base"])], {3: [station(MACS["robot1"], -61)]}
    sensor = checked_sensor.CheckedSensor("wifi", lambda: WifiSignals("base"))
    tally = Tally(5.0, -1.0)
    sensor.ask()
    tally.add(sensor.take(60.0))
    assert (tally.survey().addresses, [*tally.survey().signals_dbm]) == ((MACS["base"],), [MACS["robot1"]])


def make_book(name, peers, address=None):
    book = AddressBook(name, {"wifi": [peer for peer in peers if peer != name]})
    book.note_own("wifi", (address or f"mac of {name}",))
    return book


def exchange(books, times_s, arrives=lambda: True):
    effects = []
    for now_s in times_s:
        for name, book in books.items():
            effects += (new := book.handle(HERE, now_s))
            for effect in new:
                for other in books if isinstance(effect, Publish) else ():
                    if other != name and arrives():
                        books[other].handle(heard(name, effect.body), now_s)
    return effects


def knows_all(books):
    return all(books[one].owners("wifi").get(f"mac of {other}") == other for one, other in permutations(books, 2))


def test_addresses_spread_despite_losses_are_then_told_once_a_minute_and_reach_a_restarted_peer_at_once():
    peers = [f"robot{number}" for number in range(1, 8)]
    chance = np.random.default_rng(0)
    books = {name: make_book(name, peers) for name in peers[:-1]}  # the last one never comes
    for one, other in permutations(books, 2):
        books[one].handle(PeerAppeared(other), 0.0)
    exchange(books, range(60), lambda: chance.random() < 0.5)
    assert knows_all(books)
    exchange(books, range(60, 200))
    assert len(exchange(books, range(200, 800, 2))) == 10 * len(books)
    books["robot2"] = make_book("robot2", peers)
    books["robot1"].handle(PeerAppeared("robot2"), 800.0)
    exchange(books, range(800, 803))
    assert knows_all(books)


def test_an_address_that_two_peers_claim_is_nobodys_and_is_reported_once():
    books = {name: make_book(name, MACS, "twin" if name != "base" else None) for name in MACS}
    (warning,) = (one.record.text for one in exchange(books, range(10)) if isinstance(one, Record))
    assert "robot1 and robot2 have the same address twin" in warning
    assert books["base"].owners("wifi") == {} and books["robot1"].owners("wifi") == {"mac of base": "base"}
