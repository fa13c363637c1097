"""Polls all sensors of one peer, identifies the other end of each reading, and adds the readings to the body's.

Sensors with the same name belong together, even on different peers. The scenario's entries for that name give the
address and the antenna's height of each of these sensors.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from time import monotonic
from typing import Final, NamedTuple

from msgspec.structs import replace

from agents.belief.locating.step_counter import StepCounter
from agents.core.plug_ins import SensorChoice
from agents.core.records import LogLine, Mishap
from agents.core.role import Woken
from agents.driver import Ranged
from agents.hardware.address_book import AddressBook
from agents.hardware.checked_answers import RangeCheckpoint
from agents.hardware.checked_sensor import CheckedSensor, Readings
from agents.hardware.troubles import Troubles
from agents.mission import Mission, brief
from agents.peer.sensor_loading import build_sensor, load_sensor, offers
from agents.sensor import SensorTeam
from agents.slant import horizontal
from protocol.messages import Point

LOOKS_EVERY_S: Final = 0.05
"""Least time between two polls of the sensors."""

WAITS_S: Final = 0.03
"""Longest time that a peer waits for a ranging radio or an IMU. A later answer is used at the next poll."""

STALE_S: Final = 0.3
"""Greatest age of a range that is used. The team's estimate allows for this age."""

LATE_IN_A_ROW: Final = 3
"""Number of successive polls with only stale ranges after which the sensor is reported."""

FRESH_S: Final = 1.0
"""Greatest age of the signal strengths, neighbours and pressures that are used."""

READING_TIMEOUT_S: Final = 8.0
"""Time without a reading after which a barometer or an IMU is reported."""


class Sensed(NamedTuple):
    """The combined readings of a peer's body and sensors."""

    woken: Woken
    ranges: Sequence[Ranged]
    mishaps: Sequence[Mishap | LogLine]


def sensor_team(mission: Mission, sensor: str) -> SensorTeam:
    """Return the description of the team that the sensors of this name get."""
    lines = {peer: own[sensor] for peer, own in mission.sensors.items() if sensor in own}
    return SensorTeam(
        radios=tuple(entry.name for entry in (mission.base_station, *mission.robots)),
        persons=tuple(entry.name for entry in mission.persons),
        carriers=tuple(lines),
        addresses={peer: line.address for peer, line in lines.items() if line.address},
        at_tag=mission.ranging.at_tag,
        rate_hz=mission.ranging.rate_hz,
    )


def senses(mission: Mission, peer: str, method: str) -> bool:
    """Whether one of a peer's sensors has this method."""
    return any(offers(load_sensor(choice), method) for choice in mission.sensors.get(peer, {}).values())


def counts_by_phone(mission: Mission, person: str) -> bool:
    """Whether a person's steps come from the phone's page. A motion sensor takes precedence over the phone."""
    traits = mission.person_traits[person]
    return traits.steps and not traits.simulated and not senses(mission, person, "motion")


def needs_pressure(mission: Mission, peer: str) -> bool:
    """Whether the team reads this peer's barometer. It reads a real person's, together with the base station's."""
    real = [
        name
        for name, one in mission.person_traits.items()
        if not one.simulated and (one.barometer or senses(mission, name, "air_pressure"))
    ]
    return peer in real or (peer == mission.base_station.name and bool(real))


class PeerSensors:
    """The sensors of a live peer.

    Args:
        mission: has the scenario's entries for all peers' sensors.
        name: this peer's name.
        choices: name → each sensor that is to be opened.
    """

    def __init__(self, mission: Mission, name: str, choices: Mapping[str, SensorChoice]) -> None:
        briefing = brief(mission)
        self.chosen: Callable[[], tuple[str, ...]] = tuple
        """Returns the radios that a person's tag is to range now."""
        self.owners = {peer: peer for peer in briefing.team.starts if peer != name} | {
            line.address.lower(): peer
            for peer, lines in mission.sensors.items()
            for sensor, line in lines.items()
            if line.address and sensor in choices and peer != name
        }
        """A lookup from the identifiers that a sensor may report (names and addresses, in lower case) to peers."""
        self._addressed = {
            sensor: [peer for peer in briefing.team.peers if peer != name and sensor in mission.sensors.get(peer, {})]
            for sensor, one in choices.items()
            if offers(load_sensor(one), "addresses")
        }
        """Name of each sensor that knows its own addresses → the other peers that carry a sensor of that name."""
        self.address_book = AddressBook(name, self._addressed)
        """The component that exchanges the sensors' addresses with other peers."""

        self._name = name
        self._team = briefing.team
        self._lines = mission.sensors
        self._sensors = {
            sensor: CheckedSensor(f"{sensor} of {name}", partial(build_sensor, one, name, sensor_team(mission, sensor)))
            for sensor, one in choices.items()
        }
        self._troubles = {sensor: Troubles(name, f"sensor {sensor}") for sensor in choices}
        self._checkpoint = RangeCheckpoint(briefing.team, briefing.ranging, name)

        self._is_tag = name in briefing.team.persons
        self._locates = self._is_tag == briefing.ranging.at_tag
        """Whether this peer is the end that uses the ranges between a person and a radio. Some kits report a range at
        both ends."""
        self._speed_m_s = 0.0 if self._is_tag else briefing.team.speed_of(name)
        self._bound_m = briefing.team.traits_of(name).range_bound_m
        self._longer_m = briefing.ranging.longer_m

        self._latest: dict[str, Readings] = {}
        self._late: dict[str, int] = {}
        self._polled_s = -LOOKS_EVERY_S
        self._by_driver_s: dict[str, float] = {}
        """Peer → the time at which the body's driver last ranged that peer. For ``FRESH_S`` afterwards, the sensors'
        ranges to that peer are dropped, because both sources together would exceed the team's rate."""
        self._pressure: tuple[float, float] | None = None
        """The newest unread pressure, and its time."""
        self._pressure_s: dict[str, float] = {}
        """Barometer → the time of its last reading."""

        is_walker = name in briefing.team.persons and not briefing.team.persons[name].simulated
        imus = [sensor for sensor, one in choices.items() if is_walker and offers(load_sensor(one), "motion")]
        self._motion_s = dict.fromkeys(imus, monotonic())
        """IMU of a real person → the time of its last reading."""
        self.steps = StepCounter()
        """Finds the steps in the IMUs' readings."""

    def add_to(self, woken: Woken, ranges: Sequence[Ranged], now_s: float) -> Sensed:
        """Poll the sensors, and add their readings to the body's. The body's own readings take precedence.

        Args:
            woken: the body's readings.
            ranges: the ranges that the body's driver has measured.
            now_s: mission time.
        """
        self._by_driver_s |= {one.to: now_s for one in ranges}
        if monotonic() >= self._polled_s + LOOKS_EVERY_S:
            measured = [one for sensor in self._poll(now_s) for one in self._level(sensor, woken.position, now_s)]
            measured.sort(key=lambda one: -one.age_s)
            newest = [] if woken.lost else [*{one.to: one for one in measured}.values()]
            ranges = [*ranges, *self._checkpoint.check(newest, woken.position, now_s)[0]]
        mishaps = [one for troubles in self._troubles.values() for one in troubles.take()]
        return Sensed(self._with_links(woken), ranges, mishaps)

    def read_pressure(self, _position: Point, _now_s: float) -> float | None:
        """The newest pressure, pascals; None if there is none since the last call."""
        pressure = self._pressure
        self._pressure = None
        return pressure[0] if pressure is not None and monotonic() <= pressure[1] + FRESH_S else None

    def failed_sensors(self) -> dict[str, str]:
        """Return the name of each sensor that keeps failing → a description of its fault."""
        return {name: text for name, troubles in self._troubles.items() if (text := troubles.lasting("sensor"))}

    def close(self) -> None:
        """Release the devices."""
        for sensor in self._sensors.values():
            sensor.close()

    def _poll(self, now_s: float) -> Iterator[str]:
        """Ask all sensors, and yield the names of those that have answered."""
        self._polled_s = monotonic()
        for sensor in self._sensors.values():
            sensor.ask(self.chosen())
        for name, sensor in self._sensors.items():
            is_urgent = self._lines[self._name][name].height_m is not None or name in self._motion_s
            if (readings := sensor.take(WAITS_S if is_urgent else 0.0)) is not None:
                self._latest[name] = readings
                self.address_book.note_own(name, readings.addresses)
                silences = self._take_pressure(name), self._take_motion(name, now_s), self._lateness(name)
                self._troubles[name].judge("sensor", next(filter(None, (readings.trouble, *silences)), ""), now_s)
                yield name

    def _lateness(self, sensor: str) -> str:
        """Return a fault's text if a sensor's ranges have been too old in several successive polls; else empty."""
        readings = self._latest[sensor]
        if not readings.ranges:
            return ""
        is_late = min(one.age_s for one in readings.ranges) + monotonic() - readings.at_s > STALE_S
        self._late[sensor] = self._late.get(sensor, 0) + 1 if is_late else 0
        late = f"its ranges arrive more than {STALE_S:g} s late, and are ignored; lower the load of this host"
        return late if self._late[sensor] >= LATE_IN_A_ROW else ""

    def _take_pressure(self, sensor: str) -> str:
        """Store a sensor's pressure. Return a fault's text if the sensor has stopped giving pressures; else empty."""
        readings = self._latest[sensor]
        if readings.pressure_pa is not None:
            self._pressure = (readings.pressure_pa, readings.at_s)
            self._pressure_s[sensor] = readings.at_s
        is_silent = readings.at_s > self._pressure_s.get(sensor, readings.at_s) + READING_TIMEOUT_S
        return "air_pressure() gives no more readings; check the barometer" if is_silent else ""

    def _take_motion(self, sensor: str, now_s: float) -> str:
        """Count the steps in an IMU's readings. Return a fault's text if it gives no readings; else empty."""
        if sensor not in self._motion_s:
            return ""
        readings = self._latest[sensor]
        if readings.motion:
            self._motion_s[sensor] = readings.at_s
            arrived_s = now_s - (monotonic() - readings.at_s)
            self.steps.feed(sensor, readings.motion[-1].time_s, readings.motion, arrived_s)
        is_silent = readings.at_s > self._motion_s[sensor] + READING_TIMEOUT_S
        return "motion() gives no readings, so no steps are counted; check the IMU" if is_silent else ""

    def _level(self, sensor: str, place: Point, now_s: float) -> Iterator[Ranged]:
        """Yield the usable ranges of a sensor's last poll, as horizontal ranges from the body's present position."""
        readings = self._latest[sensor]
        own = self._lines[self._name][sensor]
        for slant in readings.ranges:
            to = self._owners(sensor).get(slant.to.lower(), "")
            age_s = slant.age_s + monotonic() - readings.at_s
            line = self._lines.get(to, {}).get(sensor)
            if line is None or line.height_m is None or own.height_m is None or age_s > STALE_S:
                continue
            if not self._is_wanted(to) or now_s < self._by_driver_s.get(to, -FRESH_S) + FRESH_S:
                continue

            slant_m = max(slant.range_m - own.offset_m - line.offset_m, 0.0)
            heights_m = (line.height_m, own.height_m) if self._is_tag else (own.height_m, line.height_m)
            level = horizontal(slant_m, max(slant.bound_m, self._bound_m), *heights_m, self._longer_m)
            yield Ranged(
                anchor=place,
                range_m=level.range_m,
                bound_m=level.bound_m + self._speed_m_s * age_s,
                to=to,
                age_s=age_s,
                slant=level.slant,
            )

    def _is_wanted(self, to: str) -> bool:
        """Whether the team uses this peer's range to another. Ranges between two radios show their errors."""
        return self._locates if self._is_tag != (to in self._team.persons) else not self._is_tag

    def _owners(self, sensor: str) -> Mapping[str, str]:
        """Return each name and address by which a sensor may identify another peer → that peer."""
        return {**self.address_book.owners(sensor), **self.owners}

    def _judge_links(self, sensor: str, neighbours: Mapping[str, float]) -> dict[str, float]:
        """Return peer → delivery ratio. A peer whose address is unknown may be a neighbour, so it is left out."""
        owners = self._owners(sensor)
        known = {*self._team.peers} - {self._name}
        if sensor in self._addressed:
            stated = {peer for peer, lines in self._lines.items() if sensor in lines and lines[sensor].address}
            known &= stated | {*self.address_book.owners(sensor).values()}
        shares = dict.fromkeys(sorted(known), 0.0)
        for other, share in neighbours.items():
            if (peer := owners.get(other.lower())) in shares and not share < shares[peer]:
                shares[peer] = share
        return {peer: share for peer, share in shares.items() if not math.isnan(share)}

    def _with_links(self, woken: Woken) -> Woken:
        signals_dbm: dict[str, float] = {}
        neighbours: dict[str, float] = {}
        for sensor, readings in self._latest.items():
            if monotonic() > readings.at_s + FRESH_S:
                continue
            if readings.signals_dbm:
                owners = self._owners(sensor)
                heard = {owners.get(other.lower()): value for other, value in readings.signals_dbm.items()}
                signals_dbm |= {peer: value for peer, value in heard.items() if peer is not None}
            if readings.neighbours is not None:
                shares = self._judge_links(sensor, readings.neighbours)
                neighbours |= {peer: max(share, neighbours.get(peer, 0.0)) for peer, share in shares.items()}
        if signals_dbm:
            woken = replace(woken, signals_dbm={**signals_dbm, **(woken.signals_dbm or {})})
        return replace(woken, neighbours=neighbours) if neighbours else woken
