"""Puts the findings of a replay into words, and names remedies."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from launcher.simulate.studies.scans.findings import Findings, Slowing
from launcher.simulate.studies.scans.mount_check import MountError, find_mount_error
from launcher.simulate.studies.scans.replay import Replay
from planning.guard.limits import SILENT_S

NOTABLE: Final = 0.05
"""A remedy is named only for a problem that affects at least this share of the time, or of the rays."""

CAUSES: Final = {
    "pose": "no trusted pose",
    "no_scan": "no fresh scan",
    "walls": "a wall of the map",
    "scan": "an obstacle",
    "passer_by": "a passer-by",
    "unseen": "floor without echoes",
}

SPELLINGS: Final = {"inf": "infinity", "zero": "0", "nan": "NaN"}


def describe(found: Findings) -> Iterator[str]:
    """Yield the lines that state the figures."""
    age = "All were refused." if found.age_s is None else f"The robot gets them {found.age_s:.2f} s old."
    yield f"{found.topic} has {found.scans} scans in {found.duration_s:.0f} s, at {found.rate_hz:.1f} Hz. {age}"
    if blanks := [f"{_percent(one)} read {SPELLINGS[key]}" for key, one in found.without_echo.items() if one >= 1e-3]:
        yield f"Of their rays, {' and '.join(blanks)}."
    if found.dead_sectors_deg:
        sectors_deg = ", ".join(f"{first}° to {last}°" for first, last in found.dead_sectors_deg)
        yield f"These rays bring no echo where others do, with 0° ahead: {sectors_deg}."
    if (driven := found.as_driven).share is None:
        yield "The robot never drove forward."
    else:
        slowed = _percent(driven.share)
        yield f"The guard would have slowed the robot for {slowed} of its {driven.of_s:.0f} s of driving."
        yield from _list_causes(driven)
    denied = _percent(found.at_top_speed.share or 0.0)
    yield f"The guard would have denied {found.top_m_s:.2g} m/s straight ahead for {denied} of the whole time."
    yield from _list_causes(found.at_top_speed)


def list_assumptions(replay: Replay) -> Iterator[str]:
    """Yield the assumptions on which the figures rest."""
    yield from replay.log.assumptions
    if replay.plan is None:
        yield "Without --map, the pose is not checked, and a ray that fails at a wall can pass for free floor."


def list_remedies(found: Findings, replay: Replay) -> Iterator[str]:
    """Yield remedies, first for the scanner and then for each notable cause. Their keys belong to ``[robots]``."""
    yield from _fit_scanner(found, replay)
    if (error := find_mount_error(replay.log)) is not None:
        yield _mend_mount(error)
        return  # the other causes follow from this one

    driven = found.as_driven.causes
    fastest = found.at_top_speed.causes
    notable = {cause for causes in (driven, fastest) for cause, share in causes.items() if share >= NOTABLE}
    if "pose" in notable:
        yield f"The robot does not trust its pose: {found.troubles['pose']}."
    if "no_scan" in notable and "no_scan" in found.troubles:
        yield f"The robot refuses scans: {found.troubles['no_scan']}."
    elif "no_scan" in notable:
        yield (
            f"Scans come late or pause, and the robot stops when its last one is {SILENT_S} s old. "
            "Check the scanner's clock, the network and the load of the robot's computer."
        )
    if "passer_by" in notable:
        yield (
            "See in the recording whether the passers-by are people. If they are furniture, check the odometry and "
            "the scanner's pose on the robot (options.scanner_at), and give a --map that has the furniture."
        )
    if "unseen" in notable:
        yield (
            "The robot crawls where its rays bring no echo, or while its scans are late. Clean and uncover the "
            "scanner. Put matt tape on the glass or the dark surfaces behind the unseen floor in the recording."
        )

    # At its top speed, any robot has to brake for what is ahead.
    if driven.get("scan", 0.0) + driven.get("walls", 0.0) >= NOTABLE and not found.body_sectors_deg:
        yield (
            "The robot drove nearer to obstacles than the guard allows. "
            "Clear its path, or check --profile and radius_m."
        )


def _mend_mount(error: MountError) -> str:
    faults = ["mirrored"] if error.is_mirrored else []
    if error.turn_deg:
        faults.append(f"turned by about {error.turn_deg}°")

    remedy = "Add that angle to the scanner's yaw in tf or in options.scanner_at"
    if error.is_mirrored:
        remedy = "Correct the scanner's transform in tf, which needs a roll of 180° if it hangs upside down"
    return f"The scans are {' and '.join(faults)} against the odometry, so these figures say little. {remedy}."


def _fit_scanner(found: Findings, replay: Replay) -> Iterator[str]:
    options = replay.robot.options
    limits = replay.robot.traits.scanner_limits
    blanks = found.without_echo
    if options.no_echo != "zero" and blanks["zero"] + blanks["nan"] >= NOTABLE and blanks["inf"] < 1e-3:
        yield 'The scanner reports a missing echo as 0 or NaN. Set options.no_echo = "zero".'
    if found.body_sectors_deg:
        sectors = [*map(list, options.body_sectors_deg), *found.body_sectors_deg]
        yield f"The scanner sees the robot's own body. Set options.body_sectors_deg = {sectors}."
    if limits is not None and found.rate_hz < 0.8 * limits.rate_hz:
        yield f"The guard counts on {limits.rate_hz:g} scans a second. Set scan_hz = {found.rate_hz:.1f}."
    if limits is not None and (reach_m := replay.log.scans[0].message.range_max) < 0.99 * limits.reach_m:
        yield f"The guard counts on a reach of {limits.reach_m:g} m. Set scan_reach_m = {reach_m:.1f}."


def name_cause(cause: str) -> str:
    """Return the words for a cause. If there are no words for a limit, its name is used."""
    return CAUSES.get(cause, cause)


def _list_causes(slowing: Slowing) -> Iterator[str]:
    return (f"{_percent(share):>10}  {name_cause(cause)}" for cause, share in slowing.causes.items())


def _percent(share: float) -> str:
    return f"{100.0 * share:.1f} %"
