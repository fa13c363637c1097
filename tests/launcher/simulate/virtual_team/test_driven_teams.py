"""Teams whose robots have drivers of somebody else, in virtual time: the example of the manual, and bad ones."""

from __future__ import annotations

from functools import cache

import numpy as np
import pytest
from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.peer.composition import Casting
from launcher.describe.scenario_file.preparation import Preparation, prepare
from launcher.review.judging.referee import judge
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from tests.missions import WHOLE_DEPLOYMENTS
from tests.places import ROOT


@cache
def example() -> Preparation:
    return prepare(ROOT / "examples" / "two_wheels.toml", lambda _: None)


def run(duration_s: float, **changes: object) -> MissionTrace:
    mission = structs.replace(example().mission, **WHOLE_DEPLOYMENTS, **changes)
    environment = example().environment
    casting = Casting(mission, environment, example().casting.planner())
    return simulate(mission, environment, duration_s=duration_s, casting=casting)


@pytest.mark.long
def test_the_example_of_the_manual_drives_with_the_team() -> None:
    trace = run(8.0)
    metrics = measure(trace, example().environment)
    assert not metrics.failures
    assert not metrics.driver_troubles
    assert metrics.since_first_deployment is not None
    assert metrics.since_first_deployment.chain_connected == 1.0
    assert metrics.total_distance_m > 3.0
    assert metrics.warnings == 0


@pytest.mark.long
def test_bad_drivers_are_named_and_the_others_go_on() -> None:
    bad = {
        f"robot{number}": DriverChoice(
            driver="tests.agents.hardware.bad_drivers:BadDriver", options={"what": what, "from_s": 2.0}
        )
        for number, what in enumerate(("raise", "jump", "blocked"), 1)
    }
    trace = run(8.0, drivers={**example().mission.drivers, **bad})
    metrics = measure(trace, example().environment)
    assert not metrics.failures
    assert metrics.errors == 0
    named = " ".join(metrics.driver_troubles)
    for said in ("robot1: pose() raised ValueError", "robot1 counts as lost", "robot2: the pose jumped", "a chair"):
        assert said in named
    assert metrics.distance_m["robot4"] > 0.1
    robot1 = trace.trails[2]
    assert np.ptp(robot1.positions[robot1.times_s > 3.0], axis=0).max() == 0.0


@pytest.mark.long
def test_where_a_person_without_a_program_is_stays_unknown() -> None:
    tag = DriverChoice(driver="tests.launcher.simulate.virtual_team.tag_driver:TagDriver")
    robots = [robot.name for robot in example().mission.robots]
    trace = run(4.0, announces=False, agent_simulated=False, drivers=dict.fromkeys(["base", *robots], tag))
    metrics = measure(trace, example().environment)
    shares = metrics.whole_run
    assert (shares.agent_visible, shares.chain_connected, shares.team_connected) == (None, None, None)
    assert (metrics.agent_distance_m, metrics.agent_contacts, metrics.robot_drove) == (None, None, None)
    assert not metrics.failures
    figures = metrics.estimate
    assert figures is not None
    assert (figures.error_median_m, figures.contained) == (None, None)
    assert max(one.heard for *_, one in trace.estimates) > 5 * 4.0 * 3.0  # the base station's radio ranges, too
    # The team still finds the person, whom the drivers range at this place.
    _, _, estimate = trace.estimates[-1]
    assert np.hypot(*np.subtract(estimate.center, (8.0, 10.0))) < 1.0
    assert {verdict.agent_visible for _, verdict in judge(trace, example().environment)} <= {None, False}
