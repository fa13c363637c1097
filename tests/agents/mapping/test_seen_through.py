"""Scans open the plan's walls for sight at most. For wheels, an operator decides."""

import numpy as np
import pytest
import shapely

from agents.belief.map_areas import area_of, corrected_floor, shape_of
from agents.mapping.questions import first_doubts, opened_by_answer, with_questions
from planning.environment import Environment
from planning.world.corrected_world import corrected_world
from tests import corrected_maps
from tests.agents.mapping.mapped_team import WHEELS, MappedTeam, box, walks
from tests.corrected_maps import GAP, HALF_EXPLORED, NO_PLAN, PLAN
from tests.further import further

area = corrected_maps.box


def world_of(plan, *areas):
    return corrected_world(corrected_floor(plan, areas), (1.5, 1.5), (1, 1), plan.unwalled or plan)


def questions(plan, *areas, since_s=1.0):
    return [one for one in with_questions(plan, areas, since_s) if one.kind == "seen_through"]


def hall_with(*corners):
    return Environment(shapely.box(0, 0, 10, 8).exterior.coords, [shapely.box(*corners).exterior.coords])


@pytest.mark.parametrize(
    ("plan", "found", "across"),
    [
        (PLAN, GAP, ((7, 1.5), (9, 1.5))),
        (hall_with(3, 4, 7, 4.01), area("floor", 2.7, 3.7, 7.3, 4.3), ((5, 3), (5, 5))),
        (hall_with(3, 3, 6, 5), area("floor", 2.7, 2.7, 6.3, 5.3), ((2, 4), (7, 4))),
        (PLAN, area("floor", 2, 5.8, 5, 9), ((3, 5), (3, 8))),
    ],
    ids=["door", "pane of 1 cm", "stairwell", "outer wall"],
)
def test_floor_in_a_wall_is_free_for_sight_and_for_wheels_once_it_is_opened(plan, found, across):
    world = world_of(plan, found)
    assert world.free.line_of_sight(*across) and world.drivable.polygon.equals(plan.polygon)
    (question,) = questions(plan, found)
    answered = found, *opened_by_answer(plan, [found], shape_of(question))
    world = world_of(plan, *answered)
    assert (world.drivable or world.free).line_of_sight(*across) and not questions(plan, *answered, question)
    assert (plan.polygon | shape_of(found)).buffer(0.021).covers(world.free.polygon), "no unseen wall has gone"


def test_unexplored_space_becomes_floor_without_a_question_and_a_wall_beside_it_does_not():
    assert world_of(NO_PLAN, *HALF_EXPLORED.areas).drivable is None and not questions(NO_PLAN, *HALF_EXPLORED.areas)
    half = Environment(shapely.box(0, 0, 5, 6).exterior.coords, unwalled=PLAN)
    found = area("floor", 4.8, 0, 10, 3)
    assert world_of(half, found).drivable.polygon.equals(shapely.box(0, 0, 5, 6) | shapely.box(5, 0, 8, 3))
    (question,) = questions(half, found)
    assert shape_of(question).bounds == pytest.approx((8, 0, 8.2, 3), abs=0.1)


def test_a_wall_that_is_displaced_a_little_is_no_question_and_keeps_the_wheels_out():
    nibble = area("floor", 1, 5.7, 6, 6.1)
    assert not questions(PLAN, nibble) and world_of(PLAN, nibble).drivable.polygon.equals(PLAN.polygon)


def test_an_answer_leaves_closed_areas_and_unseen_walls_as_they_are():
    plan = hall_with(2, 2, 8, 6)
    pillar = shapely.box(3, 3, 4, 4)
    closed = area("closed", 6, 3, 7, 4)
    found = area_of("floor", shapely.box(1.8, 1.8, 8.2, 6.2) - pillar)
    (question,) = questions(plan, found, closed)
    opened = opened_by_answer(plan, [found, closed], shape_of(question))
    places = [(5, 5), (3.5, 3.5), (6.5, 3.5)]
    assert shapely.union_all([*map(shape_of, opened)]).contains(shapely.points(places)).tolist() == [True, False, False]
    assert not questions(plan, found, area("closed", 1.9, 1.9, 8.1, 6.1)), "closing it is an answer too"


def test_a_question_keeps_its_time_and_fits_into_an_order():
    (first,) = questions(PLAN, GAP)
    assert with_questions(PLAN, [first, GAP], 9.0) == [first, GAP], "or each look would make a revision"
    (grown,) = questions(PLAN, first, area("floor", 7.9, 1, 8.3, 3), since_s=9.0)
    assert grown != first and grown.since_s == first.since_s
    angles = np.linspace(0.0, 2.0 * np.pi, 400, endpoint=False)
    star = shapely.Polygon(np.column_stack([np.cos(angles), np.sin(angles)]) * (3 + np.sin(50 * angles))[:, None] - 2)
    (ragged,) = questions(PLAN, area_of("floor", star))
    assert len(ragged.outline) <= 64 and shape_of(ragged).covers(star - PLAN.polygon)


def test_a_place_that_is_seen_through_again_keeps_the_time_of_its_doubt():
    doubt = area_of("doubted", shape_of(GAP).buffer(1.5), 2.0)
    assert [one.since_s for one in questions(PLAN, doubt, GAP, since_s=90.0)] == [2.0]


def test_a_doubt_that_grows_along_its_wall_is_no_new_alarm_and_the_next_door_is_one():
    first, grown, next_door = (
        area_of("doubted", shapely.box(x, 0.0, x + 1.0, 0.2).buffer(1.5), since_s)
        for x, since_s in ((0.0, 1.0), (2.5, 30.0), (-3.5, 60.0))
    )
    assert first_doubts([first, grown, next_door]) == [first, next_door] and first_doubts([]) == []


def test_a_chair_of_the_plan_that_has_gone_is_no_question():
    assert not questions(hall_with(3, 3, 3.3, 3.3), area("floor", 2.7, 2.7, 3.6, 3.6))


HALL = Environment([(0, 0), (12, 0), (12, 7), (0, 7)], [[(0.01, 4.9), (9.5, 4.9), (9.5, 5.1), (0.01, 5.1)]])
"""Its long wall hides a corridor, whose only entrance is at x = 9.5 to 12."""
STAIRWELL = 3.0, 0.6, 6.0, 4.3
BLOCKED = Environment(HALL.outer, [*HALL.holes, shapely.box(*STAIRWELL).exterior.coords])
ORDERED = (3.0, 0.6), (6.0, 0.6), (6.0, 4.3), (3.0, 4.3)


def before_the_stairwell(*things, plan=BLOCKED, **settings):
    """The stairwell lies across the robots' path to the person, and leaves only gaps that are too narrow for them."""
    return MappedTeam(
        plan,
        (0.5, 2.5),
        (9.0, 2.5),
        [(1.5, 2.0), (1.5, 3.0)],
        *things,
        truth=HALL,
        behaviour=walks((11.0, 6.0), (7.0, 6.0)),
        **{**WHEELS, "robot_radius_m": 0.25, **settings},
    )


def farthest_m(team):
    return max(trail.positions[:, 0].max() for trail in team.trace.trails if trail.role == "robot")


@pytest.mark.long
def test_robots_stay_out_of_a_stairwell_that_their_scanners_look_over():
    team = before_the_stairwell(box(*STAIRWELL, stops_sight=False, stops_scans=False)).until(10.0)
    assert team.tables().world.free.line_of_sight((0.5, 2.5), (9.0, 2.5)) and team.shape("obstacle").is_empty
    assert farthest_m(team) < 3.0 and not team.figures.thing_contacts and not team.figures.failures
    assert team.logged("scanners see through a wall of the plan near (4.")


@pytest.mark.long
@pytest.mark.parametrize("only_seen", [True, *further(False)], ids=["answer", "area"])
def test_robots_drive_through_once_an_operator_opens_it_whoever_leads(only_seen):
    team = before_the_stairwell().until(3.0)
    team.peers[leader := team.team.leader()].kill()
    team.until(4.0).peers[leader].start()
    (question,) = [one for one in team.until(7.0).tables().corrections.areas if one.kind == "seen_through"]
    assert farthest_m(team) < 3.0
    area, fields = (question.outline, {"only_seen": True}) if only_seen else (ORDERED, {"keeps_walls": False})
    assert team.order("open", area, **fields).accepted
    team.until(16.0)
    assert farthest_m(team) > 7.0 and team.shape("seen_through").is_empty and not team.figures.failures


@pytest.mark.long
def test_the_team_plans_on_while_the_person_walks_where_wheels_may_not():
    team = MappedTeam(
        BLOCKED,
        (0.5, 2.5),
        (2.4, 2.5),
        [(1.5, 1.0), (1.5, 4.0)],
        truth=HALL,
        behaviour=walks((9.0, 2.5), after_s=2.0),
        **{**WHEELS, "robot_radius_m": 0.25},
    ).until(9.0)
    assert team.peers["agent"].place[0] > 8.0 and farthest_m(team) < 3.0
    assert (
        not team.figures.failures and not team.logged("failed certification") and not team.logged("blocks the motion")
    )


@pytest.mark.long
def test_scans_do_not_open_what_an_operator_has_closed():
    team = before_the_stairwell(plan=HALL).until(0.5)
    assert team.order("close", ORDERED).accepted
    world = team.until(10.0).tables().world
    assert farthest_m(team) < 3.0 and not (world.drivable or world.free).contains([(4.5, 2.5)])[0]
