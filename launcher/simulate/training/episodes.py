"""Runs missions of the fast world as episodes, with observations, actions and rewards."""

from __future__ import annotations

import warnings
from collections.abc import Sequence
from os import PathLike, fspath
from typing import Any, NamedTuple, TypeAlias

import numpy as np
from numpy.typing import ArrayLike

from agents.policies.learned.observer import Observer
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.kernels import parts_for, warm_up
from launcher.simulate.evaluation.axes import AS_STATED, STILL, read_size, read_walk
from launcher.simulate.evaluation.floors import read_floors
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.settings import USUAL_S
from launcher.simulate.fast_world.limits import ADVICE, list_left_out
from launcher.simulate.fast_world.mission import FastMission, FastWorld
from planning.arrays import Float32s, Floats

Floors: TypeAlias = str | PathLike[str] | Sequence[str | PathLike[str]]


class _Stage(NamedTuple):
    """The data that the episodes on one floor share."""

    name: str
    world: FastWorld
    observer: Observer
    duration_s: float


class Episodes:
    """The episodes on some floors. A pickle holds the floors' names and the present episode's actions.

    Args:
        floors: scenarios, maps or folders of them, as ``sightline evaluate`` takes them.
        robots: the size of the team. If this is None, the scenarios' size is used, and all scenarios must state the
            same size.
        duration_s: the length of an episode. If this is None, each scenario's duration is used, or 90 s if it states
            none.

    Attributes:
        robots: the robots' names, in the order of the rows of observations and actions.

    Raises:
        ScenarioFault: a floor cannot be read or run in the fast world, or the teams differ in size.
    """

    def __init__(self, floors: Floors, robots: int | None, duration_s: float | None) -> None:
        named = [fspath(one) for one in ([floors] if isinstance(floors, str | PathLike) else floors)]
        if not named:
            raise ScenarioFault("floors is empty; name a scenario or a map")
        if duration_s is not None and not 0.0 < duration_s < float("inf"):
            raise ScenarioFault(f"duration_s is {duration_s}; give more than 0 seconds")
        if robots is not None and robots not in range(1, MOST_ROBOTS + 1):
            raise ScenarioFault(f"robots is {robots}; give a number from 1 to {MOST_ROBOTS}")
        self._arguments = named, robots, duration_s

        warm_up(parts=parts_for("points", announces=False))
        size = read_size(AS_STATED if robots is None else str(robots))
        self._stages = []
        for floor in (floor for group in read_floors(named).values() for floor in group):
            lasts_s = duration_s or floor.scenario.duration_s or USUAL_S
            world = prepare_cell(floor, read_walk(AS_STATED), STILL, size, lasts_s, world="fast").fast_world
            self._stages.append(_Stage(floor.name, world, Observer(world.site), lasts_s))
            if left_out := [what for what in list_left_out(floor.scenario) if what != ADVICE]:
                warnings.warn(f"{floor.name}: the fast world leaves out {', '.join(left_out)}", stacklevel=3)

        self.robots = self._stages[0].world.robots
        if other := next((one for one in self._stages if one.world.robots != self.robots), None):
            raise ScenarioFault(
                f"{self._stages[0].name} has {len(self.robots)} robots and {other.name} has {len(other.world.robots)}; "
                "give the argument robots, because all floors need the same number"
            )
        self.begin(0, 0)

    def __reduce__(self) -> tuple[Any, ...]:
        return Episodes, self._arguments, (self._begun, self._actions)

    def __setstate__(self, state: tuple[tuple[int, int], list[Floats]]) -> None:
        """Play the episode again. Equal seeds and actions give equal episodes."""
        begun, all_actions = state
        self.begin(*begun)
        for actions in all_actions:
            self.step(actions)

    def draw(self, chance: np.random.Generator, options: dict[str, Any] | None) -> Float32s:
        """Begin an episode, and return the observations.

        ``options["floor"]`` names the floor. Without it, a floor is drawn at random. With ``options["seed"]``, the
        person walks as in the whole simulation with that seed.

        Raises:
            ScenarioFault: there is no such floor.
        """
        names = [stage.name for stage in self._stages]
        chosen = {"floor": names[chance.integers(len(names))], "seed": chance.integers(2**53), **(options or {})}
        if chosen["floor"] not in names:
            raise ScenarioFault(f"the floor '{chosen['floor']}' is unknown; choose among {', '.join(names)}")
        return self.begin(names.index(chosen["floor"]), int(chosen["seed"]))

    def begin(self, floor: int, seed: int) -> Float32s:
        """Begin an episode on the floor of this number. Returns the observations (k, 91)."""
        self._begun = floor, seed
        self._actions: list[Floats] = []
        self._stage = self._stages[floor]
        self.mission = FastMission(self._stage.world, seed)
        return self._observe()

    def step(self, actions: ArrayLike) -> Float32s:
        """Advance by one planning period with the actions (k, 2). Returns the observations (k, 91).

        Raises:
            ValueError: the actions have another shape, or are not finite.
        """
        taken = np.array(actions, dtype=np.float64)
        self.mission.step(self._stage.observer.find_goals(self._situation, taken))
        self._actions.append(taken)
        return self._observe()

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
        has_route = mission.connections.has_route[1 : 1 + len(self.robots)]
        return {
            "contact": mission.has_contact,
            "person_seen": mission.is_seen,
            "robots_joined": sum(has_route) / len(has_route),
            "driven_m": mission.driven_m,
            "time_s": mission.time_s,
            "floor": self._stage.name,
        }

    def _observe(self) -> Float32s:
        self._situation = self.mission.situate()
        return self._stage.observer.observe(self._situation)
