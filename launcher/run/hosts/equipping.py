"""Writes all that ``sightline prepare`` hands out: each host's mission, kernels, services and scripts."""

from __future__ import annotations

import shlex
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from launcher.run.hosts.host_folder import packages_to_install, write_host_folders
from launcher.run.hosts.host_kernels import parts_of_host, take_kernels
from launcher.run.hosts.places import address_of, are_routers
from launcher.run.hosts.services.scripts import SERVICES, START, write_main_scripts, write_scripts
from launcher.run.hosts.services.units import advise_on_nav2, write_services

if TYPE_CHECKING:
    from agents.mission import Mission
    from launcher.describe.scenario_file.preparation import Preparation


def equip_hosts(
    folder: Path, file: Path, mission: Mission, preparation: Preparation, tell: Callable[[str], None]
) -> None:
    """Write the folders of all hosts, and say what to do with each.

    Args:
        folder: the parent of the hosts' folders.
        file: the scenario file.
        mission: the mission, with endpoints on several hosts.
        preparation: the prepared scenario.
        tell: receives each line for the user.

    Raises:
        ScenarioFault: a host's mission or services cannot be written.
        KeyFault: a peer has no key.
        OSError: a host's kernels or scripts cannot be written.
    """
    floor = preparation.environment
    casting = preparation.casting
    kinds: set[str] = set()
    robots_here = {robot.name for robot in mission.robots}
    for name, peers in write_host_folders(folder, file, mission, floor, casting.true_floor, casting.scenery).items():
        kinds.update(take_kernels(folder / name, parts_of_host(mission, floor, peers)))
        robots_here -= set(peers)
        services = write_services(folder / name, preparation, peers)
        steps = write_scripts(folder / name, mission, peers)
        install = " and ".join(packages_to_install(mission, peers))

        todo = f"copy it to {address_of(mission.entry(name).endpoint)[0]}, "
        todo += f"install {install} there as it is here, " if install else ""
        tell(f"{folder / name}: {todo}and run there: sh {name}/{START}")
        tell(f"  That {steps}: sightline join {name} {' '.join(peers)}")
        tell(f"  To start {', '.join(services)} at each boot, run there: sh {name}/{SERVICES}/install.sh")
        for advice in advise_on_nav2(preparation, peers, services):
            tell(f"  {advice}")
        if are_routers(mission, peers):
            tell(f"  To install only what a router needs, run there first: sh {name}/{SERVICES}/software.sh SOURCE")
    for advice in advise_on_nav2(preparation, robots_here):
        tell(advice)
    if kinds:
        tell(f"The folders hold kernels for {' and '.join(sorted(kinds))}. A host of another kind compiles once.")

    script = write_main_scripts(folder, mission, file)
    run = f"sightline run {shlex.quote(str(file))} --console"
    base, main = (address_of(place)[0] for place in (mission.entry("base").endpoint, mission.meeting))
    tell(f"The base station's address is {base}" + (", on this machine." if base == main else f", and yours {main}."))
    tell(f"Run here: sh {shlex.quote(str(script))}" if script else f"Run here: {run}")
    if script:
        tell(f"  That joins the mesh, and calls: {run}")
