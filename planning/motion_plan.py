"""The plan of a team's motion: for each member a path that is piecewise linear in time, and who waits for whom.

A path has nominal times, which hold if all members drive at full speed and none is late. But real robots are late. So
a schedule is cut into *stages*. Each robot advances at its own pace, under one rule:

    no member begins stage n + 2 before all members have finished stage n.

So at every instant all members are within two successive stages, whatever their speeds. If that is not strict enough, a
planner inserts a stage in which no member moves. The certificate checks the motion for all positions that the members
can have within two successive stages. So a certified motion is safe without a clock.
:mod:`planning.certificate.precedence` finds where the rule is stricter than necessary.

This module defines only data types. Other modules create and check the schedules. The certificate shares no other code
with the planners.
"""

from __future__ import annotations

import math
import operator
from collections.abc import Collection, Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import ArrayLike, NDArray

from planning.arrays import Floats


class InvalidSchedule(ValueError):
    """Paths, times or limits do not form a schedule; the text is one sentence that names the member and the fault."""


def read_points(given: ArrayLike) -> Floats:
    """Read an array of pairs as points (m, 2) float, metres; a single pair is one point.

    Raises:
        InvalidSchedule: the argument does not consist of pairs of numbers.
    """
    try:
        points = np.array(given, dtype=np.float64, order="C")
    except (TypeError, ValueError) as problem:
        raise InvalidSchedule(f"points are not numbers ({problem}): give pairs x, y in metres") from None
    if points.size == 0:
        return np.zeros((0, 2))
    if points.ndim not in (1, 2) or points.shape[-1] != 2:
        raise InvalidSchedule(f"points of shape {points.shape}: give pairs x, y in metres")
    return points.reshape(-1, 2)


@dataclass(frozen=True, init=False, eq=False)
class TimedPath:
    """Straight motion at constant speed from each waypoint to the next; at rest before and after.

    Args:
        waypoints: (m, 2) float, metres, map frame, m ≥ 1. A waypoint repeated at a later time is a stop.
        times_s: (m,) float, seconds since the schedule's epoch, strictly rising.

    Raises:
        InvalidSchedule: the arrays do not fit together, a value is not finite, or the times do not rise.
    """

    waypoints: Floats
    """(m, 2) float, metres, map frame: the points of the path."""
    times_s: Floats
    """(m,) float: the time at which the member is at each waypoint."""

    def __init__(self, waypoints: ArrayLike, times_s: ArrayLike) -> None:
        points = read_points(waypoints)
        times = np.array(times_s, dtype=np.float64).reshape(-1)
        if len(points) != len(times) or len(points) == 0:
            raise InvalidSchedule(
                f"a path has {len(points)} waypoints and {len(times)} times: give as many, at least one"
            )

        listed = times.tolist()  # most paths have a few waypoints, for which numpy takes five times as long
        if not all(map(math.isfinite, listed + points.ravel().tolist())):
            raise InvalidSchedule("a path has a waypoint or time that is not finite: give metres and seconds")
        if any(map(operator.ge, listed, listed[1:])):
            late = int(np.argmax(np.diff(times) <= 0.0))
            raise InvalidSchedule(
                f"time does not increase from waypoint {late} ({times[late]:g} s) to waypoint {late + 1} "
                f"({times[late + 1]:g} s): give every waypoint a later time"
            )

        for array in (points, times):
            array.flags.writeable = False
        object.__setattr__(self, "waypoints", points)
        object.__setattr__(self, "times_s", times)

    @classmethod
    def standing(cls, place: ArrayLike, since_s: float = 0.0) -> TimedPath:
        """Return the path of a member that stays at a position (2,), metres."""
        return cls(np.reshape(place, (1, 2)), [since_s])

    def positions(self, times_s: ArrayLike) -> Floats:
        """Return the member's position at each of ``times_s`` (n,), seconds: (n, 2) float, metres. O(n log m)."""
        times = np.asarray(times_s, dtype=np.float64)
        return np.stack([np.interp(times, self.times_s, self.waypoints[:, axis]) for axis in (0, 1)], axis=-1)

    @property
    def length_m(self) -> float:
        """Length of the path."""
        return float(np.hypot(*np.diff(self.waypoints, axis=0).T).sum())


@dataclass(frozen=True, init=False, eq=False)
class Schedule:
    """The paths of k members on one clock.

    Args:
        members: k distinct names.
        paths: k paths.
        radii_m: the radius of each member's disc, or one for all, metres. A member of radius 0 has no body: only its
            centre needs free space, and it obstructs no other member.
        speeds_m_s: greatest speed of each member, or one for all.
        stages: (k, n + 1) int, for n ≥ 1 stages. A member's row lists the waypoint at which each stage begins, and
            then the waypoint at which the last stage ends. It runs from 0 to the last waypoint, and never decreases.
            A stage that begins and ends at the same waypoint is a stop. If ``stages`` is None, the schedule follows
            a clock.
        unscheduled: members that move along their paths freely: they wait for nobody, and nobody waits for them.

    Raises:
        InvalidSchedule: the arguments do not fit together, or a radius or speed is negative or NaN.
    """

    members: tuple[str, ...]
    """The names of the k members."""
    paths: tuple[TimedPath, ...]
    """The path of each member, in the order of ``members``."""
    radii_m: Floats
    """(k,) float: the radius of each member's disc."""
    speeds_m_s: Floats
    """(k,) float: the greatest speed of each member; inf for no limit."""
    stages: NDArray[np.int64] | None
    """(k, n + 1) int: for each member, the waypoints that bound the stages; None if the schedule follows a clock."""
    unscheduled: frozenset[str]

    def __init__(
        self,
        members: Sequence[str],
        paths: Sequence[TimedPath],
        radii_m: ArrayLike,
        speeds_m_s: ArrayLike = np.inf,
        stages: ArrayLike | None = None,
        unscheduled: Collection[str] = (),
    ) -> None:
        if len(paths) != len(members) or not members or len(set(members)) < len(members):
            raise InvalidSchedule(
                f"a schedule has {len(paths)} paths of {len(set(members))} different members: give each one path"
            )

        object.__setattr__(self, "members", tuple(members))
        object.__setattr__(self, "paths", tuple(paths))
        object.__setattr__(self, "radii_m", self._spread(radii_m, "radius"))
        object.__setattr__(self, "speeds_m_s", self._spread(speeds_m_s, "maximum speed"))
        if np.isinf(self.radii_m).any():
            raise InvalidSchedule(f"{self.members[int(np.argmax(self.radii_m))]} has no finite radius: give metres")

        object.__setattr__(self, "stages", None if stages is None else self._read_stages(stages))
        object.__setattr__(self, "unscheduled", frozenset(unscheduled))
        for name in self.unscheduled - set(self.members):
            raise InvalidSchedule(f"'{name}' is unscheduled, but is not a member of the schedule: give it a path")

    def _spread(self, given: ArrayLike, name: str) -> Floats:
        values = np.array(given, dtype=np.float64)
        if values.shape not in {(), (len(self.members),)}:
            raise InvalidSchedule(f"a schedule of {len(self.members)} members has {values.size} values of {name}")
        values = np.full(len(self.members), values)
        for member, value in zip(self.members, values.tolist(), strict=True):
            if not value >= 0.0:
                raise InvalidSchedule(f"the {name} of {member} is {value}: give a number of at least 0")
        values.flags.writeable = False
        return values

    def _read_stages(self, given: ArrayLike) -> NDArray[np.int64]:
        stages = np.array(given, dtype=np.int64)
        if stages.ndim != 2 or len(stages) != len(self.members) or stages.shape[1] < 2:
            raise InvalidSchedule(
                f"stages of shape {stages.shape} for {len(self.members)} members: give each where every stage begins "
                "and the last one ends"
            )
        for member, path, row in zip(self.members, self.paths, stages.tolist(), strict=True):
            if row[0] != 0 or row[-1] != len(path.waypoints) - 1 or row != sorted(row):
                raise InvalidSchedule(
                    f"the stages of {member} are {row}: give waypoints from 0 to {len(path.waypoints) - 1} "
                    "that never decrease"
                )
        stages.flags.writeable = False
        return stages

    def __len__(self) -> int:
        return len(self.members)

    @property
    def stage_count(self) -> int:
        """Number of stages; 0 for a schedule that follows a clock."""
        return 0 if self.stages is None else self.stages.shape[1] - 1

    def piece(self, member: int, first: int, last: int) -> Floats:
        """The waypoints (m, 2), metres, of a member from the beginning of one stage to the end of another, m ≥ 1.

        For an unscheduled member, all of its waypoints.
        """
        if self.stages is None:
            raise InvalidSchedule("a schedule that follows a clock has no stages")
        waypoints = self.paths[member].waypoints
        if self.members[member] in self.unscheduled:
            return waypoints
        return waypoints[self.stages[member, first] : self.stages[member, last + 1] + 1]

    @property
    def start_s(self) -> float:
        """The time at which the first path begins."""
        return float(min(path.times_s[0] for path in self.paths))

    @property
    def end_s(self) -> float:
        """The time at which the last path ends. From then on, all members stand still."""
        return float(max(path.times_s[-1] for path in self.paths))

    def positions(self, times_s: ArrayLike) -> Floats:
        """Return the members' positions at each of ``times_s`` (n,), seconds: (n, k, 2) float, metres, map frame."""
        return np.stack([path.positions(times_s) for path in self.paths], axis=1)
