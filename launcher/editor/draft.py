"""What the user has chosen so far. Positions are in metres, in the map frame."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct
from msgspec.structs import replace

from protocol.messages import Point


class Stroke(Struct, frozen=True):
    """A correction of the floor.

    A ``wall`` is the line between the two points. A ``door`` opens the wall that lies nearest to their middle.
    ``erase`` and ``block`` make floor, or an obstacle, of the box with these corners.
    """

    tool: Literal["wall", "door", "erase", "block"]
    start: Point
    end: Point


class RoomName(Struct, frozen=True):
    """The name of the room around a position. An empty name takes the room's name away."""

    position: Point
    name: str


class PlanDraft(Struct, frozen=True, kw_only=True):
    """A plan and the user's choices. Sightline suggests a value for each choice that is None."""

    file: str
    """Of the plan."""
    levels: tuple[str, ...] = ()
    """The levels or pages among which the user chooses; empty if the file has only one."""
    level: str = ""
    options: tuple[tuple[str, str], ...] = ()
    """Keys and values behind ``#``. The value of the empty key is passed on as it is."""
    ruler: tuple[Point, Point] | None = None
    """The two points by which the scale was set."""
    strokes: tuple[Stroke, ...] = ()
    names: tuple[RoomName, ...] = ()
    """Later names replace earlier ones, and those of the file."""
    base: Point | None = None
    start: Point | None = None
    """Of the person."""
    robot: str | None = None
    """The name of a kind."""
    count: int | None = None


def rescaled(draft: PlanDraft, factor: float) -> PlanDraft:
    """The draft on a picture that is so many times as large. Every position keeps its place on the picture."""

    def moved(point: Point) -> Point:
        return factor * point[0], factor * point[1]  # the origin is a corner of the picture

    return replace(
        draft,
        ruler=draft.ruler and (moved(draft.ruler[0]), moved(draft.ruler[1])),
        strokes=tuple(Stroke(one.tool, moved(one.start), moved(one.end)) for one in draft.strokes),
        names=tuple(RoomName(moved(one.position), one.name) for one in draft.names),
        base=draft.base and moved(draft.base),
        start=draft.start and moved(draft.start),
    )


class EditRefused(ValueError):
    """A request of the page that cannot be carried out. The text is a sentence for the user."""
