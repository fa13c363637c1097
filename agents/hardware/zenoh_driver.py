"""A driver for bodies that another program moves, in any language. Driver and program exchange JSON over zenoh.

The program connects to the driver and publishes ``pose``, ``range``, ``link``, ``scan``, ``battery`` and ``pressure``.
The driver publishes ``waypoints`` or ``velocity``, ``stop`` and ``storey`` (:mod:`protocol.messages.bodies`). While the
program is silent, the body's position is unknown. A robot that is the agent also publishes ``path``, and gets
``advice`` instead of commands.
"""

from __future__ import annotations

import math
import re
import time
from collections import deque
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Final

import msgspec

from agents.driver import Battery, Driver, Pose, Ranged, Scan, WheelLimits
from agents.hardware.checked_limits import OPTIONAL, RANGES
from agents.hardware.pose_order import is_overtaken
from protocol.buses.zenoh_settings import open_session
from protocol.credentials.holders import is_exposed
from protocol.messages import (
    Advice,
    BodyAdvice,
    BodyBattery,
    BodyLink,
    BodyMessage,
    BodyPath,
    BodyPose,
    BodyPressure,
    BodyRange,
    BodyScan,
    BodyStop,
    BodyStorey,
    BodyVelocity,
    BodyWaypoints,
    Point,
    body_key,
)

SILENT_S: Final = 0.5
"""Greatest age of a pose or a link quality that is still used."""

FIRST_PORT: Final = 17500
"""The base of the drivers' ports. The driver of robot n listens at this port plus n."""

AGENT_PORT: Final = FIRST_PORT - 1
"""The port of the first robot agent's driver. The second agent's driver listens at the next lower port, and so on."""

PATH_S: Final = 3.0
"""Time for which a planned path is valid, unless it is repeated."""

REFUSED_S: Final = 5.0
"""Time after a refused pose for which the refusal is reported as the reason why there is no pose."""

AHEAD_S: Final = 0.05
"""Greatest time by which a pose's stamp may be later than its arrival. A later stamp shows that the program's clock is
wrong."""

MOST_RANGES: Final = 64
"""Greatest number of ranges that wait to be read."""

STOREY_S: Final = 1.0
"""Period at which the storey is repeated, for a program that connects late."""


class ZenohDriver(Driver):
    """Exchanges poses, scans and commands with a robot's own program, as JSON over zenoh.

    Args:
        name: the robot's name.
        listen: endpoint to which the program connects, such as ``tcp/0.0.0.0:17502``. The default is 127.0.0.1, with
            the port 17500 plus the robot's number.
        keys: folder of the team's keys. A program on another machine needs a key to prove that it may move this body
            (docs/reference/keys.md).
        wheels: the fields of :class:`WheelLimits`, if the program takes ``velocity`` instead of ``waypoints``.

    Raises:
        BusUnavailable: the endpoint is malformed, or not available.
        KeyFault: the robot has no valid key.
    """

    def __init__(self, name: str, listen: str = "", keys: str = "", wheels: Mapping[str, float] | None = None) -> None:
        self._wheels = _read_wheels(wheels)
        number = int((re.search(r"\d+\Z", name) or ["0"])[0])
        self._name = name
        self._number = time.time_ns() // 1_000_000  # greater than all numbers of the previous process
        self._pose: tuple[BodyPose, float] | None = None
        self._refused_pose = "", -math.inf
        """The fault of the last unreadable pose, and the time at which it arrived."""
        self._path: tuple[BodyPath, float] | None = None
        self._ranges: deque[BodyRange] = deque(maxlen=MOST_RANGES)
        self._scans: deque[tuple[BodyScan, float]] = deque(maxlen=1)
        self._batteries: deque[BodyBattery] = deque(maxlen=1)
        self._pressures: deque[BodyPressure] = deque(maxlen=1)
        self._storey: tuple[BodyStorey, float] | None = None
        """The robot's storey, and the time at which it was last published."""
        self._links: dict[str, tuple[BodyLink, float]] = {}
        """Peer → the quality of the link to it, and the time at which that message arrived."""
        self._wrong: dict[str, str] = {}
        """Kind of message → the fault of the last unreadable message of that kind."""

        self._listen = listen = listen or f"tcp/127.0.0.1:{FIRST_PORT + number}"
        self._identity = None
        if keys and is_exposed(listen):
            from protocol.credentials.identity import Identity  # the library takes a while to load

            self._identity = Identity(Path(keys), name, ())
        self._session = open_session(listen, [], self._identity)
        self._listening = [
            self._session.declare_subscriber(body_key(name, "pose"), self._hear_pose),
            self._session.declare_subscriber(body_key(name, "path"), self._hear_path),
            self._session.declare_subscriber(body_key(name, "range"), self._hear_range),
            self._session.declare_subscriber(body_key(name, "link"), self._hear_link),
            self._session.declare_subscriber(body_key(name, "scan"), self._hear_scan),
            self._session.declare_subscriber(body_key(name, "battery"), self._hear_battery),
            self._session.declare_subscriber(body_key(name, "pressure"), self._hear_pressure),
        ]

    @staticmethod
    def check_options(name: str, listen: str = "", keys: str = "", wheels: Mapping[str, float] | None = None) -> None:
        """Raise ValueError if ``wheels`` lacks a limit, or has an invalid limit."""
        del name, listen, keys  # the signature tells `check` which options there are
        _read_wheels(wheels)

    def wheel_limits(self) -> WheelLimits | None:
        """The limits from the option ``wheels``."""
        return self._wheels

    def pose(self) -> Pose:
        """The last pose. Its age is below 0 if the program's clock is ahead.

        Raises:
            LookupError: the program has published no readable pose for half a second.
        """
        if self._storey is not None and time.monotonic() >= self._storey[1] + STOREY_S:
            self._publish_storey(self._storey[0])
        if self._pose is None or time.monotonic() - self._pose[1] > SILENT_S:
            refusal, refused_s = self._refused_pose
            if time.monotonic() <= refused_s + REFUSED_S:
                raise LookupError(refusal)
            key = body_key(self._name, "pose")
            raise LookupError(f"nothing arrives on {key}; connect the robot's program to {self._listen}")
        received, heard_s = self._pose
        age_s = time.monotonic() - heard_s
        if received.measured_unix_s is not None:
            travelled_s = time.time() - age_s - received.measured_unix_s
            age_s = travelled_s if travelled_s < -AHEAD_S else age_s + max(travelled_s, 0.0)
        return Pose(received.x_m, received.y_m, received.heading_rad, received.error_m, age_s=age_s)

    def planned_path(self) -> Sequence[Point]:
        """The last path, unless it is too old.

        Raises:
            ValueError: the program has published an invalid path.
        """
        if wrong := self._wrong.pop("path", ""):
            self._path = None
            raise ValueError(wrong)
        path = self._path
        return path[0].way if path is not None and time.monotonic() <= path[1] + PATH_S else ()

    def advise(self, advice: Advice) -> None:
        """Publish ``advice``."""
        self._publish("advice", BodyAdvice(**{field: getattr(advice, field) for field in BodyAdvice.__struct_fields__}))

    def ranges(self) -> Sequence[Ranged]:
        """The ranges that have arrived since the last call, with the body's position as their anchor.

        Raises:
            ValueError: the program has published an invalid range, or another program has published a pose.
        """
        if wrong := self._wrong.pop("range", "") or (self._pose is not None and self._wrong.pop("pose", "")):
            raise ValueError(wrong)
        if self._pose is None:
            return ()
        anchor = (self._pose[0].x_m, self._pose[0].y_m)
        received = [self._ranges.popleft() for _ in range(len(self._ranges))]
        return [Ranged(anchor, one.range_m, one.bound_m, one.to) for one in received]

    def link_qualities(self) -> dict[str, float]:
        """The delivery ratio of each link that the program has reported within the last half second.

        Raises:
            ValueError: the program has published an invalid link.
        """
        if wrong := self._wrong.pop("link", ""):
            raise ValueError(wrong)
        since_s = time.monotonic() - SILENT_S
        return {peer: link.delivery for peer, (link, received_s) in self._links.items() if received_s >= since_s}

    def signal_strengths(self) -> dict[str, float]:
        """The signal strength of each link that the program has reported within the last half second, dBm."""
        links = (link for link, received_s in self._links.values() if received_s >= time.monotonic() - SILENT_S)
        return {link.to: link.signal_dbm for link in links if link.signal_dbm is not None}

    def laser_scan(self) -> Scan | None:
        """The newest scan that has arrived since the last call.

        Raises:
            ValueError: the program has published an invalid scan.
        """
        if wrong := self._wrong.pop("scan", ""):
            raise ValueError(wrong)
        if not self._scans:
            return None
        received, heard_s = self._scans.pop()
        ranges_m = [math.inf if range_m is None else range_m for range_m in received.ranges_m]
        sweep = tuple(Pose(*place) for place in received.sweep)
        age_s = None if received.age_s is None else received.age_s + time.monotonic() - heard_s
        pose = Pose(received.x_m, received.y_m, received.heading_rad)
        return Scan(
            pose=pose,
            first_rad=received.first_rad,
            step_rad=received.step_rad,
            ranges_m=ranges_m,
            sweep=sweep,
            age_s=age_s,
            hides_failures=received.hides_failures,
        )

    def battery(self) -> Battery | None:
        """The battery's state, if the program has published it since the last call.

        Raises:
            ValueError: the program has published an invalid battery state.
        """
        if wrong := self._wrong.pop("battery", ""):
            raise ValueError(wrong)
        if not self._batteries:
            return None
        received = self._batteries.pop()
        return Battery(received.charge, received.endurance_s, received.charging)

    def air_pressure(self) -> float | None:
        """The pressure, if the program has published it since the last call.

        Raises:
            ValueError: the program has published an invalid pressure.
        """
        if wrong := self._wrong.pop("pressure", ""):
            raise ValueError(wrong)
        return self._pressures.pop().pressure_pa if self._pressures else None

    def set_storey(self, name: str, stairs_to: str) -> None:
        """Publish ``storey``."""
        self._publish_storey(BodyStorey(storey=name, stairs_to=stairs_to))

    def drive(self, way: Sequence[Point], speed_m_s: float, valid_for_s: float) -> None:
        """Publish ``waypoints``."""
        self._number += 1
        waypoints = BodyWaypoints(number=self._number, way=tuple(way), speed_m_s=speed_m_s, valid_for_s=valid_for_s)
        self._publish("waypoints", waypoints)

    def set_velocity(self, speed_m_s: float, turning_rad_s: float, valid_for_s: float) -> None:
        """Publish ``velocity``."""
        self._number += 1
        velocity = BodyVelocity(
            number=self._number,
            speed_m_s=float(speed_m_s),
            turning_rad_s=float(turning_rad_s),
            valid_for_s=float(valid_for_s),
        )
        self._publish("velocity", velocity)

    def stop(self) -> None:
        """Publish ``stop``."""
        self._number += 1
        self._publish("stop", BodyStop(number=self._number))

    def blocked(self) -> str:
        """The field ``blocked`` of the program's last pose."""
        return "" if self._pose is None else self._pose[0].blocked

    def caveat(self) -> str:
        """Why a pose has been refused since the last call, although other poses arrive; empty if none was refused."""
        return "" if self._pose is None else self._wrong.pop("pose", "")

    def close(self) -> None:
        """Close the session with the program."""
        self._session.close()

    def _publish_storey(self, storey: BodyStorey) -> None:
        self._storey = storey, time.monotonic()
        self._publish("storey", storey)

    def _publish(self, kind: str, message: BodyMessage) -> None:
        key = body_key(self._name, kind)
        payload = msgspec.json.encode(message)
        seal = None if self._identity is None else self._identity.seal(key, payload)
        self._session.put(key, payload, encoding="application/json", attachment=seal)

    def _hear_pose(self, sample: Any) -> None:
        if (pose := self._read(sample, "pose", BodyPose)) is None:
            return

        now_s = time.monotonic()
        if self._pose is None:
            self._wrong.pop("pose", None)  # the first valid pose ends the fault
        else:
            kept, kept_s = self._pose
            if is_overtaken(pose.measured_unix_s or math.inf, now_s, kept.measured_unix_s or -math.inf, kept_s):
                return
        self._pose = pose, now_s
        self._refused_pose = "", -math.inf

    def _hear_path(self, sample: Any) -> None:
        if (path := self._read(sample, "path", BodyPath)) is not None:
            self._path = path, time.monotonic()

    def _hear_range(self, sample: Any) -> None:
        measured = self._read(sample, "range", BodyRange)
        if measured is not None:
            self._ranges.append(measured)

    def _hear_scan(self, sample: Any) -> None:
        if (scan := self._read(sample, "scan", BodyScan)) is not None:
            self._scans.append((scan, time.monotonic()))

    def _hear_battery(self, sample: Any) -> None:
        if (battery := self._read(sample, "battery", BodyBattery)) is not None:
            self._batteries.append(battery)

    def _hear_pressure(self, sample: Any) -> None:
        if (pressure := self._read(sample, "pressure", BodyPressure)) is not None:
            self._pressures.append(pressure)

    def _hear_link(self, sample: Any) -> None:
        link = self._read(sample, "link", BodyLink)
        now_s = time.monotonic()
        if link is not None:
            fresh = {peer: received for peer, received in self._links.items() if received[1] >= now_s - SILENT_S}
            self._links = fresh | {link.to: (link, now_s)}  # replaced whole, as another thread reads it

    def _read(self, sample: Any, kind: str, form: type[Any]) -> Any:
        """Decode a message, in a thread of zenoh. Return None if it is refused or invalid."""
        payload = sample.payload.to_bytes()
        if self._identity is not None:
            seal = None if sample.attachment is None else sample.attachment.to_bytes()
            if refusal := self._identity.judge(str(sample.key_expr), payload, seal):
                self._refuse(kind, f"{sample.key_expr} was refused: {refusal}")
                return None
        try:
            return msgspec.json.decode(payload, type=form)
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as problem:
            self._refuse(kind, f"{sample.key_expr} is not a valid message: {problem}")
            return None

    def _refuse(self, kind: str, why: str) -> None:
        self._wrong[kind] = why
        if kind == "pose":
            self._refused_pose = why, time.monotonic()


def _read_wheels(wheels: Mapping[str, Any] | None) -> WheelLimits | None:
    if wheels is None:
        return None
    needed = RANGES.keys() - {*OPTIONAL, "timeout_s"}
    if not isinstance(wheels, Mapping) or not needed <= wheels.keys() <= RANGES.keys():
        optional = "perhaps brake_m_s2, latency_s, timeout_s, or wheel_m_s with axle_m"
        raise ValueError(f"wheels has to be a table of gain_m_s2, turning_rad_s, turn_gain_rad_s2 and {optional}")
    for field, value in wheels.items():
        least, most = RANGES[field]
        if not isinstance(value, int | float) or not least <= value <= most:
            raise ValueError(f"wheels.{field} is {value!r:.40}; give a number from {least:g} to {most:g}")
    return WheelLimits(**wheels)
