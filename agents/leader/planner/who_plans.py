"""Finds the facts of a plan request, and moves the partition to its next state (:mod:`agents.policies.team_state`).

The state selects the planner. Which planner serves depends only on the team and the floor
(:mod:`agents.leader.covering.when_due`).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from agents.belief.links.silences import list_wrecks
from agents.belief.tracking.constants import SEARCH
from agents.leader.covering.when_due import explain_posts
from agents.leader.drives.stop_graph import StopGraph
from agents.leader.planner.gap import Mending
from agents.leader.planner.ladder import Ladder
from agents.leader.planner.mender import mend
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.policies.team_state import Planner, Progress, TeamState, next_state, select_planner
from protocol.messages import Point

SMALL_TEAM: Final = 3
"""In a team with at most this many robots, the posts close a gap without the mender."""


class Choice(NamedTuple):
    """Who gives the goals of one plan."""

    planner: Planner
    progress: Progress
    """The partition's next state."""
    mending: Mending | None
    """The goals of the ladder or of the mender, if either is the planner."""


def choose_planner(stops: StopGraph, robots: Mapping[str, Point]) -> Choice:
    """Who gives goals to the robots at these positions; metres, map frame."""
    roadmap = stops.roadmap
    request = stops.request

    are_located = all(not one.is_meeting_place and (one.track or one.announced_path) for one in request.targets)
    has_posts = bool(robots) and are_located and _has_posts(roadmap, request)
    is_sought = bool(robots) and _is_anybody_sought(roadmap, request, has_posts=has_posts)
    takes_posts = has_posts and not is_sought
    mending = mend(stops, robots) if _is_mending_due(roadmap, request, takes_posts=takes_posts) else None

    ladder = Ladder(stops, robots)
    progress = ladder.move_deadline(request.memory.progress, mending)
    facts = ladder.judge(progress, mending)._replace(
        can_mend=mending is not None,
        # With several persons, the policy divides the robots between chains and search.
        is_person_lost=is_sought and len(roadmap.team.persons) == 1,
        takes_posts=takes_posts,
    )

    state = next_state(progress.state, facts)
    if state is not progress.state or facts.has_rung_failed:
        progress = ladder.enter(state, progress)

    planner = select_planner(state, facts)
    if planner is Planner.LADDER:
        return Choice(planner, progress, ladder.lead(progress, mending))
    return Choice(planner, progress, mending if planner is Planner.MENDER else None)


def _has_posts(roadmap: Roadmap, request: PlanRequest) -> bool:
    """Whether the robots that the team counts on take posts. A robot that is stuck, or beyond a gap, still relays."""
    team = roadmap.team
    unheard = {name: one for name, one in request.unheard.items() if name in team.robots}
    missed = (name for name, one in unheard.items() if one.missed_from)
    gone = {*missed, *request.sent, *request.homeward}

    wrecks = list_wrecks(team, {name: one.sighting for name, one in unheard.items()})
    return bool(explain_posts(roadmap, [name for name in team.robots if name not in gone], wrecks))


def _is_mending_due(roadmap: Roadmap, request: PlanRequest, *, takes_posts: bool) -> bool:
    """Whether a gap is open that is the mender's to close."""
    team = roadmap.team
    if not (request.unheard and roadmap.runs("mender")):
        return False
    if team.base in request.unheard:
        return request.memory.progress.state is not TeamState.WITHOUT_BASE

    # With radio links, the posts reach from the base station towards the person, so they close a gap by themselves.
    # But in a larger team, fast robots beyond the gap count on the robots of this side to stay where they are.
    posts_close_gap = request.links.radio is not None and takes_posts
    return not (posts_close_gap and (len(team.robots) <= SMALL_TEAM or team.is_outpaced))


def _is_anybody_sought(roadmap: Roadmap, request: PlanRequest, *, has_posts: bool) -> bool:
    """Whether a person needs a search. A team that has posts does not search for a person who is in contact."""
    views = (request.for_target(one) for one in request.targets)
    return roadmap.runs("search") and any(
        _is_sought(roadmap, one) and not (has_posts and one.has_contact) for one in views
    )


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
