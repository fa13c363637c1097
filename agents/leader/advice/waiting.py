"""The advice for a person who has to wait for the robots: for how long, where, and whether waiting helps at all.

If the person's link has a measured margin, the team is at its limit only after that link has failed. If the link is
only weak, a team with robots lets the person go on slowly. A link by sight to an escort has no margin. In that case,
the team is at its limit if a break is foreseen and no robot is spare.

A robot is *late* until it has reached its goal. The team is not at its limit while a robot is late or held up, and the
limit ends when a robot sets off. An escort that waits beside a door for the person to pass does not count as late.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from msgspec import structs

from agents.belief.links.link_margins import AMPLE_DB
from agents.core import advice_text as words
from agents.core.advice_text import make_advice
from agents.leader.advice.snapshot import AdviceSnapshot
from agents.leader.advice.stepping_back import find_step_aside, list_passing
from planning.paths.polyline import length
from protocol.messages import Advice

STANDING_SHARE: Final = 0.15
"""A person or robot that is no faster than this share of their speed counts as standing."""

TURNED_BACK_M_S: Final = 0.5
"""After the advice to wait or turn back, a person who walks at least this fast is assumed to have turned back."""

ROBOTS_SETTLED_S = 4.0
"""The robots have done all that they can when no robot has been late or has made progress for this long."""

OVERDUE_S = 10.0
"""After this time, a person is told that the robots are late, unless the robots still improve the link."""

STEPPED_ASIDE_M: Final = 0.7
"""A person within this distance of the spot to which they were sent has stepped aside."""


def await_robots(now: AdviceSnapshot, reason: str, since_s: float = 0.0, *, helps: bool = False) -> Advice:
    """The advice for a person who cannot go on. Only this function decides that the team is at its limit.

    A person who has been allowed to turn back keeps that choice while robots follow.

    Args:
        now: the snapshot.
        reason: why the person cannot go on, in words for the operator.
        since_s: the mission time since which the person cannot go on.
        helps: whether the robots will improve the link by reaching their goals.
    """
    was_at_limit = now.before is not None and now.before.is_at_limit
    if not now.has_robots:
        is_sure = was_at_limit or now.now_s >= since_s + ROBOTS_SETTLED_S
        if not is_sure and (now.margin_db or 0.0) >= AMPLE_DB:  # a router may just have come back
            return make_advice("wait", reason)
        return structs.replace(make_advice("wait", reason, words.OUT_OF_REACH), is_at_limit=True)

    if now.is_held:
        return make_advice("wait", f"{reason}, and an operator holds the robots", words.AT_THE_END)

    have_robots_settled = now.now_s >= max(since_s, now.late_s, now.drove_s) + ROBOTS_SETTLED_S
    if (was_at_limit and not now.late) or have_robots_settled:
        advice = make_advice("wait", f"{reason}, and no relay can move up", words.AT_THE_END)
        return structs.replace(advice, is_at_limit=True)

    if now.late and (aside := _make_way(now, f"{reason}, and a robot has to pass {now.called}", since_s)):
        return aside

    reason += f", and {min(now.late)} has yet to arrive" if now.late else ""
    is_overdue = now.now_s >= max(since_s, now.drove_s if helps else now.promised_s) + OVERDUE_S
    was_late = now.before is not None and now.before.text == words.LATE
    may_turn = (was_at_limit or was_late) and (not helps or math.hypot(*now.velocity) >= TURNED_BACK_M_S)
    is_restless = now.drives and now.now_s > now.late_s + ROBOTS_SETTLED_S  # a robot that has just arrived is not late
    if may_turn or (is_overdue and (now.late or was_late or is_restless)):
        return make_advice("wait", reason, words.LATE)
    return wait(now, reason) if helps else make_advice("wait", reason)


def wait(now: AdviceSnapshot, reason: str) -> Advice:
    """The advice to wait. While robots make progress, it names the median time that they still have to drive."""
    members = now.request.members if now.request and now.drives else ()
    crawl_m_s = STANDING_SHARE * now.request.robot_speed_m_s if now.request else 0.0
    if not (drives_s := [length(np.array(one.path)) / one.speed_m_s for one in members if one.speed_m_s > crawl_m_s]):
        return make_advice("wait", reason)
    for_s = round(float(np.median(drives_s)), 1)
    return make_advice("wait", reason, words.describe_wait(for_s), for_s)


def _make_way(now: AdviceSnapshot, reason: str, since_s: float) -> Advice | None:
    """The advice for a person who blocks the robot that they wait for; None if they block no robot.

    The person steps aside, or else walks on slowly ahead of the robot.
    """
    if (request := now.request) is None or not request.is_placed:
        return None

    way = now.before.way if now.before and now.before.text == words.STEP_ASIDE else ()
    paths = list_passing(now.breaks, request, now.goals, way[0] if way else request.position)
    if not paths or (way and math.dist(request.position, way[-1]) <= STEPPED_ASIDE_M):
        return None

    speeds_m_s = [request.members[row].speed_m_s for row in paths]
    is_held_up = min(speeds_m_s) <= STANDING_SHARE * request.robot_speed_m_s
    if way := way or (find_step_aside(now.breaks, request, [*paths.values()]) if is_held_up else ()):
        return make_advice("wait", reason, words.STEP_ASIDE, way=way)

    has_stood = not any(speeds_m_s) and now.now_s >= since_s + ROBOTS_SETTLED_S
    return make_advice("slow", reason, words.RISKY) if has_stood else None
