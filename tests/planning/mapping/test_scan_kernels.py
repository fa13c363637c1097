"""The kernels that take a scan, against shapely, scipy and brute force."""

import math

import numpy as np
import pytest
import shapely
from scipy.ndimage import grey_closing, grey_opening

from planning.environment import lost_echoes
from planning.environment.ray_cast import cast_rays, find_aimed_rays
from planning.local_grid.blank_rays import BODY_M, LEG_M, find_cover, sample_gaps
from planning.local_grid.cells import find_edge
from planning.mapping.degrees import find_wide_sectors
from planning.mapping.hit_bodies import find_teammates
from planning.mapping.scan_matching import walls_near
from planning.segments import find_clear

ANGLES_RAD = np.radians(np.arange(360.0))


@pytest.fixture(params=range(4))
def chance(request):
    return np.random.default_rng(request.param)


def scatter_walls(chance):
    return chance.uniform(-9.0, 9.0, (200, 1, 2)) + chance.normal(0.0, 0.5, (200, 2, 2))


@pytest.mark.parametrize("count", [1, 16, 2000])
def test_each_ray_ends_at_the_first_wall_that_faces_it(chance, count):
    walls = scatter_walls(chance)
    first_rad = chance.uniform(-20.0, 20.0)
    starts, ends = (walls @ (1.0, 1.0j)).T[:, None] / np.exp(1j * (first_rad + math.tau / count * np.c_[:count]))
    met_m = (starts + (ends - starts) * starts.imag / (starts.imag - ends.imag)).real
    wanted_m = np.where((starts.imag < 0.0) & (ends.imag > 0.0) & (met_m > 0.0) & (met_m <= 6.0), met_m, math.inf)
    assert cast_rays((0.0, 0.0), first_rad, count, 6.0, walls, ()) == pytest.approx(wanted_m.min(axis=1))


def test_no_ray_slips_through_a_corner(chance):
    corners = chance.uniform(1.0, 7.0, (360, 1)) * np.column_stack([np.cos(ANGLES_RAD), np.sin(ANGLES_RAD)])
    walls = np.stack([corners, np.roll(corners, -1, axis=0)], axis=1)
    assert cast_rays((900.0, 0.0), 0.0, 360, 8.0, np.add(walls, (900.0, 0.0)), ()) == pytest.approx(
        np.hypot(*corners.T)
    )


def test_shortlists_miss_no_wall(chance):
    walls = scatter_walls(chance)
    radii_m = chance.uniform(-0.1, 0.4, len(walls))
    points = np.cumsum(chance.normal(0.0, 0.2, (1000, 2)), axis=0)
    gaps_m = shapely.distance(shapely.points(points)[:, None], shapely.linestrings(walls)) - radii_m
    assert (find_clear(points, np.c_[walls.reshape(-1, 4), radii_m], 0.1) == (gaps_m.min(axis=1) > 0.1)).all()

    meets = shapely.intersects(shapely.envelope(shapely.linestrings(walls)), shapely.box(-2.0, -1.0, 4.0, 5.0))
    assert np.array_equal(walls_near(walls, (1.0, 2.0), 3.0), walls[meets])


def test_the_ray_that_is_aimed_at_a_point_has_its_degree(chance):
    points = chance.normal(0.0, 3.0, (100, 2))
    degrees = np.rint(np.angle(points @ (1.0, 1.0j), deg=True)) % 360
    assert (find_aimed_rays(5.0, 5.0, ANGLES_RAD, points + 5.0) == degrees).all()


@pytest.mark.parametrize("share", [0.0, 0.95, 1.0])
def test_wide_sectors_are_an_opening(chance, share):
    for is_marked in chance.random((20, 360)) < share:
        assert (find_wide_sectors(is_marked, 27) == grey_opening(is_marked, 27, mode="wrap")).all()


def test_only_narrow_things_before_a_background_echo_from_the_darkest_surface(chance):
    ranges_m = np.repeat(chance.uniform(0.5, 4.0, 360), chance.integers(1, 40, 360))[:360].copy()
    background_m = grey_closing(ranges_m, lost_echoes.LEG_RAYS, mode="wrap")
    is_leg = ranges_m < np.minimum(background_m - lost_echoes.LEG_BEFORE_M, lost_echoes.LEG_WITHIN_M)
    rays = np.zeros((360, 2)), ANGLES_RAD, ranges_m, np.zeros(360)
    assert (lost_echoes.find_lost_echoes(*rays, np.full((1, 1), 9.0), 1.0, 0.4, 1.0, 0.1, 0.1) == ~is_leg).all()


@pytest.mark.parametrize("first", [0, 100, 350])
def test_cover_begins_where_a_run_of_failed_rays_is_as_wide_as_a_body(first):
    fails = np.roll(np.arange(360) < 20, first)
    fails[(first + 180) % 360] = True
    cover = find_cover(0.0, 0.0, ANGLES_RAD, ANGLES_RAD[1], fails, np.empty((0, 5)), 5.0) @ (1.0, 1.0j)
    run = np.outer(np.arange(BODY_M / ANGLES_RAD[20], 5.0, 0.05), np.exp(1j * (ANGLES_RAD[:20] + ANGLES_RAD[first])))
    apart_m = np.abs(cover[:, None] - run.ravel())
    assert apart_m.min(axis=1).max() < 2.0 * LEG_M
    assert apart_m.min(axis=0).max() < 2.0 * LEG_M


def test_the_gap_behind_a_scanner_is_filled_evenly():
    points = (sample_gaps((3.0, 4.0), ANGLES_RAD[:271], 0.5, 5.0) - (3.0, 4.0)) @ (1.0, 1.0j)
    ring = points[np.isclose(np.abs(points), 0.5 + 30 * LEG_M, rtol=1e-12)]
    assert np.angle(ring) == pytest.approx(0.5 * math.pi * ((np.arange(53) + 0.5) / 53 - 1.0))


def test_the_edge_has_the_unseen_patches_beside_a_seen_cell(chance):
    seen = chance.random((30, 30)) < 0.1
    wanted = [
        [i, j]
        for i in range(2, 28)
        for j in range(2, 28)
        if not seen[i - 1 : i + 1, j - 1 : j + 1].any() and seen[i - 2 : i + 2, j - 2 : j + 2].any()
    ]
    assert find_edge(seen, 15.0, 15.0, 25.0).tolist() == wanted


def test_a_teammate_gets_the_nearest_runs_that_fit_it_and_none_of_a_walker():
    hits = np.array([(2.0, y + 0.05 * step) for y in (-0.65, -0.2, 0.1, 0.6) for step in range(3)])
    team = np.array([(2.1, 0.0, 2.1, 0.0, 1.0)]), np.array([0.2])
    assert find_teammates(hits, 0.0, 0.0, *team, np.empty((0, 2)))[::3].tolist() == [False, True, True, False]
    assert find_teammates(hits, 0.0, 0.0, *team, np.array([(2.15, 0.16)]))[::3].tolist() == [True, True, False, False]
