"""What programs outside the team want to know of a mission, without its map (docs/messages/README.md).

The leader says it, and has seen for itself what it says. While nobody leads, the base station does.
"""

from __future__ import annotations

from typing import Annotated

import msgspec

from protocol.messages.leading import Instruction
from protocol.messages.wire_types import Count, Extent, MessageBody, Name, NamedEdge, Outline, Point, Seconds, Text


class EstimateReport(MessageBody, frozen=True, kw_only=True, tag="estimate"):
    """Where the agent may be."""

    epoch: Count
    """Epoch of the leader that the sender knows. If two peers speak, believe the one with the greater epoch."""
    agent: Name
    """Its name."""
    center: Point | None = None
    """The middle of the region, or the place of an agent that announces it; null: nothing is known yet."""
    area_m2: Extent = 0.0
    """Area of the region; 0 for an agent that announces its place."""
    outline: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=1000)] = ()
    """Borders of the region's parts and of their holes. A hole lies within a part."""
    age_s: Seconds | None = None
    """How long ago anybody ranged the agent, or heard it announce its place. The region has grown since."""


class ChainLink(msgspec.Struct, frozen=True, kw_only=True):
    """One link of the planned chain."""

    ends: NamedEdge
    sees: bool | None
    """Whether the ends see each other; null: nobody can tell, as an end is not heard, or is somewhere in a region.
    False also if no radio gets through between them, where peers measure that."""
    since_s: Seconds
    """How long that has been so."""


class ChainReport(MessageBody, frozen=True, kw_only=True, tag="chain"):
    """Whether lines of sight join the agent to the base station, and who leads."""

    epoch: Count
    """As in ``estimate``."""
    leader: Name | None
    """Who leads; null: nobody does, and the base station speaks."""
    holds: bool | None
    """Whether lines of sight join the agent to the base station, over the planned links or any other robots; false
    while the base station is not heard; null: nobody can tell. Links that are too long, or carry nothing, do not
    count."""
    since_s: Seconds
    """How long that has been so."""
    links: Annotated[tuple[ChainLink, ...], msgspec.Meta(max_length=63)]
    """The links of the plan, from the base station outward. While robots are on their way, planned links may be out of
    sight and the chain holds all the same. The link to the agent is missing if there are too few robots for it."""
    instructions: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=64)] = ()
    """What operators have ordered and not taken back."""
    last_place: Point | None = None
    """Where the agent was when it was last ranged or heard; null: never yet;"""
    last_place_s: Seconds | None = None
    """and how long ago that was."""
    text: Text
    """All this in words."""


class Alarm(msgspec.Struct, frozen=True, kw_only=True):
    """Something that an operator must know. Each pair of ``cause`` and ``who`` occurs once in a message."""

    cause: Name
    """Names the kind of trouble for programs: ``chain_broken``, ``link_dead``, ``router_silent``, ``agent_unheard``,
    ``out_of_reach``, ``agent_in_way``, ``robot_silent``, ``robot_lost``, ``robot_stuck``, ``nobody_leads`` or
    ``few_voters``. There may be others later."""
    who: Name | None = None
    """The robot in trouble; null: it concerns the team."""
    text: Text
    """What is wrong. Numbers in it may change while the alarm lasts."""
    remedy: Text
    """What the operator can do."""
    since_s: Seconds
    """How long ago it began, or, of an alarm that is over, how long it lasted."""


class AlarmReport(MessageBody, frozen=True, kw_only=True, tag="alarm"):
    """All that is wrong now. Show an alarm when it appears here, and not again while it stays."""

    epoch: Count
    """As in ``estimate``."""
    alarms: Annotated[tuple[Alarm, ...], msgspec.Meta(max_length=128)]
    """The alarms that last, the newest first."""
    over: Annotated[tuple[Alarm, ...], msgspec.Meta(max_length=128)] = ()
    """Alarms that have ended within the last ten seconds, the newest first."""


class MapReport(MessageBody, frozen=True, kw_only=True, tag="map"):
    """The map of the mission, for pictures: corners are left out that would not show."""

    name: Text
    outer: Outline
    """The outer wall."""
    holes: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=10000)] = ()
    """Walls and other obstacles inside."""
    unexplored: Annotated[tuple[Outline, ...], msgspec.Meta(max_length=10000)] = ()
    """Space beside the free one that no robot has scanned."""
