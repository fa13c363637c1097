"""Composes a router whose radio is real. Unlike :mod:`agents.peer.composition`, it needs no map and no planner."""

from __future__ import annotations

from agents.belief.team.router import router_parts
from agents.belief.team.sensor_health import SensorHealth
from agents.core.composite_role import Mind
from agents.mission import Mission, brief
from agents.peer.peer_sensors import PeerSensors
from agents.simulated.bodies.disc import DiscDriver


def compose_router(mission: Mission, name: str, sensors: PeerSensors | None, now_s: float) -> tuple[Mind, DiscDriver]:
    """Return the role of a router that starts at the mission time ``now_s``, and a body that never moves."""
    parts = router_parts(brief(mission), name, now_s)
    if sensors is not None:
        parts += [sensors.address_book, health := SensorHealth(name)]
        health.sources.append(sensors.failed_sensors)
    return Mind(parts), DiscDriver(mission.entry(name).start, 0.0)
