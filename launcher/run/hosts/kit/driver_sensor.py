"""Reads a body's driver as a sensor. The driver gets no command."""

from __future__ import annotations

from collections.abc import Sequence
from time import monotonic
from typing import Any, Final, cast

from msgspec import structs

from agents.driver import Pose
from agents.hardware.checked_answers import RangeCheckpoint, Wrong, said
from agents.hardware.loading import build, follows_clock, load
from agents.mission import Mission, brief
from agents.sensor import SlantRange
from launcher.run.hosts.kit.devices import Device
from protocol.messages import Point

UNUSED_TOPIC: Final = "sightline_doctor/commands"
"""Topic for the commands that a ROS 2 driver publishes at rest. On the real topic, these commands would brake the robot
while somebody drives it to its start."""


class DriverSensor:
    """Gives a peer's driver the interface of a sensor. The ranges stay horizontal. The constructor may raise anything.

    Args:
        mission: names the driver.
        device: says which readings the team takes from the driver.
        start: where the body is at first, in the driver's frame; metres.
    """

    def __init__(self, mission: Mission, device: Device, start: Point) -> None:
        from agents.ros2.ros2_driver import Ros2Driver  # large, and every host imports this module

        choice = mission.drivers[device.peer]
        made = cast("type[Any]", load(choice, ()))
        if made.__init__ is Ros2Driver.__init__ or (issubclass(made, Ros2Driver) and "command_topic" in choice.options):
            choice = structs.replace(choice, options=choice.options | {"command_topic": UNUSED_TOPIC})
        self._driver = cast(Any, build(choice, device.peer, mission.keys))
        self._briefing = brief(mission)
        self._device = device
        self._place = start
        self._began_s = monotonic() if follows_clock(made) else None
        self._trouble = ""
        if self._began_s is not None:
            self._driver.begin(*start)

    def ranges(self) -> list[SlantRange]:
        """The ranges that a peer would accept, without a limit on their number."""
        if self._began_s is not None:
            self._driver.advance(monotonic() - self._began_s)
        self._trouble = ""
        unplaced = self._locate()  # as in a run, since a driver may read its robot only when asked for the pose

        answer = self._ask("ranges", ())
        taken = []
        for part in [[one] for one in answer] if isinstance(answer, list | tuple) else [answer]:
            checkpoint = RangeCheckpoint(self._briefing.team, self._briefing.ranging, self._device.peer)
            ranges, wrong = checkpoint.check(part, self._place, 0.0)
            taken += [SlantRange(one.to, one.range_m) for one in ranges]
            self._trouble = self._trouble or wrong

        if unplaced and self._device.must_range:
            why, _, remedy = unplaced.partition("; ")
            self._trouble = f"{why}, so none of its ranges counts; {remedy or 'start the robot, and localise it'}"
        return taken

    def range_only(self, radios: Sequence[str]) -> None:
        """Tell the driver which radios to range."""
        self._driver.range_only(radios)

    def signal_strengths(self) -> Any:
        """Return the driver's signal strengths; None if it has none."""
        return self._ask("signal_strengths", None) or None

    def air_pressure(self) -> Any:
        """Return the driver's air pressure, if a peer would ask for it."""
        return self._ask("air_pressure", None) if self._device.has_pressure else None

    def trouble(self) -> str:
        """Return the problem with the last ranges; empty if there is none."""
        return self._trouble

    def _locate(self) -> str:
        """Ask for the pose. Return why the robot has no pose; empty if it has a pose, or the peer is no robot."""
        if self._device.peer not in self._briefing.team.robots:
            self._ask("pose", None)
            return ""
        if not isinstance(pose := self._ask("pose", None), Pose):
            return pose if isinstance(pose, Wrong) else "pose() gives no pose"
        self._place = pose.x_m, pose.y_m
        return ""

    def _ask(self, method: str, missing: Any) -> Any:
        try:
            return getattr(self._driver, method, lambda: missing)()
        except Exception as problem:
            return Wrong(f"{method}() raised {said(problem)}")
