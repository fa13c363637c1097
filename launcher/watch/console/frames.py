"""The frames that server and page exchange: JSON texts on a WebSocket, each an object with a ``kind``.

A binary message, in either direction, is one Opus packet of voice. Without a WebSocket the same messages travel by
:mod:`launcher.watch.console.page_polling`. In a building, positions are points of the plane (:mod:`planning.plane`) in
both directions.
"""

from __future__ import annotations

from dataclasses import asdict
from typing import Annotated, Any, Final, Literal, TypeAlias

import msgspec

from agents.core.hold_ups import name_hold_ups
from agents.mission import Mission
from launcher.run.live.fault_order import Action
from launcher.run.live.person_view import Contact
from launcher.watch.console.signal_scale import SignalScale
from launcher.wording import is_named
from planning.world.shown_zone import show_zones
from protocol.carrying.notices import Capacity
from protocol.messages import Envelope, Instruction, MapArea, MapBuilding, MapReport, Name, OrderIds, Point
from protocol.messages.wire_types import Seconds

SHOWN: Final = (
    "team", "roster", "robot_radius_m", "agent_radius_m", "robot_speed_m_s", "agent_speed_m_s", "control_hz",
    "heartbeat_hz", "planning_period_s", "retreat_after_s", "duration_s", "epoch_unix_s", "announces",
    "agent_simulated", "pose_error_m", "topology",
)  # fmt: skip
"""The fields of a mission that pages get. Folders, drivers and credentials are withheld."""


class _Frame(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind"):
    pass


class MissionFrame(_Frame, frozen=True, kw_only=True, tag="mission"):
    """Describes the mission. This is the first frame."""

    mission: dict[str, Any]
    source: Literal["live", "simulation", "recording"]
    orders: tuple[str, ...]
    """The kinds of request that a page may send: ``order``, ``goal``, ``fault``."""


class MapFrame(_Frame, frozen=True, kw_only=True, tag="map"):
    """The team's map of the floor or the building."""

    map: MapReport


class OwnerFrame(_Frame, frozen=True, kw_only=True, tag="owner"):
    """The first frame of a person's page."""

    mission: str
    """An id that differs between missions and between persons, and for which a phone stores a mayday. So a stored
    mayday is not used in another mission."""
    counts_steps: bool = False
    """Whether the page is to send the readings of the phone's motion sensors."""


class BuildingFrame(_Frame, frozen=True, kw_only=True, tag="building"):
    """Storeys and stairs, for a person's page, which gets no map."""

    building: MapBuilding


class SignalFrame(_Frame, frozen=True, kw_only=True, tag="signal"):
    """How well the team receives a person's device, for that person's page. It applies until the next such frame."""

    scale: SignalScale
    radio: str
    """The peer that has measured the signal."""
    signal_dbm: float | None
    """The received power; None if no peer has recently reported one."""


class PlanFrame(_Frame, frozen=True, kw_only=True, tag="plan"):
    """The picture that the map was made from, if there is one. A building has one for each storey."""

    webp: bytes
    bounds: tuple[float, float, float, float]
    """Left, bottom, right and top of the picture: metres, map frame."""
    storey: int = 0


class RevisionFrame(_Frame, frozen=True, kw_only=True, tag="revision"):
    """How the team's corrections of the map have changed since the last such frame.

    Every page gets every such frame.
    """

    time_s: float
    """Mission time from which the revision applies. A page that plays a recording gets the later revisions too."""
    removed: tuple[int, ...]
    """The removed areas, as indices into the previous list of areas."""
    added: tuple[MapArea, ...]
    """The new areas. They are appended to the areas that remain."""


class ContactFrame(_Frame, frozen=True, kw_only=True, tag="contact"):
    """The believed contact, valid until the next such frame.

    Every page gets every such frame, and no page judges contact itself.
    """

    time_s: float
    """Mission time from which the frame applies, as in ``revision``."""
    team: Contact
    """The contact of the person, or of all persons of a crew who are inside."""
    persons: dict[str, Contact]
    states: dict[str, str]
    """The state of each person of a crew, as in the message ``chain``."""
    reviewed: str = ""
    """In a replay, what the review says of a break at this time, in whole sentences."""


class FaultFrame(_Frame, frozen=True, kw_only=True, tag="fault"):
    """The beginning of a failure, for the timeline. Every page gets every such frame."""

    time_s: float
    """Mission time at which the failure began. The frame may come some seconds later."""
    cause: str
    """``silent`` if the contact with a peer was lost; otherwise the cause of an alarm."""
    who: str | None


class ReachFrame(_Frame, frozen=True, kw_only=True, tag="reach"):
    """The floor that no chain of the team is expected to reach, until the next such frame."""

    pitch_m: float = 0.0
    beyond: tuple[tuple[float, float, float], ...] = ()
    """Strips of the height ``pitch_m``, as in the message ``coverage``. Empty if the team reaches the whole floor, or
    if its reach is unknown."""


class MessagesFrame(_Frame, frozen=True, kw_only=True, tag="messages"):
    """The messages that the team has published since the last such frame."""

    time_s: float
    """Mission time."""
    messages: tuple[Envelope, ...]
    is_recap: bool = False
    """Whether the messages are the latest of each kind, however old. If so, each message counts from the time at which
    it was sent."""


class PastFrame(_Frame, frozen=True, kw_only=True, tag="past"):
    """The messages of the last minutes, in one frame per second, for pages that open later."""

    frames: tuple[MessagesFrame, ...]


class PeersFrame(_Frame, frozen=True, kw_only=True, tag="peers"):
    """The peers whose processes are up."""

    up: tuple[str, ...]


class TruthFrame(_Frame, frozen=True, kw_only=True, tag="truth"):
    """The agent's true position. Only simulations and recordings have it."""

    time_s: float
    agent: Point
    """The agent's position. For a crew, this is the position of the first person of ``crew``."""
    crew: dict[str, Point] = {}
    """The position of each simulated person of a crew."""


class PlayingFrame(_Frame, frozen=True, kw_only=True, tag="playing"):
    """The state of the playback of a simulation or a recording."""

    at_s: float
    duration_s: float
    speed: float
    """Seconds of mission time per second of playback."""
    paused: bool


class AnswerFrame(_Frame, frozen=True, kw_only=True, tag="answer"):
    """The result of a page's request."""

    id: int
    accepted: bool
    text: str
    doubt: Literal["waiting", "partly", "unknown"] | None = None
    """Why an order is neither accepted nor refused. ``waiting``: another answer follows. ``partly``: only a part of
    the team has confirmed it. ``unknown``: nobody has answered."""
    who: str = ""
    """Who has confirmed an order and who has not, in sentences."""
    order: str = ""
    """The order's id, under which the message ``chain`` lists it."""


class SimulatorFrame(_Frame, frozen=True, kw_only=True, tag="simulator"):
    """Whether the external simulator of a live team is paused. The team sends nothing during a pause."""

    stands: bool


class EndedFrame(_Frame, frozen=True, kw_only=True, tag="ended"):
    """Tells a page that there is nothing more to show."""

    text: str


TextState: TypeAlias = Literal["sending", "waiting", "delivered", "refused", "received"]
"""The state of a text. ``sending``: the peer at this end does not have the text yet. ``waiting``: that peer has the
text, but the other end does not."""


class TextLine(msgspec.Struct, frozen=True, kw_only=True):
    """A text or a mayday that this end of the chain has sent or received."""

    id: str
    sender: str
    channel: str
    text: str
    at_s: float
    """Mission time at which the text was sent."""
    state: TextState
    reason: str = ""
    """Why the text was refused."""
    acknowledgement: TextState | None = None
    """The state of a mayday's acknowledgement; None if this end knows of none."""
    ending: TextState | None = None
    """The state of the text that ends a mayday; None if this end knows of none."""
    agents: tuple[str, ...] = ()
    """At the base station of a crew: the person who has sent the text, or the persons to whom the text is addressed.
    Empty if the text is for all."""
    waits_for: tuple[str, ...] = ()
    """The persons of a crew who do not have the text yet."""


class TextsFrame(_Frame, frozen=True, kw_only=True, tag="texts"):
    """All the latest texts, the oldest first."""

    lines: tuple[TextLine, ...]
    is_whole: bool = True
    """False until the peer at this end has reported its texts to the server."""


class CallsFrame(_Frame, frozen=True, kw_only=True, tag="calls"):
    """Where the team believed the callers of the open maydays to be when they called."""

    where: dict[str, str]
    """Id of a :class:`TextLine` → sentences."""


class CapacityFrame(_Frame, frozen=True, kw_only=True, tag="capacity"):
    """The capacity of the chain. A page that gets this frame may send texts and voice."""

    capacity: Capacity | None
    """The chain's capacity; None if the peer at this end is silent."""
    voice_refusal: str
    """Why the peer at this end has just refused voice; empty if it has not."""
    crew: dict[str, Capacity] = {}
    """At the base station of a crew: the capacity of the chain to each person. ``capacity`` is then the lowest capacity
    among the persons in reach."""
    speaker: str = ""
    """The person of a crew whose voice is played."""


ConsoleFrame: TypeAlias = (
    MissionFrame
    | MapFrame
    | OwnerFrame
    | BuildingFrame
    | SignalFrame
    | PlanFrame
    | RevisionFrame
    | ContactFrame
    | FaultFrame
    | ReachFrame
    | MessagesFrame
    | PastFrame
    | PeersFrame
    | TruthFrame
    | PlayingFrame
    | AnswerFrame
    | SimulatorFrame
    | EndedFrame
    | TextsFrame
    | CallsFrame
    | CapacityFrame
)


class WantedGoal(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A goal to which a page sends a simulated person."""

    position: Point
    agent: Name | None = None
    """The person of a crew who is to go; None: the first person."""


class WantedFault(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A fault to be caused or ended."""

    action: Action
    who: Name | tuple[Name, ...] | None = None
    for_s: Seconds | None = None


class Ask(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", tag="ask", forbid_unknown_fields=True):
    """A page's request to the team: an order, a goal or a fault."""

    id: int
    order: Instruction | None = None
    goal: WantedGoal | None = None
    fault: WantedFault | None = None
    area: Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=64)] | None = None
    """The vertices of the polygon that an order closes or opens, metres, map frame."""
    keeps_walls: bool | None = None
    """False if an ``open`` is to remove the plan's walls from the area."""
    only_seen: bool = False
    """Whether the order opens only the plan's walls that scanners see through."""
    ends: OrderIds = ()
    """The orders that a ``go_on`` or an ``open`` ends. If this is empty, the team chooses the orders."""


class Play(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", tag="play", forbid_unknown_fields=True):
    """A page's request to change the playback of a simulation or a recording."""

    at_s: Annotated[float, msgspec.Meta(ge=0.0, le=1e6)] | None = None
    """Mission time to go to."""
    speed: Annotated[float, msgspec.Meta(ge=0.1, le=100.0)] | None = None
    paused: bool | None = None


class _Sending(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", forbid_unknown_fields=True):
    id: int
    token: Annotated[str, msgspec.Meta(pattern="^[0-9a-f-]{1,40}$")]
    """An id that stays the same if the page sends this request again after its connection broke."""


class Write(_Sending, frozen=True, kw_only=True, tag="write"):
    """A page sends a text to the other end of the chain."""

    channel: Literal["text", "mayday"]
    text: Annotated[str, msgspec.Meta(min_length=1)]
    agent: Name | None = None
    """The person of a crew whom the text is for; None for all."""
    age_s: Annotated[float, msgspec.Meta(ge=0.0)] = 0.0
    """Time for which the text has waited in the page, by the wall clock."""


class Acknowledge(_Sending, frozen=True, kw_only=True, tag="acknowledge"):
    """An operator acknowledges a mayday, or ends it."""

    at_s: float
    """The ``at_s`` of the mayday's :class:`TextLine`."""
    agent: Name | None = None
    """The person of a crew who has called."""
    ends: bool = False


class SpeakTo(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", tag="speak_to", forbid_unknown_fields=True):
    """A page chooses the person who gets its voice from now on."""

    agent: Name | None = None
    """A person of a crew; None for all."""


class Motion(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", tag="motion", forbid_unknown_fields=True):
    """A person's page sends readings of the phone's motion sensors."""

    id: int
    batch: msgspec.Raw
    """The readings. Only the person's peer decodes them (:mod:`agents.peer.phone_inlet`)."""


def describe_mission(mission: Mission) -> dict[str, Any]:
    """Return the description of a mission that pages get."""
    told = {field: msgspec.to_builtins(getattr(mission, field)) for field in SHOWN}
    told["roster"] = [{key: entry[key] for key in ("name", "role", "start")} for entry in told["roster"]]
    told["routers"] = mission.routers
    told["links"] = mission.radio.links
    told["signal_scale"] = msgspec.to_builtins(SignalScale.of(mission.radio.sensitivity_dbm))
    told["footprints"] = mission.footprints
    told["zones"] = msgspec.to_builtins(show_zones(mission.zones))
    told["radii_m"] = {robot.name: mission.build_of(robot.name).robot_radius_m for robot in mission.robots}
    told["built_in"] = [robot.name for robot in mission.robots if robot.name not in mission.drivers]
    told["hold_ups"] = {cause: words._asdict() for cause, words in name_hold_ups(mission.naming).items()}
    told["naming"] = asdict(mission.naming)

    peers = {entry.name for entry in mission.processes}
    told["crew"] = {
        name: {"speed_m_s": one.speed_m_s, "simulated": one.simulated, "has_peer": name in peers}
        for name, one in mission.person_traits.items()
        if is_named(name)
    }
    return told
