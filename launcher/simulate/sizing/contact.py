"""A team's share of time in contact over its tours, and the 95 % interval of that share.

A team may have only two or three tours. With so few tours, Student's interval is "100 to 100 %" if no tour had a break,
and is very wide otherwise. So the interval is computed from the outages instead. Outages are assumed to be independent,
so the lost time is a weighted sum of Poisson counts. The gamma interval of that sum is from M. P. Fay and E. J. Feuer,
"Confidence intervals for directly standardized rates", Statistics in Medicine 16 (1997). It errs on the wide side.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import groupby
from statistics import fmean
from typing import Final

from scipy.special import gammaincinv

from launcher.simulate.evaluation.summary import half_width
from launcher.simulate.sizing.answer import TeamContact, TeamGain, TourResult

APART_S: Final = 5.0
"""Least time between two breaks that count as separate outages. A team that has just caught up is likely to fall behind
again."""

UNSEEN_S: Final = 5.0
"""Assumed length of an outage that may occur, but did not occur in the tours. If the tours had a longer outage, its
length is used instead."""


def sum_up(results: Iterable[TourResult]) -> tuple[TeamContact, ...]:
    """The figures of each team size, the smallest first."""
    ordered = sorted(results, key=lambda one: (one.robots, one.tour))
    teams = [list(own) for _, own in groupby(ordered, key=lambda one: one.robots)]
    return tuple(_sum_team(own, smaller) for own, smaller in zip(teams, [[], *teams], strict=False))


def compare_teams(larger: Sequence[TourResult], smaller: Sequence[TourResult]) -> TeamGain | None:
    """The gain of one team over another on the tours that both made; None if there is no such tour."""
    partners = {one.tour: one.contact for one in smaller}
    gains = [one.contact - partners[one.tour] for one in larger if one.tour in partners]
    if not gains:
        return None

    gain = fmean(gains)
    half = half_width(gains)
    low = max(gain - half, -1.0)
    high = min(gain + half, 1.0)
    return TeamGain(over=smaller[0].robots, tours=len(gains), gain=gain, low=low, high=high)


def compare_sizes(results: Sequence[TourResult], larger: int, smaller: int) -> TeamGain | None:
    """As :func:`compare_teams`, for the teams with these numbers of robots."""
    return compare_teams(*([one for one in results if one.robots == robots] for robots in (larger, smaller)))


def bound_loss(outages_s: Sequence[float]) -> tuple[float, float]:
    """Return the 95 % interval of the expected lost time, in seconds, for a period in which these outages occurred."""
    lost_s = sum(outages_s)
    spread_s2 = sum(one**2 for one in outages_s)
    unseen_s = max([UNSEEN_S, *outages_s])
    least_s = _gamma_quantile(lost_s, spread_s2, 0.025) if lost_s > 0.0 else 0.0
    return least_s, _gamma_quantile(lost_s + unseen_s, spread_s2 + unseen_s**2, 0.975)


def _gamma_quantile(mean: float, variance: float, level: float) -> float:
    return float(gammaincinv(mean**2 / variance, level)) * variance / mean


def _outages_s(result: TourResult) -> list[float]:
    """The seconds lost in each outage of a tour. Time that several persons lose at once counts once."""
    outages_s: list[float] = []
    ends_s = -APART_S
    for one in sorted(result.breaks, key=lambda one: one.at_s):
        if one.at_s - ends_s >= APART_S:
            outages_s.append(0.0)
        outages_s[-1] += max(0.0, one.at_s + one.lasted_s - max(one.at_s, ends_s))
        ends_s = max(ends_s, one.at_s + one.lasted_s)
    rest_s = (1.0 - result.contact) * result.counted_s - sum(outages_s)  # very short breaks, and a late first chain
    return [*outages_s, rest_s] if rest_s > 1e-6 else outages_s


def _sum_team(own: Sequence[TourResult], smaller: Sequence[TourResult]) -> TeamContact:
    counted_s = sum(one.counted_s for one in own)
    contact = min(1.0, sum(one.contact * one.counted_s for one in own) / counted_s)
    least_s, most_s = bound_loss([lost_s for one in own for lost_s in _outages_s(one)])
    breaks_s = [lost.lasted_s for one in own for lost in one.breaks]
    paces = [one.pace for one in own if one.pace is not None]
    return TeamContact(
        robots=own[0].robots,
        tours=len(own),
        counted_s=counted_s,
        contact=contact,
        low=max(0.0, 1.0 - most_s / counted_s),
        high=max(contact, 1.0 - least_s / counted_s),
        breaks=len(breaks_s),
        longest_break_s=max(breaks_s, default=0.0),
        pace=fmean(paces) if paces else None,
        stalled=sum(one.stalled for one in own),
        gain=compare_teams(own, smaller),
    )
