"""Finds where to send a person who blocks a robot. Positions are metres in the map frame."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.leader.advice.breaks_ahead import AdviceRequest, BreaksAhead
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.paths.polyline import distance, distances, head
from protocol.messages import Point

_STEPS_M: Final = np.outer((1.5, 0.75), np.exp(2.0j * np.pi * np.arange(16) / 16)).ravel()
"""The candidate steps back as complex numbers: two lengths in each of 16 directions."""

FREE_STEP_FACTOR: Final = 1.3
"""The floor has to be free for this multiple of the length of a step. The extra length leaves room for the person's
body."""

PASSING_AHEAD_M = 4.0
"""Length of a robot's path ahead that is checked for a person in its way."""

IN_THE_WAY_M = 1.3
"""A person is in a robot's way if the path ahead of the robot comes this near to them."""

MOST_ASIDE_M = 4.0
"""Greatest distance that a person is asked to walk in order to step aside."""

CLEAR_M = 1.8
"""Least distance between the robot's path and the spot to which a person steps aside."""

LEAST_COVER_CHANCE = 0.8
"""Least probability with which a radio has to cover the spot to which a person steps aside."""


def find_step_back(floor: Environment, person: Point, robot: Point) -> tuple[Point, ...]:
    """The short straight path that takes a person farthest from a robot in a door; empty if there is none.

    The person is not simply sent back along their own path, because that may lead through the same door.
    """
    start = pulled_inside(floor, np.array([person]))[0]
    steps = np.column_stack([_STEPS_M.real, _STEPS_M.imag])
    ends = start + steps[np.asarray(floor.line_of_sight(start, start + FREE_STEP_FACTOR * steps))]
    if not len(ends):
        return ()
    x, y = ends[np.hypot(*(ends - robot).T).argmax()].tolist()
    return person, (x, y)


def list_passing(
    breaks: BreaksAhead, request: AdviceRequest, goals: Sequence[Point], position: Point
) -> dict[int, Floats]:
    """The robots that soon have to pass a position: row in ``request.members`` → path (m, 2) to the robot's goal."""
    found = {}
    for row, (member, goal) in enumerate(zip(request.members[1:], goals, strict=False), 1):
        if (
            goal != (start := member.path[0])
            and request.links.sight.space.distance_m(start, position) < PASSING_AHEAD_M
        ):
            path = np.array(breaks.way_back(start, goal))
            if distance(head(path, PASSING_AHEAD_M), [position]) < min(IN_THE_WAY_M, distance(path[:1], [position])):
                found[row] = path
    return found


def find_step_aside(breaks: BreaksAhead, request: AdviceRequest, paths: Sequence[Floats]) -> tuple[Point, ...]:
    """The person's path to the nearest covered spot that is clear of the robots' paths; empty if there is none.

    A spot behind a robot does not count, because a corridor may leave the person no room to get there.
    """
    position = request.position
    radios = np.array([one.path[0] for one in request.members])
    spots = breaks.spots_near(position, MOST_ASIDE_M)
    for path in paths:
        spots = spots[(distances(path, spots) >= CLEAR_M) & (distances(path[:1], spots) > distances([position], spots))]

    if not len(spots) or not len(spots := spots[request.belief.cover(radios, spots).max(axis=0) >= LEAST_COVER_CHANCE]):
        return ()
    x, y = spots[np.hypot(*(spots - position).T).argmin()].tolist()
    return breaks.way_back(position, (x, y))
