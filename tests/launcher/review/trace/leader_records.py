"""The records of a team whose leader is killed."""

from __future__ import annotations

from agents.core.records import AnyRecord, LogLine, Mishap, Ordered, TermChange
from protocol.messages import MemberWay, OrderedMotion, Term

Records = list[tuple[float, str, AnyRecord]]

VOTERS = ("base", "robot1", "robot2")


def alive(peer: str, from_s: float, until_s: float) -> Records:
    """Something said ten times a second."""
    steps = range(round(10 * from_s), round(10 * until_s) + 1)
    return [(step / 10, peer, LogLine(level="debug", text="lives")) for step in steps]


def office(
    time_s: float,
    peer: str,
    leads: int | None = None,
    obeys: tuple[int, str] | None = None,
    *,
    incarnation: int = 0,
    led_until_s: float | None = None,
    obeyed_until_s: float | None = None,
) -> tuple[float, str, AnyRecord]:
    own = None if leads is None else Term(epoch=leads, leader=peer, incarnation=incarnation)
    other = None if obeys is None else Term(epoch=obeys[0], leader=obeys[1], incarnation=0)
    record = TermChange(
        incarnation=incarnation,
        standing="leading" if leads else "following",
        leads=own,
        obeys=other,
        led_until_s=led_until_s,
        obeyed_until_s=obeyed_until_s,
    )
    return time_s, peer, record


def ordered(time_s: float, peer: str, epoch: int) -> tuple[float, str, AnyRecord]:
    way = MemberWay(member="base", radius_m=0.2, speed_m_s=0.0, waypoints=((0.0, 0.0),), stages=(0, 0))
    motion = OrderedMotion(plan=0, revision=0, first_stage=0, released=0, ways=(way,), connection="none", joined=())
    return time_s, peer, Ordered(epoch=epoch, motion=motion)


def killed_leader() -> Records:
    """The base station leads until it is killed at 5 s; robot1 is obeyed by itself at 6.0 s, and by robot2 at 6.2 s."""
    first = (1, "base")
    second = (2, "robot1")
    return [
        *alive("base", 0.0, 4.9),
        *alive("base", 9.0, 12.0),
        *alive("robot1", 0.0, 12.0),
        *alive("robot2", 0.0, 12.0),
        office(1.0, "base", 1, first),
        *(office(1.1, robot, None, first) for robot in VOTERS[1:]),
        ordered(1.5, "base", 1),
        (5.0, "launcher", Mishap(kind="kill", who=("base",), text="base is killed for 4 s")),
        *(office(5.8, robot, obeyed_until_s=5.7) for robot in VOTERS[1:]),
        office(6.0, "robot1", 2, second),
        office(6.2, "robot2", None, second),
        ordered(6.5, "robot1", 2),
        office(9.5, "base", None, second, incarnation=1),
    ]
