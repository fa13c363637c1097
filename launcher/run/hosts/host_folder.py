"""The folder that a host needs to take part: mission, map and the drivers of its robots. It can be copied anywhere."""

from __future__ import annotations

import dataclasses
import hashlib
import os
import shutil
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Final

import msgspec

from agents.hardware.loading import BUILT_IN, load
from agents.mission import RULES, Mission, read_mission, write_mission
from agents.peer.floor_files import save_floors
from agents.peer.sensor_loading import BUILT_IN as BUILT_IN_SENSORS
from agents.peer.sensor_loading import load_sensor
from agents.simulated.scenery import NO_SCENERY, Scenery
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.driver_files import driver_files, installed_package
from launcher.run.hosts.places import are_routers, elsewhere, hosts_of
from protocol.credentials.holders import KeyFault
from protocol.credentials.key_folder import KeyFolder

if TYPE_CHECKING:
    from planning.environment import Environment

MISSION: Final = "mission.json"
SCENARIO: Final = "scenario.toml"
BARE_MAP: Final = "bare_map.json"
"""File with the bytes of the map that go into the digest. A router uses them unparsed, as parsing needs kernels."""
DRIVERS: Final = "drivers"
KEYS: Final = "keys"


def write_host_folders(
    folder: Path,
    scenario: Path,
    mission: Mission,
    environment: Environment,
    true_floor: Environment | None = None,
    scenery: Scenery = NO_SCENERY,
) -> Mapping[str, Sequence[str]]:
    """Write a folder for each host that joins. Other files in these folders are kept.

    Args:
        folder: the parent of the hosts' folders. It is created if necessary.
        scenario: the scenario file.
        mission: the mission, with endpoints on several hosts.
        environment: the map.
        true_floor: the floor of the simulated bodies, if it differs from the map.
        scenery: the obstacles and bystanders on that floor.

    Returns:
        Name of each folder → peers that run there.

    Raises:
        ScenarioFault: the folders cannot be written.
        KeyFault: a peer has no key.
    """
    written = {}
    try:
        for names in hosts_of(mission).values():
            if not names or names[0] not in elsewhere(mission):
                continue

            home = folder / names[0]
            home.mkdir(parents=True, exist_ok=True)
            (home / SCENARIO).write_bytes(scenario.read_bytes())
            save_floors(home, mission, environment, true_floor, scenery)
            if any(are_routers(mission, [name]) for name in names):
                (home / BARE_MAP).write_bytes(_bare_map(environment))

            own = _take_plug_ins(mission, names, home / DRIVERS)
            if mission.keys:
                KeyFolder(Path(mission.keys)).hand_out(names, home / KEYS)
                own = msgspec.structs.replace(own, keys=str((home / KEYS).absolute()))
            write_mission(home / MISSION, own)
            written[names[0]] = names
    except OSError as problem:
        raise ScenarioFault(
            f"{folder} cannot be written ({problem.strerror}); make room, or name another folder"
        ) from problem
    return written


def packages_to_install(mission: Mission, names: Sequence[str]) -> Sequence[str]:
    """Return the installed packages that provide policy, terms, estimator, or these peers' drivers and sensors.

    A host's folder does not contain them.
    """
    choices = [mission.drivers[name] for name in names if name in mission.drivers]
    named = [(choice.folder, choice.driver) for choice in choices if choice.driver not in BUILT_IN]
    sensors = [choice for name in names for choice in mission.sensors.get(name, {}).values()]
    named += [(choice.folder, choice.driver) for choice in sensors if choice.driver not in BUILT_IN_SENSORS]
    if mission.policy is not None and not are_routers(mission, names):
        named += [(mission.policy.folder, plug_in) for plug_in in mission.policy.users_classes]
    if mission.estimator is not None and ":" in mission.estimator.estimator and not are_routers(mission, names):
        named.append((mission.estimator.folder, mission.estimator.estimator))
    return sorted({installed_package(Path(folder), plug_in.partition(":")[0]) for folder, plug_in in named} - {""})


def is_host_folder(name: str) -> bool:
    """Whether a name that the user has typed is a folder that was written for a host."""
    return all(os.path.isfile(Path(name, file)) for file in (MISSION, SCENARIO))  # noqa: PTH113 - it raises nothing


def find_host_folder(folder: Path, peer: str) -> Path:
    """The folder that was written for the host of a peer: this one, or the one below it that has the peer's name.

    Raises:
        ScenarioFault: there is none.
    """
    for place in (folder / peer, folder):
        if (place / MISSION).is_file():
            return place
    raise ScenarioFault(
        f"{folder} holds no {MISSION}: name the folder that `sightline prepare` has written for the host of {peer}"
    )


def read_host_folder(folder: Path) -> Mission:
    """The mission of a host's folder.

    Raises:
        ScenarioFault: the mission file is damaged, or comes from another version of Sightline.
    """
    try:
        return read_mission(folder / MISSION)
    except (OSError, msgspec.DecodeError) as problem:
        raise ScenarioFault(
            f"{folder / MISSION} is not a mission of this version ({problem}): install the same version on all "
            "hosts, and run `sightline prepare` again"
        ) from problem


def check_keys(mission: Mission, names: Sequence[str]) -> None:
    """Raise ScenarioFault if these peers' credentials are missing or invalid. This host cannot issue new ones."""
    if not mission.keys:
        return
    folder = KeyFolder(Path(mission.keys))
    for name in names:
        if (known := folder.names()) and name not in known:
            raise ScenarioFault(
                f"{folder.path.parent} was prepared for {' and '.join(known)}, and has no key of {name}: name the "
                f"folder that `sightline prepare` has written for the host of {name}"
            )
        try:
            folder.credential(name, time.time())
        except KeyFault as problem:
            raise ScenarioFault(
                f"{problem.fault}; on the main host, check `sightline keys list`, run `sightline prepare` "
                "again, and copy the new folder to this host"
            ) from problem


def digest_mission(mission: Mission, environment: Environment) -> str:
    """Return the digest of all that the hosts must agree on: the map, and the mission without its per-run values."""
    return _digest(mission, _bare_map(environment))


def digest_router_folder(mission: Mission, folder: Path) -> str:
    """Compute :func:`digest_mission` on a router's host. Raises ScenarioFault if the folder lacks the map."""
    try:
        return _digest(mission, (folder / BARE_MAP).read_bytes())
    except OSError as problem:
        raise ScenarioFault(
            f"{folder / BARE_MAP} cannot be read ({problem.strerror}): copy the whole folder that `sightline prepare` "
            "has written for this router"
        ) from problem


def _digest(mission: Mission, bare_map: bytes) -> str:
    mission = mission.with_plug_ins(lambda choice: msgspec.structs.replace(choice, folder=""))
    radio = dataclasses.replace(mission.radio)  # without a copy, msgspec omits the fields that the file lacked
    common = msgspec.structs.replace(mission, epoch_unix_s=0.0, duration_s=None, radio=radio, keys="", rules=RULES)
    common = msgspec.json.decode(msgspec.json.encode(common), type=Mission)  # as if it were read from a file
    return hashlib.blake2b(msgspec.json.encode(common) + bare_map, digest_size=16).hexdigest()


def _bare_map(environment: Environment) -> bytes:
    with TemporaryDirectory(prefix="sightline-") as place:
        environment.with_plan(None).save(Path(place) / "map.json")  # only the console uses the picture
        return (Path(place) / "map.json").read_bytes()


def _take_plug_ins(mission: Mission, names: Sequence[str], folder: Path) -> Mission:
    """Copy the plug-ins that lie beside the scenario: the policy, the estimator, and these peers' drivers and sensors.

    Returns:
        The mission that refers to the copies.
    """
    from agents.estimators.loading import check_estimator  # a router's host loads neither estimator nor planner
    from agents.policies.loading import check_policy

    shutil.rmtree(folder, ignore_errors=True)
    here = str(folder.absolute())
    policy = mission.policy
    for robot, choice in mission.drivers.items():
        if robot in names:
            load(choice, ())  # imports all that it needs
            _copy_imported(Path(choice.folder), folder)
    for sensor in (one for name in names for one in mission.sensors.get(name, {}).values()):
        load_sensor(sensor)
        _copy_imported(Path(sensor.folder), folder)
    if policy is not None:
        check_policy(policy)
        _copy_imported(Path(policy.folder), folder)
    if mission.estimator is not None:
        check_estimator(mission.estimator)
        _copy_imported(Path(mission.estimator.folder), folder)
    return mission.with_plug_ins(lambda choice: msgspec.structs.replace(choice, folder=here))


def _copy_imported(scenario: Path, folder: Path) -> None:
    """Copy the modules and packages that lie beside a scenario and have been imported so far."""
    for file in driver_files(scenario):
        copy = folder / file.name
        copy.parent.mkdir(exist_ok=True)
        if file.is_dir():
            shutil.copytree(file, copy, dirs_exist_ok=True, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copyfile(file, copy)
