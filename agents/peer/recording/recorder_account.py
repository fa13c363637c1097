"""Draws what only the review of a finished mission knows: its events, its verdict, and the true state of each peer."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from textwrap import wrap
from typing import Final, Literal, NamedTuple, TypeAlias

import rerun as rr

from agents.mission import Mission
from agents.peer.recording.recorder_columns import as_markdown
from agents.peer.recording.recorder_file import RecordingFile
from agents.peer.recording.recorder_layout import CHAIN, EVENTS, LIMIT, TASK, TEAM, VERDICT
from agents.peer.recording.recorder_style import CUT_OFF, DOWN, IN_SIGHT, LEVELS, MAYDAY, colours_of, style_lane
from protocol.messages import Point

Condition: TypeAlias = Literal["linked", "cut off", "down"]
"""Whether links truly join a peer to the base station; ``down``: its process records nothing."""

CONDITIONS: Final = {"linked": IN_SIGHT, "cut off": CUT_OFF, "down": DOWN}

LINE_LENGTH: Final = 185
"""The viewer shows one line of each row, and cuts it at the edge of its view."""


class MissionEvent(NamedTuple):
    """Something that a reviewer wants to jump to."""

    at_s: float
    kind: Literal["contact", "fault", "leader", "mayday", "setback", "summary"]
    level: Literal["info", "warning", "error"]
    text: str
    """One or more lines."""


class AccountDrawing:
    """Draws the account of a mission. Times are mission time in seconds, and positions are points of the plane.

    Args:
        file: of the recording.
        mission: has the peers.
    """

    def __init__(self, file: RecordingFile, mission: Mission) -> None:
        self._file, self._mission, self._colours = file, mission, colours_of(mission)
        self._chains: Sequence[Sequence[Point]] = ()
        self._maydays = 0

    def verdict(self, lines: Iterable[tuple[str, str]]) -> None:
        """Write the verdict: headings with their texts."""
        text = "\n".join(f"- **{as_markdown(heading)}**: {as_markdown(words)}" for heading, words in lines)
        self._file.log(VERDICT, rr.TextDocument(text, media_type=rr.MediaType.MARKDOWN), static=True)

    def event(self, event: MissionEvent) -> None:
        """Add rows to the list of events. A click on the time of a row moves all views there."""
        self._file.set_time(round(event.at_s * 1e9))
        lines = (line for paragraph in event.text.splitlines() for line in wrap(paragraph, LINE_LENGTH))
        for number, line in enumerate(lines):
            row = rr.TextLog(f"      {line}" if number else line, level=LEVELS[event.level])
            self._file.log(f"{EVENTS}/{event.kind}", row)

    def mayday(self, at_s: float, until_s: float | None, position: Point, room: str) -> None:
        """Mark the true position of a call for help with the name of its room, until it has ended."""
        file, entity = self._file, f"world/maydays/{self._maydays}"
        self._maydays += 1
        file.set_time(round(at_s * 1e9))
        place, label = file.space.point(position), f"\n\nMAYDAY {room}"  # below the names of the peers there
        file.log(entity, file.space.points([place], colors=MAYDAY, radii=-8.0, labels=label, order=26.0))
        if until_s is not None:
            file.set_time(round(until_s * 1e9))
            file.log(entity, rr.Clear(recursive=False))

    def chains(self, time_s: float, chains: Sequence[Sequence[Point]]) -> None:
        """Replace the drawing of the true links from the base station to each person."""
        if chains != self._chains:
            self._chains, space = chains, self._file.space
            self._file.gather(round(time_s * 1e9), CHAIN, space.line_columns, space.ways(chains))
            self._file.flush(now=False)

    def condition(self, time_s: float, peer: str, condition: Condition) -> None:
        """Give a peer's dot and name the look of its new condition. A peer that is down wants nothing any more."""
        file, mission, home = self._file, self._mission, f"world/peers/{peer}"
        file.set_time(round(time_s * 1e9))
        is_person = peer in mission.person_traits
        label = "person" if is_person and not mission.crew else peer
        if condition == "linked":
            look = file.space.points(colors=self._colours[peer], radii=-4.0, labels=label)
        elif condition == "cut off" and is_person:
            look = file.space.points(colors=self._colours[peer], radii=-4.0, labels=f"{label} (no contact)")
        else:
            look = file.space.points(colors=CONDITIONS[condition], radii=-6.0, labels=f"{label} ({condition})")
        file.log(f"{home}/body", look)
        if not is_person:
            style_lane(file, f"{TEAM}/{peer}", CONDITIONS)
            file.enter(f"{TEAM}/{peer}", condition)
        if condition == "down":
            for wish in ("path", "target", "intention"):
                file.log(f"{home}/{wish}", rr.Clear(recursive=False))
            steers = mission.motion == "steering" and mission.entry(peer).role == "robot"
            for lane in ("mode", LIMIT, TASK) if steers else ("mode",):
                file.log(f"{lane}/{peer}", rr.StateChange(state="down"))
