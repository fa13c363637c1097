"""Robots in the middle of a motion whose leader is gone."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import cache
from random import Random

import numpy as np

from agents.belief.team.motion_message import to_motion
from agents.hardware.path_follower import Leg
from agents.thesis.stages.retreat import Terms
from agents.thesis.stages.stage_follower import StageFollower
from planning import Environment, certify
from planning.motion import plan_motion
from protocol.messages import OrderedMotion, Point, Progress
from tests.agents.thesis.stages.staged_rows import EPOCH, Lengths, motion

SILENCE_S = 1.0
TERMS = Terms(("base",), SILENCE_S)


@dataclass
class Orphans:
    """Robots in the middle of a motion whose leader is gone; what they say is lost, doubled, and overtaken.

    Each turns back when it pleases. Time goes on by itself.
    """

    order: OrderedMotion
    chance: Random
    loss: float = 0.2
    now_s: float = 0.0
    cut: set[str] = field(default_factory=set)
    """Robots that nobody hears."""
    robots: dict[str, StageFollower] = field(default_factory=dict)
    places: dict[str, Point] = field(default_factory=dict)
    on_the_way: list[tuple[str, str, Progress | None]] = field(default_factory=list)
    """Receiver, sender, and what is said."""

    def __post_init__(self) -> None:
        for way in self.order.ways:
            if way.scheduled and way.member != "base":
                mine = StageFollower(way.member, 1.0)
                mine.halt()
                assert mine.object_to(EPOCH, self.order, way.waypoints[0]) == ""
                mine.accept(EPOCH, self.order)
                self.robots[way.member] = mine
                self.places[way.member] = way.waypoints[0]

    def tell(self, robot: str) -> None:
        if robot in self.cut:
            return
        for other in self.robots:
            for _ in range(self.chance.choice([1, 1, 2])):
                if other != robot and self.chance.random() >= self.loss:
                    self.on_the_way.append((other, robot, self.robots[robot].progress))

    def deliver(self) -> None:
        if self.on_the_way:
            receiver, sender, progress = self.on_the_way.pop(self.chance.randrange(len(self.on_the_way)))
            mine = self.robots[receiver]
            if mine.retreat is not None:
                mine.retreat.hear(sender, progress, self.now_s)
            if progress is not None:
                mine.hear(sender, progress)

    def leg(self, robot: str) -> Leg:
        mine = self.robots[robot]
        place = self.places[robot]
        return mine.steer(place) if mine.retreat is None else mine.retreat.steer(place, self.now_s)

    def drive(self, robot: str, for_s: float) -> None:
        leg = self.leg(robot)
        x, y = self.places[robot]
        lasts_s = min(for_s, leg.lasts_s)
        self.places[robot] = (x + leg.velocity[0] * lasts_s, y + leg.velocity[1] * lasts_s)

    def turn(self, robot: str) -> None:
        self.robots[robot].turn_back(self.places[robot], self.now_s, TERMS)

    def live(self, turning: bool) -> None:
        """One thing happens."""
        robot = self.chance.choice(list(self.robots))
        match self.chance.choices(range(4), [4, 8, 4, turning])[0]:
            case 0:
                self.tell(robot)
            case 1:
                self.deliver()
            case 2:
                self.drive(robot, self.chance.choice([0.125, 0.3, 0.75]))
            case 3:
                self.turn(robot)
        self.now_s += 0.002

    def talk(self) -> None:
        """All say all to all at once, but those who are cut off."""
        self.loss = 0.0
        for robot in self.robots:
            self.tell(robot)
        while self.on_the_way:
            self.deliver()
        self.now_s += 0.1


WIDE_M = 50.0
"""Robots this wide are in each other's way wherever they are."""


def on_rows(rows: Lengths, chance: Random, radius_m: float = WIDE_M) -> Orphans:
    order = motion(rows, released=chance.randrange(-1, len(rows[0])), radius_m=radius_m)
    return Orphans(order, chance)


def pillars() -> Environment:
    """A room with two pillars; who goes past one of them is out of somebody's sight."""
    blocks = [[(3, 2), (4, 2), (4, 4), (3, 4)], [(8, 2), (9, 2), (9, 4), (8, 4)]]
    return Environment([(0, 0), (12, 0), (12, 6), (0, 6)], blocks)


def check_discs(team: Orphans, radius_m: float) -> None:
    """Discs are apart."""
    bodies = np.array(list(team.places.values()))
    gaps_m = np.hypot(*(bodies[:, None] - bodies).transpose(2, 0, 1))[np.triu_indices(len(bodies), 1)]
    assert gaps_m.min() >= 2 * radius_m - 1e-6


@cache
def moving_on() -> tuple[Environment, OrderedMotion]:
    """A chain of three goes from one side of the pillars to the other; the base station stays."""
    room = pillars()
    starts = [(1.0, 3.0), (2.0, 1.0), (2.0, 5.0), (2.0, 3.0)]
    goals = [(1.0, 3.0), (2.5, 1.2), (7.0, 1.0), (11.0, 2.0)]
    names = ["base", "robot0", "robot1", "robot2"]
    found = plan_motion(room, starts, goals, [0.0, 0.2, 0.2, 0.2], members=names, joined=names)
    assert found.arrives, found.reason
    assert certify(found.schedule, room, ends=names).valid
    order = to_motion(
        found.schedule, plan=0, revision=0, first_stage=0, released=found.schedule.stage_count - 1, connection="none"
    )
    return room, order
