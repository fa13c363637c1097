"""The draft, which holds the user's choices so far. Positions are in metres, in the map frame."""

from __future__ import annotations

from typing import Literal, TypeAlias

from msgspec import Struct
from msgspec.structs import replace

from launcher.describe.starter.radios import RadioName
from protocol.messages import Point


class Stroke(Struct, frozen=True, tag=True):
    """A correction of the floor.

    A ``wall`` is the line between the two points. A ``door`` opens the wall that lies nearest to their midpoint.
    The other tools fill the box with these two corners: ``erase`` with floor, ``block`` with an obstacle, and ``clear``
    with a see-through obstacle.
    """

    tool: Literal["wall", "door", "erase", "block", "clear"]
    start: Point
    end: Point


class Ruling(Struct, frozen=True, tag=True):
    """The user's answer to some doubts. ``tool`` says what their area becomes; ``keep`` leaves the area unchanged."""

    tool: Literal["erase", "block", "clear", "keep"]
    areas: tuple[tuple[tuple[Point, ...], ...], ...]
    """Polygons, each with its outer ring first."""


FloorCorrection: TypeAlias = Stroke | Ruling


class RoomName(Struct, frozen=True):
    """The name of the room around a position. An empty name takes the room's name away."""

    position: Point
    name: str


class ScenarioCopy(Struct, frozen=True):
    """The content of a scenario, and the file from which it was read."""

    file: str
    content: bytes
    unasked: tuple[str, ...] = ()
    """The lines of that file that have had to go while no page could ask. The next save asks about them."""


class PlanDraft(Struct, frozen=True, kw_only=True, tag=True):
    """A plan, its corrections, and its team.

    The team is either the user's ``scenario``, or the choices from ``base`` to ``north_deg``, from which a new scenario
    is written. Sightline suggests a value for each choice that is None.
    """

    file: str
    """The plan's file."""
    levels: tuple[str, ...] = ()
    """The levels or pages among which the user chooses; empty if the file has only one."""
    level: str = ""
    options: tuple[tuple[str, str], ...] = ()
    """The keys and values after ``#`` in the file's name. An entry with an empty key is passed to the reader
    unchanged."""
    storey: int | None = None
    """If the file is read as a building: the number of the storey that this draft is about."""
    ruler: tuple[Point, Point] | None = None
    """The two points by which the scale was set."""
    strokes: tuple[FloorCorrection, ...] = ()
    names: tuple[RoomName, ...] = ()
    """The names that the user has given to rooms. A later name replaces an earlier name, and a name from the file."""
    scenario: ScenarioCopy | None = None
    """The scenario that the user has opened, or has changed by hand since the editor wrote it."""
    base: Point | None = None
    """The base station's position. With a ``scenario``, it repeats that scenario's value, and selects the floor."""
    start: Point | None = None
    """The person's start."""
    robot: str | None = None
    """The name of the robots' kind."""
    count: int | None = None
    """The number of robots."""
    heeds: bool = False
    """Whether the person waits when told to. With slow robots, the person always does."""
    radio: RadioName | None = None
    """The team's radio; None for a radio that walls block."""
    climbs: bool = False
    """Whether the robots take stairs. This matters only in a building."""
    north_deg: float | None = None
    """The direction of north, counter-clockwise from the x axis of the map or of the building; None if unknown."""


def rescaled(draft: PlanDraft, factor: float) -> PlanDraft:
    """Return the draft with its picture scaled by ``factor``. Every position keeps its place on the picture."""

    def moved(point: Point) -> Point:
        return factor * point[0], factor * point[1]  # the origin is a corner of the picture

    def corrected(one: FloorCorrection) -> FloorCorrection:
        if isinstance(one, Stroke):
            return Stroke(one.tool, moved(one.start), moved(one.end))
        return Ruling(one.tool, tuple(tuple(tuple(map(moved, ring)) for ring in area) for area in one.areas))

    return replace(
        draft,
        ruler=draft.ruler and (moved(draft.ruler[0]), moved(draft.ruler[1])),
        strokes=tuple(map(corrected, draft.strokes)),
        names=tuple(RoomName(moved(one.position), one.name) for one in draft.names),
        base=draft.base and moved(draft.base),
        start=draft.start and moved(draft.start),
    )


class EditRefused(ValueError):
    """A request of the page that cannot be carried out. The text is a sentence for the user."""
