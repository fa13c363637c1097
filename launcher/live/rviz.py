"""Shows a running mission in RViz, the viewer of ROS 2: its map, its chain, and where the agent may be."""

from __future__ import annotations

import secrets
import threading
import time
from typing import Final

from agents.mission import Mission
from agents.plug_ins import EXTRAS
from agents.ros2.map_grid import map_grid
from agents.ros2.mission_markers import MissionMarkers
from agents.ros2.transport import NoRosDomain, open_node
from agents.team_identity import identity_of
from launcher.scenario_file.scenario import ScenarioFault
from launcher.terminal import tell
from planning.environment import Environment
from protocol.buses.bus import Received
from protocol.buses.inbox import Inbox
from protocol.buses.zenoh_bus import ZenohBus
from protocol.credentials.holders import LAUNCHER
from protocol.messages import MalformedMessage, decode

MAP: Final = "/sightline/map"
MARKERS: Final = "/sightline/markers"

DRAWS_S: Final = 0.2
"""Time between two pictures."""

KINDS: Final = ("state", "intent", "estimate", "chain")


def show_in_rviz(
    mission: Mission,
    environment: Environment,
    domain: int | None,
    interface: str,
    frame: str,
    ended: threading.Event,
    zenoh_router: str = "",
) -> None:
    """Say on ROS topics how the mission stands, until it is enough.

    Args:
        mission: the mission. It need not run yet.
        environment: its map.
        domain: ``ROS_DOMAIN_ID`` of RViz; None: this process's own, or 0.
        interface: address of the network interface to RViz.
        frame: name of the map's frame.
        ended: set when it is enough.
        zenoh_router: endpoint of the router if RViz uses rmw_zenoh; empty: it uses DDS.

    Raises:
        ScenarioFault: there is no such interface or router, or DDS is not installed.
        KeyFault: the team has keys, and those of the launcher are missing or void.
    """
    identity = identity_of(mission, LAUNCHER, time.time)
    try:
        node = open_node(domain, interface, zenoh_router, "sightline_rviz")
    except ModuleNotFoundError as problem:
        raise ScenarioFault(f"this needs the module cyclonedds; {EXTRAS['cyclonedds']}") from problem
    except NoRosDomain as problem:
        raise ScenarioFault(str(problem)) from problem
    latched = node.publisher(MAP, "nav_msgs/OccupancyGrid", latched=True)
    latched.write(map_grid(environment, frame))
    tell(f"Showing the mission on {MAP} and {MARKERS}, in the frame '{frame}'. Ctrl-C ends it.")
    pictures = node.publisher(MARKERS, "visualization_msgs/MarkerArray")
    markers = MissionMarkers(frame, mission.robot_radius_m)
    inbox: Inbox[None] = Inbox()
    name = f"rviz_{secrets.token_hex(4)}"
    bus = ZenohBus.open(
        mission.team, name, None, mission.endpoints, inbox.put, operator=True, kinds=KINDS, identity=identity
    )
    try:
        while not ended.wait(DRAWS_S):
            for event in inbox.wait(0.0):
                if isinstance(event, Received):
                    try:
                        markers.hear(decode(event.payload), time.monotonic())
                    except MalformedMessage:
                        continue
            pictures.write(markers.draw(time.monotonic()))
    finally:
        bus.close()
        node.close()
