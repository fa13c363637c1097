"""Samples of a feasible set, in which planners take the agent to be."""

from __future__ import annotations

import shapely

from agents.belief.locating.target_set import describe, fill_rings


def test_slivers_behind_a_wall_are_drawn_but_no_samples() -> None:
    room = shapely.box(0, 0, 3, 1)
    sliver = shapely.box(0, 1.2, 3, 1.25)
    target = describe(shapely.union(room, sliver))
    assert shapely.intersects_xy(room, *zip(*target.samples, strict=True)).all()
    assert shapely.intersects_xy(room, *target.center)
    assert len(target.rings) == 2
    assert target.area_m2 == shapely.area(room) + shapely.area(sliver)


def test_a_set_without_area_still_has_a_centre() -> None:
    assert describe(shapely.Point(1.0, 2.0)).center == (1.0, 2.0)
    assert describe(shapely.LineString([(0, 0), (2, 0)])).samples


def test_outlines_that_cross_where_a_set_is_thin_still_enclose_the_set() -> None:
    notch = [(1.9, 0.0), (2.0, 4.004), (2.1, 0.0)]
    region = shapely.Polygon([(0.0, 0.0), *notch, (4.0, 0.0), (4.0, 4.0), (2.0, 4.008), (0.0, 4.0)])
    rings = describe(region).rings
    assert region.is_valid
    assert not shapely.LinearRing(rings[0]).is_simple

    filled = fill_rings(rings)
    assert filled.is_valid
    assert filled.buffer(0.011).covers(region)
    assert fill_rings(()).is_empty
