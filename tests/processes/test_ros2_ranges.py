"""Ranges reach the driver over DDS and over rmw_zenoh, on loopback. rosbags makes the bytes and the hashes."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Callable, Iterator
from itertools import count
from typing import Any

import pytest
from rosbags.typesys import Stores, get_typestore

from agents.ros2.messages import message_type
from agents.ros2.ranging.definition import read_definition
from agents.ros2.ranging.topics import RANGE
from agents.ros2.ros2_driver import Ros2Driver
from agents.ros2.transport import open_node
from protocol.buses.zenoh_settings import free_endpoints
from tests.agents.ros2.range_messages import ROS, SHOWN, UWB, frame, ranged
from tests.processes.rmw_zenoh_robot import HUMBLE, announce, odometry, open_router, typed, wait_for

pytestmark = pytest.mark.processes

DOMAIN = 20 + os.getpid() % 80
OLD = get_typestore(Stores.ROS2_HUMBLE)
KINDS = {"odom": "nav_msgs/msg/Odometry", "range": "sensor_msgs/msg/Range", "uwb": "uwb_msgs/msg/Frame"}

Publish = Callable[[str, bytes], None]


@contextlib.contextmanager
def over_zenoh(is_humble: bool) -> Iterator[tuple[Publish, dict[str, Any]]]:
    (endpoint,) = free_endpoints(1)
    hashes = {topic: HUMBLE if is_humble else ROS.hash_rihs01(kind) for topic, kind in KINDS.items()}
    with open_router(endpoint) as router, contextlib.ExitStack() as tokens:
        for topic, kind in KINDS.items():
            tokens.enter_context(announce(router, "MP", f"%robot2%{topic}", kind, hashes[topic]))

        def publish(topic: str, data: bytes) -> None:
            router.put(f"7/robot2/{topic}/{typed(KINDS[topic], hashes[topic])}", data)

        yield publish, {"zenoh_router": endpoint, "domain": 7}


@contextlib.contextmanager
def over_dds(_is_humble: bool) -> Iterator[tuple[Publish, dict[str, Any]]]:
    """Within one process, Cyclone matches only equal types. test_ros2_mission.py has a Range with its variance."""
    pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")
    kinds = {"odom": "nav_msgs/Odometry", "range": RANGE, "uwb": read_definition("uwb_msgs/Frame", SHOWN)}
    node = open_node(DOMAIN)
    writers = {topic: node.publisher(f"/robot2/{topic}", kind) for topic, kind in kinds.items()}
    yield lambda topic, data: writers[topic].write(message_type(kinds[topic]).deserialize(data)), {"domain": DOMAIN}


@pytest.mark.long
@pytest.mark.parametrize(("over", "is_humble"), [(over_dds, True), (over_zenoh, True), (over_zenoh, False)])
def test_ranges_of_both_types_reach_the_driver(over: Any, is_humble: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("CYCLONEDDS_URI", raising=False)
    ranges = [UWB, {"topic": "range", "tags": ["ben", "base"]}]
    with (
        over(is_humble) as (publish, options),
        contextlib.closing(Ros2Driver("robot2", ranges=ranges, **options)) as robot,
    ):
        found = {}
        rounds = count(1)

        def has_all() -> bool:
            number = next(rounds)
            publish("odom", odometry(3.0))  # its stamp is 1234 s
            publish("uwb", frame((700, 2000 + number % 2), (3, 5000 + number % 2)))
            for tag, range_m in (("ben", 6.0), ("base", 7.0)):
                publish("range", ranged(1234.0 + 1e-6 * number, range_m, tag, OLD if is_humble else ROS))
            with contextlib.suppress(ValueError):  # until the first pose has come
                found.update((one.to, (one.anchor, round(one.range_m, 1))) for one in robot.ranges())
            return len(found) == 4

        wait_for(has_all)
    assert found == {to: ((3.0, 4.0), range_m) for to, range_m in (("anna", 2), ("robot3", 5), ("ben", 6), ("base", 7))}
