"""Who sends each kind of message, how often, to whom, and how urgently.

Peers that relay go by this table (:mod:`protocol.relaying`), and the page on messages is made from it.
"""

from __future__ import annotations

import math
from enum import Enum, IntEnum
from typing import Final, NamedTuple


class Urgency(IntEnum):
    """A link sends the lower ones first. So a full channel silences them from the last one upward."""

    EMERGENCY = 0
    """Maydays, and the operators' orders, such as a stop."""
    VOICE = 1
    """Voice, and the probes that show whether it would arrive."""
    LEADING = 2
    DRIVING = 3
    RANGING = 4
    TEXTS = 5
    REPORTS = 6
    MAPS = 7
    BULK = 8


class Audience(Enum):
    """The peers that need every message of a kind. The value stands in the manual."""

    EVERYBODY = "every peer"
    VOTERS = "base station, robots"
    CLOSE = "the leader, and peers that are near or linked to the sender by the plan"
    ADDRESSEE = "its addressee"
    PERSON = "the person whom it is about"
    BASE = "base station"
    PROGRAMS = "no peer"


class Traffic(NamedTuple):
    """One kind of message on the network. A peer with a program attached also gets the kinds that this asks for."""

    urgency: Urgency
    audience: Audience
    speakers: str
    rate: str
    others_s: float = math.inf
    """All other peers get the latest message so often; infinite: never."""


PROGRAMS_S: Final = 0.4
"""A peer that needs a kind only for its programs gets the latest message so often, if only the latest counts."""

TRAFFIC: Final = {
    "order": Traffic(
        Urgency.EMERGENCY, Audience.EVERYBODY, "an operator",
        "once, then repeated until the team replies",
    ),
    "mayday": Traffic(Urgency.EMERGENCY, Audience.VOTERS, "base station", "when a crew member calls for help"),
    "lying": Traffic(
        Urgency.EMERGENCY, Audience.VOTERS, "base station, robots, a person who announces a route",
        "once a second, while a person may be lying",
    ),
    "ledger": Traffic(
        Urgency.EMERGENCY, Audience.VOTERS, "base station, robots",
        "once there is an order: with every change, and every 2 s",
    ),
    "probe": Traffic(Urgency.VOICE, Audience.EVERYBODY, "base station", "five times a second, if peers relay messages"),
    "probe_reply": Traffic(
        Urgency.VOICE, Audience.BASE, "a person's peer; robots, if a person has no peer",
        "for each probe",
    ),
    "vote_request": Traffic(
        Urgency.LEADING, Audience.VOTERS, "candidates, and the leader",
        "eight times per lease; the leader sends four if all voters reply, and sixteen if too few do",
    ),
    "vote": Traffic(Urgency.LEADING, Audience.ADDRESSEE, "every peer, to the requester", "for each vote request"),
    "deployment": Traffic(
        Urgency.LEADING, Audience.VOTERS, "the leader",
        "with every decision; repeated while it is in force", 1.0,
    ),
    "acting_tasks": Traffic(
        Urgency.LEADING, Audience.VOTERS, "an acting leader",
        "with every plan, and at least every 0.4 s",
    ),
    "advice": Traffic(
        Urgency.LEADING, Audience.PERSON,
        "the leader or an acting leader; the person's peer repeats it, or gives its own",
        "with every change; four times a second while anybody moves, else once",
    ),
    "order_reply": Traffic(
        Urgency.LEADING, Audience.EVERYBODY, "the leader; without one, any voter",
        "for each order, and with each further confirmation",
    ),
    "goal": Traffic(Urgency.LEADING, Audience.EVERYBODY, "an operator", "once, then repeated until the person replies"),
    "goal_reply": Traffic(Urgency.LEADING, Audience.EVERYBODY, "a person", "for each goal"),
    "range_request": Traffic(
        Urgency.LEADING, Audience.PERSON, "base station, robots",
        "in a live run at `ranging.rate_hz`, if the person announces no route",
    ),
    "range_reply": Traffic(
        Urgency.LEADING, Audience.ADDRESSEE, "a person, to the requester",
        "for each request from a position with line of sight",
    ),
    "heartbeat": Traffic(
        Urgency.DRIVING, Audience.EVERYBODY, "every peer",
        "at `heartbeat_hz`, unless it has sent `state` or `intent` since the last one was due",
    ),
    "state": Traffic(
        Urgency.DRIVING, Audience.CLOSE, "base station, robots",
        "at `control_hz`, and with every change of progress", 0.4,
    ),
    "intent": Traffic(Urgency.DRIVING, Audience.VOTERS, "a person who announces a route", "at `control_hz`", 1.0),
    "grants": Traffic(
        Urgency.DRIVING, Audience.VOTERS, "the leader",
        "at `control_hz` while a robot claims ground, else twice a second",
    ),
    "acting_grants": Traffic(Urgency.DRIVING, Audience.VOTERS, "an acting leader", "as `grants`"),
    "topology": Traffic(
        Urgency.DRIVING, Audience.VOTERS, "the leader",
        "four times a second, and with every change", 1.0,
    ),
    "confirmation": Traffic(
        Urgency.DRIVING, Audience.VOTERS, "base station, robots",
        "once a second, with each repetition of an open proposal, and with every change", 1.0,
    ),
    "auction": Traffic(
        Urgency.DRIVING, Audience.VOTERS, "the leader",
        "before a plan by auction; repeated until it closes",
    ),
    "bid": Traffic(Urgency.DRIVING, Audience.VOTERS, "base station, robots", "for each auction"),
    "chain": Traffic(Urgency.DRIVING, Audience.BASE, "as for `estimate`", "twice a second, and with every change", 1.0),
    "links": Traffic(
        Urgency.DRIVING, Audience.VOTERS, "base station, robots",
        "with every change and every 1.5 s, if it measures any link", 1.0,
    ),
    "ranges": Traffic(
        Urgency.RANGING, Audience.VOTERS, "base station, robots",
        "with each range measured, and when another peer lacks some",
    ),
    "tag_ranges": Traffic(
        Urgency.RANGING, Audience.VOTERS, "a person",
        "at `ranging.rate_hz`, if the tag measures the ranges",
    ),
    "tag_radios": Traffic(
        Urgency.RANGING, Audience.PERSON, "the leader or an acting leader",
        "twice a second, if the tag cannot range all radios at a time",
    ),
    "pressure": Traffic(
        Urgency.RANGING, Audience.VOTERS, "a person with a barometer, and the base station",
        "twice a second, in a building",
    ),
    "range_digest": Traffic(Urgency.REPORTS, Audience.VOTERS, "base station, robots", "once a second", 1.0),
    "range_base": Traffic(
        Urgency.REPORTS, Audience.VOTERS, "base station, robots",
        "when another peer lacks ranges that no peer stores any more",
    ),
    "alarm": Traffic(Urgency.REPORTS, Audience.BASE, "as for `estimate`", "twice a second", 1.0),
    "estimate": Traffic(
        Urgency.REPORTS, Audience.BASE, "the leader; without one, the base station or the acting leader of its part",
        "twice a second", 1.0,
    ),
    "battery": Traffic(Urgency.REPORTS, Audience.VOTERS, "robots that know their charge", "once a second", 1.0),
    "relief": Traffic(
        Urgency.REPORTS, Audience.VOTERS, "the leader or an acting leader, if a robot knows its charge",
        "once a second", 1.0,
    ),
    "coverage": Traffic(
        Urgency.REPORTS, Audience.VOTERS, "the leader; any voter that knows more",
        "every 2 s, if links are by radio",
    ),
    "addresses": Traffic(
        Urgency.REPORTS, Audience.EVERYBODY, "peers with a sensor that has an address",
        "at the start, when another peer lacks them, and once a minute",
    ),
    "map_observation": Traffic(
        Urgency.REPORTS, Audience.VOTERS, "robots",
        "while their senses contradict the map, at most 2.5 times a second",
    ),
    "map_patch": Traffic(
        Urgency.REPORTS, Audience.VOTERS, "the leader; any voter that has a later revision",
        "at most once a second, and when a peer lacks it",
    ),
    "map": Traffic(Urgency.MAPS, Audience.EVERYBODY, "base station", "once; later it answers queries for this key"),
    "map_corrections": Traffic(
        Urgency.MAPS, Audience.PROGRAMS, "base station, the leader",
        "with each revision; later they answer queries for this key",
    ),
}  # fmt: skip
"""Kind → its traffic, the most urgent first."""
