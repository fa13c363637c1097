"""Lists the faults that can split the team, and the robots that were hit by faults aimed at a role."""

from __future__ import annotations

import msgspec

from launcher.review.trace.leader_terms import PARTING
from launcher.review.trace.mission_trace import MissionTrace


class RoleFault(msgspec.Struct, frozen=True, kw_only=True):
    """A fault that was aimed at the relay or the escort, and that has begun."""

    at_s: float
    """Mission time at which the fault began. If the fault had to wait, this is later than in the timetable."""
    kind: str
    role: str
    robot: str
    text: str
    """What happened, in a few words."""


class TimedFault(msgspec.Struct, frozen=True, kw_only=True):
    """The beginning of a fault of a process, a radio or a link."""

    at_s: float
    text: str


def list_faults(trace: MissionTrace) -> tuple[TimedFault, ...]:
    """Return the faults that can split a team, by time."""
    begun = ((at_s, one) for at_s, one in trace.leader_terms.mishaps if not one.over)
    return tuple(TimedFault(at_s=at_s, text=one.text) for at_s, one in begun if one.cut or one.kind in PARTING)


def list_role_faults(trace: MissionTrace) -> tuple[RoleFault, ...]:
    """Return the faults that named a role, such as the relay or the escort, by time."""
    return tuple(
        RoleFault(at_s=at_s, kind=fault.kind, role=fault.role, robot=fault.who[0], text=fault.text)
        for at_s, fault in trace.leader_terms.mishaps
        if fault.role
    )
