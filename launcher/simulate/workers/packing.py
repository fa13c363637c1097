"""Packs the object that jobs share into bytes that any machine can use, and unpacks these bytes."""

from __future__ import annotations

import io
import pickle
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from agents.core.plug_ins import DriverChoice, EstimatorChoice, PolicyChoice, is_users
from agents.mission import Mission
from agents.peer.composition import Casting
from agents.simulated.scenery import Scenery, SimulatorChoice
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.preparation import kernel_parts
from launcher.kernels import warm_up
from launcher.run.hosts.driver_files import read_driver_files
from planning.environment import Environment


class Packed(NamedTuple):
    """An object with its maps, and the user's modules that its missions import."""

    pickled: bytes
    files: tuple[tuple[str, bytes], ...]
    """Each module's path within a folder of modules, and its content."""
    has_plug_ins: bool
    """Whether the object names any code of the user's."""
    kernel_parts: tuple[str, ...]
    """The parts of :mod:`launcher.kernels` that the object's missions need."""


class Packer:
    """Packs objects without the tables that were built from their maps. The last few results are cached.

    Args:
        sends_modules: whether to pack the user's modules too. Another machine needs them.
    """

    def __init__(self, *, sends_modules: bool) -> None:
        self._sends_modules = sends_modules
        self._packs: dict[int, tuple[object, Packed]] = {}

    def pack(self, shared: object) -> Packed:
        """Pack an object. Raises OSError if a module cannot be read."""
        if id(shared) not in self._packs:
            pickler = _Pickler(buffer := io.BytesIO())
            pickler.dump(shared)

            folders = sorted(pickler.folders) if self._sends_modules else []
            files = {name: content for folder in folders for name, content in read_driver_files(folder)}
            packed = Packed(buffer.getvalue(), tuple(files.items()), pickler.has_plug_ins, pickler.kernel_parts)
            self._packs = dict([*self._packs.items()][-2:]) | {id(shared): (shared, packed)}
        return self._packs[id(shared)][1]


def unpack(packed: Packed, folder: Path) -> Any:
    """Return the packed object. Its modules are written to ``folder``, which has to be on the Python path."""
    for name, content in packed.files:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    sys.path_importer_cache.pop(str(folder), None)
    return pickle.loads(packed.pickled)


class _Pickler(pickle.Pickler):
    def __init__(self, file: io.BytesIO) -> None:
        # Older pickle protocols make read-only arrays writable. Each worker would then compile its kernels again, for
        # writable arrays.
        super().__init__(file, protocol=5)
        self.folders: set[Path] = set()
        self.has_plug_ins = False
        self.kernel_parts: tuple[str, ...] = ()

    def reducer_override(self, one: Any) -> Any:
        self.has_plug_ins |= any(map(is_users, _name_classes(one)))
        if isinstance(one, Ground):
            return Ground, (one.file, one.environment)
        if isinstance(one, Casting):
            self.folders.update(_folders_of(one.mission, one.scenery))
            self.kernel_parts = tuple(kernel_parts(one.mission, one.environment))
            true_floor = None if one.true_floor is one.environment else one.true_floor
            return _cast, (one.mission, one.environment, true_floor, one.scenery)
        return NotImplemented


def _name_classes(choice: object) -> tuple[str, ...]:
    """Return the names of the classes that a choice selects, as a scenario writes them; none for any other object."""
    match choice:
        case PolicyChoice(policy=named, terms=terms):
            return named, *terms
        case EstimatorChoice(estimator=named) | DriverChoice(driver=named) | SimulatorChoice(simulator=named):
            return (named,)
    return ()


def _folders_of(mission: Mission, scenery: Scenery) -> Iterator[Path]:
    """Yield the folders of the user's modules.

    These are the scenario's folder, and the working directory if a policy, term or estimator was imported from there.
    """
    choices = (*mission.drivers.values(), mission.policy, mission.estimator, scenery.simulator)
    yield from (Path(one.folder) for one in choices if one is not None and one.folder)

    for named in (*_name_classes(mission.policy), *_name_classes(mission.estimator)):
        file = getattr(sys.modules.get(named.partition(":")[0]), "__file__", None)
        if file and Path(file).is_relative_to(Path.cwd()):
            yield Path.cwd()


def _cast(mission: Mission, environment: Environment, true_floor: Environment | None, scenery: Scenery) -> Casting:
    warm_up(parts=kernel_parts(mission, environment))
    return Casting(mission, environment, true_floor=true_floor, scenery=scenery)
