"""Chooses the advice from the breaks that are foreseen. These are pure functions, which the leader runs as a job.

The person may walk at the fastest pace that leads to next to no break. If even a slow one leads to a break, they wait,
as long as that is of use. It is not when a robot is right behind them and no other is on its way: robots keep their
distance from a person who stands, and follow through a door only when the person has passed it.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final, NamedTuple

from agents.situation.advice.advice_words import PACES, Counsel
from agents.situation.advice.breaks_ahead import AdviceRequest, BreaksAhead, Stride
from agents.team.link_margins import AMPLE_DB
from agents.tracking.target import Target
from protocol.messages import Point

GOES_ON_S: Final = 0.4
SETS_OFF_S: Final = 0.8
"""How long the person walks until an advice can be taken back: one that is kept, and a milder one."""

BEARABLE_S: Final = 0.1
SLOW_S: Final = 0.2
"""Greatest expected break at which the person may go on, and at which they may walk slowly."""

HEAD_START_S: Final = 2.5
"""Waiting is of use if a wait of this length halves the expected break."""

NEAR_M: Final = 2.2
"""Waiting is also of use while no robot that sees the person is within this distance."""

MARGIN_S: Final = 0.8
FAR_S: Final = 8.0
"""The estimate may be wrong by about so much walking. That is allowed for where a mistake is dear: in full if the
nearest robot needs so much longer to come than it may."""

LIKELY_S: Final = 0.4
"""By radio, a shorter expected break is put down to the doubts of model and track."""

STEPPED_S: Final = 1.5
"""A person whom only steps locate may be ahead of their track by so much walking. They are warned that much sooner."""

ARRIVED_S: Final = 3600.0
"""After so long, every robot is at the end of its path."""

MENDED_S: Final = 2.0
"""The time within which robots should end a break. A person is sent back from a longer one."""


class ChosenPace(NamedTuple):
    """What the person should do."""

    counsel: Counsel
    way: tuple[Point, ...] = ()
    """The path back."""
    is_risky: bool = False
    """Whether a break is foreseen at this pace, and waiting would not prevent it."""


def choose_pace(breaks: BreaksAhead, request: AdviceRequest, before: Counsel, lost_at: Point | None) -> ChosenPace:
    """The advice for a person who is in contact, given the one that stands, and where the person has just been lost."""
    position = request.position
    robots = [one.path[0] for one in request.members[1:]]
    distance_m = request.links.sight.space.distance_m
    is_followed = any(
        distance_m(robot, position) <= NEAR_M and request.links.direct(robot, position) for robot in robots
    )
    if lost_at is not None and not is_followed:
        there = replace(request, person=Target(name=request.person.name, announced_path=(lost_at,)))
        if breaks.expect_s(there, (Stride(0.0, 0.0),))[0] > MENDED_S:
            return ChosenPace("wait")
    comes_s = min((distance_m(robot, position) for robot in robots), default=math.inf) / request.robot_speed_m_s
    margin_s = min(max(comes_s - MENDED_S, 0.0) / FAR_S, 1.0) * MARGIN_S
    going, slow = (
        Stride(pace, margin_s / pace + (GOES_ON_S if pace <= PACES[before] else SETS_OFF_S))
        for pace in (1.0, PACES["slow"])
    )
    going_s, slow_s = breaks.expect_s(request, (going, slow))
    if going_s <= BEARABLE_S:
        return ChosenPace("go")
    if slow_s <= SLOW_S:
        return ChosenPace("slow")
    if is_followed and breaks.expect_s(request, (slow,), HEAD_START_S)[0] > 0.5 * slow_s:
        return ChosenPace("slow", is_risky=True)
    return ChosenPace("wait")


def choose_pace_by_radio(breaks: BreaksAhead, request: AdviceRequest, before: Counsel, margin_db: float) -> ChosenPace:
    """The advice for a person whose last link has this measured margin. They wait only for robots that will help."""
    margin_s = STEPPED_S if request.is_stepped and not request.person.ranged_by else 0.0
    going, slow = (
        Stride(pace, (margin_s + (GOES_ON_S if pace <= PACES[before] else SETS_OFF_S)) / pace)
        for pace in (1.0, PACES["slow"])
    )
    going_s, slow_s = breaks.expect_s(request, (going, slow))
    if going_s <= LIKELY_S:
        return ChosenPace("go" if margin_db >= AMPLE_DB else "slow")
    if slow_s > LIKELY_S and breaks.expect_s(request, (slow,), ARRIVED_S)[0] < 0.5 * slow_s:
        return ChosenPace("wait")
    return ChosenPace("slow", is_risky=slow_s > LIKELY_S)


def choose_return(breaks: BreaksAhead, request: AdviceRequest, linked_at: Point | None) -> ChosenPace:
    """The advice for a person who is out of contact and still hears the leader, given where they last had contact."""
    if linked_at is None or breaks.expect_s(request, (Stride(0.0, 0.0),))[0] <= MENDED_S:
        return ChosenPace("wait")
    return ChosenPace("back", breaks.way_back(request.position, linked_at))
