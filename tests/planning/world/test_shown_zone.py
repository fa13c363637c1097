"""Pictures get each polygon of a zone, wound for a canvas, with a label that stands on its floor."""

import shapely

from planning.world.shown_zone import show_zones
from planning.world.zone import Zone


def ring(*bounds):
    return tuple(shapely.box(*bounds, ccw=False).exterior.coords[:-1])


def test_a_label_avoids_a_hole_and_the_specks_of_a_mask_have_none():
    yard = Zone(name="mask", outline=ring(0, 0, 9, 9), holes=(ring(3, 3, 6, 6),))
    shown, speck = show_zones([yard, Zone(name="mask", outline=ring(20, 0, 21, 1))])

    assert (shown.label, speck.label) == ("mask: no robots", "")
    assert shown.shape.contains(shapely.Point(shown.middle).buffer(1.4))
    assert [shapely.LinearRing(corners).is_ccw for corners in (shown.outline, *shown.holes)] == [True, False]


def test_a_label_stands_on_the_part_that_is_shown():
    wide = Zone(name="Wing", outline=ring(-100, -100, 4, 100), speed_m_s=0.25)
    (shown,) = show_zones([wide, Zone(name="Far", outline=ring(50, 0, 51, 1))], shapely.box(0, 0, 10, 6))
    assert (shown.label, shown.middle) == ("Wing: 0.25 m/s", (2.0, 3.0))
