"""Loads the code of the estimation before mission time begins."""

from __future__ import annotations

import math

from agents.belief.locating.sighted_set import AgentSight
from protocol.messages import Point


def rehearse(sight: AgentSight, places: list[Point], target: Point) -> None:
    """Run every step of the estimation once, with ranges from some positions, so that its code is loaded."""
    held = sight.begin()
    for place in places * 3:
        held.measure(place, math.dist(place, target), 0.2)
        held.predict(0.05)
    assert held.sketch is not None
