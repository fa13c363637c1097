"""Keeps the simulated person's floor up to date, so that the person walks round things and shut doors."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from typing import Final

import shapely

from agents.core.role import Effect, Event, Heard, Woken
from agents.driver import CLEARANCE_M
from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.person.behaviour import Script
from agents.simulated.person.passing import Passing
from agents.simulated.person.routine import Routine
from agents.simulated.person.tracked_agent import TrackedAgent
from planning.environment import Environment
from planning.world.world import World
from protocol.messages import Point, State

DRAWS: Final = 8
"""Greatest number of times that a random behaviour is asked for a goal, until it gives a reachable goal."""


class ReachableGoals(Routine):
    """Wraps a behaviour, and drops the goals that things cover or cut off.

    A script keeps a blocked goal, and waits for as long as the things may still change.

    Args:
        routine: the behaviour, on the floor without things.
        free: where the person's centre can be at present.
    """

    def __init__(self, routine: Routine, free: Environment) -> None:
        self.free = free
        self.may_change = True
        self._routine = routine
        self._goal: Point | None = None

    def choose(self, position: Point) -> Point | None:
        """Return the behaviour's next goal that is not blocked."""
        for _ in range(1 if isinstance(self._routine, Script) else DRAWS):
            self._goal = self._routine.choose(position)
            if not self._is_barred(self._goal):
                return self._goal
        return self._goal if isinstance(self._routine, Script) and not self.may_change else None

    def reconsider(self, position: Point) -> Point | None:
        """Return the behaviour's changed goal, unless it is blocked."""
        goal = self._routine.reconsider(position)
        return None if self._is_barred(goal) else goal

    def reached(self) -> None:
        """Tell the behaviour that its goal is reached, unless the walk ended because the goal is blocked for now."""
        if not (self.may_change and self._is_barred(self._goal)):
            self._routine.reached()

    def _is_barred(self, goal: Point | None) -> bool:
        return goal is not None and not self.free.contains([goal])[0]


class Detours:
    """Gives the person a new floor whenever a thing comes or goes. It must run just before the walker.

    The person knows of every change at once. If a thing appears on top of the person, it becomes an obstacle only after
    the person has walked out of it.

    Args:
        radius_m: the person's radius.
        floor: the true floor with its things.
        walker: the component that moves the person.
        goals: the walker's behaviour.
        now_s: returns the true mission time.
        passing_on: builds the person's avoidance of robots, from the floor and the free space of the person's centre.
    """

    hears = frozenset({"state"})
    next_s = math.inf

    def __init__(
        self,
        radius_m: float,
        floor: ChangingFloor,
        walker: TrackedAgent,
        goals: ReachableGoals,
        now_s: Callable[[], float],
        passing_on: Callable[[Environment, Environment], Passing],
    ) -> None:
        self._passing_on = passing_on
        self._radius_m = radius_m
        self._floor = floor
        self._walker = walker
        self._goals = goals
        self._now_s = now_s
        self._avoided = frozenset[int]()
        self._robots: dict[str, tuple[State, float]] = {}

    def team(self) -> list[Point]:
        """Return the last reported positions of the base station and the robots."""
        return [state.position for state, _ in self._robots.values()]

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Remember the robots' reports. When woken, check whether the things have changed."""
        if isinstance(event, Heard) and isinstance(event.envelope.body, State):
            self._robots[event.envelope.sender] = event.envelope.body, now_s
        elif isinstance(event, Woken):
            true_s = self._now_s()
            self._goals.may_change = self._floor.period(true_s) < len(self._floor.changes_s)
            present = self._floor.present(true_s)
            if (
                present != self._avoided
                and (avoided := present - self._on_top(present, event.position)) != self._avoided
            ):
                self._avoid(avoided, event.position, now_s)
        return ()

    def _on_top(self, present: frozenset[int], position: Point) -> set[int]:
        """The new things that leave the person no room at a position."""
        # Grown walls have corners that reach a little beyond the radius.
        here = shapely.Point(position)
        room_m = 1.01 * self._radius_m + CLEARANCE_M
        return {index for index in present - self._avoided if self._floor.shapes[index].distance(here) < room_m}

    def _avoid(self, things: frozenset[int], position: Point, now_s: float) -> None:
        self._avoided = things
        world = World(self._floor.among(things), position, (0, 1))  # a revised map is not cached on disk
        space = world.space(self._radius_m, position)
        passing = self._passing_on(self._floor.sight(self._now_s()), space.free)
        for robot, (state, heard_s) in self._robots.items():
            passing.hear(robot, state, heard_s)
        self._goals.free = space.free
        x, y = space.geodesics.nearest(position).tolist()
        self._walker.use_floor(space.free, space.geodesics, passing, (x, y), now_s)
