"""Missions in the fast world. They advance in steps of one planning period of the scenario.

Missions of one world can advance together, which calls each kernel once for all. One mission is a batch of one.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from functools import partial
from typing import Any, Final, NoReturn

import numpy as np
from msgspec import structs

from agents.mission import Replay
from agents.policies.site import Site
from agents.policies.situation import Situation
from agents.policies.whereabouts import Whereabouts, announce
from launcher.describe.scenario_file.preparation import Preparation
from launcher.simulate.fast_world.air import Air
from launcher.simulate.fast_world.estimate import ModelledEstimate
from launcher.simulate.fast_world.robots import derive_limits
from launcher.simulate.fast_world.starts import draw_start
from launcher.simulate.fast_world.walker import Walker
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.training.driving import PersonState, drive_teams
from planning.world.world import World
from protocol.messages import Plan, Point

LATE_S: Final = 0.2
"""Delay from the moment at which a policy gets its situation until the robots have their new goals."""

THROUGH_WALLS_M: Final = 6.0
"""Greatest distance of a range through walls, if the scenario allows such ranges."""


class NoForecast(ValueError):
    """A policy has asked for a forecast of the person's paths, but the fast world has none."""


class _OnlyPosition(Whereabouts):
    """The whereabouts of a person who announces nothing. Their position is all that the fast world knows of them."""

    def __init__(self, center: Point) -> None:
        vars(self).update(center=center, announced=False)

    def __repr__(self) -> str:
        return f"Whereabouts(center={self.center})"

    def __getattr__(self, name: str) -> NoReturn:
        raise NoForecast(name) if name in ("ways", "chances", "aims") else AttributeError(name)


class FastWorld:
    """The data that the missions of one scenario share.

    Args:
        ready: a scenario that :func:`~launcher.simulate.fast_world.limits.check_scenario` accepts.

    Attributes:
        site: the site, as a policy gets it in the whole simulation.
        robots: the names of the k robots.
        limits: the :class:`~planning.training.driving.Limits` of each robot, as k rows.
        walks: the shortest paths of the person.
        air: the true radio.
        step_s: the length of a step.
        rows: the robots' rows among the members of a mission.
        named_rows: the rows of the base station, the robots and the person, by their names.
    """

    def __init__(self, ready: Preparation) -> None:
        mission = ready.mission
        self.ready = ready
        self.site = Site(ready.casting.roadmap)
        self.robots = tuple(entry.name for entry in mission.robots)
        self.named_rows = {name: row for row, name in enumerate((mission.base_station.name, *self.robots))}
        self.named_rows[mission.tracked_agent.name] = -1
        self.rows = slice(1, 1 + len(self.robots))
        self.step_s = mission.planning_period_s
        self.air = Air(ready.casting.truth.scenery.true_radio(mission.radio), ready.true_floor)

        briefing = self.site.roadmap.briefing
        has_wheels = {name: mission.build_of(name).body == "differential" for name in self.robots}
        self.limits = np.array([derive_limits(briefing, name, has_wheels=has_wheels[name]) for name in self.robots])

        truth = World(ready.true_floor, mission.base_station.start)
        self.walks = truth.space(mission.agent_radius_m, mission.tracked_agent.start).geodesics


class FastMission:
    """The true state of a mission, and what its leader believes. Positions are metres in the map frame.

    Args:
        world: the scenario's fast world.
        seed: determines the person's goals and the radio's shadowing, as in the whole simulation.
        start: where the person begins, instead of the scenario's start.
        draw_starts: whether the seed also determines where the robots and the person begin.

    Attributes:
        time_s: the mission time.
        members: (n, 2): the true positions of the base station, the k robots, the placed routers and the person.
        connections: the links and routes of these members.
        reported: (k, 2): where each robot was when the leader last heard it.
        driven_m: how far all robots have driven.
    """

    def __init__(self, world: FastWorld, seed: int, start: Point | None = None, *, draw_starts: bool = False) -> None:
        ready = world.ready
        mission = structs.replace(ready.mission, seed=seed)
        roadmap = world.site.roadmap
        (person,) = mission.person_traits.values()
        start = start or mission.tracked_agent.start

        self.world = world
        self.time_s = 0.0
        self.driven_m = 0.0
        self._person = person
        self._passes_walls = mission.ranging.simulated.through_walls or mission.ranging.simulated.model == "building"
        self._rangers = [0, *(1 + row for row, name in enumerate(world.robots) if roadmap.team.robots[name].ranges)]
        self._coverage = ready.casting.truth.coverage(mission)

        starts = pulled_inside(world.site.geodesics.environment, [entry.start for entry in mission.robots])
        if draw_starts:
            starts, start = self._draw_starts(starts, start, np.random.default_rng([seed, 2]))
        self._goals = starts
        self._motions = np.zeros((len(starts), 2))
        self.reported = starts
        self.members = np.array([world.site.base, *starts, *roadmap.briefing.radio.routers.values(), start])

        self.walker = Walker(person, start, seed, world.walks, ready.true_floor, self._list_team)
        self._heading_rad = 0.0
        self._announced = [start]
        self._estimate = ModelledEstimate(roadmap, np.random.default_rng([seed, 1]))

        (self.connections,) = world.air.connect(self.members[None], [self._coverage], [self._heading_rad])
        self._sense()

    @property
    def has_contact(self) -> bool:
        """Whether links truly join the person to the base station."""
        return self.connections.has_route[-1]

    @property
    def is_seen(self) -> bool:
        """Whether the base station or a robot has a line of sight to the person."""
        return any(self.connections.sees_person[: self.world.rows.stop])

    def locate_person(self) -> tuple[Whereabouts, float]:
        """Where the leader believes the person to be, and the age of that belief in seconds."""
        if not self._person.announces:
            return _OnlyPosition(self._estimate.position), self.time_s - self._estimate.ranged_s

        whereabouts = announce(pulled_inside(self.world.site.environment, self._announced))
        return whereabouts, 0.0 if self.connections.is_heard[-1] else math.inf

    def situate(self, previous: Plan | None = None, notes: dict[Any, Any] | None = None) -> Situation:
        """Return the situation that a policy gets now."""
        is_heard = self.connections.is_heard
        whereabouts, age_s = self.locate_person()
        return Situation(
            whereabouts,
            {name: (x, y) for name, (x, y) in zip(self.world.robots, self.reported.tolist(), strict=True)},
            previous,
            notes={} if notes is None else notes,
            time_s=self.time_s,
            range_age_s=age_s,
            links=self.world.site.roadmap.links,
            unheard=frozenset(name for row, name in enumerate(self.world.robots, 1) if not is_heard[row]),
        )

    def step(self, goals: Floats) -> None:
        """Advance by one step, with new goals (k, 2) in free space. A robot that is cut off keeps its goal."""
        self.step_all([self], goals[None])

    @staticmethod
    def step_all(missions: Sequence[FastMission], goals: Floats) -> None:
        """Advance b ≥ 1 missions of one world by one step, with their goals (b, k, 2). No mission affects another."""
        world = missions[0].world
        rows = world.rows
        persons = np.array([one._walk() for one in missions])

        members = np.array([one.members for one in missions])
        motions = np.array([one._motions for one in missions])
        old_goals = np.array([one._goals for one in missions])
        is_heard = np.array([one.connections.is_heard[rows] for one in missions])
        sees_person = np.array([one.connections.sees_person[rows] for one in missions])

        # The robots follow their old goals until the new ones arrive.
        robots = members[:, rows].copy()
        late_s = min(LATE_S, world.step_s)
        goals = np.where(is_heard[:, :, None], goals, old_goals)
        drive = partial(drive_teams, world.site.geodesics, world.limits, robots, motions, persons, sees_person)
        before_m = drive(old_goals, 0.0, late_s).tolist()
        after_m = drive(goals, late_s, world.step_s).tolist()
        members[:, rows] = robots

        coverages = [one._coverage for one in missions]
        connections = world.air.connect(members, coverages, [one._heading_rad for one in missions])
        is_heard = np.array([one.is_heard[rows] for one in connections])
        reported = np.where(is_heard[:, :, None], robots, [one.reported for one in missions])

        for i, one in enumerate(missions):
            one.members = members[i]
            one.connections = connections[i]
            one.reported = reported[i]
            one.driven_m = one.driven_m + before_m[i] + after_m[i]
            one._motions = motions[i]
            one._goals = goals[i]
            one._sense()

    def _walk(self) -> PersonState:
        """Advance the time and the person by one step. Returns the person's state at the start of that step."""
        step_s = self.world.step_s
        x, y = self.walker.position
        if self._person.announces:
            located = x, y, 0.0
        else:
            located = *self._estimate.ranged_at, self.time_s - self._estimate.ranged_s

        self.time_s += step_s
        self.walker.walk_until(self.time_s)
        self.members[-1] = next_x, next_y = self.walker.position
        if (next_x, next_y) != (x, y):
            self._heading_rad = math.atan2(next_y - y, next_x - x)
        return PersonState(x, y, (next_x - x) / step_s, (next_y - y) / step_s, *located)

    def _draw_starts(self, robots: Floats, person: Point, chance: np.random.Generator) -> tuple[Floats, Point]:
        """Drawn starts for the robots (k, 2) and the person. A member for which no draw fits keeps the given start."""
        site = self.world.site
        air = self.world.air
        standing = np.array([site.base, *site.roadmap.briefing.radio.routers.values()])
        for stated in robots:
            drawn = draw_start(site.geodesics.environment, standing, air, self._coverage, site.apart_m, chance)
            standing = np.vstack([standing, stated if drawn is None else drawn])

        if not isinstance(self._person.behaviour, Replay):  # a recorded track has its own start
            drawn = draw_start(self.world.walks.environment, standing, air, self._coverage, site.apart_m, chance)
            person = person if drawn is None else _point(drawn)
        return standing[-len(robots) :], person

    def _sense(self) -> None:
        """Tell the leader what reaches it of the person."""
        is_heard = self.connections.is_heard
        sees_person = self.connections.sees_person
        person = self.walker.position
        if self._person.announces:
            if is_heard[-1]:
                self._announced = [person, *(self.walker.ahead if self._person.tells_route else ())]
            return

        members = self.members.tolist()
        radios = [row for row in self._rangers if is_heard[row]]
        ranging = [row for row in radios if sees_person[row]]
        if self._passes_walls:
            hidden = (row for row in radios if not sees_person[row])
            ranging += [row for row in hidden if math.dist(members[row], person) < THROUGH_WALLS_M]

        if ranging:
            self._estimate.measure([members[row] for row in ranging], sees_person[ranging[0]], person, self.time_s)
        else:
            self._estimate.miss([members[row] for row in radios], self.time_s)

    def _list_team(self) -> list[Point]:
        return [*map(_point, self.members[: self.world.rows.stop])]


def _point(position: Floats) -> Point:
    return position.item(0), position.item(1)
