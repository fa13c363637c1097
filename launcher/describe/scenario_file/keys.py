"""Finds a team's credentials before it starts. A team that other machines could reach is refused without them."""

from __future__ import annotations

import shlex
import time
from pathlib import Path

from msgspec import structs

from agents.mission import Mission
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from protocol.credentials.holders import LAUNCHER, KeyFault, Office, is_exposed, why_unprotected


def offices_of(scenario: Scenario) -> dict[str, Office]:
    """Map each peer of a scenario to its office: the role that its certificate has to name."""
    return {name: "router" if name in scenario.routers else "peer" for name in scenario.processes}


def driver_offices_of(scenario: Scenario) -> dict[str, Office]:
    """Map the driver of each agent that is a real robot to its office. In a crew, the name does not show the office."""
    return {f"{name}_driver": "driver" for name, one in scenario.persons.items() if one.pose_driver is not None}


def make_lacking_keys(file: Path, scenario: Scenario) -> list[str]:
    """Make credentials for the launcher and each peer, unless they have had credentials before. Return their names.

    In an empty folder, a certificate authority is made first. Nothing is made if the scenario names no folder, or if
    the authority's key is kept elsewhere. A revoked or expired certificate is not replaced.

    Raises:
        KeyFault: the folder cannot be written.
    """
    if not scenario.network.keys:
        return []
    from protocol.credentials.certificates import AUTHORITY
    from protocol.credentials.key_folder import KeyFolder  # the library takes a while to load

    folder = KeyFolder(file.parent / scenario.network.keys)
    offices = offices_of(scenario)
    if not any(folder.path.glob("*.crt")) and not any(folder.path.glob("*.key")):
        folder.create()
    if not (folder.path / f"{AUTHORITY}.key").exists():
        return []
    known = {*folder.names(), *folder.revoked()}
    lacking = [name for name in (*offices, LAUNCHER) if name not in known]
    for name in lacking:
        folder.add(name, office=offices.get(name))
    return lacking


def key_folder(file: Path, scenario: Scenario) -> str:
    """Return the folder of the credentials that a scenario names, or "". Call this before any slow work.

    Args:
        file: the scenario's file.
        scenario: its content.

    Raises:
        ScenarioFault: a peer or the launcher has no valid key.
    """
    if not scenario.network.keys:
        return ""
    from protocol.credentials.key_folder import KeyFolder  # the library takes a while to load

    folder = KeyFolder((file.parent / scenario.network.keys).absolute())
    quoted = shlex.quote(str(file))
    if not folder.names():
        raise ScenarioFault(
            f"{file}: network.keys: {folder.path} has no credentials yet; `sightline keys init {quoted}` makes them"
        )
    try:
        for name, office in offices_of(scenario).items():
            if folder.office(name) != office:  # otherwise `prepare` could put an operator's key on a router
                whom = f"the router {name}" if office == "router" else f"the peer of {name}"
                remedy = f"`sightline keys add {name} {quoted}` makes it"
                raise KeyFault(f"{folder.path} has no key for {whom}", remedy)
            folder.credential(name, time.time())
        folder.credential(LAUNCHER, time.time())
    except KeyFault as fault:
        raise ScenarioFault(f"{file}: network.keys: {fault}") from fault
    return str(folder.path)


def with_keys(file: Path, scenario: Scenario, mission: Mission) -> Mission:
    """Return the mission with the folder of the credentials, if the scenario names such a folder.

    Args:
        file: the scenario's file.
        scenario: its content.
        mission: the mission, with the endpoints that are known so far.

    Raises:
        ScenarioFault: a peer or the launcher has no valid key. Also raised if a team with keys has a link that would
            not be encrypted, or if other machines can reach an endpoint of a team without keys.
    """
    folder = key_folder(file, scenario)
    if folder:
        _check_protected(file, mission)
    else:
        _check_hidden(file, mission)
    return structs.replace(mission, keys=folder)


def _check_protected(file: Path, mission: Mission) -> None:
    """Refuse a zenoh driver whose link the team's keys would not protect. Peers need no check, as they use tcp."""
    from agents.hardware.loading import BUILT_IN  # it imports numba, for which `sightline keys` should not wait

    for peer, choice in mission.drivers.items():
        listen = str(choice.options.get("listen", ""))
        if not listen or choice.driver not in ("zenoh", BUILT_IN["zenoh"]):
            continue
        if why := why_unprotected(listen):
            raise ScenarioFault(f"{file}: options.listen of {peer}: {why}")
        if is_exposed(listen) and choice.options.get("keys") == "":
            raise ScenarioFault(
                f"{file}: options.keys of {peer} is empty, so anybody who reaches {listen} could send poses in its "
                "name; leave that option out"
            )


def _check_hidden(file: Path, mission: Mission) -> None:
    """Refuse endpoints of peers and drivers that other machines can reach."""
    listens = [str(choice.options.get("listen", "")) for choice in mission.drivers.values()]
    exposed = next((endpoint for endpoint in (*mission.endpoints, *listens) if is_exposed(endpoint)), "")
    if exposed:
        raise ScenarioFault(
            f"{file}: {exposed} can be reached from other machines, and the team has no credentials, "
            "so anybody could steer it; "
            f'make some with `sightline keys init {shlex.quote(str(file))}`, and add keys = "keys" to [network]'
        )
