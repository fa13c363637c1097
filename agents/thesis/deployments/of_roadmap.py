"""The deployment planner for the team and the world of a roadmap."""

from __future__ import annotations

from agents.policies.roadmap import Roadmap
from agents.thesis.deployments.deployment_planner import DeploymentPlanner
from planning.world.zones import NO_ZONES


def build_deployments(roadmap: Roadmap) -> DeploymentPlanner:
    """Build a new deployment planner. It raises the errors of :class:`DeploymentPlanner`."""
    team = roadmap.team
    world = roadmap.world
    radio = roadmap.briefing.radio
    planning = roadmap.briefing.planning
    robots = team.envelope

    # Lines of sight pass the zones, and relays stand outside them.
    drivable = world.sight(robots.margin_m, drivable=True)
    sight = world.with_zones(NO_ZONES).sight(robots.margin_m, drivable=True)

    return DeploymentPlanner(
        sight,
        team.base_position,
        robots.radius_m,
        planning.decomposition,
        placements=roadmap.placement_kind,
        search="one-edge" if planning.topology == "auction" else planning.search,
        spacing_m=roadmap.spacing_m,
        base_name=team.base,
        agent_name=team.first_person.name,
        robot_speed_m_s=team.least_robot_speed_m_s,
        agent_speed_m_s=team.person_speed_m_s,
        range_bound_m=roadmap.briefing.ranging.bound_m + robots.pose_error_m,
        margin_m=robots.margin_m,
        radio=radio.model if radio.weighs_links else None,
        routers=radio.routers,
        may_end_at_router=team.all_announce,
        redundancy=planning.redundancy,
        spares_joined=radio.ends_at_walls,
        max_link_m=roadmap.links.max_length_m,
        radio_links=roadmap.links.radio,
        lanes=world.lanes(team.door_radii, robots.clear_radius_m),
        drivable=None if drivable is sight else drivable,
    )


def deployments_of(roadmap: Roadmap) -> DeploymentPlanner:
    """Return the roadmap's deployment planner with its full type, for callers that need more than ``Site`` offers."""
    planner = roadmap.deployments
    assert isinstance(planner, DeploymentPlanner)
    return planner
