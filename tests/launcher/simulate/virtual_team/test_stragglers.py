"""A robot that is stuck or very slow does not stop the others, nor touch them when it comes free, in virtual time."""

from __future__ import annotations

import numpy as np
import pytest

from agents.core.records import LogLine, Ordered
from launcher.describe.scenario_file.fault_timetable import Fault, Slow, Stuck
from tests.further import further
from tests.launcher.simulate.virtual_team.staged_missions import Stage
from tests.missions import WHOLE_DEPLOYMENTS

STUCK_S = 5.0
PLANNED_WITHIN_S = 3.0


def _plans(stage: Stage) -> list[tuple[float, set[str]]]:
    """When each plan began, and who drives in it."""
    plans: dict[tuple[int, int], tuple[float, set[str]]] = {}
    for time_s, _, record in stage.records:
        if isinstance(record, Ordered):
            members = {way.member for way in record.motion.ways if way.scheduled}
            plans.setdefault((record.epoch, record.motion.plan), (time_s, members))
    return list(plans.values())


@pytest.mark.long
@pytest.mark.parametrize(
    "fault", [Stuck(at_s=STUCK_S, who="robot2"), *further(Slow(at_s=STUCK_S, who="robot2", pace=0.1))]
)
def test_a_robot_that_does_not_get_on_is_named_and_the_others_go_on_without_it(fault: Fault) -> None:
    stage = Stage(3, fault, **WHOLE_DEPLOYMENTS)
    stage.run(20.0)
    assert stage.nearest_m > 0.4 - 1e-6
    named = [text for text in stage.warnings() if text.startswith("robot2 is stuck or very slow")]
    assert named
    without_s = next(time_s for time_s, members in _plans(stage) if "robot2" not in members)
    assert STUCK_S < without_s < STUCK_S + PLANNED_WITHIN_S
    assert not stage.measure().failures


@pytest.mark.long
def test_it_is_taken_in_again_when_it_can_move() -> None:
    stage = Stage(4, Stuck(at_s=STUCK_S, for_s=4.0, who="robot2"), **WHOLE_DEPLOYMENTS)
    stage.run(20.0)
    assert ["robot2" in members for _, members in _plans(stage)] == [True, False, True]
    assert stage.nearest_m > 0.4 - 1e-6
    _, last = _plans(stage)[-1]
    assert "robot2" in last
    track = next(trail for trail in stage.trace().trails if trail.peer == "robot2")
    assert np.ptp(track.positions[track.times_s > 16.0], axis=0).max() > 0.5


@pytest.mark.long
def test_robots_that_wait_for_others_are_none_of_these() -> None:
    """Nobody is named while a mission goes well, however long robots wait for each other."""
    stage = Stage(4)
    stage.run(20.0)
    assert not [record for _, _, record in stage.records if isinstance(record, LogLine) and "stuck" in record.text]


def test_it_is_taken_in_at_once_when_somebody_has_moved_it() -> None:
    stage = Stage(4, Stuck(at_s=STUCK_S, who="robot2"), **WHOLE_DEPLOYMENTS)
    stage.run(STUCK_S + 3.5)
    _, members = _plans(stage)[-1]
    assert "robot2" not in members
    body = stage.team.peers["robot2"]._body
    assert body is not None
    x, y = body.place
    body._position = x - 0.3, y
    stage.run(STUCK_S + 4.5)
    _, members = _plans(stage)[-1]
    assert "robot2" in members
