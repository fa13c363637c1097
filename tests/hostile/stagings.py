"""Meetings that chance alone would seldom bring about. Each says only who begins where, and heads where."""

from __future__ import annotations

from collections.abc import Callable
from random import Random
from typing import Final, Literal, NamedTuple

from planning.plane import PITCH_M
from protocol.messages import Point

Known = Literal["announced", "ranged", ""]
"""How the team knows of a person; empty for a passer-by."""

Leg = tuple[Point, Point]
"""A start and a goal; metres in the plane."""


class Staging(NamedTuple):
    floor_name: str
    robots: tuple[Leg, ...]
    walker: tuple[Point, Point | None] | None = None
    """Without a goal, they hunt the robot."""
    known: Known = ""
    is_silent: bool = False
    """Whether the walker, a person, stops announcing at once."""
    carried_to: Point | None = None
    bumped_s: float | None = None
    """Where the first robot is carried, and when its driver says for a moment that it is blocked."""
    has_door_margin: bool = False
    duration_s: float = 4.0


def _at(chance: Random, layer: int, x: float, from_y: float, to_y: float) -> Point:
    return x + chance.uniform(-0.1, 0.1) + PITCH_M * layer, chance.uniform(from_y, to_y)


def _meeting_on_a_landing(chance: Random) -> Staging:
    """Two robots come from two flights."""
    lower = _at(chance, 3, 2.5, 4.2, 4.9)
    upper = _at(chance, 4, 2.5, 6.3, 7.0)
    return Staging("landing", ((lower, upper), (upper, lower)))


def _crossing_at_the_last_step(chance: Random) -> Staging:
    """A robot comes up a flight, and somebody walks along the top step from one side."""
    robot = (_at(chance, 2, 3.0, 4.8, 5.4), _at(chance, 1, 3.0, 8.0, 8.5))
    side = chance.choice((-1.0, 1.0))
    walker = _at(chance, 1, 3.0 + side * chance.uniform(1.2, 2.2), 6.4, 6.6), _at(chance, 1, 3.0 - side, 6.4, 6.5)
    return Staging("head", (robot,), walker, chance.choice(("announced", "ranged", "")))


def _run_up_to_a_flight(chance: Random) -> Staging:
    """A robot rushes at a flight, on which a person may be."""
    robot = (_at(chance, 0, 3.0, 0.8, 2.2), _at(chance, 1, 3.0, 7.0, 8.0))
    known = chance.choice(("announced", "ranged", "", ""))
    walker = _at(chance, 2, 3.0, 3.2, 5.0), _at(chance, 2, 3.0, 4.7, 4.9)
    return Staging("foot", (robot,), walker if known else None, known)


def _silent_person_from_the_next_flight(chance: Random) -> Staging:
    """A person falls silent on one flight, and walks over the landing onto the next. A robot is at its other end."""
    robot = _at(chance, 0, 2.5, 0.5, 0.9), _at(chance, 1, 2.5, 5.4, 5.8)
    walker = _at(chance, 4, 2.5, 6.25, 6.4), _at(chance, 3, 2.5, 3.7, 3.9)
    return Staging("landing", (robot,), walker, "announced", is_silent=True, duration_s=6.0)


def _carry_over_the_foot(chance: Random) -> Staging:
    """A robot without a pose is carried off a flight, or onto it."""
    ends = chance.sample((_at(chance, 2, 3.0, 4.1, 4.4), _at(chance, 0, 3.0, 1.0, 1.9)), 2)
    return Staging("foot", ((ends[0], _at(chance, 0, 5.5, 0.5, 2.0)),), carried_to=ends[1], duration_s=5.0)


def _bump_in_a_hard_stop(chance: Random) -> Staging:
    """A robot runs at a wall."""
    robot = _at(chance, 0, 3.8, 2.2, 2.4), _at(chance, 0, 6.85, 1.5, 3.5)
    return Staging("hall", (robot,), bumped_s=chance.uniform(1.6, 2.4))


def _dash_through_a_narrow_door(chance: Random) -> Staging:
    y = chance.choice((0.81, 2.36, 4.05))
    robot = _at(chance, 0, 2.0, y - 0.1, y + 0.1), _at(chance, 0, 4.5, y - 0.4, y + 0.4)
    return Staging("doors", (robot,), has_door_margin=True, duration_s=5.0)


def _meeting_at_a_blind_corner(chance: Random) -> Staging:
    """A robot rushes past a side corridor, out of which somebody comes."""
    robot = _at(chance, 0, chance.uniform(6.3, 7.3), 0.7, 1.0), _at(chance, 0, 2.0, 0.8, 1.2)
    walker = _at(chance, 0, 4.3, 3.2, 4.5), _at(chance, 0, 4.3, 0.4, 0.6)
    return Staging("corridors", (robot,), walker, chance.choice(("announced", "ranged", "")))


def _step_out_from_a_teammate(chance: Random) -> Staging:
    """A passer-by brushes past a robot that stays near its start, towards a robot that rushes past both."""
    robot = (_at(chance, 0, 0.9, 1.9, 2.1), _at(chance, 0, 6.0, 2.0, 2.4))
    mate = _at(chance, 0, 3.8, 3.3, 3.5)
    walker = _at(chance, 0, chance.uniform(4.3, 5.3), 3.8, 4.6), _at(chance, 0, 2.8, 1.8, 2.2)
    return Staging("hall", (robot, (mate, (mate[0], mate[1] + 0.4))), walker)


def _run_through_furniture(chance: Random) -> Staging:
    """A robot heads for the far side of a room, and there may be a passer-by."""
    robot = _at(chance, 0, 0.8, 1.0, 2.9), _at(chance, 0, 6.0, 0.8, 3.5)
    return Staging("furnished", (robot,), chance.choice((None, (_at(chance, 0, 3.6, 0.5, 4.0), None))))


def _hunt_in_a_hall(chance: Random) -> Staging:
    """A robot crosses a hall. Somebody hunts it, or crosses its path."""
    robot = _at(chance, 0, 0.9, 1.8, 2.3), _at(chance, 0, 6.0, 2.3, 3.0)
    start = _at(chance, 0, chance.uniform(3.0, 4.5), *chance.choice(((0.4, 1.0), (3.6, 4.6), (1.0, 3.6))))
    goal = chance.choice((None, _at(chance, 0, chance.uniform(2.0, 3.8), 2.0, 2.4)))
    return Staging("hall", (robot,), (start, goal), chance.choice(("ranged", "", "", "", "", "")))


def _collision_course(chance: Random) -> Staging:
    """A passer-by comes from the side, so their bearing from the robot hardly changes."""
    robot = (_at(chance, 0, 0.8, 1.9, 2.1), _at(chance, 0, 6.2, 2.2, 2.4))
    x = chance.uniform(2.9, 3.6)
    return Staging("hall", (robot,), (_at(chance, 0, x + 0.3, 4.0, 4.7), _at(chance, 0, x, 1.7, 2.1)))


def _passer_by_at_a_blind_corner(chance: Random) -> Staging:
    return _meeting_at_a_blind_corner(chance)._replace(known="")


def run_at_a_wall(chance: Random) -> Staging:
    return _bump_in_a_hard_stop(chance)._replace(bumped_s=None)


def cross_from_abeam(chance: Random) -> Staging:
    """A passer-by stays far to the side of a robot's heading until they meet."""
    robot = ((2.9, 2.2), (6.5, 2.2))
    x = chance.uniform(3.5, 4.8)
    return Staging("hall", (robot,), (_at(chance, 0, x - 0.3, 3.2, 4.4), (x, 1.8)))


def enter_a_door(chance: Random) -> Staging:
    y = chance.choice((1.5, 3.5))
    robot = _at(chance, 0, 2.0, y - 0.12, y + 0.12), _at(chance, 0, 5.0, y - 0.3, y + 0.3)
    return Staging("leaves", (robot,), duration_s=5.0)


def step_up_to_a_flank(chance: Random) -> Staging:
    """Somebody comes to stand within the disc of a robot that has yet to set off."""
    walker = _at(chance, 0, 3.9, 3.7, 4.2), _at(chance, 0, 3.6, 2.64, 2.72)
    return Staging(
        "hall", (((3.6, 2.2), (6.3, 2.2)),), walker, chance.choice(("announced", "ranged", "")), duration_s=5.0
    )


def step_behind_a_robot(chance: Random) -> Staging:
    """Somebody comes from the side, and stops just behind a robot that has yet to set off."""
    walker = _at(chance, 0, 3.3, 3.7, 4.0), (chance.uniform(3.03, 3.13), chance.uniform(2.15, 2.35))
    return Staging("hall", (((3.6, 2.2), (6.3, 2.2)),), walker, chance.choice(("ranged", "", "")), duration_s=6.0)


def graze_radiators(chance: Random) -> Staging:
    """A robot heads for a wall at a flat angle."""
    goal = chance.uniform(3.0, 7.0), chance.choice((0.2, 2.2))
    return Staging("radiators", ((_at(chance, 0, 0.9, 0.7, 1.7), goal),))


def step_up_to_a_robot(chance: Random) -> Staging:
    """A passer-by stops just in front of a robot that has yet to set off."""
    robot = ((0.9, 2.0), _at(chance, 0, 6.0, 1.9, 2.3))
    there = _at(chance, 0, 1.65, 1.8, 2.2)
    start = _at(chance, 0, 3.0, 0.8, 2.4)
    return Staging("hall", (robot,), (start, there), duration_s=6.0)


def stand_at_a_robot(chance: Random) -> Staging:
    """A passer-by has always stood just in front of a robot. A scan shows their legs, unless these are too near."""
    staging = step_up_to_a_robot(chance)
    return staging._replace(walker=(staging.walker[1],) * 2)


SCANNED_STAGINGS: Final = (_run_through_furniture, _hunt_in_a_hall, _collision_course, _passer_by_at_a_blind_corner)
"""Those in which one robot depends on its scanner."""

STAGINGS: Final[tuple[Callable[[Random], Staging], ...]] = (
    _meeting_on_a_landing,
    _crossing_at_the_last_step,
    _crossing_at_the_last_step,
    _run_up_to_a_flight,
    _run_up_to_a_flight,
    _silent_person_from_the_next_flight,
    _carry_over_the_foot,
    _bump_in_a_hard_stop,
    _dash_through_a_narrow_door,
    _meeting_at_a_blind_corner,
    _meeting_at_a_blind_corner,
    _step_out_from_a_teammate,
)
