"""Robots hand back their ways while messages come late or never: by true places, nobody meets or is misplaced."""

import math
from random import Random

import pytest
import shapely
from msgspec import structs

from agents.driving.certificate_judge import certificate_judge, certified_precedences
from agents.driving.handing_back import Stay, cut_short
from agents.driving.motion_message import to_motion
from agents.driving.movement_authority import MovementAuthority, Onset, way_from
from agents.driving.path_follower import STANDING
from agents.driving.stage_follower import StageFollower
from agents.driving.team_progress import TeamProgress
from agents.planner.clear_onset import take_back
from planning.environment import Environment
from planning.scheduling.continuation import assemble
from tests.agents.bodies.ordered_robot import go, make_robot, send, state
from tests.agents.driving.staged_rows import EPOCH, follower, motion, said
from tests.agents.life import Life
from tests.missions import make_mission

HALL = Environment([(-99, -99), (99, -99), (99, 99), (-99, 99)])
STARTS = {"robot1": (1.3, 0.0), "robot2": (0.0, 0.0)}
MISSION = make_mission((0.0, 9.0), (9.0, 9.0), [*STARTS.values()])
JUDGE = certificate_judge(MISSION, HALL)


def convoy(onset, chance):
    """One follows the other, about in line, so that it is released into where the other is. None: not certified."""
    (x, y), (u, v) = onset.places["robot1"], onset.places["robot2"]
    angle, pieces = math.atan2(y - v, x - u) + chance.uniform(-0.2, 0.2), []
    steps_m = {
        "base": 0.0,
        "robot1": 0.2 if math.hypot(x - u, y - v) > 1.6 else 0.4,
        "robot2": chance.choice([0.1, 0.4]),
    }
    for name, (x, y) in onset.places.items():
        places = [(x + n * steps_m[name] * math.cos(angle), y + n * steps_m[name] * math.sin(angle)) for n in range(5)]
        pieces.append([places[n : n + 2] for n in range(4)])
    schedule = assemble([*onset.places], pieces, 0.2, 1.0)
    revision = onset.continued(to_motion(schedule, plan=0, revision=0, first_stage=0, released=-1, connection="none"))
    return None if JUDGE(revision) else structs.replace(revision, takes_back=True)


def is_on(way, place):
    return shapely.LineString([way[0], *way]).distance(shapely.Point(place)) < 1e-6


def drive_at_random(seed):
    """Whether each way that was handed back was taken back."""
    chance, places, taken = Random(seed), dict(STARTS), []
    leader = MovementAuthority(EPOCH, convoy(Onset(0, 0, 0, {"base": (0.0, 9.0), **STARTS}), chance), STARTS)
    team = {name: StageFollower(name, 1.0, precedences=certified_precedences(MISSION, HALL)) for name in STARTS}
    reports, last = [], {}
    for name, robot in team.items():
        robot.halt()
        robot.accept(EPOCH, leader.motion)
        reports.append((name, robot.progress))
    for _ in range(3000):
        name, other = chance.sample([*team], 2)
        robot, does = (
            team[name],
            chance.choices(["drive", "stay", "say", "hear", "obey", "plan"], [9, 1, 5, 9, 5, 1])[0],
        )
        if does == "drive" and (leg := robot.steer(places[name])) != STANDING:
            places[name] = tuple(
                x + u * min(leg.lasts_s, 0.15) for x, u in zip(places[name], leg.velocity, strict=True)
            )
        elif does == "stay":
            robot.hand_back(places[name])
        elif does == "say":
            reports.append((name, robot.progress))
            last[name] = robot.remaining(places[name]) or (places[name],), robot.progress
            team[other].hear(name, robot.progress)
        elif does == "hear":
            leader.hear(*chance.choice(reports[-4:]))
            leader.release(2.0)
        elif does == "obey" and robot.has(EPOCH, leader.motion):
            robot.release(leader.motion)
        elif does == "obey":
            assert robot.object_to(EPOCH, leader.motion, places[name]) == ""
            robot.accept(EPOCH, leader.motion)
        elif does == "plan":
            leader.prune()
            onset = take_back(JUDGE, leader.onset())
            taken += [onset.places[one] == stay.place for one, stay in onset.stays.items()]
            if revision := convoy(onset, chance):
                leader.revise(revision)
        assert math.dist(*places.values()) >= 0.4
        assert is_on(leader.way(name), places[name])
        assert name not in last or is_on(way_from(EPOCH, leader.motion, name, *last[name]), places[name])
    return taken


@pytest.mark.long
def test_whoever_hears_what_nobody_meets_and_each_leader_knows_where_robots_may_be():
    taken = [one for seed in range(4) for one in drive_at_random(seed)]
    assert 40 < sum(taken) < len(taken), "mostly it is taken back, but not where the other is released into its place"


ROWS = structs.replace(motion([[1, 1, 1], [1, 1, 1]], released=1), takes_back=True)
SHORT = structs.replace(cut_short(ROWS, {"robot0": Stay(0, (0.5, 0.0))}), revision=1)


@pytest.mark.parametrize(("stays_at", "refuses"), [(None, True), ((0.5, 0.0), False), ((0.7, 0.0), True)])
def test_a_leader_takes_back_only_what_the_robot_has_handed_back(stays_at, refuses):
    mine = follower(ROWS)
    if stays_at:
        mine.hand_back(stays_at)
    assert ("changes stage 0 of robot0" in mine.object_to(EPOCH, SHORT, (0.5, 0.0))) == refuses


def test_a_robot_drives_on_with_a_revision_that_takes_nothing_back():
    mine = follower(ROWS)
    mine.hand_back((0.5, 0.0))
    mine.release(structs.replace(ROWS, released=2))
    assert mine.steer((0.5, 0.0)) == STANDING
    mine.accept(EPOCH, structs.replace(ROWS, revision=1))
    assert mine.steer((0.5, 0.0)).velocity == (1.0, 0.0)


def test_who_goes_back_does_not_count_on_stages_finished_in_a_revision_that_it_lacks():
    team = TeamProgress("robot1")
    team.begin((EPOCH, 0))
    team.follow(ROWS)
    team.hear("robot0", structs.replace(said(2), revision=1))
    assert team.finished()["robot0"] == 0
    team.follow(SHORT)
    assert team.finished()["robot0"] == 2


def test_a_new_leader_knows_the_new_way_to_the_old_goal_from_a_report_before():
    way = structs.replace(
        SHORT.ways[1], waypoints=((0.0, 0.0), (0.5, 0.0), (0.5, -2.0), (3.0, 0.0)), stages=(0, 1, 1, 3)
    )
    ahead = (0.2, 0.0), (1.0, 0.0), (2.0, 0.0), (3.0, 0.0)
    found = way_from(EPOCH, structs.replace(SHORT, ways=(way,)), "robot0", ahead, said(0))
    assert found == (ahead[0], *way.waypoints[1:])


def test_a_robot_that_waits_for_the_agent_says_that_it_stays():
    life = Life(make_robot(MISSION, agent=(1.72, 0.0)), STARTS["robot1"])
    send(life, structs.replace(go(STARTS["robot1"], (4.0, 0.0)), takes_back=True))
    life.live_until(0.4)
    assert state(life).progress.stays_at is None
    life.live_until(0.9)
    assert state(life).progress.stays_at == STARTS["robot1"]
