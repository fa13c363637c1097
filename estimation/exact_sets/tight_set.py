"""The tight set: where the target can be, as a union of convex polygons, within a few per cent of the truth.

The positions that agree with a range and its error bound form an annulus. An ellipsoid is loose: after many ranges its
feasible set is tens of times the intersection of the annuli. The tight set follows the intersection itself, in the
plane, at about the same cost, and never loses the target either. The team plans its deployments with it. The set begins
with the first range, as a ring of thin wedges. Each polygon is called a *piece*.

Every approximation enlarges the set. Tangents and chords replace circles. A polygon replaces the disc of positions that
a moving target can reach. A piece with too many vertices is simplified. If there are too many pieces, convex hulls
replace some of them. The width of a piece decides how near a cut comes to its circle. As a piece becomes thinner, its
earlier cuts become too coarse for its width. So the set remembers the last ranges that still bound it and cuts by them
again (`estimation.exact_sets.convex_pieces`). A move of the target widens the bounds of the remembered ranges.

*How tight.* For a standing target, the set has at most 1.1 times the true area after 5 to 40 ranges, and 1.01 times in
the median. The tests include mirror images, slivers and far anchors. Two kinds of sets are looser. A ring that is more
than about 5000 times wider than thick would need too many pieces. In a set that is only some micrometres wide, the
padding of the ranges against rounding errors dominates.

For a moving target, every step bounds the disc of the move by a polygon, and may merge neighbours. The area is then
1.02 times the exact area in the median. It is at most 1.08 times in 99 of 100 sets, and 1.26 times in the worst of 4800
(160 runs). The worst case is mostly due to overlapping pieces that no line separates: their area counts twice.
"""

from __future__ import annotations

import math
from copy import deepcopy
from dataclasses import dataclass, replace
from itertools import pairwise

import numpy as np
from numpy.typing import ArrayLike, NDArray

from estimation.arrays import Floats, Ints
from estimation.exact_sets import convex_growth, convex_pieces
from estimation.exact_sets.convex_cut import MOST_VERTICES
from estimation.exact_sets.convex_pieces import MOST_PIECES
from estimation.exact_sets.tight_snapshot import UNCHECKED_M, TightPiece, TightSnapshot
from estimation.measurements.outlier_rule import Outliers, RejectingRule, make_rule
from estimation.measurements.range_measurement import (
    PADDING_M,
    Annulus,
    Bound,
    MeasurementReport,
    NothingMeasured,
    annulus,
    moved_distance,
)

MERGE_SHARE = 0.002
"""Neighbouring pieces merge where their hull adds no more than this share of their area."""

MERGE_SHARE_MOVING = 0.006
"""The share of area that merging may add after a move of the target, which blurs the set anyway."""

MERGE_SHARE_WIDE = 0.02
"""The share of area that merging may add after a move, in a set of more than `WIDE_PIECES` pieces.

Such a set is still a ring or much of a ring, and takes the longest to grow.
"""

MERGE_SHARE_JOINED = 0.1
"""The share of area that merging may add when two sets are joined.

Any two pieces may merge then, not only neighbours, because the pieces are slivers of one region in no order. In
missions this adds 1 % of area. In return, processing a range takes a third less time where many positions are hidden.
"""

WIDE_PIECES = 16
"""A moving set with more pieces than this counts as wide."""

MOST_RELAXED = 64
"""Most pieces of a set that is joined from two sets, or that is *relaxed* (tolerates some corrupt ranges).

A relaxed set is looser anyway, and takes several times as long to update.
"""

REMEMBERED_RANGES = 24
"""Number of ranges that a set remembers. They cut a piece again when that piece has become thinner."""


@dataclass(frozen=True, slots=True)
class TightReport(MeasurementReport):
    """What a range did to a :class:`TightSet`."""

    area_before: float
    """The area of the set before the range, m²; inf before the first range."""
    area_after: float
    """The area of the set after the range, m²."""
    pieces: int
    """The number of convex polygons after the range."""


@dataclass(frozen=True, eq=False, slots=True)
class _Union:
    """Pieces (`estimation.exact_sets.convex_pieces`) and what is needed to cut them finer, in the tight set's frame."""

    pieces: Floats
    """(m, MOST_VERTICES, 2) float, metres."""
    counts: Ints
    """(m,) int: the number of vertices of each piece."""
    checked: Floats
    """(m,) float, metres: the width of each piece when all remembered annuli last cut it."""
    annuli: Floats
    """(k, 4) float, metres: x, y, inner and outer radius of the remembered annuli, the oldest first."""
    area: float


_NO_ANNULI = np.empty((0, 4))


class _Polygons:
    """Operations of the outlier rules on unions. Annuli are in the frame of the tight set."""

    def __init__(self) -> None:
        self._out = np.empty((MOST_PIECES, MOST_VERTICES, 2))
        self._kept = np.empty(MOST_PIECES, dtype=np.int64)
        self._passed = np.empty(MOST_PIECES)

    def _take(self, m: int, annuli: Floats, share: float = MERGE_SHARE) -> _Union:
        """A union of the first m pieces in the output buffers, merged where that adds little area."""
        out = self._out
        kept = self._kept
        passed = self._passed
        m = convex_pieces.merge(out, kept, passed, m, share, 3 * MOST_PIECES // 4)
        pieces = out[:m].copy()
        counts = kept[:m].copy()
        return _Union(pieces, counts, passed[:m].copy(), annuli, convex_pieces.total_area(pieces, counts))

    def begin(self, annulus: Annulus) -> _Union:
        return self._take(convex_pieces.ring(*annulus, self._out, self._kept, self._passed), np.array([annulus]))

    def cut(self, held: _Union, annulus: Annulus) -> _Union | None:
        annuli = np.empty((len(held.annuli) + 1, 4))
        annuli[:-1] = held.annuli
        annuli[-1] = annulus
        m, changed, restricting = convex_pieces.cut(
            held.pieces, held.counts, held.checked, annuli, self._out, self._kept, self._passed
        )
        if m == 0:
            return None
        if not (changed or restricting):
            return held

        if len(annuli) > REMEMBERED_RANGES:
            annuli = annuli[convex_pieces.restricting(held.pieces, held.counts, annuli)][-REMEMBERED_RANGES:]
        if not changed:
            return _Union(held.pieces, held.counts, held.checked, annuli, held.area)
        return self._take(m, annuli)

    def cut_or(self, held: _Union | None, fallback: _Union, annulus: Annulus) -> _Union:
        inside = self.begin(annulus) if held is None else self.cut(held, annulus)
        parts = [] if inside is None else [inside]

        fallback = replace(fallback, checked=np.zeros(len(fallback.counts)), annuli=_NO_ANNULI)
        # Shrink the annulus by the padding here. The part outside it then includes every point that violates the
        # unpadded range.
        hole = annulus.inner + 2.0 * PADDING_M
        rim = annulus.outer - 2.0 * PADDING_M
        for x, y, low, high in ((annulus.x, annulus.y, 0.0, hole), (annulus.x, annulus.y, rim, math.inf)):
            outside = self.cut(fallback, Annulus(x, y, low, high))
            if outside is not None:
                parts.append(outside)

        # The set now has points outside some annuli, so no annulus may cut it again.
        return self.join([replace(part, checked=np.zeros(len(part.counts))) for part in parts], _NO_ANNULI)

    def join(self, parts: list[_Union], annuli: Floats) -> _Union:
        """The union of all parts, in few pieces. Each of the annuli must contain all parts."""
        pieces = np.concatenate([part.pieces for part in parts])
        counts = np.concatenate([part.counts for part in parts])
        checked = np.concatenate([part.checked for part in parts])
        area = sum(part.area for part in parts)
        if len(counts) > MOST_RELAXED:
            m = convex_pieces.merge(pieces, counts, checked, len(counts), MERGE_SHARE, MOST_RELAXED)
            pieces = pieces[:m].copy()
            counts = counts[:m].copy()
            checked = checked[:m].copy()
            area = convex_pieces.total_area(pieces, counts)
        return _Union(pieces, counts, checked, annuli, area)

    def grow(self, held: _Union, distance_m: float) -> _Union:
        m = convex_growth.grow(held.pieces, held.counts, distance_m, self._out, self._kept, self._passed)
        annuli = held.annuli.copy()
        # The inner radius may fall below 0. It then excludes no point, which is correct.
        annuli[:, 2:] += -distance_m, distance_m
        return self._take(m, annuli, MERGE_SHARE_MOVING if m <= WIDE_PIECES else MERGE_SHARE_WIDE)


class TightSet:
    """A union of convex polygons around the intersection of annuli: the target is inside, always.

    Args:
        outliers: as for `RangeFilter`: "reject", "relaxed" or a `Relaxation`. A relaxed set does not cut by earlier
            ranges again.

    Raises:
        ValueError: `outliers` has an unknown value.
    """

    def __init__(self, outliers: Outliers = "reject") -> None:
        self._rule = make_rule(_Polygons(), outliers)
        self._origin: tuple[float, float] | None = None
        self._outlines: tuple[_Union | None, tuple[Floats, ...]] = (None, ())
        """A cache: the last union whose polygons were asked for, and those polygons."""

    def __deepcopy__(self, memo: object) -> TightSet:
        twin = TightSet.__new__(TightSet)  # in a third of the time that `copy` takes
        twin.__dict__.update(self.__dict__)
        # A rule replaces its set and never changes it, so a shallow copy will do. Copies share the buffers that kernels
        # write to, so all copies must stay in one thread.
        twin._rule = type(self._rule).__new__(type(self._rule))
        twin._rule.__dict__.update(self._rule.__dict__)
        return twin

    @property
    def started(self) -> bool:
        """Whether the set has taken a range, and so has an area."""
        return self._rule.held is not None

    @property
    def rejections(self) -> int:
        """Number of ranges in a row that contradicted the set and were left out. Only rejecting rules count them."""
        return self._rejecting().rejections

    @property
    def _union(self) -> _Union:
        if self._rule.held is None:
            raise NothingMeasured("no range has bounded the set yet: call measure() first, or check `started`")
        return self._rule.held

    def measure(self, anchor_xy: ArrayLike, range_m: float, bound_m: Bound) -> TightReport:
        """Take a range into account.

        Args:
            anchor_xy: (2,) float, where the range was measured from, metres, map frame.
            range_m: z, metres.
            bound_m: ε, or (below, above): the true distance lies in [z − below, z + above].

        Raises:
            BadRange: a number is not finite, or a bound is negative. The estimate stays unchanged.
        """
        possible = annulus(anchor_xy, range_m, bound_m)
        if self._origin is None:
            # The origin is the first anchor, so that coordinates stay small wherever the map has its origin.
            self._origin = (possible.x, possible.y)
        here = Annulus(possible.x - self._origin[0], possible.y - self._origin[1], possible.inner, possible.outer)

        before = self._rule.held
        report = self._rule.measure(here)
        after = self._rule.held
        return TightReport(
            report.accepted,
            report.redundant,
            report.empty,
            report.restarted,
            math.inf if before is None else before.area,
            math.inf if after is None else after.area,
            0 if after is None else len(after.counts),
        )

    def predict(self, distance_m: float) -> None:
        """Grow the set: the target may have moved by this distance. Does nothing before the first range.

        Raises:
            BadRange: the distance is negative or not finite.
        """
        self._rule.predict(moved_distance(distance_m))

    def reset(self) -> None:
        """Forget everything."""
        self._rule.reset()
        self._origin = None

    def keep(self, which: NDArray[np.bool_]) -> None:
        """Drop the pieces that cannot hold the target.

        Args:
            which: (m,) bool, the pieces to keep, in the order of `polygons`; at least one.

        Raises:
            ValueError: no piece would be left, or outliers are not handled by "reject".
        """
        if not which.any():
            raise ValueError("the target must be in some piece: keep at least one")
        union = self._union
        pieces = union.pieces[which]
        counts = union.counts[which]
        area = convex_pieces.total_area(pieces, counts)
        rule = self._rejecting()
        rule.reset(_Union(pieces, counts, union.checked[which], union.annuli, area), rule.rejections)

    def split(self, gap_m: float) -> list[TightSet]:
        """The set's parts: no piece's bounding box is within ``gap_m`` of one in another part. O(m²) for m pieces.

        Raises:
            NothingMeasured: there is no set yet.
        """
        labels = convex_pieces.label_parts(self._union.pieces, self._union.counts, gap_m)
        if len(firsts := sorted(set(labels.tolist()))) == 1:
            return [self]

        parts = [deepcopy(self) for _ in firsts]
        for part, first in zip(parts, firsts, strict=True):
            part.keep(labels == first)
        return parts

    def include(self, other: TightSet) -> None:
        """Add the positions of another set, so that the target may be in either.

        Both sets must be copies of one set, which have since taken different ranges.

        Raises:
            NothingMeasured: one of the two sets has taken no range yet.
            ValueError: outliers are not handled by "reject".
        """
        mine = self._union
        others = other._union
        shared = (mine.annuli[:, None] == others.annuli).all(axis=2).any(axis=1)
        both = _Polygons().join([mine, others], mine.annuli[shared])
        self._rejecting().reset(_merged(both, MERGE_SHARE_JOINED))

    def coarsen(self, share: float) -> None:
        """Replace any two pieces by their convex hull, as long as the area grows by less than a share. O(m²).

        Raises:
            NothingMeasured: there is no set yet.
            ValueError: outliers are not handled by "reject".
        """
        rule = self._rejecting()
        rule.reset(_merged(self._union, share), rule.rejections)

    def snapshot(self) -> TightSnapshot:
        """The whole state of the set, so that another peer can go on with exactly this set.

        Raises:
            NothingMeasured: there is no set yet.
            ValueError: outliers are not handled by "reject".
        """
        union = self._union
        x, y = self._origin or (0.0, 0.0)
        pieces = tuple(
            TightPiece(tuple((a, b) for a, b in corners[:count].tolist()), min(width, UNCHECKED_M))
            for corners, count, width in zip(union.pieces, union.counts, union.checked.tolist(), strict=True)
        )
        annuli = tuple((a, b, inner, outer) for a, b, inner, outer in union.annuli.tolist())
        return TightSnapshot((x, y), pieces, annuli, self._rejecting().rejections)

    def restore(self, snapshot: TightSnapshot) -> None:
        """Continue with the set of a snapshot.

        Raises:
            ValueError: the snapshot is no set: there are no pieces or too many, or a piece has too few corners or too
                many, or is not convex and counter-clockwise; or outliers are not handled by "reject".
        """
        m = len(snapshot.pieces)
        if not 1 <= m <= MOST_PIECES or not all(3 <= len(piece.corners) <= MOST_VERTICES for piece in snapshot.pieces):
            raise ValueError(
                f"a tight set has 1 to {MOST_PIECES} pieces of 3 to {MOST_VERTICES} corners; leave this one out"
            )

        pieces = np.zeros((m, MOST_VERTICES, 2))
        counts = np.empty(m, dtype=np.int64)
        for index, piece in enumerate(snapshot.pieces):
            counts[index] = len(piece.corners)
            pieces[index, : counts[index]] = piece.corners
            if not _is_convex(pieces[index, : counts[index]]):
                raise ValueError("the pieces of a tight set are convex and counter-clockwise; leave this set out")

        checked = np.array([piece.checked_m for piece in snapshot.pieces])
        checked[checked >= UNCHECKED_M] = math.inf
        annuli = np.array(snapshot.annuli, dtype=np.float64).reshape(-1, 4)
        area = convex_pieces.total_area(pieces, counts)
        self._origin = snapshot.origin
        self._rejecting().reset(_Union(pieces, counts, checked, annuli, area), snapshot.rejections)

    def _rejecting(self) -> RejectingRule[_Union]:
        if not isinstance(self._rule, RejectingRule):
            raise ValueError('a relaxed set is several sets: only one made with outliers="reject" can do this')
        return self._rule

    @property
    def area_m2(self) -> float:
        """Area, m²; overlaps between pieces count twice. Raises NothingMeasured before the first range."""
        return self._union.area

    @property
    def middle(self) -> tuple[float, float, float, float, float]:
        """The x and y of the :attr:`centroid`, and xx, xy and yy of the :attr:`covariance`."""
        union = self._union
        total = convex_pieces.moments(union.pieces, union.counts)
        _, x, y, xx, xy, yy = (total / total[0]).tolist()
        first_x, first_y = union.pieces[0, 0].tolist()
        origin_x, origin_y = self._origin or (0.0, 0.0)
        return x + first_x + origin_x, y + first_y + origin_y, xx - x * x, xy - x * y, yy - y * y

    @property
    def centroid(self) -> Floats:
        """(2,) float, metres, map frame: the centre of area. Raises NothingMeasured before the first range."""
        return np.array(self.middle[:2])

    @property
    def covariance(self) -> Floats:
        """(2, 2) float, m², of a point spread evenly over the set. Raises NothingMeasured before the first range."""
        _, _, xx, xy, yy = self.middle
        return np.array([[xx, xy], [xy, yy]])

    @property
    def polygons(self) -> tuple[Floats, ...]:
        """The pieces, (n, 2) float each, counter-clockwise, metres, map frame; read only. Neighbours share edges."""
        union = self._union
        if union is self._outlines[0]:
            return self._outlines[1]
        with np.errstate(invalid="ignore", over="ignore"):  # rows after a piece's last corner are undefined
            corners = union.pieces + np.asarray(self._origin)
        corners.flags.writeable = False
        pieces = tuple(piece[:count] for piece, count in zip(corners, union.counts.tolist(), strict=True))
        self._outlines = union, pieces
        return pieces

    @property
    def corners(self) -> tuple[Floats, Ints]:
        """The corners of all :attr:`polygons` as a new array (n, 2), and their offsets (m + 1,).

        The corners of polygon i are the rows from offset i up to offset i + 1.
        """
        union = self._union
        origin_x, origin_y = self._origin or (0.0, 0.0)
        return convex_pieces.list_corners(union.pieces, union.counts, origin_x, origin_y)

    def contains(self, points: ArrayLike) -> NDArray[np.bool_]:
        """Which points are in the set.

        Args:
            points: (..., 2) float, metres, map frame.

        Returns:
            (...) bool.
        """
        union = self._union
        offsets = np.asarray(points, dtype=np.float64) - np.asarray(self._origin)
        inside = convex_pieces.contains(union.pieces, union.counts, np.ascontiguousarray(offsets.reshape(-1, 2)))
        return inside.reshape(offsets.shape[:-1])

    def farthest_point(self, start: ArrayLike) -> Floats:
        """(2,) float, the point of the set farthest from a point (2,), metres, map frame: always a vertex."""
        vertices = np.concatenate(self.polygons)
        point: Floats = vertices[np.argmax(np.hypot(*(vertices - np.asarray(start, dtype=np.float64)).T))]
        return point


def _merged(union: _Union, share: float) -> _Union:
    """A union in which any two pieces are merged if their hull adds less than a share of area."""
    pieces = union.pieces.copy()
    counts = union.counts.copy()
    checked = union.checked.copy()
    m = convex_pieces.merge_any(pieces, counts, checked, len(counts), share)
    return _Union(pieces[:m], counts[:m], checked[:m], union.annuli, convex_pieces.total_area(pieces[:m], counts[:m]))


def _is_convex(corners: Floats) -> bool:
    """Whether corners (n, 2) go round counter-clockwise and never turn right, up to rounding."""
    points = corners.tolist()  # there are some dozen at most, for which numpy takes several times as long
    edges = [(c - a, d - b) for (a, b), (c, d) in pairwise((*points, points[0]))]
    return all(
        a * d - b * c >= -1e-9 * (1.0 + math.hypot(a, b) * math.hypot(c, d))
        for (a, b), (c, d) in pairwise((*edges, edges[0]))
    )
