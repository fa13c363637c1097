"""Draws a steering robot's intention, costs, task and scans, and the cause that holds the robot up."""

from __future__ import annotations

import math
from collections.abc import Sequence

import numpy as np
import rerun as rr

from agents.core.naming import PERSONS
from agents.core.records import Echoes, Track, Weighed
from agents.core.wording import describe_escort, describe_hold_up, describe_reason, hold_up_of
from agents.reporting.recording.recorder_columns import scalar_columns
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import LIMIT, MOTION_COSTS, TASK
from agents.reporting.recording.recorder_style import ECHO, ROBOT, TERM_CURVES
from planning.environment.named_rooms import Room, room_at


class DrivingDrawing:
    """Draws the changes in each robot's driving.

    Args:
        file: the recording's file.
    """

    def __init__(self, file: RecordingFile) -> None:
        self._file = file
        self.naming = PERSONS
        """The words for the mission's agents. It is set once the mission is known."""
        self._terms: dict[str, list[str]] = {}
        """Robot → the names of its curves."""
        self._scanning: set[str] = set()

    def draw(self, now_ns: int, robot: str, track: Track, before: Track | None, rooms: Sequence[Room]) -> None:
        """Draw one control period, given the robot's previous track. Nothing is drawn for driving in stages."""
        if (driving := track.driving) is None:
            return

        file = self._file
        space = self._file.space
        entity = f"world/peers/{robot}/intention"
        last = None if before is None else before.driving
        if last is None:
            file.log(entity, space.lines(colors=ROBOT, radii=-2.0, order=7.0), static=True)
        if last is None or last.intention != driving.intention:
            line = (track.position, *driving.intention) if driving.intention else ()
            file.gather(now_ns, entity, space.line_columns, space.ways([line]))

        room = room_at(rooms, track.position) if hold_up_of(driving) else None
        hold_up = describe_hold_up("", driving, "" if room is None else room.name, naming=self.naming)
        free = "rests" if driving.activity == "resting" else "drives freely"
        file.enter(f"{LIMIT}/{robot}", hold_up or free, anew=last is None)

        task = "holds" if track.target is None else "has a goal"
        if driving.escorts is not None:
            task = describe_escort(driving.escorts, self.naming)
        if driving.source:
            task += f" ({describe_reason(driving.source, driving.reason)})"
        file.enter(f"{TASK}/{robot}", task, anew=last is None)

    def scan(self, now_ns: int, robot: str, record: Echoes) -> None:
        """Draw the points of a scan."""
        entity = f"world/peers/{robot}/scan"
        space = self._file.space
        if robot not in self._scanning:
            self._scanning.add(robot)
            self._file.log(entity, space.points(colors=ECHO, radii=-1.5, order=2.0), static=True)
        (places,) = space.shapes([record.points]) if record.points else ((),)
        self._file.gather(now_ns, entity, space.point_columns, places)

    def costs(self, now_ns: int, robot: str, record: Weighed) -> None:
        """Add a point to the curve of each cost term. The curves pause while the robot reports no costs."""
        entity = f"{MOTION_COSTS}/{robot}"
        if record.costs and robot not in self._terms:
            names = self._terms[robot] = list(record.costs)
            colours = np.resize(np.array(TERM_CURVES, dtype=np.uint32), len(names))
            self._file.log(entity, rr.SeriesLines(names=names, colors=colours), static=True)
        if robot in self._terms:
            costs = [record.costs.get(name, math.nan) for name in self._terms[robot]]
            self._file.gather(now_ns, entity, scalar_columns, costs)
