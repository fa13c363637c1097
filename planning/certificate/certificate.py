"""The motion certificate: checks a schedule independently of its planner, at every instant, not at samples.

A valid certificate guarantees the following from the schedule's start on, and after its end, when all stand:

- *walls*: each member's disc stays in free space; for a member without a body, its centre;
- *collisions*: the discs of two members with bodies do not overlap, but may touch;
- *speed*: on the nominal clock, no member exceeds its greatest speed;
- *connection*: lines of sight join the whole team at all times, by any links. On request, this is checked for some
  members only, or for given links, each of which must hold throughout. Links may have a greatest length.

For a schedule in stages, these guarantees require only the *rule of progress*: no member begins stage n + 2 before all
have finished stage n. They hold however late or slow members are, and wherever the unscheduled members are on their
paths. Links that join the network must hold for all positions in two successive stages. The nominal times only have to
keep the rule of progress, and are then covered too. For a schedule without stages, the guarantees hold only if the
members keep its times.

On request (``touching``), members may begin too near to a wall or to each other, and then only move apart. Until they
are far enough apart for the first time, they are never nearer than at the start. They must be far enough apart when the
motion ends, at the latest. From that first time on, the rules above hold. Unscheduled members that stand are obstacles,
and may be near to anything. The paths of other unscheduled members may be near to walls, because no planner has chosen
these paths.

A line of sight may graze a wall. All checks extend free space into the walls by `depth_m`, twice the map's tolerance
(about 10⁻⁷ m on a map of 100 m). The planners' sight lines may enter walls by this depth, and discs may overlap by as
much. So the planners' rounding never causes a refusal. For a schedule without stages, a case that is nearer to the
limit than an eighth of that depth is refused. A piece of path may be longer than its member's speed allows, by 10⁻⁹ of
the allowed length plus that depth.

Limits: if a member enters a wall, the certificate says nothing about its sight there. Nor does it cover members without
a planned path. For an independent agent, certify the chain up to its last relay. Then
`planning.paths.reach_in_sight` tells how long that relay keeps the agent in sight.

The code shares only the values in `planning.motion_plan` with the planners. Its methods are bounds over repeatedly
halved intervals of time (`planning.certificate.sight`), lines that separate walls from hulls
(`planning.certificate.hull`), and convex distances (`planning.certificate.clearance`). Beyond the thesis, which has no
guarantee in motion (§4.3.5 and chapter 5).
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.certificate.clearance import distance_from, find_contacts, inside_rings
from planning.certificate.clock import check_clock, merge_intervals
from planning.certificate.progress import check_progress
from planning.certificate.sight import receded_walls
from planning.certificate.violation import Violation as Violation
from planning.motion_plan import InvalidSchedule, Schedule, TimedPath

if TYPE_CHECKING:
    from planning.environment import Environment

MemberName = str | int
"""A member, by name or by row."""

_FASTER: Final = 1e-9
"""Tolerance for rounding, as a share of the greatest speed."""


@dataclass(frozen=True, slots=True)
class Certificate:
    """The result of checking a schedule."""

    violations: tuple[Violation, ...]
    """All violations, in order of time."""

    @property
    def valid(self) -> bool:
        """Whether the schedule never breaks a rule."""
        return not self.violations

    @property
    def holds_until_s(self) -> float:
        """Time of the first broken rule; inf if there is none."""
        return min((violation.time_s for violation in self.violations), default=np.inf)


def certify(
    schedule: Schedule,
    environment: Environment,
    radius_m: ArrayLike | None = None,
    *,
    speed_m_s: ArrayLike | None = None,
    links: Collection[tuple[MemberName, MemberName]] | None = None,
    ends: Collection[MemberName] | None = None,
    sight: Environment | None = None,
    touching: bool = False,
    max_link_m: float = np.inf,
    wall_slack_m: ArrayLike = 0.0,
) -> Certificate:
    """Check a schedule against the map, the robots' bodies and speeds, and the required links.

    If the schedule has stages, at which the robots wait for each other, the check holds at any pace that those stages
    allow. Otherwise it assumes that the robots keep the schedule's times.

    Args:
        schedule: the members' paths and stages.
        environment: the map as drawn, not inflated.
        radius_m: the radii of the members' discs, one or (k,), to replace the schedule's own values.
        speed_m_s: the greatest speeds, one or (k,), to replace the schedule's own values.
        links: pairs of members, by name or row, that must see each other throughout; an empty list requires no
            connection.
        ends: two members or more, by name or row, that must be in one network throughout, through any others. Without
            ``links`` and ``ends``, the whole team must be one network, including unscheduled members.
        sight: another map for checking lines of sight. Inflate its walls by the robots' tracking error, and the links
            hold even if the robots deviate from their paths (`planning.environment.certain_sight`).
        touching: whether discs may begin too near to walls or to each other if they then move apart.
        max_link_m: a line of sight that is longer than this is no link.
        wall_slack_m: one or (k,): how far a member's disc may overlap a wall. Discs may never overlap each other.

    Raises:
        InvalidSchedule: a link does not have two members, there are fewer than two ends, or radii or speeds do not fit.

    Complexity: for k members with m waypoints each, and w walls. Without stages, O(k² (m + w) + k m w), if intervals of
    time need few halvings. The halvings are bounded for each piece of motion. With n stages, O(k m w + n k² log k),
    plus O(w + v m²) for each link with v walls nearby. O(n k) links are checked, or O(n k²) if the network is split.
    """
    if radius_m is not None or speed_m_s is not None:
        schedule = Schedule(
            schedule.members,
            schedule.paths,
            schedule.radii_m if radius_m is None else radius_m,
            schedule.speeds_m_s if speed_m_s is None else speed_m_s,
            schedule.stages,
            schedule.unscheduled,
        )

    required = None if links is None else sorted(set(_find_links(schedule, links)))
    joined = None if ends is None else _find_rows(schedule, ends)
    depth = 2.0 * environment.tolerance_m
    walls = receded_walls(environment, depth)
    screens = walls if sight is None else receded_walls(sight, depth)

    check_pairs = check_clock if schedule.stages is None else check_progress
    violations = [
        *_check_walls(schedule, walls, depth, wall_slack_m, touching=touching),
        *_check_speeds(schedule, depth),
        *check_pairs(schedule, screens, depth, required, joined, touching=touching, reach=max_link_m + depth),
    ]
    return Certificate(tuple(sorted(violations, key=lambda violation: violation.time_s)))


def _find_rows(schedule: Schedule, names: Collection[MemberName]) -> list[int]:
    """Rows of the members to be joined: at least two, distinct, sorted."""
    rows: list[int] = []
    for name in names:
        row = schedule.members.index(name) if name in schedule.members else name
        if isinstance(row, str) or not 0 <= row < len(schedule):
            raise InvalidSchedule(f"{name!r} is not a member of the schedule: it has {', '.join(schedule.members)}")
        if row in rows:
            raise InvalidSchedule(f"{name!r} is to be connected to itself: name different members")
        rows.append(int(row))
    if len(rows) < 2:
        raise InvalidSchedule(f"{len(rows)} members are to be connected: name at least two")
    return sorted(rows)


def _find_links(schedule: Schedule, links: Collection[tuple[MemberName, MemberName]]) -> Iterator[tuple[int, int]]:
    for link in links:
        if len(link) != 2:
            raise InvalidSchedule(f"a link of {len(link)} members: name two")
        i, j = _find_rows(schedule, link)
        yield i, j


def _join_in_solid(path: TimedPath, contacts: list[tuple[float, float]], walls: Floats) -> list[tuple[float, float]]:
    """Merge contacts between which the member is inside a wall."""
    joined = contacts[:1]
    for start, end in contacts[1:]:
        between = path.positions([0.5 * (joined[-1][1] + start)])
        if inside_rings(between, walls)[0]:
            joined.append((start, end))
        else:
            joined[-1] = (joined[-1][0], end)
    return joined


def _leaves_wall(path: TimedPath, contacts: Floats, walls: Floats, depth: float) -> float:
    """The time at which a member that begins too near to a wall is first clear; −inf unless it only moves away."""
    begins_s, ends_s = merge_intervals(contacts)[0]
    nearest_m = distance_from(path.waypoints[0], walls)
    nearer = find_contacts(path.times_s, path.waypoints, walls, nearest_m - depth) if nearest_m > depth else contacts
    leaves = begins_s == path.times_s[0] and ends_s < path.times_s[-1] and not np.any(nearer[:, 0] <= ends_s)
    return ends_s if leaves else -np.inf


def _check_walls(
    schedule: Schedule, walls: Floats, depth: float, slack_m: ArrayLike, *, touching: bool
) -> list[Violation]:
    found = []
    starts = np.array([path.waypoints[0] for path in schedule.paths])
    radii_m = schedule.radii_m - np.asarray(slack_m, dtype=np.float64)
    for member, path, radius, inside in zip(
        schedule.members, schedule.paths, radii_m, inside_rings(starts, walls), strict=True
    ):
        if not inside:
            x, y = path.waypoints[0]
            text = f"{member} starts outside of free space, at ({x:.1f}, {y:.1f})"
            found.append(Violation(schedule.start_s, np.inf, "wall", (member,), text))
            continue

        unscheduled = touching and member in schedule.unscheduled
        if unscheduled and path.length_m == 0.0:
            continue  # it is an obstacle, and may stand anywhere
        reach = 0.0 if unscheduled else max(float(radius), 0.0)
        # At the sharpest corners, walls recede by less than the depth; a centre must keep at least that distance.
        contacts = find_contacts(path.times_s, path.waypoints, walls, max(reach, 0.0625 * depth))
        if not len(contacts):
            continue
        if touching:
            contacts = contacts[contacts[:, 0] > _leaves_wall(path, contacts, walls, depth)]

        for start, end in _join_in_solid(path, merge_intervals(contacts), walls):
            x, y = contacts[contacts[:, 0] == start][0, 2:]
            # Before its first time a member stands at its first place, after its last time at its last.
            begin = schedule.start_s if start == path.times_s[0] else start
            what = f"is closer than {reach:g} m to" if reach > 0.0 else "goes into"
            text = f"{member} {what} a wall from {begin:.6g} s on, at ({x:.1f}, {y:.1f})"
            found.append(Violation(begin, end if end < path.times_s[-1] else np.inf, "wall", (member,), text))
    return found


def _check_speeds(schedule: Schedule, depth: float) -> list[Violation]:
    found = []
    for member, path, limit in zip(schedule.members, schedule.paths, schedule.speeds_m_s, strict=True):
        if len(path.waypoints) == 1:
            continue
        lengths = np.hypot(*np.diff(path.waypoints, axis=0).T)
        seconds = np.diff(path.times_s)
        for i in np.flatnonzero(lengths > limit * seconds * (1.0 + _FASTER) + depth):
            start, end = float(path.times_s[i]), float(path.times_s[i + 1])
            text = f"{member} would go {lengths[i] / seconds[i]:.6g} m/s from {start:.6g} s on; it can go {limit:g} m/s"
            found.append(Violation(start, end, "speed", (member,), text))
    return found
