"""Campaign: short scenes in which robots that take velocities are late, punctual or blocked.

    python -m tests.campaigns.late_odometry
    python -m tests.campaigns.late_odometry late --scenes 20 --seed 100

The floors, robots, walkers and the judge are those of :mod:`tests.hostile`, so poses are noisy and jump, and wheels
slip. The pilot tries to ram in half of the scenes. The command ends with status 1 if a scene breaks its rule:

========  ===========================================================================================================
late      Poses and scans arrive 0.5 to 3 s late, and look fresh. No robot names a wrong delay, or touches anything.
          A touch with one of the judge's excuses is listed, and does not fail the scene.
punctual  Each robot drives exactly as it does without the check of its odometry.
blocked   Something holds each robot, and may let it go again. Its driver does not tell. No robot names a delay.
========  ===========================================================================================================
"""

from __future__ import annotations

import argparse
import math
import re
import sys
from collections import deque
from dataclasses import replace
from random import Random
from typing import NamedTuple
from unittest.mock import patch

import numpy as np
from msgspec import structs

from agents.core.role import Scanned, Woken
from agents.core.wheel_limits import LATE_S
from agents.hardware.troubles import Troubles
from agents.robot.perception.odometry_check import OdometryCheck
from tests.hostile import playing
from tests.hostile.bodies import TrueRobot
from tests.hostile.judge import judge
from tests.hostile.minds import RobotMind
from tests.hostile.scenes import FIRST_CORNERED, FIRST_REAL, HostileScene, draw_scene

DRIVES_S = 4.0

NAMED_WITHIN_S = 0.2
"""A named delay may differ by this much from the true one, which includes the time for which the base is late."""


class Outcome(NamedTuple):
    """What has happened in one scene."""

    faults: list[str]
    was_stopped: bool
    """Whether the limit ``odometry`` has held a robot."""
    named_s: list[float]
    """The delays that the robots' troubles name."""
    excused: tuple[str, ...] = ()
    """The touches that the guard does not rule out for a punctual robot either."""


def draw(seed: int, waits_s: float, duration_s: float) -> HostileScene:
    """A scene whose robots have drivers that take velocities, and no other fault. Everybody stands at first."""
    chance = Random(f"{seed}/odometry")
    first = chance.choice((0, 0, FIRST_REAL, FIRST_CORNERED))
    scene = None
    while scene is None or any(one.kind not in ("velocities", "sluggish") for one in scene.robots):
        scene = draw_scene(first + chance.randrange(500_000))
    sound = {"unled": (), "lost": (), "blind": (), "asleep": (), "bumped": (), "carried": None, "scan_fault": None}
    robots = tuple(
        replace(
            one,
            **sound,
            has_driver=True,
            is_hostile=chance.random() < 0.5,
            held=((0.0, waits_s),),
            insists_s=one.insists_s + waits_s,
        )
        for one in scene.robots
    )
    walkers = tuple(replace(one, stands_s=one.stands_s + waits_s, silent=()) for one in scene.walkers)
    return replace(scene, robots=robots, walkers=walkers, duration_s=waits_s + duration_s)


def _play(scene: HostileScene, mind=RobotMind, body=TrueRobot) -> tuple[playing.Played, list[float]]:
    named_s = []
    note = Troubles._note

    def overheard(troubles, text, *, over=False):
        named_s.extend(() if over else map(float, re.findall(r"([\d.]+) s late", text)))
        note(troubles, text, over=over)

    with patch.multiple(playing, RobotMind=mind, TrueRobot=body), patch.object(Troubles, "_note", overheard):
        return playing.play(scene), named_s


def play_late(seed: int) -> Outcome:
    delay_s = round(Random(f"{seed}/delay").uniform(0.5, 3.0), 1)

    class LateMind(RobotMind):
        def __init__(self, *arguments, **named):
            super().__init__(*arguments, **named)
            self.poses = deque()
            self.scans = deque()

        def delay(self, woken, now_s):
            self.poses.append((now_s, woken))
            while len(self.poses) > 1 and self.poses[1][0] <= now_s - delay_s + 1e-6:
                self.poses.popleft()
            return structs.replace(woken, position=self.poses[0][1].position, heading_rad=self.poses[0][1].heading_rad)

        def handle(self, event, now_s):
            if isinstance(event, Scanned):
                self.scans.append((now_s, event))
                return []
            return super().handle(self.delay(event, now_s) if isinstance(event, Woken) else event, now_s)

        def steer(self, woken, tasks, lease_s, now_s, *, is_held):
            while self.scans and self.scans[0][0] <= now_s - delay_s + 1e-6:
                super().handle(self.scans.popleft()[1], now_s)
            return super().steer(self.delay(woken, now_s), tasks, lease_s, now_s, is_held=is_held)

    scene = draw(seed, delay_s + 0.3, DRIVES_S + delay_s)
    played, named_s = _play(scene, mind=LateMind)
    findings = judge(played).findings
    faults = [str(one) for one in findings if not one.excuse]
    excused = [str(one) for one in findings if one.excuse]
    most_s = delay_s + LATE_S + max(one.late_s for one in scene.robots) + NAMED_WITHIN_S
    faults += [f"names {one} s" for one in named_s if not delay_s - NAMED_WITHIN_S <= one <= most_s]
    faults = [f"{one}; the delay is {delay_s} s" for one in faults]
    return Outcome(faults, "odometry" in played.said, named_s, tuple(excused))


def play_punctual(seed: int) -> Outcome:
    played, named_s = _play(scene := draw(seed, 0.0, DRIVES_S))
    with patch.object(OdometryCheck, "see", lambda *_: None):
        is_same = np.array_equal(played.robots, playing.play(scene).robots)
    return Outcome([] if is_same and not named_s else ["drives differently"], "odometry" in played.said, named_s)


def play_blocked(seed: int) -> Outcome:
    chance = Random(f"{seed}/blocked")
    from_s = chance.choice((0.0, chance.uniform(0.3, 1.5)))
    may_turn = chance.random() < 0.5
    until_s = from_s + chance.choice((math.inf, chance.uniform(0.3, 1.5), chance.uniform(1.5, 4.0)))

    class BlockedRobot(TrueRobot):
        def advance(self, now_s):
            place = self.place
            heading_rad = self.heading_rad
            super().advance(now_s)
            if from_s <= now_s < until_s:
                self.place = place
                self.velocity = 0j
                if not may_turn:
                    name = "heading_rad" if self._robot.kind == "sluggish" else "_heading_rad"
                    setattr(self._driver, name, heading_rad)

    played, named_s = _play(draw(seed, 0.0, 2.0 * DRIVES_S), body=BlockedRobot)
    return Outcome([f"names {one} s" for one in named_s], "odometry" in played.said, named_s)


KINDS = {"late": play_late, "punctual": play_punctual, "blocked": play_blocked}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kind", nargs="?", choices=KINDS, help="of the scenes; by default all")
    parser.add_argument("--seed", type=int, default=0, help="of the first scene")
    parser.add_argument("--scenes", type=int, default=100, help="of each kind")
    options = parser.parse_args()
    has_failed = False
    for kind in [options.kind] if options.kind else KINDS:
        outcomes = {seed: KINDS[kind](seed) for seed in range(options.seed, options.seed + options.scenes)}
        for seed, outcome in outcomes.items():
            for text in (*outcome.faults, *(f"excused: {one}" for one in outcome.excused)):
                print(f"{kind} scene {seed}: {text}")
        failed, stopped, named, _ = (sum(map(bool, column)) for column in zip(*outcomes.values(), strict=True))
        print(
            f"{kind}: {len(outcomes)} scenes, {failed} fail, {stopped} stop a robot, {named} name a delay", flush=True
        )
        has_failed |= bool(failed)
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main())
