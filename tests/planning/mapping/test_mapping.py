"""Cells beside shapely, and scans of known shapes turned into shapes again."""

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.mapping.expectation import Expectation
from planning.mapping.found_floor import block_of, find_floor
from planning.mapping.raster import CELL_M, FREE, OCCUPIED, assemble, centres_of, edges_of, inside, near
from planning.mapping.scan_grid import ScanGrid
from planning.mapping.scan_matching import match_scan
from planning.mapping.things import is_thin, revise_things
from planning.mapping.wall_error import set_back

ROOM = shapely.box(-3.0, -2.0, 7.0, 4.0)
NOTHING = np.empty((0, 2, 2))
ANGLES = np.arange(360) * np.pi / 180


def walls_of(shape):
    return Environment(shape.exterior.coords, [hole.coords for hole in shape.interiors]).walls


def scan(grid, truth, origin, chance, discs=()):
    first = chance.uniform(0.0, np.pi / 180)
    ranges_m = cast_rays(origin, first, 360, 8.0, walls_of(truth), discs) + chance.normal(0.0, 0.02, 360)
    grid.add(tuple(origin + chance.normal(0.0, 0.02, 2)), ANGLES + first, ranges_m, np.ones(360, bool))


def survey(floor, truth, origins, unwalled=None):
    """The grid after ten scans from each origin, and the tiles that contradict the floor."""
    grid = ScanGrid(Expectation(edges_of(floor), edges_of(unwalled or floor), NOTHING, NOTHING, NOTHING))
    chance = np.random.default_rng(0)
    for origin in origins:
        for _ in range(10):
            scan(grid, truth, origin, chance)
    return grid, {index: grid.tile(index) for index in grid.contradictions()}


@pytest.mark.parametrize("seed", range(3))
def test_cells_are_inside_and_near_as_shapely_says(seed):
    chance = np.random.default_rng(seed)
    shape = shapely.union_all(shapely.buffer(shapely.points(chance.uniform(-2, 2, (9, 2))), 0.7, quad_segs=1))
    window = (-37, -41), (70, 90)
    centres = shapely.points(centres_of(np.ones(window[1], bool), window[0]))
    assert np.array_equal(inside(edges_of(shape), *window).ravel(), shapely.contains(shape, centres))
    assert np.array_equal(near(edges_of(shape), 0.13, *window).ravel(), shapely.dwithin(shape.boundary, centres, 0.13))


def test_tiles_are_assembled_across_the_origin():
    tile = np.zeros((32, 32), np.int8)
    tile[31, 2] = OCCUPIED
    cells = assemble({(-1, 0): tile}, (-5, -3), (9, 9))
    assert centres_of(cells == OCCUPIED, (-5, -3)) == pytest.approx(np.array([[-0.5, 2.5]]) * CELL_M)


def test_the_walls_of_a_true_plan_are_no_news():
    assert survey(ROOM, ROOM, [(0.0, 0.0), (6.5, 3.5), (-2.6, 3.0)])[1] == {}


@pytest.mark.parametrize("turned_deg", [0, 20, 45])
def test_a_box_that_is_seen_from_two_corners_becomes_one_thing_of_its_size(turned_deg):
    box = shapely.affinity.rotate(shapely.box(1.5, 0.5, 2.7, 1.3), turned_deg)
    _, tiles = survey(ROOM, ROOM - box, [(0.0, -1.0), (4.0, 3.0), (4.5, -1.0)])
    gone, (thing,) = revise_things([], ROOM, tiles, tiles)
    assert gone == [] and not is_thin(thing)
    assert thing.buffer(0.02).contains(box) and box.buffer(0.2, join_style="mitre").contains(thing)
    assert revise_things([thing], ROOM, tiles, tiles) == ([], []), "it keeps its shape"


def test_a_shut_door_reaches_to_both_walls_and_goes_when_rays_pass():
    corridor = shapely.box(-3, 0, 7, 1.2)
    door = shapely.box(2.0, 0.0, 2.05, 1.2)
    _, tiles = survey(corridor, shapely.box(-3, 0, 2.0, 1.2), [(0.0, 0.6)])
    _, (thing,) = revise_things([], corridor, tiles, tiles)
    assert len(shapely.get_parts(corridor - thing)) == 2 and door.buffer(0.2).contains(thing)
    _, tiles = survey(corridor - thing, corridor, [(0.0, 0.6)], corridor)
    assert revise_things([thing], corridor, tiles, tiles) == ([0], [])


def test_the_leg_of_a_table_is_thin():
    _, tiles = survey(ROOM, ROOM - shapely.box(1.0, 0.0, 1.05, 0.05), [(0.0, 0.0), (1.0, 1.0)])
    _, (thing,) = revise_things([], ROOM, tiles, tiles)
    assert is_thin(thing)


def test_somebody_who_walks_by_marks_no_cell():
    grid, _ = survey(ROOM, ROOM, [(0.0, 0.0)])
    chance = np.random.default_rng(1)
    for step in range(30):
        scan(grid, ROOM, (0.0, 0.0), chance, [(-2.0 + 0.2 * step, 1.5, 0.2)])
        assert not grid.contradictions()


def add_exact(grid, truth, failed=slice(0), **more):
    """Add a scan from the origin in which some rays read infinite; the free cells that contradict the map."""
    ranges_m = cast_rays((0.0, 0.0), 0.0, 360, 8.0, walls_of(truth), ())
    ranges_m[failed] = np.inf
    grid.add((0.0, 0.0), ANGLES, ranges_m, np.ones(360, bool), **more)
    return sum(free for _, free in grid.contradictions().values())


CART = shapely.box(1.5, 0.5, 2.7, 1.3)


def grid_with_cart():
    return ScanGrid(Expectation(edges_of(ROOM - CART), edges_of(ROOM), edges_of(CART), NOTHING, edges_of(ROOM)))


@pytest.mark.parametrize("hides_failures", [False, True])
def test_rays_that_may_have_failed_remove_no_thing_and_echoes_from_behind_it_do(hides_failures):
    grid = grid_with_cart()
    freed = [add_exact(grid, ROOM - CART, slice(60), hides_failures=hides_failures) for _ in range(40)]
    assert any(freed) != hides_failures
    assert any(add_exact(grid, ROOM, hides_failures=hides_failures) for _ in range(2))


def test_a_thing_that_echoes_in_every_sixth_scan_stays():
    rail = shapely.box(1.5, 0.5, 1.55, 1.0)
    grid = ScanGrid(Expectation(edges_of(ROOM - rail), edges_of(ROOM), edges_of(rail), NOTHING, NOTHING))
    assert not any(add_exact(grid, ROOM if step % 6 else ROOM - rail) for step in range(31))
    assert any(add_exact(grid, ROOM) for _ in range(8)), "it goes when it has gone"


def test_rays_that_may_have_failed_explore_a_hall_slowly_and_pass_no_wall_that_has_echoed_once():
    hall = shapely.box(-2, -30, 30, 30)
    start = edges_of(shapely.box(-0.5, -0.5, 0.5, 0.5))
    grid = ScanGrid(Expectation(start, edges_of(shapely.box(-99, -99, 99, 99)), NOTHING, NOTHING, start))

    def free_after(scans, failed):
        for _ in range(scans):
            add_exact(grid, hall, failed, hides_failures=True)
        tiles = {(column, row): grid.tile((column, row)) for column in range(-5, 5) for row in range(-5, 5)}
        return centres_of(assemble(tiles, (-160, -160), (320, 320)) == FREE, (-160, -160))[:, 0]

    free_after(1, slice(0))
    assert free_after(5, slice(150, 210)).max() < 0.1
    xs = free_after(30, slice(150, 210))
    assert xs.min() > -2.0 and (xs > 0.0).sum() * CELL_M**2 == pytest.approx(0.5 * np.pi * 4.0**2, rel=0.05)


def test_the_grid_remembers_what_stays_on_it_when_it_moves():
    hall = shapely.box(-30, -4, 30, 4)
    box = shapely.box(1.5, 0.5, 2.7, 1.3)
    grid, tiles = survey(hall, hall - box, [(0.0, 0.0)])
    grid.centre((5.0, -3.0))
    assert tiles and all(np.array_equal(grid.tile(index), cells) for index, cells in tiles.items())
    grid.centre((25.0, 0.0))
    assert not grid.contradictions()


def test_the_found_floor_is_the_true_one_and_bridges_no_thin_wall():
    truth = ROOM - shapely.box(2.0, -2.0, 2.1, 1.5) - shapely.box(2.0, 2.5, 2.1, 4.0)
    start = shapely.box(-0.5, -0.5, 0.5, 0.5)
    origins = [(0.0, 0.0), (2.0, 2.0), (4.5, 0.5), (0.5, 3.0), (4.0, 3.0)]
    grid, _ = survey(start, truth, origins, shapely.box(-99, -99, 99, 99))
    tiles = {(column, row): grid.tile((column, row)) for column in range(-3, 6) for row in range(-3, 4)}
    pieces = [piece for block in {*map(block_of, tiles)} for piece in find_floor(block, tiles, edges_of(start))]
    found = shapely.union_all([start, *(piece.shape for piece in pieces)])
    assert truth.buffer(0.05).contains(found) and found.contains(truth.buffer(-0.16))
    assert not found.intersects(shapely.LineString([(2.05, -1.9), (2.05, 1.3)]))
    walls = np.concatenate([edges_of(piece.shape)[list(piece.walls)] for piece in pieces])
    assert np.hypot(*(walls[:, 1] - walls[:, 0]).T).sum() == pytest.approx(truth.length, rel=0.06)


def test_a_wall_that_spans_a_whole_block_is_a_wall_and_the_seams_are_none():
    corridor = shapely.box(-2.0, 1.0, 9.0, 3.0)
    start = shapely.box(-1.9, 1.5, -0.9, 2.5)
    grid, _ = survey(start, corridor, [(1.0, 2.0), (5.0, 2.0)], shapely.box(-99, -99, 99, 99))
    tiles = {(column, row): grid.tile((column, row)) for column in range(-1, 6) for row in range(3)}
    (piece,) = find_floor((0, 0), tiles, edges_of(start))
    walls = edges_of(piece.shape)[list(piece.walls)]
    assert np.abs(walls[:, 1] - walls[:, 0]).sum(axis=0) == pytest.approx((2 * 6.5, 0.0), abs=0.3)


@pytest.mark.parametrize(("error", "turn_rad"), [((0.2, 0.0), 0.0), ((-0.12, 0.15), 0.015), ((0.0, 0.0), -0.02)])
def test_a_scan_is_laid_onto_the_walls_in_spite_of_a_box(error, turn_rad):
    place = np.array([1.0, 0.5])
    ranges_m = cast_rays(tuple(place), 0.0, 360, 8.0, walls_of(ROOM - shapely.box(2, -1.8, 3, 0)), ())
    ranges_m += np.random.default_rng(0).normal(0.0, 0.02, 360)
    hits = place + error + ranges_m[:, None] * np.column_stack([np.cos(ANGLES + turn_rad), np.sin(ANGLES + turn_rad)])
    x, y, turned_rad, _ = match_scan(tuple(place + error), hits, walls_of(ROOM), 0.2)
    assert np.hypot(x + error[0], y + error[1]) < 0.02 and abs(turned_rad + turn_rad) < 0.004


def test_a_scan_is_centred_between_walls_that_are_drawn_too_thick():
    ranges_m = cast_rays((1.0, 0.7), 0.0, 360, 8.0, walls_of(shapely.box(0, 0, 4, 2)), ())
    hits = (1.1, 0.65) + ranges_m[:, None] * np.column_stack([np.cos(ANGLES), np.sin(ANGLES)])
    found = match_scan((1.1, 0.65), hits, walls_of(shapely.box(0.12, 0.12, 3.88, 1.88)), 0.3)
    assert found == pytest.approx((-0.1, 0.05, 0.0, 0.12), abs=0.01)


def test_walls_that_are_set_back_are_the_outline_of_the_widened_floor():
    floor = shapely.Polygon([(0, 0), (6, 0), (7, 4), (3, 3), (0, 5)]) - shapely.box(1, 1, 2, 2)
    lines = shapely.multilinestrings(set_back(walls_of(floor), 0.15))
    assert lines.hausdorff_distance(floor.buffer(0.15, join_style="mitre").boundary) < 1e-9


def test_a_thin_partition_that_is_set_back_still_stops_rays():
    walls = set_back(walls_of(shapely.box(0, 0, 6, 4) - shapely.box(3, 1, 3.1, 3)), 0.15)
    assert cast_rays((1.0, 2.0), 0.0, 360, 8.0, walls, ())[0] == pytest.approx(2.15)


def test_a_bare_corridor_corrects_a_pose_only_across_itself():
    walls = walls_of(shapely.box(-50, 0, 50, 2))
    ranges_m = cast_rays((0.0, 1.0), 0.0, 360, 8.0, walls, ())
    hit = np.isfinite(ranges_m)
    hits = (0.1, 1.15) + ranges_m[hit, None] * np.column_stack([np.cos(ANGLES), np.sin(ANGLES)])[hit]
    assert match_scan((0.1, 1.15), hits, walls, 0.2)[:2] == pytest.approx((0.0, -0.15), abs=0.005)
