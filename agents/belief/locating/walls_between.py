"""Cuts the feasible set by a range that may have passed a wall, while it is unknown whether walls block the signal.

The feasible set is a union of convex *pieces*.

A range through a wall reads longer than the stated bound allows (:mod:`estimation.measurements.learned_bounds`). A
wider bound for every range would enlarge the set even if walls do block the signal. But the wider bound is needed only
for positions that are hidden from the anchor. So the set keeps all positions that agree with the range within the
narrow bound, which holds in line of sight. It also keeps the hidden positions that agree within the wider bound.
"""

from __future__ import annotations

from collections.abc import Callable
from copy import deepcopy
from dataclasses import replace
from functools import partial
from typing import NamedTuple

import numpy as np
import shapely
from numpy.typing import NDArray

from agents.belief.locating.walkable_ground import ROUNDING_M, outlines
from estimation.exact_sets.convex_cut import MOST_VERTICES
from estimation.exact_sets.convex_pieces import MOST_PIECES
from estimation.exact_sets.tight_set import TightSet
from estimation.exact_sets.tight_snapshot import TightPiece
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.open_view import is_view_open
from planning.environment.tiles import Tile, tile_around
from planning.environment.visible_region import visible_region
from protocol.messages import Point


class Reading(NamedTuple):
    """A corrected range with its error bounds, metres."""

    range_m: float
    bound_m: tuple[float, float]
    """By how much the range may be too long, and by how much too short."""

    @property
    def least_m(self) -> float:
        """The shortest distance that agrees with the range."""
        return max(0.0, self.range_m - self.bound_m[0])

    @property
    def most_m(self) -> float:
        """The longest distance that agrees with the range."""
        return self.range_m + self.bound_m[1]


def sees_all(certain: Environment, anchor: Point, region: shapely.Geometry, moved_m: float) -> bool:
    """Whether an anchor sees all of a region, after the region is widened by ``moved_m``.

    The anchor has to see every corner. A shadow that falls between two visible corners can only be that of an obstacle
    which stands free, such as a pillar. No such obstacle may lie in a triangle of the anchor and two adjacent corners.

    Args:
        certain: where lines of sight hold although poses are uncertain.
        anchor: the position of the radio, metres.
        region: in free space.
        moved_m: how far the person may be outside the region.
    """
    rings = shapely.get_rings(shapely.get_parts(shapely.buffer(region, moved_m + ROUNDING_M, quad_segs=2)))
    corners, ring_numbers = shapely.get_coordinates(rings, return_index=True)
    if not sees(certain, anchor, corners).all():
        return False

    places = pulled_inside(certain, np.vstack((anchor, corners)))
    sides = np.stack((places[1:-1], places[2:]), axis=1)[ring_numbers[:-1] == ring_numbers[1:]]
    triangles = shapely.polygons(np.insert(sides, 0, places[0], axis=1))

    obstacles = np.array([hole[0] for hole in certain.holes]).reshape(-1, 2)  # one corner of each
    obstacles = obstacles[((places.min(axis=0) <= obstacles) & (obstacles <= places.max(axis=0))).all(axis=1)]
    return not shapely.contains_xy(triangles[:, None], *obstacles.T).any()


def is_open_to(certain: Environment, anchor: Point, corners: Floats, moved_m: float) -> bool:
    """Whether no wall is within ``moved_m`` of the convex hull of an anchor and some corners, (n, 2) metres.

    If so, :func:`sees_all` holds for every region inside that hull. This test is quick, and may say no although the
    walls are a little farther away.
    """
    return is_view_open(*anchor, corners, moved_m + 3.0 * ROUNDING_M, certain.triangles)


def hidden_ground(
    room: Environment, certain: Environment, margin_m: float, anchor: Point, tile: Tile
) -> shapely.Geometry:
    """The free positions that may be hidden from an anchor. The anchor's pose error is taken into account.

    Args:
        room: where the centre of the person can be.
        certain: as for :func:`sees_all`.
        margin_m: how much smaller ``certain`` is than the map.
        anchor: the position, metres.
        tile: the result is limited to this part of the map.
    """
    (x, y) = pulled_inside(certain, [anchor])[0].tolist()
    seen = shapely.buffer(visible_region(certain, (x, y)), margin_m + ROUNDING_M, quad_segs=4)
    ground = shapely.difference(room.within(tile), seen)
    shapely.prepare(ground)
    return ground


def cut(
    before: TightSet,
    certain: Environment,
    anchor: Point,
    in_sight: Reading,
    hidden: Reading | None,
    ground: Callable[[Point, Tile], shapely.Geometry],
) -> TightSet:
    """The set after a range.

    Args:
        before: the set before; it stays as it is.
        certain: as for :func:`sees_all`.
        anchor: where the range was measured, metres.
        in_sight: the corrected range and its bounds if no wall was between.
        hidden: the corrected range and its bounds if a wall was between. It allows all distances that ``in_sight``
            allows. None: no wall was between.
        ground: anchor and tile → :func:`hidden_ground`.
    """
    after = deepcopy(before)
    if hidden is None:
        after.measure(anchor, *in_sight)
        return after
    if not before.started or after.measure(anchor, *in_sight).restarted:
        after.reset()
        after.measure(anchor, *hidden)
        return after

    # Add the hidden positions that are nearer or farther than `in_sight` allows.
    for least_m, most_m in ((hidden.least_m, in_sight.least_m), (in_sight.most_m, hidden.most_m)):
        part = _hidden_part(before, certain, anchor, least_m, most_m, ground)
        if part is None:
            continue
        if after.rejections:  # without a wall, the range would contradict the set
            after = part
        else:
            after.include(part)
    return after


def _hidden_part(
    before: TightSet,
    certain: Environment,
    anchor: Point,
    least_m: float,
    most_m: float,
    ground: Callable[[Point, Tile], shapely.Geometry],
) -> TightSet | None:
    """The part of a set that lies between two distances from the anchor, and is hidden from it; None if empty."""
    half_m = 0.5 * (most_m - least_m)
    if half_m <= 0.0:
        return None
    part = deepcopy(before)
    if part.measure(anchor, least_m + half_m, half_m).empty:
        return None

    pieces = part.polygons
    begins = np.cumsum([0, *map(len, pieces[:-1])])
    hidden = ~np.logical_and.reduceat(sees(certain, anchor, np.concatenate(pieces)), begins)
    if not hidden.any():
        return None
    return _narrowed(part, hidden, partial(ground, anchor))


def _narrowed(held: TightSet, which: NDArray[np.bool_], within: Callable[[Tile], shapely.Geometry]) -> TightSet | None:
    """Cut the chosen pieces of a set to an area, and drop the other pieces; None if nothing remains.

    Each part of an intersection is replaced by its convex hull. If a hull has too many corners, its piece is kept
    uncut. If there would be too many pieces, all chosen pieces are kept uncut. Both cases only make the set larger.
    """
    indices = np.flatnonzero(which)
    polygons = held.polygons
    around = outlines([polygons[index] for index in indices.tolist()])
    ground = within(tile_around(around))
    meeting = np.flatnonzero(shapely.intersects(ground, around))
    if len(meeting) == 0:
        return None

    state = held.snapshot()
    origin = np.array(state.origin)
    pieces = []
    on_ground = around[meeting]
    partly = ~shapely.contains_properly(ground, on_ground)
    on_ground[partly] = shapely.intersection(on_ground[partly], ground)
    parts, owners = shapely.get_parts(on_ground, return_index=True)
    hulls = shapely.orient_polygons(shapely.convex_hull(parts))
    for hull, owner in zip(hulls, indices[meeting[owners]].tolist(), strict=True):
        piece = state.pieces[owner]
        corners = shapely.get_coordinates(hull)[:-1] - origin
        if len(corners) > MOST_VERTICES:
            pieces.append(piece)
        elif len(corners) >= 3:
            pieces.append(TightPiece(tuple((x, y) for x, y in corners.tolist()), piece.checked_m))

    if not pieces:
        return None
    if len(pieces) > MOST_PIECES:
        held.keep(which)
    else:
        held.restore(replace(state, pieces=tuple(pieces)))
    return held


def sees(certain: Environment, anchor: Point, corners: Floats) -> NDArray[np.bool_]:
    """Which points, (n, 2) metres, an anchor surely sees despite its pose error. ``certain``: see :func:`sees_all`."""
    places = pulled_inside(certain, np.vstack((anchor, corners)))
    return np.asarray(certain.line_of_sight(places[0], places[1:]))
