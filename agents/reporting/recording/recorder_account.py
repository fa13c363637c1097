"""Draws what only the review of a finished mission knows: its events, its verdict, and the true state of each peer."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from textwrap import wrap
from typing import TYPE_CHECKING, Final, Literal, NamedTuple, TypeAlias

import numpy as np
import rerun as rr

from agents.mission import Mission
from agents.reporting.recording.name_layout import NameLayout
from agents.reporting.recording.recorder_columns import as_markdown
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import CHAIN, EVENTS, LIMIT, TASK, TEAM, VERDICT, label_agents
from agents.reporting.recording.recorder_map import MOST_LABELS
from agents.reporting.recording.recorder_style import (
    CUT_OFF,
    DOWN,
    IN_SIGHT,
    LEVELS,
    MAYDAY,
    ROUTER,
    colours_of,
    style_lane,
)
from agents.reporting.recording.storey_marks import frame_bounds
from planning.environment.room_labels import find_spaces
from protocol.messages import Point

if TYPE_CHECKING:
    from planning.environment import Environment

Condition: TypeAlias = Literal["linked", "cut off", "down"]
"""Whether links truly join a peer to the base station; ``down``: its process records nothing."""

CONDITIONS: Final = {"linked": IN_SIGHT, "cut off": CUT_OFF, "down": DOWN}

NAMES: Final = "world/names"

LINE_LENGTH: Final = 165
"""Greatest number of characters in a row of events. The viewer shows only one line per row, and cuts off a longer
line."""

EVENT_NS: Final = 100_000_000
"""The times of events are rounded up to multiples of this step, because the viewer cuts off longer numbers."""


class MissionEvent(NamedTuple):
    """Something that a reviewer wants to jump to."""

    at_s: float
    kind: Literal["alarm", "contact", "fault", "leader", "mayday", "setback", "summary"]
    level: Literal["info", "warning", "error"]
    text: str
    """One or more lines."""


class _Name(NamedTuple):
    position: Point
    text: str
    colour: int


class AccountDrawing:
    """Draws the account of a mission. Times are mission time in seconds, and positions are points of the plane.

    Args:
        file: the recording's file.
        mission: lists the peers.
        floor: the map that is drawn; None: unknown, so names stay at their dots.
    """

    def __init__(self, file: RecordingFile, mission: Mission, floor: Environment | None) -> None:
        self._file = file
        self._mission = mission
        self._colours = colours_of(mission)
        self._chains: Sequence[Sequence[Point]] = ()
        self._layout = None if floor is None else _lay_out_names(floor)
        self._maydays: list[tuple[float, float, _Name]] = []
        """For each mayday: the times at which it began and ended, and its label."""
        self._looks: dict[str, tuple[str, int]] = {}
        """Peer → the text and the colour of its name."""
        self._names: list[_Name] = []

    def verdict(self, lines: Iterable[tuple[str, str]]) -> None:
        """Write the verdict: headings with their texts."""
        text = "\n".join(f"- **{as_markdown(heading)}**: {as_markdown(words)}" for heading, words in lines)
        self._file.log(VERDICT, rr.TextDocument(text, media_type=rr.MediaType.MARKDOWN), static=True)

    def event(self, event: MissionEvent) -> None:
        """Add rows to the list of events. A click on the time of a row moves all views there."""
        self._file.set_time(math.ceil(round(event.at_s * 1e9) / EVENT_NS) * EVENT_NS)
        lines = (line for paragraph in event.text.splitlines() for line in wrap(paragraph, LINE_LENGTH))
        for number, line in enumerate(lines):
            row = rr.TextLog(f"      {line}" if number else line, level=LEVELS[event.level])
            self._file.log(f"{EVENTS}/{event.kind}", row)

    def mayday(self, at_s: float, until_s: float | None, position: Point, room: str) -> None:
        """Mark the true position of a call for help with the name of its room, until it has ended."""
        file = self._file
        entity = f"world/maydays/{len(self._maydays)}"
        name = _Name(position, f"MAYDAY {room}", MAYDAY)
        self._maydays.append((at_s, math.inf if until_s is None else until_s, name))
        file.set_time(round(at_s * 1e9))
        places = [file.space.point(position)]
        file.log(
            entity,
            file.space.points(places, colors=MAYDAY, radii=-8.0, labels=name.text, show_labels=False, order=26.0),
        )
        if until_s is not None:
            file.set_time(round(until_s * 1e9))
            file.log(entity, rr.Clear())

    def chains(self, time_s: float, chains: Sequence[Sequence[Point]]) -> None:
        """Replace the drawing of the true links from the base station to each person."""
        if chains != self._chains:
            self._chains = chains
            space = self._file.space
            self._file.gather(round(time_s * 1e9), CHAIN, space.line_columns, space.ways(chains))
            self._file.flush(now=False)

    def router(self, at_s: float, name: str, position: Point) -> None:
        """Add a router that is not a peer, and so has no condition. It stands at its position from ``at_s`` on."""
        self._looks[name] = name, ROUTER
        if name not in self._mission.routers:  # the map already shows the placed routers
            self._file.set_time(round(at_s * 1e9))
            dot = self._file.space.points([self._file.space.point(position)], colors=ROUTER, radii=-4.0, order=30.0)
            self._file.log(f"world/routers/{name}", dot)

    def names(self, time_s: float, positions: Mapping[str, Point]) -> None:
        """Write the names of the open maydays, and of known peers and routers. A line joins each name to its dot."""
        names = [name for from_s, until_s, name in self._maydays if from_s <= time_s < until_s]
        names += (_Name(position, *self._looks[peer]) for peer, position in positions.items())
        if names == self._names:
            return

        file = self._file
        space = self._file.space
        now_ns = round(time_s * 1e9)
        texts = [name.text for name in names]
        colours = np.array([name.colour for name in names], dtype=np.uint32)
        if texts != [name.text for name in self._names]:
            file.set_time(now_ns)
            file.log(NAMES, space.points(labels=texts, colors=colours, radii=0.0, show_labels=True))
            file.log(f"{NAMES}/lines", space.lines(colors=colours, radii=-0.3))
        self._names = names

        dots = [space.point(name.position) for name in names]
        places = dots if self._layout is None else self._layout.place(list(zip(dots, texts, strict=True)))
        file.gather(now_ns, NAMES, space.point_columns, places)
        file.gather(now_ns, f"{NAMES}/lines", space.line_columns, list(zip(dots, places, strict=True)))

    def condition(self, time_s: float, peer: str, condition: Condition) -> None:
        """Style a peer's dot and name for its condition. If the peer is down, clear its path, goal and intention."""
        file = self._file
        mission = self._mission
        home = f"world/peers/{peer}"
        file.set_time(round(time_s * 1e9))

        is_person = peer in mission.person_traits
        label = label_agents(mission).get(peer, peer)
        colour = self._colours[peer]
        radius = -4.0
        if condition == "cut off" and is_person:
            label += " (no contact)"
        elif condition != "linked":
            label = f"{label} ({condition})"
            colour = CONDITIONS[condition]
            radius = -6.0
        self._looks[peer] = label, colour
        file.log(f"{home}/body", file.space.points(colors=colour, radii=radius, labels=label, show_labels=False))

        if not is_person:
            style_lane(file, f"{TEAM}/{peer}", CONDITIONS)
            file.enter(f"{TEAM}/{peer}", condition)
        if condition == "down":
            for wish in ("path", "target", "intention"):
                file.log(f"{home}/{wish}", rr.Clear())
            steers = mission.motion == "steering" and mission.entry(peer).role == "robot"
            for lane in ("mode", LIMIT, TASK) if steers else ("mode",):
                file.log(f"{lane}/{peer}", rr.StateChange(state="down"))


def _lay_out_names(floor: Environment) -> NameLayout:
    if (building := floor.building) is not None:
        return NameLayout(frame_bounds(floor, building), [storey.elevation_m for storey in building.storeys], ())
    rooms = [(space.position, space.name) for space in find_spaces(floor.rooms, floor.polygon)]
    return NameLayout(floor.bounds, (), rooms if len(rooms) <= MOST_LABELS else ())
