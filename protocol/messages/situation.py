"""Status messages for programs outside the team, which need no map to read them (docs/reference/messages/README.md).

The leader publishes them from its own observations. While the base station hears no leader, the acting leader of its
partition does, or else the base station itself.
"""

from __future__ import annotations

from typing import Annotated, Final, Literal

import msgspec

from protocol.messages.gaps import Gap
from protocol.messages.leading import Instruction
from protocol.messages.operating import ListedOrders
from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import (
    Coordinate,
    Count,
    Evidence,
    Extent,
    MessageBody,
    Name,
    NamedEdge,
    Outline,
    Point,
    Seconds,
    Share,
    Signal,
    Text,
)

MOST_LIKELY: Final = 4
"""Greatest number of rooms whose chances an estimate gives."""

LEAST_STRIDE: Final = 0.1
MOST_STRIDE: Final = 10.0
"""The bounds of a track's ``stride``."""

MOST_WALKED: Final = 24
"""Greatest number of corners that an estimate gives of the path that the person has walked."""


class LikelyRoom(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A room, a flight of stairs or unnamed floor where the person may be."""

    name: Text
    """The name of the room or the stairs; empty for the floor outside the named rooms."""
    chance: Share
    """How likely the person is there. It is 1 only if the person's estimated region touches no other place."""
    storey: Text = ""
    """The name of the room's storey; empty for stairs, and on a single floor."""
    is_flight: bool = False
    """True for a flight of stairs."""


class NearestRadio(msgspec.Struct, frozen=True, kw_only=True):
    """The router or base station that hears a person best. Behind a wall, another radio may be nearer."""

    name: Name
    """The name of the router or the base station."""
    signal_dbm: Signal | None = None
    """The power with which it receives the person; null: its radio does not report that."""
    position: Point | None = None
    """Where that radio stands, which is not where the person is; null: unknown."""
    room: Text = ""
    """The name of the room in which that radio stands; empty if there is none."""
    age_s: Seconds = 0.0
    """How long the person has been out of contact since."""


class TrackReport(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """Where a person probably is, by their steps, the walls, and all that radios measure. Nothing is guaranteed."""

    position: Point
    """The likeliest position."""
    radius_m: Extent
    """The person is within this distance of ``position`` about 95 times in 100, as seen from above."""
    likely: Annotated[tuple[LikelyRoom, ...], msgspec.Meta(max_length=MOST_LIKELY)] = ()
    """The rooms or stairs where the person most probably is, the likeliest first. No chance is 1. The list is empty on
    a single floor if no named room is likely."""
    storey: Text = ""
    """In a building, the name of the storey of ``position``."""
    is_lost: bool = False
    """True if the track is too uncertain to be of use. The order ``locate`` tells the team where the person is."""
    age_s: Seconds = 0.0
    """For how long the team has not known the person's steps, because they are out of contact or their phone is
    dark."""
    path: Annotated[tuple[Point, ...], msgspec.Meta(max_length=MOST_WALKED)] = ()
    """The path that the person has probably walked, up to ``position``. Its oldest part is dropped in a long walk."""
    heading_rad: Coordinate | None = None
    """The direction in which the person last walked, counter-clockwise from the x axis; null: unknown."""
    offset_rad: Coordinate | None = None
    """The angle that turns a direction in the frame of the message ``steps`` into the map frame; null: unknown."""
    stride: Annotated[float, msgspec.Meta(ge=LEAST_STRIDE, le=MOST_STRIDE)] = 1.0
    """The length of the person's steps, as a multiple of the length that the message ``steps`` assumes."""
    stepped_s: Coordinate | None = None
    """The time of the latest mark of ``steps`` that the team has received, by the person's clock; null: none."""


class EstimatorReport(msgspec.Struct, frozen=True, kw_only=True):
    """Where the scenario's ``ranging.estimator`` finds a person. The team plans by it, and guarantees nothing of it."""

    name: Text
    """The estimator, as the scenario names it."""
    position: Point
    """The likeliest position. It may lie in a wall."""
    radius_m: Extent | None = None
    """The distance from ``position`` within which the estimator expects the person; null: it states none."""
    outline: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=100)] = ()
    """The outlines of the parts and holes of the region in which it expects the person; empty: it states none."""
    age_s: Seconds = 0.0
    """How long ago it gave this answer."""


class EstimateReport(MessageBody, frozen=True, kw_only=True, tag="estimate"):
    """Where the person is: the region in which they may be, and the rooms in which they probably are."""

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.BASE,
        "the leader; without one, the base station or its partition's acting leader",
        "twice a second",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    epoch: Count
    """The number of the latest leader's term that the sender knows. If two peers publish an estimate, use the one with
    the higher number."""
    agent: Name
    """The person's peer name."""
    center: Point | None = None
    """The likeliest position in the region in which the person may be, or the position that the person announces; null:
    nothing is known yet. The person may be anywhere in the region, and so in another room."""
    area_m2: Extent = 0.0
    """Area of the region in which the person may be; 0 for a person who announces a position."""
    outline: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=1000)] = ()
    """The outlines of each part of the region in which the person may be, and of its holes. A hole lies within a
    part."""
    age_s: Seconds | None = None
    """Time since the last range to the person, or the person's last announcement. The region has grown since then."""
    rooms: Annotated[tuple[Text, ...], msgspec.Meta(max_length=2001)] = ()
    """The names of all rooms that the person's estimated region touches, the likeliest first. An empty name at the end
    stands for floor outside the named rooms. The list is empty if the region touches no named room."""
    storeys: Annotated[tuple[Text, ...], msgspec.Meta(max_length=10)] = ()
    """In a building, the names of the storeys on which the person may be; the first is that of ``center``. The team is
    sure if the list has only one name. A flight of stairs counts for the storey at its nearer end."""
    likely: Annotated[tuple[LikelyRoom, ...], msgspec.Meta(max_length=MOST_LIKELY)] = ()
    """The rooms or stairs where the person most probably is, the likeliest first. The list is empty if the region is on
    a single floor, and touches no named room."""
    within_m: Extent | None = None
    """The whole region in which the person may be is at most this far from ``center``, as seen from above."""
    text: Text = ""
    """The estimate in words, such as "Second storey, Laboratory (80 %), or Library. Within 3.2 m of (10.0, 9.0). Last
    range 2 s ago." With a ``track``, that comes first: "Laboratory (90 %). Within 2.1 m of (10.0, 9.0), 95 times in
    100. Guaranteed: in Laboratory or Library, within 7.4 m of (8.2, 9.0). Last range 5 s ago." """
    nearest: NearestRadio | msgspec.UnsetType = msgspec.UNSET
    """The radio that hears the person best. Only a team without a ranging kit sends it, and ``center`` is then null."""
    track: TrackReport | msgspec.UnsetType = msgspec.UNSET
    """Where the person probably is. It is sent only for a person with ``steps``, with or without a ranging kit."""
    estimator: EstimatorReport | msgspec.UnsetType = msgspec.UNSET
    """The answer of the scenario's ``ranging.estimator``. It is sent only if there is one, and if that has answered
    within 1.5 s. No other field depends on it."""


class ChainLink(msgspec.Struct, frozen=True, kw_only=True):
    """One link of the planned chain."""

    ends: NamedEdge
    """The names of the link's two ends."""
    sees: bool | None
    """Whether the two ends see each other. Null: unknown, because an end is out of contact, or its position is known
    only as a region. Also false if the peers have measured that the link carries no messages."""
    since_s: Seconds
    """How long ago the field ``sees`` last changed."""
    holds: bool | None = None
    """Whether the link works; null if that is unknown. A radio link may work without a line of sight."""
    rests_on: Evidence = "map"
    """How the team knows whether the link works."""
    delivery: Share | None = None
    """The share of recent messages or ranges that got through; null if nothing is measured."""


class UnheardRobot(msgspec.Struct, frozen=True, kw_only=True):
    """A robot with which the sender has lost contact."""

    robot: Name
    """The robot's name."""
    position: Point | None
    """The robot's last reported position; null: no message from it has ever arrived."""
    is_cut_off: bool = False
    """True if the robot is beyond a break in the chain, and so may still work. False if no break explains why its
    messages have stopped."""


class RouterStatus(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a router that runs Sightline."""

    name: Name
    """The router's name."""
    state: Literal["placed", "carried", "put_down"]
    """``placed``: it was set up before the mission. A router that is still ``carried`` is no relay."""
    is_heard: bool
    """False if the router has failed, or is beyond a break in the chain."""
    position: Point | None = None
    """Where the router stands; null while it is carried, or if it was put down at an unknown position."""
    carrier: Name | None = None
    """The person or robot that carries the router, or has put it down."""
    error_m: Extent = 0.0
    """For a router that a person has put down, the distance from ``position`` within which it probably lies. Otherwise
    it is 0."""


class PersonContact(msgspec.Struct, frozen=True, kw_only=True):
    """Whether one of several persons is in contact with the base station."""

    agent: Name
    """The person's name."""
    state: Literal["kept", "at_risk", "given_up", "sought", "outside"]
    """Whether robots follow this person, with the values of ``Branch.state``. The further value ``outside`` means that
    the person has not entered the building yet, or has left it."""
    holds: bool | None
    """Whether working links connect this person to the base station; null if that is unknown."""
    rests_on: Literal["measurements", "map"] = "map"
    """The evidence for the field ``holds``. With ``map``, at least one link is only predicted from the map, so a shut
    door or an unmapped shelf may have broken the contact unnoticed."""
    since_s: Seconds
    """How long ago the state of contact, ``holds``, last changed."""
    links: Annotated[tuple[ChainLink, ...], msgspec.Meta(max_length=63)] = ()
    """The planned links from the base station to this person."""
    last_place: Point | None = None
    """The person's position when a radio last measured a range to them, or when they last published their position.
    Null if neither has happened yet."""
    last_place_s: Seconds | None = None
    """The age of the person's last known position, ``last_place``."""
    last_within_m: Extent | None = None
    """An upper bound on the error that ``last_place`` had when it was measured; 0 for a person who publishes their
    position."""
    text: Text
    """The state of this person's contact in words."""
    indispensable: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] | None = None
    """Each robot or router whose loss would now cut this person off. Null if that is unknown, or without contact."""
    is_only_ranged: bool = False
    """True if the person is in contact, but carries only a ranging tag. The team can then locate the person, but cannot
    exchange messages with them."""
    route: Annotated[tuple[Name, ...], msgspec.Meta(max_length=128)] = ()
    """The names of the peers and routers along the best working links from the base station to this person."""


class ChainReport(MessageBody, frozen=True, kw_only=True, tag="chain"):
    """Whether the person is in contact with the base station, and which peer leads.

    If the team follows several persons, ``persons`` has an entry for each of them. ``holds`` then says whether all
    persons in the building are in contact, ``links`` has the links to all of them, and ``last_place`` is the position
    of the person whose contact is worst.
    """

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.BASE,
        "the peer that publishes `estimate`",
        "twice a second, and with every change",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    epoch: Count
    """The number of the latest leader's term that the sender knows."""
    leader: Name | None
    """The elected leader. Null if the peers that the base station can reach have none; peers that are cut off from it
    may still have one."""
    holds: bool | None
    """Whether working links connect the person to the base station, via the planned links or any other robots.
    False while the base station is unreachable. If peers relay messages, it is also false while the base station's
    pings (``probe``) get no reply. Null if the state is unknown."""
    rests_on: Literal["measurements", "map"] = "map"
    """The evidence for the field ``holds``. With ``map``, at least one link is only predicted from the map, so a shut
    door or an unmapped shelf may have broken the contact unnoticed."""
    since_s: Seconds
    """How long ago the state of contact, ``holds``, last changed."""
    links: Annotated[tuple[ChainLink, ...], msgspec.Meta(max_length=71)]
    """The planned links, from the base station outward. While robots are moving, a planned link may lack line of sight
    although the person is in contact. The link to the person is missing if there are too few robots."""
    instructions: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=64)] = ()
    """The operator's orders that are in force."""
    last_place: Point | None = None
    """The person's position when a radio last measured a range to them, or when they last published their position.
    Null if neither has happened yet."""
    last_place_s: Seconds | None = None
    """The age of the person's last known position, ``last_place``."""
    last_within_m: Extent | None = None
    """An upper bound on the error that ``last_place`` had when it was measured; 0 for a person who publishes their
    position."""
    text: Text
    """The state of the chain in words."""
    persons: Annotated[tuple[PersonContact, ...], msgspec.Meta(max_length=8)] = ()
    """The contact with each person, in the scenario's order. Empty unless the scenario lists its persons by name."""
    orders: ListedOrders = ()
    """The operator's orders that are in force, each with its ids and the peers that have not confirmed it. The list
    ends with the closed areas that ``map_corrections`` may still lack, or that a peer has not confirmed."""
    pending_orders: ListedOrders = ()
    """The orders that act once (``go_on``, ``open`` and ``locate``), as long as a peer has not confirmed them."""
    acting: Name | None = None
    """The sender's name, if it plans for the peers around the base station because they have no elected leader."""
    gap: Gap | None = None
    """Where the chain is broken, and which robots drive to repair it. Null while the chain is intact, while an operator
    has stopped the team, and if the sender is not the peer that plans."""
    unheard: Annotated[tuple[UnheardRobot, ...], msgspec.Meta(max_length=64)] = ()
    """The robots with which the sender has lost contact, except those that an operator has taken out of the team."""
    indispensable: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] | None = None
    """The single points of failure: each robot or router whose loss would now cut a person off, from the base station
    outward. Null if that is unknown, or if no person is in contact."""
    is_only_ranged: bool = False
    """True if the person is in contact, but carries only a ranging tag. The team can then locate the person, but cannot
    exchange messages with them."""
    route: Annotated[tuple[Name, ...], msgspec.Meta(max_length=128)] = ()
    """The names of the peers and routers along the best working links from the base station to the person, planned or
    not. Empty without contact, or if the team does not know which links carry the messages. With several persons it is
    empty, and each entry of ``persons`` has its own route."""
    routers: Annotated[tuple[RouterStatus, ...], msgspec.Meta(max_length=64)] | msgspec.UnsetType = msgspec.UNSET
    """Each router that runs Sightline. The field is missing if the team has none."""

    @property
    def routes(self) -> tuple[tuple[str, ...], ...]:
        """The route to each person who has one."""
        return tuple(filter(None, (self.route, *(one.route for one in self.persons if one.route != self.route))))

    def for_person(self, agent: str) -> ChainReport:
        """The report as if this person of the crew were the only one. A report without the person stays as it is."""
        own = next((person for person in self.persons if person.agent == agent), None)
        if own is None:
            return self
        shared = {name: getattr(own, name) for name in own.__struct_fields__ if name not in ("agent", "state")}
        return msgspec.structs.replace(self, persons=(own,), **shared)


class Alarm(msgspec.Struct, frozen=True, kw_only=True):
    """A problem that an operator must know about. Each pair of ``cause`` and ``who`` occurs once in a message."""

    cause: Name
    """The kind of problem, for programs: ``chain_broken``, ``link_dead``, ``router_silent``, ``agent_unheard``,
    ``out_of_reach``, ``agent_in_way``, ``robot_silent``, ``robot_lost``, ``robot_stuck``, ``robot_slides``,
    ``robot_off_floor``, ``goal_unreachable``, ``team_split``, ``nobody_leads``, ``few_voters``, ``wall_doubted``,
    ``too_few_robots``, ``no_relief``, ``battery_low``, ``battery_empty``, ``barometer_faulty``, ``sensor_failed``,
    ``at_limit``, ``track_lost``, ``track_late``, ``track_from_start``, ``estimator_failed``, ``policy_failed`` or
    ``mayday``. Later versions may add more."""
    who: Name | None = None
    """The robot, router, person or base station that has the problem; null if the problem concerns the whole team."""
    text: Text
    """What is wrong. Numbers in it may change while the alarm lasts."""
    remedy: Text
    """What the operator can do."""
    since_s: Seconds
    """How long the alarm has lasted. For an alarm that has ended, its total duration."""
    abated: bool = False
    """True if the problem is absent at present, so that ``text`` is about the past. The alarm stays active for 2 s
    more, because the problem may come back."""
    follows_from: Name | None = None
    """The robot or router that fell silent when this problem began, if one did. Its alarm ``robot_silent`` or
    ``router_silent`` then tells of this problem too, so show your user only that one."""


class AlarmReport(MessageBody, frozen=True, kw_only=True, tag="alarm"):
    """All current alarms.

    Every message repeats the active alarms, so notify your user of an alarm only when it first appears.
    """

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.BASE,
        "the peer that publishes `estimate`",
        "twice a second",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    epoch: Count
    """The number of the latest leader's term that the sender knows."""
    alarms: Annotated[tuple[Alarm, ...], msgspec.Meta(max_length=128)]
    """The active alarms. Calls for help come before all others, and within both groups the newest comes first."""
    over: Annotated[tuple[Alarm, ...], msgspec.Meta(max_length=128)] = ()
    """Alarms that have ended within the last ten seconds, the newest first. Calls for help are not listed."""


class MapRoom(msgspec.Struct, frozen=True, kw_only=True):
    """A room that has a name."""

    name: Text
    """The room's name. It comes from a user or a map file, so show it as plain text. Several rooms may have the same
    name."""
    outline: Outline
    """The room's boundary."""


class MapStorey(msgspec.Struct, frozen=True, kw_only=True):
    """A storey of a building."""

    name: Text
    """The storey's name."""
    elevation_m: Coordinate
    """The height of its floor above a level that all storeys share."""


class MapFlight(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """Stairs or a ramp from one storey up to another."""

    path: Annotated[tuple[Point, ...], msgspec.Meta(min_length=2, max_length=6)]
    """The centre line of the stairs, from the lowest step over any turns to the highest, in the flight's own layer."""
    foot: Count
    """The index of the storey at the lower end."""
    head: Count
    """The index of the storey at the upper end."""
    width_m: Extent
    """The width of the stairs or the ramp."""
    landings_m: Annotated[tuple[tuple[Extent, Extent], ...], msgspec.Meta(max_length=8)] = ()
    """Where each level stretch begins and ends, along the path. The rest rises evenly."""
    is_ramp: bool = False
    """True for a ramp, and false for stairs."""


class MapLift(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A lift, or another connection between storeys that persons take and robots do not."""

    outline: Outline
    """The cabin with its doorway, on the first of its storeys. It has the same x and y on the others."""
    storeys: Annotated[tuple[Count, ...], msgspec.Meta(min_length=1, max_length=10)]
    """The indices of the storeys at which the lift stops."""
    kind: Literal["lift", "escalator", "spiral stairs", "closed stairs"] = "lift"
    """The kind of connection between the storeys."""


class MapBuilding(msgspec.Struct, frozen=True, kw_only=True):
    """The storeys of a building, and what joins them.

    Each storey and each flight of stairs is a *layer*. Layers count from 0: first the storeys, then the flights.
    """

    storeys: Annotated[tuple[MapStorey, ...], msgspec.Meta(min_length=1, max_length=10)]
    """The storeys in the order of their layers, which need not be that of their elevations."""
    flights: Annotated[tuple[MapFlight, ...], msgspec.Meta(max_length=40)] = ()
    """The flights of stairs and the ramps."""
    lifts: Annotated[tuple[MapLift, ...], msgspec.Meta(max_length=1000)] = ()
    """The lifts, and the other connections between storeys that only persons take."""
    middle_x_m: Coordinate = 0.0
    """The middle of the building along x."""


class MapLayer(msgspec.Struct, frozen=True, kw_only=True):
    """The map of one storey, or of one flight of stairs.

    In the maps of the two storeys that it joins, a flight appears as an obstacle. The flight's own map overlaps each
    storey's map by 1 m on either side of the step at which they meet.
    """

    layer: Count
    """The number of the storey or the flight of stairs."""
    outer: Outline
    """The outer wall."""
    holes: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=10000)] = ()
    """The walls and other obstacles within the outer wall."""
    unexplored: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=10000)] = ()
    """Regions next to the free space that no robot has scanned."""
    unexplored_holes: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=10000)] = ()
    """Known floor and walls that lie within the regions of ``unexplored``."""


class MapReport(MessageBody, frozen=True, kw_only=True, tag="map"):
    """The map of the mission, simplified for drawing.

    In a building, ``outer``, ``holes``, ``unexplored`` and ``unexplored_holes`` describe the storey that is listed
    first, and ``rooms`` covers all storeys.
    """

    traffic = Traffic(
        Urgency.MAPS, Audience.EVERYBODY, "base station", "once; later it answers queries for this key", lasts=True
    )

    name: Text
    """The map's name."""
    outer: Outline
    """The outer wall."""
    holes: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=10000)] = ()
    """Walls and other obstacles inside."""
    unexplored: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=10000)] = ()
    """Regions next to the free space that no robot has scanned."""
    unexplored_holes: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=10000)] = ()
    """Known floor and walls that lie within the regions of ``unexplored``."""
    rooms: Annotated[tuple[MapRoom, ...], msgspec.Meta(max_length=2000)] = ()
    """The rooms that have names. Where rooms overlap, the smallest one counts."""
    building: MapBuilding | None = None
    """The storeys, stairs and lifts; null if the map is a single floor."""
    layers: Annotated[tuple[MapLayer, ...], msgspec.Meta(max_length=49)] = ()
    """The maps of a building's flights of stairs, and of all its storeys but the one that is listed first."""
