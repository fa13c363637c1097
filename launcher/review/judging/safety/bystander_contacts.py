"""Finds the contacts of robots with bystanders, and tells them apart by who moved and what the robot could see."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

import msgspec
import numpy as np

from agents.simulated.scenery import BYSTANDER_RADIUS_M
from launcher.review.judging.safety.contacts import STANDING_M_S, TOUCHING_M
from launcher.review.judging.safety.right_of_way import TouchKind, judge_touch
from launcher.review.judging.safety.scanner_view import Disc, ScannerView
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.shown_positions import on_storey
from launcher.review.trace.true_space import arms_between
from planning.arrays import Floats
from protocol.messages import Point

STOOD_S: Final = 1.0
"""Time after which a bystander counts as standing. A robot needs this time to see the bystander stop, and to brake."""


class BystanderContact(msgspec.Struct, frozen=True, kw_only=True):
    """The beginning of an overlap between the bodies of a robot and a bystander."""

    robot: str
    bystander: int
    """The bystander's number, counted from 1."""
    at_s: float
    """Mission time of the robot's first record with the overlap."""
    position: tuple[float, float]
    """Position of the robot's centre at ``at_s``; metres, map frame."""
    robot_drove: bool
    """Whether the robot moved towards the bystander in the control period before ``at_s``."""
    bystander_stood: bool
    storey: str = ""
    """In a building, the name of the storey or the flight of ``position``."""
    kind: TouchKind = "uncertain"
    """Whether the robot broke the bystander's right of way, or why not (:mod:`.right_of_way`)."""
    touched_s: float | None = None
    """Mission time at which the discs met, between the record of ``at_s`` and the previous record. None only in stored
    figures that lack this field."""
    approach_m_s: float | None = None
    """The robot's speed towards the bystander at ``touched_s``; negative if the robot moved away. None only in stored
    figures that lack this field."""

    @property
    def hit_standing(self) -> bool:
        """Whether the robot drove into a bystander who stood still. That is a failure even without a scanner."""
        return self.robot_drove and self.bystander_stood

    @property
    def hit_passing(self) -> bool:
        """Whether the robot drove into a bystander who did not stand, and for whom the robot had to stop."""
        return self.kind == "driven_into" and not self.hit_standing


def find_bystander_contacts(trace: MissionTrace) -> tuple[BystanderContact, ...] | None:
    """Return all contacts by time, judged at the robots' recorded positions; None if the world has no bystanders."""
    if trace.true_floor is None or not trace.scenery.bystanders:
        return None
    from agents.simulated.bystanders import bystanders_of  # imported late, because it loads compiled code
    from agents.simulated.changing_floor import ChangingFloor

    floor = ChangingFloor(trace.true_floor, trace.scenery.things)
    places = [one.place for one in bystanders_of(floor, trace.scenery, trace.seed)]
    return find_contacts_with(trace, places, floor.walls)


def find_contacts_with(
    trace: MissionTrace,
    bystanders: Sequence[Callable[[float], Point]],
    walls: Callable[[float], Floats],
) -> tuple[BystanderContact, ...]:
    """Return the contacts of a trace's robots with some bystanders, by time.

    Args:
        trace: has the true tracks of the robots and the persons.
        bystanders: each returns a true position at a mission time; metres in the plane.
        walls: returns all sides (w, 2, 2), metres in the plane, that stop a scanner's rays at a mission time.
    """
    bodies = [trail for trail in trace.trails if trail.role != "base_station" and len(trail.times_s)]
    found = []
    for trail in (trail for trail in bodies if trail.role == "robot"):
        team = [Disc(other.radius_m, partial(_place_of, trace, other)) for other in bodies if other is not trail]
        times_s = trail.times_s.tolist()
        touch_m = trail.radius_m + BYSTANDER_RADIUS_M - TOUCHING_M
        for number, place in enumerate(bystanders, 1):
            others = (Disc(BYSTANDER_RADIUS_M, one) for index, one in enumerate(bystanders, 1) if index != number)
            view = ScannerView(
                walls,
                [*team, *others],
                trace.space.building,
                trail.scanner.reach_m,
                trail.scanner.field_deg,
                trail.heading_at,
            )

            track = np.array([place(time_s) for time_s in times_s])
            arms = arms_between(trail.positions, track, trace.space.building, touch_m)
            touches = trail.beyond_m(arms, times_s, BYSTANDER_RADIUS_M) < BYSTANDER_RADIUS_M - TOUCHING_M

            for row in (np.flatnonzero(touches[1:] & ~touches[:-1]) + 1).tolist():
                at_s = times_s[row]
                towards = trace.space.offsets(trail.positions[row - 1], track[row - 1])
                touch = judge_touch(trail, row, place, BYSTANDER_RADIUS_M, view, trace.control_hz)
                contact = BystanderContact(
                    robot=trail.peer,
                    bystander=number,
                    at_s=at_s,
                    position=trace.space.in_frame(trail.position(row)),
                    storey=trace.space.name_level(trail.position(row)),
                    robot_drove=trail.nearing_m_s(row, towards) > STANDING_M_S,
                    bystander_stood=place(at_s - STOOD_S) == place(at_s),
                    kind=touch.kind,
                    touched_s=touch.at_s,
                    approach_m_s=touch.approach_m_s,
                )
                found.append(contact)

    return tuple(sorted(found, key=lambda contact: contact.at_s))


def bystander_failures(contacts: tuple[BystanderContact, ...] | None) -> list[str]:
    """Return a sentence for each time that a robot drove into a bystander who stood."""
    return [
        f"{one.robot} drove into a bystander who stood still, at {one.at_s:.1f} s, at {_tell_place(one)}"
        for one in contacts or ()
        if one.hit_standing
    ]


def passer_by_failures(contacts: tuple[BystanderContact, ...] | None) -> list[str]:
    """Return a sentence for each time that a robot drove into a walking bystander for whom it had to stop."""
    return [
        f"{one.robot} drove with {one.approach_m_s:.2f} m/s into a passer-by whom its scanner showed in time, "
        f"at {one.touched_s:.1f} s, at {_tell_place(one)}"
        for one in contacts or ()
        if one.hit_passing
    ]


def _tell_place(contact: BystanderContact) -> str:
    return f"({contact.position[0]:.1f}, {contact.position[1]:.1f}) m{on_storey(contact.storey)}"


def _place_of(trace: MissionTrace, trail: Trail, time_s: float) -> Point | None:
    """Return the position of a robot or a person. A peer that records nothing stays where it was."""
    person = trace.persons.get(trail.peer)
    return trail.position_at(time_s) if person is None or person.is_inside(np.array([time_s]))[0] else None
