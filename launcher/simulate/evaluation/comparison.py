"""Compares methods that ran the same missions: the mean of each figure, and the paired differences."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import product
from typing import Final

from agents.plug_ins import TRACK
from launcher.simulate.evaluation.axes import AS_STATED, WORLDS
from launcher.simulate.evaluation.figures import CONTACT, LOCATING, STEERING, Figure
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.summary import FEWEST, Mean, compare, distinct, mark_failed, mean_of
from launcher.wording import counted

NOT_APPLICABLE: Final = "–"

LEGEND: Final = (
    "Means over the missions, ± half of the 95 % interval, with the worst mission in brackets.",
    f"Equal values get no interval. Neither do fewer than {FEWEST} missions, which are listed instead.",
    "Where bad missions are rare, the interval of a mean is too narrow, so read the worst mission too.",
    f"*: a paired difference is significant at 5 %. {NOT_APPLICABLE}: the figure applies to no mission.",
)


@dataclass(frozen=True)
class Comparison:
    """Methods that ran on the same maps and seeds, with one behaviour and one team."""

    maps: str
    """The name of the group of maps; empty if the evaluation has only one group."""
    methods: Mapping[str, Sequence[Outcome]]
    """The missions of each method, under a label that distinguishes the method from the others."""
    figures: Sequence[Figure]
    is_replay: bool = False
    names_team: bool = True
    """Whether the title names the team."""

    @property
    def applying_figures(self) -> list[Figure]:
        """The figures that apply to any mission."""
        return [figure for figure in self.figures if figure.read_all(self.outcomes)]

    @property
    def outcomes(self) -> list[Outcome]:
        """The missions of all methods."""
        return [one for own in self.methods.values() for one in own]

    @property
    def title(self) -> str:
        """The title of the comparison. It names what is judged, and what all methods have in common."""
        first = self.outcomes[0]
        counts = [len(own) for own in self.methods.values()]
        missions = counted(max(counts), "replay" if self.is_replay else "mission")
        subject = "Steering" if self.figures == STEERING else "Locating"
        is_one_policy = len(distinct(self.outcomes, "policy")) == 1
        estimators = distinct(self.outcomes, "estimator")
        hides_track = self.figures == LOCATING and TRACK in estimators and TRACK not in self.methods
        parts = [
            f"{subject} in {missions} each" if min(counts) == max(counts) else f"{subject} in up to {missions} each",
            WORLDS[first.world].removeprefix("the "),
            self.maps and f"maps {self.maps}",
            first.behaviour != AS_STATED and f"behaviour {first.behaviour}",
            self.names_team and first.team != AS_STATED and f"team {first.team}",
            is_one_policy and first.policy not in self.methods and f"policy {first.policy}",
            hides_track and f"estimator {TRACK}{'' if len(estimators) == 1 else ' unless another is named'}",
        ]
        return ", ".join(part for part in parts if part)

    def mean(self, method: str, figure: Figure) -> Mean | None:
        """The mean over the missions of a method to which the figure applies; None if there is none."""
        values = figure.read_all(self.methods[method])
        return mean_of(values) if values else None

    def difference(self, method: str, other: str, figure: Figure) -> Mean | None:
        """Return the mean difference ``method`` minus ``other`` in a figure.

        Only missions count in which the figure applies to both methods. If there is no such mission, the result is
        None.
        """
        return compare(self.methods[method], self.methods[other], lambda one: (one.map, one.seed), figure.read)

    def write_means(self) -> Iterator[list[str]]:
        """Yield a row for each method, with its label and its mean of each figure.

        If there are only a few missions, each mission also gets a row.
        """
        for method, own in self.methods.items():
            cells = [write_mean(self.mean(method, figure), figure) for figure in self.figures]
            yield [method + mark_failed(own), *cells]
            yield from self._write_missions(own)

    def _write_missions(self, own: Sequence[Outcome]) -> Iterator[list[str]]:
        """Write the values of the single missions, for each figure that has too few missions for an interval."""
        few = [figure for figure in self.figures if 1 < len(figure.read_all(own)) < FEWEST]
        has_maps = len(distinct(own, "map")) > 1
        for one in own:
            values = {figure: value for figure in few if (value := figure.read(one)) is not None}
            if values:
                label = f"  {one.map}, seed {one.seed}" if has_maps else f"  seed {one.seed}"
                yield [label, *(_write(mean_of([values[it]]), it, "") if it in values else "" for it in self.figures)]

    def describe_counts(self) -> Iterator[str]:
        """A sentence for each figure whose means rest on fewer missions than the title says."""
        for figure in self.figures:
            counts = [(len(figure.read_all(own)), len(own)) for own in self.methods.values()]
            if fewer := [count for count, total in counts if 0 < count < total]:
                yield f"The figure '{figure.title}' rests on as few as {counted(min(fewer), 'mission')}."

    def write_differences(self) -> Iterator[list[str]]:
        """A row of texts for the first method minus each other one."""
        first, *others = self.methods
        for other in others:
            cells = [write_difference(self.difference(first, other, figure), figure) for figure in self.figures]
            yield [f"minus {other}", *cells]


def list_comparisons(
    outcomes: Sequence[Outcome], replays: Sequence[Outcome] = (), groups: Mapping[str, Sequence[str]] | None = None
) -> list[Comparison]:
    """List the comparisons of steering and of locating, for each world, behaviour, group of maps and team.

    Args:
        outcomes: the outcomes of all missions.
        replays: the outcomes of all replays. If there are replays, they are used to compare the estimators under each
            policy.
        groups: the names of the maps in each group; if there is no group, all maps are compared together.
    """
    groups = groups or {"": distinct(outcomes, "map")}
    found = []
    worlds, behaviours, teams = (distinct(outcomes, name) for name in ("world", "behaviour", "team"))
    for world, behaviour, group, team in product(worlds, behaviours, groups, teams):
        common = world, behaviour, team
        missions, replayed = (
            [one for one in kind if (one.world, one.behaviour, one.team) == common and one.map in groups[group]]
            for kind in (outcomes, replays)
        )
        if missions:
            found.append(Comparison(group, _by_method(missions), STEERING))

        if not replays and any(one.locating for one in missions):
            found.append(Comparison(group, _by_method(missions), LOCATING))
        for policy in distinct(replayed, "policy"):
            own = [one for one in replayed if one.policy == policy]
            found.append(Comparison(group, _by_method(own), LOCATING, is_replay=True))
    return found


def write_mean(mean: Mean | None, figure: Figure) -> str:
    """Write a mean and its interval in the figure's unit. For contact, add the value of the worst mission."""
    if mean is None:
        return NOT_APPLICABLE
    worst = f" ({figure.scale * mean.least:.0f})" if figure is CONTACT and mean.number > 1 else ""
    return _write(mean, figure, "") + worst


def write_difference(mean: Mean | None, figure: Figure) -> str:
    """A paired difference with its sign and its interval, and a star if it is significant."""
    if mean is None:
        return NOT_APPLICABLE
    star = "*" if mean.is_clear else ""
    return _write(mean, figure, "+") + star


def _write(mean: Mean, figure: Figure, sign: str) -> str:
    value = figure.scale * mean.value
    half = figure.scale * mean.half
    is_large = abs(value) >= 1000.0 / 10**figure.decimals and figure.scale == 1.0
    decimals = 0 if is_large else figure.decimals

    text = f"{value:{sign}z.{decimals}f}"
    return text if math.isinf(half) else f"{text} ±{max(half, 10**-decimals):.{decimals}f}"  # never ±0


def _by_method(outcomes: Sequence[Outcome]) -> dict[str, list[Outcome]]:
    """Group missions by method. If only the estimators differ, the labels leave the policy out."""
    is_by_estimator = len(distinct(outcomes, "policy")) == 1 < len(distinct(outcomes, "estimator"))
    found: dict[str, list[Outcome]] = {}
    for one in outcomes:
        found.setdefault(one.estimator if is_by_estimator else one.method, []).append(one)
    return found
