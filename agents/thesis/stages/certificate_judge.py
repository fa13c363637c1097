"""Decides whether a robot can rely on a motion that it receives: checks it against the mission, then certifies it.

A robot checks every fact in the message that it knows itself: the size and speed of the robots, the members of the
team, and the position of the base station. It cannot know whether the other robots are where the message puts them. So
each robot checks its own position before it moves.

A stored run may contain motions on revised maps, or of robots with scanners or door margins. A review certifies those
motions again, so the judge supports these cases.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import TypeAlias

from agents.belief.team.motion_message import InvalidMotion, to_schedule
from agents.core.briefing import Briefing, Team
from agents.core.radio import Radio
from agents.core.wording import describe_place
from agents.thesis.stages.team_progress import Precedences
from planning.certificate import Precedence, certify
from planning.motion_plan import InvalidSchedule
from planning.world.world import World
from protocol.messages import MemberWay, OrderedMotion

Judge: TypeAlias = Callable[[OrderedMotion], str]
"""Returns the fault of a motion; empty if the motion is certified."""

SCANNED_SLACK_M = 0.1
"""Greatest distance by which scanned outlines move from one map revision to the next. Robots with scanners may use up
this much of their margin towards walls, because each robot stops for what its scanner sees. Without this slack, every
revision would void the stages under way."""

REMEMBERED = 64
"""Number of cached verdicts. All robots of a simulation ask about the same motions."""


def certificate_judge(briefing: Briefing, world: World) -> Judge:
    """The judge of a team's motions.

    Args:
        briefing: gives the roster, and the radius and speed of the robots.
        world: the map as drawn, or a revision of it.
    """
    team = briefing.team
    radio = briefing.radio
    sight = world.sight(radio.margin_m)
    slack_m = SCANNED_SLACK_M * (team.envelope.scanner and world.is_revised)
    if not all(one.scanner for one in team.robots.values()):
        slack_m = 0.0
    door_radii_m = _door_radii_m(team, world)

    @lru_cache(REMEMBERED)
    def judge(motion: OrderedMotion) -> str:
        for way in motion.ways:
            if fault := _find_fault(team, radio, way):
                return fault
        if team.base not in {way.member for way in motion.ways}:
            return f"{team.base} is not in the motion"

        asks_nothing = motion.connection == "none" or (motion.connection == "joined" and len(motion.joined) < 2)
        try:
            certificate = certify(
                to_schedule(motion),
                world.drivable or world.free,
                links=[] if asks_nothing else None,
                ends=motion.joined if motion.connection == "joined" and not asks_nothing else None,
                sight=sight,
                touching=True,
                max_link_m=radio.planned_reach_m,
                wall_slack_m=[
                    max(slack_m, way.radius_m - door_radii_m.get(way.member, way.radius_m)) for way in motion.ways
                ],
            )
        except (InvalidMotion, InvalidSchedule) as problem:
            return str(problem)

        # A lost robot cannot be moved, so it is no fault if a map revision has put an obstacle on its position.
        lost = {way.member for way in motion.ways if world.is_revised and not way.scheduled and way.radius_m > 0.0}
        # A person may walk in areas that are closed only to robots.
        exempt = lost | {person for person in team.persons if world.drivable is not None}
        faults = (one.text for one in certificate.violations if not (one.kind == "wall" and exempt >= {*one.members}))
        return next(faults, "")

    return judge


def certified_precedences(briefing: Briefing, world: World) -> Precedences:
    """Return a function that says which members wait for which others in the team's certified motions.

    Args:
        briefing: gives the roster, and the accuracy of the robots.
        world: the map as drawn, or a revision of it.
    """
    radio = briefing.radio
    sight = world.sight(radio.margin_m)

    @lru_cache(REMEMBERED)
    def precedence(motion: OrderedMotion) -> Precedence:
        joined = {"team": tuple(way.member for way in motion.ways), "joined": motion.joined, "none": ()}
        return Precedence(to_schedule(motion), sight, joined[motion.connection], radio.planned_reach_m)

    return precedence


def _door_radii_m(team: Team, world: World) -> dict[str, float]:
    """The least distance between each robot's path and the walls when it crawls; empty without door margins."""
    radii = (world.found and team.door_radii.scanned) or team.door_radii
    return {name: radii.least_m(one.clear_radius_m) for name, one in team.robots.items() if radii.sizes}


def _find_fault(team: Team, radio: Radio, way: MemberWay) -> str:
    """Return a sentence on how one member's path contradicts the mission; empty if it does not."""
    router = radio.routers.get(way.member)
    if router is not None:
        if way.scheduled or any(place != router for place in way.waypoints):
            return f"{way.member} stands at {describe_place(router)}, but the motion puts it elsewhere"
        return ""
    if way.member not in team.starts:  # a lost robot may be on several pieces of its path, each with its own name
        return f"{way.member} is not on the roster" if way.scheduled else ""
    if way.member in team.persons:
        return f"{way.member} is the person, who takes no orders and cannot be scheduled" if way.scheduled else ""
    if way.member == team.base:  # the base station is no obstacle, whatever radius the motion gives it
        if any(place != team.base_position for place in way.waypoints):
            return f"{way.member} stands at {describe_place(team.base_position)}, but the motion puts it elsewhere"
        return ""

    own = team.robots[way.member]
    if way.radius_m < own.clear_radius_m:
        return f"{way.member} has a radius of {way.radius_m:g} m, less than the mission's {own.clear_radius_m:g} m"
    # A lost robot stands somewhere on its path, so its speed means nothing.
    if way.scheduled and way.speed_m_s > own.speed_m_s:
        return f"{way.member} cannot drive at {way.speed_m_s:g} m/s: its limit is {own.speed_m_s:g} m/s"
    return ""
