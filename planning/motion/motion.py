"""Plans how a team gets from one deployment to the next: the best motion found, and its guarantees.

Methods, in the order in which they are tried, each with bounded effort:

- *direct*: a schedule with everybody on its geodesic;
- *detour*: a schedule in which some members drive around standing ones, along paths of other homotopy classes, or
  through a place where they wait for others to pass (`planning.motion.detour`);
- *stepwise*: moves of one robot at a time on a roadmap, turned into stages in which as many as possible drive together
  (`planning.motion.stepwise`);
- *bridge*: the same through intermediate deployments (`planning.motion.bridge`);
- *parted*: the required connection breaks, for the shortest time that the search finds (`planning.motion.parting`).

All but the last keep the connection throughout, even if a member is late (see `planning.motion_plan`). Thesis §4.3.5
has only the first, and names the others as future work (chapter 5).
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import islice
from typing import TYPE_CHECKING, Literal

import numpy as np
from numpy.typing import ArrayLike

from planning.certificate import certify
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.motion.attempts import EFFORT, Attempts
from planning.motion.parting import find_parting, prove_parting
from planning.motion.team_task import NOTHING, Level, TeamTask, read_task
from planning.motion_plan import InvalidSchedule, Schedule
from planning.paths.geodesic import GeodesicMap

if TYPE_CHECKING:
    from planning.placements.placement_graph import PlacementGraph

Way = Literal["direct", "detour", "stepwise", "bridge", "parted"]


@dataclass(frozen=True, slots=True, eq=False)
class Motion:
    """The joint motion of a team, and what it achieves."""

    schedule: Schedule
    """The members' paths and stages, from 0 s on. Unscheduled members come last."""
    way: Way
    """The method that found the motion."""
    arrives: bool
    """Whether every member reaches its goal."""
    reason: str
    """One sentence on why the motion is not direct, or does not arrive."""
    between: tuple[str, str] | None
    """Two members that part, or that were in each other's way; None if no two are to blame."""
    break_s: float
    """The duration of the break in the required connection, at full speed; 0 unless ``way`` is "parted"."""
    length_m: float
    """The total length of all paths, without those of unscheduled members."""
    geodesic_m: float
    """The total length of the shortest paths of the members that can reach their goals."""
    connection: tuple[str, ...]
    """The members that stay in one network throughout, through any others, even if a member is late. Pass them to
    ``certify`` as ``ends``. With fewer than two, no connection is kept."""
    proven: bool
    """Whether it is proven that no motion both arrives and keeps the connection. This applies only if the motion is
    parted or does not arrive."""


def plan_motion(
    env: Environment | LinkModel,
    starts: ArrayLike,
    goals: ArrayLike,
    radius_m: ArrayLike,
    *,
    members: Sequence[str],
    speed_m_s: ArrayLike = 1.0,
    joined: Collection[str] | None = None,
    unscheduled: Mapping[str, ArrayLike] | None = None,
    obstacles: Sequence[tuple[ArrayLike, float]] = (),
    geodesics: GeodesicMap | Mapping[str, GeodesicMap] | None = None,
    placements: PlacementGraph | None = None,
    yielding: Collection[str] = (),
    may_part: bool = True,
    effort: int = EFFORT,
    lag_s: float = 0.0,
) -> Motion:
    """Plan a joint, collision-free motion of a team from its starts to its goals, connected if possible.

    Args:
        env: the map as drawn, or a link model on it. The routers of a model count only if they are ``unscheduled``.
        starts: (k, 2) float, metres, map frame.
        goals: (k, 2) float, metres; a member that starts at its goal stands.
        radius_m: the radii of the members' discs, one or (k,), metres; 0 for a member without a body, e.g. a base
            station. All movers keep the distance from walls that the widest of them needs, unless each has
            ``geodesics`` of its own.
        members: k names.
        speed_m_s: the greatest speeds, one or (k,), finite and positive.
        joined: members that must stay connected by lines of sight at all times, directly or via other members; None:
            all, including unscheduled ones; empty: none.
        unscheduled: members that move freely, without a body: name → (m, 2) float, metres, the path on which the member
            may be anywhere at any time.
        obstacles: discs that are not part of the network. Each has a position in metres and a radius. The position is
            a point (2,), or a path (m, 2) on which the disc may be anywhere. Members avoid obstacles like walls; the
            schedule does not contain them.
        geodesics: the shortest paths in the map inflated by the radius of the movers, or such paths for each member, by
            name. A wider member's space must lie within a narrower member's space. None: computed here.
        placements: places for intermediate stops if geodesics do not suffice. None: chosen here if needed. Reuse the
            same map, geodesics and placements for all calls: shared results are cached.
        yielding: members that start at their goals, but may step aside for others and return.
        may_part: whether the connection may break so that everybody reaches its goal. If not, the result is the best
            attempt that keeps the connection.
        effort: the greatest number of team configurations that each search expands.
        lag_s: the extra time that each synchronised step of the motion takes, because robots turn and accelerate
            slowly.

    Raises:
        InvalidSchedule: names, places, radii or speeds do not fit together.
        NotInFreeSpace: a member starts outside of its free space.

    Complexity: that of a schedule for a direct motion; else up to a few times that, plus O(effort · k² d) for d
    possible moves of a robot at a place.
    """
    task = read_task(env, starts, goals, radius_m, members, speed_m_s, joined, unscheduled or {}, obstacles, geodesics)
    task = replace(task, lag_s=lag_s)
    for name in set(yielding) - set(task.members):
        raise InvalidSchedule(f"'{name}' may step aside, but is not a member: there are {', '.join(task.members)}")

    attempts = Attempts(task, placements, yielding, effort)
    proof, between = prove_parting(task)
    if not proof:
        for schedule, way in attempts.arrive(task.level):
            reason = f"shortest paths alone do not work: {attempts.reason}" if attempts.reason else ""
            return _report(task, schedule, way, task.level, reason, attempts.between)

    if may_part and task.level.asks:
        motion = _part(task, attempts, proof, between)
        if motion.arrives or proof:
            return motion

    schedule = attempts.come_near(task.level)
    kept = task.level if task.keeps(task.starts, task.level) else NOTHING
    reason = f"not all goals are reached: {proof or attempts.reason}"
    return _report(task, schedule, "stepwise", kept, reason, between or attempts.between, proven=bool(proof))


def _part(task: TeamTask, attempts: Attempts, proof: str, between: tuple[str, str] | None) -> Motion:
    """The motion with the shortest break."""
    tried = [(schedule, find_parting(task, schedule)) for schedule in _partings(attempts, task)]
    schedule, parting = min(tried, key=lambda found: (found[1].break_s, -found[1].since_s))

    reach_m = task.links.max_length_m
    rows = task.level.rows
    if (
        not (proof or task.links.dead)
        and certify(schedule, task.environment, links=[], ends=rows, max_link_m=reach_m).valid
    ):
        # The searches are stricter than the certificate, so this motion keeps the connection after all.
        return _report(task, schedule, "stepwise", task.level, attempts.reason, attempts.between)
    reason = f"not possible: {proof}" if proof else f"no connected motion was found: {parting.text}"
    return _report(
        task, schedule, "parted", NOTHING, reason, between or parting.between, parting.break_s, proven=bool(proof)
    )


def _partings(attempts: Attempts, task: TeamTask) -> Iterator[Schedule]:
    arriving = [schedule for schedule, _ in islice(attempts.arrive(NOTHING), 1)]
    patched = attempts.patch(task.level)
    yield from arriving
    if patched is not None:
        yield patched
    elif not arriving:
        yield attempts.come_near(NOTHING)


def _report(
    task: TeamTask,
    schedule: Schedule,
    way: Way,
    level: Level,
    reason: str,
    between: tuple[str, str] | None,
    break_s: float = 0.0,
    *,
    proven: bool = False,
) -> Motion:
    k = len(task.members)
    ends = np.array([path.waypoints[-1] for path in schedule.paths[:k]])
    if task.unreachable:
        lost = f"not possible: there is no path for {task.unreachable[0]} to its goal"
        reason = f"{lost}; {reason}" if reason else lost
    return Motion(
        schedule=schedule,
        way=way,
        arrives=not task.unreachable and bool(np.array_equal(ends, task.goals)),
        reason=reason,
        between=between,
        break_s=break_s,
        length_m=float(sum(path.length_m for path in schedule.paths[:k])),
        geodesic_m=float(task.geodesic_lengths_m.sum()),
        connection=tuple(task.names[row] for row in level.rows),
        proven=proven or (bool(task.unreachable) and task.alike),
    )
