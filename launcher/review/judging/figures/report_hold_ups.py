"""Finds the hold-ups of each person with their positions, and puts the longest into words."""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final

import msgspec

from agents.core.naming import PERSONS, Naming
from launcher.review.trace.hold_ups import HoldUp, find_hold_ups
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.shown_positions import on_storey
from planning.environment import Environment
from planning.environment.named_rooms import room_at
from planning.world.doorways import is_in_door
from protocol.messages import Point

IN_THE_WAY_M: Final = 1.0
"""The nearest robot counts as in the way of a waiting person if the gap between their discs is at most this wide."""


class PersonHoldUp(msgspec.Struct, frozen=True, kw_only=True):
    """An interval in which robots blocked a simulated person's path (:mod:`launcher.review.trace.hold_ups`)."""

    agent: str
    """The person's name."""
    at_s: float
    """Mission time at which the hold-up began."""
    lasted_s: float
    position: Point
    """The person's position at ``at_s``; metres, in the frame of the map or the building."""
    room: str = ""
    """The name of the room at ``position``; empty if the room has no name."""
    storey: str = ""
    """In a building, the name of the storey or the flight at ``position``."""
    in_door: bool
    """Whether the person, or the robot in their way, was in a door of the true floor at ``at_s``."""


def list_hold_ups(trace: MissionTrace, plan: Environment) -> list[PersonHoldUp]:
    """Return all persons' hold-ups by time. Doors come from the true floor, or else from the team's map ``plan``."""
    floor = trace.true_floor or plan
    found = []
    for name in trace.persons:
        for one in find_hold_ups(trace.for_person(name)):
            room = room_at(plan.rooms, one.position)
            places = (one.position, *_robot_in_the_way(trace, name, one))
            hold_up = PersonHoldUp(
                agent=name,
                at_s=one.at_s,
                lasted_s=one.lasted_s,
                position=plan.space.in_frame(one.position),
                room="" if room is None else room.name,
                storey=plan.space.name_level(one.position),
                in_door=any(is_in_door(floor, place) for place in places),
            )
            found.append(hold_up)
    return sorted(found, key=lambda hold_up: hold_up.at_s)


def longest_of(hold_ups: Iterable[PersonHoldUp]) -> PersonHoldUp | None:
    """Return the longest hold-up, the earliest one in a tie; None if there are none."""
    return max(hold_ups, key=lambda one: one.lasted_s, default=None)


def describe_person_hold_up(one: PersonHoldUp, naming: Naming = PERSONS) -> str:
    """Return a clause such as "the person waited 4.2 s from 31.0 s on, in a door at (5.0, 2.6) m"."""
    x, y = one.position
    where = "a door" if one.in_door else one.room
    return (
        f"{naming.call(one.agent)} waited {one.lasted_s:.1f} s from {one.at_s:.1f} s on, "
        f"{f'in {where} ' if where else ''}at ({x:.1f}, {y:.1f}) m{on_storey(one.storey)}"
    )


def _robot_in_the_way(trace: MissionTrace, person: str, hold_up: HoldUp) -> list[Point]:
    """Return a list with the position of the robot that blocks the person; empty if no robot is near."""
    radius_m = next(trail.radius_m for trail in trace.trails if trail.peer == person)
    near = []
    for trail in (trail for trail in trace.trails if trail.role == "robot" and len(trail.times_s)):
        place = trail.position_at(hold_up.at_s)
        if (gap_m := math.dist(place, hold_up.position) - trail.radius_m - radius_m) <= IN_THE_WAY_M:
            near.append((gap_m, place))
    return [min(near)[1]] if near else []
