"""A peer without a radio is deaf and mute while its process runs, and goes on ranging."""

from __future__ import annotations

from collections import Counter

import numpy as np
import pytest

from agents.core.records import AnyRecord, Hearing, Mishap, Track
from agents.mission import Mission, Remark
from agents.peer.composition import Casting
from launcher.describe.scenario_file.fault_timetable import DeadRadio, Kill, Timetable
from launcher.review.judging.report import add_routers, measure, sample
from launcher.review.judging.true_links import TrueLinks
from launcher.simulate.virtual_team import SimulatedTeam, simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import BusEvent, Received
from protocol.keys import parse
from tests.missions import make_mission

CORNER = Environment([(0, 0), (8, 0), (8, 8), (5, 8), (5, 3), (0, 3)])
SIGHT = RadioModel(model="sight")


def round_the_corner(**settings: object) -> Mission:
    """Only robot1 joins the person to the base station, and it is too slow to matter."""
    return make_mission((1.0, 1.5), (6.5, 7.0), [(6.5, 1.5)], robot_speed_m_s=0.1, **{"radio": SIGHT, **settings})


def test_a_relay_without_a_radio_runs_on_but_hears_tells_and_passes_on_nothing() -> None:
    mission = round_the_corner(says=(Remark(at_s=1.5, text="hello"),))
    records: list[tuple[float, str, AnyRecord]] = []
    faults = Timetable(faults=(DeadRadio(at_s=1.0, for_s=3.0, who="relay"), Kill(at_s=1.1, who="relay")))
    team = SimulatedTeam(mission, Casting(mission, CORNER), lambda *entry: records.append(entry), faults=faults)
    watched: Counter[str] = Counter()

    def watch(event: BusEvent) -> None:
        if isinstance(event, Received) and (address := parse(event.key)) is not None:
            watched[address.speaker] += 1

    team.time.run_until(1.2)
    team.network.attach("console", watch, operator=True)
    team.time.run_until(3.95)
    hearing = {peer: set(record.last_hops) for _, peer, record in records if isinstance(record, Hearing)}
    assert hearing == {"base": set(), "agent": set(), "robot1": set()}
    assert set(watched) == {"base", "agent"}
    assert not team.carried
    assert max(at_s for at_s, peer, record in records if peer == "robot1" and isinstance(record, Track)) > 3.7
    team.time.run_until(4.1)
    told = [(round(at_s), record.text) for at_s, _, record in records if isinstance(record, Mishap)]
    assert told == [
        (1, "robot1 (the relay) loses its radio for 3 s"),
        (4, "over: robot1 loses its radio for 3 s"),
        (4, "robot1 (the relay) is killed"),  # it was no relay without its radio
    ]


def test_contact_texts_and_a_common_leader_come_back_with_the_radio() -> None:
    mission = round_the_corner(says=(Remark(at_s=1.5, text="hello"),))
    trace = simulate(
        mission, CORNER, duration_s=6.0, faults=Timetable(faults=(DeadRadio(at_s=1, for_s=2, who="robot1"),))
    )
    (gap,) = measure(trace, CORNER).chain_breaks
    assert (gap.at_s, gap.lasted_s) == pytest.approx((1.0, 2.0), abs=0.11)
    assert [(at_s > 3.0, peer) for at_s, peer, _ in trace.carried] == [(True, "base")]
    assert any(one.from_s > 3.0 for one in trace.leader_terms.obeyed)


def test_a_robot_without_a_radio_still_ranges_the_person_and_no_router_hears_it() -> None:
    mission = round_the_corner(announces=False, radio=RadioModel(model="sight", routers=((3.0, 1.0),)))
    trace = simulate(mission, CORNER, duration_s=3.0, faults=Timetable(faults=(DeadRadio(at_s=0.0, who="robot1"),)))
    assert {peer for at_s, peer, _ in trace.estimates if at_s > 2.0} == {"robot1"}
    assert trace.estimates[-1][2].area_m2 < 0.25 * CORNER.polygon.area
    moment_s = np.array([2.0])
    there, places = add_routers(trace, *sample(trace, moment_s), moment_s)
    linked = TrueLinks(trace, CORNER).over_time(places, there, moment_s)[0]
    assert np.argwhere(np.triu(linked, 1)).tolist() == [[0, 3]], "only the base station and the router"
