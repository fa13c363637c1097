"""The outline of an intricate region contains it, stays close to it, and is found without widening all its parts."""

import numpy as np
import pytest
import shapely

from agents.estimators.checked_estimator import region_of
from agents.estimators.region_outline import MOST_CORNERS, MOST_PIECES, find_outline
from protocol.messages import EstimatorReport


def around(particles, radius_m):
    return shapely.union_all(shapely.buffer(shapely.points(particles), radius_m, quad_segs=2))


def two_clouds():
    particles = np.random.default_rng(0).uniform(0.0, 2.0, (300, 2))
    particles[150:] += 50.0
    return around(particles, 0.03), [(26.0, 26.0), (4.0, 1.0)]


def rough_ring():
    """A disc lies in its hole, and a line sticks out of it, as ``make_valid`` may leave one."""
    angles = np.linspace(0.0, 2.0 * np.pi, 2000, endpoint=False)
    outer = (10.0 + 0.1 * (np.arange(2000) % 2))[:, None] * np.column_stack([np.cos(angles), np.sin(angles)])
    ring = shapely.Polygon(outer).difference(shapely.Point(0, 0).buffer(4.0))
    areas = shapely.union(ring, shapely.Point(0, 0).buffer(1.0))
    return shapely.GeometryCollection([areas, shapely.LineString([(11, 0), (12, 0)])]), [(2.5, 0.0), (9.0, 9.0)]


@pytest.mark.parametrize("make", [two_clouds, rough_ring])
def test_an_intricate_region_is_enclosed_closely_and_cheaply(make, monkeypatch):
    region, outside = make()
    widened = []
    buffer = shapely.buffer

    def count_and_buffer(shape, *more, **named):
        widened.append(len(shapely.get_parts(shape)))
        return buffer(shape, *more, **named)

    monkeypatch.setattr(shapely, "buffer", count_and_buffer)
    outline = find_outline(region)
    enclosed = region_of(EstimatorReport(name="cloud", position=(0.0, 0.0), outline=outline))

    assert sum(map(len, outline)) <= MOST_CORNERS
    assert all(enclosed.contains(part) for part in shapely.get_parts(region) if part.area)
    assert not shapely.intersects(enclosed, shapely.points(outside)).any()
    assert max(widened) <= MOST_PIECES
