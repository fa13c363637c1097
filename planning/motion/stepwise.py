"""Moves a team on a roadmap, one robot at a time, without disconnecting it. Used if no schedule is found.

`planning.motion.move_search` finds the moves; `planning.motion.runs` shortens them and lets robots drive together where
possible.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.links.link_model import LinkModel
from planning.motion.move_search import Crew, FoundMoves, search_moves
from planning.motion.runs import StraightRun, make_runs
from planning.motion.team_roadmap import TeamRoadmap, extend_roadmap, find_mitres, make_roadmap, ring
from planning.motion.team_task import Level, TeamTask
from planning.paths.geodesic import GeodesicMap
from planning.placements.placement_points import choose_points, choose_spacing

if TYPE_CHECKING:
    from planning.placements.placement_graph import PlacementGraph


CROWDED: Final = 1.0
"""Least distance between a place on the ring around a disc and any other place, as a share of a mover's radius."""


class Steps:
    """The moves of one team on one roadmap.

    Args:
        task: the starts and goals of the team.
        movers: rows of the members that may move; those that start at their goals return there.
        placements: places for intermediate stops; None: chosen here.

    Complexity: O(N² w) for N placements and w walls the first time, then O(k N w).
    """

    def __init__(self, task: TeamTask, movers: Sequence[int], placements: PlacementGraph | None) -> None:
        self._task = task
        self.movers = list(movers)
        self._rows = [*movers, *(row for row in range(len(task.members)) if row not in movers)]
        common = _join_placements(task.links, task.geodesics, placements, float(task.radii_m[self.movers].max()))
        ends = np.concatenate([task.starts[self._rows], task.goals[self.movers]])
        new, numbers = _number(ends, common.places)
        self.roadmap: TeamRoadmap = extend_roadmap(common, task.free, np.concatenate([new, self._rings(new)]))
        self._standing: Ints = numbers[len(movers) : len(self._rows)]
        self.starts: Ints = numbers[: len(movers)]
        """(m,) int: starts of the movers, as places on the roadmap."""
        self.goals: Ints = numbers[len(self._rows) :]
        """(m,) int: goals of the movers, as places on the roadmap."""

    def _rings(self, kept: Floats) -> Floats:
        """Places (n, 2) around all discs at their starts and goals, not near each other or the kept places."""
        task = self._task
        widest = float(task.radii_m[self.movers].max())
        near = task.environment.tolerance_m + CROWDED * widest
        first = len(kept)
        for i in self._rows:
            for place in (task.starts[i], task.goals[i]) if task.radii_m[i] > 0.0 else ():
                for spot in ring(place, widest + float(task.radii_m[i]), task.free):
                    if np.hypot(*(kept - spot).T).min(initial=np.inf) > near:
                        kept = np.concatenate([kept, spot[None]])
        return kept[first:]

    def search(self, start: Ints, goal: Ints, level: Level, effort: int) -> FoundMoves:
        """Moves from one deployment of the movers to another, both (m,) int."""
        paths = list(self._task.unscheduled.values())
        numbers = {row: number for number, row in enumerate(self._rows)}
        joined = [numbers.get(row, row) for row in level.rows]
        crew = Crew(np.concatenate([start, self._standing]), self._task.radii_m[self._rows], joined, paths)
        return search_moves(self.roadmap, crew, goal, effort)

    def hub(self) -> int:
        """The place on the roadmap with the least sum of path lengths from all starts and goals."""
        ends = np.concatenate([self.starts, self.goals])
        ways = self.roadmap.lengths_to([*ends.tolist(), *self._standing.tolist()])
        # A member outside of the movers' free space has no path, and is ignored.
        return int(np.argmin(ways[np.isfinite(ways).sum(axis=1) > 1].sum(axis=0)))

    def deployment(self, places: Ints) -> Floats:
        """Places of all members with the movers at ``places`` (m,): (k, 2) float, metres."""
        everybody = self._task.starts.copy()
        everybody[self.movers] = self.roadmap.places[places]
        return everybody

    def runs(self, places: Ints) -> list[StraightRun]:
        """The runs of the movers through deployments (n, m) int."""
        return make_runs(self.movers, self.roadmap.places[places])


@lru_cache(maxsize=4)
def _join_placements(
    links: LinkModel, geodesics: GeodesicMap, placements: PlacementGraph | None, radius_m: float
) -> TeamRoadmap:
    """The part of the roadmap that all tasks on one map share."""
    environment = links.sight
    free = geodesics.environment
    if placements is None:
        # A spacing below a robot's diameter would give many places that are of little use.
        places, _ = choose_points(environment, free, max(choose_spacing(environment, free), 2.0 * radius_m))
    else:
        places = placements.positions[free.contains(placements.positions)]
    return make_roadmap(links, free, np.concatenate([places, find_mitres(environment, free, radius_m)]))


def _number(places: Floats, known: Floats) -> tuple[Floats, Ints]:
    """Return the distinct places (n, 2) that are not in ``known``, and the number of each given place.

    New places are numbered after the known ones.
    """
    new: list[Floats] = []
    numbers = []
    for place in places:
        same = np.flatnonzero(np.all(np.concatenate([known, np.reshape(new, (-1, 2))]) == place, axis=1))
        numbers.append(int(same[0]) if len(same) else len(known) + len(new))
        if not len(same):
            new.append(place)
    return np.reshape(new, (-1, 2)), np.array(numbers, dtype=np.int64)
