"""Shows a running mission in RViz, the viewer of ROS 2: its map, its chain, its persons and its alarms."""

from __future__ import annotations

import secrets
import threading
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any, Final

from agents.core.plug_ins import EXTRAS
from agents.mission import Mission
from agents.peer.mission_clock import MissionClock
from agents.peer.team_identity import identity_of
from agents.ros2.locating.robot_clock import TOPIC as CLOCK
from agents.ros2.map_grid import map_grid
from agents.ros2.middleware import Node, NoRosDomain, Publisher
from agents.ros2.mission_markers import MissionMarkers
from agents.ros2.mission_status import MissionStatus
from agents.ros2.transport import open_node
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.watching import watch_team
from launcher.terminal import tell
from planning.environment import Environment
from protocol.buses.bus import Received
from protocol.buses.inbox import Inbox
from protocol.credentials.holders import LAUNCHER
from protocol.keys import parse
from protocol.messages import Envelope, MalformedMessage, MapCorrections, decode

MAP: Final = "/sightline/map"
MARKERS: Final = "/sightline/markers"

DRAWS_S: Final = 0.2
"""Time between two updates of the markers."""

KINDS: Final = ("state", "intent", "estimate", "chain", "alarm", "map_corrections")


class _LatchedMap:
    """Publishes the plan, and then each later revision. A large grid takes seconds, so it is drawn in a thread."""

    def __init__(self, publisher: Publisher, plan: Environment, frame: str, storey: int = 0) -> None:
        self._publisher = publisher
        self._plan = plan
        self._frame = frame
        self._storey = storey
        self._latest = self._drawn = MapCorrections()
        self._drawer = ThreadPoolExecutor(1, "draws the map")
        self._drawing: Future[Any] | None = None
        publisher.write(map_grid(plan, frame, (), storey))

    def hear(self, envelope: Envelope) -> None:
        if isinstance(envelope.body, MapCorrections) and envelope.body.revision > self._latest.revision:
            self._latest = envelope.body

    def publish(self) -> None:
        """Publish a grid that is ready, and begin to draw the latest revision."""
        if self._drawing is not None and self._drawing.done():
            self._publisher.write(self._drawing.result())
            self._drawing = None
        if self._drawing is None and self._latest is not self._drawn:
            self._drawn = self._latest
            self._drawing = self._drawer.submit(map_grid, self._plan, self._frame, self._drawn.areas, self._storey)

    def close(self) -> None:
        self._drawer.shutdown()


def show_in_rviz(
    mission: Mission,
    environment: Environment,
    domain: int | None,
    interface: str,
    frame: str,
    ended: threading.Event,
    zenoh_router: str = "",
    clock: MissionClock | None = None,
) -> None:
    """Publish the mission's state on ROS topics until ``ended`` is set. Each storey of a building has its own topics.

    Args:
        mission: the mission. It need not run yet.
        environment: the floor plan, without corrections.
        domain: ``ROS_DOMAIN_ID`` of RViz; None: this process's own, or 0.
        interface: address of the network interface to RViz; empty: the default.
        frame: name of the map's frame.
        ended: makes this function return when it is set.
        zenoh_router: endpoint of the router if RViz uses rmw_zenoh; empty: it uses DDS.
        clock: the run's clock, for the age of received messages and for the stamps of published messages. If this is
            None, this machine's clock is used.

    Raises:
        ScenarioFault: there is no such interface or router, or DDS is not installed.
        KeyFault: the team has credentials, and the launcher's credentials are missing or invalid.
    """
    identity = identity_of(mission, LAUNCHER, time.time)
    try:
        node = open_node(domain, interface, zenoh_router, "sightline_rviz")
    except ModuleNotFoundError as problem:
        raise ScenarioFault(f"this needs the module cyclonedds; {EXTRAS['cyclonedds']}") from problem
    except NoRosDomain as problem:
        raise ScenarioFault(str(problem)) from problem

    building = environment.building
    shown = []
    for storey in range(1 if building is None else len(building.storeys)):
        what, ending = ("the mission", "") if building is None else (building.name_layer(storey), f"/storey{storey}")
        grids = node.publisher(MAP + ending, "nav_msgs/OccupancyGrid", latched=True)
        grid = _LatchedMap(grids, environment, frame, storey)
        tell(f"Showing {what} on {MAP}{ending} and {MARKERS}{ending}, in the frame '{frame}'. Ctrl-C ends it.")
        pictures = node.publisher(MARKERS + ending, "visualization_msgs/MarkerArray")
        shown.append(
            (grid, MissionMarkers(frame, mission.robot_radius_m, building, storey, mission.footprints), pictures)
        )

    with_steps = [name for name, traits in mission.person_traits.items() if traits.steps]
    status = MissionStatus(frame, [person.name for person in mission.persons], building, with_steps)
    publishers = {topic: node.publisher(topic, kind) for topic, kind in status.topics.items()}
    tell(f"Contact, positions and alarms are on {', '.join(publishers)}.")

    now_s = time.monotonic if clock is None else clock.now_s
    stamps_ns = read_stamps_ns(node, clock)
    inbox: Inbox[None] = Inbox()
    name = f"rviz_{secrets.token_hex(4)}"
    bus = watch_team(mission, name, inbox.put, KINDS, identity)
    try:
        while not ended.wait(DRAWS_S):
            heard = [*_of_the_team(inbox, mission)]
            for envelope in heard:
                status.hear(envelope, now_s())
            for topic, message in status.messages(now_s(), next(stamps_ns)):
                publishers[topic].write(message)
            for grid, markers, pictures in shown:
                for envelope in heard:
                    markers.hear(envelope, now_s())
                    grid.hear(envelope)
                grid.publish()
                pictures.write(markers.draw(now_s()))
    finally:
        bus.close()
        for grid, _, _ in shown:
            grid.close()
        node.close()


def read_stamps_ns(node: Node, clock: MissionClock | None) -> Iterator[int]:
    """Yield the present time for a stamp, in nanoseconds.

    In a simulator, this is the time on ``/clock``, which began before mission time. The time is zero until the first
    message arrives on ``/clock``, as for any node with ``use_sim_time``.
    """
    while clock is None or clock.simulator is None:
        yield time.time_ns() if clock is None else round(1e9 * clock.unix_s())
    times = node.subscription(CLOCK, "rosgraph_msgs/Clock")
    latest_ns = 0
    while True:
        if (message := times.take()) is not None:
            latest_ns = message.clock.sec * 10**9 + message.clock.nanosec
        yield latest_ns


def _of_the_team(inbox: Inbox[None], mission: Mission) -> Iterator[Envelope]:
    """Yield the waiting messages from peers of the team. Operators are ignored, as robots may drive by this map."""
    names = {entry.name for entry in mission.roster}
    for event in inbox.wait(0.0):
        if isinstance(event, Received) and (address := parse(event.key)) is not None and not address.operator:
            try:
                envelope = decode(event.payload)
            except MalformedMessage:
                continue
            if envelope.sender == address.speaker and address.speaker in names:
                yield envelope
