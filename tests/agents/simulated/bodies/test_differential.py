"""The differential body keeps to its way and to its limits, whatever way it is given."""

import math
from itertools import pairwise
from random import Random

import pytest

from agents.core.wheel_limits import GAIN_M_S2, LATENCY, OFF_M, TICK_S, TURN_RAD_S, braking_s
from agents.hardware.path_follower import distance_off, passed
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.bodies.localisation import Localisation
from planning.environment import Environment
from protocol.messages import Point

SPEED_M_S = 1.4


def draw_way(chance: Random, turn_rad: float) -> list[Point]:
    """Twelve pieces of a few centimetres to two metres."""
    way = [(0.0, 0.0)]
    heading = 0.0
    for _ in range(12):
        heading += chance.uniform(-turn_rad, turn_rad)
        length_m = chance.choice([0.1, 0.5, 2.0])
        x, y = way[-1]
        way.append((x + length_m * math.cos(heading), y + length_m * math.sin(heading)))
    return way


def drive(body: DifferentialDriver, way: list[Point], *, until_s: float = 60.0) -> list[Point]:
    """Let a body follow a way as a robot's mind does, ten times a second; return its true places, tick by tick."""
    places = [body.place]
    at = 0
    body.advance(0.0)
    for step in range(round(until_s / TICK_S)):
        if step % 5 == 0:
            at += passed(way[at], way[at + 1 :], body.pose(), OFF_M)
            if at >= len(way) - 1:
                body.follow((), 0.0, 0.0)
                if places[-1] == body.place and step > 10 * LATENCY:
                    return places
            else:
                body.follow(way[at + 1 :], SPEED_M_S, 0.5)
        body.advance((step + 1) * TICK_S)
        places.append(body.place)
    raise AssertionError(f"it stands at {places[-1]}, {len(way) - 1 - at} waypoints before the end of {way}")


@pytest.mark.parametrize("seed", range(20))
def test_it_keeps_to_its_way_and_to_its_limits(seed: int) -> None:
    way = draw_way(Random(seed), 0.8)
    places = drive(DifferentialDriver(way[0], SPEED_M_S), way)
    assert max(min(distance_off(a, b, place) for a, b in pairwise(way)) for place in places) <= OFF_M
    assert math.dist(places[-1], way[-1]) <= 2.0 * OFF_M
    speeds = [math.dist(a, b) / TICK_S for a, b in pairwise(places)]
    assert max(speeds) <= SPEED_M_S + 1e-9
    assert max(abs(b - a) for a, b in pairwise(speeds)) <= TICK_S * GAIN_M_S2 + 1e-9
    steps = [(b[0] - a[0], b[1] - a[1]) for a, b in pairwise(places)]
    for (u, v), (x, y) in pairwise(steps):
        if min(math.hypot(u, v), math.hypot(x, y)) > 1e-6:
            turn_rad = math.remainder(math.atan2(y, x) - math.atan2(v, u), math.pi)  # it may drive backwards
            assert abs(turn_rad) <= TICK_S * TURN_RAD_S + 1e-6


@pytest.mark.parametrize("seed", range(10))
def test_a_body_that_knows_its_place_inexactly_stays_within_its_margin(seed: int) -> None:
    way = draw_way(Random(seed), 0.8)
    localisation = Localisation(str(seed), noise_m=0.02, jump_m=0.1, bound_m=0.15)
    places = drive(DifferentialDriver(way[0], SPEED_M_S, None, localisation, slip=0.05, seed=str(seed)), way)
    assert max(min(distance_off(a, b, place) for a, b in pairwise(way)) for place in places) <= 0.15 + OFF_M


def test_it_stands_in_time_on_its_way() -> None:
    body = DifferentialDriver((0.0, 0.0), SPEED_M_S)
    body.advance(0.0)
    body.follow([(100.0, 0.0)], SPEED_M_S, 3.0)
    body.advance(3.0)
    x, _ = body.place
    body.advance(3.0 + braking_s(SPEED_M_S))
    stands = body.place
    body.advance(10.0)
    assert body.place == stands
    assert x + SPEED_M_S**2 / (2.0 * GAIN_M_S2) <= stands[0] <= x + SPEED_M_S * braking_s(SPEED_M_S)
    assert stands[1] == pytest.approx(0.0, abs=1e-9)


def test_it_obeys_late() -> None:
    body = DifferentialDriver((0.0, 0.0), SPEED_M_S)
    body.advance(0.0)
    body.follow([(9.0, 0.0)], SPEED_M_S, 5.0)
    body.advance(LATENCY * TICK_S)
    assert body.place == (0.0, 0.0)
    body.advance(0.5)
    assert 0.0 < body.place[0] <= 0.5 * GAIN_M_S2 * 0.4**2 + 0.05


def test_its_way_does_not_depend_on_how_often_it_is_looked_at() -> None:
    often = DifferentialDriver((0.0, 0.0), SPEED_M_S)
    rarely = DifferentialDriver((0.0, 0.0), SPEED_M_S)
    for body in (often, rarely):
        body.advance(0.0)
        body.follow([(1.0, 1.0), (3.0, 0.0)], SPEED_M_S, 2.0)
    for millisecond in range(1, 4000, 7):
        often.place_at(millisecond / 1000)
    often.advance(4.0)
    rarely.advance(4.0)
    assert often.place == rarely.place != (0.0, 0.0)


def test_a_stuck_body_does_not_move_and_goes_on_afterwards() -> None:
    body = DifferentialDriver((0.0, 0.0), SPEED_M_S)
    body.pace = 0.0
    body.advance(0.0)
    body.follow([(5.0, 0.0)], SPEED_M_S, 9.0)
    body.advance(3.0)
    assert body.place == (0.0, 0.0)
    body.pace = 1.0
    body.advance(8.0)
    assert body.place[0] == pytest.approx(5.0, abs=0.02)


def test_walls_stop_it() -> None:
    room = Environment([(0, 0), (4, 0), (4, 4), (0, 4)])
    body = DifferentialDriver((1.0, 1.0), SPEED_M_S, room)
    body.advance(0.0)
    body.follow([(9.0, 1.0)], SPEED_M_S, 9.0)
    body.advance(9.0)
    assert body.place[0] == pytest.approx(4.0, abs=1e-6), "at the wall, up to the map's tolerance"


@pytest.mark.parametrize("reverses", [True, False])
def test_a_body_that_cannot_reverse_turns_round(reverses: bool) -> None:
    body = DifferentialDriver((0.0, 0.0), SPEED_M_S, reverses=reverses)
    body.advance(0.0)
    body.follow([(-0.2, 0.0)], 0.3, 5.0)
    assert math.dist(body.place_at(5.0), (-0.2, 0.0)) < 0.03
    assert (math.cos(body.heading_rad) > 0.0) == reverses
    body = DifferentialDriver((0.0, 0.0), SPEED_M_S, reverses=reverses)
    body.advance(0.0)
    body.turn_wheels(-0.3, 0.0, 1.0)
    assert (body.place_at(1.0)[0] < 0.0) == reverses
