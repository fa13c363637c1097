"""The process that opens one peer's devices for ``doctor``, and writes a survey of them twice a second.

A separate process is needed because a driver has no method to release its device, and a sensor may hang while it
releases its device. The process reads an :class:`Errand` as one line of JSON, and ends when its input is closed.
"""

from __future__ import annotations

import math
import os
import select
import sys
import threading
from collections.abc import Callable
from functools import partial
from time import monotonic
from typing import TYPE_CHECKING, Any, BinaryIO, Final

import msgspec

from agents.hardware.checked_sensor import CheckedSensor
from agents.mission import Mission
from agents.peer.peer_sensors import sensor_team
from agents.peer.runtime import tie_to
from agents.peer.sensor_loading import build_sensor
from launcher.run.hosts.kit.devices import Device, devices_of, stated_owners
from launcher.run.hosts.kit.driver_sensor import DriverSensor
from launcher.run.hosts.kit.survey import DRIVER, DeviceSurvey
from launcher.run.hosts.kit.tally import Tally
from protocol.messages import Point

if TYPE_CHECKING:
    from launcher.run.hosts.kit.pose_ear import PoseEar

WRITES_EVERY_S: Final = 0.5

CLOSES_S: Final = 1.0
"""Time that the sensors have to release their devices."""


class Errand(msgspec.Struct, frozen=True, kw_only=True):
    """The task of the listening process."""

    launcher: int
    """Process id of the launcher that has started this process."""
    mission: Mission
    peer: str
    start: Point
    """Start position of the peer, in the frame of its driver; metres."""
    settles_s: float
    """Time that the devices get to settle. The first survey comes ``window_s`` after that time."""
    window_s: float
    """Length of the period that each survey covers."""


class _Ear:
    """Polls one device. If a tag can range only some radios at a time, it is given one group after another."""

    def __init__(self, errand: Errand, device: Device) -> None:
        mission = errand.mission
        radios = device.must_range if device.chooses else ()
        build: Callable[[], Any] = partial(DriverSensor, mission, device, errand.start)
        if device.name != DRIVER:
            choice = mission.sensors[device.peer][device.name]
            build = partial(build_sensor, choice, device.peer, sensor_team(mission, device.name))
        self.sensor = CheckedSensor(str(device), build)
        self.tally = Tally(errand.window_s, monotonic())
        at_once = device.at_once or len(radios) or 1
        self._groups = [radios[first : first + at_once] for first in range(0, len(radios), at_once)] or [()]
        self._turn_s = errand.window_s / len(self._groups)
        self._owners = {name: peer for name, peer in stated_owners(mission, device.name).items() if peer in radios}

    def look(self, waits_s: float) -> None:
        group = self._groups[math.floor(monotonic() / self._turn_s) % len(self._groups)]
        self.sensor.ask(group)
        if (readings := self.sensor.take(waits_s)) is not None:
            self.tally.add(readings, [name for name, peer in self._owners.items() if peer not in group])

    def survey(self) -> DeviceSurvey:
        return self.tally.survey()

    def close(self, waits_s: float) -> None:
        self.sensor.close(waits_s)


def _open(errand: Errand, device: Device) -> _Ear | PoseEar:
    if not device.reads_pose:
        return _Ear(errand, device)
    from launcher.run.hosts.kit.pose_ear import PoseEar  # loads kernels, which a router's host does not have

    return PoseEar(errand.mission, errand.peer, errand.start, errand.window_s)


def listen(errand: Errand, surveys: BinaryIO) -> None:
    """Poll the devices as often as their peer would, until the input ends. Then release them."""
    ears = {device.name: _open(errand, device) for device in devices_of(errand.mission, errand.peer)}
    period_s = 1.0 / errand.mission.control_hz
    due_s = monotonic()
    writes_s = monotonic() + errand.settles_s + errand.window_s

    while not select.select([sys.stdin], [], [], max(due_s - monotonic(), 0.0))[0]:
        due_s = max(due_s + period_s, monotonic())
        for ear in ears.values():
            ear.look(0.5 * period_s / len(ears))
        if monotonic() >= writes_s:
            writes_s = monotonic() + WRITES_EVERY_S
            surveys.write(msgspec.json.encode({name: ear.survey() for name, ear in ears.items()}) + b"\n")
            surveys.flush()

    closing = [threading.Thread(target=ear.close, args=(CLOSES_S,)) for ear in ears.values()]
    for thread in closing:
        thread.start()
    for thread in closing:
        thread.join()


def main() -> None:
    """Read the task, carry it out, and end without waiting for a driver's threads."""
    errand = msgspec.json.decode(sys.stdin.buffer.readline(), type=Errand)
    tie_to(errand.launcher)
    surveys = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)  # a driver's output must not mix with the surveys
    listen(errand, surveys)
    os._exit(0)


if __name__ == "__main__":
    main()
