"""The simulated person stops, turns round, strays, and does not push past; judged by the positions alone."""

from __future__ import annotations

import math

import msgspec
import numpy as np
import pytest
import shapely

from agents.core.manners import Manners
from agents.simulated.person.straying import Straying
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from tests.agents.simulated.person.walks import APART_M, Walk, script

HALL = Environment([(0.0, -2.0), (42.0, -2.0), (42.0, 4.0), (0.0, 4.0)])
CORRIDOR = Environment([(0.0, 0.4), (12.0, 0.4), (12.0, 1.6), (0.0, 1.6)])
FAR = (41.0, 1.0)
POLITE = Manners(personal_distance_m=0.3, steps_aside=False)


def cross_hall(manners: Manners, seed: int = 0) -> np.ndarray:
    """The positions, ten a second, until the person is at the far end."""
    walk = Walk(HALL, script(FAR), manners=manners, seed=seed, agent_speed_m_s=1.0)
    walk.go_on({}, 150.0)
    places = np.array(walk.places)
    assert places[-1] == pytest.approx(FAR)
    return places[: np.argmax(np.hypot(*(places - FAR).T) < 1e-3)]


def runs(flags: np.ndarray) -> np.ndarray:
    """The lengths of the runs of true values."""
    edges = np.flatnonzero(np.diff(flags, prepend=False, append=False))
    return edges[1::2] - edges[::2]


def test_stops_on_the_way_for_about_the_stated_time() -> None:
    places = cross_hall(Manners(stops_every_m=8.0, stop_s=2.0))
    stops_s = 0.1 * runs(np.diff(places[:, 0]) == 0.0)
    assert 2 <= len(stops_s) <= 10
    assert stops_s.min() >= 0.8 and stops_s.max() <= 3.2


def test_turns_round_walks_back_and_still_arrives() -> None:
    places = cross_hall(Manners(turns_every_m=8.0, turn_back_m=2.0))
    backs_m = 0.1 * runs(np.diff(places[:, 0]) < 0.0)
    assert len(backs_m) >= 2
    assert backs_m == pytest.approx(2.0, abs=0.35)


def test_equal_seeds_give_equal_walks() -> None:
    manners = Manners(stops_every_m=10.0, turns_every_m=20.0, strays_m=1.0)
    first, again, other = (cross_hall(manners, seed).tolist() for seed in (1, 1, 2))
    assert first == again != other


@pytest.mark.parametrize("seed", range(5))
def test_strays_no_farther_than_stated_and_through_no_wall(corner: Environment, seed: int) -> None:
    free = corner.inflated(0.2)
    shortest = GeodesicMap(free)
    ends = ((1.0, 1.0), (8.0, 4.0))
    path = Straying(shortest, free, 0.6, seed).path(*ends)
    assert (tuple(path[0]), tuple(path[-1])) == ends
    assert free.polygon.buffer(1e-6).covers(shapely.LineString(path))
    assert 0.05 < shapely.LineString(shortest.path(*ends)).hausdorff_distance(shapely.LineString(path)) <= 0.6


def test_waits_without_stepping_aside_until_the_robot_makes_way() -> None:
    robot = {"robot1": (6.0, 0.9)}
    pushy, polite = (Walk(CORRIDOR, script((11.0, 1.0)), manners=manners) for manners in (Manners(), POLITE))
    pushy.go_on(robot, 30.0)
    assert pushy.places[-1] == pytest.approx((11.0, 1.0)), "there is room to squeeze by"
    polite.go_on(robot, 30.0)
    assert len(set(polite.places[150:])) == 1
    assert APART_M + 0.3 <= math.dist(polite.places[-1], robot["robot1"]) < 1.0
    polite.go_on({"robot1": (11.8, 1.4)}, 50.0)
    assert polite.places[-1] == pytest.approx((11.0, 1.0))


def test_walks_round_a_robot_that_has_come_too_close() -> None:
    walk = Walk(HALL, script((6.0, 1.0)), manners=POLITE)
    robot = (1.5, 1.0)
    walk.go_on({"robot1": robot}, 20.0)
    assert walk.places[-1] == pytest.approx((6.0, 1.0))
    assert all(math.dist(place, robot) >= APART_M + 0.3 for place in walk.places if place[0] > robot[0] - 0.3)


@pytest.mark.parametrize("wrong", [{"stops_every_m": 0}, {"strays_m": -1}, {"personal_distance_m": 5}, {"stop": 1}])
def test_absurd_manners_are_refused(wrong: dict[str, float]) -> None:
    with pytest.raises(msgspec.ValidationError):
        msgspec.convert(wrong, Manners)
