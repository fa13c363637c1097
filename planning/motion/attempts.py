"""Tries one method after the other to bring a team to its goals while it keeps a level of connection."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import cached_property
from itertools import islice
from typing import TYPE_CHECKING, Final, Literal

import numpy as np

from planning.arrays import Floats, Ints
from planning.motion.bridge import cross_bridge
from planning.motion.detour import (
    blocked_by_standing,
    other_paths,
    path_over_outermost,
    paths_around,
    shortest_paths,
    space_around_standing,
)
from planning.motion.move_search import FoundMoves
from planning.motion.runs import shorten_runs, stage_runs
from planning.motion.stepwise import Steps
from planning.motion.team_task import NOTHING, Level, TeamTask
from planning.motion_plan import Schedule
from planning.paths.geodesic import GeodesicMap
from planning.scheduling.continuation import follow
from planning.scheduling.no_schedule import NoSchedule

if TYPE_CHECKING:
    from planning.placements.placement_graph import PlacementGraph

ArrivingWay = Literal["direct", "detour", "stepwise", "bridge"]

EFFORT: Final = 2000
"""Greatest number of deployments that a search expands."""

OTHER_SCHEDULES: Final = 2
"""Greatest number of schedules that are tried on paths of other homotopy classes."""


WORTHWHILE: Final = 0.2
"""Least share of the team's total detour length at which a member is tried as the only one to make a detour."""


class Attempts:
    """All attempts at one task.

    Args:
        task: the starts and goals of the team.
        placements: positions for intermediate stops; None: chosen here if needed.
        yielding: names of members that start at their goals and may step aside.
        effort: greatest number of deployments that each search expands.

    Attributes:
        reason: why the first attempt failed; empty if it succeeded.
        between: the two members that caused this failure; None if there are no such two.
    """

    def __init__(
        self, task: TeamTask, placements: PlacementGraph | None, yielding: Collection[str], effort: int
    ) -> None:
        self._task = task
        self._placements = placements
        self._effort = effort
        self._yielding = [row for row in task.standing if task.members[row] in yielding]
        self._found: dict[tuple[Steps, tuple[int, ...]], FoundMoves] = {}
        self._in_turns: dict[tuple[int, ...], Schedule] = {}
        self.reason = ""
        self.between: tuple[str, str] | None = None

    def arrive(self, level: Level) -> Iterator[tuple[Schedule, ArrivingWay]]:
        """Motions to the goals that keep a level of connection; each is searched for on demand."""
        task = self._task
        if not task.movers:
            yield self._stand(), "direct"
            return

        for paths, way in self._paths():
            try:
                yield task.schedule(paths, level), way
            except NoSchedule as problem:
                self._blame(problem.text, problem.between)

        if not task.shares_space:
            if _left_m(task, by_size := self._by_size(level)) == 0.0:
                yield by_size, "stepwise"
            return

        for steps in self._crews():
            moves = self._search(steps, level)
            staged = self._stage(steps, moves.places, level) if moves.complete else None
            if staged is not None:
                yield from self._ease(staged, level)
                yield staged, "stepwise"

        for steps in self._crews():
            places = cross_bridge(steps, level, self._effort)
            staged = None if places is None else self._stage(steps, places, level)
            if staged is not None:
                yield staged, "bridge"

    def come_near(self, level: Level) -> Schedule:
        """Return a motion that keeps a level of connection, and ends as near to the goals as the search got."""
        task = self._task
        if not task.movers or not task.keeps(task.starts, level):
            return self._stand()
        if not task.shares_space:
            return self._by_size(level)
        steps = self._crew
        return self._stage(steps, self._search(steps, level).places, level) or self._stand()

    def patch(self, level: Level) -> Schedule | None:
        """Return a motion with a single break in the connection, which begins as late and ends as early as possible."""
        task = self._task
        if not (task.movers and task.shares_space):
            return None
        steps = self._crew
        there = steps.starts[None]
        back = steps.goals[None]
        if task.keeps(task.starts, level):
            there = self._search(steps, level).places
        if task.keeps(task.goals, level):
            back = steps.search(steps.goals, there[-1], level, self._effort).places[::-1]

        between = steps.search(there[-1], back[0], NOTHING, self._effort)
        if not between.complete:
            return None

        whole = self._stand()
        for places, kept in ((there, level), (between.places, NOTHING), (back, level)):
            part = self._stage(steps, places, kept)
            if part is None:
                return None
            whole = follow(whole, part)
        return whole

    def _by_size(self, level: Level) -> Schedule:
        """A motion in which movers of one size move at a time, each size on its own roadmap; cached.

        The sizes are tried in two opposite orders, and the motion that ends nearer to the goals is returned.
        """
        task = self._task
        sizes = list(self._task.sizes.values())
        for order in () if level.rows in self._in_turns else (sizes, sizes[::-1]):
            whole = self._stand()
            for rows in order:
                own = Attempts(task.only(rows, _ends(task, whole)), self._placements, (), self._effort)
                arriving = (schedule for schedule, _ in own.arrive(level))
                whole = follow(whole, next(arriving, None) or own.come_near(level))
            best = min(self._in_turns.get(level.rows, whole), whole, key=lambda one: _left_m(task, one))
            self._in_turns[level.rows] = best
            if _left_m(task, best) == 0.0:
                break
        return self._in_turns[level.rows]

    def _paths(self) -> Iterator[tuple[list[Floats], ArrivingWay]]:
        """Sets of paths that are worth scheduling."""
        task = self._task
        paths = shortest_paths(task)
        blocked = blocked_by_standing(task, paths)
        if blocked:
            mover, stander = (task.members[row] for row in blocked[0])
            self._blame(f"{stander} blocks the path of {mover}", (mover, stander))
            paths = paths_around(task, paths, [row for row, _ in blocked], self._space)
            if blocked_by_standing(task, paths):
                return
        yield paths, "detour" if blocked else "direct"
        rows = [task.names.index(name) for name in self.between or ()]
        if rows:
            for others in islice(other_paths(task, paths, rows, self._space), OTHER_SCHEDULES):
                yield others, "detour"

    def _ease(self, staged: Schedule, level: Level) -> Iterator[tuple[Schedule, ArrivingWay]]:
        """Schedules in which only one member steps aside, as in ``staged``, and all others take shortest paths."""
        task = self._task
        extra = [path.length_m - length for path, length in zip(staged.paths, task.geodesic_lengths_m, strict=False)]
        for row in sorted(task.movers, key=lambda row: -extra[row])[:OTHER_SCHEDULES]:
            if extra[row] < WORTHWHILE * sum(extra):
                return
            paths = shortest_paths(task)
            paths[row] = path_over_outermost(task, row, staged.paths[row].waypoints)
            try:
                yield task.schedule(paths, level), "detour"
            except NoSchedule:
                continue

    def _blame(self, reason: str, between: tuple[str, str] | None) -> None:
        if not self.reason:
            self.reason = reason
            self.between = between

    def _crews(self) -> Iterator[Steps]:
        """Yield the team of the members that must move, and then that team plus the members that may step aside."""
        yield self._crew
        if self._yielding:
            yield self._larger_crew

    @cached_property
    def _space(self) -> dict[int, GeodesicMap]:
        return space_around_standing(self._task)

    @cached_property
    def _crew(self) -> Steps:
        return Steps(self._task, self._task.movers, self._placements)

    @cached_property
    def _larger_crew(self) -> Steps:
        return Steps(self._task, [*self._task.movers, *self._yielding], self._placements)

    def _search(self, steps: Steps, level: Level) -> FoundMoves:
        """Moves from the start to the goals, or as near as the search got; cached."""
        key = steps, level.rows
        if key not in self._found:
            self._found[key] = steps.search(steps.starts, steps.goals, level, self._effort)
        return self._found[key]

    def _stage(self, steps: Steps, places: Ints, level: Level) -> Schedule | None:
        """Turn deployments (n, m) into stages; None if a run turns out to be forbidden."""
        task = self._task.starting_at(steps.deployment(places[0]))
        return stage_runs(task, level, shorten_runs(task, level, steps.runs(places)))

    def _stand(self) -> Schedule:
        standing = stage_runs(self._task, NOTHING, [])
        assert standing is not None  # without motion, no run can be refused
        return standing


def _ends(task: TeamTask, schedule: Schedule) -> Floats:
    """Where the task's members are after a schedule: (k, 2) float, metres."""
    return np.array([path.waypoints[-1] for path in schedule.paths[: len(task.members)]])


def _left_m(task: TeamTask, schedule: Schedule) -> float:
    """The sum of the distances from the members' positions after a schedule to their goals."""
    return float(np.hypot(*(_ends(task, schedule) - task.goals).T).sum())
