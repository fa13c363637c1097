"""Starts the behaviour that a mission names: what the simulated person does without orders."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from agents.mission import Accompanying, Behaviour, Evading, Scripted, Touring, Wandering
from agents.simulated.person.company import Company
from agents.simulated.person.evasion import Evasion
from agents.simulated.person.routine import Routine
from agents.simulated.person.tour import Tour
from agents.simulated.person.wander import Wanderer
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point


class Script(Routine):
    """Visits goals in order. After an interruption, it resumes the same goal."""

    def __init__(self, goals: tuple[Point, ...]) -> None:
        self._ahead = list(reversed(goals))

    def choose(self, position: Point) -> Point | None:  # noqa: ARG002 - a script goes on wherever the person is
        """Return the first goal that has not been reached yet."""
        return self._ahead[-1] if self._ahead else None

    def reached(self) -> None:
        """Drop the goal."""
        self._ahead.pop()


class Exploration(Routine):
    """Takes goals from a :class:`~agents.simulated.person.wander.Wanderer`. An interrupted goal is abandoned."""

    def __init__(self, wanderer: Wanderer) -> None:
        self._wanderer = wanderer

    def choose(self, position: Point) -> Point | None:
        """A new goal, in sight or around a corner."""
        return self._wanderer.choose(position)


def begin(
    behaviour: Behaviour,
    seed: int,
    free: Environment,
    geodesics: GeodesicMap | None = None,
    environment: Environment | None = None,
    team: Callable[[], Sequence[Point]] = tuple,
    place_of: Callable[[str], Point | None] = lambda _: None,
) -> Routine:
    """Start a person's behaviour.

    Args:
        behaviour: the behaviour that the mission names.
        seed: determines the person's choices.
        free: where the person's centre can be.
        geodesics: the shortest paths in ``free``, if they are already computed.
        environment: the map as drawn, if it is not ``free``.
        team: returns the positions of the base station and the robots.
        place_of: returns the position of another person of the crew; None if they are not in the building.
    """
    match behaviour:
        case Scripted(goals=goals):
            return Script(goals)
        case Wandering(around_corner_share=share):
            return Exploration(Wanderer(free, seed, share))
        case Touring():
            return Tour(geodesics or GeodesicMap(free), seed)
        case Accompanying(person=other):
            return Company(geodesics or GeodesicMap(free), lambda: place_of(other))
        case Evading():
            return Evasion(environment or free, geodesics or GeodesicMap(free), team)
        case _:
            return Script(())
