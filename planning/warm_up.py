"""Runs every kernel of the package once, with the argument types of real use, so that all are compiled."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Final

import numpy as np

from planning.local_grid.blank_rays import explain_blanks, find_cover, sample_gaps
from planning.local_grid.grid import LocalGrid
from planning.local_grid.hidden_walker import HiddenWalker

if TYPE_CHECKING:
    from planning.environment import Environment

POINTS = np.array([[1.0, 1.0], [17.0, 1.0], [9.0, 4.0], [17.0, 7.0]])
"""Positions in the two rooms of the warm-up map."""

PAST_EACH_OTHER = [(7.0, 4.0), (11.0, 4.0)], [(11.0, 4.0), (7.0, 4.0)]
"""Starts and goals of two robots that swap sides in the door between the rooms."""


def look() -> None:
    """Compute lines of sight and visible regions in two rooms with a pillar."""
    from planning.environment.certain_sight import pulled_inside
    from planning.environment.connectivity import connected
    from planning.environment.piece_distance import distances_to_view, shortest_line
    from planning.environment.visible_region import visible_region

    rooms = _rooms()
    connected(rooms.visibility_matrix(POINTS))
    rooms.line_of_sight(POINTS[0], POINTS[1])
    rooms.line_of_sight(POINTS[0], POINTS)
    rooms.contains(pulled_inside(rooms, POINTS))
    visible_region(rooms, (1.0, 1.0))
    distances_to_view(rooms, (1.0, 1.0), 0.0, (POINTS, np.arange(len(POINTS) + 1)), 0.0)
    shortest_line(POINTS, np.arange(len(POINTS) + 1), POINTS)


def find_ways() -> None:
    """Compute shortest paths, one at a time and in tables, and the visibility from placements."""
    from planning.paths.geodesic import GeodesicMap
    from planning.placements.placement_graph import PlacementGraph

    rooms = _rooms()
    geodesics = GeodesicMap(rooms.inflated(0.2))
    geodesics.path(POINTS[0], POINTS[1])
    geodesics.length(POINTS[0], POINTS[1])
    geodesics.lengths(POINTS[0], POINTS[1:])
    geodesics.nearest((-1.0, -1.0))
    graph = PlacementGraph.from_points(rooms, 0.2, 2.0)
    graph.distances_from(POINTS[0])
    _ = graph.distances
    graph.link_weights(POINTS[0])
    graph.first_to_see(POINTS, [0])


def measure_paths() -> None:
    """Measure and cut a path."""
    from planning.paths.polyline import distance, distances, find_nearest_point, head, length, space_evenly, walk

    distance(head(POINTS, length(POINTS[:2])), walk(POINTS, [1.0]))
    distances(POINTS, POINTS)
    find_nearest_point(space_evenly(POINTS, 1.0), 0.0, 0.0)


def pass_walls() -> None:
    """Count the walls on some links, and find which of these links work by radio."""
    from planning.environment.walls_crossed import walls_crossed
    from planning.links.link_model import LinkModel
    from planning.links.nearest_links import correct_by_readings, find_nearest_links
    from planning.links.radio_links import KEPT, RadioLinks
    from planning.radio.radio_model import RadioModel

    rooms = _rooms()
    radio = RadioModel()
    walls_crossed(rooms, [(1.0, 1.0)], [(17.0, 1.0)])
    links = LinkModel(rooms, radio=RadioLinks(radio, radio.known, KEPT))
    links.matrix(POINTS)
    links.spare_db(POINTS, POINTS)

    margins_db = links.expected_margins_db(POINTS[:, None], POINTS)
    known = np.ones((1, 2, 2))
    find_nearest_links(known, POINTS, POINTS, 2.0)
    doubts_db = links.doubts_db(POINTS, POINTS, margins_db)
    correct_by_readings(margins_db, doubts_db, POINTS, POINTS, known, np.ones(1), np.ones(1))


def cross_layers() -> None:
    """Look along a flight of stairs, find a path over it, and trace a link through a floor."""
    from planning.environment.walls_crossed import trace_links
    from planning.links.link_model import LinkModel
    from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs, DrawnStorey
    from planning.map_files.storeys.stacking import stack
    from planning.paths.geodesic import GeodesicMap

    storeys = DrawnStorey("ground", 0.0, _rooms()), DrawnStorey("first", 3.0, _rooms())
    floor = stack(DrawnBuilding("", storeys, (DrawnStairs(ends=((16.0, 2.0, "ground"), (16.0, 6.0, "first"))),)))
    floor.sees(POINTS, POINTS)
    GeodesicMap(floor).length(POINTS[0], POINTS[1])
    LinkModel(floor).matrix(POINTS)
    trace_links(floor, POINTS, POINTS)


def hold_chains() -> None:
    """Find when a chain holds."""
    from planning.links.chain_holds import chain_holds
    from planning.links.link_model import LinkModel

    chain_holds(LinkModel(_rooms()), POINTS[None], POINTS[None, :1])


def propose_chains() -> None:
    """Find the cheapest chain, and good viewpoints."""
    from planning.placements.placement_sight import view_points
    from planning.trees.chain import cheapest_chain

    weights = _weights()
    cheapest_chain(weights, np.ones((2, len(weights))), weights[0], weights[-1], 1.0)
    view_points(weights, np.full(len(weights), 1.0 / len(weights)))


def sum_up_samples() -> None:
    """Describe a region by samples, and sum up some particles and goals."""
    from planning.samples.clouds import cluster, find_centre, find_medoid, spread_out
    from planning.samples.goals import choose_goals, sum_passing
    from planning.samples.particles import find_agreeing, interpolate, scatter, turn
    from planning.samples.rings import lay_grid, simplify_ring
    from planning.segments import measure_from

    ring = POINTS[[0, 1, 3, 0]]
    simplify_ring(ring, 0.01)
    lay_grid(ring, np.array([len(ring)]), 1.0)

    lengths = measure_from(0.0, 0.0, POINTS)
    spread_out(POINTS, 2)
    find_centre(POINTS)
    find_medoid(POINTS, takes_roots=False)
    cluster(POINTS, 2)
    scatter(0.0, 0.0, 1.0, POINTS, 1.0)
    turn(POINTS, lengths, lengths)
    interpolate(np.zeros((2, 2, 2)), 0, 0.5)
    find_agreeing(POINTS, np.ones((1, 4)), 0.5)

    between = np.ones((len(POINTS), len(POINTS)))
    between.flags.writeable = False
    choose_goals(0, 2, lengths, lengths, between)
    sum_passing(lengths, lengths, between, 0.5)


def weigh_moves() -> None:
    """Evaluate some moves, and the costs of the chains after them."""
    from planning.environment.places_in_view import visible_places
    from planning.links.link_model import LinkModel
    from planning.paths.geodesic import GeodesicMap
    from planning.paths.geodesic_table import GeodesicTable
    from planning.paths.walking_on import walk_on
    from planning.readiness.effort import ChainEfforts
    from planning.readiness.lateness import square_times, weigh_lateness
    from planning.readiness.moves import drive, drive_apart, measure_crowding, measure_hold_ups, price_breaks
    from planning.readiness.reserves import follow_chain
    from planning.segments import find_clear

    find_clear(POINTS, np.ones((1, 5)), 0.1)

    rooms = _rooms()
    ones = np.ones((len(POINTS), len(POINTS)))
    visible = visible_places(POINTS, POINTS, rooms.triangles)
    costs = ones.astype(np.float32)
    efforts = ChainEfforts(visible, visible, costs)
    efforts.choose(efforts.least())
    first = np.zeros(costs.shape, dtype=np.int64)
    weigh_lateness(square_times(costs, first[0], first[0], ones[0], 1.0, 1.0), first, costs, costs, costs)

    tracks = drive(POINTS[0], POINTS, ones, rooms.triangles, GeodesicMap(rooms).paths)
    goals = GeodesicTable(GeodesicMap(rooms), POINTS)
    goals.lengths_again(POINTS[0])
    walk_on(tracks, POINTS.copy(), first, ones, first[0], ones[0], goals.onward, rooms.triangles, goals.geodesics.paths)

    links = LinkModel(rooms, 10.0)
    links.matrix(POINTS)
    links.carries(POINTS, POINTS)
    price_breaks(ones[0], tracks, tracks, tracks, ones[0], 1.0, links.tables, links.tables)
    measure_crowding(tracks, tracks, ones[0], 1.0, rooms.triangles)
    measure_hold_ups(POINTS[0], tracks[:, 1:].copy(), tracks, ones[0], 1.0, rooms.triangles)
    drive_apart(tracks, links.tables)
    follow_chain(POINTS, visible, visible, ones[0], 1.0, visible[0])


def value_ways() -> None:
    """Compute the value of a robot at each position and time, and the value of its moves."""
    from planning.links.link_model import LinkModel
    from planning.readiness import best_way, worth

    model = LinkModel(_rooms()).tables
    n = len(POINTS)
    ways = np.tile(POINTS, (n, 1, 1))
    links = np.ones((n, n, n), dtype=np.bool_)
    lacking = np.array([worth.count_lacking(way, POINTS, np.zeros((n, n), np.uint8), model) for way in ways])
    worth.link_member(ways, 0, links, model, model)
    groups = worth.find_groups(links, worth.FIRST_ROBOT)
    worths, partly = worth.weigh_places(lacking, links, groups, np.ones(n, np.float32), 1.0)
    worth.weigh_tracks(ways, partly, ways, links, groups, 1.0, model, model)
    values, sums, _ = best_way.find_values(worths, worths, groups[0], *best_way.list_legs(np.ones((n, n))), 1.0)
    best_way.value_moves(worths, np.ones(n), 1, worths, values, sums, 1.0)


def time_sight() -> None:
    """Compute for how long a position stays in sight."""
    from planning.paths.reach_in_sight import time_in_sight

    time_in_sight(_rooms(), [(1.0, 1.0), (2.0, 1.0)], (6.0, 1.0), 1.0, 0.5)


def check_view() -> None:
    """Find whether a view keeps clear of all walls."""
    from planning.environment.open_view import is_view_open

    is_view_open(1.0, 1.0, POINTS, 0.1, _rooms().triangles)


def roll_out_motions() -> None:
    """Simulate some rollouts along a wall, and compute their costs."""
    from planning.footprint import Box
    from planning.guard.body import BodyState, Dynamics
    from planning.guard.outlines import Margin
    from planning.links.link_model import LinkModel
    from planning.steering import costs, narrows, rollouts, routes, window

    standing = BodyState(1.0, 1.0, 0.0, 0.0, 0.0)
    wheels = Dynamics(1.5, 0.6, 3.0, 3.0, 3.0, 12.0, 0.1)
    walls = np.array([[0.0, 0.0, 4.0, 0.0, 0.0]])
    route, _ = routes.sample_within(POINTS, 0.0, 0.1, 1.0, 1.0, 2.0)
    links = LinkModel(_rooms()).tables

    clearances = window.measure_clearances(walls, 0.0, 0.0, 0.1, 40, 0.5), 0.0, 0.0, 0.1
    window.interpolate(*clearances, 0.0, 0.0)
    routes.find_least_clearance(clearances, route, 1)
    route = routes.relax_band(window.centre_route(route, clearances, 0.3), clearances, 0.3, 0.1)
    paces_m_s = routes.pace_route(route, clearances, wheels, room := routes.Room(Box.around((), 0.1), Margin(0.2)))
    ways = window.measure_ways(clearances, 0.2, route, 0.0, 0.2, walls), 0.0, 0.0, 0.2

    aims = rollouts.sample_aims(standing, wheels, np.zeros((1, 5)), ways, np.zeros((5, 8)))
    persons = np.empty((0, rollouts.STEPS, 8))
    tracks, _, _ = rollouts.roll_out(standing, wheels, aims, route, paces_m_s, clearances, room, persons)

    others = np.ones((1, rollouts.MOMENTS, 2))
    ones = np.ones(5)
    costs.measure_way_left(tracks, ways, np.zeros(1, dtype=np.int64), ones)
    costs.measure_wall_nearness(tracks, clearances, room, 0.1)
    costs.measure_nearness(tracks, others, ones, np.ones((1, rollouts.MOMENTS)))
    costs.measure_breaks(tracks, ones, others, others, ones, ones, links, links, links, 1, 1)
    costs.measure_depths(tracks, walls, 1)
    costs.measure_off_lane(tracks, route, route)
    narrows.find_barring(route, walls, 0.5, 0.2)
    narrows.place_lanes(route, walls, 1.0, 0.3, 1.3)
    costs.measure_crashes(route, 1, 1.0, 1.0)
    costs.measure_stops(tracks, 0.0, 0.0, 1.0, 0.0, wheels)
    costs.measure_facing(tracks, ways, 1)
    costs.measure_driving(tracks, 1.0, 1.0)
    costs.measure_swerving(tracks, 1, 0.0)
    costs.find_entries(tracks, 1, np.ones((1, 3)))
    rollouts.measure_rollout(tracks[0], 0.0, 0.0, 1, 1)
    rollouts.describe_paths(tracks, 0, 1.0, 1.0, 1.0)
    rollouts.shift_intention(POINTS, 0.0, 1.0)


def stop_in_time() -> None:
    """Check some stopping tracks against each limit, and grant a claim."""
    from planning import segments
    from planning.footprint import Box
    from planning.guard import body, ranged_places, scene, verdict
    from planning.paths.blind_corners import find_blind_corners, measure_walks
    from planning.paths.corner_paths import list_corners
    from planning.steering import grounds

    capsules = np.ones((1, 5))
    ones = np.ones(1)
    robot = body.Body(
        takes="velocities",
        dynamics=body.Dynamics(1.5, 0.6, 3.0, 3.0, 3.0, 12.0, 0.1),
        late_s=0.1,
        usual_s=0.1,
        lasts_s=0.1,
        radius_m=0.2,
        pose_error_m=0.0,
        wall_m=0.2,
        ground_m=0.2,
        outline=Box(0.1, 0.1, 0.1, 0.2),
    )
    around = scene.Scene(
        body=robot,
        motion=scene.Motion(body.BodyState(1.0, 1.0, 0.0, 0.0, 0.0)),
        walls=capsules,
        speed_zones=[scene.SpeedZone(capsules, 0.5)],
        ground=capsules,
        persons=[scene.Hazard(None, np.ones((1, 2)), ones, ones, 0.0, 1.0)],
    )

    judged = verdict.judge(around, scene.Commands(ones, ones))
    judged._replace(levels=0 * judged.levels).track_of(0)  # as if the command were permitted
    verdict.judge(around, scene.Commands(ones, ones, POINTS[None].copy()))
    ranged_places.move_towards((0.0, 0.0), POINTS, 0.1, 0.1)
    ranged_places.measure_receding_m_s((0.0, 0.0), POINTS, 1.0, np.ones((2, 4)), 1.0)
    body.next_speed(0.0, 1.0, 3.0, 3.0, 0.1)
    find_blind_corners(1.0, 1.0, 3.0, list_corners(_rooms()), _rooms().triangles)
    measure_walks(np.ones((2, 2)), np.ones((2, 2, 2)), 3.0, list_corners(_rooms()), _rooms().triangles)

    segments.distance_to_capsules(0.0, 0.0, capsules)
    segments.gaps_to_capsules(0.0, 0.0, 1.0, 0.0, capsules)
    grounds.grant_claim(POINTS, 0.2, capsules, capsules)
    grounds.enclose(grounds.from_here_on(capsules, 0.0, 0.0))
    grounds.round_held(0.0, 0.0, 0.2, capsules, 1.0)
    grounds.needed_capsules(POINTS, 0.0, 0.0, capsules, 0.2)


def schedule_motions() -> None:
    """Schedule paths without conflicts, paths whose order must be searched, and paths without a schedule."""
    from planning.scheduling.no_schedule import NoSchedule
    from planning.scheduling.schedule import schedule

    rooms = _rooms()
    schedule([POINTS[2:3], [(8.0, 4.0), (1.0, 4.0)], [(10.0, 4.0), (17.0, 4.0)]], 0.2, rooms)
    schedule([[(1, 2), (0, 2), (3, 2)], [(2, 3), (1, 2)], [(0, 3), (2, 2), (2, 3)]], 0.3)
    with suppress(NoSchedule):
        schedule([[(2.0, 4.0)], [(9.0, 4.0), (12.0, 4.0), (12.0, 7.0)]], 0.2, rooms)


def certify_motions() -> None:
    """Certify a motion in stages, and ask who may go first."""
    from planning.certificate import certify
    from planning.certificate.precedence import Precedence
    from planning.motion_plan import Schedule, TimedPath

    paths = [TimedPath(POINTS[:2], [0.0, 1.0]), TimedPath.standing(POINTS[2])]
    staged = Schedule(["a", "b"], paths, 0.2, stages=[(0, 1), (0, 0)])
    certify(staged, _rooms(), links=[("a", "b")], ends=("a", "b"))
    Precedence(staged, _rooms(), ["a", "b"]).keeps_clear("a", 0, "b", 0, 0)


def certify_by_the_clock() -> None:
    """Certify a motion that has no stages."""
    from planning.certificate import certify
    from planning.motion_plan import Schedule, TimedPath

    certify(Schedule(["a", "b"], [TimedPath(POINTS[:2], [0.0, 1.0]), TimedPath.standing(POINTS[2])], 0.2), _rooms())


def plan_detours() -> None:
    """Plan a motion that needs more than shortest paths."""
    from planning.motion import plan_motion

    unscheduled = {"c": [(9.0, 4.0), (9.0, 4.5)]}
    plan_motion(_rooms(), *PAST_EACH_OTHER, 0.2, members=["a", "b"], unscheduled=unscheduled)


def decompose_rooms() -> None:
    """Compute cells, their mutual visibility, and positions for relays in them."""
    from planning.cells.decomposition import decompose
    from planning.cells.mutual_visibility import mutual_visibility
    from planning.placements.edge_weights import virtual_weights
    from planning.placements.placement import reachable_positions
    from planning.trees.shortest_paths import all_pairs, from_source

    rooms = _rooms()
    for kind in ("inflection", "aspect"):
        cells = decompose(rooms, kind)
        cells.locate(POINTS)
        weights = virtual_weights(cells, mutual_visibility(cells))
        all_pairs(weights)
        all_pairs(np.triu(weights))
        from_source(weights, 0)
        reachable_positions(cells, rooms.inflated(0.2))


def join_terminals() -> None:
    """Find an exact Steiner tree."""
    from planning.trees.steiner import steiner_tree

    steiner_tree(_weights(), [0, 1, 2, 3])


def find_trees() -> None:
    """Find trees of all kinds, and redeployments."""
    from planning.trees.ordered_chain import search_in_order
    from planning.trees.redeployment import redeploy
    from planning.trees.steiner import steiner_tree

    weights = _weights()
    steiner_tree(weights, [0, 1, 2, 3])
    move = np.ones((5, len(weights))) * np.arange(5)[:, None]
    redeploy(move, weights, search="one-edge", tree=[(0, 1), (1, 2), (1, 3), (3, 4)])
    search_in_order(weights, np.ones((2, len(weights))), weights[0], weights[-1])


def coordinate() -> None:
    """Schedule robots by coordination diagrams."""
    from planning.scheduling.coordination import bound_collisions, collision_boxes
    from planning.scheduling.grid_schedule import grid_schedule

    collision_boxes(POINTS[:2], POINTS[2:], 0.4)
    bound_collisions(POINTS[None, :2], POINTS[None, 2:], 0.4)
    crossing = [[(8.0, 4.0), (1.0, 4.5)], [(7.0, 6.0), (7.0, 5.0), (10.0, 4.0)]]
    grid_schedule(crossing, np.full(2, 0.2), _rooms(), members=["a", "b"], speed_m_s=np.ones(2))


def find_intervals() -> None:
    """Compute when two moving points see each other."""
    from planning.environment.visible_interval import sees_throughout, visible_intervals, visible_times
    from planning.motion_plan import TimedPath

    rooms = _rooms()
    visible_intervals(rooms, POINTS[:2], POINTS[2:])
    visible_times(rooms, TimedPath(POINTS[:2], [0.0, 1.0]), TimedPath.standing(POINTS[2]))
    sees_throughout(rooms, POINTS[:2], POINTS[2:])


def read_grid() -> None:
    """Trace the outline of an occupancy grid."""
    from planning.map_files.grid_distances import measure_depths
    from planning.map_files.grid_outline import outline

    free = np.ones((4, 4), dtype=np.bool_)
    outline(free, measure_depths(free), 1.0)


def trace_radio() -> None:
    """Launch the rays of a radio in a scene of one pixel."""
    from planning.radio.ray_launching import RayScene, launch_rays

    ones = np.ones(1)
    zeros = np.zeros(2, dtype=np.int64)
    scene = RayScene(1, 1, np.ones((2, 5)), zeros, zeros, zeros, ones, 1.0, ones, ones, ones, 0.1)
    launch_rays(scene, 0.1, 0.1, 0, np.zeros(1))


def map_scans() -> None:
    """Match a scan to walls, add it to a grid, and compare the grid with the map."""
    from planning.mapping.expectation import Expectation
    from planning.mapping.scan_grid import ScanGrid
    from planning.mapping.scan_matching import match_scan, walls_near, weigh_hits

    walls = walls_near(_rooms().walls, (1.0, 1.0), 20.0)
    match_scan((1.0, 1.0), POINTS, walls, 0.2)
    weigh_hits(POINTS, walls, 0.0)
    expectation = Expectation(walls, walls, walls, walls, walls)
    grid = ScanGrid(expectation)
    grid.add((1.0, 1.0), np.zeros(2), np.ones(2), np.ones(2, dtype=np.bool_), hides_failures=True)
    grid.classify(POINTS)
    grid.use_map(expectation)
    grid.contradictions()


def watch_floor() -> None:
    """Cast rays, enter them in a local grid, and find where a walker may hide."""
    from planning.environment.lost_echoes import find_lost_echoes
    from planning.environment.ray_cast import cast_rays, find_aimed_rays, find_hits

    points = np.ones((2, 2))
    walls = np.ones((2, 5))
    each = cast_rays((1.0, 1.0), 0.0, 2, 8.0, _rooms().walls, np.ones((1, 3)))
    fails = find_lost_echoes(points, each, each, each, points, 1.0, 0.1, 1.0, 0.1, 0.1)
    find_aimed_rays(0.0, 0.0, each, find_hits(points, each, each))
    find_cover(0.0, 0.0, each, 0.1, fails, walls, 1.0)

    local = LocalGrid(0.1)
    local.add_rays(points, each, explain_blanks(0.0, 0.0, each, each, walls, 20.0), fails, 0.0)
    local.add_hits((0.0, 0.0), sample_gaps((0.0, 0.0), each, 0.1, 0.2), 0.0)
    local.read(local.find_hiding_places((0.0, 0.0), 1.0, 0.0), 0.0)
    (walker := HiddenWalker(local, 1.0)).follow((0.0, 0.0), points, walls, 0.0)
    walker.may_be_at(points)


def sort_hits() -> None:
    """Group the hits of a scan into bodies, and its rays into sectors."""
    from planning.mapping import degrees, hit_bodies, moved_hits
    from planning.segments import list_capsules_within, measure_from

    discs = list_capsules_within(1.0, 1.0, np.ones((1, 5)), 1.0)
    moved_hits.find_near(POINTS, POINTS, 0.1)
    moved_hits.find_runs(POINTS, 0.1)
    moved_hits.group(POINTS, 0.1)
    measure_from(0.0, 0.0, POINTS)
    hit_bodies.width_m(POINTS)
    hit_bodies.centre_of(POINTS, 0.0, 0.0)
    hit_bodies.find_disc_centres(POINTS, 0.0, 0.0, 0.2, 0.1, 1.0)
    hit_bodies.find_teammates(POINTS, 0.0, 0.0, discs, np.ones(1), POINTS)
    degrees.find_wide_sectors(degrees.in_degrees(np.zeros(degrees.DEGREES)) > 0, 1)


def read_scans() -> None:
    """Measure a door in a scan, and list the discs around the scan's hits."""
    from planning.local_grid import door_openings, obstacle_discs
    from planning.segments import list_discs

    walls = list_discs(POINTS, 0.0)
    is_set = np.ones(len(POINTS), np.bool_)
    door_openings.find_doorway(walls, (0.0, 0.0), 0.5, 1.0)
    door = door_openings.DoorOpening((0.0, 0.0), (1.0, 0.0), 1.0)
    door_openings.locate_in_door(door, 0.0, 0.0)
    door_openings.measure_jambs(door, POINTS, is_set)
    door_openings.move_jambs(door, walls, 0.0)
    door_openings.find_leaf(door, POINTS)

    things = np.ones((len(POINTS), 3))
    radii = obstacle_discs.Radii(0.1, 0.1, 0.1, 0.1)
    obstacle_discs.find_shallow(POINTS, is_set, walls, (0.0, 0.0, 1.0), 0.1)
    obstacle_discs.find_leg_runs(POINTS, np.arange(len(POINTS)), 1, 0.0, 0.0)
    obstacle_discs.list_guard_discs(POINTS, is_set, POINTS, things, is_set, is_set, 0.0, (0.0, 0.0, 1.0), radii)
    obstacle_discs.list_pilot_discs(POINTS, things, is_set, is_set, 0.1, 0.1, 0.1)


def search_places() -> None:
    """Update a search map."""
    from planning.environment.places_in_view import sort_places
    from planning.links.link_model import LinkModel
    from planning.links.search_kernels import find_covered, find_least_times

    rooms = _rooms()
    find_covered(POINTS, POINTS, sort_places(POINTS, rooms.triangles), LinkModel(rooms).tables)
    find_least_times(np.zeros((1, 1)), np.zeros((1, 1), dtype=np.int64), np.ones(1, dtype=np.bool_))


def step_quickly() -> None:
    """Drive a robot of the fast world, and describe its surroundings."""
    from planning.links.link_model import LinkModel
    from planning.paths.geodesic import GeodesicMap
    from planning.training.driving import Limits, PersonState, drive_teams
    from planning.training.joining import find_joined, find_sight
    from planning.training.surroundings import observe_surroundings

    rooms = _rooms()
    geodesics = GeodesicMap(rooms.inflated(0.2))
    members = np.array([POINTS[:3]])
    robots = members[:, 1:2].copy()
    limits = np.ones((1, len(Limits._fields)))
    persons = np.ones((1, len(PersonState._fields)))
    sees_person = np.ones((1, 1), dtype=np.bool_)
    drive_teams(geodesics, limits, robots, np.zeros((1, 1, 2)), persons, sees_person, robots + 1.0, 0.0, 0.5)
    find_joined(find_sight(members, rooms.triangles))
    observe_surroundings(LinkModel(rooms), geodesics, 0.2, members, np.ones((1, 1), dtype=np.bool_), np.zeros(1))


def _rooms() -> Environment:
    from planning.environment import Environment

    return Environment(
        [(0, 0), (8, 0), (8, 3), (10, 3), (10, 0), (18, 0), (18, 8), (10, 8), (10, 5), (8, 5), (8, 8), (0, 8)],
        [[(3, 3), (4, 3), (4, 4), (3, 4)]],
        name="warm-up",
    )


def _weights() -> np.ndarray[tuple[int, int], np.dtype[np.float64]]:
    """Weights of a graph of ten nodes in a row, each joined to the next four."""
    nodes = np.arange(10)
    apart = np.abs(nodes[:, None] - nodes)
    return np.where(apart <= 4, apart.astype(np.float64), np.inf)


PARTS: Final = {
    # for reading a map, which is all that the device of a real person does
    "maps": (_rooms,),
    # for a team whose relays stand at points
    "mission": (look, find_ways, weigh_moves, time_sight, check_view, pass_walls, measure_paths, search_places),
    # for a team that estimates where a person is, or forecasts where they go
    "samples": (sum_up_samples,),
    # for such a team, if its robots steer themselves
    "steering": (roll_out_motions, stop_in_time),
    # for such a team, if it drives in the certified stages of the thesis
    "stages": (schedule_motions, plan_detours, certify_motions, hold_chains),
    # for such a team, if the person announces a route
    "itineraries": (value_ways,),
    # for a team that follows a crew
    "crews": (join_terminals,),
    # for a team with scanners
    "scans": (watch_floor, map_scans, sort_hits, read_scans),
    # for a team in a building with storeys
    "storeys": (cross_layers,),
    # for a world whose radio is traced
    "rays": (trace_radio,),
    # for the reference policies, and for the queries that a custom policy may make about its site
    "references": (propose_chains, hold_chains),
    # for the fast world, and for learned policies
    "training": (step_quickly,),
    # for relays in cells, and for trees
    "cells": (decompose_rooms, find_trees),
    # for studies and single functions only
    "others": (certify_by_the_clock, coordinate, find_intervals, read_grid),
}
"""The warm-up functions for each use of the package. Several processes run them in parallel, so the functions have few
kernels in common. The short functions come last, so that the processes finish together."""
