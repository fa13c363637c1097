"""Finds out whether ``door_margin_m`` would let robots through a door that stops them."""

from __future__ import annotations

import math

from agents.core.briefing import Team
from launcher.describe.scenario_file.robot_tables import least_door_margin_m
from planning.world.door_radii import DoorRadii


def offer_door_margin(team: Team, clear_m: float, width_m: float) -> str:
    """Suggest a door margin with which robots of clear radius ``clear_m`` pass a door of ``width_m``.

    The text is empty if no margin helps. The suggested margin is the one that a profile would give, rounded up to a
    centimetre. It is not applied to robots without a scanner, or to robots that state their own door margin.
    """
    robots = [*team.robots.values()]
    lacking = [one for one in robots if one.scanner and one.door_margin_m is None and one.clear_radius_m <= clear_m]
    if not lacking:
        return ""
    offered_m = math.ceil(100.0 * least_door_margin_m(max(one.margin_m for one in lacking)) - 1e-6) / 100.0
    radii = DoorRadii.of((one.box, one.margin_m, offered_m if one in lacking else one.door_margin_m) for one in robots)
    needed_m = 2.0 * radii.least_m(clear_m)
    return f"{needed_m:.2f} m are enough with door_margin_m = {offered_m:g}" if needed_m < width_m else ""
