"""Draws the hops over which words travel in a team whose peers pass on what they hear."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final, NamedTuple

import rerun as rr

from agents.peer.recording.recorder_columns import links_columns
from agents.peer.recording.recorder_file import RecordingFile
from agents.peer.recording.recorder_style import BASE_STATION, SIGHT, faded
from protocol.messages import Point

HOME: Final = "world/radio"

LEADER: Final = 0xD58CFFFF

Hop = tuple[Point, Point]
"""Where the one who sends is, and the one who hears."""


class Hops(NamedTuple):
    """The hops at a moment."""

    links: tuple[Hop, ...]
    """The pairs of peers that hear each other directly; one entry stands for both directions."""
    from_base: tuple[Hop, ...]
    """The hops over which the base station's messages reach everybody."""
    from_leader: tuple[Hop, ...]
    """The hops over which the leader's messages reach everybody, if another peer leads."""


def style_hops(file: RecordingFile) -> None:
    """Set the style of the hops, once."""
    file.log(
        f"{HOME}/links", rr.LineStrips2D.from_fields(colors=faded(SIGHT, 0x50), radii=-0.5, draw_order=5.5), static=True
    )
    for entity, colour, width, order in (("from_leader", LEADER, 0.75, 11.0), ("from_base", BASE_STATION, 0.75, 12.0)):
        file.log(
            f"{HOME}/{entity}", rr.Arrows2D.from_fields(colors=colour, radii=-width, draw_order=order), static=True
        )


def draw_hops(file: RecordingFile, now_ns: int, hops: Hops) -> None:
    """Replace the drawing of the hops."""
    file.gather(now_ns, f"{HOME}/links", links_columns, file.panels.ways(hops.links))
    file.gather(now_ns, f"{HOME}/from_base", _arrow_columns, file.panels.ways(hops.from_base))
    file.gather(now_ns, f"{HOME}/from_leader", _arrow_columns, file.panels.ways(hops.from_leader))


def _arrow_columns(rows: list[Sequence[Hop]]) -> Iterable[Any]:
    """Any number of arrows per row."""
    hops = [hop for row in rows for hop in row]
    vectors = [(ends[0] - begins[0], ends[1] - begins[1]) for begins, ends in hops]
    columns = rr.Arrows2D.columns(origins=[begins for begins, _ in hops], vectors=vectors)
    return columns.partition([len(row) for row in rows])  # type: ignore[no-any-return]
