"""Simulated scanners against figures of the real logs that `agents.simulated.bodies.scanner_flaws` names."""

import math

import numpy as np
import pytest

from agents.core.scanner_limits import ScannerLimits
from agents.simulated.bodies.scanner import RAYS, SimulatedScanner
from agents.simulated.legs import Legs
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays

LAB = Environment([(0, 0), (9, 0), (9, 6), (0, 6)])
"""Its median range is about 3.5 m. Those of the logs are 2 to 4.8 m."""

LOGS = {
    "rplidar": [(0.32, 2.8, 0.45), (0.39, 4.5, 0.75)],
    "hokuyo": [(0.27, 4.1, 0.67), (0.18, 4.8, 0.80)],
}
"""For each log, at one ray a degree and without the rays that hardly ever echo: the share of rays without an echo, the
mean length of their runs, and the share of them in runs of five or more."""


def scan_at(place, model, seed="", discs=()):
    def cast(origin, first_rad, _):
        return cast_rays(origin, first_rad, RAYS, 12.0, LAB.walls, discs)

    scanner = SimulatedScanner(LAB, f"{place}{seed}", cast, ScannerLimits(reach_m=12.0, model=model))
    assert scanner.scan(place, lambda: place, 0.0) is None
    return scanner.scan(place, lambda: place, 0.1)


@pytest.mark.parametrize("model", LOGS)
def test_the_share_and_the_runs_of_lost_echoes_lie_between_those_of_two_real_logs(model):
    lost = np.array([np.isinf(scan_at((x, y), model).ranges_m) for x in range(1, 9) for y in range(1, 6)])
    edges = np.flatnonzero(np.diff(lost, prepend=False, append=False))
    runs = edges[1::2] - edges[::2]
    figures = lost.mean(), runs.mean(), runs[runs >= 5].sum() / runs.sum()
    for figure, *logged in zip(figures, *LOGS[model], strict=True):
        assert min(logged) <= figure <= max(logged), figures


def test_the_same_surfaces_fail_for_another_scanner():
    one, other = (np.isinf(scan_at((4, 3), "hokuyo", seed).ranges_m) for seed in "ab")
    assert other[one].mean() > 0.7, "in the logs, 70 and 90 % of the failed rays fail again"


def test_a_scan_tells_its_age_and_hides_its_failures():
    scan = scan_at((4, 3), "lds")
    assert scan.age_s == pytest.approx(0.2 + 0.1)
    assert scan.hides_failures and not np.isnan(scan.ranges_m).any()
    assert scan.bearings_rad == pytest.approx(scan.angles_rad, abs=math.radians(0.5))


def test_both_legs_of_a_person_nearby_echo():
    for x in np.linspace(3.0, 4.8, 20):
        legs = Legs().follow((x, 3.0), 0.2, 0.0)
        hits = scan_at((2, 3), "rplidar", x, legs).hits
        assert set(np.sign(hits[np.hypot(*(hits - (x, 3.0)).T) < 0.25, 1] - 3.0)) == {-1.0, 1.0}


def test_legs_pass_each_other_at_each_step_and_stand_side_by_side():
    legs = Legs()
    along_m = np.minimum(0.1 * np.arange(90), 6.3)
    discs = np.array([legs.follow((x, 0.0), 0.2, 0.1 * tick) for tick, x in enumerate(along_m)])
    ahead_m = discs[:, 0, 0] - along_m
    assert np.count_nonzero(np.diff(ahead_m[1:] > 0.0)) == 10
    assert 0.2 < (np.hypot(ahead_m, discs[:, 0, 1]) + discs[:, 0, 2]).max() < 0.25
    assert ahead_m[-1] == pytest.approx(0.0, abs=1e-3)
