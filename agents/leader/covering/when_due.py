"""Says whether a team serves from posts, or by the default policy's short moves. The team and the floor decide that."""

from __future__ import annotations

from collections.abc import Collection

from agents.core.briefing import Team
from agents.leader.drives.detours import Blocked, find_detours
from agents.policies.fleet import KEEPS_UP
from agents.policies.roadmap import Roadmap


def explain_posts(roadmap: Roadmap, robots: Collection[str], wrecks: Blocked = ()) -> str:
    """Why these robots take posts, as the end of a sentence; empty if they do not.

    Slow robots take posts. Fast robots take them only by radio, for one person who announces no route, and only if they
    cannot spare an escort on much of the floor. The floor counts as it was planned, so that no new obstacle and no
    measured link changes the planner in the middle of a walk. Of an unexplored floor, only the start is planned.

    ``wrecks`` are the bodies of dead robots. If they close a passage, the person gets past and no escort does. Short
    moves would then lead the robots away to a detour, while posts use the links that reach across.
    """
    team = roadmap.team
    radio = roadmap.briefing.radio
    wants_second_chain = roadmap.briefing.planning.redundancy > 1
    announces = all(one.announces and not one.is_robot for one in team.persons.values())
    if not (robots and roadmap.has_default_policy and roadmap.runs("posts")):
        return ""

    if radio.links_by_radio:
        are_slow = all(is_slow(team, name) for name in robots)
    else:
        are_slow = team.is_outpaced and radio.is_relayed and not announces
    if are_slow:
        has_two_chains = wants_second_chain and len(robots) >= 2 * roadmap.planned.robots_needed
        return "" if has_two_chains else f"they are too slow to follow {team.naming.the}"

    if not radio.links_by_radio or announces or wants_second_chain or len(team.persons) > 1:
        return ""
    if any(find_detours(roadmap.fleet[name], wrecks) for name in robots):
        return "no escort gets past a dead robot"
    if len(robots) >= (needed := roadmap.planned.robots_needed):
        return ""
    return f"a chain with an escort needs {needed} robots or more on much of the floor"


def is_slow(team: Team, robot: str) -> bool:
    """Whether a robot is too slow to escort a person."""
    return team.speed_of(robot) < KEEPS_UP * team.person_speed_m_s
