"""Simulated scans beside shapely, and the checks of a driver's scans."""

from __future__ import annotations

import math

import numpy as np
import pytest
import shapely

from agents.driver import Pose, Scan
from agents.hardware.checked_scans import FRESH_S, LatestScan, checked_scan, judge_field, warn_of_field
from agents.simulated.bodies import scanner as simulated_scanner
from agents.simulated.bodies.scanner import REACH_M, SimulatedScanner
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.guard.limits import SILENT_S
from planning.mapping.expectation import Expectation
from planning.mapping.scan_grid import ScanGrid

OUTER = [(0, 0), (14, 0), (14, 9), (12, 9), (12, 2), (0, 2)]
CART = Environment(OUTER, [[(7, 0.05), (7.6, 0.05), (7.6, 1.45), (7, 1.45)]], name="corridor with a cart")


def test_each_ray_ends_at_the_first_wall_within_reach(monkeypatch):
    monkeypatch.setattr(simulated_scanner, "NOISE_M", 0.0)
    monkeypatch.setattr(simulated_scanner, "FAILS", 0.0)
    place = (3.0, 1.7)
    pose = (3.1, 1.6)
    hits = SimulatedScanner(CART, "seed").scan(place, lambda: pose, 0.0).hits - pose + place
    assert shapely.distance(CART.polygon.boundary, shapely.points(hits)).max() < 1e-9
    assert CART.line_of_sight(np.array(place), place + 0.999 * (hits - place)).all()
    assert np.hypot(*(hits - place).T).max() <= REACH_M
    assert 350 < len(hits) < 360, "a few rays pass the cart and end beyond its reach"


@pytest.mark.parametrize("turning_rad_s", [0.0, 3.0, -3.0])
def test_the_simulated_scanner_sweeps_while_the_robot_moves_and_some_rays_fail(turning_rad_s):
    scanner = SimulatedScanner(CART, "seed")
    scans = []
    for now_s in 0.1 * np.arange(21):
        place = 1.0 + 1.5 * now_s, 1.0
        scans += filter(None, [scanner.scan(place, lambda at=place: at, now_s, turning_rad_s * now_s)])
    assert len(scans) == 11
    for scan in scans[1:]:
        assert np.ptp(scan.origins[:, 0]) == pytest.approx(0.15)
        swept_rad = np.ptp(np.unwrap(scan.angles_rad))
        assert swept_rad == pytest.approx(math.tau + 0.2 * turning_rad_s, abs=0.05)
        assert shapely.distance(CART.polygon.boundary, shapely.points(scan.hits)).max() < 0.1
    assert np.isnan([scan.ranges_m for scan in scans]).mean() == pytest.approx(0.04, abs=0.01)


def test_each_ray_of_a_sweep_begins_at_its_own_pose():
    sweep = Pose(1.1, 2.0, math.pi), Pose(1.2, 2.0, 0.5 - math.pi)
    scan = checked_scan(Scan(Pose(1.0, 2.0, math.pi - 0.5), 0.0, 0.1, [1.0] * 5, sweep), (1.2, 2.0))
    rays = np.arange(5)
    assert scan.hits @ [1.0, 1.0j] == pytest.approx(1 + 2j + 0.05 * rays + np.exp(1j * (math.pi - 0.5 + 0.35 * rays)))


@pytest.mark.parametrize(("reading", "stays"), [(math.nan, True), (0.0, True), (-1.0, True), (math.inf, False)])
def test_failed_rays_clear_nothing(reading, stays):
    walls = np.array(Environment(OUTER, []).walls)
    cart = shapely.box(6.9, 0.2, 7.1, 1.4)
    grid = ScanGrid(Expectation(walls, walls, *[np.empty((0, 2, 2))] * 3))
    none = np.empty((0, 3))
    ranges_m = cast_rays((5.0, 1.0), 0.0, 360, 8.0, CART.walls, none)
    seen = checked_scan(Scan(Pose(5.0, 1.0, 0.0), 0.0, math.tau / 360, ranges_m), (5.0, 1.0))
    ranges_m[np.isfinite(ranges_m)] = np.where(
        cart.covers(shapely.points(seen.hits)), reading, seen.ranges_m[np.isfinite(ranges_m)]
    )
    dark = checked_scan(Scan(Pose(5.0, 1.0, 0.0), 0.0, math.tau / 360, ranges_m), (5.0, 1.0))
    occupied = []
    for scan in (seen, dark):
        for _ in range(20):
            grid.add(scan.starts, scan.angles_rad, scan.ranges_m, np.isfinite(scan.ranges_m))
        occupied.append(sum(count for count, _ in grid.contradictions().values()))
    assert occupied[0] > 20
    assert occupied[1] == occupied[0] if stays else occupied[1] < 0.2 * occupied[0]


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
        (Scan(Pose(1.0, 2.0, 0.0), 0.0, 0.1, [1.0], [(1.0, 2.0, 0.0)]), "no list of at most 100 poses"),
        (Scan(Pose(1.0, 2.0, 0.0), 0.0, 0.1, [1.0], [Pose(math.nan, 2.0, 0.0)]), "far from the robot"),
        (Scan(Pose(9.0, 2.0, 0.0), 0.0, 0.1, [1.0]), "far from the robot"),
        (Scan(Pose(1.0, 2.0, 0.0), 0.0, 0.01, [0.0, math.nan] * 180 + [1.0]), "uncover the scanner"),
    ],
)
def test_a_scan_that_cannot_be_is_named(answer, says):
    assert says in checked_scan(answer, (1.0, 2.0))


def test_waiting_adds_to_the_age_of_a_scan_and_only_steady_lateness_is_reported():
    latest = LatestScan()
    scan = checked_scan(Scan(Pose(1.0, 2.0, 0.0), 0.0, 0.1, [1.0] * 40, age_s=0.5), (1.0, 2.0))
    said = [latest.put(scan, 7.0, 7.2) for _ in range(10)]
    assert not any(said[:-1])
    assert "its scans are 0.7 s old" in said[-1]
    assert latest.take(7.3).age_s == pytest.approx(0.8)
    assert latest.take(7.3) is None
    assert not latest.put(scan, 8.0, 8.0)


@pytest.mark.parametrize(("degrees", "is_refused"), [(87, True), (170, True), (180, False), (270, False)])
def test_too_narrow_a_field_of_view_is_named(degrees, is_refused):
    scan = checked_scan(Scan(Pose(1.0, 2.0, 0.0), 0.0, math.radians(0.5), [1.0] * 2 * degrees), (1.0, 2.0))
    assert (
        (f"sees only {degrees}°, so it does not drive" in judge_field(scan)) == is_refused == bool(warn_of_field(scan))
    )


def test_a_ray_that_reads_the_reach_has_no_echo():
    scan = checked_scan(Scan(Pose(1.0, 2.0, 0.0), 0.0, 0.1, [5.5, np.float32(5.6)], reach_m=5.6), (1.0, 2.0))
    assert scan.ranges_m.tolist() == [5.5, math.inf]


def test_neither_masked_rays_nor_many_narrow_runs_pass_for_openings():
    ranges_m = np.where(np.arange(360) % 20 < 6, 0.0, 2.0)
    ranges_m[100:150] = math.inf
    ranges_m[200:250] = math.nan
    scan = checked_scan(Scan(Pose(1.0, 2.0, 0.0), 0.0, math.tau / 360, ranges_m, hides_failures=True), (1.0, 2.0))
    assert np.degrees(scan.blanks_rad) == pytest.approx(np.arange(101, 149))


def test_scans_count_as_late_when_the_guard_drops_them():
    assert FRESH_S == SILENT_S
