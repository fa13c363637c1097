"""A robot that ranges the person never takes them for farther away, or for leaving faster, than it can know."""

import math
from types import SimpleNamespace
from unittest.mock import Mock

import numpy as np
import pytest
import shapely
from msgspec import structs

import maps
from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.locating.latest_ranges import read_receding
from agents.belief.locating.sighted_set import AgentSight
from agents.belief.locating.walked_region import WalkedRegion
from agents.belief.tracking.track import ParticleTrack
from agents.core.scanned import Scanned
from agents.mission import brief
from agents.robot.perception.ranged_hazards import RangedHazards
from agents.robot.perception.vicinity import Vicinity
from estimation.measurements.learned_bounds import LearnedBounds
from estimation.measurements.range_log import TimedRange
from launcher.describe.scenario_file.preparation import prepare
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.paths.corner_paths import list_corners
from planning.paths.geodesic import GeodesicMap
from planning.radio.radio_model import RadioModel
from tests.agents.robot.perception.estimates import estimate_with
from tests.agents.robot.perception.views import feed, make_view
from tests.campaigns.manoeuvres import write_manoeuvre
from tests.missions import hazard_finder, steered_body
from tests.planning.guard.scenes import BODY, MISSION, permitted, scene_of
from tests.small_building import HOUSE, house_floor

OPEN = Environment([(-6, -6), (6, -6), (6, 6), (-6, 6)])


def hazards_of(finder, room, position, mission, now_s):
    near = Vicinity(SimpleNamespace(possible=room, corners=list_corners(room)), position)
    return finder.find(near, steered_body(mission), now_s).hazards


@pytest.mark.parametrize("bound_m", [0.1, 0.3, 1.2])
@pytest.mark.parametrize("last_m", [0.4, 1.0, 1.6])
def test_a_person_who_walks_at_a_robot_is_no_nearer_than_its_hazards(tmp_path, bound_m, last_m):
    """With a wide bound the robot stands within the feasible set, whose outline is then all far away."""
    mission = prepare(write_manoeuvre("corner", 2.0, 0.0, tmp_path), lambda _: None).mission
    own = [TimedRange("robot1.0", k, 0.25 * k, (0.0, 0.0), last_m + 1.3 * 0.25 * (2 - k), bound_m) for k in range(3)]
    ring = shapely.Point(0, 0).buffer(last_m + bound_m) - shapely.Point(0, 0).buffer(last_m - bound_m)
    radios = LearnedBounds(bound_m)
    estimate = estimate_with(own_ranges=own, radios=radios, receding=lambda *_: read_receding(own, radios))
    estimate.where = lambda _: (SimpleNamespace(shape=ring, is_near=lambda *_: True), 0.5)
    (hazard,) = hazards_of(hazard_finder(mission, estimate), OPEN, (0.0, 0.0), mission, 0.5)
    assert np.hypot(*hazard.places.T).min() <= last_m
    assert hazard.away_m_s.max() == pytest.approx(-1.3)


@pytest.mark.parametrize(("tag", "too_long_m"), [("helmet", 1.05), ("body", 2.0)])
def test_a_worn_tag_that_reads_as_long_as_it_can_is_no_nearer_than_the_hazards(tmp_path, tag, too_long_m):
    file = write_manoeuvre("corner", 2.0, 0.0, tmp_path)
    file.write_text(f'{file.read_text()}[ranging]\ntag = "{tag}"\n')
    mission = prepare(file, lambda _: None).mission
    room = OPEN
    radios = AgentSight(room, room, ranging=mission.ranging).stated
    own = [TimedRange("robot1.0", k, 0.25 * k, (0.0, 0.0), 0.8 + too_long_m, 0.35) for k in range(3)]
    estimate = estimate_with(own_ranges=own, radios=radios, receding=lambda *_: read_receding(own, radios))
    estimate.where = lambda _: (SimpleNamespace(shape=shapely.Point(0, 0).buffer(4.0), is_near=lambda *_: True), 0.5)
    (hazard,) = hazards_of(hazard_finder(mission, estimate), room, (0.0, 0.0), mission, 0.5)
    assert np.hypot(*hazard.places.T) == pytest.approx(0.8)
    assert not hazard.creep_m_s, "the robot may not creep at a person in sight"


@pytest.mark.parametrize("announces", [True, False])
@pytest.mark.parametrize("person", [(8.65, 6.3), (7.2, 6.4), (8.0, 7.2)])
@pytest.mark.parametrize(("robot", "layer"), [((8.15, 5.98), 2), ((8.0, 5.6), 2), ((8.15, 6.02), 1)])
def test_a_person_on_the_landing_is_a_hazard_on_both_sides_of_the_last_step(announces, person, robot, layer):
    place = HOUSE.place(person, 1)
    position = HOUSE.place(robot, layer)
    if announces:
        source = Mock(AnnouncedPlace, latest=(place, 0.0), receding=lambda *_: None)
    else:
        region = WalkedRegion(lambda: shapely.Point(place).buffer(0.1))
        source = estimate_with(own_ranges=(), where=lambda _: (region, 0.0), sees=lambda _: None)
        source.is_out_of_sight.return_value = False
    hazards = hazards_of(hazard_finder(MISSION, source), house_floor(), position, MISSION, 0.1)
    heading_rad = math.atan2(person[1] - robot[1], person[0] - robot[0])
    assert permitted(scene_of(1.5, position, heading_rad, persons=hazards))[::2] == (0.0, "person")
    assert not hazards_of(hazard_finder(MISSION, source), house_floor(), person, MISSION, 0.1), "a storey below"


@pytest.mark.parametrize("age_s", [2.0, 10.0, 25.0])
def test_robots_creep_only_where_an_unheard_agent_can_have_got_to(age_s):
    mission = structs.replace(MISSION, radio=RadioModel(model="sight"))
    hall = Environment([(0, 0), (60, 0), (60, 4), (0, 4)])
    source = Mock(AnnouncedPlace, latest=((1.0, 2.0), 0.0))
    finder = hazard_finder(mission, source)
    body = steered_body(mission)
    walks_m = mission.agent_speed_m_s * (age_s + body.stands_after_s)
    touches_m = walks_m + body.stopping_m(body.top_m_s) + mission.agent_radius_m + mission.robot_radius_m
    assert hazards_of(finder, hall, (1.0 + touches_m, 2.0), mission, age_s)[0].creep_m_s
    assert not hazards_of(finder, hall, (1.5 + touches_m, 2.0), mission, age_s)


@pytest.mark.parametrize(
    ("place", "age_s", "creeps"), [((2.0, 1.0), 1.3, False), ((3.9, 0.7), 1.3, True), ((2.0, 1.0), 31.0, True)]
)
def test_no_robot_creeps_at_an_agent_whose_pose_has_stopped_in_plain_sight(place, age_s, creeps):
    mission = structs.replace(MISSION, radio=RadioModel(model="sight"), agent_is_robot=True)
    room = Environment([(-1, -1), (6, -1), (6, 6), (4, 6), (4, 1.2), (-1, 1.2)])
    finder = hazard_finder(mission, Mock(AnnouncedPlace, latest=(place, 0.0), receding=lambda *_: None))
    (hazard,) = hazards_of(finder, room, (0.5, 0.5), mission, age_s)
    assert bool(hazard.creep_m_s) == creeps


@pytest.mark.parametrize(
    ("place", "age_s", "least_m_s", "most_m_s"),
    [((4.4, 1.2), 4.0, 0.1, 0.4), ((4.4, 1.2), 2.0, 0.1, 0.4), ((5.0, 5.0), 4.0, 0.6, 0.8)],
)
def test_a_robot_crawls_at_the_corner_where_an_agent_may_come_back(place, age_s, least_m_s, most_m_s):
    mission = structs.replace(MISSION, radio=RadioModel(model="sight"), agent_is_robot=True)
    room = Environment([(-1, -1), (6, -1), (6, 12), (4, 12), (4, 1), (-1, 1)])
    position = (3.3, 0.42)
    finder = hazard_finder(mission, Mock(AnnouncedPlace, latest=(place, 0.0), receding=lambda *_: None))
    near = Vicinity(SimpleNamespace(possible=room, corners=list_corners(room)), position)
    hazards = finder.find(near, BODY, age_s).hazards
    speeds_m_s = np.arange(0.1, 1.55, 0.1).tolist()
    kept = (one for one in speeds_m_s if not permitted(scene_of(one, position, persons=hazards), one)[2])
    assert least_m_s - 1e-9 <= max(kept) <= most_m_s + 1e-9


def test_a_robot_that_rushes_past_a_corner_minds_a_hidden_person_on_the_straight_line():
    tee = Environment([(0, 0), (8, 0), (8, 1.6), (4.8, 1.6), (4.8, 5), (3.5, 5), (3.5, 1.6), (0, 1.6)])
    source = Mock(AnnouncedPlace, latest=((4.3, 2.4), 0.0), receding=lambda *_: None)
    position = (5.3, 1.25)
    (hazard,) = hazards_of(hazard_finder(MISSION, source), tee, position, MISSION, 0.0)
    for place in (4.3, 1.25), (4.6, 1.0):
        left_m = (np.hypot(*(hazard.places - place).T) - hazard.touch_m).min()
        assert left_m == pytest.approx(math.dist(place, (4.3, 2.4)) - 0.43, abs=0.02)


@pytest.mark.parametrize(
    ("has_scanner", "looks_s", "before_m", "brakes"),
    [
        pytest.param(False, [1.0], 0.9, True, id="it has the place in front of it"),
        pytest.param(False, [29.0], 0.9, True, id="it comes much later"),
        pytest.param(False, [31.0], 0.9, False, id="the silence is too old"),
        pytest.param(False, [1.0], 1.4, False, id="it can still brake"),
        pytest.param(False, [1.0, 1.5], 1.4, True, id="it has had the place in sight, and got no range"),
        pytest.param(True, [1.0], 0.9, False, id="its scanner would show the person"),
    ],
)
def test_a_robot_at_full_speed_brakes_where_the_tag_fell_silent(has_scanner, looks_s, before_m, brakes):
    room = Environment([(-1, -1), (6, -1), (6, 12), (4, 12), (4, 1), (-1, 1)])
    told = brief(MISSION)
    estimate = estimate_with(last_anchor=(2.0, 0.0), own_ranges=())
    estimate.where = lambda _: (SimpleNamespace(shape=shapely.box(4.2, 1.8, 5.0, 2.6), is_near=lambda *_: True), 0.5)
    robot = structs.replace(told.team.robots["robot1"], scanner=has_scanner)
    finder = RangedHazards(robot, told.team.first_person, told.ranging, estimate, None)

    position = (4.6, 1.8 - before_m)
    for now_s in looks_s:
        hazards = hazards_of(finder, room, position, MISSION, now_s)

    scene = scene_of(1.5, position, math.pi / 2.0, persons=hazards)
    assert (permitted(scene, 1.5)[2] == "person") == brakes


@pytest.mark.parametrize(
    ("is_mute", "speed_m_s", "brakes"), [(False, 1.5, False), (True, 1.5, True), (True, 0.3, False)]
)
def test_a_robot_that_may_be_mute_crawls_towards_a_person_in_plain_sight(is_mute, speed_m_s, brakes):
    told = brief(MISSION)
    estimate = estimate_with(last_anchor=(-4.0, 0.0), own_ranges=())
    estimate.where = lambda _: (SimpleNamespace(shape=shapely.box(1.0, -2.0, 5.0, 2.0), is_near=lambda *_: True), 1.5)
    radio = SimpleNamespace(has_failed=lambda *_: False, may_be_mute=lambda _: is_mute)
    robot = structs.replace(told.team.robots["robot1"], scanner=False)
    finder = RangedHazards(robot, told.team.first_person, told.ranging, estimate, radio)

    scene = scene_of(speed_m_s, (0.0, 0.0), persons=hazards_of(finder, OPEN, (0.0, 0.0), MISSION, 2.0))
    assert (permitted(scene, speed_m_s)[2] == "person") == brakes


@pytest.mark.parametrize(
    ("track_m", "lost_s", "discs", "is_slowed"),
    [
        pytest.param(14.0, 5.0, (), False, id="expected far away"),
        pytest.param(3.0, 5.0, (), True, id="expected nearby"),
        pytest.param(14.0, 25.0, (), True, id="lost for too long to tell"),
        pytest.param(14.0, 5.0, [(1.3, -0.5, 0.2)], True, id="a body is in sight"),
    ],
)
def test_lost_echoes_slow_a_robot_only_where_it_expects_a_lost_tag(track_m, lost_s, discs, is_slowed):
    room = Environment([(-2, -3), (16, -3), (16, 3), (-2, 3)])
    told = brief(MISSION)
    estimate = estimate_with(own_ranges=(), newest_s=0.0, own_range=lambda: None, sees=lambda _: False)
    estimate.is_out_of_sight.return_value = True
    estimate.where = lambda _: (WalkedRegion(lambda: room.polygon), lost_s)
    track = ParticleTrack(lost_s, np.tile((track_m, 0.0), (400, 1)), np.zeros((400, 2)))
    robot = told.team.robots["robot1"]
    ranging = structs.replace(told.ranging, tag="helmet")
    finder = RangedHazards(robot, told.team.first_person, ranging, estimate, None, track=lambda: track)
    finder._scanned._is_visible = True
    view = make_view()
    ranges_m = cast_rays((0.0, 0.0), 0.0, 360, 8.0, room.walls, discs)
    ranges_m[20:45] = math.nan
    walls = np.column_stack([room.walls.reshape(-1, 4), np.zeros(4)])
    feed(view, Scanned((0.0, 0.0), np.radians(np.arange(360.0)), ranges_m), lost_s, walls)
    near = Vicinity(SimpleNamespace(possible=room, corners=list_corners(room)), (0.0, 0.0))
    hazards = finder.find(near, BODY, lost_s, view).hazards
    assert (permitted(scene_of(1.5, persons=hazards), 1.5)[0] < 1.5) == is_slowed


@pytest.mark.parametrize("has_scans", [True, False])
@pytest.mark.parametrize("ranges_m", [(2.5, 2.5, 2.5), (2.4, 3.0, 3.6)])
def test_a_robot_crawls_past_a_corner_behind_which_it_ranges_a_tag_whatever_ranges_and_track_suggest(
    ranges_m, has_scans
):
    room = Environment([(-1, -1), (6, -1), (6, 12), (4, 12), (4, 1), (-1, 1)])
    told = brief(MISSION)
    ranging = structs.replace(told.ranging, tag="body")
    radios = AgentSight(room, room, ranging=ranging).stated
    own = [TimedRange("robot1.0", k, 0.25 * k, (2.9 + 0.2 * k, 0.42), one, 0.35) for k, one in enumerate(ranges_m)]
    estimate = estimate_with(own_ranges=own, radios=radios, receding=lambda *_: read_receding(own, radios))
    behind = shapely.Polygon([(4.0, 1.02), (4.5, 4.0), (4.0, 4.0)])
    estimate.newest_s, estimate.where = 0.5, lambda _: (WalkedRegion(lambda: behind), 0.5)
    track = ParticleTrack(0.5, np.tile((4.2, 4.0), (400, 1)), np.tile((0.0, 1.3), (400, 1)))
    finder = RangedHazards(
        told.team.robots["robot1"], told.team.first_person, ranging, estimate, None, track=lambda: track
    )
    scans = SimpleNamespace(latest=SimpleNamespace(time_s=0.5), movers=[])
    near = Vicinity(SimpleNamespace(possible=room, corners=list_corners(room)), (3.3, 0.42))
    hazards = finder.find(near, BODY, 0.5, scans if has_scans else None).hazards
    assert [permitted(scene_of(one, near.position, persons=hazards), one)[2] for one in (0.2, 0.5)] == ["", "person"]

    finder.may_lie = lambda _: True
    finder.has_called = lambda: True
    hazards = finder.find(near, BODY, 0.5, scans if has_scans else None).hazards
    is_stopped = permitted(scene_of(0.0, near.position, persons=hazards), 0.2)[0] == 0.0
    assert is_stopped != has_scans, "a caller's legs may lie round the corner, and only a scanner would show them"


@pytest.mark.parametrize("jump_m", [0.0, 0.12, 0.25])
def test_a_jump_of_the_pose_does_not_take_a_robot_past_a_person_who_may_be_on_any_side(jump_m):
    radios = LearnedBounds(1.2)
    own = [TimedRange("robot1.0", 0, 0.0, (0.0, 0.0), 0.6, 1.2)]
    estimate = estimate_with(own_ranges=own, radios=radios, receding=lambda *_: None)
    estimate.where = lambda _: (WalkedRegion(lambda: shapely.Point(0, 0).buffer(1.8)), 0.0)
    hazards = hazards_of(hazard_finder(MISSION, estimate), OPEN, (jump_m, 0.0), MISSION, 0.1)
    assert permitted(scene_of(0.0, (jump_m, 0.0), persons=hazards))[::2] == (0.0, "person")


def test_the_walk_to_a_corner_goes_round_walls_and_is_never_overstated():
    floor = Environment.load(maps.path("office"))
    chance = np.random.default_rng(0)
    near = Vicinity(SimpleNamespace(possible=floor, corners=list_corners(floor)), (0.0, 0.0))
    paths = GeodesicMap(floor)
    places = chance.uniform(floor.bounds[:2], floor.bounds[2:], (60, 2))
    corners = near.floor.corners[:, 1].copy()
    longer = 0
    places = places[floor.contains(places)]
    from_each_m = near.walks_from_each_m(corners, places, 6.0)
    assert near.walks_m(corners, places, 6.0) == pytest.approx(from_each_m.min(axis=0))
    for place, walks_m in zip(places, from_each_m, strict=True):
        assert (walks_m <= paths.lengths(place, corners) + 1e-6).all()
        longer += np.count_nonzero(walks_m > np.hypot(*(corners - place).T) + 0.5)
    assert longer


def test_a_robot_drives_away_from_a_person_in_the_sector_that_its_scanner_leaves_out():
    """One robot's ranges leave a ring around it. The scan shows that the part in front is empty."""
    room = Environment([(-4, -4), (4, -4), (4, 4), (-4, 4)])
    told = brief(MISSION)
    view = make_view()
    ring = shapely.Point(0.0, 0.0).buffer(0.8) - shapely.Point(0.0, 0.0).buffer(0.5)
    own = SimpleNamespace(time_s=0.0, anchor=(0.0, 0.0), range_m=0.65)
    estimate = estimate_with(own_ranges=(own,), receding=lambda *_: None)
    estimate.where = lambda _: (SimpleNamespace(shape=ring, is_near=lambda *_: True), 0.0)
    finder = RangedHazards(told.team.robots["robot1"], told.team.first_person, told.ranging, estimate, None)
    feed(view, Scanned((0.0, 0.0), np.radians(np.arange(-135.0, 135.0)), np.full(270, 3.9)), 0.0)
    near = Vicinity(SimpleNamespace(possible=room, corners=list_corners(room)), (0.0, 0.0))
    for has_shown_person in (False, True):
        finder._scanned._is_visible = has_shown_person
        scene = scene_of(persons=finder.find(near, BODY, 0.0, view).hazards)
        assert (permitted(scene)[0] > 0.0, permitted(scene, -0.5)[0]) == (has_shown_person, 0.0)


@pytest.mark.parametrize(
    ("ranges_m", "now_s", "discs", "is_slowed"),
    [
        pytest.param((8.0, 8.0), 0.7, (), False, id="one answer is missing"),
        pytest.param((2.0, 8.0), 0.7, (), True, id="the last range may be an outlier"),
        pytest.param((8.0, 8.0), 5.0, (), True, id="the person can have come since"),
        pytest.param((8.0, 8.0), 0.7, [(1.3, -0.5, 0.2)], True, id="a body has appeared"),
    ],
)
def test_two_long_ranges_show_that_lost_echoes_nearby_do_not_hide_the_person(ranges_m, now_s, discs, is_slowed):
    assert is_slowed_by_lost_echoes([(16, 3), (-2, 3)], ranges_m, now_s, discs) == is_slowed


@pytest.mark.parametrize("fails", [True, False])
def test_ranges_through_a_wall_do_not_show_that_nobody_has_come_round_its_corner_into_lost_echoes(fails):
    assert is_slowed_by_lost_echoes([(16, 3), (0.6, 3), (0.6, 0.9), (-2, 0.9)], (8.0, 8.0), 0.7, (), fails) == fails


def is_slowed_by_lost_echoes(left_wall, ranges_m, now_s, discs, fails=True):
    """Whether a tag slows a robot whose rays fail ahead on its left. Blind corners, which it may creep past, aside."""
    room = Environment([(-2, -3), (16, -3), *left_wall])
    told = brief(MISSION)
    ranging = structs.replace(told.ranging, tag="helmet")
    own = [TimedRange("robot1.0", k, 0.25 * k, (0.0, 0.0), one, 0.35) for k, one in enumerate(ranges_m)]
    estimate = estimate_with(own_ranges=own, own_range=lambda: own[-1], receding=lambda *_: None, newest_s=0.25)
    estimate.radios = AgentSight(room, room, ranging=ranging).stated
    estimate.where = lambda _: (WalkedRegion(lambda: room.polygon), now_s)
    finder = RangedHazards(told.team.robots["robot1"], told.team.first_person, ranging, estimate, None)
    finder._scanned._is_visible = True
    view = make_view()
    rays_m = cast_rays((0.0, 0.0), 0.0, 360, 8.0, room.walls, discs)
    if fails:
        rays_m[20:45] = math.nan
    walls = np.column_stack([room.walls.reshape(-1, 4), np.zeros(len(room.walls))])
    feed(view, Scanned((0.0, 0.0), np.radians(np.arange(360.0)), rays_m), now_s, walls)
    near = Vicinity(SimpleNamespace(possible=room, corners=list_corners(room)), (0.0, 0.0))
    hazards = [one for one in finder.find(near, BODY, now_s, view).hazards if not one.creep_m_s]
    return permitted(scene_of(1.5, persons=hazards), 1.5)[0] < 1.5
