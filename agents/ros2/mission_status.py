"""Contact, the persons' positions and the alarms of a mission, as standard messages of ROS 2."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Any, Final, TypeVar

import numpy as np

from agents.ros2.messages import message
from agents.ros2.mission_markers import SILENT_S
from planning.building import Building
from planning.space import Space
from protocol.messages import AlarmReport, ChainReport, Envelope, EstimateReport, Point

CONTACT = "/sightline/contact"
PERSON = "/sightline/person"
DIAGNOSTICS = "/diagnostics"
TRACK: Final = "/sightline/track"

_KINDS: Final = {
    CONTACT: "std_msgs/Bool",
    PERSON: "geometry_msgs/PoseWithCovarianceStamped",
    TRACK: "geometry_msgs/PoseWithCovarianceStamped",
    DIAGNOSTICS: "diagnostic_msgs/DiagnosticArray",
}

OK, WARN, ERROR, STALE = range(4)
"""The levels of ``diagnostic_msgs/DiagnosticStatus``."""

UNKNOWN: Final = 1e6
"""The variance that is given for height and orientation, which the team does not estimate."""

RADII: Final = 2.45
"""Radius, in standard deviations, of the circle that holds 95 % of a normal distribution in the plane."""

_SILENT: Final = "The team does not report."

Report = TypeVar("Report", AlarmReport, ChainReport, EstimateReport)


class MissionStatus:
    """Collects the reports of a team, and makes messages of those that are fresh.

    Args:
        frame: the frame of the map.
        persons: the persons' peer names. With several persons, each person's topics end with that person's name.
        building: the building; None on a single floor.
        with_steps: the persons whose steps are counted.
    """

    def __init__(
        self, frame: str, persons: Sequence[str], building: Building | None = None, with_steps: Collection[str] = ()
    ) -> None:
        self._frame = frame
        self._space = Space.of(building)
        self._endings = {person: f"/{person}" if len(persons) > 1 else "" for person in persons}
        self.topics = {
            topic + ending: _KINDS[topic] for ending in self._endings.values() for topic in (CONTACT, PERSON)
        }
        """Topic → the type of its messages."""
        self.topics |= {TRACK + self._endings[person]: _KINDS[TRACK] for person in with_steps}
        self.topics[DIAGNOSTICS] = _KINDS[DIAGNOSTICS]
        self._reports: dict[tuple[type, str], tuple[Any, float]] = {}
        """Class and person → the report that counts, and when it came."""

    def hear(self, envelope: Envelope, now_s: float) -> None:
        """Process a message of a peer. Of two fresh reports, the one with the higher epoch counts."""
        if isinstance(report := envelope.body, AlarmReport | ChainReport | EstimateReport):
            key = type(report), report.agent if isinstance(report, EstimateReport) else ""
            before, at_s = self._reports.get(key, (report, now_s))
            if report.epoch >= before.epoch or now_s > at_s + SILENT_S:
                self._reports[key] = report, now_s

    def messages(self, now_s: float, stamp_ns: int) -> Iterator[tuple[str, Any]]:
        """Yield each topic with its message. ``now_s`` is by the clock of :meth:`hear`, and ``stamp_ns`` by ROS's."""
        header = {"stamp": {"sec": stamp_ns // 10**9, "nanosec": stamp_ns % 10**9}, "frame_id": self._frame}
        chain = self._fresh(ChainReport, now_s)
        statuses = []
        for person, ending in self._endings.items():
            own = None if chain is None else chain.for_person(person)
            estimate = self._fresh(EstimateReport, now_s, person)
            yield CONTACT + ending, message(_KINDS[CONTACT], data=own is not None and own.holds is True)
            if estimate is not None and estimate.center is not None and estimate.within_m is not None:
                # No distribution within the region has a larger variance than the square of its radius.
                yield PERSON + ending, self._pose(header, estimate.center, estimate.within_m)
            if estimate is not None and (track := estimate.track) and TRACK + ending in self.topics:
                yield TRACK + ending, self._pose(header, track.position, track.radius_m / RADII)
            whose = f" of {person}" if ending else ""
            statuses += [_contact(f"contact{whose}", own), _position(f"position{whose}", estimate)]
        statuses.append(_alarms(self._fresh(AlarmReport, now_s)))
        yield DIAGNOSTICS, message(_KINDS[DIAGNOSTICS], header=header, status=statuses)

    def _fresh(self, kind: type[Report], now_s: float, person: str = "") -> Report | None:
        report, at_s = self._reports.get((kind, person), (None, now_s))
        return report if now_s <= at_s + SILENT_S else None

    def _pose(self, header: dict[str, Any], position: Point, deviation_m: float) -> Any:
        x, y = self._space.in_frame(position)
        covariance = np.diag([deviation_m**2] * 2 + [UNKNOWN] * 4).ravel().tolist()
        pose = {"pose": {"position": {"x": x, "y": y}, "orientation": {"w": 1.0}}, "covariance": covariance}
        return message(_KINDS[PERSON], header=header, pose=pose)


def _contact(name: str, chain: ChainReport | None) -> dict[str, Any]:
    if chain is None:
        return _status(name, STALE, _SILENT)
    level = {True: OK, None: WARN, False: ERROR}[chain.holds]
    return _status(name, level, chain.text, rests_on=chain.rests_on, since_s=chain.since_s, leader=chain.leader)


def _position(name: str, estimate: EstimateReport | None) -> dict[str, Any]:
    if estimate is None:
        return _status(name, STALE, _SILENT)
    is_fresh = estimate.age_s is not None and estimate.age_s <= SILENT_S
    storeys = ", ".join(estimate.storeys) or None
    values: dict[str, object] = {"within_m": estimate.within_m, "age_s": estimate.age_s, "storeys": storeys}
    if track := estimate.track:
        is_fresh |= track.age_s <= SILENT_S and not track.is_lost
        values |= {"radius_m": track.radius_m, "is_lost": track.is_lost, "steps_age_s": track.age_s}
    return _status(name, OK if is_fresh else WARN, estimate.text, **values)


def _alarms(report: AlarmReport | None) -> dict[str, Any]:
    """Put all alarms into one status, because viewers keep showing a status that is no longer published."""
    if report is None:
        return _status("alarms", STALE, _SILENT)
    if not report.alarms:
        return _status("alarms", OK, "There is no alarm.")
    each = {f"{one.cause} {one.who or 'team'}": f"{one.text} {one.remedy}" for one in report.alarms}
    return _status("alarms", ERROR, min(report.alarms, key=lambda one: bool(one.follows_from)).text, **each)


def _status(name: str, level: int, text: str, /, **values: object) -> dict[str, Any]:
    pairs = [{"key": key, "value": str(value)} for key, value in values.items() if value is not None]
    return {"level": level, "name": f"sightline: {name}", "message": text, "hardware_id": "sightline", "values": pairs}
