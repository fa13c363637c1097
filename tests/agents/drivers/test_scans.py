"""Simulated scans beside shapely, and the checks of a driver's scans."""

from __future__ import annotations

import math

import numpy as np
import pytest
import shapely

from agents.driver import Pose, Scan
from agents.drivers import simulated_scanner
from agents.drivers.checked_scans import checked_scan
from agents.drivers.simulated_scanner import REACH_M, SimulatedScanner
from planning.environment import Environment

OUTER = [(0, 0), (14, 0), (14, 9), (12, 9), (12, 2), (0, 2)]
CART = Environment(OUTER, [[(7, 0.05), (7.6, 0.05), (7.6, 1.45), (7, 1.45)]], name="corridor with a cart")


def test_each_ray_ends_at_the_first_wall_within_reach(monkeypatch):
    monkeypatch.setattr(simulated_scanner, "NOISE_M", 0.0)
    place, pose = (3.0, 1.7), (3.1, 1.6)
    hits = SimulatedScanner(CART, "seed").scan(place, lambda: pose, 0.0).hits - pose + place
    assert shapely.distance(CART.polygon.boundary, shapely.points(hits)).max() < 1e-9
    assert CART.line_of_sight(np.array(place), place + 0.999 * (hits - place)).all()
    assert np.hypot(*(hits - place).T).max() <= REACH_M
    assert 350 < len(hits) < 360, "a few rays pass the cart and end beyond its reach"


def test_a_drivers_scan_is_turned_into_the_frame_of_the_map():
    scan = Scan(Pose(1.0, 2.0, math.pi / 2), -math.pi / 2, math.pi / 2, [1.0, 2.0, math.inf, math.nan, 0.0])
    assert checked_scan(scan, (1.1, 2.0)).hits == pytest.approx(np.array([(2.0, 2.0), (1.0, 4.0)]))


@pytest.mark.parametrize(
    ("answer", "says"),
    [
        ([1.0, 2.0], "not a Scan"),
        (Scan(Pose(1.0, 2.0), 0.0, 0.1, [1.0]), "has no heading"),
        (Scan(Pose(1.0, 2.0, 0.0), 0.0, 1.0, [1.0] * 360), "give angles in radians"),
        (Scan(Pose(1.0, 2.0, math.nan), 0.0, 0.1, [1.0]), "give angles in radians"),
        (Scan(Pose(1.0, 2.0, 0.0), 0.0, 1e-5, [1.0] * 10001), "at most 10000"),
        (Scan(Pose(1.0, 2.0, 0.0), 0.0, 0.1, ["near"]), "not numbers"),
        (Scan(Pose(1.0, 2.0, 0.0), 0.0, 0.1, [[1.0, 2.0]]), "no flat list"),
        (Scan(Pose(9.0, 2.0, 0.0), 0.0, 0.1, [1.0]), "far from the robot"),
    ],
)
def test_a_scan_that_cannot_be_is_named(answer, says):
    assert says in checked_scan(answer, (1.0, 2.0))
