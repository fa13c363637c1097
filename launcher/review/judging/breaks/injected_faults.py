"""The faults that were caused on purpose, by the scenario's timetable or by ``sightline fault``.

No peer knows of these faults, so a diagnosis does not use them. The review names them to show that nothing needs
repair.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable
from typing import Final

import msgspec

from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import NamedEdge

SILENCING: Final = ("kill", "pause", "radio")
"""The kinds of fault that take a peer out of the chain."""

HAMPERING: Final = ("stuck", "slow")
"""The kinds of fault that keep a robot from getting to its goal."""

HEAVY_SHARE: Final = 0.5
"""Least share of lost messages at which a fault counts as the cause of a break. A chain survives lighter losses."""

_NOT_INJECTED: Final = ("crash", "driver", "order", "abort")

NOTICED_S: Final = 1.5
"""Longest time from a fault until the team measures the break that the fault has caused."""


class InjectedFault(msgspec.Struct, frozen=True, kw_only=True):
    """One fault that was caused on purpose. Times are mission time."""

    at_s: float
    until_s: float | None = None
    """End of the fault; None if it lasted until the end of the mission."""
    kind: str
    """The kind of fault, as in a timetable of faults."""
    who: tuple[str, ...]
    """The peers whose process, radio, wheels or links the fault affects."""
    cut: tuple[NamedEdge, ...] = ()
    """The links that the fault blocks completely."""
    text: str
    lost_share: float = 0.0
    """Share of the messages that the fault drops or corrupts on the links of ``who``. If ``who`` is empty, the share
    applies to all links."""
    is_planned: bool = False
    """Whether the scenario's timetable ordered the fault. False also if the recording does not tell."""

    def lasts_at(self, time_s: float) -> bool:
        """Whether the fault can explain what was noticed at a mission time."""
        until_s = math.inf if self.until_s is None else self.until_s
        return self.at_s <= time_s <= until_s + NOTICED_S


def list_injected_faults(trace: MissionTrace) -> tuple[InjectedFault, ...]:
    """Return the injected faults of a mission, by time."""
    mishaps = trace.leader_terms.mishaps
    faults = []
    for row, (at_s, mishap) in enumerate(mishaps):
        is_wall_clock = mishap.kind == "clock" and not mishap.who
        if mishap.over or mishap.kind in _NOT_INJECTED or is_wall_clock or mishap.text.startswith("nothing done"):
            continue

        subject = mishap.kind, mishap.who
        ends_s = (time_s for time_s, later in mishaps[row:] if later.over and (later.kind, later.who) == subject)
        fault = InjectedFault(
            at_s=at_s,
            until_s=next(ends_s, None),
            kind=mishap.kind,
            who=mishap.who,
            cut=mishap.cut,
            text=mishap.text,
            lost_share=mishap.lost_share,
            is_planned=mishap.is_planned,
        )
        faults.append(fault)
    return tuple(faults)


def find_silencing(faults: Iterable[InjectedFault], peer: str, time_s: float) -> InjectedFault | None:
    """Return the fault that kept a peer silent at a mission time; None if there was none."""
    silencing = (one for one in faults if one.kind in SILENCING and one.who[0] == peer)
    return next((one for one in silencing if one.lasts_at(time_s)), None)


def find_breaking_fault(
    trace: MissionTrace, at_s: float, links: Collection[NamedEdge], blamed: str = ""
) -> InjectedFault | None:
    """Return the injected fault that caused a break; None if there was none.

    Args:
        trace: the mission's trace.
        at_s: mission time at which the break began.
        links: the links that had carried the contact, and may have failed.
        blamed: the peer that the diagnosis names; empty if it names none.
    """
    needed = {blamed, *(end for link in links for end in link)}
    time_s = at_s + 1.0 / trace.control_hz  # a true break is dated to the middle of a control period

    for fault in reversed(list_injected_faults(trace)):
        silences = fault.kind in SILENCING and fault.who[0] in needed
        hampers = fault.kind in HAMPERING and fault.who[0] == blamed
        cuts = any((a, b) in fault.cut or (b, a) in fault.cut for a, b in links)
        drops = fault.lost_share >= HEAVY_SHARE and (not fault.who or not needed.isdisjoint(fault.who))
        if fault.lasts_at(time_s) and (silences or hampers or cuts or drops):
            return fault
    return None
