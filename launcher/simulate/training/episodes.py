"""Runs missions of the fast world as episodes, with observations, actions and rewards."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import numpy as np
from numpy.typing import ArrayLike

from agents.core.mission_seed import seeded
from agents.policies.learned.observer import Observer, find_goals, read_actions
from agents.policies.site import Site
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.fast_world.mission import FastMission
from launcher.simulate.training.stages import Stage
from planning.arrays import Float32s, Floats
from planning.training.surroundings import observe_surroundings


class Episode:
    """One episode. Equal arguments and actions give equal episodes, so a copy plays the actions again.

    Args:
        stage: the floor.
        seed: the mission's seed.
        observer: builds the observer. Each episode gets a new one, as each mission gets a new policy.
        draw_starts: whether the robots and the person start at drawn positions.

    Attributes:
        observations: (k, ...): what the k robots observe now.
    """

    observations: Float32s

    def __init__(self, stage: Stage, seed: int, observer: Callable[[Site], Observer], draw_starts: bool) -> None:
        self._arguments = stage, seed, observer, draw_starts
        self._actions: list[Floats] = []
        self._stage = stage
        self._notes: dict[Any, Any] = {}

        self.mission = FastMission(stage.world, seed, draw_starts=draw_starts)
        with seeded(seed):
            self.observer = observer(stage.world.site)
        self._observe_all([self])

    def __reduce__(self) -> tuple[Any, ...]:
        return Episode, self._arguments, self._actions

    def __setstate__(self, all_actions: Sequence[Floats]) -> None:
        for actions in all_actions:
            self.step(actions)

    def step(self, actions: ArrayLike) -> None:
        """Advance by one planning period with the actions (k, 2).

        Raises:
            ValueError: the actions have another shape, or are not finite.
        """
        self.step_all([self], read_actions(actions, (len(self._stage.world.robots), 2))[None])

    @staticmethod
    def step_all(episodes: Sequence[Episode], actions: Floats) -> None:
        """Advance b episodes with the same kind of observer by one planning period, with finite actions (b, k, 2).

        The episodes of each floor advance together. The caller must not change the actions later.
        """
        floors: dict[Stage, list[int]] = {}
        for row, episode in enumerate(episodes):
            floors.setdefault(episode._stage, []).append(row)
            episode._actions.append(actions[row])

        for stage, rows in floors.items():
            missions = [episodes[row].mission for row in rows]
            goals = find_goals(stage.world.site, [one.reported for one in missions], actions.take(rows, axis=0))
            FastMission.step_all(missions, goals)
            Episode._observe_all([episodes[row] for row in rows])

    @property
    def reward(self) -> float:
        """1 if the person is in contact, and else 0."""
        return float(self.mission.has_contact)

    @property
    def steps(self) -> int:
        """The number of steps so far."""
        return len(self._actions)

    @property
    def is_over(self) -> bool:
        """Whether the episode's time is up."""
        return self.mission.time_s > self._stage.duration_s - 1e-9

    def describe(self) -> dict[str, Any]:
        """The true state behind the reward. A policy never gets it."""
        mission = self.mission
        world = mission.world
        has_route = mission.connections.has_route[world.rows]
        members = mission.members.copy()
        return {
            "contact": mission.has_contact,
            "person_seen": mission.is_seen,
            "robots_joined": sum(has_route) / len(has_route),
            "driven_m": mission.driven_m,
            "time_s": mission.time_s,
            "floor": self._stage.name,
            "positions": {name: members[row] for name, row in world.named_rows.items()},
        }

    def encode_truth(self) -> Float32s:
        """(k + 1, 3), from -1 to 1: the true state of the robots and the person, for a critic.

        A row has the offset from the base station / the floor's longer side, and whether there is a route to it.
        """
        mission = self.mission
        rows = [*range(1, 1 + len(mission.world.robots)), -1]
        west, south, east, north = mission.world.ready.true_floor.bounds
        offsets = (mission.members[rows] - mission.members[0]) / max(east - west, north - south)
        return np.column_stack([offsets, np.take(mission.connections.has_route, rows)]).astype(np.float32)

    @staticmethod
    def _observe_all(episodes: Sequence[Episode]) -> None:
        """Renew the observations of some episodes on one floor. A user's observer takes one situation at a time."""
        if type(episodes[0].observer) is Observer:
            all_observations = [*_observe_missions([one.mission for one in episodes])]
        else:
            all_observations = [one.observer.observe(one.mission.situate(notes=one._notes)) for one in episodes]

        for episode, observations in zip(episodes, all_observations, strict=True):
            episode.observations = observations


class Episodes:
    """Begins episodes on some floors. It has no state, so any number of its episodes can run side by side.

    Args:
        stages: the floors, all with the same robots.
        observer: builds the observer of an episode.
        draw_starts: whether the starts are drawn, unless an episode's options say otherwise.

    Attributes:
        robots: the robots' names, in the order of the rows of observations and actions.
        shape: the shape of one robot's observation.
        bounds: the least and the greatest number in an observation.

    Raises:
        ValueError: the observer's shape or bounds differ between the floors.
    """

    def __init__(self, stages: Sequence[Stage], observer: Callable[[Site], Observer], draw_starts: bool) -> None:
        self._stages = stages
        self._observer = observer
        self._draw_starts = draw_starts
        self.robots = stages[0].world.robots

        first, *others = (observer(stage.world.site) for stage in stages)
        self.shape = first.shape
        self.bounds = first.bounds
        for stage, other in zip(stages[1:], others, strict=True):
            if (other.shape, other.bounds) != (self.shape, self.bounds):
                raise ValueError(
                    f"the observer's shape or bounds differ between {stages[0].name} and {stage.name}; give the same "
                    "on all floors"
                )

    def draw(self, chance: np.random.Generator, options: Mapping[str, Any] | None = None) -> Episode:
        """Begin an episode. What the options of ``reset`` leave open is drawn.

        Raises:
            ScenarioFault: there is no such floor.
        """
        names = [stage.name for stage in self._stages]
        usual = {
            "floor": names[chance.integers(len(names))],
            "seed": chance.integers(2**53),
            "draw_starts": self._draw_starts,
        }
        chosen: dict[str, Any] = {**usual, **(options or {})}

        # This is no error, because PettingZoo's own test passes an unknown option.
        for option in chosen:
            if option not in usual:
                warnings.warn(f"reset ignores the option {option!r}; choose among {', '.join(usual)}", stacklevel=3)
        if chosen["floor"] not in names:
            raise ScenarioFault(f"the floor '{chosen['floor']}' is unknown; choose among {', '.join(names)}")

        stage = self._stages[names.index(chosen["floor"])]
        return Episode(stage, int(chosen["seed"]), self._observer, chosen["draw_starts"])


def _observe_missions(missions: Sequence[FastMission]) -> Float32s:
    """The default observations (b, k, 91) of b missions of one world."""
    world = missions[0].world
    site = world.site
    persons, ages_s = zip(*(one.locate_person() for one in missions), strict=True)

    members = np.empty((len(missions), len(world.robots) + 2, 2))
    members[:, 0] = site.base
    members[:, 1:-1] = [one.reported for one in missions]
    members[:, -1] = [person.center for person in persons]
    is_heard = np.array([one.connections.is_heard[world.rows] for one in missions])
    radius_m = site.placements.radius_m
    return observe_surroundings(site.roadmap.links, site.geodesics, radius_m, members, is_heard, np.array(ages_s))
