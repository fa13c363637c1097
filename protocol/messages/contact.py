"""Messages on contact: what each peer measures of its links, and what the person is advised to do.

See docs/reference/contact.md.
"""

from __future__ import annotations

from typing import Annotated, Final, Literal

import msgspec

from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Count, Evidence, MessageBody, Name, Point, Seconds, Share, Signal, Text

MOST_SENSOR_FAULTS: Final = 16
"""Greatest number of faults in one message."""


class MeasuredLink(msgspec.Struct, frozen=True, kw_only=True):
    """What one end measures of a link."""

    to: Name
    """The peer at the other end of the link."""
    by: Evidence
    """How the link is measured; never ``map``."""
    delivery: Share
    """The share of recent messages or ranges that got through; 0: the link does not hold."""
    signal_dbm: Signal | None = None
    """The power with which this end receives the other; null: its radio does not report it."""


class LinkReport(MessageBody, frozen=True, kw_only=True, tag="links"):
    """The quality of the sender's links to other peers, as far as the sender can measure it."""

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.VOTERS,
        "base station, robots, routers",
        "with every change and every 1.5 s, if it measures any link",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    links: Annotated[tuple[MeasuredLink, ...], msgspec.Meta(max_length=64)]
    """One entry for each measured link."""


class SensorAddress(msgspec.Struct, frozen=True, kw_only=True):
    """One address of a sensor."""

    sensor: Text
    """The name of the sensor's line in the scenario."""
    address: Text
    """The address, which is not case-sensitive."""


class SensorAddresses(MessageBody, frozen=True, kw_only=True, tag="addresses"):
    """The addresses by which the other peers' sensors know the sender, such as the MAC address of its Wi-Fi card."""

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.EVERYBODY,
        "peers with a sensor that has an address",
        "at the start, when another peer lacks them, and once a minute",
        is_periodic=True,
    )

    addresses: Annotated[tuple[SensorAddress, ...], msgspec.Meta(max_length=128)]
    """The addresses of the sender's sensors."""
    lacks: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The peers whose addresses the sender does not know. They answer with theirs."""


class SensorFault(msgspec.Struct, frozen=True, kw_only=True):
    """A sensor that has been failing for 2 s or more, or the pose of a robot agent after half a second."""

    sensor: Text
    """The name of the sensor's line in the scenario, or the method of the driver that reads it."""
    text: Text
    """What is wrong."""


class SensorFaults(MessageBody, frozen=True, kw_only=True, tag="sensor_faults"):
    """The sender's sensors that have failed. The team raises the alarm ``sensor_failed`` for them."""

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.VOTERS,
        "peers with a sensor or a driver",
        "with every change, and every 2 s while a sensor fails",
        is_periodic=True,
    )

    faults: Annotated[tuple[SensorFault, ...], msgspec.Meta(max_length=MOST_SENSOR_FAULTS)]
    """Empty when all sensors work again. The faults also count as over if no message repeats them for 10 s."""


class Advice(MessageBody, frozen=True, kw_only=True, tag="advice"):
    """What the person should do to stay in contact."""

    traffic = Traffic(
        Urgency.LEADING,
        Audience.PERSON,
        "the leader or an acting leader; the person's peer repeats it, or gives its own",
        "with every change; four times a second while anybody moves, else once",
        is_periodic=True,
    )

    epoch: Count
    """The number of the term of the leader that gives the advice; 0 if the person's own device gives the advice because
    no leader is reachable."""
    what: Literal["go", "slow", "wait", "back"]
    """``go``: go on. ``slow``: walk at half the pace. ``wait``: wait here. ``back``: go back."""
    for_s: Seconds | None = None
    """About how long the person has to wait; null: unknown, or the advice is not ``wait``."""
    way: Annotated[tuple[Point, ...], msgspec.Meta(max_length=64)] = ()
    """With ``back``, the path from the person to the last position in contact, or away from a robot that has to leave a
    door; empty: the person retraces their steps. With ``wait``, the path to the place where the person is to wait, on
    a landing or out of a robot's way; empty: wait here. With ``go`` and ``slow``, the way out of the building, if that
    is what the advice is about."""
    valid_for_s: Seconds
    """The advice is void after this time, unless it has been repeated."""
    text: Text
    """The advice in words."""
    agent: Name = "agent"
    """The person whom the advice is for."""
    is_acting: bool = False
    """True if the advice comes from a peer that plans for a network partition without an elected leader. ``epoch`` is
    then the term of that peer's last elected leader, and at least 1."""
    source: Text = ""
    """The name of the rule that has decided."""
    reason: Text = ""
    """What that rule has found, in words for the operator."""
    is_at_limit: bool = False
    """True if the advice is ``wait`` because the chain cannot be extended any farther. Waiting will then not help, and
    the person may turn back."""
    put_down: Name | None = None
    """A router that the person carries, and is asked to put down here. The other fields hold if they do not."""


class RouterDown(MessageBody, frozen=True, kw_only=True, tag="router_down"):
    """The sender has put down a router that it carried. From now on, that router is a relay."""

    traffic = Traffic(
        Urgency.LEADING,
        Audience.EVERYBODY,
        "a person or robot that has carried a router",
        "for each router that is down: twice a second at first, then every 3 s",
    )

    router: Name
    """The router's name."""
    position: Point | None = None
    """Where the router lies; null: the sender does not know, and the leader estimates it."""
    age_s: Seconds = 0.0
    """How long ago the router was put down."""


class Leaving(MessageBody, frozen=True, kw_only=True, tag="leaving"):
    """The sender has said that they are leaving the building, or has taken that back."""

    traffic = Traffic(
        Urgency.LEADING, Audience.VOTERS, "a person's peer", "with each tap, and then once a second", is_periodic=True
    )

    is_leaving: bool = True
    """Whether the team is to expect the person on the shortest path to their start, and is not to hold them up."""


class Mayday(MessageBody, frozen=True, kw_only=True, tag="mayday"):
    """Tells the team which persons have called for help. The call's text travels on the data channel ``mayday``."""

    traffic = Traffic(
        Urgency.EMERGENCY, Audience.VOTERS, "base station", "when a person calls for help", is_periodic=True
    )

    agents: Annotated[tuple[Name, ...], msgspec.Meta(min_length=1, max_length=8)]
    """The persons whose calls have reached the base station. The team now gives them priority over other persons."""


class OpenCall(msgspec.Struct, frozen=True, kw_only=True):
    """A call for help that has reached the base station, and that no operator has ended."""

    caller: Name
    """The person's peer, or a robot whose program has called."""
    at_s: float
    """Mission time of the call."""
    text: Text
    """The first 200 characters of the call. Show them as plain text."""
    is_acknowledged: bool = False
    """Whether an operator has acknowledged the call."""


class CallReport(MessageBody, frozen=True, kw_only=True, tag="calls"):
    """The calls for help that no operator has ended yet. The message ``alarm`` lists them, too."""

    traffic = Traffic(
        Urgency.EMERGENCY,
        Audience.VOTERS,
        "base station",
        "with each call for help, and then once a second",
        is_periodic=True,
    )

    calls: Annotated[tuple[OpenCall, ...], msgspec.Meta(max_length=64)]
    """The latest open call of each caller, the newest first."""


class LyingReport(MessageBody, frozen=True, kw_only=True, tag="lying"):
    """A person may be lying on the floor. Robots stay a body's length away until they see the person walk."""

    traffic = Traffic(
        Urgency.EMERGENCY,
        Audience.VOTERS,
        "base station, robots, a person who announces a route",
        "once a second, while a person may be lying",
        is_periodic=True,
    )

    agent: Name
    """The person's name."""
    why: Literal["mayday", "low_tag"]
    """Why the person may be lying. ``mayday``: they have called for help. ``low_tag``: the measured ranges are too
    short for a tag at standing height, or the person's device reports that they lie."""
    since_s: float
    """Mission time of the call for help, or of the last range that showed the tag near the floor."""


class ProbedPeer(msgspec.Struct, frozen=True, kw_only=True):
    """A peer that has answered the base station's ping."""

    peer: Name
    """The peer's name."""
    age_s: Seconds
    """How long ago its last reply reached the base station."""


class ContactProbe(MessageBody, frozen=True, kw_only=True, tag="probe"):
    """The base station's ping, which tests whether messages reach the far end of the chain and come back."""

    traffic = Traffic(
        Urgency.VOICE,
        Audience.EVERYBODY,
        "base station",
        "five times a second, if peers relay messages",
        is_periodic=True,
    )

    number: Count
    """The number of this ping, which the reply repeats."""
    answered: Annotated[tuple[ProbedPeer, ...], msgspec.Meta(max_length=72)] = ()
    """The peers that have answered a ping within the last second."""


class ProbeReply(MessageBody, frozen=True, kw_only=True, tag="probe_reply"):
    """The reply to the base station's ping, ``probe``."""

    traffic = Traffic(
        Urgency.VOICE,
        Audience.BASE,
        "a person's peer; robots, if a person has no peer",
        "for each probe",
        is_periodic=True,
    )

    number: Count
    """The number of the probe that is answered."""
