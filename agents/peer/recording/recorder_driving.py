"""Draws what a robot that steers itself intends, whom it escorts, and what holds it up."""

from __future__ import annotations

from collections.abc import Sequence

import rerun as rr

from agents.peer.recording.recorder_columns import links_columns
from agents.peer.recording.recorder_file import RecordingFile
from agents.peer.recording.recorder_layout import LIMIT, TASK
from agents.peer.recording.recorder_style import ROBOT
from agents.records import Track
from agents.wording import describe_escort, describe_hold_up, hold_up_of
from planning.environment.named_rooms import Room, room_at


class DrivingDrawing:
    """Draws what has changed.

    Args:
        file: of the recording.
    """

    def __init__(self, file: RecordingFile) -> None:
        self._file = file
        self._states: dict[str, str] = {}
        """The entity of a lane → its present words."""

    def draw(self, now_ns: int, robot: str, track: Track, before: Track | None, rooms: Sequence[Room]) -> None:
        """Draw one control period, given the robot's last one. A robot that drives in stages has nothing to draw."""
        if (driving := track.driving) is None:
            return
        entity, last = f"world/peers/{robot}/intention", None if before is None else before.driving
        if last is None:
            self._file.log(entity, rr.LineStrips2D.from_fields(colors=ROBOT, radii=-2.0, draw_order=7.0), static=True)
        if last is None or last.intention != driving.intention:
            line = (track.position, *driving.intention) if driving.intention else ()
            self._file.gather(now_ns, entity, links_columns, self._file.panels.ways([line]))
        room = room_at(rooms, track.position) if hold_up_of(driving) else None
        hold_up = describe_hold_up("", driving, "" if room is None else room.name)
        self._enter(f"{LIMIT}/{robot}", hold_up or ("rests" if driving.activity == "resting" else "drives freely"))
        task = "holds" if track.target is None else "has a goal"
        if driving.escorts is not None:
            task = describe_escort(driving.escorts)
        self._enter(f"{TASK}/{robot}", task)

    def _enter(self, lane: str, words: str) -> None:
        if self._states.get(lane) != words:
            self._states[lane] = words
            self._file.log(lane, rr.StateChange(state=words))
