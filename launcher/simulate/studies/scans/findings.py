"""Sums up the guard's answers in a replay, and the behaviour of the scanner."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence

import msgspec
import numpy as np

from launcher.simulate.studies.scans.log import LaserLog
from launcher.simulate.studies.scans.replay import Answer, Period, Replay
from planning.arrays import Bools
from planning.mapping.degrees import DEGREES, in_degrees


class Slowing(msgspec.Struct, frozen=True):
    """How often the guard has refused a speed."""

    of_s: float
    """The time for which the guard was asked."""
    share: float | None
    """The share of that time in which the guard refused the speed; None if it was never asked."""
    causes: dict[str, float]
    """Each cause's part of ``share``, the greatest first. Each period is counted for the cause that slows the robot
    most."""


class Findings(msgspec.Struct, frozen=True, kw_only=True):
    """The figures of one replay. Shares run from 0 to 1, and sectors are as in the option ``body_sectors_deg``."""

    topic: str
    scans: int
    duration_s: float
    rate_hz: float
    without_echo: dict[str, float]
    """The share of all rays that have no echo, for each value by which a scanner reports that: ``inf``, ``zero`` and
    ``nan``."""
    age_s: float | None
    """The median age of a scan's first ray when the robot takes it; None if all scans were refused."""
    top_m_s: float
    as_driven: Slowing
    """The refusals of the recorded velocity, while the robot drove forward."""
    at_top_speed: Slowing
    """The refusals of the top speed straight ahead, over the whole time."""
    body_sectors_deg: list[list[int]]
    dead_sectors_deg: list[list[int]]
    troubles: dict[str, str]
    """For the causes ``pose`` and ``no_scan``, the robot's most frequent complaint."""


def find(replay: Replay, watch: Callable[[Period, Answer | None, Answer], None]) -> Findings:
    """Play a log.

    ``watch`` gets each period, with the guard's answers for the driven speed and for the top speed. The first answer is
    None if the robot does not drive.
    """
    log = replay.log
    body = replay.robot.body
    rays = replay.view.rays

    driven = []
    fastest = []
    ages_s = []
    own, dead = np.zeros((2, DEGREES))
    troubles = {"pose": Counter[str](), "no_scan": Counter[str]()}

    for period in replay.periods():
        fastest.append(period.ask(body.top_m_s))
        if period.drives:
            driven.append(period.ask(period.speed_m_s, period.turning_rad_s))
        watch(period, driven[-1] if period.drives else None, fastest[-1])
        if period.trouble:
            troubles["pose" if period.scene is None else "no_scan"][period.trouble] += 1
        if (scan := period.scan) is not None and scan.bearings_rad is not None and scan.age_s is not None:
            # The robot learns only in motion which rays hit its own body. If the robot stands, echoes from within its
            # radius still reveal these rays.
            is_own = rays.is_own.copy()
            is_own[in_degrees(scan.bearings_rad[scan.ranges_m < body.radius_m])] = True
            own = own + is_own
            dead = dead + rays.is_dead
            ages_s.append(scan.age_s)

    rate_hz = replay.robot.briefing.rates.control_hz
    mount_deg = round(np.degrees(log.mount[2]))
    is_own, is_dead = (np.roll(counts > 0.5 * len(ages_s), mount_deg) for counts in (own, dead))
    for first, last in replay.robot.options.body_sectors_deg:
        is_dead &= (np.arange(DEGREES) - first) % DEGREES > (last - first) % DEGREES

    return Findings(
        topic=log.topic,
        scans=len(log.scans),
        duration_s=log.duration_s,
        rate_hz=(len(log.scans) - 1) / log.duration_s,
        without_echo=_count_spellings(log),
        age_s=float(np.median(ages_s)) if ages_s else None,
        top_m_s=body.top_m_s,
        as_driven=_sum_up(driven, rate_hz),
        at_top_speed=_sum_up(fastest, rate_hz),
        body_sectors_deg=_list_sectors(is_own),
        dead_sectors_deg=_list_sectors(is_dead & ~is_own),
        troubles={cause: said.most_common(1)[0][0] for cause, said in troubles.items() if said},
    )


def _sum_up(answers: Sequence[Answer], rate_hz: float) -> Slowing:
    counts = Counter(one.cause for one in answers if one.cause)
    causes = {cause: count / len(answers) for cause, count in counts.most_common()}
    return Slowing(len(answers) / rate_hz, counts.total() / len(answers) if answers else None, causes)


def _count_spellings(log: LaserLog) -> dict[str, float]:
    counts = np.zeros(3)
    rays = 0
    for scan in log.scans:
        message = scan.message
        ranges_m = message.ranges
        rays = rays + len(message.ranges)
        counts += np.sum([ranges_m > message.range_max, ranges_m == 0.0, np.isnan(ranges_m)], axis=1)
    return dict(zip(("inf", "zero", "nan"), (counts / max(rays, 1)).tolist(), strict=True))


def _list_sectors(degrees: Bools) -> list[list[int]]:
    """List the sectors of the degrees that are marked in an array of 360.

    Each sector is widened by 1° per side, because rays may be 2° apart.
    """
    wider = degrees | np.roll(degrees, 1) | np.roll(degrees, -1)
    firsts = np.flatnonzero(wider & ~np.roll(wider, 1)).tolist()
    runs = ((first, first + int(np.roll(wider, -first).argmin()) - 1) for first in firsts)
    return [[(angle + 180) % DEGREES - 180 for angle in run] for run in runs]
