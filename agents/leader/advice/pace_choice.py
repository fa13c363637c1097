"""Chooses the person's pace from the foreseen breaks of contact. The leader runs these pure functions as a job.

The person may walk at the fastest pace at which almost no break is expected. If even a slow pace leads to a break, the
person waits, provided that waiting helps. Waiting does not help if a robot is right behind the person and no other
robot is coming. Robots keep their distance from a standing person, and follow through a door only after the person has
passed that door.

The *expected break* is the expected time without contact, in seconds (:meth:`BreaksAhead.expect_s`). A *pace* is a
share of the person's full speed.

To test a pace, the person is assumed to react, to walk at that pace for ``for_s``, and then to stop. With ``least_s``
for ``GOES_ON_S`` or ``SETS_OFF_S``::

    for_s = margin_s / pace + least_s      if the link has no measured margin
    for_s = (margin_s + least_s) / pace    if the link has a measured margin

The two differ because a slow pace helps in two ways. Without a measured margin, both paces are tested for the same
``least_s``. A slow pace then also passes if the next advice can stop the person before a corner that breaks the link.
With a measured margin, both paces are tested over the same distance. A slow pace then passes only if the robots gain
enough by the extra time. That test is the stricter one, and a weak margin already slows the person without it.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final, NamedTuple

from agents.belief.links.link_margins import AMPLE_DB
from agents.belief.tracking.target import Target
from agents.core.advice_text import PACES, Counsel
from agents.leader.advice.breaks_ahead import AdviceRequest, BreaksAhead, Stride
from protocol.messages import Point

GOES_ON_S: Final = 0.4
"""Time for which the person is assumed to walk before the next advice can stop them. It applies if the tested pace is
no faster than the present advice. With a measured link, it is divided by the pace."""

SETS_OFF_S: Final = 0.8
"""Replaces ``GOES_ON_S`` if the tested pace is faster than the present advice."""

GO_BREAK_S: Final = 0.1
"""Greatest expected break at which the person may go on at full pace."""

SLOW_BREAK_S: Final = 0.2
"""Greatest expected break at which the person may walk slowly."""

HEAD_START_S: Final = 2.5
"""Waiting helps if a wait of this length halves the expected break."""

FOLLOWED_M: Final = 2.2
"""A robot that sees the person from within this distance is right behind them. Without such a robot, waiting helps."""

MARGIN_S: Final = 0.8
"""The person may be ahead of their estimate by about this walking time. This time is added to the tested walk only if
the nearest robot is far away, because a break would then last long."""

FULL_MARGIN_LATE_S: Final = 8.0
"""The added share of ``MARGIN_S`` rises linearly with the time that the nearest robot needs to reach the person. The
share is 0 at ``MENDED_S``, and 1 at ``MENDED_S`` plus this time."""

RADIO_BREAK_S: Final = 0.4
"""With radio links, an expected break up to this length is ignored: the errors of the model and the track explain
it."""

STEPS_MARGIN_S: Final = 1.5
"""A person who is located only by their steps may be ahead of their track by this walking time, and is warned
earlier."""

ARRIVED_S: Final = 3600.0
"""A head start for the robots that is long enough for each robot to reach the end of its path."""

MENDED_S: Final = 2.0
"""The time within which robots should end a break. If a longer break is expected, a person without contact is sent
back."""


class ChosenPace(NamedTuple):
    """What the person should do."""

    counsel: Counsel
    way: tuple[Point, ...] = ()
    """The path back, if the person has to go back."""
    is_risky: bool = False
    """Whether a break is foreseen at this pace, and waiting would not prevent it."""


def choose_pace(breaks: BreaksAhead, request: AdviceRequest, before: Counsel, lost_at: Point | None) -> ChosenPace:
    """The advice for a person who is in contact, and whose link has no measured margin.

    Args:
        breaks: predicts the breaks.
        request: where the person and the robots are heading.
        before: the advice in force.
        lost_at: where the person has just lost contact, metres; None if they have not.
    """
    position = request.position
    robots = [one.path[0] for one in request.members[1:]]
    distance_m = request.links.sight.space.distance_m

    # A standing person hides the floor beneath them from the scanners, so at a frontier the map shows no line of sight
    # to them however long they wait. There a near robot counts as seeing them, as long as any peer ranges them.
    is_ranged_at_frontier = bool(request.person.ranged_by) and breaks.is_at_frontier(position)
    near = [robot for robot in robots if distance_m(robot, position) <= FOLLOWED_M]
    is_followed = any(is_ranged_at_frontier or request.links.direct(robot, position) for robot in near)

    # The person waits while the robots would not cover the position at which contact was just lost.
    if lost_at is not None and not is_followed:
        there = replace(request, person=Target(name=request.person.name, announced_path=(lost_at,)))
        if breaks.expect_s(there, (Stride(0.0, 0.0),))[0] > MENDED_S:
            return ChosenPace("wait")

    comes_s = breaks.time_arrival_s(request)
    margin_s = min(max(comes_s - MENDED_S, 0.0) / FULL_MARGIN_LATE_S, 1.0) * MARGIN_S
    going, slow = (
        Stride(pace, margin_s / pace + (GOES_ON_S if pace <= PACES[before] else SETS_OFF_S))
        for pace in (1.0, PACES["slow"])
    )
    going_s, slow_s = breaks.expect_s(request, (going, slow))

    if going_s <= GO_BREAK_S:
        return ChosenPace("go")
    if slow_s <= SLOW_BREAK_S:
        return ChosenPace("slow")
    if is_followed and breaks.expect_s(request, (slow,), HEAD_START_S)[0] > 0.5 * slow_s:
        return ChosenPace("slow", is_risky=True)
    return ChosenPace("wait")


def choose_pace_by_radio(breaks: BreaksAhead, request: AdviceRequest, before: Counsel, margin_db: float) -> ChosenPace:
    """The advice for a person whose link has a measured margin. The person waits only for robots that will help."""
    margin_s = STEPS_MARGIN_S if request.is_stepped and not request.person.ranged_by else 0.0
    going, slow = (
        Stride(pace, (margin_s + (GOES_ON_S if pace <= PACES[before] else SETS_OFF_S)) / pace)
        for pace in (1.0, PACES["slow"])
    )
    going_s, slow_s = breaks.expect_s(request, (going, slow))

    if going_s <= RADIO_BREAK_S:
        return ChosenPace("go" if margin_db >= AMPLE_DB else "slow")
    if slow_s > RADIO_BREAK_S and breaks.expect_s(request, (slow,), ARRIVED_S)[0] < 0.5 * slow_s:
        return ChosenPace("wait")
    return ChosenPace("slow", is_risky=slow_s > RADIO_BREAK_S)


def choose_return(breaks: BreaksAhead, request: AdviceRequest, linked_at: Point | None) -> ChosenPace:
    """The advice for a person who is out of contact but still hears the leader.

    ``linked_at`` is where the person last had contact, metres; None if that is unknown.
    """
    if linked_at is None or breaks.expect_s(request, (Stride(0.0, 0.0),))[0] <= MENDED_S:
        return ChosenPace("wait")
    return ChosenPace("back", breaks.way_back(request.position, linked_at))
