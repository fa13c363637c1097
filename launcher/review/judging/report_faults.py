"""Which robots the faults by role have hit, and when."""

from __future__ import annotations

import msgspec

from launcher.review.trace.mission_trace import MissionTrace


class RoleFault(msgspec.Struct, frozen=True, kw_only=True):
    """A fault that named the relay or the escort, and has begun."""

    at_s: float
    """Mission time at which it began. That is later than the timetable says if it had to wait."""
    kind: str
    role: str
    robot: str
    text: str
    """What happened, in a few words."""


def list_role_faults(trace: MissionTrace) -> tuple[RoleFault, ...]:
    """The faults by role of a mission, by time."""
    return tuple(
        RoleFault(at_s=at_s, kind=mishap.kind, role=mishap.role, robot=mishap.who[0], text=mishap.text)
        for at_s, mishap in trace.leader_terms.mishaps
        if mishap.role
    )


def describe_role_fault(fault: RoleFault) -> str:
    """The time and the fault, in words."""
    return f"at {fault.at_s:.1f} s, {fault.text}"
