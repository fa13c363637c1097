"""Draws the elected and acting leaders, the silent robots, each gap in the chain, and the robots that close it."""

from __future__ import annotations

import math
from typing import Final

import rerun as rr

from agents.core.records import Directed, Mishap, TermChange
from agents.mission import Mission
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import LEADING
from agents.reporting.recording.recorder_style import BASE_STATION, GAP, IN_SIGHT, OUT_OF_SIGHT, style_lane
from protocol.messages import ChainReport, Point

SILENT = "world/silent"
GAPS = "world/gaps"

STATES: Final = {"leads": IN_SIGHT, "acts": BASE_STATION, "follows": 0x4A505AFF, "down": OUT_OF_SIGHT}

PAUSE_S: Final = 1.5
"""Time without a report after which a peer redraws all its marks, because other peers may have drawn meanwhile."""


class GapDrawing:
    """Draws the changes of leaders and gaps. A voter gets a lane when it first leads, acts as leader or is killed.

    Args:
        file: the recording's file.
    """

    def __init__(self, file: RecordingFile) -> None:
        self._file = file
        self._robots: tuple[str, ...] = ()
        self._leading: set[str] = set()
        self._acting: set[str] = set()
        self._lanes: dict[str, str] = {}
        self._silent: dict[str, tuple[float, dict[str, Point]]] = {}
        """Peer → the time of its last report, and the silent robots in it."""

    def know(self, mission: Mission) -> None:
        """Learn the names of the robots."""
        self._robots = tuple(robot.name for robot in mission.robots)

    def term(self, peer: str, change: TermChange) -> None:
        """Draw whether a voter leads."""
        self._leading = self._leading - {peer} if change.leads is None else self._leading | {peer}
        self._enter(peer)

    def directed(self, peer: str, record: Directed) -> None:
        """Draw whether a voter is an acting leader, where its partition must link to, and the post of a closer."""
        self._acting = self._acting | {peer} if record.acts else self._acting - {peer}
        self._enter(peer)
        if (gap := record.gap) is None:
            self._file.log(f"{GAPS}/{peer}", rr.Clear())
            return
        marks = [(gap.position, f"gap for {peer}")]
        marks += [(post, f"{robot} closes the gap") for robot, post in record.posts.items() if robot == gap.closers[0]]
        self._mark(f"{GAPS}/{peer}", marks, GAP)

    def report(self, time_s: float, peer: str, chain: ChainReport) -> None:
        """Mark each robot that a peer reports as silent, where it was last heard."""
        silent = {one.robot: one.position for one in chain.unheard if one.position and not one.is_cut_off}
        told_s, before = self._silent.get(peer, (-math.inf, {}))
        self._silent[peer] = time_s, silent
        is_new = time_s > told_s + PAUSE_S
        for robot in self._robots if is_new else before:
            if all(one.robot != robot for one in chain.unheard):
                self._file.log(f"{SILENT}/{robot}", rr.Clear())
        for robot, position in silent.items():
            if is_new or before.get(robot) != position:
                self._mark(f"{SILENT}/{robot}", [(position, f"{robot} is silent")], OUT_OF_SIGHT)

    def mishap(self, mishap: Mishap) -> None:
        """Clear the drawings of a killed process, because that process cannot clear them itself."""
        for peer in mishap.who if mishap.kind in ("kill", "crash") else ():
            self._leading.discard(peer)
            self._acting.discard(peer)
            self._file.log(f"{GAPS}/{peer}", rr.Clear())
            self._name_state(peer, "follows" if mishap.over else "down")

    def _enter(self, peer: str) -> None:
        state = "leads" if peer in self._leading else "acts" if peer in self._acting else "follows"
        if state != "follows" or peer in self._lanes:
            self._name_state(peer, state)

    def _name_state(self, peer: str, state: str) -> None:
        if peer not in self._lanes:
            style_lane(self._file, f"{LEADING}/{peer}", STATES)
        if self._lanes.get(peer) != state:
            self._lanes[peer] = state
            self._file.log(f"{LEADING}/{peer}", rr.StateChange(state=state))

    def _mark(self, entity: str, marks: list[tuple[Point, str]], colour: int) -> None:
        """Draw labelled marks. A label begins with an empty line, to leave room for a peer's name at that position."""
        space = self._file.space
        points = [space.point(at) for at, _ in marks]
        labels = [f"\n{label}" for _, label in marks]
        self._file.log(
            entity, space.points(points, colors=colour, radii=-9.0, labels=labels, show_labels=True, order=25.0)
        )
