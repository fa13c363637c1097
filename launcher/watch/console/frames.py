"""What server and page say to each other: JSON texts on a WebSocket, each an object with a ``kind``.

A binary message, in either direction, is one Opus packet of voice. Without a WebSocket the same messages travel by
:mod:`launcher.watch.console.page_polling`. In a building, positions are points of the plane (:mod:`planning.plane`) in
both directions.
"""

from __future__ import annotations

from dataclasses import asdict
from typing import Annotated, Any, Final, Literal, TypeAlias

import msgspec

from agents.hold_ups import name_hold_ups
from agents.mission import Mission
from launcher.run.live.fault_order import Action
from launcher.run.live.person_view import Contact
from launcher.watch.console.signal_scale import SignalScale
from launcher.wording import is_named
from protocol.carrying.notices import Capacity
from protocol.messages import Envelope, Instruction, MapArea, MapBuilding, MapReport, Name, OrderIds, Point
from protocol.messages.wire_types import Seconds

SHOWN: Final = (
    "team", "roster", "robot_radius_m", "agent_radius_m", "robot_speed_m_s", "agent_speed_m_s", "control_hz",
    "heartbeat_hz", "planning_period_s", "retreat_after_s", "duration_s", "epoch_unix_s", "announces",
    "agent_simulated", "pose_error_m", "topology",
)  # fmt: skip
"""Fields of a mission that pages are told. Folders, drivers and keys are nobody's business there."""


class _Frame(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind"):
    pass


class MissionFrame(_Frame, frozen=True, kw_only=True, tag="mission"):
    """What the mission is; the first frame."""

    mission: dict[str, Any]
    source: Literal["live", "simulation", "recording"]
    orders: tuple[str, ...]
    """What may be asked: ``order``, ``goal``, ``fault``."""


class MapFrame(_Frame, frozen=True, kw_only=True, tag="map"):
    """The map."""

    map: MapReport


class OwnerFrame(_Frame, frozen=True, kw_only=True, tag="owner"):
    """The first frame of a person's page."""

    mission: str
    """Differs between missions and between persons, so that a phone keeps a mayday for this one alone."""
    counts_steps: bool = False
    """Whether the page is to send the readings of the phone's motion sensors."""


class BuildingFrame(_Frame, frozen=True, kw_only=True, tag="building"):
    """Storeys and stairs, for a person's page, which gets no map."""

    building: MapBuilding


class SignalFrame(_Frame, frozen=True, kw_only=True, tag="signal"):
    """How well the team receives a person's device, for that person's page; until the next such frame."""

    scale: SignalScale
    radio: str
    """The peer that has measured the signal."""
    signal_dbm: float | None
    """None: no peer has lately reported one."""


class PlanFrame(_Frame, frozen=True, kw_only=True, tag="plan"):
    """The picture that the map was made from, if there is one. A building has one for each storey."""

    webp: bytes
    bounds: tuple[float, float, float, float]
    """Left, bottom, right and top of the picture: metres, map frame."""
    storey: int = 0


class RevisionFrame(_Frame, frozen=True, kw_only=True, tag="revision"):
    """How the team's corrections of the map have changed since the last such frame. No page misses one."""

    time_s: float
    """Mission time from which it holds. A page that plays a recording gets the later revisions too."""
    removed: tuple[int, ...]
    """Indices into the areas so far."""
    added: tuple[MapArea, ...]
    """They follow the areas that remain."""


class ContactFrame(_Frame, frozen=True, kw_only=True, tag="contact"):
    """Who is believed to be in contact, until the next such frame. No page misses one, and none judges for itself."""

    time_s: float
    """As in ``revision``."""
    team: Contact
    """Of the person, or of all persons of a crew who are inside."""
    persons: dict[str, Contact]
    states: dict[str, str]
    """Of each person of a crew, as in the message ``chain``."""


class ReachFrame(_Frame, frozen=True, kw_only=True, tag="reach"):
    """The floor that no chain of the team is expected to reach, until the next such frame."""

    pitch_m: float = 0.0
    beyond: tuple[tuple[float, float, float], ...] = ()
    """Strips of that height, as in the message ``coverage``. Empty: all is reached, or the reach is unknown."""


class MessagesFrame(_Frame, frozen=True, kw_only=True, tag="messages"):
    """What the team has said since the last such frame."""

    time_s: float
    """Mission time."""
    messages: tuple[Envelope, ...]
    is_recap: bool = False
    """Whether they are the latest of each kind however old, so that each counts from when it was sent."""


class PastFrame(_Frame, frozen=True, kw_only=True, tag="past"):
    """The last minutes, a frame a second, for pages that come later."""

    frames: tuple[MessagesFrame, ...]


class PeersFrame(_Frame, frozen=True, kw_only=True, tag="peers"):
    """Whose processes are up."""

    up: tuple[str, ...]


class TruthFrame(_Frame, frozen=True, kw_only=True, tag="truth"):
    """Where the agent truly is; of simulations and recordings only."""

    time_s: float
    agent: Point
    """Of a crew, the first person of ``crew``."""
    crew: dict[str, Point] = {}
    """The same for each simulated person of a crew."""


class PlayingFrame(_Frame, frozen=True, kw_only=True, tag="playing"):
    """Where a simulation or a recording stands."""

    at_s: float
    duration_s: float
    speed: float
    """Mission time per time."""
    paused: bool


class AnswerFrame(_Frame, frozen=True, kw_only=True, tag="answer"):
    """What came of a page's ask."""

    id: int
    accepted: bool
    text: str
    doubt: Literal["waiting", "partly", "unknown"] | None = None
    """Why an order is neither accepted nor refused. ``waiting``: another answer follows. ``partly``: only a part of
    the team has confirmed it. ``unknown``: nobody has answered."""
    who: str = ""
    """Who has confirmed an order and who has not, in sentences."""


class SimulatorFrame(_Frame, frozen=True, kw_only=True, tag="simulator"):
    """Whether the simulator that a live team follows stands still. The team sends nothing meanwhile."""

    stands: bool


class EndedFrame(_Frame, frozen=True, kw_only=True, tag="ended"):
    """There is nothing more to be seen."""

    text: str


TextState: TypeAlias = Literal["sending", "waiting", "delivered", "refused", "received"]
"""``sending``: the peer at this end does not have the text yet. ``waiting``: it has, and the other end has not."""


class TextLine(msgspec.Struct, frozen=True, kw_only=True):
    """A text or a mayday that this end of the chain has sent or received."""

    id: str
    sender: str
    channel: str
    text: str
    at_s: float
    """Mission time at which it was sent."""
    state: TextState
    reason: str = ""
    """Why it was refused."""
    acknowledgement: TextState | None = None
    """The state of the acknowledgement of a mayday; None: this end knows of none."""
    ending: TextState | None = None
    """The same of the text that ends a mayday."""
    agents: tuple[str, ...] = ()
    """At the base station of a crew: the person who has sent it, or those whom it is for; empty: it is for all."""
    waits_for: tuple[str, ...] = ()
    """The persons of a crew who do not have it yet."""


class TextsFrame(_Frame, frozen=True, kw_only=True, tag="texts"):
    """All the latest texts, the oldest first."""

    lines: tuple[TextLine, ...]
    is_whole: bool = True
    """False until the peer at this end has told the server which texts it keeps."""


class CallsFrame(_Frame, frozen=True, kw_only=True, tag="calls"):
    """Where the team believed the callers of the open maydays to be when they called."""

    where: dict[str, str]
    """Id of a :class:`TextLine` → sentences."""


class CapacityFrame(_Frame, frozen=True, kw_only=True, tag="capacity"):
    """What the chain carries. A page that gets this frame may send texts and voice."""

    capacity: Capacity | None
    """None: the peer at this end is silent."""
    voice_refusal: str
    """Why that peer has just refused voice; empty if it has not."""
    crew: dict[str, Capacity] = {}
    """At the base station of a crew: what the chain carries to each person. ``capacity`` is then the least of those
    that are reached."""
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
    """Where a simulated person shall go."""

    position: Point
    agent: Name | None = None
    """The person of a crew who is to go; None: the first person."""


class WantedFault(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A fault to be caused or ended."""

    action: Action
    who: Name | tuple[Name, ...] | None = None
    for_s: Seconds | None = None


class Ask(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", tag="ask", forbid_unknown_fields=True):
    """A page asks something of the team: one of the three."""

    id: int
    order: Instruction | None = None
    goal: WantedGoal | None = None
    fault: WantedFault | None = None
    area: Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=64)] | None = None
    """The vertices of the polygon that an order closes or opens, metres, map frame."""
    only_seen: bool = False
    """Whether the order opens only the plan's walls that scanners see through."""
    ends: OrderIds = ()
    """The orders that a ``go_on`` or an ``open`` ends; empty: the team names them."""


class Play(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", tag="play", forbid_unknown_fields=True):
    """A page wants a simulation or a recording to be played otherwise."""

    at_s: Annotated[float, msgspec.Meta(ge=0.0, le=1e6)] | None = None
    """Mission time to go to."""
    speed: Annotated[float, msgspec.Meta(ge=0.1, le=100.0)] | None = None
    paused: bool | None = None


class _Sending(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", forbid_unknown_fields=True):
    id: int
    token: Annotated[str, msgspec.Meta(pattern="^[0-9a-f-]{1,40}$")]
    """Stays the same if the page sends this again after its connection broke."""


class Write(_Sending, frozen=True, kw_only=True, tag="write"):
    """A page sends a text to the other end of the chain."""

    channel: Literal["text", "mayday"]
    text: Annotated[str, msgspec.Meta(min_length=1)]
    agent: Name | None = None
    """The person of a crew whom it is for; None: all."""


class Acknowledge(_Sending, frozen=True, kw_only=True, tag="acknowledge"):
    """An operator acknowledges a mayday, or ends it."""

    at_s: float
    """That of its :class:`TextLine`."""
    agent: Name | None = None
    """The person of a crew who has called."""
    ends: bool = False


class SpeakTo(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", tag="speak_to", forbid_unknown_fields=True):
    """A page says whom its voice is for from now on."""

    agent: Name | None = None
    """A person of a crew; None: all."""


class Motion(msgspec.Struct, frozen=True, kw_only=True, tag_field="kind", tag="motion", forbid_unknown_fields=True):
    """A person's page sends readings of the phone's motion sensors."""

    id: int
    batch: msgspec.Raw
    """Only the person's peer reads it (:mod:`agents.peer.phone_inlet`)."""


def describe_mission(mission: Mission) -> dict[str, Any]:
    """What pages are told of a mission."""
    told = {field: msgspec.to_builtins(getattr(mission, field)) for field in SHOWN}
    told["roster"] = [{key: entry[key] for key in ("name", "role", "start")} for entry in told["roster"]]
    told["routers"], told["links"] = mission.routers, mission.radio.links
    told["signal_scale"] = msgspec.to_builtins(SignalScale.of(mission.radio.sensitivity_dbm))
    told["footprints"] = mission.footprints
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
