"""The coordination diagram of a team: boxes as cylinders, the grid of their limits, and the free directions at a point.

The places of k robots on their paths are a point (s_1, …, s_k), metres of path. Whether two robots collide does not
depend on the others, so the boxes of each pair are cylinders in the diagram of the team (thesis §4.3.2). The *limits*
on a path are its start, its end and the borders of all boxes (§4.3.3). The limits cut the path into *pieces*. Limits
and pieces together are its *elements*: element 2 a is limit a, and element 2 a + 1 is the open piece after that limit.
Each pair of robots has a table that tells which combinations of their elements are allowed.

The inside of a box is forbidden. Its edge is allowed, as touching discs do not overlap. But no passage leads between
two boxes that share an edge, or between a box and the border of the diagram. So an element is blocked if all pieces
next to it are. This corrects the rule of figure 67, which blocks every direction that is tangent to two boxes.
Such a direction is blocked only if the boxes lie on different sides of it, or one lies at the border.

Sight is a table of the same form. A required link blocks elements that do not see each other. If robots must form one
network by any links, this is checked for all of them together. If two pieces see each other throughout, so do their
ends. Hence a robot that may pass through a piece may also stop at its ends.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import combinations
from typing import Final, Literal, NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats, Ints
from planning.motion_plan import read_points
from planning.scheduling.coordination import collision_boxes

Pair = tuple[int, int]

_OVERLAP: Final = 1e-9
"""Allowed overlap of two discs, as a share of the separation. It is needed because the boxes are slightly too large,
and touching must not count as a collision."""

_MERGED: Final = 1e-11
"""Limits nearer to each other than this share of the longest path are merged. The limits of the two boxes at a bend
differ only by rounding, which must not leave a passage between them."""


class Trouble(NamedTuple):
    """The reason why a combination of positions is forbidden."""

    between: Pair
    kind: Literal["collision", "link", "network"]
    """``collision``: the robots could collide; ``link``: a required link is lost; ``network``: no links join them."""


@dataclass(frozen=True, eq=False)
class CoordinationDiagram:
    """The combinations of places that k robots may have on their paths.

    Made by :meth:`of`; :meth:`with_sight` adds the required lines of sight.
    """

    paths: tuple[Floats, ...]
    """The path of each robot: (m, 2) float, metres, map frame."""
    limits_m: tuple[Floats, ...]
    """The limits of each robot: (n,) float, metres of path, rising from 0 to the path's length. A robot that stands, or
    may be anywhere on its path, has only the limit 0."""
    collides: Mapping[Pair, Bools]
    """For each pair i < j, the elements on which they could collide: (2 n_i − 1, 2 n_j − 1)."""
    seen: Mapping[Pair, Bools]
    """Elements that see each other throughout, in the same form, for the requested pairs."""
    links: frozenset[Pair]
    """Pairs i < j that must see each other at all times."""
    joined: tuple[int, ...]
    """Robots that must be in one network at all times, through any others; none, or at least two."""

    @classmethod
    def of(
        cls,
        paths: Sequence[ArrayLike],
        radii_m: ArrayLike,
        *,
        cuts_m: Sequence[ArrayLike] | None = None,
        anywhere: Collection[int] = (),
    ) -> CoordinationDiagram:
        """The diagram of collisions alone.

        Args:
            paths: k arrays (m, 2), metres, map frame; a single point for a robot that stands.
            radii_m: (k,) float, the radii of the discs; a robot of radius 0 has no body and blocks nobody.
            cuts_m: additional limits on each path, metres of path. A box is then computed for each pair of the shorter
                pieces, so the boxes become smaller.
            anywhere: robots that may be anywhere on their path at any time. Two such robots are not checked against
                each other.

        Complexity: O(k² m²) for the boxes, plus the size of the tables.
        """
        points = tuple(read_points(path) for path in paths)
        radii = np.asarray(radii_m, dtype=np.float64)
        cuts = [np.asarray(at, dtype=np.float64) for at in cuts_m or [()] * len(points)]
        cut = [_insert(path, at) for path, at in zip(points, cuts, strict=True)]
        boxes = {
            (i, j): collision_boxes(cut[i], cut[j], (radii[i] + radii[j]) * (1.0 - _OVERLAP))[0]
            for i, j in combinations(range(len(points)), 2)
            if min(radii[i], radii[j]) > 0.0 and not (i in anywhere and j in anywhere)
        }

        places = [[at] for at in cuts]
        for (i, j), found in boxes.items():
            places[i].append(found[:, :2].ravel())
            places[j].append(found[:, 2:].ravel())
        lengths = [float(measure_path(path)[-1]) for path in points]
        nearest = _MERGED * max(lengths, default=0.0)
        limits = tuple(
            np.zeros(1) if i in anywhere else _merge(np.concatenate(mine), length, nearest)
            for i, (mine, length) in enumerate(zip(places, lengths, strict=True))
        )

        collides = {
            (i, j): spread_pieces(
                _cover(limits[i], limits[j], boxes.get((i, j), np.empty((0, 4)))), len(limits[i]), len(limits[j])
            )
            for i, j in combinations(range(len(points)), 2)
        }
        return cls(paths=points, limits_m=limits, collides=collides, seen={}, links=frozenset(), joined=())

    def with_sight(
        self, seen: Mapping[Pair, Bools], links: Collection[Pair] = (), joined: Collection[int] = ()
    ) -> CoordinationDiagram:
        """The diagram with required lines of sight.

        Args:
            seen: for each pair i < j, the elements that see each other throughout: (2 n_i − 1, 2 n_j − 1) bool. Needed
                for all pairs if ``joined`` is given, else for the links.
            links: pairs i < j that must see each other throughout.
            joined: robots that must be in one network, through any others.
        """
        return replace(self, seen=seen, links=frozenset(links), joined=tuple(sorted(joined)) if len(joined) > 1 else ())

    @cached_property
    def blocked(self) -> Mapping[Pair, Bools]:
        """Combinations of elements that are forbidden for each pair: it could collide, or lose a required link."""
        return {
            pair: table | ~self.seen[pair] if pair in self.links else table for pair, table in self.collides.items()
        }

    def __len__(self) -> int:
        return len(self.paths)

    def places(self, robot: int, covered_m: ArrayLike) -> Floats:
        """Places of a robot after the given metres of its path (n,): (n, 2) float, metres, map frame."""
        return place_on_path(self.paths[robot], np.asarray(covered_m, dtype=np.float64))

    def find_elements(self, point_m: ArrayLike) -> Ints:
        """The element of each robot at a point (k,) of the diagram, metres of path: (k,) int."""
        point = np.asarray(point_m, dtype=np.float64)
        found = np.empty(len(self), dtype=np.int64)
        for robot, (limits, at) in enumerate(zip(self.limits_m, point, strict=True)):
            after = int(np.searchsorted(limits, at))
            found[robot] = 2 * after if after < len(limits) and limits[after] == at else 2 * after - 1
        return found

    def find_trouble(self, elements: ArrayLike) -> Trouble | None:
        """Why the combination of elements (k,) is forbidden; None if it is allowed. O(k²)."""
        at = [int(element) for element in np.asarray(elements)]
        for (i, j), table in self.blocked.items():
            if table[at[i], at[j]]:
                return Trouble((i, j), "collision" if self.collides[i, j][at[i], at[j]] else "link")
        part = list(range(len(self)))
        for (i, j), table in self.seen.items():
            if table[at[i], at[j]]:
                part = [part[i] if other == part[j] else other for other in part]
        parted = (robot for robot in self.joined if part[robot] != part[self.joined[0]])
        return next((Trouble((self.joined[0], robot), "network") for robot in parted), None)

    def free_directions(self, point_m: ArrayLike) -> tuple[Bools, Bools]:
        """Which robots can move forward from a point of the diagram, and which backward, while all others stand.

        Args:
            point_m: (k,) float, metres of path; must be allowed itself.

        Returns:
            forward, backward: (k,) bool each, the two vectors of thesis §4.3.3.

        Complexity: O(k³) for k robots.
        """
        elements = self.find_elements(point_m)
        free = np.zeros((2, len(self)), dtype=np.bool_)
        for robot, limits in enumerate(self.limits_m):
            for way, step in enumerate((1, -1)):
                moved = elements.copy()
                # In the middle of a piece, both directions stay in this piece.
                moved[robot] += step if elements[robot] % 2 == 0 else 0
                inside = 0 <= moved[robot] <= 2 * len(limits) - 2
                free[way, robot] = inside and self.find_trouble(moved) is None
        return free[0], free[1]


def measure_path(path: Floats) -> Floats:
    """Metres of path covered at each point (m, 2) of a path: (m,) float."""
    return np.append(0.0, np.cumsum(np.hypot(*np.diff(path, axis=0).T)))


def place_on_path(path: Floats, covered_m: Floats) -> Floats:
    """Places after the given metres (n,) of a path (m, 2): (n, 2) float, metres, map frame."""
    covered = measure_path(path)
    return np.stack([np.interp(covered_m, covered, path[:, axis]) for axis in (0, 1)], axis=-1)


def spread_pieces(blocked: Bools, limits_i: int, limits_j: int) -> Bools:
    """Extend a table over pieces to elements: an element is blocked if all pieces that it borders are.

    Args:
        blocked: (n_i − 1, n_j − 1) bool; a robot with one limit has one piece here, and one element.
        limits_i: n_i, number of limits of robot i.
        limits_j: n_j, number of limits of robot j.

    Returns:
        (2 n_i − 1, 2 n_j − 1) bool.
    """
    before_i, after_i = _border(limits_i)
    before_j, after_j = _border(limits_j)
    rows = blocked[before_i] & blocked[after_i]
    spread: Bools = rows[:, before_j] & rows[:, after_j]
    return spread


def _insert(path: Floats, cuts: Floats) -> Floats:
    """A path (m, 2) with additional points on it."""
    cuts = np.sort(cuts)
    after = np.searchsorted(measure_path(path), cuts)
    inner = (after > 0) & (after < len(path))
    return np.insert(path, after[inner], place_on_path(path, cuts[inner]), axis=0)


def _merge(places: Floats, length: float, nearest: float) -> Floats:
    """Limits on a path: its ends, and those other places that are not near an end or each other."""
    if length <= nearest:
        return np.zeros(1)
    inner = np.sort(places[(places > nearest) & (places < length - nearest)])
    return np.concatenate([[0.0], inner[np.diff(inner, prepend=0.0) > nearest], [length]])


def _cover(limits_i: Floats, limits_j: Floats, boxes: Floats) -> Bools:
    """Return which pairs of pieces of robots i and j are covered by one of the boxes (b, 4).

    A robot without pieces counts as one piece.
    """
    covered = np.zeros((max(len(limits_i) - 1, 1), max(len(limits_j) - 1, 1)), dtype=np.bool_)
    spans = []
    for limits, sides in ((limits_i, boxes[:, :2]), (limits_j, boxes[:, 2:])):
        # The nearest limit is the one into which the side was merged.
        span = np.searchsorted(0.5 * (limits[1:] + limits[:-1]), sides)
        spans.append(span if len(limits) > 1 else np.broadcast_to([0, 1], sides.shape))
    for (first_i, last_i), (first_j, last_j) in zip(*spans, strict=True):
        covered[first_i:last_i, first_j:last_j] = True
    return covered


def _border(limits: int) -> tuple[Ints, Ints]:
    """The pieces before and after each element of a path with this many limits; at the ends they are the same."""
    element = np.arange(2 * limits - 1)
    return np.maximum((element - 1) // 2, 0), np.minimum(element // 2, max(limits - 2, 0))
