"""Runs missions of the fast world as episodes, with observations, actions and rewards."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import numpy as np
from numpy.typing import ArrayLike

from agents.mission_seed import seeded
from agents.policies.learned.observer import Observer
from agents.policies.site import Site
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.fast_world.mission import FastMission
from launcher.simulate.training.stages import Stage
from planning.arrays import Float32s, Floats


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

    def __init__(self, stage: Stage, seed: int, observer: Callable[[Site], Observer], draw_starts: bool) -> None:
        self._arguments = stage, seed, observer, draw_starts
        self._actions: list[Floats] = []
        self._stage = stage
        self._notes: dict[Any, Any] = {}

        self.mission = FastMission(stage.world, seed, draw_starts=draw_starts)
        with seeded(seed):
            self.observer = observer(stage.world.site)
        self._observe()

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
        taken = np.array(actions, dtype=np.float64)
        self.mission.step(self.observer.find_goals(self._situation, taken))
        self._actions.append(taken)
        self._observe()

    @property
    def reward(self) -> float:
        """1 if the person is in contact, and else 0."""
        return float(self.mission.has_contact)

    @property
    def is_over(self) -> bool:
        """Whether the episode's time is up."""
        return self.mission.time_s > self._stage.duration_s - 1e-9

    def describe(self) -> dict[str, Any]:
        """The true state behind the reward. A policy never gets it."""
        mission = self.mission
        has_route = mission.connections.has_route[1 : 1 + len(mission.world.robots)]
        return {
            "contact": mission.has_contact,
            "person_seen": mission.is_seen,
            "robots_joined": sum(has_route) / len(has_route),
            "driven_m": mission.driven_m,
            "time_s": mission.time_s,
            "floor": self._stage.name,
            "positions": mission.positions,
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

    def _observe(self) -> None:
        self._situation = self.mission.situate(notes=self._notes)
        self.observations = self.observer.observe(self._situation)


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
