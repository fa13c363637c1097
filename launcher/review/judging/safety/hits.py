"""Finds the robots that hit a wall, an obstacle or a router while moving. Such a hit fails a mission.

There are two kinds of evidence. A track shows a contact that lasts until a record, but only in a simulated world. A
bump is a contact that the robot itself has sensed, however short. Real robots report bumps too.
"""

from __future__ import annotations

from collections.abc import Sequence

import shapely

from launcher.review.judging.safety.wall_contacts import WallContact
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.shown_positions import tell_framed, tell_position
from launcher.wording import counted
from planning.world.router_spots import ROUTER_RADIUS_M


def describe_hits(
    trace: MissionTrace, walls: Sequence[WallContact] | None, things: Sequence[WallContact] | None
) -> list[str]:
    """Return sentences on the robots that hit something, given the contacts that their tracks show."""
    sentences = []
    for trail in trace.trails:
        shown = [
            f"{one.robot} hit {what} {counted(one.episodes, 'time')}, first at {one.first_s:.1f} s, "
            f"at {tell_framed(one.first_position, one.storey)}"
            for what, contacts in (("a wall", walls), ("an obstacle", things))
            for one in contacts or ()
            if one.robot == trail.peer and _was_moving(trail, one.first_s, trace.control_hz)
        ]
        sentences += shown or _describe_bumps(trace, trail)
        sentences += (one for router in trace.routers if (one := _describe_run_over(trace, trail, router)))
    return sentences


def _describe_run_over(trace: MissionTrace, trail: Trail, router: Trail) -> str:
    """Return a sentence if a robot drove onto a router on the floor. Driving off a dropped router is not a hit."""
    if trail.role != "robot" or not router.lies_on_floor or not len(router.times_s):
        return ""
    is_later = trail.times_s >= router.times_s[0]
    position = router.position(0)
    touches = trail.gaps_m(shapely.Point(position), is_later, ROUTER_RADIUS_M)[is_later] < ROUTER_RADIUS_M
    times_s = trail.times_s[is_later][1:][touches[1:] & ~touches[:-1]]
    if not len(times_s):
        return ""
    when = f"{counted(len(times_s), 'time')}, first at {times_s[0]:.1f} s"
    return f"{trail.peer} ran over {router.peer} {when}, at {tell_position(position, trace.space)}"


def _was_moving(trail: Trail, at_s: float, control_hz: float) -> bool:
    """Whether a robot moved or turned just before a contact. A robot that starts against a wall has not hit it."""
    if not len(trail.times_s):
        return False
    before_s = at_s - 1.0 / control_hz
    has_swung = bool(trail.footprint) and trail.heading_at(before_s) != trail.heading_at(at_s)
    return has_swung or trail.position_at(before_s) != trail.position_at(at_s)


def _describe_bumps(trace: MissionTrace, trail: Trail) -> list[str]:
    bumps = [(at_s, bump) for at_s, peer, bump in trace.bumps if peer == trail.peer]
    if trail.role != "robot" or not bumps:
        return []
    what = "was stopped by its bumper or a cliff sensor" if trail.has_driver else "hit something"
    at_s = bumps[0][0]
    where = tell_position(bumps[0][1].position, trace.space)
    return [f"{trail.peer} {what} {counted(len(bumps), 'time')}, first at {at_s:.1f} s, at {where}"]
