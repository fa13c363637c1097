"""The figures of an evaluation: means with their 95 % intervals, and differences of missions with equal seeds."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from statistics import fmean
from typing import Final, TypeAlias

import numpy as np
from numpy.typing import ArrayLike
from scipy.special import stdtrit

from launcher.simulate.evaluation.outcomes import Outcome
from launcher.wording import counted

MissionKey: TypeAlias = tuple[object, ...]

FEWEST: Final = 5
"""Least number of values that get an interval. With fewer values, one cannot estimate their scatter, or tell whether
they are about normally distributed."""

EQUAL: Final = 1e-9
"""Tolerance within which values count as equal. Equal values have no scatter from which to compute an interval."""


@dataclass(frozen=True)
class Mean:
    """The mean of some values, with its 95 % interval and their minimum."""

    number: int
    value: float
    half: float
    """Half the width of the 95 % interval, by Student's t. It is infinite if the values are too few, or all equal."""
    least: float
    floors: int = 1
    """The number of floors from which the values come."""
    over_floors: Mean | None = None
    """For a difference on at least :data:`FEWEST` floors: the mean of the floors' own means."""

    @property
    def is_clear(self) -> bool:
        """Whether the mean differs from 0 at the 5 % level.

        The interval decides, or the sign test if all values are equal. Walks on one floor are alike, so a difference on
        many floors also has to hold over the floors' means.
        """
        if self.over_floors is not None and not self.over_floors.is_clear:
            return False
        if math.isinf(self.half):
            return abs(self.value) > EQUAL and 2.0 * 0.5**self.number < 0.05
        return abs(self.value) > self.half

    def interval(self, lowest: float) -> tuple[float, float] | None:
        """Return the interval, or None if there is none.

        The interval is clipped to the range from ``lowest`` to 1. ``lowest`` is 0 for shares, and -1 for differences.
        """
        if math.isinf(self.half):
            return None
        return max(self.value - self.half, lowest), min(self.value + self.half, 1.0)


def write_worst(mean: Mean) -> str:
    """The least of some shares in whole percent. It is rounded down where it would otherwise exceed their mean."""
    return str(min(round(100.0 * mean.least), math.floor(round(100.0 * mean.value, 1))))


def mean_of(values: Iterable[float]) -> Mean:
    """The mean of at least one value."""
    found = np.array(list(values), dtype=np.float64)
    half = half_width(found) if len(found) >= FEWEST and np.ptp(found) > EQUAL else math.inf
    return Mean(len(found), float(found.mean()), half, float(found.min()))


def half_width(values: ArrayLike) -> float:
    """Half the width of the 95 % interval of the mean of some values (n,), by Student's t; infinite for one value."""
    number = np.size(values)
    if number < 2:
        return math.inf
    return float(stdtrit(number - 1, 0.975) * np.std(np.asarray(values), ddof=1) / math.sqrt(number))


def compare(
    one: Sequence[Outcome],
    other: Sequence[Outcome],
    pair_by: Callable[[Outcome], MissionKey],
    read: Callable[[Outcome], float | None] = lambda outcome: outcome.chain,
) -> Mean | None:
    """Return the paired difference of a figure, ``one`` minus ``other``; None if no pair has that figure."""
    partners = {pair_by(outcome): read(outcome) for outcome in other}
    by_floor: dict[str, list[float]] = {}
    for outcome in one:
        ours = read(outcome)
        theirs = partners.get(pair_by(outcome))
        if ours is not None and theirs is not None:
            by_floor.setdefault(outcome.map, []).append(ours - theirs)
    if not by_floor:
        return None

    over_floors = mean_of(map(fmean, by_floor.values())) if len(by_floor) >= FEWEST else None
    return replace(mean_of(chain(*by_floor.values())), floors=len(by_floor), over_floors=over_floors)


def split_by_advice(outcomes: Sequence[Outcome]) -> list[list[Outcome]]:
    """Return the missions in which nobody follows advice, and then the others. An empty part is left out."""
    parts = ([one for one in outcomes if one.follows_advice == follows] for follows in (False, True))
    return [part for part in parts if part]


def known_way(outcomes: Sequence[Outcome]) -> Mean:
    """Return the mean lower bound of the offline optimum. For each mission, the best bound of any policy counts."""
    best: dict[MissionKey, float] = {}
    for outcome in outcomes:
        key = outcome.map, outcome.behaviour, outcome.team, outcome.seed
        best[key] = max(best.get(key, 0.0), outcome.hindsight)
    return mean_of(best.values())


def describe_optimum(outcomes: Sequence[Outcome]) -> str:
    """Write the bounds of the offline optimum, in percent."""
    least = known_way(outcomes).value
    most = mean_of(one.at_most for one in outcomes).value
    return " to ".join(dict.fromkeys(f"{100.0 * share:.1f}" for share in (least, max(least, most))))


def describe_crews(outcomes: Sequence[Outcome]) -> Iterator[str]:
    """Describe the cells that have a crew, empty batteries or faults. For a crew, give each person's mean share."""
    cells: dict[tuple[str, ...], list[Outcome]] = {}
    for one in outcomes:
        cells.setdefault(one.cell, []).append(one)
    for (name, behaviour, policy, team), found in cells.items():
        parts = []
        if means := person_means(found):
            shares = (f"{person} {100.0 * it.value:.1f} ({write_worst(it)})" for person, it in means.items())
            parts.append(f"% of the time in contact: {', '.join(shares)}")
        if empty := sum(bool(one.ran_empty) for one in found):
            parts.append(f"robots ran empty in {empty} of {counted(len(found), 'mission')}")
        if struck := sum(bool(one.role_faults) for one in found):
            parts.append(f"faults struck in {struck} of {counted(len(found), 'mission')}")
        if parts:
            yield f"{name}, {behaviour}, {policy}, {team}: {'; '.join(parts)}."


def person_means(outcomes: Sequence[Outcome]) -> dict[str, Mean]:
    """The mean share of each person of a crew, over the missions in which that person came in."""
    names = dict.fromkeys(name for one in outcomes for name in one.persons)
    return {name: mean_of(one.persons[name] for one in outcomes if name in one.persons) for name in names}


def distinct(outcomes: Iterable[Outcome], name: str) -> list[str]:
    """Return the distinct values of a field, in the order of their first appearance."""
    return list(dict.fromkeys(str(getattr(outcome, name)) for outcome in outcomes))


def name_mission(one: Outcome) -> str:
    """Return a name that tells a mission from all others."""
    return f"{one.map}, {one.behaviour}, {one.method}, {counted(one.robots, 'robot')}, seed {one.seed}"


def mark_failed(outcomes: Sequence[Outcome]) -> str:
    """Return a note for a mean, with the number of failed missions.

    A mission fails if its policy raises, for example.
    """
    failed = sum(bool(one.failures) for one in outcomes)
    return f" {failed} failed" if failed else ""
