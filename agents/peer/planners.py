"""Builds a team's planners. The thesis's planners are imported only when a mission or a policy needs them."""

from __future__ import annotations

from agents.core.briefing import Briefing
from agents.leader.planner.team_planner import TeamPlanner
from agents.policies.chain_planner import ChainPlanner
from agents.policies.roadmap import Roadmap
from planning.world.world import World


def roadmap_for(briefing: Briefing, world: World, deployments: ChainPlanner | None = None) -> Roadmap:
    """Return a team's planning tables for a world. ``deployments`` is an existing planner of whole deployments."""
    return Roadmap(briefing, world, _plan_chains, deployments)


def _plan_chains(roadmap: Roadmap) -> ChainPlanner:
    from agents.thesis.deployments.of_roadmap import build_deployments

    return build_deployments(roadmap)


def planner_for(roadmap: Roadmap) -> TeamPlanner:
    """The planner of one world, for the mission's kind of motion."""
    if roadmap.briefing.planning.motion == "stages":
        from agents.thesis.stages.staged_plan import StagedPlanner

        return StagedPlanner(roadmap)
    return TeamPlanner(roadmap)
