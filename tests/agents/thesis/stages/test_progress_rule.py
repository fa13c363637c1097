"""Followers keep the rule of progress by themselves, whatever becomes of their messages, and lose no time by it."""

from __future__ import annotations

from dataclasses import dataclass, field
from itertools import accumulate
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agents.belief.team.motion_message import to_schedule
from agents.hardware.path_follower import STANDING
from agents.thesis.stages.stage_follower import StageFollower
from protocol.messages import OrderedMotion, Progress
from tests.agents.thesis.stages.staged_rows import EPOCH, Lengths, follower, lengths, motion, name


@dataclass
class Team:
    """A leader and robots whose messages are lost, doubled and overtaken, and who stand still now and then."""

    lengths: Lengths
    chance: Random
    plan: int = 0
    revision: int = 0
    released: int = -1
    sequence: int = 0
    places: list[float] = field(default_factory=list)
    followers: list[StageFollower] = field(default_factory=list)
    on_the_way: list[tuple[int, int, OrderedMotion | Progress]] = field(default_factory=list)
    """Receiver (-1: the leader), sender or sequence, and what is said."""
    heard: list[int] = field(default_factory=list)
    """How far the leader knows each robot to be."""
    latest: list[int] = field(default_factory=list)
    """Sequence of the latest command that each robot has heard."""

    def __post_init__(self) -> None:
        count = len(self.lengths)
        self.places = [0.0] * count
        self.heard = [0] * count
        self.latest = [-1] * count
        self.followers = [follower(robot=robot) for robot in range(count)]

    def lead(self) -> None:
        """Release more, or plan other stages behind what has been released; say it."""
        if self.chance.random() < 0.5 and self.released + 1 < len(self.lengths[0]):
            self.released += 1
        elif self.chance.random() < 0.2:
            self.revision += 1
            stages = self.chance.randint(1, 4)
            for row in self.lengths:
                row[self.released + 1 :] = [self.chance.choice([0, 0, 1, 2]) for _ in range(stages)]
        self.command()

    def command(self) -> None:
        self.sequence += 1
        first = min(*self.heard, len(self.lengths[0]) - 1)
        said = motion(self.lengths, plan=self.plan, revision=self.revision, first_stage=first, released=self.released)
        for robot in range(len(self.lengths)):
            self.send(robot, self.sequence, said)

    def send(self, receiver: int, sender: int, said: OrderedMotion | Progress) -> None:
        for _ in range(self.chance.choice([0, 1, 1, 2])):
            self.on_the_way.append((receiver, sender, said))

    def tell(self, robot: int) -> None:
        progress = self.followers[robot].progress
        if progress is not None:
            for other in range(-1, len(self.lengths)):
                if other != robot:
                    self.send(other, robot, progress)

    def deliver(self) -> None:
        if not self.on_the_way:
            return
        receiver, sender, said = self.on_the_way.pop(self.chance.randrange(len(self.on_the_way)))
        if isinstance(said, OrderedMotion):
            self.obey(receiver, sender, said)
        elif receiver >= 0:
            self.followers[receiver].hear(name(sender), said)
        else:
            self.heard[sender] = max(self.heard[sender], said.finished)

    def obey(self, robot: int, sequence: int, said: OrderedMotion) -> None:
        """As a robot does whose certificates are all good."""
        if sequence <= self.latest[robot]:
            return
        self.latest[robot], mine = sequence, self.followers[robot]
        if mine.has(EPOCH, said):
            mine.release(said)
        else:
            assert mine.object_to(EPOCH, said, (self.places[robot], float(robot))) == ""
            mine.accept(EPOCH, said)

    def drive(self, robot: int, for_s: float) -> None:
        leg = self.followers[robot].steer((self.places[robot], float(robot)))
        assert leg.velocity in ((1.0, 0.0), (0.0, 0.0))
        self.places[robot] += leg.velocity[0] * min(for_s, leg.lasts_s)

    def check(self) -> None:
        """All are in two successive stages, and none of them is beyond what is released: by places alone."""
        ends = [list(accumulate(row, initial=0)) for row in self.lengths]
        for place, own in zip(self.places, ends, strict=True):
            assert place <= own[self.released + 1] + 1e-6
        assert any(
            all(
                own[stage] - 1e-6 <= place <= own[min(stage + 2, len(own) - 1)] + 1e-6
                for place, own in zip(self.places, ends, strict=True)
            )
            for stage in range(len(ends[0]) - 1)
        ), (self.places, ends)

    def live(self) -> None:
        """One thing happens."""
        robot = self.chance.randrange(len(self.lengths))
        match self.chance.choices(range(4), [1, 4, 8, 4])[0]:
            case 0:
                self.lead()
            case 1:
                self.tell(robot)
            case 2:
                self.deliver()
            case 3:
                self.drive(robot, self.chance.choice([0.125, 0.75, 5.0]))


@pytest.mark.long
@given(lengths, st.integers(0, 2**32))
def test_all_are_within_two_stages_whatever_becomes_of_messages(rows: Lengths, seed: int) -> None:
    team = Team([list(row) for row in rows], Random(seed))
    for _ in range(250):
        team.live()
        team.check()
    team.released = len(team.lengths[0]) - 1
    for _ in range(2000):  # from here on they talk until they have come to the end
        if all(mine.arrived for mine in team.followers):
            break
        team.command()
        for robot in range(len(rows)):
            team.tell(robot)
            team.drive(robot, 1.0)
        while team.on_the_way:
            team.deliver()
        team.check()
    assert all(mine.arrived for mine in team.followers)
    assert team.places == [sum(row) for row in team.lengths]


@given(lengths)
def test_with_good_ears_all_arrive_when_the_schedule_says(rows: Lengths) -> None:
    order = motion(rows, released=len(rows[0]) - 1)
    places = [(0.0, float(robot)) for robot in range(len(rows))]
    team = [follower(order, robot, places[robot]) for robot in range(len(rows))]
    time_s = 0.0
    while True:
        before: list[Progress | None] = []
        while before != (now := [mine.progress for mine in team]):  # news makes more news, at the same time
            before = now
            legs = [mine.steer(place) for mine, place in zip(team, places, strict=True)]
            for robot, mine in enumerate(team):
                for other in team:
                    if (progress := mine.progress) is not None:
                        other.hear(name(robot), progress)
        if all(leg == STANDING for leg in legs):
            break
        step_s = min(leg.lasts_s for leg in legs if leg != STANDING)
        time_s += step_s
        places = [
            (x + leg.velocity[0] * step_s, y + leg.velocity[1] * step_s)
            for (x, y), leg in zip(places, legs, strict=True)
        ]
    assert all(mine.arrived for mine in team)
    assert time_s == pytest.approx(to_schedule(order).end_s, abs=1e-6)
