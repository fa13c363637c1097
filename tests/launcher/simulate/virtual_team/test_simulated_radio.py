"""In a simulation messages pass where the radio model says, wherever the peers are by then."""

from __future__ import annotations

from dataclasses import dataclass, field

import pytest

from agents.peer.composition import Casting
from agents.simulated.changing_floor import ChangingFloor
from launcher.simulate.virtual_team.simulated_radio import LOOK_S, SimulatedRadio
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from planning.environment import Environment
from planning.radio.coverage import Coverage
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import BusEvent, Received
from protocol.buses.simulated_bus import SimulatedNetwork, VirtualTime
from tests.missions import make_mission

CORNER = Environment([(0, 0), (12, 0), (12, 3), (3, 3), (3, 12), (0, 12)], name="corner")


@dataclass
class Walker:
    """Comes down one corridor, looks into the other at the corner, and goes back."""

    time: VirtualTime
    nodes: dict[str, tuple[float, float]] = field(default_factory=dict)

    @property
    def place(self) -> tuple[float, float]:
        return (1.0, 1.0 + 0.75 * abs(self.time.now_s - 12.0))


@dataclass
class Stander:
    place: tuple[float, float] = (5.0, 1.0)
    nodes: dict[str, tuple[float, float]] = field(default_factory=dict)


def test_with_sight_only_those_hear_each_other_who_see_each_other() -> None:
    time = VirtualTime()
    network = SimulatedNetwork(time, 1)
    heard: list[tuple[float, BusEvent]] = []
    walker = Walker(time)
    coverage = Coverage(RadioModel(model="sight"), CORNER)
    SimulatedRadio(time, network, {"walker": walker, "stander": Stander()}, coverage, ChangingFloor(CORNER))  # type: ignore[dict-item]
    time.run_until(0.0)
    network.attach("stander", lambda event: heard.append((time.now_s, event)))
    bus = network.attach("walker", lambda _: None)
    seen = []
    for step in range(240):
        time.call_at(0.1 * step + 0.05, bus.publish, "t/v1/walker/state", b"%d" % step)
        time.run_until(0.1 * step + 0.05)
        if CORNER.line_of_sight(walker.place, (5.0, 1.0)):
            seen.append(time.now_s)
    times_s = [time_s for time_s, event in heard if isinstance(event, Received)]
    assert 5.0 < seen[-1] - seen[0] < 20.0
    assert times_s[0] == pytest.approx(seen[0], abs=LOOK_S + 0.1)
    assert times_s[-1] == pytest.approx(seen[-1], abs=LOOK_S + 0.1)
    assert len(times_s) == pytest.approx(len(seen), abs=3)


def test_a_mission_has_the_radio_that_it_names() -> None:
    for radio, is_cut in ((RadioModel(), False), (RadioModel(model="sight"), True)):
        mission = make_mission((1.5, 11.0), (11.0, 1.5), [(0.7, 11.0)], radio=radio)
        team = SimulatedTeam(mission, Casting(mission, CORNER), lambda *_: None)
        team.time.run_until(0.0)
        assert team.network._link("agent", "base").faults.cut == is_cut
        assert not team.network._link("robot1", "base").faults.cut


def test_over_a_node_they_hear_each_other_from_the_moment_when_it_is_dropped() -> None:
    time = VirtualTime()
    network = SimulatedNetwork(time, 1)
    one = Stander((1.0, 10.0))
    other = Stander((10.0, 1.0))
    coverage = Coverage(RadioModel(model="sight"), CORNER)
    SimulatedRadio(time, network, {"one": one, "other": other}, coverage, ChangingFloor(CORNER))  # type: ignore[dict-item]
    time.run_until(1.0)
    assert network._link("one", "other").faults.cut
    one.nodes["one_node1"] = (1.5, 1.5)
    time.run_until(1.0 + 2.0 * LOOK_S)
    assert not network._link("one", "other").faults.cut
