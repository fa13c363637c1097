"""Finds the contacts of robots with bystanders, and tells them apart by who moved."""

from __future__ import annotations

from typing import Final

import msgspec
import numpy as np

from agents.simulated.scenery import BYSTANDER_RADIUS_M
from launcher.review.contacts import STANDING_M_S, TOUCHING_M
from launcher.trace.across_gates import arms_between
from launcher.trace.mission_trace import MissionTrace
from launcher.trace.shown_positions import in_frame, on_storey, storey_at
from planning.arrays import Floats
from planning.plane import all_beside

STOOD_S: Final = 1.0
"""A bystander counts as standing after so long: a robot needs that time to see the bystander stop, and to brake."""


class BystanderContact(msgspec.Struct, frozen=True, kw_only=True):
    """The discs of a robot and a bystander began to overlap."""

    robot: str
    bystander: int
    """Counted from 1."""
    at_s: float
    position: tuple[float, float]
    """Of the robot's centre; metres, map frame."""
    robot_drove: bool
    """Whether the robot moved towards the bystander."""
    bystander_stood: bool
    storey: str = ""
    """In a building, the name of the storey or the flight of ``position``."""


def find_bystander_contacts(trace: MissionTrace) -> tuple[BystanderContact, ...] | None:
    """All contacts by time, judged at the robots' recorded positions; None if the world has no bystanders."""
    if trace.true_floor is None or not trace.scenery.bystanders:
        return None
    from agents.simulated.bystanders import bystanders_of  # loads compiled code, which other reviews do without
    from agents.simulated.changing_floor import ChangingFloor

    found, building = [], trace.true_floor.building
    bystanders = bystanders_of(ChangingFloor(trace.true_floor, trace.scenery.things), trace.scenery, trace.seed)
    for trail in (trail for trail in trace.trails if trail.role == "robot" and len(trail.times_s)):
        times_s = trail.times_s.tolist()
        for number, bystander in enumerate(bystanders, 1):
            towards = arms_between(trail.positions, np.array([bystander.place(time_s) for time_s in times_s]), building)
            touches = np.hypot(*towards.T) < trail.radius_m + BYSTANDER_RADIUS_M - TOUCHING_M
            for row in (np.flatnonzero(touches[1:] & ~touches[:-1]) + 1).tolist():
                at_s, before = times_s[row], trail.positions[row - 1]
                step = all_beside(trail.positions[row], before) - before
                contact = BystanderContact(
                    robot=trail.peer,
                    bystander=number,
                    at_s=at_s,
                    position=in_frame(trail.position(row), building),
                    storey=storey_at(trail.position(row), building),
                    robot_drove=_along_m(step, towards[row - 1]) > STANDING_M_S * (at_s - times_s[row - 1]),
                    bystander_stood=bystander.place(at_s - STOOD_S) == bystander.place(at_s),
                )
                found.append(contact)
    return tuple(sorted(found, key=lambda contact: contact.at_s))


def bystander_failures(contacts: tuple[BystanderContact, ...] | None) -> list[str]:
    """A sentence for each time that a robot drove into a bystander who stood."""
    return [
        f"{one.robot} drove into a bystander who stood, at {one.at_s:.1f} s, "
        f"at ({one.position[0]:.1f}, {one.position[1]:.1f}) m{on_storey(one.storey)}"
        for one in contacts or ()
        if one.robot_drove and one.bystander_stood
    ]


def _along_m(step: Floats, direction: Floats) -> float:
    return float(step @ direction / np.hypot(*direction))
