"""Makes a true floor of a plan: seeded boxes, chairs and tables, and a closed corridor."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from itertools import islice

import numpy as np
import shapely

from planning.arrays import Floats
from planning.environment import Environment
from tests.figures.scenarios import Point

BOXES = 25
SIDES_M = (0.5, 1.4)

LEG_M = 0.04
"""The width of a leg of a chair or a table."""

CLEAR_M = 2.2
"""Nothing is put down within this distance of a start."""

APART_M = 0.3
"""Between two things."""

FROM_WALLS_M = 0.02

PASSING_M = 0.4
"""A disc of this radius can still reach all that it could reach before …"""

CUT_OFF_M2 = 1.0
"""… except for an area of this size behind each thing."""

CORRIDOR_M = (1.5, 3.0)
"""The widths of corridors."""

CLOSED_WITHIN_M = 15.0
"""A corridor that is closed within this distance of the first start is in the way in most missions."""

MOST_OFFERS = 2000


def furnish(
    plan: Environment,
    starts: Sequence[Point],
    seed: int,
    *,
    closes: bool = True,
    within_m: float = math.inf,
    on_legs: int = 0,
) -> Environment:
    """The plan with `BOXES` boxes.

    Args:
        plan: the floor without them.
        starts: positions that stay clear; the first is the base station's.
        seed: decides on all positions and sizes.
        closes: whether a corridor is closed, too. There has to be a way round it.
        within_m: how far from the first start the boxes may be.
        on_legs: number of the boxes that are chairs and tables, of which only four legs stand on the floor.

    Raises:
        ValueError: the plan has no room for that.
    """
    chance = np.random.default_rng(seed)
    base = shapely.Point(starts[0])
    barriers = _barriers(plan, _positions(plan, starts[0], CLOSED_WITHIN_M, chance))
    boxes = _boxes(plan, _positions(plan, starts[0], within_m, chance), chance)
    room = _part_at(plan.polygon.buffer(-PASSING_M, 2), base)
    things = []
    for offers, count in ((barriers, int(closes)), (boxes, int(closes) + BOXES)):
        while len(things) < count:
            if (thing := next(offers, None)) is None:
                raise ValueError(f"{plan.name} has room for only {len(things)} things")
            if thing.distance(shapely.multipoints(starts)) < CLEAR_M or shapely.dwithin(thing, things, APART_M).any():
                continue
            rest = room - thing.buffer(PASSING_M, 2)
            if rest.area - (reached := _part_at(rest, base)).area < CUT_OFF_M2:
                room = reached
                things.append(thing)
    solid = len(things) - on_legs
    things[solid:] = [leg for box in things[solid:] for leg in _legs(box)]
    return walled(_part_at(plan.polygon - shapely.union_all(things), base))


def walled(floor: shapely.Polygon) -> Environment:
    """A floor all of whose edges are walls."""
    return Environment(floor.exterior.coords, [hole.coords for hole in floor.interiors])


def _legs(box: shapely.Polygon) -> list[shapely.Polygon]:
    left, low, right, high = box.bounds
    return [shapely.box(x, y, x + LEG_M, y + LEG_M) for x in (left, right - LEG_M) for y in (low, high - LEG_M)]


def _part_at(shape: shapely.Geometry, position: shapely.Point) -> shapely.Polygon:
    return min(shapely.get_parts(shape), key=position.distance)


def _positions(plan: Environment, centre: Point, within_m: float, chance: np.random.Generator) -> Iterator[Floats]:
    """At most `MOST_OFFERS` random positions on the floor."""
    low = np.maximum(plan.bounds[:2], np.subtract(centre, within_m))
    high = np.minimum(plan.bounds[2:], np.add(centre, within_m))
    positions = chance.uniform(low, high, (10 * MOST_OFFERS, 2)).round(2)
    return islice(positions[plan.contains(positions)], MOST_OFFERS)


def _boxes(plan: Environment, centres: Iterator[Floats], chance: np.random.Generator) -> Iterator[shapely.Polygon]:
    for centre in centres:
        half_m = chance.uniform(*SIDES_M, 2).round(2) / 2
        box = shapely.box(*(centre - half_m), *(centre + half_m))
        if plan.polygon.contains(box.buffer(FROM_WALLS_M)):
            yield box


def _barriers(plan: Environment, positions: Iterator[Floats]) -> Iterator[shapely.Polygon]:
    """Thin walls across corridors that run along an axis."""
    for position in positions:
        for reach in np.eye(2) * CORRIDOR_M[1]:
            line = shapely.LineString([position - reach, position + reach])
            across = _part_at(line & plan.polygon, shapely.Point(position))
            if CORRIDOR_M[0] < across.length < CORRIDOR_M[1]:
                yield across.buffer(0.05, cap_style="square")
