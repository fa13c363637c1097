"""What held robots up, in traces made by hand, whose shares are known in closed form."""

from __future__ import annotations

import msgspec
import pytest
from msgspec import structs

from agents.core.records import Planned, Track
from agents.core.wording import describe_hold_up
from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment.named_rooms import Room
from protocol.messages import DrivingReport
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.figures.setback_traces import BEHIND, FREE, IN_DOOR, RESTS, WORDS
from tests.launcher.review.judging.made_traces import CORNER, decide, tracks
from tests.launcher.review.judging.told_breaks import told


@pytest.mark.parametrize(("driving", "words"), WORDS)
def test_a_hold_up_names_limit_teammate_and_place(driving: DrivingReport, words: str) -> None:
    assert describe_hold_up("robot1", driving, "Hall") == (words and f"robot1 {words}")


def steers(robot, place, *spans):
    """Ten records a second. Each span has its first tenth, the tenth after its last, and the report."""
    for first, last, driving in spans:
        mode = "holding" if driving.limit == "lease" else "moving"
        track = Track(role="robot", position=place, velocity=(0, 0), radius_m=0.2, mode=mode, driving=driving)
        yield from ((tenth / 10.0, robot, track) for tenth in range(first, last))


def judge(*records, agent=(2.0, 1.0), base=(1.0, 1.0)) -> Metrics:
    mission = structs.replace(make_mission(), motion="steering")
    planned = (0.0, "base", Planned(planning_s=0.02, in_sight_s=9.0))
    everybody = [*tracks("base", base), *tracks("agent", agent), planned, decide(0.0, 1, ("robot1",)), *records]
    return measure(MissionTrace.of(everybody, mission, 10.0), CORNER.with_rooms([Room("Hall", CORNER.outer)]))


def test_shares_count_from_the_first_task_and_only_while_a_robot_records() -> None:
    unled = DrivingReport(activity="resting", limit="lease")
    metrics = judge(
        *steers("robot1", (1.0, 2.0), (0, 10, unled), (10, 40, FREE), (40, 60, IN_DOOR), (60, 90, BEHIND)),
        *steers("robot1", (1.0, 2.0), (90, 100, unled)),
        *steers("robot2", (1.0, 3.0), (0, 5, RESTS), (95, 100, RESTS)),
    )
    driving = metrics.driving
    assert (driving.seconds, driving.free, driving.resting) == pytest.approx((10.0, 0.3, 0.1))
    assert driving.waiting == pytest.approx({"teammate": 0.2, "lease": 0.1})
    assert driving.slowed == pytest.approx({"person": 0.3})
    assert dict(tell_verdict({1: metrics}, None))["Waiting"] == (
        "30.0 % of the robots' time: 20.0 % for teammates, 10.0 % for a leader; "
        "the longest for a teammate at 4.0 s: robot1 waited for robot2 in the door (2.0 s)"
    )
    assert msgspec.json.decode(msgspec.json.encode(metrics), type=Metrics) == metrics


def test_a_robot_that_has_arrived_waits_for_no_reserved_area() -> None:
    driving = judge(*steers("robot1", (1.0, 2.0), (0, 100, structs.replace(RESTS, limit="ground")))).driving
    assert (driving.resting, driving.waiting) == (1.0, {})


def test_no_figure_claims_a_certificate() -> None:
    metrics = judge(*steers("robot1", (1.0, 2.0), (0, 100, FREE)))
    assert (metrics.certified, metrics.agent_certain, metrics.plans, metrics.motions) == (None, None, 0, 0)
    rows = dict(tell_figures(metrics))
    assert "certif" not in str(rows) and rows["longest wait for a teammate"] == "none"
    assert rows["motion"] == "robots steered themselves, drove freely 100.0 % of their time, and rested 0.0 %"


@pytest.mark.parametrize(("again", "place", "longest_s"), [(25, 2.1, 4.0), (25, 2.5, 2.0), (35, 2.0, 2.0)])
def test_a_wait_goes_on_while_the_robot_only_creeps(again: int, place: float, longest_s: float) -> None:
    metrics = judge(
        *steers("robot1", (1.0, 2.0), (0, 20, IN_DOOR), (20, again, FREE)),
        *steers("robot1", (1.0, place), (again, 40, IN_DOOR)),
    )
    assert metrics.driving.longest_wait.lasted_s == pytest.approx(longest_s)


def test_a_break_says_what_held_up_the_late_robot_and_who_escorted() -> None:
    """The person passes x = 7 after 6 s, and so leaves the sight of (3, 9)."""
    waits = structs.replace(IN_DOOR, escorts="agent")
    metrics = judge(
        *steers("robot1", (3.0, 9.0), (0, 25, BEHIND), (25, 50, FREE), (50, 75, waits), (75, 100, FREE)),
        base=(3.0, 9.5),
        agent=lambda time_s: (min(1.0 + time_s, 9.0), 1.0),
    )
    (broken,) = metrics.chain_breaks
    words = told(broken)
    assert "; before and during the break, robot1 waited for robot2 in the door (2.5 s); " in words
    assert "the nearest escort was robot1, 8.9 m away" in words and "posts" not in words
    assert "robot1 waited for robot2 in the door (2.5 s)" in dict(tell_verdict({1: metrics}, None))["  details"]
