"""Draws the hops over which messages travel in a team whose peers relay."""

from __future__ import annotations

from typing import Final, NamedTuple

from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_style import BASE_STATION, SIGHT, faded
from protocol.messages import Point

HOME: Final = "world/radio"

LEADER: Final = 0xD58CFFFF

Hop = tuple[Point, Point]
"""The positions of the sender and of the receiver."""


class Hops(NamedTuple):
    """The hops at a moment."""

    links: tuple[Hop, ...]
    """The pairs of peers that hear each other directly; one entry stands for both directions."""
    from_base: tuple[Hop, ...]
    """The hops over which the base station's messages reach everybody."""
    from_leader: tuple[Hop, ...]
    """The hops over which the leader's messages reach everybody, if the leader is not the base station."""


def style_hops(file: RecordingFile) -> None:
    """Set the style of the hops, once."""
    file.log(f"{HOME}/links", file.space.lines(colors=faded(SIGHT, 0x50), radii=-0.5, order=5.5), static=True)
    for entity, colour, order in (("from_leader", LEADER, 11.0), ("from_base", BASE_STATION, 12.0)):
        file.log(f"{HOME}/{entity}", file.space.arrows(colors=colour, radii=-0.75, order=order), static=True)


def draw_hops(file: RecordingFile, now_ns: int, hops: Hops) -> None:
    """Replace the drawing of the hops."""
    space = file.space
    file.gather(now_ns, f"{HOME}/links", space.line_columns, space.ways(hops.links))
    file.gather(now_ns, f"{HOME}/from_base", space.arrow_columns, space.ways(hops.from_base))
    file.gather(now_ns, f"{HOME}/from_leader", space.arrow_columns, space.ways(hops.from_leader))
