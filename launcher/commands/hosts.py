"""``prepare`` and ``join`` spread a team over several hosts."""

from __future__ import annotations

from functools import partial
from ipaddress import ip_address
from pathlib import Path
from typing import Annotated

import typer

from launcher.commands.device import CertificateFile, KeyFile
from launcher.commands.options import ScenarioName
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.terminal import busy, out, plainly, tell


def prepare(
    scenario: ScenarioName,
    folder: Annotated[Path, typer.Argument(help="Where to write a folder for each host.")],
) -> None:
    """Write a folder for each other host of a scenario. Copy it to that host, and run `sightline join` there."""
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
        from launcher.describe.scenario_file.preparation import prepare as check
        from launcher.run.hosts.host_folder import packages_to_install, write_host_folders
        from launcher.run.hosts.host_kernels import parts_of_host, take_kernels
        from launcher.run.hosts.services.units import SERVICES, write_services
        from launcher.run.live.admission import check_network_table, on_network

        check_real_time(read[0], f"{file}: ")
        check_network_table(file, read[0])
        with busy("Checking ..."):
            preparation = check(file, tell, read)
        for warning in (*preparation.warnings, *warn_of_doors(preparation)):
            tell(f"Warning: {warning}", style="yellow")
        mission = on_network(file, preparation)
        for router in sorted(mission.router_traits.keys() - network.hosts.keys()):
            text = f"the router {router} will run on this machine, where it adds no reach; add it to network.hosts"
            tell(f"Warning: {text}", style="yellow")
        kinds: set[str] = set()
        for name, peers in write_host_folders(
            folder, file, mission, preparation.environment, preparation.casting.true_floor, preparation.casting.scenery
        ).items():
            kinds.update(take_kernels(folder / name, parts_of_host(mission, preparation.environment, peers)))
            install = " and ".join(packages_to_install(mission, peers))
            address = network.hosts[peers[0]]
            todo = f"copy it to {address}, "
            todo += f"install {install} there as it is here, " if install else ""
            tell(f"{folder / name}: {todo}and run there: sightline join {name} {' '.join(peers)}")
            services = ", ".join(write_services(folder / name, preparation, peers))
            tell(f"  To start {services} at each boot, run there instead: sh {name}/{SERVICES}/install.sh")
            if network.kind == "ad-hoc" and ip_address(address).version == 4:
                tell(f"  To join the Wi-Fi mesh, run there: sh {name}/{SERVICES}/mesh.sh ADAPTER {address}")
        if kinds:
            tell(f"The folders hold kernels for {' and '.join(sorted(kinds))}. A host of another kind compiles once.")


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
