"""Keeps an external simulator in step with virtual time."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from agents.core.wheel_limits import TICK_S
from agents.simulated.physics import Physics
from protocol.buses.simulated_bus import VirtualTime
from protocol.messages import Point


def keep_step(
    time: VirtualTime,
    physics: Physics,
    control_hz: float,
    people: Callable[[], Mapping[str, Point]],
    places: Callable[[], list[Point]],
) -> None:
    """Schedule the ticks of a simulator, and its checks of the lines of sight.

    Args:
        time: true time, before the mission begins.
        physics: the simulator.
        control_hz: the control rate. A review judges the middle of each control period.
        people: returns where the person and the bystanders are.
        places: returns where the peers are, in roster order.
    """

    def tick(number: int) -> None:
        physics.tick(time.now_s, people())
        time.call_at((number + 1) * TICK_S, tick, number + 1)

    def look(number: int) -> None:
        physics.witness(time.now_s, places())
        time.call_at((number + 1.5) / control_hz, look, number + 1)

    time.call_at(0.0, tick, 0)
    time.call_at(0.5 / control_hz, look, 0)
