"""Joins Gazebo's topics to a ROS domain, as ros_gz_bridge does, without a ROS installation.

Gazebo's bindings live in another Python, so messages pass to and from :mod:`.bridge_end` as lines of JSON.
"""

from __future__ import annotations

import json
import os
import select
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict
from subprocess import PIPE
from typing import Any, Final

from agents.ros2.messages import message
from agents.ros2.middleware import Node, Publisher, Receiver
from launcher.simulate.gazebo.programs import BRIDGE_END, Programs

PERIOD_S: Final = 0.005
"""The longest time for which a message from ROS waits."""


class Bridge:
    """Forwards the topics of ``entries``, and reads the robots' contact sensors.

    ``entries`` has the settings of ros_gz_bridge.
    """

    def __init__(
        self, programs: Programs, node: Node, entries: Sequence[Mapping[str, str]], robots: Sequence[str]
    ) -> None:
        sensor = {"gz_type_name": "gz.msgs.Contacts", "direction": "GZ_TO_ROS"}
        settings = [*entries, *(sensor | {"gz_topic_name": f"/{robot}/contacts"} for robot in robots)]
        end = programs.start("bridge", *BRIDGE_END, json.dumps(settings), stdin=PIPE, stdout=PIPE)
        assert end.stdin is not None and end.stdout is not None

        self._to_gazebo = end.stdin.fileno()
        self._from_gazebo = end.stdout.fileno()
        self._begun_line = b""
        self._publishers: dict[int, tuple[Publisher, str]] = {}
        self._receivers: dict[int, Receiver] = {}

        for number, entry in enumerate(entries):
            topic = entry["ros_topic_name"]
            kind = entry["ros_type_name"].replace("/msg/", "/")
            if entry["direction"] == "GZ_TO_ROS":
                self._publishers[number] = node.publisher(topic, kind), kind
            else:
                self._receivers[number] = node.subscription(topic, kind)
        self._silent = set(self._publishers)

    @property
    def is_ready(self) -> bool:
        """Whether Gazebo has published on each of its topics."""
        return not self._silent

    def pass_on(self) -> list[tuple[str, str]]:
        """Wait briefly for messages, and forward them. Return the scoped names of the shapes that touch, in pairs."""
        touching: list[tuple[str, str]] = []
        for number, fields in self._read():
            if number in self._publishers:
                publisher, kind = self._publishers[number]
                publisher.write(message(kind, **fields))
                self._silent.discard(number)
            else:
                touching += [(one["collision1"]["name"], one["collision2"]["name"]) for one in fields["contacts"]]
        for number, receiver in self._receivers.items():
            if (received := receiver.take()) is not None:
                with suppress(BrokenPipeError):  # Programs.check reports it
                    os.write(self._to_gazebo, f"{json.dumps([number, asdict(received)])}\n".encode())
        return touching

    def _read(self) -> list[Any]:
        if not select.select([self._from_gazebo], [], [], PERIOD_S)[0]:
            return []
        *lines, self._begun_line = (self._begun_line + os.read(self._from_gazebo, 1 << 16)).split(b"\n")
        return [*map(json.loads, lines)]
