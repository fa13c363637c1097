"""Keeps what a robot knows of its teammates' *intentions*: the planned positions in their latest reports."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Final

import numpy as np

from agents.robot.steering.snapshot import Teammate, standing_at
from planning.arrays import Floats
from planning.steering.rollouts import MOMENT_S, shift_intention
from protocol.messages import DrivingReport, Point, RobotTask, Sighting

FOLLOWED_S: Final = 0.9
"""A robot that is no longer heard is assumed to follow its intention for this long. By then it has reached the end of
its reserved area."""

REMEMBERED_S: Final = 8.0
"""Time for which robots try to regain their links with a teammate that they no longer hear."""

_RESTING: Final = DrivingReport(activity="resting")


class Teammates:
    """The intentions of one robot's teammates. Positions are metres in the map frame.

    Args:
        name: this robot's name.
        grounds_m: for each other robot, the radius of the reserved area that it needs.
    """

    def __init__(self, name: str, grounds_m: Mapping[str, float]) -> None:
        self._name = name
        self._grounds_m = grounds_m
        self._heard: dict[str, tuple[Point, DrivingReport, float]] = {}
        self._blocked_on: dict[str, Floats] = {}
        """The path of each teammate that this robot blocks."""
        self.awaited: str | None = None
        """The teammate for whose reserved area this robot waited in its last control period."""

    def hear(
        self, robot: str, position: Point, driving: DrivingReport | None, now_s: float, path: Sequence[Point] = ()
    ) -> None:
        """Record a teammate's position, driving report and path. A teammate without a report is assumed to stand."""
        if robot not in self._grounds_m:
            return

        report = driving or _RESTING
        self._heard[robot] = position, report, now_s
        self._blocked_on.pop(robot, None)
        if len(path) > 1 and (report.activity, report.limit, report.waits_for) == ("blocked", "ground", self._name):
            self._blocked_on[robot] = np.array(path, dtype=np.float64)

    def see(self, sightings: Sequence[Sighting]) -> None:
        """Forget the unheard robots that the scanner has found. They are obstacles, and neither drive on nor relay."""
        for sighting in sightings:
            if sighting.position is not None:
                self._heard.pop(sighting.robot, None)

    def now(self, tasks: Sequence[RobotTask], now_s: float) -> list[Teammate]:
        """The teammates that were heard lately.

        ``tasks`` has the tasks of all robots, the highest right of way first.
        """
        ranks = {task.robot: (rank, task) for rank, task in enumerate(tasks)}
        own = ranks.get(self._name, (math.inf,))[0]
        return [
            Teammate(
                name,
                _shifted(position, report.intention, now_s - heard_s),
                self._grounds_m[name],
                not report.intention,
                ranks[name][1] if name in ranks else None,
                name not in ranks or ranks[name][0] < own,
                report.clears if now_s < heard_s + FOLLOWED_S else None,
                report.limit not in ("", "ground"),
                self._blocked_on.get(name) if now_s < heard_s + FOLLOWED_S else None,
                name == self.awaited,
            )
            for name, (position, report, heard_s) in self._heard.items()
            if now_s < heard_s + REMEMBERED_S
        ]


def _shifted(position: Point, intention: tuple[Point, ...], age_s: float) -> Floats:
    """The positions (MOMENTS, 2) from now on of an intention that was published ``age_s`` ago."""
    if not intention:
        return standing_at(position)
    last = len(intention) if age_s < MOMENT_S else min(FOLLOWED_S / MOMENT_S, len(intention))
    return shift_intention(_points(position, intention), age_s / MOMENT_S, float(last))


@lru_cache(maxsize=64)  # all robots of a simulation hear the same reports
def _points(position: Point, intention: tuple[Point, ...]) -> Floats:
    return np.array((position, *intention), dtype=np.float64)
