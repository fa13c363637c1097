"""A team that nobody leads any more, in virtual time: it goes back together, and is led on when somebody can.

Two of five voters are dead from early on; when the base station dies too, the two robots left are no majority.
"""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.core.records import LogLine
from agents.thesis.stages.robot import SILENCE_S, Robot
from launcher.describe.scenario_file.fault_timetable import Fault, Kill, Pause, Timetable
from planning.environment.connectivity import connected
from protocol.messages import State
from tests.faults.invariants.invariants import Invariants
from tests.launcher.simulate.virtual_team.staged_missions import Stage, office

FEWER = (Kill(at_s=4.0, who="robot3"), Kill(at_s=4.0, who="robot4"))
GROUP = ("robot1", "robot2")
LEADERLESS_S = 9.0
"""When the base station dies."""
BACK_S = LEADERLESS_S + 0.65 + 10.0
"""When its last orders have run out, and ``retreat_after_s`` has passed."""


def begin(*faults: Fault, dead: tuple[Kill, ...] = FEWER, seed: int = 3, **settings: object) -> Stage:
    """With all invariants looked for: also that nobody goes back out of turn, or moves otherwise without a leader."""
    stage = Stage(seed, *dead, *faults, **settings)
    Invariants(stage.mission, stage.team, Timetable(faults=(*dead, *faults)))
    return stage


def body(stage: Stage, name: str) -> State:
    part = stage.team.peers[name].part(Robot)
    assert part is not None and part.state is not None
    return part.state


def places(stage: Stage) -> np.ndarray:
    return np.array([stage.team.peers[name].place for name in GROUP])


def check_network(stage: Stage) -> None:
    """Base station and robots of the group are joined by lines of sight, and apart."""
    base = stage.team.peers["base"].place
    assert connected(office().visibility_matrix(np.vstack([base, places(stage)])))
    assert np.hypot(*np.diff(places(stage), axis=0)[0]) > 0.4 - 1e-6


def run(stage: Stage, until_s: float) -> None:
    while stage.team.time.now_s < until_s:
        stage.run(min(stage.team.time.now_s + 0.1, until_s))
        check_network(stage)


def said(stage: Stage, peer: str) -> list[str]:
    return [record.text for _, name, record in stage.records if name == peer and isinstance(record, LogLine)]


@pytest.mark.long
def test_the_group_goes_back_to_where_its_plan_began_and_stays_a_network() -> None:
    stage = begin(Kill(at_s=LEADERLESS_S, who="base"))
    stage.run(4.76)
    check_network(stage)
    run(stage, LEADERLESS_S)
    began = {name: body(stage, name).progress for name in GROUP}
    run(stage, BACK_S - 0.1)
    held = places(stage)
    run(stage, BACK_S + 0.5)
    assert {body(stage, name).mode for name in GROUP} <= {"retreating", "holding"}
    run(stage, BACK_S + LEADERLESS_S + 2.0)  # for as long as they can have driven, and to wait for each other
    assert np.hypot(*(places(stage) - held).T).min() > 1.0
    for name in GROUP:
        state = body(stage, name)
        before = began[name]
        assert state.progress is not None and before is not None
        assert (state.progress.plan, state.progress.retreat, state.mode) == (before.plan, 0, "holding")
        assert any("retreating together with" in text for text in said(stage, name))
    assert not [record for _, _, record in stage.records if isinstance(record, LogLine) and record.level == "error"]


@pytest.mark.long
def test_who_falls_silent_is_left_behind_until_it_is_heard_again() -> None:
    """It stands, and cannot be in the way of the other one, which was nearer to the base station."""
    silent_s = BACK_S + 1.0
    stage = begin(Kill(at_s=LEADERLESS_S, who="base"), Pause(at_s=silent_s, for_s=4.0, who="robot2"))
    stage.run(silent_s + SILENCE_S + 0.5)
    before = places(stage)
    stage.run(silent_s + 3.9)
    driven_m = np.hypot(*(places(stage) - before).T)
    assert driven_m[0] > 0.5
    assert driven_m[1] == 0.0
    assert any(text.endswith("retreating alone") for text in said(stage, "robot1"))
    stage.run(silent_s + 8.0)
    assert np.hypot(*(places(stage) - before).T)[1] > 0.5
    assert stage.nearest_m > 0.4 - 1e-6


@pytest.mark.long
def test_a_leader_that_comes_back_begins_afresh_from_where_they_are() -> None:
    """The others died where they began: a process that begins anew has not heard where else they may be."""
    again_s = BACK_S + 1.5
    dead = tuple(Kill(at_s=0.0, who=kill.who) for kill in FEWER)
    stage = begin(Kill(at_s=LEADERLESS_S, for_s=again_s - LEADERLESS_S, who="base"), dead=dead)
    run(stage, again_s)
    back = [body(stage, name).progress for name in GROUP]
    assert all(progress is not None and progress.retreat is not None for progress in back)
    run(stage, again_s + 8.0)
    for name, before in zip(GROUP, back, strict=True):
        after = body(stage, name).progress
        assert before is not None and after is not None
        assert after.epoch > before.epoch and after.retreat is None and after.finished > 0


@pytest.mark.long
def test_a_robot_that_is_cut_off_alone_holds_then_goes_back() -> None:
    stage = begin(*(Kill(at_s=LEADERLESS_S, who=who) for who in ("base", "robot2")), seed=1)
    stage.run(LEADERLESS_S + 1.0)
    stands = stage.team.peers["robot1"].place
    stage.run(BACK_S - 0.1)
    assert stage.team.peers["robot1"].place == stands
    stage.run(BACK_S + 2.5)
    assert math.dist(stage.team.peers["robot1"].place, stands) > 1.0
    assert said(stage, "robot1")[-1].endswith("retreating alone")
    stage.run(BACK_S + 10.0)  # by then it stands at its start, or where the dead ones may be in its way
