"""Finds the facts of a plan request, and moves the partition to its next state (:mod:`agents.policies.team_state`).

The state selects the planner. A serving team has two planners: it takes posts if it cannot spare an escort, and follows
the policy otherwise.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Final, NamedTuple

from agents.belief.tracking.constants import SEARCH
from agents.leader.covering.covering import Covering, is_left_behind
from agents.leader.covering.memory import is_driving
from agents.leader.planner.ladder import Ladder
from agents.leader.planner.mender import Mending, mend
from agents.policies.request import PlanMemory, PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.robot_modes import HELD_S, HELD_WITH_SPARE_S, STAYS_BY_SIGHT_S, STAYS_S, Mode, Transition
from agents.policies.team_state import DUTIES, RUNGS, Facts, Progress, TeamState, find_duty, next_state
from protocol.messages import Point

SMALL_TEAM: Final = 3
"""In a team with at most this many robots, the posts close a gap without the mender."""


class Choice(NamedTuple):
    """Who gives the goals of one plan."""

    state: TeamState
    """The partition's state, or its duty while its rung has no tasks for the robots."""
    memory: PlanMemory
    """The request's memory, with the partition's next state."""
    mending: Mending | None
    """The tasks of the ladder or of the mender; None if the partition serves or searches."""
    why: Transition
    """For a partition that serves or searches: the transition of the robots that drive to the planner's goals."""


def choose_planner(roadmap: Roadmap, covering: Covering, request: PlanRequest, robots: Mapping[str, Point]) -> Choice:
    """Who gives goals to the robots at these positions; metres, map frame."""
    need = Transition.POSTS_KEPT
    if robots and roadmap.has_default_policy and roadmap.runs("posts"):
        memory, need = _note_need_of_posts(covering, request, robots)
        request = replace(request, memory=memory)

    ladder = Ladder(roadmap, request, robots)
    mending = mend(roadmap, request, robots) if _is_mending_due(roadmap, request) and not ladder.has_given_up else None
    progress, facts = _advance(roadmap, request, ladder, mending)

    led = ladder.lead(progress, mending)
    state = find_duty(facts) if led is None else progress.state
    if robots and state is TeamState.SEARCHING:
        why = Transition.PERSON_LOST
    elif robots and _are_posts_due(roadmap, request):
        why = need
    else:
        why = Transition.POLICY_PLANS
    return Choice(state, replace(request.memory, progress=progress), led or mending, why)


def _advance(roadmap: Roadmap, request: PlanRequest, ladder: Ladder, mending: Mending | None) -> tuple[Progress, Facts]:
    """The partition's next state, and the facts that have led to it. ``mending`` has the mender's tasks, if any."""
    # With several persons, the policy divides the robots between chains and search.
    is_person_lost = len(roadmap.team.persons) == 1 and _is_anybody_sought(roadmap, request)

    def step(progress: Progress) -> tuple[Progress, Facts]:
        progress = ladder.move_deadline(progress, mending)
        facts = ladder.judge(progress, mending)._replace(can_mend=mending is not None, is_person_lost=is_person_lost)
        state = next_state(progress.state, facts)
        goes_on = state is progress.state and not facts.has_rung_failed
        return progress if goes_on else ladder.enter(state, progress), facts

    before = request.memory.progress
    after, facts = step(before)
    if before.state in DUTIES and after.state in RUNGS:  # the first rung may be hopeless from its start
        return step(after)
    return after, facts


def _is_mending_due(roadmap: Roadmap, request: PlanRequest) -> bool:
    """Whether a gap is open that is the mender's to close."""
    team = roadmap.team
    if not (request.unheard and roadmap.runs("mender")):
        return False
    if team.base in request.unheard:
        return True

    # With radio links, the posts reach from the base station towards the person, so they close a gap by themselves.
    # But in a larger team, fast robots beyond the gap count on the robots of this side to stay where they are.
    posts_close_gap = request.links.radio is not None and _are_posts_due(roadmap, request)
    return not (posts_close_gap and (len(team.robots) <= SMALL_TEAM or team.is_outpaced))


def _are_posts_due(roadmap: Roadmap, request: PlanRequest) -> bool:
    """Whether the robots take posts."""
    return _wants_posts(request) and not _is_anybody_sought(roadmap, request)


def _wants_posts(request: PlanRequest) -> bool:
    """Whether posts have been needed lately, and every person has a track or an announced path to plan posts for."""
    are_located = all(not one.is_meeting_place and (one.track or one.announced_path) for one in request.targets)
    return request.time_s < request.memory.posts_until_s and are_located


def _is_anybody_sought(roadmap: Roadmap, request: PlanRequest) -> bool:
    """Whether a person needs a search. A team that wants posts does not search for a person who is in contact."""
    if not roadmap.runs("search"):
        return False

    wants_posts = _wants_posts(request)
    views = (request.for_target(one) for one in request.targets)
    return any(_is_sought(roadmap, one) and not (wants_posts and one.has_contact) for one in views)


def _is_sought(roadmap: Roadmap, view: PlanRequest) -> bool:
    """Whether the robots search for the one person of a request."""
    is_lost = view.target.position is None or view.lost_for_s >= roadmap.abilities.pursues_s
    return (is_lost and roadmap.has_default_policy) or is_long_missed(roadmap, view)


def is_long_missed(roadmap: Roadmap, view: PlanRequest) -> bool:
    """Whether the person has been lost for long enough that relays may search too.

    Relays that still carry the person's messages stay nevertheless; the caller checks that.
    """
    patience_s = SEARCH.leave_s if view.target.track is None else roadmap.abilities.pursues_s
    return roadmap.briefing.planning.leave_chain_to_find and view.lost_for_s >= patience_s


def _note_need_of_posts(
    covering: Covering, request: PlanRequest, robots: Collection[str]
) -> tuple[PlanMemory, Transition]:
    """The request's memory, with the time until which the default policy's robots take posts; and why they do."""
    memory = request.memory
    now_s = request.time_s
    had_posts = now_s < memory.posts_until_s
    is_inherited = bool(request.in_mode(Mode.AT_POST)) and memory.posts_until_s == -math.inf
    is_broken = had_posts and any(now_s < one.heard_s + STAYS_S for one in request.unheard.values())
    held_s = min(memory.held_s, now_s) if not had_posts and _is_escort_held(request) else math.inf

    if is_inherited or is_broken:
        need = Transition.POSTS_KEPT
    elif now_s > held_s + (HELD_WITH_SPARE_S if _is_spare_coming(request) else HELD_S):
        need = Transition.ESCORT_HELD
    elif covering.is_due(request, robots, has_begun=had_posts):
        need = Transition.NO_SPARE_ESCORT
    else:
        need = None

    if need is None or not covering.has_posts:
        return replace(memory, held_s=held_s), Transition.POSTS_KEPT
    stays_s = STAYS_BY_SIGHT_S if request.links.radio is None else STAYS_S
    return replace(memory, posts_until_s=now_s + stays_s, held_s=held_s), need


def _is_escort_held(request: PlanRequest) -> bool:
    """Whether a person has no escort and no robot near, because a robot is held back to keep its link."""
    has_no_escort = bool(request.in_mode(Mode.HELD)) and not any(one.escorts for one in request.tasks)
    return has_no_escort and any(is_left_behind(request, one) for one in request.targets)


def _is_spare_coming(request: PlanRequest) -> bool:
    """Whether a spare of the previous plan is driving to its goal."""
    spares = {one.robot for one in (request.previous.placements if request.previous else ()) if one.spare}
    return any(one.robot in spares and is_driving(one, request) for one in request.tasks)
