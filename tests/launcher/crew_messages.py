"""A crew of three, and what its team says at one moment: anna is held, ben is given up, and carl is outside."""

from __future__ import annotations

from msgspec import structs

from agents.mission import OnDemand, PersonTraits
from protocol.buses.bus import Received
from protocol.keys import Address
from protocol.messages import (
    Advice,
    AnyBody,
    ChainLink,
    ChainReport,
    Envelope,
    EstimateReport,
    PersonContact,
    ReliefReport,
    RobotDuty,
    State,
    encode,
    subject_of,
)
from tests.missions import make_mission

NAMES = ("anna", "ben", "carl")

_ONE = make_mission((1.0, 1.0), (2.0, 2.0), [(4.0, 3.0), (2.0, 5.0)])
_PERSONS = (structs.replace(_ONE.tracked_agent, name=name) for name in NAMES)
CREW = structs.replace(_ONE, roster=(_ONE.base_station, *_PERSONS, *_ONE.robots)).with_crew(
    dict.fromkeys(NAMES, PersonTraits(behaviour=OnDemand(), radius_m=0.2, speed_m_s=0.5, announces=False))
)


def _region(agent: str, x: float, y: float, radius_m: float) -> EstimateReport:
    ring = (x + radius_m, y), (x, y + radius_m), (x - radius_m, y), (x, y - radius_m)
    return EstimateReport(epoch=1, agent=agent, center=(x, y), area_m2=2 * radius_m**2, outline=(ring,), age_s=0.1)


_LINKS = tuple(ChainLink(ends=ends, sees=True, since_s=20.0) for ends in (("base", "robot1"), ("robot1", "anna")))
_CONTACTS = (
    PersonContact(agent="anna", state="kept", holds=True, rests_on="measurements", since_s=20, links=_LINKS, text=""),
    PersonContact(agent="ben", state="given_up", holds=False, rests_on="measurements", since_s=7.0, text=""),
    PersonContact(agent="carl", state="outside", holds=None, since_s=20.0, text=""),
)
_DUTIES = (
    RobotDuty(robot="robot1", charge=0.8, duty="in_use"),
    RobotDuty(robot="robot2", charge=0.149, duty="going_home"),
)

_BODIES: tuple[tuple[str, AnyBody], ...] = (
    ("base", ChainReport(epoch=1, leader="base", holds=False, since_s=7.0, links=_LINKS, text="", persons=_CONTACTS)),
    ("base", _region("anna", 6.0, 6.0, 0.5)),
    ("base", _region("ben", 8.5, 3.5, 3.0)),
    ("base", ReliefReport(epoch=1, robots=_DUTIES, outlook="limited", lasts_s=250.0, text="robot1 has no relief")),
    ("anna", Advice(epoch=1, what="go", valid_for_s=9.0, text="Go on.", agent="anna")),
    ("ben", Advice(epoch=0, what="wait", valid_for_s=9.0, text="Wait here.", agent="ben")),
    *((one.name, State(position=one.start, velocity=(0.0, 0.0), mode="arrived")) for one in _ONE.robots),
)
SAID = tuple(
    Envelope(sender=sender, incarnation=0, sequence=number, sent_at_s=20.0, body=body)
    for number, (sender, body) in enumerate(_BODIES)
)
HEARD = tuple(
    Received(Address(CREW.team, one.sender, one.kind, about=subject_of(one.body)).key, encode(one)) for one in SAID
)
