"""What a robot knows of its teammates' intentions, from their latest reports."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Final

import numpy as np

from agents.steering.snapshot import Teammate, standing_at
from planning.arrays import Floats
from planning.steering.rollouts import MOMENT_S, shift_intention
from protocol.messages import DrivingReport, Point, RobotTask, Sighting

FOLLOWED_S: Final = 0.9
"""A robot that is not heard any more follows its intention for so long, until its ground ends."""

REMEMBERED_S: Final = 8.0
"""For so long the others try to regain their links with it."""

_RESTING: Final = DrivingReport(activity="resting")


class Teammates:
    """The intentions of one robot's teammates. Positions are metres in the map frame.

    Args:
        name: of this robot.
        grounds_m: each other robot → the radius of the ground that it needs.
    """

    def __init__(self, name: str, grounds_m: Mapping[str, float]) -> None:
        self._name = name
        self._grounds_m = grounds_m
        self._heard: dict[str, tuple[Point, DrivingReport, float]] = {}

    def hear(self, robot: str, position: Point, driving: DrivingReport | None, now_s: float) -> None:
        """Take a robot's position, and what it says of its driving. Without that, it stands."""
        if robot in self._grounds_m:
            self._heard[robot] = position, driving or _RESTING, now_s

    def see(self, sightings: Sequence[Sighting]) -> None:
        """Forget the unheard robots that the scanner has found. They are obstacles, and neither drive on nor relay."""
        for one in sightings:
            if one.position is not None:
                self._heard.pop(one.robot, None)

    def now(self, tasks: Sequence[RobotTask], now_s: float) -> list[Teammate]:
        """The teammates that were heard lately, given the tasks of all robots by falling right of way."""
        ranks = {task.robot: (rank, task) for rank, task in enumerate(tasks)}
        own = ranks.get(self._name, (math.inf,))[0]
        return [
            Teammate(
                name,
                _shifted(position, said.intention, now_s - heard_s),
                self._grounds_m[name],
                not said.intention,
                ranks[name][1] if name in ranks else None,
                name not in ranks or ranks[name][0] < own,
                said.clears if now_s < heard_s + FOLLOWED_S else None,
            )
            for name, (position, said, heard_s) in self._heard.items()
            if now_s < heard_s + REMEMBERED_S
        ]


def _shifted(position: Point, intention: tuple[Point, ...], age_s: float) -> Floats:
    """The positions (MOMENTS, 2) of an intention that was published some time ago."""
    if not intention:
        return standing_at(position)
    last = len(intention) if age_s < MOMENT_S else min(FOLLOWED_S / MOMENT_S, len(intention))
    return shift_intention(_points(position, intention), age_s / MOMENT_S, float(last))


@lru_cache(maxsize=64)  # all robots of a simulation hear the same reports
def _points(position: Point, intention: tuple[Point, ...]) -> Floats:
    return np.array((position, *intention), dtype=np.float64)
