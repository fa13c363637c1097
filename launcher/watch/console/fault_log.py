"""The failures of a mission as a listener sees them, in the form that pages get: one frame for each failure."""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final

from agents.mission import Mission
from launcher.watch.console.frames import FaultFrame
from protocol.messages import AlarmReport, Envelope

FAILURES: Final = ("robot_lost", "robot_stuck", "link_dead", "router_silent", "battery_empty", "sensor_failed")
"""The alarms that report a failure, apart from a silent robot. The others are about contact, or are early warnings."""

SILENT_S: Final = 2.0
"""A peer that has sent nothing for this long has failed, even if its process runs."""

SAME_S: Final = 3.0
"""An alarm that begins within this time after a failure was last seen belongs to that failure. Alarms come late, and
each new leader raises them anew."""


class FaultLog:
    """Keeps the beginning of each failure of the base station, a robot, a router or a link.

    Args:
        mission: the team's mission.
    """

    def __init__(self, mission: Mission) -> None:
        self.frames: list[FaultFrame] = []
        """The failures in the order in which they became known."""
        self._voters = frozenset(mission.voters.voters)
        self._heard_s: dict[str, float] = {}
        """Voter → the time of its last message."""
        self._gone: set[str] = set()
        """The voters that have failed, and are not back yet."""
        self._seen_s: dict[tuple[str, str | None], float] = {}
        """The cause and the peer of a failure → the last time at which that failure was seen."""

    def add(self, time_s: float, said: Iterable[Envelope], up: frozenset[str]) -> list[FaultFrame]:
        """Note the messages up to a mission time, and the peers that are up at that time. Return the new frames."""
        known = len(self.frames)
        said = tuple(said)
        for name in {envelope.sender for envelope in said} & self._voters & up:
            self._heard_s[name] = time_s
            self._gone.discard(name)

        for name, heard_s in sorted(self._heard_s.items()):
            if name not in self._gone and (name not in up or time_s >= heard_s + SILENT_S):
                self._gone.add(name)
                self._begin("silent", name, heard_s if time_s >= heard_s + SILENT_S else time_s)
        self._seen_s |= {("silent", name): time_s for name in self._gone}

        reports = (envelope.body for envelope in said if isinstance(envelope.body, AlarmReport))
        for alarm in (alarm for report in reports for alarm in report.alarms):
            if alarm.cause in FAILURES or alarm.cause == "robot_silent":  # this listener may still hear that robot
                cause = "silent" if alarm.cause == "robot_silent" else alarm.cause
                began_s = time_s - alarm.since_s
                if began_s > self._seen_s.get((cause, alarm.who), -math.inf) + SAME_S:
                    self._begin(cause, alarm.who, began_s)
                self._seen_s[cause, alarm.who] = time_s
        return self.frames[known:]

    def _begin(self, cause: str, who: str | None, time_s: float) -> None:
        self.frames.append(FaultFrame(time_s=round(time_s, 3), cause=cause, who=who))
