"""Draws each person's contact, and the robots' batteries."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import cycle
from typing import Final

import rerun as rr

from agents.core.records import Charge
from agents.mission import Mission
from agents.reporting.recording.recorder_columns import scalar_columns
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import CHARGE, CONTACT, label_agents
from agents.reporting.recording.recorder_style import IN_SIGHT, OUT_OF_SIGHT, ROBOT_CURVES, UNKNOWN, style_lane
from protocol.messages import ReliefReport

STATES: Final = {"in contact": IN_SIGHT, "no contact": OUT_OF_SIGHT, "unknown": UNKNOWN, "outside": 0x4A505AFF}

STATE_OF: Final = {True: "in contact", False: "no contact", None: "unknown"}

_DUTIES: Final = {
    "in_use": "is in use",
    "being_relieved": "waits for its relief",
    "going_home": "drives home to charge",
    "charging": "charges",
    "ready": "is ready",
    "empty": "is empty",
}


class CrewDrawing:
    """Draws what has changed for the persons of a crew and for the batteries.

    Args:
        file: the recording's file.
    """

    def __init__(self, file: RecordingFile) -> None:
        self._file = file
        self._duties: dict[str, str] = {}

    def style(self, mission: Mission) -> None:
        """Set the style of the lanes and curves, once."""
        for name in label_agents(mission).values():
            style_lane(self._file, f"{CONTACT}/{name}", STATES)
        if mission.battery_s is not None or mission.drivers:
            for robot, colour in zip(mission.robots, cycle(ROBOT_CURVES)):
                curve = rr.SeriesLines(colors=colour, widths=1.5, names=robot.name)
                self._file.log(f"{CHARGE}/{robot.name}", curve, static=True)

    def contact(self, crew: tuple[str, ...], inside: Mapping[str, bool | None]) -> None:
        """Draw whether each person of a crew is in contact. ``inside`` lists only the persons in the building."""
        for name in crew:
            self._file.enter(f"{CONTACT}/{name}", STATE_OF[inside[name]] if name in inside else "outside")

    def charge(self, now_ns: int, robot: str, record: Charge) -> None:
        """Add a point to a robot's curve."""
        self._file.gather(now_ns, f"{CHARGE}/{robot}", scalar_columns, [100.0 * record.charge])

    def duties(self, leader: str, report: ReliefReport) -> None:
        """Log each robot whose duty has changed."""
        for one in report.robots:
            if self._duties.setdefault(one.robot, "in_use") != one.duty:
                self._duties[one.robot] = one.duty
                level = rr.TextLogLevel.WARN if one.duty == "empty" else rr.TextLogLevel.INFO
                said = f"{leader}: {one.robot} {_DUTIES[one.duty]}, at {100.0 * one.charge:.0f} %"
                self._file.log(f"log/{leader}", rr.TextLog(said, level=level))
