"""``prepare`` and ``join`` spread a team over several hosts."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from launcher.commands.device import CertificateFile, KeyFile
from launcher.commands.options import ScenarioName
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.terminal import busy, out, plainly, tell, warn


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
        from launcher.run.hosts.equipping import equip_hosts
        from launcher.run.hosts.places import check_guessed_address
        from launcher.run.live.admission import check_network_table, on_network

        check_real_time(read[0], f"{file}: ")
        if made := make_lacking_keys(file, read[0]):
            tell(f"{file.parent / network.keys} has new credentials for {', '.join(made)}. Keep authority.key secret.")

        check_network_table(file, read[0])
        with busy("Checking ..."):
            preparation = check(file, tell, read)
        for warning in (*preparation.warnings, *warn_of_doors(preparation)):
            warn(warning, out)

        mission = on_network(file, preparation)
        if not network.address:
            check_guessed_address(mission)
        for router in sorted(mission.router_traits.keys() - network.hosts.keys()):
            text = f"the router {router} will run on this machine, where it adds no reach; add it to network.hosts"
            tell(f"Warning: {text}", style="yellow")
        equip_hosts(folder, file, mission, preparation, tell)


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
