"""Measures the robots' batteries: the least charge, the robots that ran empty, and the reliefs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import groupby, pairwise
from typing import TYPE_CHECKING, Final

import msgspec

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace

RECORDED_S: Final = 2.0
"""A record of a charge stands for at most this time. Robots record their charge every second."""


class BatteryFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The battery of one robot. Charges are from 0 to 1, as the robot has reported them."""

    least_charge: float
    last_charge: float
    empty_s: float | None
    """Mission time at which the battery ran empty; None if it never did."""
    charging_s: float
    """Total time for which the robot charged."""
    reliefs_s: tuple[float, ...]
    """Mission times at which a leader sent the robot home to charge. Times after which the robot was called back on its
    way are left out."""


def measure_batteries(trace: MissionTrace) -> dict[str, BatteryFigures]:
    """Return the figures of each robot that has recorded a charge, in roster order."""
    figures = {}
    for name in (trail.peer for trail in trace.trails):
        charges = [(time_s, record) for time_s, peer, record in trace.charges if peer == name]
        if not charges:
            continue

        duties = [(at_s, one.duty) for at_s, report in trace.reliefs for one in report.robots if one.robot == name]
        changes = [next(same) for _, same in groupby(duties, key=lambda told: told[1])]
        figures[name] = BatteryFigures(
            least_charge=min(record.charge for _, record in charges),
            last_charge=charges[-1][1].charge,
            empty_s=next((time_s for time_s, record in charges if record.charge <= 0.0), None),
            charging_s=sum(
                min(until_s - from_s, RECORDED_S) for (from_s, one), (until_s, _) in pairwise(charges) if one.charging
            ),
            reliefs_s=tuple(
                at_s
                for (at_s, duty), (_, then) in pairwise([*changes, (trace.duration_s, "")])
                if duty == "going_home" and then not in ("in_use", "being_relieved")
            ),
        )
    return figures


def describe_batteries(missions: Sequence[Mapping[str, BatteryFigures]]) -> str:
    """Return in words the reliefs, the robots that ran empty and the least charge, in missions with batteries."""
    robots = [(name, one) for mission in missions for name, one in mission.items()]
    reliefs = sum(len(one.reliefs_s) for _, one in robots)
    plural = "s" if reliefs > 1 else ""
    text = f"{reliefs or 'no'} relief{plural}"
    if empty := sorted((one.empty_s, name) for name, one in robots if one.empty_s is not None):
        at_s, first = empty[0]
        others = f"{len(empty)} robots ran empty, first {first}" if len(empty) > 1 else f"{first} ran empty"
        return f"{text}; {others} at {at_s:.0f} s"
    name, least = min(robots, key=lambda robot: robot[1].least_charge)
    return f"{text}; no robot ran empty; the least charge was {100.0 * least.least_charge:.0f} % ({name})"


def describe_battery(one: BatteryFigures) -> str:
    """Return the figures of one robot's battery in words."""
    parts = [f"least charge {100.0 * one.least_charge:.0f} %, {100.0 * one.last_charge:.0f} % at the end"]
    if one.reliefs_s:
        parts.append(f"sent home at {', '.join(f'{at_s:.0f}' for at_s in one.reliefs_s)} s")
    if one.charging_s:
        parts.append(f"charged for {one.charging_s:.0f} s")
    if one.empty_s is not None:
        parts.append(f"ran empty at {one.empty_s:.0f} s")
    return "; ".join(parts)
