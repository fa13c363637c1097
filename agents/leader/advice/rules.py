"""The rules that choose the advice for a person: go on, slow down, wait or go back.

Each rule is a pure function of one snapshot. The strictest rule wins, and the advice names it in ``source``. A relief
gets the advice of all rules, and may overrule it so that the person can walk on.

Two breaks of a link count as being at the same position if the uncertainty of the person's position can explain the
distance between them. After a break, the person waits until the robots have improved the margin there and have arrived.
The first break at a position is an exception: the person may go on before the robots arrive, if the margin is at least
``AMPLE_DB`` and the robots will not improve it further.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, TypeAlias

from msgspec import structs

from agents.belief.links.link_failure import GAINED_DB
from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB, LinkFailure
from agents.core import advice_text as words
from agents.core.advice_text import BY_STRICTNESS, PACES, make_advice
from agents.core.gap_text import CLOSING, advise_at_gap, name_gap
from agents.core.naming import PERSON
from agents.leader.advice.pace_choice import choose_pace, choose_pace_by_radio, choose_return
from agents.leader.advice.router_request import ask_for_router
from agents.leader.advice.rule_names import RuleName
from agents.leader.advice.snapshot import AdviceSnapshot
from agents.leader.advice.stairs_advice import advise_at_stairs
from agents.leader.advice.stepping_back import PASSING_AHEAD_M, find_step_back, list_passing
from agents.leader.advice.waiting import ROBOTS_SETTLED_S, await_robots, wait
from agents.leader.advice.way_out import leaving, way_out
from planning.paths.polyline import head
from protocol.messages import Advice, Point

Rule: TypeAlias = Callable[[AdviceSnapshot], Iterator[Advice]]
"""A rule yields the advice that it asks for, or nothing if it does not apply."""

Relief: TypeAlias = Callable[[AdviceSnapshot, Sequence[Advice]], Iterator[Advice]]
"""A relief also gets the advice of all rules, and yields the advice that replaces theirs."""

HEADWAY_S: Final = 5.0
"""With radio links, a person who has been told to walk on is stopped within this time only for an urgent cause."""

ADVICE_STANDS_S: Final = 0.7
"""Least time for which an advice stays in force before a milder advice may follow."""

SLOWED_S: Final = 2.0
"""A person keeps walking slowly for this long after the last cause to slow down, unless nothing is known of their
radio link."""

RESTLESS_SLOWED_S: Final = 6.0
"""Replaces ``SLOWED_S`` while the advice on a measured link changes often. A link at the limit of its reach comes and
goes with every step."""

WAITED_S: Final = 1.2
"""With links by sight, a person keeps waiting for this long after the last cause to wait. A brief release would only
nudge them into the shadow of a wall."""

IDLE_S: Final = 1.5
"""The robots count as standing when no robot has moved for this long. The robots also get this long to react to a break
before the person is sent back."""

UNEXPLAINED_S: Final = 5.0
"""How long a person waits at a gap that the robots cannot close. If no robot is silent, such a gap may close by itself.
At stairs, the robots count as coming for this long after the last one has moved."""

LEAST_COVER_CHANCE: Final = 0.8
"""Robots have to move to close a gap. The person waits only if the robots will reach them from the new positions with
at least this probability. Otherwise the person is sent back."""

PROMISED_DB: Final = 2.0
"""A person keeps waiting for robots that will add at least this margin. So the person waits once, not at every step."""

FAILURE_OVER_S: Final = 3.0
"""Some link failures have no cause at their position. Such a failure is over when the margin has been ample for this
long."""

STRANDED_S = 15.0
"""A person who still stands at the team's limit after this time is *stranded*: they may have no other path to walk. If
their link has failed there only briefly, they may try that position again."""

RETRY_S = 6.0
"""Time that a stranded person gets to reach the position where their link has failed."""

STRANDED: Final = "link has not broken for long here"
"""The last words of the ``reason`` of an advice that lets a stranded person try again."""


def door(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person who has cornered a robot in a door or a corridor steps back."""
    if now.cornered and now.request:
        way = find_step_back(now.request.links.sight, now.request.position, now.cornered)
        yield make_advice("back", "a robot cannot get out of the way", words.STEP_BACK, way=way)


def gap(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person waits while robots close a gap, or else walks back towards the gap, so that fewer robots suffice."""
    if (found := now.gap) is None:
        return

    text = advise_at_gap(found)
    for_s = found.closes_in_s if found.closers and not found.is_assumed else None
    request = now.request

    if now.is_held:
        yield await_robots(now, name_gap(found))
    elif request and request.links.radio and for_s and now.goals and request.cover(now.goals) < LEAST_COVER_CHANCE:
        way = now.breaks.way_back(request.position, found.position)
        yield make_advice("back", f"{name_gap(found)}, and may lose {now.called}", words.FOLLOW, way=way)
    elif for_s is not None and not now.drives:
        # No robot drives, and the robots cannot tell a gap from a dead base station. So the text promises nothing.
        yield make_advice("wait", name_gap(found), f"{CLOSING} will try to reach the base station.")
    elif found.closes_in_s is not None:
        yield make_advice("wait", name_gap(found), text, for_s)
    elif found.silent or now.now_s >= now.hopeful_s + UNEXPLAINED_S:
        way = now.breaks.way_back(request.position, found.position) if request else ()
        yield make_advice("back", name_gap(found), text, way=way)


def crew(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person waits or goes back if the robots are needed for other persons."""
    others = "other persons" if now.called == PERSON else "others"
    if now.branch == "at_risk":
        yield make_advice("wait", f"{others} need the robots", words.NEEDED_ELSEWHERE)
    elif now.branch == "given_up":
        yield make_advice("back", f"the robots follow {others}", words.GIVEN_UP)


def failed_link(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person goes back until their link holds. They go on only when the robots are in better positions."""
    if (failure := now.failure) is None or (failure.state == "holds" and now.put_down_s > failure.began_s):
        return

    is_repeated = len(failure.breaks_s) > 1 and now.in_contact and failure.place is not None
    if not is_repeated and (now.margin_db is None or now.freed_s > failure.stopped_s):
        return

    is_stranded = now.before is not None and now.before.is_at_limit and now.now_s >= failure.stopped_s + STRANDED_S
    if not failure.breaks_s and (is_stranded or now.now_s < now.risked_s + RETRY_S):
        if is_stranded or failure.state != "holds":
            whose = "their" if now.called == PERSON else "its"
            yield make_advice("slow", f"{now.called} has not turned back, and {whose} {STRANDED}", words.RISKY)
        return

    if failure.state == "failing" and now.margin_db is not None:
        yield make_advice("back", f"{now.called}'s link is failing")
        return
    yield from _await_gain(now, failure, is_repeated=is_repeated)


def _await_gain(now: AdviceSnapshot, failure: LinkFailure, *, is_repeated: bool) -> Iterator[Advice]:
    """The advice for a person whose link holds again after a failure has stopped them; nothing if they may go on."""
    gained_db, promised_db, is_open = now.breaks.expect_gains(now.request, failure, now.goals)
    margin_db = now.margin_db or 0.0
    is_again = is_repeated or (failure.has_broken and failure.had_broken)
    has_passed = (is_open or not failure.has_broken) and now.now_s > failure.weak_s + FAILURE_OVER_S

    # A doubtful position is tried again only after the robots have arrived. A robot may be waiting for the person.
    is_doubtful = is_repeated or (is_again and gained_db < AMPLE_DB) or (failure.has_broken and margin_db < AMPLE_DB)
    has_gained = gained_db >= GAINED_DB and not (is_doubtful and now.drives)
    is_mended = (has_gained or (has_passed and not is_repeated)) and margin_db >= GOOD_DB
    if is_mended and not (promised_db >= PROMISED_DB and now.drives) and not _would_meet(now, failure.place):
        return

    how = "has broken twice" if is_again else "has broken" if failure.has_broken else "has been weak"
    helps = promised_db >= PROMISED_DB or gained_db >= GAINED_DB
    # Each dip of a weak link begins a new failure record, which must not restart the time of the wait.
    is_waiting = now.before is not None and now.before.what == "wait"
    since_s = min(failure.stopped_s, now.changed_s) if is_waiting else failure.stopped_s
    advice = await_robots(now, f"{now.called}'s link {how} here", since_s, helps=helps)
    if advice.is_at_limit and not failure.has_broken and now.has_robots:  # a weak link still has some margin
        advice = make_advice("slow", f"{now.called}'s link is weak, and no relay can move up", words.RISKY)
    yield advice


def _would_meet(now: AdviceSnapshot, place: Point | None) -> bool:
    """Whether a person who set off for a position would meet a robot in a door, and block that robot."""
    if now.request is None or place is None or now.now_s >= now.drove_s + ROBOTS_SETTLED_S:
        return False
    paths = list_passing(now.breaks, now.request, now.goals, place).values()
    return any(now.breaks.passes_door(head(one, PASSING_AHEAD_M)) for one in paths)


def stairs(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person waits on the landing for robots that climb; with radio links, only if a break is foreseen anyway."""
    if now.warning:
        yield make_advice("slow", "a robot is on the stairs")
    if not (request := now.request) or not (building := request.links.sight.building) or now.climb_m_s is None:
        return

    links = request.links
    position = request.position
    robots = [one.path[0] for one in request.members[1:]]
    robots_come = now.now_s <= now.moved_s + UNEXPLAINED_S or links.sight.space.is_on_stairs(position)
    climb_m_s = now.climb_m_s if now.drives else None
    found = advise_at_stairs(building, position, now.velocity, robots, climb_m_s, links.direct)

    can_follow = robots_come and now.spares >= 0 and not now.is_held
    if found and can_follow and (links.radio is None or any(one.what != "go" for one in forecast(now))):
        way = now.breaks.way_back(position, found.place)
        yield make_advice("wait", "the robots are slower on the stairs", found.text, found.for_s, way)


def contact(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person without contact waits.

    If no robot ranges the person, they may be sent back. The robots first get ``IDLE_S`` to react.
    """
    if now.in_contact or (now.request is None and now.margin_db is None):
        return
    yield wait(now, "the chain is broken")

    is_astray = now.margin_db is None and now.request and not now.request.person.ranged_by
    if is_astray and now.request and now.failure and now.now_s > now.failure.began_s + IDLE_S:
        chosen = choose_return(now.breaks, now.request, now.failure.place)
        yield make_advice(chosen.counsel, f"no relay will reach {now.called} soon", way=chosen.way)


def margin(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person walks slowly while the margin of their link is less than ample."""
    if now.margin_db is not None and now.margin_db < AMPLE_DB:
        yield make_advice("slow", f"{now.called}'s link has less than {AMPLE_DB:g} dB to spare")
    elif now.margin_db == math.inf:
        yield make_advice("go", f"the strength of {now.called}'s link is not measured")
    elif now.margin_db is not None:
        yield make_advice("go", f"{now.called}'s link is good")


def forecast(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person walks at the fastest pace at which no break is foreseen, and waits only for robots that come."""
    if (request := now.request) is None or not now.in_contact:
        return

    has_only_steps = not now.has_robots and request.person.track is not None and request.person.track.is_stepped
    is_beyond_routers = (now.put_down_s > -math.inf or has_only_steps) and now.margin_db is not None
    if is_beyond_routers and not (request.is_placed or request.is_stepped):
        return  # routers range nobody, so beyond them only the measured margin is known

    before = now.before.what if now.before else "go"
    if now.margin_db is None:
        counsel, _, is_risky = choose_pace(now.breaks, request, before, now.failure.lost_at if now.failure else None)
    else:
        counsel, _, is_risky = choose_pace_by_radio(now.breaks, request, before, now.margin_db)

    reason = "no break is foreseen" if counsel == "go" else "a break is foreseen"
    if counsel != "wait":
        yield make_advice(counsel, reason, words.RISKY if is_risky else "")
    elif not now.is_held and (now.margin_db is not None or (now.spares >= 0 and now.now_s <= now.moved_s + IDLE_S)):
        yield wait(now, reason)
    elif not now.is_held and now.spares + now.breaks.is_at_frontier(request.position) > 0:
        yield make_advice("slow", reason, words.RISKY)  # if the person moves on, a spare may come, or the map may grow
    else:
        yield await_robots(now, reason, now.changed_s, helps=now.spares >= 0)


def steadiness(now: AdviceSnapshot) -> Iterator[Advice]:
    """The last advice stays in force for a moment, so that the advice does not flicker.

    A stricter advice of another rule always wins, so no "wait" is delayed.
    After the advice to step back from a door, the person is told to wait. Repeating that advice would send them farther
    than is needed.
    """
    if (before := now.before) is None:
        return

    until_s = now.changed_s + ADVICE_STANDS_S
    if before.what == "slow" and (now.margin_db is not None or not now.by_radio):
        until_s = now.slowed_s + (RESTLESS_SLOWED_S if now.is_restless and now.margin_db is not None else SLOWED_S)
    elif before.what == "wait" and not now.by_radio:
        until_s = max(until_s, now.stopped_s + WAITED_S)
    if now.now_s < until_s:
        yield make_advice("wait" if before.source == RuleName.DOOR else before.what, before.reason)


def headway(now: AdviceSnapshot, found: Sequence[Advice]) -> Iterator[Advice]:
    """With radio links, a weak link or a foreseen break does not stop a person who has just set off.

    The person is told to slow down instead.
    """
    has_set_off = now.before is not None and PACES[now.before.what] and now.now_s < now.released_s + HEADWAY_S
    is_failing = not now.in_contact or (now.margin_db is not None and now.margin_db < FAILING_DB)
    holding = [one for one in found if not PACES[one.what]]
    can_be_put_off = all(
        advice.what == "wait" and advice.source in (RuleName.FAILED_LINK, RuleName.FORECAST) for advice in holding
    )
    if now.by_radio and has_set_off and not is_failing and holding and can_be_put_off:
        yield make_advice("slow", f"{now.called} has only just set off", words.RISKY)


CUT_OFF_RULES: Final[Mapping[RuleName, Rule]] = {RuleName.DOOR: door, RuleName.GAP: gap}
"""The rules for a person who is cut off from the base station. Of equally strict rules, the first wins."""

RULES: Final[Mapping[RuleName, Rule]] = {
    RuleName.DOOR: door,
    RuleName.CREW: crew,
    RuleName.FAILED_LINK: failed_link,
    RuleName.STAIRS: stairs,
    RuleName.CONTACT: contact,
    RuleName.MARGIN: margin,
    RuleName.FORECAST: forecast,
    RuleName.STEADINESS: steadiness,
}
"""The rules for a person who is not cut off. Of equally strict rules, the first wins."""

RELIEFS: Final[Mapping[RuleName, Relief]] = {
    RuleName.LEAVING: leaving,
    RuleName.WAY_OUT: way_out,
    RuleName.HEADWAY: headway,
}
"""The reliefs, of which the first that applies decides. No relief overrules ``door``, because a robot in a door blocks
the person's path too."""


def choose_advice(now: AdviceSnapshot) -> Advice | None:
    """The advice of a relief, or else of the strictest rule, with a request for a router or a warning added.

    Returns None if no rule applies. The person's device then gives its own advice.
    """
    rules = CUT_OFF_RULES if now.is_cut_off else RULES
    found = [structs.replace(one, source=name.value) for name, rule in rules.items() for one in rule(now)]
    advice = max(found, key=lambda one: BY_STRICTNESS.index(one.what), default=None)

    if advice is None or advice.source != RuleName.DOOR:
        relieved = (
            structs.replace(milder, source=name.value)
            for name, relief in RELIEFS.items()
            for milder in relief(now, found)
        )
        advice = next(relieved, advice)

    if advice and advice.what != "back" and not now.warning and (why := ask_for_router(now)):
        return structs.replace(advice, put_down=now.router, reason=f"{now.router} is to be put down: {why}")
    if advice and now.warning and advice.source not in (RuleName.DOOR, RuleName.GAP):
        # The time is dropped, because a device would show it in place of the text with the warning.
        return structs.replace(advice, text=f"{now.warning} {advice.text}", for_s=None)
    return advice
