"""Things come and go, and bystanders walk about: for bodies, scanners, ranges, radio, the person and the review."""

import math
from dataclasses import replace

import numpy as np
import pytest
import shapely
from msgspec import structs

from agents.mission import Scripted
from agents.peer.composition import Casting
from agents.simulated.bodies.disc import DiscDriver
from agents.simulated.bodies.thing_bumper import ThingBumper
from agents.simulated.bystanders import bystanders_of
from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.scenery import Scenery, Thing
from launcher.review.judging.report import measure
from launcher.review.judging.safety.bystander_contacts import find_bystander_contacts
from launcher.review.judging.safety.wall_contacts import find_thing_contacts
from launcher.review.judging.text.break_text import name_true_failure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import SimulatedTeam, simulate
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.radio.radio_model import RadioModel
from tests.missions import make_mission

CORRIDOR = Environment([(0, 0), (12, 0), (12, 3), (0, 3)])
RING = Environment([(0, 0), (10, 0), (10, 6), (0, 6)], [[(2, 2), (8, 2), (8, 4), (2, 4)]])


def box(x0, y0, x1, y1, **more):
    return Thing(outline=((x0, y0), (x1, y0), (x1, y1), (x0, y1)), **more)


def run(mission, floor, duration_s, *things):
    casting = Casting(mission, floor, scenery=Scenery(things=things))
    return simulate(mission, floor, duration_s=duration_s, casting=casting)


def walk(floor, start, goal, duration_s, *things):
    """The trail of a person whom no robot hinders."""
    behaviour = Scripted(goals=(goal,), start_after_s=0.0)
    mission = make_mission((0.5, 0.5), start, [(0.3, 2.7)], behaviour=behaviour, agent_speed_m_s=2.0)
    return run(structs.replace(mission, robot_speed_m_s=0.01), floor, duration_s, *things).trails[1]


def with_trail(scenery, times_s, positions):
    """The trace of a mission in which a robot had this track."""
    trace = MissionTrace.of([], make_mission((0.5, 0.5), (1, 2), [(2, 1)]), times_s[-1], CORRIDOR, scenery)
    robot = replace(trace.trails[2], times_s=np.array(times_s, float), positions=np.array(positions, float))
    return replace(trace, trails=(*trace.trails[:2], robot))


def test_rays_end_where_shapely_says():
    chance = np.random.default_rng(0)
    discs = [(1.0, 3.0, 0.3), (5.0, 1.0, 0.2), (9.0, 5.0, 0.5)]
    free = RING.polygon.difference(shapely.union_all([shapely.Point(x, y).buffer(r, 256) for x, y, r in discs]))
    origins = chance.uniform((0, 0), (10, 6), (30, 2))
    for origin in origins[shapely.contains_xy(free, *origins.T)]:
        first = chance.uniform(-7, 7)
        angles = first + np.arange(45) * math.tau / 45
        rays = shapely.linestrings([(origin, origin + 5.0 * np.array([math.cos(a), math.sin(a)])) for a in angles])
        wanted = shapely.distance(shapely.Point(origin), shapely.intersection(rays, free.boundary))
        found = cast_rays(origin, first, 45, 5.0, RING.walls, discs)
        assert found == pytest.approx(np.where(np.isnan(wanted), np.inf, wanted), abs=1e-3)


def test_no_room_is_lost_behind_a_door_or_among_things():
    pen = [box(7, 1, 9, 1.1), box(7, 1.9, 9, 2), box(7, 1, 7.1, 2), box(8.9, 1, 9, 2), box(9, 2, 10, 2.5)]
    things = [box(4, -1, 4.1, 4, from_s=2.0, until_s=5.0), box(2, 1, 2.1, 2, stops_sight=False), *pen]
    floor = ChangingFloor(CORRIDOR, things)
    chance = np.random.default_rng(1)
    p, q = chance.uniform((0, 0), (12, 3), (2, 3000, 2))
    p[0] = (7.5, 1.5)
    q[0] = (8.5, 1.5)
    for time_s, solid in ((1.9, pen), (2.0, [things[0], *pen]), (5.0, pen)):
        shapes = shapely.union_all([shapely.Polygon(thing.outline) for thing in solid])
        wanted = ~shapely.intersects(shapes, shapely.linestrings(np.stack([p, q], axis=1)))
        assert wanted[0] and np.array_equal(floor.sight(time_s).line_of_sight(p, q), wanted)


def test_a_body_leaves_a_thing_that_appears_on_it_and_is_stopped_when_it_comes_back():
    thing = box(2, 1, 3, 2, from_s=1.0)
    body = DiscDriver((2.5, 1.5), 1.0, CORRIDOR, passes=ThingBumper(ChangingFloor(CORRIDOR, [thing]), 0.199))
    times_s = np.arange(60) / 10
    places = []
    for time_s in times_s:
        body.advance(time_s)
        body.drive((0.0 if time_s < 1.5 else 1.0 if time_s < 3.0 else -1.0, 0.0), 1.0)
        places.append(body.place)
    assert max(places)[0] == pytest.approx(4.0) and places[-1][0] == pytest.approx(3.199) and body.is_blocked
    (contact,) = find_thing_contacts(with_trail(Scenery(things=(thing,)), times_s, places))
    assert (contact.episodes, contact.first_s) == (1, pytest.approx(3.85, abs=0.06))


@pytest.mark.long
@pytest.mark.parametrize(
    "body", [{}, {"body": "differential", "tracking_error_m": 0.1, "braking_s": 0.5, "braking_m": 0.3}]
)
def test_a_low_thing_stops_a_robot_and_no_link(body):
    corner = Environment([(0, 0), (10, 0), (10, 12), (7, 12), (7, 3), (0, 3)])
    mission = make_mission((0.5, 1.5), (8.5, 10.0), [(2.0, 1.5)], motion="steering", **body)
    trace = run(mission, corner, 5.0, box(4, 0, 4.1, 3, stops_sight=False))
    assert trace.trails[2].positions[:, 0].max() == pytest.approx(3.8, abs=0.002)
    figures = measure(trace, corner)
    assert figures.wall_contacts == () and "first robot1" in dict(tell_figures(figures))["robots that hit an obstacle"]


@pytest.mark.long
@pytest.mark.parametrize("stops_sight", [True, False])
def test_a_door_stops_ranges_radio_and_contact_while_it_is_shut(stops_sight):
    mission = make_mission((0.5, 1.5), (8.0, 1.5), [(1.5, 0.5)], announces=False, radio=RadioModel(model="sight"))
    door = box(5, -1, 5.1, 4, from_s=2.0, until_s=4.0, stops_sight=stops_sight)
    said = []

    def conduct(team, ends_s):
        for name in ("base", "robot1"):
            team.peers[name].said = lambda peer, key, _: said.append(peer.true_s) if key.endswith("/ranges") else None
        team.time.run_until(ends_s)
        return ends_s

    casting = Casting(mission, CORRIDOR, scenery=Scenery(things=(door,)))
    trace = simulate(mission, CORRIDOR, duration_s=6.0, casting=casting, conduct=conduct)
    assert min(said) < 2.0 and max(said) > 4.0 and any(2.3 < at_s < 4.0 for at_s in said) != stops_sight
    breaks = measure(trace, CORRIDOR).chain_breaks
    assert [(round(one.at_s, 1), round(one.lasted_s, 1)) for one in breaks] == [(2.0, 2.0)] * stops_sight
    assert all(name_true_failure(one).startswith("an obstacle appeared between") for one in breaks)


def test_the_person_turns_back_at_a_door_that_shuts():
    trail = walk(RING, (3.0, 1.0), (9.0, 1.0), 11.0, box(6, 0, 6.1, 2, from_s=1.0))
    assert trail.positions[:, 1].max() > 4.0 and trail.positions[-1] == pytest.approx((9.0, 1.0))


def test_the_person_waits_for_the_only_door_and_walks_out_of_a_thing():
    door = box(6, 0, 6.1, 3, from_s=0.5, until_s=3.0)
    cart = box(3, 1, 5, 2, from_s=1.0)
    trail = walk(CORRIDOR, (3.0, 1.5), (9.0, 1.5), 8.0, door, cart)
    assert trail.positions[trail.times_s < 3.0, 0].max() < 5.8 and trail.positions[-1] == pytest.approx((9.0, 1.5))


def test_a_scanner_sees_things_teammates_the_person_and_bystanders():
    mission = make_mission((2.0, 0.5), (3.0, 2.5), [(3.0, 1.5), (1.0, 1.5)], scanner=True)
    scenery = Scenery(things=(box(2.9, 0.4, 3.1, 0.6, stops_sight=False),), bystanders=2, starts=((2.0, 0.5), (3, 1.5)))
    casting = Casting(mission, CORRIDOR, scenery=scenery)
    starts = {entry.name: entry.start for entry in mission.roster}
    _, body = casting.staged(lambda: 0.0, starts.get).cast("robot1")
    body.advance(0.0)
    hits = shapely.points(body.scan().hits)
    people = [one.place(0.0) for one in casting.truth.bystanders(mission.seed)]
    discs = [shapely.Point(place).buffer(0.2) for place in (starts["agent"], starts["robot2"], *people)]
    shapes = [CORRIDOR.polygon, shapely.Polygon(scenery.things[0].outline), *discs]
    off_m = shapely.distance(shapely.boundary(shapes)[:, None], hits)
    seen = set(off_m.argmin(axis=0).tolist())
    assert off_m.min(axis=0).max() < 0.08 and {0, 1, 2, 3} < seen


def test_scanners_of_a_simulated_team_see_each_other():
    mission = make_mission((0.5, 0.5), (6.0, 2.5), [(3.0, 1.5), (1.0, 1.5)], scanner=True)
    team = SimulatedTeam(mission, Casting(mission, CORRIDOR), lambda *_: None)
    team.time.run_until(0.11)
    body = team.peers["robot1"]._body
    body.advance(0.35)
    assert np.hypot(*(body.scan().hits - (1.2, 1.5)).T).min() < 0.08


def test_bystanders_walk_and_stand_on_the_floor_whoever_asks_in_whatever_order():
    thing = box(4, 0, 5, 1, from_s=30.0)
    scenery = Scenery(things=(thing,), bystanders=3, starts=((1.0, 1.0),))
    times_s = np.arange(0.0, 120.0, 0.1)

    def tracks(seed, times_s):
        people = bystanders_of(ChangingFloor(RING, [thing]), scenery, seed)
        return np.array([[one.place(time_s) for one in people] for time_s in times_s])

    places = tracks(4, times_s)
    assert np.array_equal(places, tracks(4, times_s[::-1])[::-1]) and not np.array_equal(places, tracks(5, times_s))
    room = RING.polygon.difference(shapely.Polygon(thing.outline)).buffer(-0.199)
    assert shapely.contains_xy(room, *places.reshape(-1, 2).T).all()
    speeds_m_s = np.linalg.norm(np.diff(places, axis=0), axis=2) / 0.1
    assert speeds_m_s.max() < 1.001 and 0.2 < np.mean(speeds_m_s == 0.0) < 0.8


def test_bystanders_walk_at_the_speed_of_their_scenery():
    scenery = Scenery(bystanders=1, bystander_speed_m_s=1.5, starts=((1.0, 1.0),))
    (one,) = bystanders_of(ChangingFloor(RING), scenery, 0)
    steps = np.diff([one.place(time_s) for time_s in np.arange(0.0, 30.0, 0.1)], axis=0)
    assert np.hypot(*steps.T).max() == pytest.approx(0.15)


def test_contacts_with_bystanders_are_told_apart_by_who_moved():
    scenery = Scenery(bystanders=1, starts=((0.5, 0.5),))
    times_s = np.arange(0.0, 30.0, 0.1)
    (bystander,) = bystanders_of(ChangingFloor(CORRIDOR), scenery, with_trail(scenery, [0, 1], [(0, 0)] * 2).seed)
    track = np.array([bystander.place(time_s) for time_s in times_s])
    driven = with_trail(scenery, times_s[:19], track[0] + np.outer(1.8 - times_s[:19], (1.0, 0.0)))
    (contact,) = find_bystander_contacts(driven)
    assert contact.robot_drove and contact.bystander_stood and contact.at_s == pytest.approx(1.45, abs=0.06)
    assert any("robot1 drove into a bystander who stood" in text for text in measure(driven, CORRIDOR).failures)
    in_the_way = track[np.argmax(np.hypot(*(track - track[0]).T) > 1.0)]
    stood = with_trail(scenery, times_s, [in_the_way] * len(times_s))
    contacts = find_bystander_contacts(stood)
    assert contacts and not any(one.robot_drove for one in contacts) and not measure(stood, CORRIDOR).failures
