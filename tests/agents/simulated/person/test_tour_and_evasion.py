"""An agent that visits far rooms, and one that gets out of sight."""

from __future__ import annotations

import math

import numpy as np
import pytest
from msgspec import structs

from agents.core.composite_role import Mind
from agents.core.role import Heard
from agents.mission import Behaviour, Evading, Touring, Wandering
from agents.simulated.person.behaviour import begin
from agents.simulated.person.evasion import PITCH_M, Evasion
from agents.simulated.person.tour import FAR, Tour
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from protocol.keys import Address
from protocol.messages import Envelope, Point, State
from tests.agents.conftest import make_mission
from tests.agents.life import Life
from tests.missions import passing_of, walker_of


@pytest.fixture(scope="module")
def floor() -> Environment:
    """A corridor with a pillar, and three rooms whose doors are 1.5 m wide."""
    outline = [(0, 0), (20, 0), (20, 3)]
    for x in (14, 8, 2):
        outline += [(x + 1.5, 3), (x + 1.5, 3.2), (x + 4, 3.2), (x + 4, 8), (x - 1, 8), (x - 1, 3.2), (x, 3.2), (x, 3)]
    return Environment([*outline, (0, 3)], [[(10, 1), (11, 1), (11, 2), (10, 2)]])


class Walk:
    """An agent among robots that stand: where it is, ten times a second."""

    def __init__(self, floor: Environment, behaviour: Behaviour, eyes: list[Point], seed: int, start: Point) -> None:
        mission = structs.replace(make_mission(), behaviour=behaviour, agent_speed_m_s=1.0, seed=seed)
        free = floor.inflated(mission.agent_radius_m, containing=start)
        geodesics = GeodesicMap(free)
        passing = passing_of(mission, floor, free)
        routine = begin(mission.behaviour, mission.seed, free, geodesics, floor, passing.team)
        life = Life(Mind([walker_of(mission, free, geodesics, routine, passing)]), start, mission.agent_speed_m_s)
        places = []
        for step in range(600):
            for number, place in enumerate(eyes):
                state = State(position=place, velocity=(0.0, 0.0), mode="arrived")
                envelope = Envelope(sender=f"robot{number}", incarnation=0, sequence=0, sent_at_s=0.0, body=state)
                life.hear(Heard(Address("team", f"robot{number}", "state"), envelope))
            life.live_until(0.1 * (step + 1))
            places.append(life.driver.pose())
        self.places = np.array(places)
        self.seen = np.any([floor.line_of_sight(np.array(eye), self.places) for eye in eyes], axis=0)


@pytest.mark.parametrize("behaviour", [Touring(pause_s=0.5, start_after_s=0.0), Evading(start_after_s=0.0)])
def test_walks_in_free_space_at_its_speed(floor: Environment, behaviour: Behaviour) -> None:
    walk = Walk(floor, behaviour, [(1.0, 1.0), (18.0, 2.0)], seed=1, start=(5.0, 1.5))
    inside = floor.inflated(0.2 - 1e-6, containing=(5.0, 1.5)).contains(walk.places)
    assert inside.all()
    steps_m = np.hypot(*np.diff(walk.places, axis=0).T)
    assert steps_m.max() <= 0.1 + 1e-6
    assert steps_m.sum() > 2.0


def test_a_tour_leads_to_far_places_out_of_sight_and_is_repeatable(floor: Environment) -> None:
    geodesics = GeodesicMap(floor.inflated(0.2))
    tours = []
    for seed in (3, 3, 4):
        tour = Tour(geodesics, seed)
        place = (5.0, 1.5)
        goals = []
        for _ in range(30):
            goal = tour.choose(place)
            assert goal is not None
            west_m, east_m = (geodesics.length(place, end) for end in ((1.5, 7.5), (17.5, 7.5)))
            assert geodesics.length(place, goal) >= FAR * max(west_m, east_m) - 3.0  # draws may miss the last corner
            assert not geodesics.environment.line_of_sight(place, goal)
            goals.append(goal)
            place = goal
        tours.append(goals)
    assert tours[0] == tours[1] != tours[2]
    rooms = {math.floor((x - 1.0) / 6.0) for x, y in tours[0] if y > 3.2}
    assert rooms == {0, 1, 2}


def test_gets_out_of_sight_sooner_than_a_wanderer_and_stays_there(floor: Environment) -> None:
    eyes: list[Point] = [(1.0, 1.0), (19.0, 1.0)]
    sought: dict[str, list[float]] = {"evades": [], "wanders": []}
    for seed, x in enumerate((2.0, 5.5, 9.0, 12.5, 17.0)):
        for name, behaviour in (("evades", Evading(start_after_s=0.0)), ("wanders", Wandering(start_after_s=0.0))):
            walk = Walk(floor, behaviour, eyes, seed, (x, 2.5))
            assert walk.seen[0]
            sought[name].append(0.1 * (np.argmin(walk.seen) if not walk.seen.all() else len(walk.seen)))
            if name == "evades":
                assert not walk.seen[walk.seen.argmin() + 10 :].any()
    assert np.mean(sought["evades"]) < 0.5 * np.mean(sought["wanders"])
    assert max(sought["evades"]) < 6.0


def test_goes_to_the_hidden_place_with_the_shortest_way(floor: Environment) -> None:
    geodesics = GeodesicMap(floor.inflated(0.2))
    eyes = [(1.0, 1.0), (16.0, 5.0)]
    evasion = Evasion(floor, geodesics, lambda: eyes)
    chance = np.random.default_rng(5)
    places = chance.uniform((0, 0), (20, 8), (2000, 2))
    places = places[geodesics.environment.contains(places)]
    hidden = ~np.any([floor.line_of_sight(np.array(eye), places) for eye in eyes], axis=0)
    for here in places[~hidden][:20]:
        goal = evasion.choose((here[0], here[1]))
        assert goal is not None
        assert not any(floor.line_of_sight(eye, goal) for eye in eyes)
        assert geodesics.length(here, goal) <= geodesics.lengths(here, places[hidden]).min() + PITCH_M
    x, y = places[hidden][0].tolist()
    assert evasion.choose((x, y)) is None


def test_thinks_again_when_somebody_comes_to_see_where_it_goes(floor: Environment) -> None:
    eyes = [(1.0, 1.0)]
    evasion = Evasion(floor, GeodesicMap(floor.inflated(0.2)), lambda: eyes)
    goal = evasion.choose((5.5, 2.5))
    assert goal is not None
    assert evasion.reconsider((5.4, 2.6)) is None
    eyes.append(goal)
    other = evasion.reconsider((5.4, 2.6))
    assert other is not None
    assert not floor.line_of_sight(goal, other)


def test_stays_where_there_is_no_place_to_hide_or_to_go() -> None:
    room = GeodesicMap(Environment([(0, 0), (4, 0), (4, 4), (0, 4)]))
    assert Evasion(room.environment, room, lambda: [(1.0, 1.0)]).choose((2.0, 2.0)) is None
