"""The rules of advice. Each is a pure function of one snapshot. The strictest wins, and the advice names it.

A *relief* overrules them: it sees what they have found, and lets a person walk whom they would hold.

Two breaks count as being at one place if the uncertainty of the person's position can explain the distance between
them. After a break, the person waits until the robots have gained there and have arrived. They need not wait for that
after the first break at a place, if their link is ample and the robots will gain no more.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, TypeAlias

from msgspec import structs

from agents.gap_words import CLOSING, advise_at_gap, name_gap
from agents.naming import PERSON
from agents.situation.advice import advice_words as words
from agents.situation.advice.advice_words import BY_STRICTNESS, PACES, make_advice
from agents.situation.advice.pace_choice import choose_pace, choose_pace_by_radio, choose_return
from agents.situation.advice.router_request import ask_for_router
from agents.situation.advice.rule_names import RuleName
from agents.situation.advice.snapshot import AdviceSnapshot
from agents.situation.advice.stairs_advice import advise_at_stairs
from agents.situation.advice.stepping_back import COMES_M, find_step_back, list_passing
from agents.situation.advice.waiting import SETTLED_S, await_robots, wait
from agents.situation.advice.way_out import leaving, way_out
from agents.team.link_failure import GAINED_DB
from agents.team.link_margins import AMPLE_DB, FAILING_DB, GOOD_DB, LinkFailure
from planning.paths.polyline import head
from protocol.messages import Advice, Point

Rule: TypeAlias = Callable[[AdviceSnapshot], Iterator[Advice]]
Relief: TypeAlias = Callable[[AdviceSnapshot, Sequence[Advice]], Iterator[Advice]]

HEADWAY_S: Final = 5.0
"""By radio, a person who has been told to walk on is stopped within this time only for a pressing cause."""

HOLDS_S: Final = 0.7
"""No milder advice follows within this time."""

CALM_S: Final = 2.0
"""A person with a measured link who has been slowed down walks at full pace only after so long without a cause."""

RESTLESS_CALM_S: Final = 6.0
"""That time while the advice is restless. A link at its edge comes and goes with every step."""

IDLE_S: Final = 1.5
"""Robots stand when none has moved for this time."""

UNEXPLAINED_S: Final = 5.0
"""A gap that nobody can close may close by itself while no robot is missed. A person waits so long for that."""

COVERED: Final = 0.8
"""A person waits at a gap only with this chance that the robots still reach them when they have closed it."""

PROMISED_DB: Final = 2.0
"""A person waits for robots that will gain so much more. So they wait once, and not at every step."""

PASSES_S: Final = 3.0
"""A failure that no place explains is over when the link has been ample for this time."""

STRANDED_S = 15.0
TRIES_S = 6.0
"""A person who still stands at the limit after ``STRANDED_S`` may have no other way. If their link has failed there
only briefly, they may try that place again, and have ``TRIES_S`` to reach it."""

STRANDED: Final = "link has not broken for long here"
"""How the reason of that advice ends."""


def door(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person who has cornered a robot in a door steps back."""
    if now.cornered and now.request:
        way = find_step_back(now.request.links.sight, now.request.position, now.cornered)
        yield make_advice("back", "a robot cannot leave a door", words.STEP_BACK, way=way)


def gap(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person waits while a gap is closed. Otherwise they walk towards it, so that fewer robots suffice."""
    if (found := now.gap) is None:
        return
    text = advise_at_gap(found)
    for_s = found.closes_in_s if found.closers and not found.is_assumed else None
    request = now.request
    if now.is_held:
        yield await_robots(now, name_gap(found))
    elif request and request.links.radio and for_s and now.goals and request.cover(now.goals) < COVERED:
        way = now.breaks.way_back(request.position, found.position)
        yield make_advice("back", f"{name_gap(found)}, and may lose {now.called}", words.FOLLOW, way=way)
    elif for_s is not None and not now.drives:
        yield make_advice("wait", name_gap(found), f"{CLOSING} has been sent to close the gap.")
    elif found.closes_in_s is not None:
        yield make_advice("wait", name_gap(found), text, for_s)
    elif found.silent or now.now_s >= now.hopeful_s + UNEXPLAINED_S:
        way = now.breaks.way_back(request.position, found.position) if request else ()
        yield make_advice("back", name_gap(found), text, way=way)


def crew(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person stops or returns if the robots are needed for others."""
    others = "other persons" if now.called == PERSON else "others"
    if now.branch == "at_risk":
        yield make_advice("wait", f"{others} need the robots", words.NEEDED_ELSEWHERE)
    elif now.branch == "given_up":
        yield make_advice("back", f"the robots follow {others}", words.GIVEN_UP)


def failed_link(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person goes back until their link holds. They go on when the robots are better placed, and not before."""
    if (failure := now.failure) is None or (failure.state == "holds" and now.put_down_s > failure.began_s):
        return
    is_repeated = len(failure.breaks_s) > 1 and now.in_contact and failure.place is not None
    if not is_repeated and (now.margin_db is None or now.freed_s > failure.stopped_s):
        return
    is_stranded = now.before is not None and now.before.is_at_limit and now.now_s >= failure.stopped_s + STRANDED_S
    if not failure.breaks_s and (is_stranded or now.now_s < now.risked_s + TRIES_S):
        if is_stranded or failure.state != "holds":
            whose = "their" if now.called == PERSON else "its"
            yield make_advice("slow", f"{now.called} has not turned back, and {whose} {STRANDED}", words.RISKY)
        return
    if failure.state == "failing" and now.margin_db is not None:
        yield make_advice("back", f"{now.called}'s link is failing")
        return
    yield from _await_gain(now, failure, is_repeated=is_repeated)


def _await_gain(now: AdviceSnapshot, failure: LinkFailure, *, is_repeated: bool) -> Iterator[Advice]:
    """The advice for a person whom a failure has stopped, and whose link holds again; none if they may go on."""
    gained_db, promised_db, is_open = now.breaks.expect_gains(now.request, failure, now.goals)
    margin_db = now.margin_db or 0.0
    is_again = is_repeated or (failure.has_broken and failure.had_broken)
    has_passed = (is_open or not failure.has_broken) and now.now_s > failure.weak_s + PASSES_S

    # Only a robot that has arrived is reason to try a doubtful place again. Another may be waiting for the person.
    is_doubtful = is_repeated or (is_again and gained_db < AMPLE_DB) or (failure.has_broken and margin_db < AMPLE_DB)
    has_gained = gained_db >= GAINED_DB and not (is_doubtful and now.drives)
    is_mended = (has_gained or (has_passed and not is_repeated)) and margin_db >= GOOD_DB
    if is_mended and not (promised_db >= PROMISED_DB and now.drives) and not _would_meet(now, failure.place):
        return
    how = "has broken twice" if is_again else "has broken" if failure.has_broken else "has been weak"
    helps = promised_db >= PROMISED_DB or gained_db >= GAINED_DB
    # Each dip of a link at its edge begins a new record, which must not begin the wait anew.
    is_waiting = now.before is not None and now.before.what == "wait"
    since_s = min(failure.stopped_s, now.changed_s) if is_waiting else failure.stopped_s
    advice = await_robots(now, f"{now.called}'s link {how} here", since_s, helps=helps)
    if advice.is_at_limit and not failure.has_broken and now.has_robots:  # the reserve is there to be spent
        advice = make_advice("slow", f"{now.called}'s link is weak, and no relay can move up", words.RISKY)
    yield advice


def _would_meet(now: AdviceSnapshot, place: Point | None) -> bool:
    """Whether a person who set off for a place would meet a robot in a door, and stop it there."""
    if now.request is None or place is None or now.now_s >= now.drove_s + SETTLED_S:
        return False
    paths = list_passing(now.breaks, now.request, now.goals, place).values()
    return any(now.breaks.passes_door(head(one, COMES_M)) for one in paths)


def stairs(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person waits on the landing for robots that climb. By radio, only if the links hold them back anyway."""
    if now.warning:
        yield make_advice("slow", "a robot is on the stairs")
    if not (request := now.request) or not (building := request.links.sight.building) or now.climb_m_s is None:
        return
    links = request.links
    position = request.position
    robots = [one.path[0] for one in request.members[1:]]
    comes = now.now_s <= now.moved_s + UNEXPLAINED_S or links.sight.space.is_on_stairs(position)
    climb_m_s = now.climb_m_s if now.drives else None
    found = advise_at_stairs(building, position, now.velocity, robots, climb_m_s, links.direct)
    can_follow = comes and now.spares >= 0 and not now.is_held
    if found and can_follow and (links.radio is None or any(one.what != "go" for one in forecast(now))):
        way = now.breaks.way_back(position, found.place)
        yield make_advice("wait", "the robots are slower on the stairs", found.text, found.for_s, way)


def contact(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person without contact waits. One whom no robot sees goes back, once the robots have had their turn."""
    if now.in_contact or (now.request is None and now.margin_db is None):
        return
    yield wait(now, "the chain is broken")
    is_astray = now.margin_db is None and now.request and not now.request.person.ranged_by
    if is_astray and now.request and now.failure and now.now_s > now.failure.began_s + IDLE_S:
        chosen = choose_return(now.breaks, now.request, now.failure.place)
        yield make_advice(chosen.counsel, f"no relay will reach {now.called} soon", way=chosen.way)


def margin(now: AdviceSnapshot) -> Iterator[Advice]:
    """A person walks slowly while their link has little to spare."""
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
        yield make_advice("slow", reason, words.RISKY)  # if the person moves on, a spare may come, or the floor grow
    else:
        yield await_robots(now, reason, now.changed_s, helps=now.spares >= 0)


def steadiness(now: AdviceSnapshot) -> Iterator[Advice]:
    """An advice stands for a moment. A lingering step back from a door would send the person farther than is needed."""
    if (before := now.before) is None:
        return

    until_s = now.changed_s + HOLDS_S
    if before.what == "slow" and now.margin_db is not None:
        until_s = now.slowed_s + (RESTLESS_CALM_S if now.is_restless else CALM_S)
    if now.now_s < until_s:
        yield make_advice("wait" if before.source == RuleName.DOOR else before.what, before.reason)


def headway(now: AdviceSnapshot, found: Sequence[Advice]) -> Iterator[Advice]:
    """By radio, a person who has just set off slows down, and does not wait, for a weak link or a foreseen break."""
    has_set_off = now.before is not None and PACES[now.before.what] and now.now_s < now.released_s + HEADWAY_S
    is_failing = not now.in_contact or (now.margin_db is not None and now.margin_db < FAILING_DB)
    holding = [one for one in found if not PACES[one.what]]
    can_be_put_off = all(
        advice.what == "wait" and advice.source in (RuleName.FAILED_LINK, RuleName.FORECAST) for advice in holding
    )
    if now.by_radio and has_set_off and not is_failing and holding and can_be_put_off:
        yield make_advice("slow", f"{now.called} has only just set off", words.RISKY)


CUT_OFF_RULES: Final[Mapping[RuleName, Rule]] = {RuleName.DOOR: door, RuleName.GAP: gap}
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
"""For a person who is cut off, and for any other. If several are equally strict, the first is named."""

RELIEFS: Final[Mapping[RuleName, Relief]] = {
    RuleName.LEAVING: leaving,
    RuleName.WAY_OUT: way_out,
    RuleName.HEADWAY: headway,
}
"""The first that applies decides. None overrules ``door``, because a robot in a door bars the person's way too."""


def choose_advice(now: AdviceSnapshot) -> Advice | None:
    """The advice of a relief, or else the strictest; None if none applies, so that the device speaks for itself."""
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
