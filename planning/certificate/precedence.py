"""Decides which members have to wait for each other, where the rule of progress is stricter than necessary.

Part of the certificate; independent of all planners. The rule makes every member wait for any member that has not
finished the last stage but one. That keeps all members within two successive stages, for which the certificate holds.
But a member may leave another farther behind under two conditions:

- *discs*: in its next stage, the member keeps clear of every position that the other has in the stages still left to
  catch up;
- *connection*: the network is joined by links that hold at all positions of each member, from its last known stage on.

The member that goes ahead checks these conditions. So the members behind it need not check them, and it does not matter
what each member knows of the others.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING

import numpy as np

from planning.certificate.sight import receded_walls
from planning.certificate.window import bound_pieces, find_distances, find_networks
from planning.motion_plan import Schedule

if TYPE_CHECKING:
    from planning.environment import Environment


class Precedence:
    """Checks these conditions for one certified schedule, and caches the results.

    Args:
        schedule: a schedule in stages.
        sight: the map that lines of sight must lie in.
        joined: members that must be one network; none if fewer than two.
        max_link_m: greatest length of a link.
    """

    def __init__(
        self, schedule: Schedule, sight: Environment, joined: Collection[str], max_link_m: float = np.inf
    ) -> None:
        assert schedule.stages is not None
        self._depth_m = 2.0 * sight.tolerance_m
        self._reach_m = max_link_m + self._depth_m
        self._walls = receded_walls(sight, self._depth_m)
        lengths = np.array([len(path.waypoints) for path in schedule.paths])
        starts = np.cumsum(lengths) - lengths
        roams = np.array([name in schedule.unscheduled for name in schedule.members])
        self._points = np.concatenate([path.waypoints for path in schedule.paths])
        self._marks = schedule.stages + starts[:, None]
        self._marks[roams, 0], self._marks[roams, -1] = starts[roams], (starts + lengths)[roams] - 1
        self._roams = roams
        self._rows = {name: row for row, name in enumerate(schedule.members)}
        self._radii_m = schedule.radii_m
        self._asked = np.array(sorted(self._rows[name] for name in joined), dtype=np.int64)
        self._pairs = np.column_stack(np.triu_indices(len(lengths), 1))[None]
        self._clear: dict[tuple[str, int, str, int, int], bool] = {}
        self._joined: dict[tuple[int, ...], bool] = {}

    def keeps_clear(self, member: str, stage: int, other: str, first: int, last: int) -> bool:
        """Whether ``member`` in a stage keeps clear of all positions of ``other`` in stages ``first`` to ``last``.

        Complexity: O(m²) for pieces of m points each.
        """
        key = member, stage, other, first, last
        if key not in self._clear:
            i, j = self._rows[member], self._rows[other]
            begin = np.array([[self._marks[i, stage]], [self._marks[j, first]]])
            end = np.array([[self._marks[i, stage + 1]], [self._marks[j, last + 1]]])
            radii_m = self._radii_m[[i, j]]
            found = find_distances(self._points, begin, end, bound_pieces(self._points, begin, end), radii_m)
            self._clear[key] = bool(found[0, 1, 0, 0] >= radii_m.sum() - self._depth_m)
        return self._clear[key]

    def stays_joined(self, firsts: Mapping[str, int], last: int) -> bool:
        """Whether the network holds while each member is anywhere between its stage in ``firsts`` and stage ``last``.

        Complexity: O(k²) links for k members.
        """
        if len(self._asked) < 2:
            return True
        key = *(firsts[name] for name in self._rows), last
        if key not in self._joined:
            begin = np.take_along_axis(self._marks, np.array(key[:-1])[:, None], 1)
            end = self._marks[:, [last + 1]]
            begin = np.where(self._roams[:, None], self._marks[:, :1], begin)
            end = np.where(self._roams[:, None], self._marks[:, -1:], end)
            parts, _ = find_networks(self._points, begin, end, self._pairs, self._asked, self._walls, self._reach_m)
            self._joined[key] = bool(np.all(parts[0, self._asked] == parts[0, self._asked[0]]))
        return self._joined[key]
