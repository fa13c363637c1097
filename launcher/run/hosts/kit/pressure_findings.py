"""Judges the barometers. The team measures their offsets at the start, so noise matters more than an offset."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from agents.belief.locating.height import PA_PER_M, PERIOD_S
from agents.peer.peer_sensors import needs_pressure
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.devices import Device
from launcher.run.hosts.kit.starts import Starts
from launcher.run.hosts.kit.survey import DeviceSurvey
from launcher.wording import in_prose, table_of

WHAT: Final = "pressure"

NOISY_PA: Final = 12.0
"""Greatest allowed spread of the readings. It equals a standard deviation of 0.4 m in height. The team allows for three
standard deviations."""

APART_PA: Final = 300.0
"""Greatest difference between two working barometers. A BMP280 is accurate to ±100 Pa (its datasheet)."""

FROZEN: Final = 8
"""A barometer counts as frozen if at least this many readings show no more than two different values."""


def judge_pressure(starts: Starts, device: Device, surveys: Mapping[Device, DeviceSurvey]) -> Finding:
    """The finding of one barometer. ``surveys`` has the devices of all hosts."""
    mission = starts.mission
    series = surveys[device].pressure_pa
    if series is None:
        return Finding(WHAT, f"{device} gives no pressure", "connect its barometer, or set barometer = false")

    text = f"{device} reads {series.median / 100.0:.1f} hPa at {series.rate_hz:.1f} Hz"
    if series.count >= FROZEN and series.distinct <= 2:
        return Finding(WHAT, f"{text}, and repeats itself", "check the barometer's wiring, and reload its driver")
    if series.rate_hz < 0.5 / PERIOD_S:
        return Finding(WHAT, f"{text}, which is too seldom", f"have it measure at {1.0 / PERIOD_S:g} Hz or more")

    text += f", and scatters by {series.spread:.1f} Pa, or {series.spread / PA_PER_M:.1f} m of height"
    if series.spread > NOISY_PA:
        return Finding(WHAT, text, "shield it from draughts and light, and raise its oversampling")

    base = mission.base_station.name
    others = (one.pressure_pa for other, one in surveys.items() if other.peer == base != device.peer)
    if (at_base := next(filter(None, others), None)) is not None:
        off_pa = series.median - at_base.median + PA_PER_M * starts.apart(base, device.peer).rise_m
        if abs(off_pa) > APART_PA:
            text += f"; it is {off_pa:+.0f} Pa off that of {base}, so compare both with a weather station"
            return Finding(WHAT, text, careful=True)

    if not needs_pressure(mission, device.peer) or starts.environment.building is None:
        text += "; the team reads it only at the base station and a real person with a barometer, in a building"
        return Finding(WHAT, text, careful=True)
    return Finding(WHAT, text)


def lacking_barometer(starts: Starts, peer: str) -> Finding:
    """The finding for a peer that has no barometer, although the team needs that peer's air pressure."""
    table = table_of(peer) if peer in starts.mission.person_traits else peer
    remedy = f"add a barometer to the sensors of [{table}], or set barometer = false"
    return Finding(WHAT, f"{in_prose(peer)} has no barometer, so the pressure tells no storey", remedy)
