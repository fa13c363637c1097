"""``prepare`` and ``join`` spread a team over several hosts."""

from __future__ import annotations

import shlex
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from launcher.commands.device import CertificateFile, KeyFile
from launcher.commands.options import ScenarioName
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.terminal import busy, out, plainly, tell

if TYPE_CHECKING:
    from agents.mission import Mission
    from launcher.describe.scenario_file.preparation import Preparation


def prepare(
    scenario: ScenarioName,
    folder: Annotated[Path, typer.Argument(help="Where to write a folder for each host.")],
) -> None:
    """Make the team's credentials, and write a folder for each host. Copy it to that host, and start it there."""
    with plainly():
        from launcher.describe.scenario_file.ground import read_with_map
        from launcher.describe.starter.first_scenario import is_bare_map

        if is_bare_map(scenario):
            raise ScenarioFault(
                f"{scenario} is a map, which names no hosts; make a scenario of it with `sightline new`"
            )
        file = find_scenario(scenario)
        with busy("Checking ..."):
            read = read_with_map(file)
        network = read[0].network
        if not network.hosts:
            raise ScenarioFault(
                f'{file} names no other host: add them as [network.hosts], like robot1 = "10.0.0.11" '
                "(docs/reference/hosts.md)"
            )
        from launcher.describe.scenario_file.drivers import check_real_time
        from launcher.describe.scenario_file.fleet_reach import warn_of_doors
        from launcher.describe.scenario_file.keys import make_lacking_keys
        from launcher.describe.scenario_file.preparation import prepare as check
        from launcher.run.hosts.places import check_guessed_address
        from launcher.run.live.admission import check_network_table, on_network

        check_real_time(read[0], f"{file}: ")
        if made := make_lacking_keys(file, read[0]):
            tell(f"{file.parent / network.keys} has new credentials for {', '.join(made)}. Keep authority.key secret.")
        check_network_table(file, read[0])
        with busy("Checking ..."):
            preparation = check(file, tell, read)
        for warning in (*preparation.warnings, *warn_of_doors(preparation)):
            tell(f"Warning: {warning}", style="yellow")
        mission = on_network(file, preparation)
        if not network.address:
            check_guessed_address(mission)
        for router in sorted(mission.router_traits.keys() - network.hosts.keys()):
            text = f"the router {router} will run on this machine, where it adds no reach; add it to network.hosts"
            tell(f"Warning: {text}", style="yellow")
        _write_folders(folder, file, mission, preparation)


def _write_folders(folder: Path, file: Path, mission: Mission, preparation: Preparation) -> None:
    """Write the folders of all hosts, and say what to do with each."""
    from launcher.run.hosts.host_folder import packages_to_install, write_host_folders
    from launcher.run.hosts.host_kernels import parts_of_host, take_kernels
    from launcher.run.hosts.places import address_of, are_routers
    from launcher.run.hosts.services.scripts import SERVICES, START, write_main_scripts, write_scripts
    from launcher.run.hosts.services.units import write_services

    floor, casting = preparation.environment, preparation.casting
    kinds: set[str] = set()
    for name, peers in write_host_folders(folder, file, mission, floor, casting.true_floor, casting.scenery).items():
        kinds.update(take_kernels(folder / name, parts_of_host(mission, floor, peers)))
        services = ", ".join(write_services(folder / name, preparation, peers))
        steps = write_scripts(folder / name, mission, peers)
        install = " and ".join(packages_to_install(mission, peers))
        todo = f"copy it to {address_of(mission.entry(name).endpoint)[0]}, "
        todo += f"install {install} there as it is here, " if install else ""
        tell(f"{folder / name}: {todo}and run there: sh {name}/{START}")
        tell(f"  That {steps}: sightline join {name} {' '.join(peers)}")
        tell(f"  To start {services} at each boot, run there: sh {name}/{SERVICES}/install.sh")
        if are_routers(mission, peers):
            tell(f"  To install only what a router needs, run there first: sh {name}/{SERVICES}/software.sh CLONE")
    if kinds:
        tell(f"The folders hold kernels for {' and '.join(sorted(kinds))}. A host of another kind compiles once.")
    script, run = write_main_scripts(folder, mission, file), f"sightline run {shlex.quote(str(file))} --console"
    base, main = (address_of(place)[0] for place in (mission.entry("base").endpoint, mission.meeting))
    tell(f"The base station's address is {base}" + (", on this machine." if base == main else f", and yours {main}."))
    tell(f"Run here: sh {shlex.quote(str(script))}" if script else f"Run here: {run}")
    if script:
        tell(f"  That joins the mesh, and calls: {run}")


def join(
    folder: Annotated[Path, typer.Argument(help="The folder that `sightline prepare` has written for this host.")],
    peers: Annotated[list[str], typer.Argument(metavar="PEER...", help="Names of the peers that run here.")],
    certificate: CertificateFile = None,
    key: KeyFile = None,
) -> None:
    """Run some peers of a team on this host. Waits for `sightline run` on the main host, and ends with that run."""
    with plainly():
        from launcher.run.live.join import join_team
        from launcher.watch.device.beside import serve_device
        from launcher.watch.device.phone_door import read_certificate

        beside = partial(serve_device, certificate=read_certificate(certificate, key))
        raise typer.Exit(join_team(folder, tuple(dict.fromkeys(peers)), out, beside))
