"""Cost terms prefer what they are named for."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np

from agents.robot.steering.snapshot import Teammate, standing_at
from agents.robot.steering.terms import behind_door, in_doorway, near_passer_by, parked_in_door
from planning.environment import Environment
from planning.paths.polyline import length
from planning.steering.narrows import Narrows
from planning.steering.rollouts import STEPS
from planning.world.doorways import find_doors
from tests.agents.robot.steering.forecasts import walking
from tests.campaigns.healing import DOOR
from tests.planning.guard.scenes import BODY


def rollouts_along_x(aside_m, **snapshot):
    tracks = np.zeros((len(aside_m), STEPS + 1, 5))
    tracks[:, :, 0] = np.linspace(-1.0, 1.0, STEPS + 1)
    tracks[:, :, 1] = np.array(aside_m)[:, None]
    return SimpleNamespace(snapshot=SimpleNamespace(**snapshot), tracks=tracks, body=BODY)


def test_a_robot_keeps_out_of_the_lane_of_a_passer_by():
    meets, passes = near_passer_by(rollouts_along_x([0.0, 1.0], passers_by=[walking((2.0, 0.0), (-1.0, 0.0))]))
    assert meets > passes == 0.0


def test_a_robot_stays_out_of_a_door_at_which_the_person_stands_but_follows_them_through():
    floor = SimpleNamespace(doors=find_doors(Environment(DOOR["outer"], DOOR["holes"])))

    def costs(velocity, y=7.0, top_m_s=1.3, goal_y=5.6):
        person = {"agent": walking((1.25, y), velocity, top_m_s)}
        rollouts = rollouts_along_x([0.0, 0.0], floor=floor, forecasts=person, position=(1.25, 5.5))
        rollouts.tracks[:, :, :2] = np.array([(1.25, 5.6), (2.2, 4.6)])[:, None]
        route = np.linspace((1.25, 5.5), (1.25, goal_y), 20)
        rollouts.course = SimpleNamespace(length_m=length(route), route=route)
        rollouts.enough_m = np.zeros(3)
        return in_doorway(rollouts)

    in_lane, aside = costs((0.0, 0.0))
    assert in_lane > aside == 0.0
    assert costs((0.0, 1.3)) is None
    assert costs((0.0, 0.25), top_m_s=0.25) is None
    # Somebody stands two metres beyond the door: the robot may pass it, but not stay in it, nor meet them there.
    assert costs((0.0, 0.0), y=8.1, goal_y=7.0) is None
    assert costs((0.0, 0.0), y=8.1)[0] > 0.0
    assert costs((0.0, -1.3), y=8.1, goal_y=7.0)[0] > 0.0


WITH_DOOR = Environment(DOOR["outer"], DOOR["holes"])
"""The door is at (1.25, 6.1), in a corridor of 2.5 m."""

NARROW = Environment([(0.75, 0), (1.75, 0), (1.75, 12), (0.75, 12)])


def standing_rollouts(places, possible=WITH_DOOR, **snapshot):
    floor = SimpleNamespace(possible=possible, doors=find_doors(possible))
    walls = possible.walls.reshape(-1, 4)
    narrows = Narrows.of(np.column_stack([walls, np.zeros(len(walls))]), BODY, 0.2)
    rollouts = rollouts_along_x([0.0] * len(places), floor=floor, narrows=narrows, position=places[0], **snapshot)
    rollouts.tracks[:, :, :2] = np.array(places)[:, None]
    return rollouts


def test_an_escort_does_not_park_at_the_mouth_of_a_door_but_may_drive_through():
    def costs(enough_m):
        rollouts = standing_rollouts([(1.25, 5.6), (1.25, 5.0)], task=SimpleNamespace(escorts="agent"))
        route = np.linspace((1.25, 5.6), (1.25, 9.0), 40)
        rollouts.course = SimpleNamespace(length_m=length(route), route=route)
        rollouts.enough_m = np.full(3, enough_m)
        return parked_in_door(rollouts)

    at_mouth, before = costs(3.4)
    assert at_mouth > before == 0.0 and costs(1.0) is None


def test_a_follower_leaves_a_metre_behind_a_teammate_that_stands_in_a_door_or_in_a_narrow_corridor():
    def costs(y, floor=WITH_DOOR):
        mate = Teammate("robot1", standing_at((1.25, y)), BODY.ground_m, True, None, True)
        places = [(1.25, y - 2.0 * BODY.ground_m - gap_m) for gap_m in (0.9, 1.05)]
        person = {"agent": walking((1.25, 8.0), (0.0, 0.0))}
        rollouts = standing_rollouts(places, floor, teammates=[mate], forecasts=person)
        rollouts.body = replace(BODY, outline=BODY.box)
        return behind_door(rollouts)

    close, clear = costs(6.1)
    assert close > clear == 0.0 and costs(4.5) is None

    close, clear = costs(4.5, NARROW)
    assert close > clear == 0.0
