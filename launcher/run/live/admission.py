"""Decides whether a scenario can be run with real processes, and where its peers listen.

``run``, ``check``, ``doctor`` and ``prepare`` all use this module, so they agree.
"""

from __future__ import annotations

import socket
from pathlib import Path

from msgspec import structs

from agents.mission import Mission
from launcher.describe.scenario_file.keys import key_folder, with_keys
from launcher.describe.scenario_file.preparation import Preparation
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.run.hosts.places import spread
from protocol.buses.zenoh_settings import free_endpoints


def check_network_table(file: Path, scenario: Scenario) -> None:
    """Check the ``[network]`` table as far as that is possible before the map is prepared.

    Raises:
        ScenarioFault: credentials are missing or invalid.
    """
    key_folder(file, scenario)


def on_network(file: Path, preparation: Preparation) -> Mission:
    """Return the prepared mission with an endpoint for each peer, and with the folder of its credentials.

    Raises:
        ScenarioFault: a port is taken, a host has no route, or a link would not be protected.
    """
    mission = preparation.mission
    network = preparation.scenario.network
    if network.hosts:
        mission = spread(mission, network)
    else:
        names = (entry.name for entry in mission.processes)
        listens = dict(zip(names, reserve_endpoints(file, preparation), strict=True))
        roster = tuple(structs.replace(entry, endpoint=listens.get(entry.name, "")) for entry in mission.roster)
        mission = structs.replace(mission, roster=roster)
    return with_keys(file, preparation.scenario, mission)


def reserve_endpoints(file: Path, preparation: Preparation) -> list[str]:
    """Choose an endpoint for each peer. Raise ScenarioFault if a port is taken."""
    count = len(preparation.mission.processes)
    base_port = preparation.scenario.network.base_port
    if base_port is None:
        return free_endpoints(count)
    for port in range(base_port, base_port + count):
        with socket.socket() as probe, socket.socket(type=socket.SOCK_DGRAM) as for_frames:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # closed connections do not count
            try:
                probe.bind(("127.0.0.1", port))
                probe.listen()
                for_frames.bind(("127.0.0.1", port))
            except OSError as problem:
                raise ScenarioFault(
                    f"{file}: network.base_port: port {port} on 127.0.0.1 is taken; choose another base_port "
                    f"({count} consecutive ports are used), or leave it out to use free ports"
                ) from problem
    return [f"tcp/127.0.0.1:{port}" for port in range(base_port, base_port + count)]
