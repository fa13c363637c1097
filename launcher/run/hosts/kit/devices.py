"""Lists the devices that ``doctor`` opens for a peer, and what the team expects of each device."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, cast

from agents.core.naming import PERSONS, Naming
from agents.driver import Driver
from agents.hardware.checked_answers import AGENT
from agents.hardware.loading import BUILT_IN, ROS_2_POSE_DRIVER, load, range_targets
from agents.hardware.uwb.kits import KITS
from agents.mission import Mission, brief
from agents.peer.peer_sensors import needs_pressure
from agents.peer.sensor_loading import load_sensor, offers
from launcher.run.hosts.kit.survey import DRIVER


@dataclass(frozen=True, kw_only=True)
class Device:
    """A peer's sensor, or the driver of its body."""

    peer: str
    name: str
    """Name of the sensor, or :data:`~launcher.run.hosts.kit.survey.DRIVER`."""
    must_range: tuple[str, ...] = ()
    """The peers to which this device must measure ranges: real persons, or the team's radios if the device is a tag."""
    chooses: bool = False
    """Whether the device is a tag that is told which radios to range."""
    at_once: int | None = None
    """Number of radios that a tag ranges at a time; None: all."""
    has_signals: bool = False
    """Whether the device's class reports signal strengths or neighbours."""
    has_pressure: bool = False
    counts_steps: bool = False
    """Whether the device is the IMU that counts a real person's steps."""
    reads_pose: bool = False
    """Whether the device is the pose driver of an agent that is a robot."""
    naming: Naming = PERSONS

    def __str__(self) -> str:
        return f"the {'driver' if self.name == DRIVER else self.name} of {self.naming.call(self.peer)}"


def devices_of(mission: Mission, peer: str) -> list[Device]:
    """A peer's sensors. Its driver is included if the driver may give ranges, signals, pressure or an agent's pose."""
    played = played_kits(mission, peer)
    sensors = [_sensor(mission, peer, name) for name in mission.sensors.get(peer, {}) if name not in played]
    driver = _driver(mission, peer, sensors) if peer in mission.drivers else None
    return [*sensors, *([driver] if driver else [])]


def played_kits(mission: Mission, peer: str) -> list[str]:
    """The names of a peer's kits that a run does not open, because all persons are simulated."""
    is_simulated = all(person.simulated for person in mission.person_traits.values())
    return [name for name, line in mission.sensors.get(peer, {}).items() if is_simulated and line.driver in KITS]


def stated_owners(mission: Mission, sensor: str) -> Mapping[str, str]:
    """Return a mapping from each name or address that a device may report, in lower case, to the peer that it means."""
    lines = {peer: own[sensor] for peer, own in mission.sensors.items() if sensor in own}
    names = {entry.name.lower(): entry.name for entry in mission.roster}
    return names | {line.address.lower(): peer for peer, line in lines.items() if line.address}


def _far_ends(mission: Mission, peer: str) -> list[str]:
    """Return the peers to which this peer measures ranges for the team."""
    team = brief(mission).team
    real = [name for name, person in team.persons.items() if not (person.simulated or person.is_robot)]
    if mission.ranging.at_tag:
        return [*team.radios] if peer in real else []
    return real if peer in team.radios else []


def _sensor(mission: Mission, peer: str, name: str) -> Device:
    line = mission.sensors[peer][name]
    made = load_sensor(line)
    at_once = mission.ranging.radios_at_once
    ends = [end for end in _far_ends(mission, peer) if name in mission.sensors.get(end, {})]
    person = mission.person_traits.get(peer)
    return Device(
        peer=peer,
        name=name,
        must_range=tuple(ends) if offers(made, "ranges") else (),
        chooses=peer in mission.person_traits and offers(made, "range_only"),
        at_once=KITS[line.driver].anchors_at_once if line.driver in KITS else at_once,
        has_signals=offers(made, "signal_strengths") or offers(made, "neighbours"),
        has_pressure=offers(made, "air_pressure"),
        counts_steps=person is not None and person.steps and not person.simulated and offers(made, "motion"),
        naming=mission.naming,
    )


def _driver(mission: Mission, peer: str, sensors: list[Device]) -> Device | None:
    choice = mission.drivers[peer]
    made = cast("type[Any]", load(choice, ()))
    full_name = BUILT_IN.get(choice.driver, choice.driver)

    def has(method: str) -> bool:
        return getattr(made, method, None) not in (None, getattr(Driver, method))

    has_signals = has("signal_strengths") and full_name not in BUILT_IN.values()

    if peer in mission.naming.robots:
        # A ROS 2 robot is checked by listening to its topics, because its driver would publish on the lock's topic.
        is_ros_2 = any(f"{base.__module__}:{base.__name__}" == ROS_2_POSE_DRIVER for base in made.__mro__)
        return (
            None
            if is_ros_2
            else Device(peer=peer, name=DRIVER, has_signals=has_signals, reads_pose=True, naming=mission.naming)
        )

    targets = range_targets(made, choice, peer)
    by_sensors = {end for sensor in sensors for end in sensor.must_range}
    ends = [end for end in _far_ends(mission, peer) if has("ranges") and end not in by_sensors]
    device = Device(
        peer=peer,
        name=DRIVER,
        must_range=tuple(end for end in ends if targets is None or {end, AGENT} & {*targets}),
        chooses=peer in mission.person_traits and has("range_only"),
        at_once=mission.ranging.radios_at_once,
        has_signals=has_signals,
        has_pressure=has("air_pressure") and needs_pressure(mission, peer) and not any(s.has_pressure for s in sensors),
    )
    # Only the robot's own program knows whether it sends signals to the driver "zenoh".
    return device if device.must_range or device.has_pressure or has("signal_strengths") else None
