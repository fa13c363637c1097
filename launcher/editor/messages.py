"""The messages between page and server; ``page/drafts.d.ts`` has the same types. Metres, map frame.

In a building, the map frame is the frame of the shown storey's plan. Fields in the building's frame say so.

For each request, the server first sends the messages that show the result. Then it answers with the console's
:class:`~launcher.watch.console.frames.AnswerFrame`.
"""

from __future__ import annotations

from typing import Annotated, Literal, TypeAlias

from msgspec import Meta, Struct

from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.starter.radios import RadioName
from launcher.editor.draft import RoomName, Stroke
from launcher.editor.storeys.building_draft import StoreyPose
from launcher.simulate.sizing.answer import BasePlace, Remedy
from planning.building_limits import MOST_TURNS, LiftKind
from planning.environment.plan_doubts import DoubtKind
from planning.map_files.storeys.drawn_building import Corner
from planning.world.shown_zone import ShownZone
from protocol.messages import Point

_Text: TypeAlias = Annotated[str, Meta(max_length=1000)]
_Number: TypeAlias = Annotated[int, Meta(ge=0)]

Rings: TypeAlias = list[list[Point]]
"""An area, given as all points that lie within an odd number of these rings."""

Step: TypeAlias = Literal["plan", "scale", "floor", "lay", "rooms", "stairs", "places", "robots", "run"]
"""A step of the page."""

Consent: TypeAlias = Literal["unasked", "change", "keep"]
"""Whether an edit may change further lines of the user's scenario."""


class PageRequest(Struct, frozen=True, kw_only=True, tag_field="kind"):
    """The base of all requests."""

    id: int = 0


class ChooseReading(PageRequest, frozen=True, tag="reading"):
    """Read the plan with another level or other options."""

    level: _Text
    options: tuple[tuple[_Text, _Text], ...]


class SetScale(PageRequest, frozen=True, tag="scale"):
    """Scale the picture so that the two points of ``ruler`` lie ``length_m`` apart."""

    ruler: tuple[Point, Point]
    length_m: Annotated[float, Meta(ge=0.01, le=1e4)]


class AddStroke(PageRequest, frozen=True, tag="stroke"):
    """Correct the floor."""

    stroke: Stroke


class SettleDoubts(PageRequest, frozen=True, tag="doubts"):
    """Give some doubts the same answer. ``clear`` is an obstacle that stops wheels but not sight."""

    numbers: tuple[int, ...]
    answer: Literal["wall", "floor", "clear"]


class NameRoom(PageRequest, frozen=True, tag="room"):
    """Give a room a name, or remove its name."""

    room: RoomName


class PlaceSomebody(PageRequest, frozen=True, tag="place"):
    """Put the base station, or the person's start, at a position."""

    who: Literal["base", "start"]
    position: Point


class ChooseRobots(PageRequest, frozen=True, tag="robots"):
    """Choose the robots' kind, number or radio, or whether the person waits. None leaves a choice as it is."""

    robot: _Text | None = None
    count: Annotated[int, Meta(ge=1, le=MOST_ROBOTS)] | None = None
    heeds: bool | None = None
    radio: RadioName | None = None
    climbs: bool | None = None


class SetNorth(PageRequest, frozen=True, tag="north"):
    """Say where north is on the plan that is shown."""

    north_deg: Annotated[float, Meta(ge=-360, le=360)] | None
    """The direction of north, counter-clockwise from the plan's x axis; None if unknown."""


class TakeAnswer(PageRequest, frozen=True, tag="answer"):
    """Accept the number of robots that the search for a team size recommends, and the positions that it has chosen.

    In a building, the positions are in the building's frame, whichever storey is shown.
    """

    count: Annotated[int, Meta(ge=1, le=MOST_ROBOTS)]
    base: Point
    start: Point


DraftEdit: TypeAlias = (
    ChooseReading
    | SetScale
    | AddStroke
    | SettleDoubts
    | NameRoom
    | PlaceSomebody
    | ChooseRobots
    | SetNorth
    | TakeAnswer
)


class ShowStorey(PageRequest, frozen=True, tag="show"):
    """Show another storey. Further edits apply to that storey."""

    number: _Number


class NameStorey(PageRequest, frozen=True, tag="storey"):
    """Give the storey a name and an elevation."""

    name: _Text
    elevation_m: Annotated[float, Meta(ge=-1e4, le=1e4)]


class RemoveStorey(PageRequest, frozen=True, tag="remove"):
    """Remove the storey with its stairs."""


class LayStorey(PageRequest, frozen=True, tag="lay"):
    """Shift or turn the storey until its point ``own`` lies on ``to``. A turn is around the last shifted point."""

    how: Literal["shift", "turn"]
    own: Corner
    to: Corner


class AddStairs(PageRequest, frozen=True, tag="stairs"):
    """Join two storeys."""

    storeys: tuple[_Number, _Number]
    path: Annotated[tuple[Corner, ...], Meta(min_length=2, max_length=2 + MOST_TURNS)]
    """The centre line of the stairs, in the building's frame. It begins on the first storey, passes any bends, and ends
    on the second storey."""
    width_m: Annotated[float, Meta(ge=0.5, le=10.0)]
    form: Literal["stairs", "winders", "ramp"] = "stairs"
    """Stairs and ramps have a level landing at each bend. Winders have steps in their bends instead."""


class RemoveStairs(PageRequest, frozen=True, tag="unjoin"):
    """Remove the stairs with this index."""

    number: _Number


class AddLift(PageRequest, frozen=True, tag="lift"):
    """Add a lift, or another connection that only persons take. It stops on each storey whose floor it overlaps."""

    corners: tuple[Corner, Corner]
    """Two opposite corners of the box around the lift's cabin and its doorway."""
    form: LiftKind = "lift"


class RemoveLift(PageRequest, frozen=True, tag="unlift"):
    """Remove the lift with this index."""

    number: _Number


StoreyEdit: TypeAlias = (
    ShowStorey | NameStorey | RemoveStorey | LayStorey | AddStairs | RemoveStairs | AddLift | RemoveLift
)


class BeginUpload(PageRequest, frozen=True, tag="upload"):
    """Announce files by name and size in bytes."""

    files: list[tuple[_Text, Annotated[int, Meta(ge=0)]]]


class UploadPiece(PageRequest, frozen=True, tag="piece"):
    """The next bytes of the file with this index."""

    file: Annotated[int, Meta(ge=0)]
    content: bytes


class SaveDraft(PageRequest, frozen=True, tag="save"):
    """Save map and scenario under a name. ``then`` may ask to watch a mission, or to search for the team's size."""

    name: _Text
    then: Literal["watch", "size"] | None = None
    time_s: Annotated[int, Meta(ge=0, le=86400)] = 120
    """The time to spend on the search for the team's size."""
    replaces: tuple[_Text, ...] = ()
    """The files that were in the way, and that the user has agreed to replace."""
    accepts: str = ""
    """The objection that the user has read, and in spite of which the files are saved."""


class AnswerQuestion(PageRequest, frozen=True, tag="consent"):
    """Answer the open :class:`LinesQuestion`."""

    answer: Literal["change", "keep", "cancel"]


class PlainRequest(PageRequest, frozen=True, tag="do"):
    """A request without arguments."""

    what: Literal["open", "add", "undo", "redo", "team", "finish"]
    """Open the uploaded plan, add it as a storey, undo or redo an edit, show the team, or finish the search."""


EditorRequest: TypeAlias = (
    DraftEdit | StoreyEdit | BeginUpload | UploadPiece | SaveDraft | AnswerQuestion | PlainRequest
)


class FloorView(Struct, frozen=True, kw_only=True):
    """The floor as it would be saved."""

    rings: Rings
    area_m2: float
    sides_m: tuple[float, float]
    cut_off: Rings
    cut_off_m2: float
    unexplored: Rings
    see_through: Rings


class DoubtView(Struct, frozen=True, kw_only=True):
    """A doubt that is still open."""

    number: int
    kind: DoubtKind
    text: str
    rings: Rings
    position: Point


class ReadingView(Struct, frozen=True, kw_only=True):
    """Another way to read the picture."""

    label: str
    options: tuple[tuple[str, str], ...]
    """The options that select this reading. They are added to the present options."""
    rings: Rings
    """The rough outline of this reading's floor."""


class RoomView(Struct, frozen=True, kw_only=True):
    """A named room."""

    name: str
    outline: list[Point]
    middle: Point
    is_numbered: bool
    """Whether the room has a number, because nobody has named it."""


class DraftTeam(Struct, frozen=True, kw_only=True):
    """The team as it would be saved: the user's choices, and suggestions for the rest."""

    kinds: list[tuple[str, str]]
    """The name and the label of each kind of robot."""
    robot: str
    radios: list[tuple[RadioName, str]]
    """The name and the label of each radio."""
    radio: RadioName
    count: int
    heeds: bool = False
    is_slow: bool = False
    """Whether the robots are so slow that the person has to wait for them."""
    rough_count: int | None = None
    """The rough number of robots, as the commands print it."""
    base: Point | None
    start: Point | None
    """The person's start. It is None if the floor has no room, or if the start is on another storey than the shown one.
    The same holds for ``base``."""
    fault: str = ""
    """Why this team cannot be saved."""
    warnings: tuple[str, ...] = ()
    north_deg: float | None = None
    """The direction of north, counter-clockwise from the x axis of the shown plan; None if unknown."""
    climbs: bool = False
    storey: str = ""
    """In a building, the name of the storey of base station and person."""
    shares: str = ""
    """How many robots on wheels start on each storey, in words."""


class StoreyView(Struct, frozen=True, kw_only=True):
    """One storey of a building."""

    name: str
    elevation_m: float
    pose: StoreyPose
    doubts: int
    """The number of the storey's open doubts."""


class StairsView(Struct, frozen=True, kw_only=True):
    """One flight; building's frame."""

    path: list[Point]
    rings: Rings
    storeys: tuple[int, int]
    """The numbers of the storeys at the first and at the last point of the path."""
    is_ramp: bool


class BuildingView(Struct, frozen=True, kw_only=True):
    """The building around the storey that is shown."""

    name: str
    storeys: list[StoreyView]
    shown: int
    pin: Point | None
    """The point around which the shown storey turns."""
    beneath: str
    """The name of the storey on which the shown storey is laid; empty for the first storey."""
    floor_beneath: Rings
    """The floor of the storey beneath, in the building's frame."""
    stairs: list[StairsView]
    lifts: Rings
    """The cabins on the shown storey; building's frame."""
    stops: list[tuple[str, ...]]
    """The storeys of each lift of the building."""
    kinds: list[LiftKind]
    """The kind of each lift of the building."""
    apart: list[str]
    """The storeys that no stairs or lift join to the first storey."""
    fault: str
    """Why storeys and stairs do not fit together."""


class MarkView(Struct, frozen=True, kw_only=True):
    """A position that the user's scenario states."""

    kind: str
    """``base``, ``start``, ``goal``, ``robot`` or ``router``."""
    label: str
    position: Point


class ScenarioView(Struct, frozen=True, kw_only=True):
    """The user's scenario."""

    file: str
    """The scenario's name."""
    is_readable: bool = True
    fault: str = ""
    """Why ``sightline check`` would refuse the scenario."""
    marks: list[MarkView] = []
    """The positions on the shown storey."""
    zones: list[ShownZone] = []
    """The zones on the shown storey, in the building's frame."""


class DraftView(Struct, frozen=True, kw_only=True):
    """A draft, and all that is derived from it."""

    file: str
    """The plan's name."""
    is_picture: bool
    levels: tuple[str, ...]
    level: str
    options: tuple[tuple[str, str], ...]
    picture: str
    """The address of the original plan; empty if there is none."""
    bounds: tuple[float, float, float, float] | None
    """The bounds of the original plan's picture."""
    needs_scale: bool
    ruler: tuple[Point, Point] | None
    refusal: str
    assumptions: list[str]
    floor: FloorView | None
    doubts: list[DoubtView]
    """The open doubts, the most important first."""
    readings: list[ReadingView]
    strokes: list[tuple[str, Rings]]
    """The tool and the area of each correction."""
    rooms: list[RoomView]
    left_out: list[str]
    """The names of the rooms that are not saved, because they have no floor. In a building, of all storeys."""
    team: DraftTeam | None
    """The team. Computing it takes long on a large floor, so it is None until the page asks for it."""
    building: BuildingView | None = None
    scenario: ScenarioView | None = None
    """None if the editor writes a new scenario."""


class DraftFrame(Struct, frozen=True, kw_only=True, tag_field="kind", tag="draft"):
    """The present draft; None before the first plan."""

    draft: DraftView | None = None
    can_undo: bool = False
    can_redo: bool = False
    note: str = ""
    """What has just happened, if the page would not show it otherwise."""
    step: Step | None = None
    """The step that shows what has just been undone or redone."""


class WeakSpot(Struct, frozen=True):
    """A place where simulated tours lost contact."""

    number: int
    position: Point
    """The spot's position. If ``storey`` is given, the position is in the building's frame."""
    storey: str = ""


class SizingLine(Struct, frozen=True):
    """The fields that the page shows from one line of ``sightline size --json-lines``."""

    progress: float = 0.0
    finished: bool = False
    robots: int | None = None
    headline: str = ""
    remarks: tuple[str, ...] = ()
    with_routers: str = ""
    weak_places: tuple[WeakSpot, ...] = ()
    places: tuple[BasePlace, ...] = ()
    remedies: tuple[Remedy, ...] = ()


class SavingState(Struct, frozen=True, kw_only=True):
    """Whether the disk holds the present draft."""

    name: str = ""
    """The name under which the draft was last saved."""
    saved: tuple[str, ...] = ()
    """The files that hold the present draft."""
    changed: tuple[str, ...] = ()
    """The files that were opened or saved for the present draft, and that somebody has changed or removed since."""
    ignored: str = ""
    """Why the draft cannot take up what the scenario's file holds now."""
    is_edited: bool = False
    """Whether the draft has changes that are not saved."""
    command: str = ""
    """The command that recovers these changes."""
    fault: str = ""
    """Why these changes cannot be recovered."""


class LinesQuestion(Struct, frozen=True, kw_only=True, tag=True):
    """Asks whether an edit may change lines of the user's scenario that its control does not stand for."""

    reason: str
    old: tuple[str, ...]
    """The lines that would go."""
    new: tuple[str, ...]
    """The lines that would come."""
    may_keep: bool
    """Whether the edit can also be made without these changes."""


class SaveQuestion(Struct, frozen=True, kw_only=True):
    """What has kept the draft from being saved."""

    text: str
    in_the_way: tuple[str, ...]
    """The files that hold something that the editor has not seen."""
    objection: str
    """The part of the text that is about the scenario's content."""
    lines: tuple[str, ...]
    """The lines of the scenario that would go."""


class WorkFrame(Struct, frozen=True, kw_only=True, tag_field="kind", tag="work"):
    """The server's current work, and the results of trying the saved scenario."""

    busy: str = ""
    """The work that the user is waiting for; empty if there is none."""
    compiling: bool = False
    """Whether the kernels of missions are being compiled. That happens once after an installation."""
    folder: str
    saving: SavingState = SavingState()
    save_question: SaveQuestion | None = None
    lines_question: LinesQuestion | None = None
    mission: str = ""
    """The address of a console that shows a mission."""
    sizing: SizingLine | None = None
    sizing_fault: str = ""
    report: str = ""
    """The address of the report."""
