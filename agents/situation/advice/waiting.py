"""What a person is told who has to wait for the robots: for how long, where, and whether that is of any use.

The team is *at its limit* only if the person's link, where it is measured, has failed there. If it is only weak, a team
with robots lets the person go on slowly. A line of sight to an escort has no margin, so a foreseen break is enough if
no robot is spare. A robot that is late or held up is no limit, and a robot that sets off ends one. An escort that waits
beside a door for the person to pass does not count as late.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from msgspec import structs

from agents.situation.advice import advice_words as words
from agents.situation.advice.advice_words import make_advice
from agents.situation.advice.snapshot import AdviceSnapshot
from agents.situation.advice.stepping_back import find_step_aside, list_passing
from agents.team.link_margins import AMPLE_DB
from planning.paths.polyline import length
from protocol.messages import Advice

CRAWLS: Final = 0.15
"""A person or robot that is no faster than this share of their speed counts as standing."""

WALKS_M_S: Final = 0.5
"""A person who is told to wait or turn back, and is so fast, has turned back."""

SETTLED_S = 4.0
OVERDUE_S = 10.0
"""Robots have done all they can when none has been late or got on for the first time. After the second, a person need
not wait for robots that gain nothing."""

ASIDE_M: Final = 0.7
"""A person who is so near to the place to which they were sent has stepped aside."""


def await_robots(now: AdviceSnapshot, reason: str, since_s: float = 0.0, *, helps: bool = False) -> Advice:
    """For a person who cannot go on since some time. ``helps``: the robots will improve that by reaching their goals.

    Only this function finds the team at its limit. A person who may turn back keeps that choice while robots follow.
    """
    was_at_limit = now.before is not None and now.before.is_at_limit
    if not now.has_robots:
        is_sure = was_at_limit or now.now_s >= since_s + SETTLED_S
        if not is_sure and (now.margin_db or 0.0) >= AMPLE_DB:  # a router may just have come back
            return make_advice("wait", reason)
        return structs.replace(make_advice("wait", reason, words.OUT_OF_REACH), is_at_limit=True)
    if now.is_held:
        return make_advice("wait", f"{reason}, and an operator holds the robots", words.AT_THE_END)
    if (was_at_limit and not now.late) or now.now_s >= max(since_s, now.late_s, now.drove_s) + SETTLED_S:
        advice = make_advice("wait", f"{reason}, and no relay can move up", words.AT_THE_END)
        return structs.replace(advice, is_at_limit=True)
    if now.late and (aside := _make_way(now, f"{reason}, and a robot has to pass {now.called}", since_s)):
        return aside
    reason += f", and {min(now.late)} has yet to arrive" if now.late else ""
    is_overdue = now.now_s >= max(since_s, now.drove_s if helps else now.promised_s) + OVERDUE_S
    was_late = now.before is not None and now.before.text == words.LATE
    may_turn = (was_at_limit or was_late) and (not helps or math.hypot(*now.velocity) >= WALKS_M_S)
    is_restless = now.drives and now.now_s > now.late_s + SETTLED_S  # a robot that has just arrived is not late
    if may_turn or (is_overdue and (now.late or was_late or is_restless)):
        return make_advice("wait", reason, words.LATE)
    return wait(now, reason) if helps else make_advice("wait", reason)


def wait(now: AdviceSnapshot, reason: str) -> Advice:
    """The advice to wait. It names a time only while robots get on."""
    members = now.request.members if now.request and now.drives else ()
    crawl_m_s = CRAWLS * now.request.robot_speed_m_s if now.request else 0.0
    if not (drives_s := [length(np.array(one.path)) / one.speed_m_s for one in members if one.speed_m_s > crawl_m_s]):
        return make_advice("wait", reason)
    for_s = round(float(np.median(drives_s)), 1)
    return make_advice("wait", reason, words.describe_wait(for_s), for_s)


def _make_way(now: AdviceSnapshot, reason: str, since_s: float) -> Advice | None:
    """A person does not wait for a robot that they hold up. They step aside, or else they walk on ahead of it."""
    if (request := now.request) is None or not request.is_placed:
        return None
    way = now.before.way if now.before and now.before.text == words.STEP_ASIDE else ()
    paths = list_passing(now.breaks, request, now.goals, way[0] if way else request.position)
    if not paths or (way and math.dist(request.position, way[-1]) <= ASIDE_M):
        return None
    speeds_m_s = [request.members[row].speed_m_s for row in paths]
    is_held_up = min(speeds_m_s) <= CRAWLS * request.robot_speed_m_s
    if way := way or (find_step_aside(now.breaks, request, [*paths.values()]) if is_held_up else ()):
        return make_advice("wait", reason, words.STEP_ASIDE, way=way)
    has_stood = not any(speeds_m_s) and now.now_s >= since_s + SETTLED_S
    return make_advice("slow", reason, words.RISKY) if has_stood else None
