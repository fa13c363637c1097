"""Digests that identify a simulated mission, for reusing a stored outcome and for naming a recording."""

from __future__ import annotations

import sys
import uuid
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec
from msgspec import structs

from agents.core.plug_ins import IMPORT_SEED, Socket, is_users
from agents.core.scenario_modules import is_installed
from launcher.simulate.workers.source_digest import digest_source
from maps.compilation.digest import digest

if TYPE_CHECKING:
    from agents.mission import Mission
    from launcher.describe.scenario_file.preparation import Preparation
    from planning.environment import Environment

ID_DIGITS: Final = 12
"""The length of the digest in the id of a recording."""

_digest_source: Final = cache(digest_source)


def list_plug_ins(ready: Preparation) -> tuple[str, ...]:
    """The names of a mission's policy, estimator, drivers, sensors and simulator that are no part of Sightline."""
    return tuple(sorted(_find_plug_ins(ready)))


def digest_sources(mission: Mission) -> dict[str, str]:
    """Return :func:`digest_class` of a mission's policy and estimator, by their names, if they are the user's."""
    return {named: digest_class(named, folder) for named, folder in _find_methods(mission).items() if is_users(named)}


def digest_class(named: str, folder: str) -> str:
    """Return a digest of the files that define a user's class, and those of its parents that are not installed."""
    made = Socket({}, "").load(named, folder, (), IMPORT_SEED)
    own, *parents = (getattr(sys.modules.get(one.__module__), "__file__", None) for one in made.__mro__)
    files = [own, *(file for file in parents if file and not is_installed(file))]
    return digest(*(Path(file).read_bytes() for file in files if file and Path(file).is_file()))


def digest_mission(ready: Preparation, mission: Mission, *more: object) -> str:
    """Return a digest of a mission, the floors of ``ready``, Sightline's source, and further values for JSON.

    The code of the user's plug-ins is not part of the digest. Neither is the folder of a policy or an estimator.
    """
    if mission.policy is not None:
        mission = structs.replace(mission, policy=structs.replace(mission.policy, folder=""))
    if mission.estimator is not None:
        mission = structs.replace(mission, estimator=structs.replace(mission.estimator, folder=""))

    staged = msgspec.json.encode((mission, ready.casting.scenery, ready.scenario.faults, more))
    return digest(staged, *_describe_map(ready.environment), *_describe_map(ready.true_floor), _digest_source())


def name_recording(ready: Preparation, mission: Mission, seed: int, duration_s: float | None, *more: object) -> str:
    """Return the id of a simulated mission's recording. Rerun treats all files with one id as one recording.

    Args:
        ready: has the floors and the scenario's faults.
        mission: the mission as it runs, except for the next two arguments.
        seed: replaces the mission's seed.
        duration_s: replaces the mission's duration, if given.
        more: any other values that affect the mission.
    """
    mission = structs.replace(mission, seed=seed, duration_s=duration_s or mission.duration_s)
    own_code = (content for one in sorted(_find_plug_ins(ready).items()) for content in _read_plug_in(*one))
    return f"{mission.team}-{seed}-{digest(digest_mission(ready, mission, *more), *own_code)[:ID_DIGITS]}"


def _find_plug_ins(ready: Preparation) -> dict[str, str]:
    """Map the name of each of the user's classes to the folder from which the class is imported."""
    mission = ready.mission
    sensors = (choice for own in mission.sensors.values() for choice in own.values())
    folders = {choice.driver: choice.folder for choice in (*mission.drivers.values(), *sensors)}
    folders |= _find_methods(mission)
    if (simulator := ready.casting.scenery.simulator) is not None:
        folders[simulator.simulator] = simulator.folder
    return {named: folder for named, folder in folders.items() if is_users(named)}


def _find_methods(mission: Mission) -> dict[str, str]:
    """As :func:`_find_plug_ins`, for the policy, the terms and the estimator that a mission names."""
    folders: dict[str, str] = {}
    if mission.policy is not None:
        folders |= dict.fromkeys(mission.policy.users_classes, mission.policy.folder)
    if mission.estimator is not None:
        folders[mission.estimator.estimator] = mission.estimator.folder
    return folders


def _read_plug_in(named: str, folder: str) -> Iterator[bytes]:
    """Read all files of a plug-in's package.

    If the plug-in is a single module, read all modules in its folder, because the plug-in may import them.
    """
    Socket({}, "").load(named, folder, (), IMPORT_SEED)
    place = named.partition(":")[0]
    file = getattr(sys.modules.get(place), "__file__", None)
    if file is None:  # a class from a notebook has no file, and may have changed
        yield uuid.uuid4().bytes
        return

    packages = getattr(sys.modules[place.partition(".")[0]], "__path__", ())
    files = [one for package in packages for one in Path(package).rglob("*")] or Path(file).parent.glob("*.py")
    yield from (one.read_bytes() for one in sorted(files) if one.is_file() and "__pycache__" not in one.parts)


def _describe_map(floor: Environment) -> Iterator[bytes]:
    """Yield all of a map that affects a mission: walls, unexplored space, glass and voids, storeys and stairs."""
    yield from (ring.tobytes() for ring in (*floor.rings, *(floor.unwalled or floor).rings))
    yield from (shape.wkb for shape in floor.see_through)
    yield msgspec.json.encode(floor.building)
