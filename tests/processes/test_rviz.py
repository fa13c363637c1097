"""A mission on the topics that RViz shows, for who comes late, too."""

from __future__ import annotations

import os
import socket
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import shapely
from msgspec import structs

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

from cyclonedds.domain import DomainParticipant
from cyclonedds.qos import Policy, Qos
from cyclonedds.sub import DataReader
from cyclonedds.topic import Topic
from cyclonedds.util import duration

from agents.belief.map_areas import area_of
from agents.hardware.simulator_clock import SIMULATOR_CLOCK, SimulatorClock
from agents.peer.mission_clock import MissionClock
from agents.ros2.messages import message, message_type
from agents.ros2.node import Ros2Node
from launcher.run.live.awaited_run import await_run
from launcher.run.live.rviz import MAP, MARKERS, read_stamps_ns, show_in_rviz
from planning.environment import Environment
from protocol.buses.zenoh_bus import ZenohBus
from protocol.buses.zenoh_settings import free_endpoints
from protocol.keys import Address
from protocol.messages import Envelope, MapCorrections, State, encode
from tests.missions import make_mission

pytestmark = pytest.mark.processes

DOMAIN = 20 + os.getpid() % 80


def wait_for(condition: Callable[[], Any]) -> Any:
    deadline_s = time.monotonic() + 45.0
    while not (met := condition()):
        assert time.monotonic() < deadline_s
        time.sleep(0.02)
    return met


def test_the_map_and_the_team_are_shown(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("CYCLONEDDS_URI", raising=False)
    endpoints = free_endpoints(2)
    mission = make_mission((1.0, 1.0), (3.0, 1.0), [])
    roster = [structs.replace(peer, endpoint=at) for peer, at in zip(mission.roster, endpoints, strict=True)]
    mission = structs.replace(mission, roster=tuple(roster))
    base = roster[0]
    node = Ros2Node(DOMAIN)
    markers = node.subscription(MARKERS, "visualization_msgs/MarkerArray")
    ended = threading.Event()
    room = Environment([(0.0, 0.0), (4.0, 0.0), (4.0, 2.0), (0.0, 2.0)])
    showing = threading.Thread(target=show_in_rviz, args=(mission, room, DOMAIN, "", "map", ended))
    bus = ZenohBus.open(mission.team, base.name, base.endpoint, [], lambda _: None)

    def revise(number: int, closed: shapely.Polygon) -> None:
        body = MapCorrections(revision=(1, number), areas=(area_of("closed", closed),))
        said = Envelope(sender=base.name, incarnation=0, sequence=number, sent_at_s=0.0, body=body)
        bus.publish(Address(mission.team, base.name, "map_corrections").key, encode(said))

    revise(1, shapely.box(2.0, 0.0, 2.5, 2.0))  # before anybody listens
    showing.start()
    try:
        sequence = 0

        def is_shown() -> bool:
            nonlocal sequence
            sequence += 1
            stands = State(position=base.start, velocity=(0.0, 0.0), mode="holding")
            said = Envelope(sender=base.name, incarnation=0, sequence=sequence, sent_at_s=0.0, body=stands)
            bus.publish(Address(mission.team, base.name, "state").key, encode(said))
            picture = markers.take()
            return picture is not None and any(marker.text == base.name for marker in picture.markers)

        wait_for(is_shown)
        # As RViz asks for a map, long after it was said:
        latched = Qos(Policy.Reliability.Reliable(duration(seconds=1)), Policy.Durability.TransientLocal)
        participant = DomainParticipant(DOMAIN)
        topic = Topic(participant, f"rt{MAP}", message_type("nav_msgs/OccupancyGrid"))
        reader = DataReader(participant, topic, latched)
        (grid,) = wait_for(lambda: reader.take(1))
        assert grid.header.frame_id == "map"
        assert grid.info.width * grid.info.resolution == pytest.approx(4.0, abs=0.3)
        grids = [grid]

        def occupancy() -> list[int]:
            """At x = 2.25 m and 3.25 m, in the latest grid."""
            grids.extend(reader.take(1))
            info = grids[-1].info
            row = int((1.0 - info.origin.position.y) / info.resolution) * info.width
            return [grids[-1].data[row + int((x - info.origin.position.x) / info.resolution)] for x in (2.25, 3.25)]

        wait_for(lambda: occupancy() == [100, 0])
        revise(2, shapely.box(3.0, 0.0, 3.5, 2.0))
        wait_for(lambda: occupancy() == [0, 100])
    finally:
        ended.set()
        showing.join()
        bus.close()


@pytest.mark.parametrize("before", ["none", "ended", "killed"])
def test_a_viewer_waits_for_the_next_run(before: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def start(name: str) -> None:
        Path("runs", name).mkdir(parents=True)
        Path("runs", name, "mission.json").touch()
        Path("runs/latest").unlink(missing_ok=True)
        Path("runs/latest").symlink_to(name)

    monkeypatch.chdir(tmp_path)
    if before != "none":
        start("old")
    if before == "ended":
        Path("runs/old/run.rrd").touch()
    if before == "killed":
        with socket.socket(socket.AF_UNIX) as left:
            left.bind("runs/old/control")
    assert await_run(None, lambda _: start("new")).path.name == "new"
    assert await_run(None, pytest.fail).path.name == "new"
    assert await_run("named", lambda _: start("named")).path.name == "named"


def test_stamps_are_of_the_runs_clock(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("CYCLONEDDS_URI", raising=False)
    node = Ros2Node(DOMAIN)
    epoch_s = time.time() - 10_000.0
    slowed = read_stamps_ns(node, MissionClock(tmp_path, epoch_s, factor=0.5))
    assert 1e-9 * next(slowed) - epoch_s == pytest.approx(5_000.0, abs=500.0)
    SimulatorClock(tmp_path / SIMULATOR_CLOCK, create=True).set(3.0, 1.0)
    simulated = read_stamps_ns(node, MissionClock(tmp_path, epoch_s))
    assert next(simulated) == 0
    simulator = node.publisher("/clock", "rosgraph_msgs/Clock")
    simulator.write(message("rosgraph_msgs/Clock", clock={"sec": 17, "nanosec": 5}))
    assert wait_for(lambda: next(simulated)) == next(simulated) == 17_000_000_005
