"""Publishes the state of a robot's own battery, and remembers the last battery report of each robot."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple

from agents.core.briefing import RobotTraits
from agents.core.periodic import Rhythm
from agents.core.records import Charge
from agents.core.role import Effect, Event, Heard, Publish, Record, Woken
from agents.driver import Battery
from protocol.messages import BatteryReport

REPORT_S: Final = 1.0
"""Time between two battery reports of a robot."""


class HeardBattery(NamedTuple):
    """A robot's last battery report, and the mission time at which it arrived."""

    report: BatteryReport
    time_s: float


class BatteryWatch:
    """Collects the battery reports. Every voter runs this component, so a new leader knows all batteries at once.

    Args:
        robots: the traits of each robot by its name, with the figures of its battery.
        name: the name of this voter.
    """

    hears = frozenset({"battery"})
    next_s = math.inf

    def __init__(self, robots: Mapping[str, RobotTraits], name: str) -> None:
        self.heard: dict[str, HeardBattery] = {}
        """Robot → its last battery report."""
        self._name = name
        self._robots = robots
        self._own = robots.get(name)
        self._rhythm = Rhythm(REPORT_S, 0.0)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Remember a report, or publish this robot's own. No timer is needed, as a robot wakes ten times a second."""
        if isinstance(event, Woken) and event.battery is not None and self._own and self._rhythm.due(now_s):
            report = _report(event.battery, self._own)
            self.heard[self._name] = HeardBattery(report, now_s)
            charge = Charge(charge=report.charge, endurance_s=report.endurance_s, charging=report.charging)
            return Publish(report), Record(charge)

        if isinstance(event, Heard) and event.envelope.sender in self._robots:
            assert isinstance(event.envelope.body, BatteryReport)
            self.heard[event.envelope.sender] = HeardBattery(event.envelope.body, now_s)
        return ()


def _report(battery: Battery, own: RobotTraits) -> BatteryReport:
    """The driver's reading of the battery. If the scenario gives ``battery_s``, missing times are computed from it."""
    endurance_s = battery.endurance_s
    full_in_s = None
    if own.battery_s is not None:
        endurance_s = battery.charge * own.battery_s if endurance_s is None else endurance_s
        full_in_s = round((1.0 - battery.charge) * own.charge_s, 1)
    return BatteryReport(
        charge=math.ceil(1000.0 * battery.charge) / 1000.0,  # upward, so that 0 means empty
        endurance_s=None if endurance_s is None else round(endurance_s, 1),
        charging=battery.charging,
        full_in_s=full_in_s,
    )
