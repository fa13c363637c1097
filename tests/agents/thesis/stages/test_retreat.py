"""Robots go back together, within two stages that follow each other, or they stand: whatever becomes of messages."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import accumulate, pairwise
from random import Random
from typing import Any

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agents.hardware.path_follower import ASTRAY_M, STANDING, Leg
from agents.thesis.stages.retreat import Retreat
from agents.thesis.stages.tolerance import BodyTolerance
from planning import Environment
from planning.environment.connectivity import connected
from protocol.messages import Point, Progress
from tests.agents.thesis.stages.orphans import SILENCE_S, TERMS, WIDE_M, Orphans, check_discs, moving_on, on_rows
from tests.agents.thesis.stages.staged_rows import EPOCH, Lengths, follower, lengths, motion, name, said


def back(stage: int, *, plan: int = 0, epoch: int = EPOCH, finished: int = 9) -> Progress:
    return Progress(epoch=epoch, plan=plan, revision=0, finished=finished, retreat=stage)


def check_rows(team: Orphans, rows: Lengths) -> None:
    """All are in two successive stages: by places alone."""
    ends = [list(accumulate(row, initial=0)) for row in rows]
    places = [team.places[name(robot)][0] for robot in range(len(rows))]
    assert any(
        all(
            own[stage] - 1e-6 <= place <= own[min(stage + 2, len(own) - 1)] + 1e-6
            for place, own in zip(places, ends, strict=True)
        )
        for stage in range(len(ends[0]))
    ), (places, ends)


@given(lengths, st.integers(0, 2**32))
def test_all_are_within_two_stages_whenever_each_of_them_turns(rows: Lengths, seed: int) -> None:
    team = on_rows(rows, Random(seed))
    for _ in range(Random(seed).randrange(200)):
        team.live(turning=False)
    for _ in range(150):
        team.live(turning=True)
        check_rows(team, rows)
    for robot in team.robots:
        team.turn(robot)
    for _ in range(200):  # from here on they talk, and go back to where they have begun
        if all(mine.retreat is not None and mine.retreat.stage == 0 for mine in team.robots.values()):
            break
        team.talk()
        for robot in team.robots:
            team.drive(robot, 0.7)
            check_rows(team, rows)
    else:
        raise AssertionError([mine.retreat and mine.retreat.stage for mine in team.robots.values()])
    assert max(place[0] for place in team.places.values()) < 1e-6
    assert all(team.leg(robot) == STANDING for robot in team.robots)


class Forward(Retreat):
    """Does not ask whether others still go forward."""

    def _lets_pass(self, member: str, now_s: float) -> bool:
        return member not in self._turned or super()._lets_pass(member, now_s)


class Ahead(Retreat):
    """Goes back a stage before its turn."""

    def _lets_pass(self, member: str, _now_s: float) -> bool:
        return self._turned.get(member, 99) <= self.stage + 2


@pytest.mark.parametrize("mutant", [Forward, Ahead])
def test_a_retreat_that_lacks_a_rule_is_found_out(mutant: type[Retreat], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("agents.thesis.stages.stage_follower.Retreat", mutant)
    rows = [[1, 1, 2, 1, 1], [2, 1, 1, 1, 0], [0, 1, 1, 2, 1]]

    def find() -> None:
        for seed in range(300):
            team = on_rows(rows, Random(seed))
            for step in range(400):
                team.live(turning=step > 150)
                check_rows(team, rows)

    with pytest.raises(AssertionError):
        find()


@given(lengths, st.integers(0, 2**32))
@settings(max_examples=50)
def test_without_one_of_them_all_stand(rows: Lengths, seed: int) -> None:
    """Whether it is silent, has turned and falls silent, has another plan, or has none."""
    chance = Random(seed)
    team = on_rows(rows, chance)
    for _ in range(chance.randrange(150)):
        team.live(turning=False)
    lost = chance.choice(list(team.robots))
    what = chance.choice(["deaf", "silent", "halted"])
    for robot in team.robots:
        if robot != lost or what != "deaf":
            team.turn(robot)
    for _ in range(chance.randrange(3)):
        team.talk()
    if what == "silent":
        team.cut.add(lost)
    elif what == "halted":
        team.robots[lost].halt()
    if what != "deaf":
        team.now_s += 1.01 * SILENCE_S
        team.on_the_way.clear()
    stand = dict(team.places)
    for _ in range(5):
        team.talk()
        for robot in team.robots:
            if robot != lost:
                team.drive(robot, 0.5)
    assert all(team.places[robot] == stand[robot] for robot in team.robots if robot != lost)


@given(lengths, st.integers(0, 2**32))
@settings(max_examples=50)
def test_who_is_led_again_stands_and_begins_afresh(rows: Lengths, seed: int) -> None:
    chance = Random(seed)
    team = on_rows(rows, chance)
    for _ in range(chance.randrange(150)):
        team.live(turning=False)
    for robot in team.robots:
        team.turn(robot)
    for _ in range(chance.randrange(8)):
        team.talk()
        for robot in team.robots:
            team.drive(robot, 0.3)
    later = motion(rows, plan=1, radius_m=WIDE_M, released=len(rows[0]) - 1)
    for robot, mine in team.robots.items():
        assert "already retreated" in mine.object_to(EPOCH, team.order, team.places[robot])
        assert not mine.has(EPOCH, team.order) and mine.steer(team.places[robot]) == STANDING
        mine.halt()
        assert mine.progress is None and mine.retreat is None
        objection = mine.object_to(EPOCH, later, team.places[robot])
        assert (objection == "") == (team.places[robot][0] <= ASTRAY_M), objection
        if not objection:
            mine.accept(EPOCH, later)
            assert mine.progress == said(0, plan=1)


def check_ground(team: Orphans, room: Environment, radius_m: float) -> None:
    """Discs are apart, and base station and robots are one network: by distances and lines of sight alone."""
    check_discs(team, radius_m)
    bodies = np.array(list(team.places.values()))
    base = next(way.waypoints[0] for way in team.order.ways if way.member == "base")
    assert connected(room.visibility_matrix(np.vstack([base, bodies])))


@given(seed=st.integers(0, 2**32))
@settings(max_examples=25)
def test_discs_are_apart_and_the_network_holds_at_every_instant(seed: int) -> None:
    room, order = moving_on()
    team = Orphans(order, Random(seed))
    for _ in range(team.chance.randrange(900)):
        team.live(turning=False)
    for step in range(500):
        team.live(turning=True)
        if step % 5 == 0:
            check_ground(team, room, 0.2)


class Everywhere:
    """Members that are not heard may be anywhere."""

    def leave_room(self, *_asked: object) -> bool:
        return False

    def others_leave_room(self, *_asked: object) -> bool:
        return True


EVERYWHERE: Any = Everywhere()


def retreat(*others: str, stage: int = 2, pieces: Iterable[Iterable[Point]] = (((2.0, 0.0), (1.0, 0.0)),)) -> Retreat:
    return Retreat(
        (EPOCH, 0),
        others,
        EVERYWHERE,
        stage=stage,
        pieces=[tuple(piece) for piece in pieces],
        position=(2.0, 0.0),
        speed_m_s=1.0,
        silence_s=SILENCE_S,
        now_s=0.0,
    )


def test_alone_in_its_plan_it_goes_back() -> None:
    mine = retreat()
    assert mine.steer((2.0, 0.0), 0.0) == Leg((-1.0, 0.0), 1.0)
    assert mine.describe(0.0) == "retreating alone"


def test_nobody_moves_before_all_have_turned_and_nobody_passes_who_is_farther() -> None:
    mine = retreat("robot1", "robot2")
    assert mine.describe(0.0) == "waiting to retreat together with robot1, robot2"
    mine.hear("robot1", back(4), 0.0)
    mine.hear("robot2", said(3), 0.0)
    assert mine.describe(0.0) == "waiting to retreat together with robot2"
    assert mine.steer((2.0, 0.0), 0.0) == STANDING
    mine.hear("robot2", back(3), 0.1)
    assert mine.describe(0.1) == "retreating together with robot1, robot2"
    assert mine.steer((2.0, 0.0), 0.1) == STANDING  # robot1 has stage 3 to go back through
    mine.hear("robot1", back(3), 0.2)
    assert mine.steer((2.0, 0.0), 0.2) == Leg((-1.0, 0.0), 1.0)
    mine.hear("robot1", back(4), 0.3)  # overtaken
    assert mine.steer((1.5, 0.0), 0.3) == Leg((-1.0, 0.0), 0.5)
    assert mine.steer((1.0, 0.0), 0.4) == STANDING
    assert (mine.stage, mine.ahead) == (1, ())


def test_who_is_silent_comes_back_and_who_has_left_does_not() -> None:
    mine = retreat("robot1")
    mine.hear("robot1", back(2), 0.0)
    assert mine.steer((2.0, 0.0), SILENCE_S) != STANDING
    assert mine.steer((2.0, 0.0), 1.01 * SILENCE_S) == STANDING
    mine.hear("robot1", back(2), 1.5)
    assert mine.steer((2.0, 0.0), 1.5) != STANDING
    mine.hear("robot1", back(0, plan=-1), 1.6)  # of a plan before: says nothing
    mine.hear("robot9", None, 1.6)  # no member
    assert mine.steer((2.0, 0.0), 1.6) != STANDING
    mine.hear("robot1", said(0, plan=1), 1.7)
    mine.hear("robot1", back(2), 1.8)  # overtaken
    assert mine.steer((2.0, 0.0), 1.8) == STANDING
    assert mine.missing(1.8) == ("robot1",)
    assert mine.describe(1.8) == "holding, because robot1 cannot be heard and may block the path back"


def test_off_its_way_it_stands() -> None:
    mine = retreat("robot1")
    mine.hear("robot1", back(2), 0.0)
    assert mine.steer((2.0, 0.0), 0.0) != STANDING
    assert mine.steer((1.5, 0.9 * ASTRAY_M), 0.0) != STANDING
    assert mine.steer((1.5, 1.1 * ASTRAY_M), 0.0) == STANDING
    astray = follower(motion([[2], [0]], released=0))
    astray.steer((1.0, 0.0))
    astray.turn_back((1.0, 0.5), 0.0, TERMS)
    assert astray.retreat is None


def test_it_turns_in_the_middle_of_a_stage_and_says_how_far_it_is() -> None:
    mine = follower(motion([[1, 2, 1], [1, 1, 1]], released=2))
    mine.hear("robot1", said(2))
    mine.steer((1.0, 0.0))
    mine.steer((2.5, 0.0))
    mine.turn_back((2.5, 0.0), 0.0, TERMS)
    assert mine.progress == Progress(epoch=EPOCH, plan=0, revision=0, finished=1, retreat=2)
    assert mine.remaining((2.5, 0.0)) == ((2.5, 0.0), (1.0, 0.0), (0.0, 0.0))
    assert (mine.target, mine.arrived, mine.waits_for()) == ((0.0, 0.0), False, ())
    assert mine.retreat is not None
    mine.retreat.hear("robot1", back(3), 0.0)
    assert mine.retreat.steer((2.5, 0.0), 0.0) == Leg((-1.0, 0.0), 1.5)


def test_it_remembers_no_more_than_so_many_stages(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("agents.thesis.stages.travelled_way.MEMORY", 3)
    mine = follower(motion([[1] * 6, [0] * 6], released=5))
    for place in range(7):
        mine.steer((float(place), 0.0))
    mine.turn_back((6.0, 0.0), 0.0, TERMS)
    assert mine.retreat is not None
    ahead = mine.retreat.ahead
    assert (ahead[0], ahead[-1], len(ahead)) == ((6.0, 0.0), (3.0, 0.0), 4)
    assert all(a > b for a, b in pairwise(ahead))


def test_a_body_with_inertia_goes_back_past_several_waypoints() -> None:
    retreat = Retreat(
        (EPOCH, 0),
        {"other"},
        EVERYWHERE,
        stage=2,
        pieces=[[(2.0, 0.0), (1.9, 0.0), (1.0, 0.0)], [(1.0, 0.0), (0.0, 0.0)]],
        position=(2.0, 0.0),
        speed_m_s=1.0,
        silence_s=SILENCE_S,
        now_s=0.0,
        tolerance=BodyTolerance(0.15, 0.1, 0.3),
    )
    retreat.hear("other", back(2), 0.0)
    for x in (2.0, 1.8, 1.5):
        assert retreat.steer((x, 0.0), 0.1).velocity == pytest.approx((-1.0, 0.0))
