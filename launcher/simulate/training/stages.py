"""Prepares floors for training. All episodes on a floor share its tables, and so do all copies of an environment."""

from __future__ import annotations

import pickle
import warnings
from collections.abc import Sequence
from dataclasses import replace
from os import PathLike, fspath
from typing import Any, Final, TypeAlias
from uuid import UUID, uuid4
from weakref import WeakValueDictionary

from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.kernels import parts_for, warm_up
from launcher.simulate.evaluation.axes import AS_STATED, STILL, TeamSize, read_size, read_walk
from launcher.simulate.evaluation.floors import Floor, read_floors
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.settings import USUAL_S
from launcher.simulate.fast_world.limits import ADVICE, describe_error, list_left_out

Floors: TypeAlias = str | PathLike[str] | Sequence[str | PathLike[str]]

_prepared: Final[WeakValueDictionary[UUID, Stage]] = WeakValueDictionary()
"""The stages that are in use in this process, by their keys."""


class Stage:
    """A floor that is prepared for episodes. It never changes, so a copy in the same process is the same object.

    A pickle holds the scenario and the map, from which another process builds the tables once.

    Args:
        floor: the scenario and its map.
        size: the size of the team.
        duration_s: the length of an episode.
        key: identifies the stage in all processes.

    Raises:
        ScenarioFault: the floor cannot be run in the fast world.
    """

    def __init__(self, floor: Floor, size: TeamSize, duration_s: float, key: UUID) -> None:
        warm_up(parts=parts_for("points", announces=False))
        self.name = floor.name
        self.duration_s = duration_s
        self.world = prepare_cell(floor, read_walk(AS_STATED), STILL, size, duration_s, world="fast").fast_world

        # A scenario may name further files, such as a track. A copy has to find them from any working folder.
        file = floor.file.absolute()
        self._arguments = replace(floor, file=file, ground=Ground(file, floor.ground.environment)), size, duration_s
        self._key = key
        _prepared[key] = self

    def __deepcopy__(self, memo: object) -> Stage:
        return self

    def __reduce__(self) -> tuple[Any, ...]:
        # The caller's protocol may make the map's arrays writable, and all kernels would be compiled again for those.
        return _find_stage, (self._key, pickle.dumps(self._arguments, protocol=5))


def prepare_stages(floors: Floors, robots: int | None, duration_s: float | None) -> list[Stage]:
    """Read and prepare some floors. The arguments are those of :class:`~launcher.simulate.training.TeamEnv`.

    Raises:
        ScenarioFault: a floor cannot be read or run in the fast world, or the teams differ in size.
    """
    named = [fspath(one) for one in ([floors] if isinstance(floors, str | PathLike) else floors)]
    if not named:
        raise ScenarioFault("floors is empty; name a scenario or a map")
    if duration_s is not None and not 0.0 < duration_s < float("inf"):
        raise ScenarioFault(f"duration_s is {duration_s}; give more than 0 seconds")
    if robots is not None and robots not in range(1, MOST_ROBOTS + 1):
        raise ScenarioFault(f"robots is {robots}; give a number from 1 to {MOST_ROBOTS}")

    size = read_size(AS_STATED if robots is None else str(robots))
    stages = []
    for floor in _name_apart([floor for group in read_floors(named).values() for floor in group]):
        stages.append(Stage(floor, size, duration_s or floor.scenario.duration_s or USUAL_S, uuid4()))
        if left_out := [what for what in list_left_out(floor.scenario) if what != ADVICE]:
            warnings.warn(f"{floor.name}: the fast world leaves out {', '.join(left_out)}", stacklevel=3)
        if error := describe_error(floor.scenario):
            warnings.warn(error, stacklevel=3)

    first = stages[0]
    if other := next((one for one in stages if one.world.robots != first.world.robots), None):
        raise ScenarioFault(
            f"{first.name} has {len(first.world.robots)} robots and {other.name} has {len(other.world.robots)}; "
            "give the argument robots, because all floors need the same number"
        )
    return stages


def _name_apart(floors: Sequence[Floor]) -> list[Floor]:
    """Call floors by their paths if they share a name."""
    shared = {one.name for one in floors for other in floors if one.name == other.name and one.named != other.named}
    return [replace(floor, name=floor.named) if floor.name in shared else floor for floor in floors]


def _find_stage(key: UUID, pickled_arguments: bytes) -> Stage:
    """The stage of a pickle. It is prepared only if this process does not have it yet."""
    if stage := _prepared.get(key):
        return stage

    floor, size, duration_s = pickle.loads(pickled_arguments)
    return Stage(floor, size, duration_s, key)
