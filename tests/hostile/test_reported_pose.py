"""An agent that reports its own position stays protected when it falls silent, and when that position is off."""

import cmath
from dataclasses import replace
from itertools import count, islice

import pytest

from tests.hostile.excuses import CREEP_M_S
from tests.hostile.judge import judge
from tests.hostile.playing import play
from tests.hostile.scenes import draw_scene, stage_wrong_pose

OFF_M = 0.3


def draw_announced(number):
    """The first scenes on one floor in which the person announces."""
    scenes = (one for one in map(draw_scene, count()) if one.person and one.person.known == "announced")
    return islice((one for one in scenes if one.floor.world.free.building is None and one.duration_s < 5.0), number)


def with_person(scene, **changes):
    return replace(scene, walkers=(replace(scene.walkers[0], is_robot=True, **changes), *scene.walkers[1:]))


@pytest.mark.long
def test_an_agent_that_falls_silent_is_touched_only_by_a_blind_robot_that_creeps():
    """That is the manual's limit: such a robot cannot tell that the agent has come out from behind a corner."""
    for scene in draw_announced(10):
        silent = with_person(replace(scene, is_relayed=True), silent=((0.3, scene.duration_s + 1.0),))
        for breach in judge(play(silent)).breaches:
            robot = next(one for one in scene.robots if one.name == breach.robot)
            assert not robot.build.scanner and breach.speed_m_s <= CREEP_M_S, scene.seed
            assert not scene.floor.plan.sees(robot.start, scene.person.start), scene.seed


@pytest.mark.long
def test_no_robot_hits_an_agent_that_is_nearer_than_it_says():
    """In the staged scenes, a guard without that error in its distance hits the agent (the mutant ``exact_agent``)."""
    for seed in range(4):
        assert not judge(play(stage_wrong_pose(seed))).breaches, seed
    for scene in draw_announced(4):
        away = cmath.rect(OFF_M, cmath.phase(complex(*scene.person.start) - complex(*scene.robots[0].start)))
        assert not judge(play(with_person(scene, off_m=(away.real, away.imag)))).breaches, scene.seed
