"""Compares methods that ran the same missions: the mean of each figure, and the paired differences."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import permutations, product
from statistics import fmean
from typing import Final, NamedTuple

from agents.core.plug_ins import TRACK
from launcher.simulate.evaluation.axes import ADVICE, AS_STATED, WORLDS
from launcher.simulate.evaluation.figures import CONTACT, LOCATING, STEERING, Figure
from launcher.simulate.evaluation.method_options import split_options
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.summary import FEWEST, Mean, compare, distinct, mark_failed, mean_of, write_worst
from launcher.wording import counted

NOT_APPLICABLE: Final = "–"

LEGEND: Final = (
    "Means over the missions, ± half of the 95 % interval, with the worst mission in brackets.",
    f"Equal values get no interval. Neither do fewer than {FEWEST} missions, which are listed instead.",
    "Where bad missions are rare, the interval of a mean is too narrow, so read the worst mission too.",
    f"*: a paired difference is significant at 5 %. {NOT_APPLICABLE}: the figure applies to no mission.",
)

OVER_FLOORS: Final = "over the floors' means"

MOST_NAMED: Final = 8
"""Greatest number of floors that a sentence names."""


class Row(NamedTuple):
    """A row of a comparison's table, with a cell for each figure."""

    label: str
    cells: list[str]
    is_detail: bool = False
    """Whether the row only details the row above it, as a single mission does."""


@dataclass(frozen=True)
class Comparison:
    """Methods that ran on the same maps and seeds, with one behaviour and one team, and all with or without advice."""

    maps: str
    """The name of the group of maps; empty if the evaluation has only one group."""
    methods: Mapping[str, Sequence[Outcome]]
    """The missions of each method, under a label that distinguishes the method from the others."""
    figures: Sequence[Figure]
    is_replay: bool = False
    names_team: bool = True
    """Whether the title names the team."""
    names_advice: bool = False
    """Whether the title says if advice is followed."""

    @property
    def applying_figures(self) -> list[Figure]:
        """The figures that apply to any mission."""
        return [figure for figure in self.figures if figure.read_all(self.outcomes)]

    def without_empty_figures(self) -> Comparison:
        """Return this comparison with only the figures that apply to any mission. Take the title from the original."""
        return replace(self, figures=self.applying_figures)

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
            self.names_advice and ADVICE[first.follows_advice],
            first.behaviour != AS_STATED and f"behaviour {first.behaviour}",
            self.names_team and first.team != AS_STATED and f"team {first.team}",
            is_one_policy and first.policy not in self.methods and f"policy {first.policy}",
            hides_track and f"estimator {TRACK}{'' if len(estimators) == 1 else ' unless another is named'}",
        ]
        return ", ".join(part for part in parts if part)

    def mean(self, method: str, figure: Figure) -> Mean | None:
        """The mean over the missions of a method to which the figure applies; None if there is none."""
        values = figure.read_all(self.methods[method])
        floors = {one.map for one in self.methods[method] if figure.read(one) is not None}
        return replace(mean_of(values), floors=len(floors)) if values else None

    def difference(self, method: str, other: str, figure: Figure) -> Mean | None:
        """Return the mean difference ``method`` minus ``other`` in a figure.

        Only missions count in which the figure applies to both methods. If there is no such mission, the result is
        None.
        """
        return compare(self.methods[method], self.methods[other], lambda one: (one.map, one.seed), figure.read)

    def write_means(self) -> Iterator[Row]:
        """Yield a row for each method, with its label and its mean of each figure.

        If there are only a few missions, each mission also gets a row.
        """
        for method, own in self.methods.items():
            cells = [write_mean(self.mean(method, figure), figure) for figure in self.figures]
            yield Row(method + mark_failed(own), cells)
            yield from self._write_missions(own)

    def _write_missions(self, own: Sequence[Outcome]) -> Iterator[Row]:
        """Write the values of the single missions, for each figure that has too few missions for an interval."""
        few = [figure for figure in self.figures if 1 < len(figure.read_all(own)) < FEWEST]
        has_maps = len(distinct(own, "map")) > 1
        for one in own:
            values = {figure: value for figure in few if (value := figure.read(one)) is not None}
            if values:
                label = f"{one.map}, seed {one.seed}" if has_maps else f"seed {one.seed}"
                cells = [_write(mean_of([values[it]]), it, "") if it in values else "" for it in self.figures]
                yield Row(label, cells, is_detail=True)

    def describe_scope(self) -> Iterator[str]:
        """Sentences that say on which floors, missions and tasks the figures rest."""
        floors = distinct(self.outcomes, "map")
        means = [self.mean(method, figure) for method, figure in product(self.methods, self.figures)]
        if any(mean is not None and mean.number >= FEWEST for mean in means):
            code = ", and for this code with these weights" if any(one.plug_ins for one in self.outcomes) else ""
            yield f"The intervals hold only for {_name_floors(floors)}{code}."
        if len(floors) >= FEWEST and self.pairs:
            yield f"A star needs the difference to hold {OVER_FLOORS} too."

        for method, own in self.methods.items():
            if (own_floors := distinct(own, "map")) != floors:
                yield f"{method} ran only on {_name_floors(own_floors)}."

        if self.figures == STEERING and (weighted := [*self._list_weighted_shares()]):
            yield f"The weights acted on this share of the tasks: {', '.join(weighted)}."

    def _list_weighted_shares(self) -> Iterator[str]:
        for method, missions in self.methods.items():
            if shares := [mission.weighted_share for mission in missions if mission.weighted_share is not None]:
                yield f"{100.0 * fmean(shares):.0f} % with {method}"

        for figure in self.figures:
            counts = [(len(figure.read_all(own)), len(own)) for own in self.methods.values()]
            if fewer := [count for count, total in counts if 0 < count < total]:
                yield f"The figure '{figure.title}' rests on as few as {counted(min(fewer), 'mission')}."

    @property
    def pairs(self) -> dict[str, list[str]]:
        """For some methods, those that the tables subtract from them. The two of a pair have a floor in common.

        The first method is compared with all others. If a class runs with several options, as in a sweep, each of these
        variants is compared with the baselines, and with any other class that has the same options.
        """
        floors = {method: {one.map for one in own} for method, own in self.methods.items()}
        words = {method: [*map(split_options, method.split(" "))] for method in self.methods}
        classes = {method: [name for name, _ in own] for method, own in words.items()}
        options = {method: [given for _, given in own] for method, own in words.items()}
        variants = {method for method, own in classes.items() if [*classes.values()].count(own) > 1}
        first = next(iter(self.methods))

        found: dict[str, list[str]] = {}
        for one, other in permutations(self.methods, 2):
            is_baseline = other not in variants or options[one] == options[other]
            is_wanted = one == first or (one in variants and is_baseline)
            is_new = one not in found.get(other, ())
            if is_wanted and is_new and floors[one] & floors[other]:
                found.setdefault(one, []).append(other)
        return found

    def write_differences(self, method: str, other: str) -> Iterator[Row]:
        """Yield the row of ``method`` minus ``other``. On many floors, a second row is over the floors' means."""
        means = {figure: self.difference(method, other, figure) for figure in self.figures}
        yield Row(f"minus {other}", [write_difference(mean, figure) for figure, mean in means.items()])

        over_floors = {figure: mean and mean.over_floors for figure, mean in means.items()}
        if any(over_floors.values()):
            cells = ["" if mean is None else _write(mean, figure, "+") for figure, mean in over_floors.items()]
            yield Row(OVER_FLOORS, cells, is_detail=True)


def list_comparisons(
    outcomes: Sequence[Outcome], replays: Sequence[Outcome] = (), groups: Mapping[str, Sequence[str]] | None = None
) -> list[Comparison]:
    """List the comparisons of steering and of locating, for each world, behaviour, group of maps and team.

    Missions in which a person follows advice are compared apart from the others.

    Args:
        outcomes: the outcomes of all missions.
        replays: the outcomes of all replays. If there are replays, they are used to compare the estimators under each
            policy.
        groups: the names of the maps in each group; if there is no group, all maps are compared together.
    """
    groups = groups or {"": distinct(outcomes, "map")}
    found = []
    worlds, behaviours, teams = (distinct(outcomes, name) for name in ("world", "behaviour", "team"))
    names_advice = any(one.follows_advice for one in outcomes)
    for world, behaviour, group, follows_advice, team in product(worlds, behaviours, groups, ADVICE, teams):
        common = world, behaviour, follows_advice, team
        missions, replayed = (
            [
                one
                for one in kind
                if (one.world, one.behaviour, one.follows_advice, one.team) == common and one.map in groups[group]
            ]
            for kind in (outcomes, replays)
        )
        if missions:
            found.append(Comparison(group, _by_method(missions), STEERING, names_advice=names_advice))

        if not replays and any(one.locating for one in missions):
            found.append(Comparison(group, _by_method(missions), LOCATING, names_advice=names_advice))
        for policy in distinct(replayed, "policy"):
            own = [one for one in replayed if one.policy == policy]
            found.append(Comparison(group, _by_method(own), LOCATING, is_replay=True, names_advice=names_advice))
    return found


def write_mean(mean: Mean | None, figure: Figure) -> str:
    """Write a mean and its interval in the figure's unit. For contact, add the value of the worst mission."""
    if mean is None:
        return NOT_APPLICABLE
    worst = f" ({write_worst(mean)})" if figure is CONTACT and mean.number > 1 else ""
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


def _name_floors(floors: Sequence[str]) -> str:
    if len(floors) > MOST_NAMED:
        return f"{len(floors)} floors, from {floors[0]} to {floors[-1]}"
    return f"the floor{'s' if len(floors) > 1 else ''} {', '.join(floors)}"


def _by_method(outcomes: Sequence[Outcome]) -> dict[str, list[Outcome]]:
    """Group missions by method. If only the estimators differ, the labels leave the policy out."""
    is_by_estimator = len(distinct(outcomes, "policy")) == 1 < len(distinct(outcomes, "estimator"))
    found: dict[str, list[Outcome]] = {}
    for one in outcomes:
        found.setdefault(one.estimator if is_by_estimator else one.method, []).append(one)
    return found
