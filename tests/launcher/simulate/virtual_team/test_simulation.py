"""Whole missions in virtual time, judged by what their traces must satisfy."""

from __future__ import annotations

import numpy as np
import pytest
from msgspec import structs

import maps
from agents.core.records import AnyRecord, Connectivity
from agents.core.wheel_limits import OFF_M, braking_m, braking_s
from agents.leader.drives.travel_time import AT_POST_M
from agents.mission import Scripted, Wandering
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.contact import ends_in_contact
from tests.further import FURTHER, further
from tests.hash_seeds import printed_with_other_hashes
from tests.launcher.simulate.virtual_team.corner_missions import CORNER, around_the_corner, digest, team
from tests.missions import WHOLE_DEPLOYMENTS

BEHIND_S = 18.0
"""By then the person of :func:`around_the_corner` is 5 m behind the corner."""


class Keeper:
    """A recorder in memory."""

    def __init__(self) -> None:
        self.records: list[tuple[float, str, AnyRecord]] = []

    def record(self, time_s: float, peer: str, record: AnyRecord) -> None:
        self.records.append((time_s, peer, record))

    def close(self) -> None:
        pass


@pytest.mark.long
def test_a_chain_of_one_relay_follows_the_agent_around_a_corner() -> None:
    mission = around_the_corner()
    keeper = Keeper()
    trace = simulate(mission, CORNER, recorder=keeper)
    trails = {trail.peer: trail for trail in trace.trails}
    assert tuple(trails["agent"].positions[-1]) == pytest.approx((11.0, 1.5))
    _, last = trace.decisions[-1]
    relays = [place for place in last.deployment.placements if not place.spare]
    assert len(relays) == 1
    for relay in relays:
        end = trails[relay.robot].positions[-1]
        assert np.hypot(*(end - relay.position)) < AT_POST_M
        assert CORNER.line_of_sight(end, mission.base_station.start)
        assert CORNER.line_of_sight(end, (11.0, 1.5))
    metrics = measure(trace, CORNER)
    assert metrics.errors == 0
    assert metrics.first_deployment_s is not None
    assert metrics.first_deployment_s < 1.0
    assert ends_in_contact(metrics)

    believed = [record.chain_connected for _, _, record in keeper.records if isinstance(record, Connectivity)]
    true_share = metrics.whole_run.chain_connected
    assert np.mean(believed) == pytest.approx(true_share, abs=0.02), "the base station believes what the tracks say"
    assert [record for _, peer, record in keeper.records if peer == "base"]


@pytest.mark.long
@pytest.mark.parametrize("announces", [True, *further(False)])
def test_robots_that_know_their_places_inexactly_follow_around_a_corner(announces: bool) -> None:
    """With errors of 2 cm, jumps of 10 cm, and a bound of 15 cm: judged by where the bodies truly are."""
    mission = structs.replace(
        around_the_corner(),
        announces=announces,
        pose_error_m=0.15,
        tracking_error_m=0.05,
        pose_noise_m=0.02,
        pose_jump_m=0.1,
    )
    metrics = measure(simulate(mission, CORNER, duration_s=BEHIND_S), CORNER)
    assert metrics.errors == 0 and metrics.overlaps == () and ends_in_contact(metrics)
    assert (metrics.estimate is None) is announces
    assert metrics.estimate is None or metrics.estimate.contained == 1.0


@pytest.mark.long
def test_robots_with_wheels_follow_the_agent_around_a_corner_and_keep_apart() -> None:
    speed_m_s = around_the_corner().robot_speed_m_s
    mission = structs.replace(
        around_the_corner(),
        announces=False,
        pose_error_m=0.1,
        tracking_error_m=OFF_M,
        pose_noise_m=0.02,
        slip=0.02,
        body="differential",
        braking_s=braking_s(speed_m_s),
        braking_m=braking_m(speed_m_s),
    )
    metrics = measure(simulate(mission, CORNER, duration_s=BEHIND_S), CORNER)
    assert metrics.errors == 0 and metrics.failures == ()
    assert ends_in_contact(metrics)


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "seed"), [pytest.param("office", 1, marks=FURTHER), ("room3", 2), pytest.param("maze", 3, marks=FURTHER)]
)
def test_bodies_keep_to_free_space_and_to_their_speed(name: str, seed: int) -> None:
    environment = Environment.load(maps.path(name))
    free = environment.inflated(0.2)
    chance = np.random.default_rng(seed)
    west, south, east, north = free.bounds
    places = chance.uniform((west, south), (east, north), (4000, 2))
    base, *others = map(tuple, places[free.contains(places)].tolist())
    near = [place for place in others if environment.line_of_sight(base, place)][:5]
    mission = team(Wandering(start_after_s=1.0), base, near[0], near[1:], seed)
    if seed % 2 == 0:
        mission = structs.replace(mission, **WHOLE_DEPLOYMENTS)
    trace = simulate(mission, environment, duration_s=20.0)
    room = environment.inflated(0.2 - 2e-3, containing=base)
    assert not [line for _, _, line in trace.logs if line.level == "error"]
    for trail in trace.trails:
        limit_m_s = {"robot": 1.2, "tracked_agent": 0.8, "base_station": 0.0}[trail.role]
        assert len(trail.times_s) == pytest.approx(200, abs=2)
        if trail.role != "base_station":
            assert room.contains(trail.positions).all(), f"{trail.peer} on {name}, seed {seed}"
        steps_m = np.hypot(*np.diff(trail.positions, axis=0).T)
        assert (steps_m <= limit_m_s * np.diff(trail.times_s) + 1e-6).all()
    metrics = measure(trace, environment)
    assert metrics.agent_distance_m > 5.0
    assert metrics.total_distance_m > 2.0


def test_equal_seeds_give_equal_traces_to_the_last_bit() -> None:
    mission = around_the_corner(Wandering(start_after_s=0.5))
    traces = [simulate(mission, CORNER, duration_s=4.0, seed=seed) for seed in (5, 5, 6)]
    assert digest(traces[0]) == digest(traces[1]) != digest(traces[2])


def short_walk() -> MissionTrace:
    return simulate(around_the_corner(Wandering(start_after_s=0.5)), CORNER, duration_s=4.0)


@pytest.mark.long
def test_the_seed_decides_and_not_the_hashes_of_python() -> None:
    program = "from tests.launcher.simulate.virtual_team.test_simulation import *; print(digest(short_walk()))"
    assert printed_with_other_hashes(program) == digest(short_walk())


@pytest.mark.long
def test_a_chain_is_made_and_stands_though_three_messages_of_ten_are_lost() -> None:
    mission = team(Scripted(goals=()), (1.5, 11.0), (11.0, 1.5), [(0.7, 6.0), (2.3, 7.0)])
    metrics = measure(simulate(mission, CORNER, loss=0.3, duration_s=15.0), CORNER)
    assert metrics.errors == 0 and ends_in_contact(metrics) and not metrics.chain_breaks


def test_robots_that_hear_nothing_stay_where_they_are() -> None:
    mission = around_the_corner()
    trace = simulate(mission, CORNER, loss=1.0, duration_s=5.0)
    assert not trace.decisions
    for trail, entry in zip(trace.trails, mission.roster, strict=True):
        if trail.role == "robot":
            assert (trail.positions == entry.start).all()


def test_lasts_as_long_as_it_is_told() -> None:
    mission = structs.replace(around_the_corner(), duration_s=4.0)
    assert simulate(mission, CORNER).duration_s == 4.0
    trace = simulate(mission, CORNER, duration_s=2.0)
    assert trace.duration_s == 2.0
    assert max(float(trail.times_s[-1]) for trail in trace.trails) <= 2.0


@pytest.mark.parametrize("late_s", [8.0, None])
def test_a_robot_that_is_away_from_the_start_joins_when_it_comes_and_never_where_it_does_not(
    late_s: float | None,
) -> None:
    away = Timetable(faults=(Kill(at_s=0.0, for_s=late_s, who="robot2"),))
    trace = simulate(around_the_corner(), CORNER, duration_s=12.0, faults=away)
    trail = next(trail for trail in trace.trails if trail.peer == "robot2")
    placed = [(at_s, {one.robot for one in decision.deployment.placements}) for at_s, decision in trace.decisions]
    planned = [at_s for at_s, robots in placed if "robot2" in robots]
    assert "robot1" in placed[0][1]
    if late_s is None:
        assert len(trail.times_s) == 0
        assert planned == []
    else:
        assert late_s <= trail.times_s[0] <= late_s + 0.2
        tasked = [at_s for at_s, track in trace.steered["robot2"] if track.mode not in ("waiting", "holding")]
        assert late_s <= tasked[0] <= late_s + 2.0, "the leader counts on it"
        assert all(late_s <= at_s for at_s in planned)
