"""Warns of battery keys that have no effect, and of batteries that are too small for any work."""

from __future__ import annotations

import math
from collections.abc import Iterator

from agents.core.briefing import CHARGES_WITHIN_M
from agents.leader.batteries.reserve import least_battery_s
from agents.mission import Mission


def check_batteries(mission: Mission) -> Iterator[str]:
    """Yield one warning for each kind of mistake."""
    builds = {robot.name: mission.build_of(robot.name) for robot in mission.robots}
    if any(own.charge < 1.0 and own.battery_s is None for own in builds.values()):
        yield "charge is given for a robot without battery_s, which drives for ever: add battery_s"
    too_small = {
        name: least_s
        for name, own in builds.items()
        if own.battery_s is not None
        and own.battery_s <= (least_s := least_battery_s(CHARGES_WITHIN_M / own.robot_speed_m_s))
    }
    if too_small:
        yield (
            f"battery_s of {', '.join(too_small)} is all reserve, so a full robot is due to charge before it is "
            f"{CHARGES_WITHIN_M:g} m from the base station: give much more than {math.ceil(max(too_small.values()))} s"
        )
