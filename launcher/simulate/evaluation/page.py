"""The report of an evaluation. It is one HTML file that contains all its pictures, and loads no other file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from html import escape
from itertools import pairwise, product
from typing import TYPE_CHECKING, Final

from launcher.review.pages.page_style import HUES, STYLE
from launcher.simulate.evaluation.axes import ADVICE, WORLDS, option_of, read_policy, read_walk
from launcher.simulate.evaluation.charts import MissionRow, draw_curves, draw_missions
from launcher.simulate.evaluation.comparison import LEGEND, OVER_FLOORS, Comparison, Row
from launcher.simulate.evaluation.floor_picture import FLOOR_STYLE, describe_floor, draw_floor
from launcher.simulate.evaluation.hidden_agent import describe_searches
from launcher.simulate.evaluation.losses import show_worst, tabulate_losses
from launcher.simulate.evaluation.method_options import ALONE
from launcher.simulate.evaluation.summary import (
    Mean,
    compare,
    describe_crews,
    describe_optimum,
    distinct,
    known_way,
    mark_failed,
    mean_of,
    name_mission,
    split_by_advice,
)
from launcher.simulate.evaluation.thesis_section import compare_with_thesis
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.simulate.evaluation.outcomes import Outcome
    from planning.environment import Environment
    from protocol.messages import Point

MOST_SHOWN: Final = 6
"""Greatest number of failed missions that are named."""

POLICIES: Final = {
    "foresight": "Sightline's own policy, whose robots go ahead to where the person may need them",
    "convoy": "robots follow the person, and stay behind where the chain needs them",
    "thesis": "a deployment for each goal of the person, as in E. Stump's thesis (2009)",
    "still": "the baseline, whose robots stand still",
}

OFFLINE_OPTIMUM: Final = (
    "offline optimum: the best team that knows the person's path in advance. The lower figure is reached by robot "
    "paths found in hindsight, where robots may pass through each other and the person. The upper figure is the share "
    "of the time in which any robot could have come within sight of the person, and 100 % with links by radio"
)

FAST_WORLD: Final = (
    "fast world: the robots are kinematic, and have no guard. The person ignores advice, and walks through them. "
    "Confirm a result in the whole simulation"
)

OWN_STYLE: Final = """
h2, h3, li, tbody th { overflow-wrap: anywhere }
tbody th { white-space: normal; min-width: 11em }
tbody td { white-space: nowrap }
.detail th, .detail td { color: var(--soft); font-size: 87%; font-weight: normal; padding-block: 1px; border: 0 }
tr:has(+ .detail) > * { border-bottom: 0 }
.detail + tr:not(.detail) > * { border-top: 1px solid var(--line) }
.detail th, .inner th { padding-left: 26px }
.inner.detail th { padding-left: 42px }
.key { display: inline-block; white-space: normal; overflow-wrap: anywhere }
"""

MOST_HALF_WIDTH: Final = 0.3
"""Greatest half-width of an interval that is shown beside its mean. A wider interval comes from too few missions, and
says nothing."""


class ReportPage:
    """Writes the report.

    Args:
        outcomes: the outcomes of all missions, at least one.
        environments: the floors, by the names of their maps.
        command: the command line of the evaluation.
        teams: sentences about the team and the settings on each map.
        groups: the names of the maps in each group that has rows of its own.
        named: each map's name on the command line, if that differs from its own name.
        starts: for each map, where ``base`` and each person start.
        comparisons: the comparisons of the methods, by all figures.
    """

    def __init__(
        self,
        outcomes: Sequence[Outcome],
        environments: Mapping[str, Environment],
        command: str,
        teams: Sequence[str] = (),
        groups: Mapping[str, Sequence[str]] | None = None,
        named: Mapping[str, str] | None = None,
        starts: Mapping[str, Mapping[str, Point]] | None = None,
        comparisons: Sequence[Comparison] = (),
    ) -> None:
        self._comparisons = comparisons
        self._starts = starts or {}
        self._described = teams
        self._groups = groups or {}
        self._named = named or {}
        self._all = outcomes
        self._environments = environments
        self._command = command
        self._maps = distinct(outcomes, "map")
        self._walks = distinct(outcomes, "behaviour")
        self._policies = distinct(outcomes, "method")
        self._teams = distinct(outcomes, "team")
        self._is_whole = outcomes[0].world == "whole"
        """Whether the missions ran in the whole simulation. The fast world has no offline optimum, and does not judge
        single breaks."""

    def write(self) -> str:
        """The whole page."""
        seeds = sorted({outcome.seed for outcome in self._all})
        missions = counted(len(self._all), "mission")
        places = counted(len(self._maps), "map")
        drawn = f"seeds {seeds[0]} to {seeds[-1]}" if len(seeds) > 1 else f"seed {seeds[0]}"
        lasting = " or ".join(f"{duration_s:g}" for duration_s in sorted({one.duration_s for one in self._all}))
        what = f"{missions} of {lasting} s on {places}, {drawn}, in {WORLDS[self._all[0].world]}"

        parts = [
            '<!doctype html><html lang="en"><head><meta charset="utf-8"><title>How long teams keep the chain</title>',
            '<meta name="viewport" content="width=device-width, initial-scale=1">',
            f"<style>{STYLE}{FLOOR_STYLE}{OWN_STYLE}</style></head><body><main>",
            f"<h1>How long teams keep the chain</h1><p>{what}. "
            "Contact is the share of the time since the first deployment in which the person is in contact "
            f"with the base station.</p><pre>{escape(self._command)}</pre>",
            *self._legend(),
            *self._failures(),
            *self._methods(),
            *self._floors(),
        ]

        for walk in self._walks:
            for own in split_by_advice(_of(self._all, behaviour=walk)):
                parts += self._section(own)
        if self._is_whole:
            parts += compare_with_thesis(self._all, self._environments)
            parts += tabulate_losses(self._all)
            parts += show_worst(self._all, self._environments, self._named)
        return "\n".join([*parts, "</main></body></html>"])

    def _legend(self) -> Iterator[str]:
        """Yield the explanations for a reader who has not run the command."""
        names = dict.fromkeys(read_policy(option_of(label))[0] for label in distinct(self._all, "policy"))
        lines = [f"{name}: {POLICIES[name]}" for name in names if name in POLICIES]
        if any(ALONE in policy for policy in self._policies):
            lines.append(f"{ALONE}: the policy steers alone, because the planners that overrule it are switched off")
        if any("k" in team for team in self._teams):
            lines.append("k: the number of robots in the longest chain that any position on the map needs")
        lines.append(OFFLINE_OPTIMUM if self._is_whole else FAST_WORLD)
        if any(floor.building for floor in self._environments.values()):
            lines.append(
                "in a building, the offline optimum is not searched: it lies between what a team kept and 100 %. For "
                "robots on wheels, k is the sum of what each storey needs"
            )
        if any(one.persons for one in self._all):
            lines.append(
                "a crew is in contact while all persons who are inside are; the lower figure of its offline optimum is "
                "only what the team itself kept"
            )
        yield f"<ul class='note'>{''.join(f'<li>{escape(line)}</li>' for line in (*lines, *self._described))}</ul>"

    def _failures(self) -> Iterator[str]:
        failed = [outcome for outcome in self._all if outcome.failures]
        if failed:
            yield f'<div class="alarm"><b>{counted(len(failed), "mission")} failed</b><ul>'
            for one in failed[:MOST_SHOWN]:
                yield f"<li>{escape(name_mission(one))}: {escape('; '.join(one.failures))}</li>"
            yield "</ul></div>"

    def _methods(self) -> Iterator[str]:
        """The means of all figures, and the paired differences."""
        if not self._comparisons:
            return
        yield "<section><h2>The methods side by side</h2>"
        for comparison in self._comparisons:
            titles = "".join(f"<th>{escape(one.title)}, {one.unit}</th>" for one in comparison.figures)
            yield f'<h3>{escape(comparison.title)}</h3><div class="wide"><table>'
            yield f"<thead><tr><th></th>{titles}</tr></thead><tbody>"
            yield from map(_write_row, comparison.write_means())
            for method, others in comparison.pairs.items():
                yield f'<tr class="all"><th colspan="{1 + len(comparison.figures)}">{escape(method)}</th></tr>'
                for other in others:
                    yield from (_write_row(row, "inner") for row in comparison.write_differences(method, other))
            yield "</tbody></table></div>"
            yield f"<p class='note'>{escape(' '.join(comparison.describe_scope()))}</p>"
        yield f"<p class='note'>{escape(' '.join(LEGEND))}</p></section>"

    def _floors(self) -> Iterator[str]:
        """Yield each map as Sightline has read it. If a floor was misread, the figures about it are worthless."""
        floors = {name: self._environments[name] for name in self._maps if name in self._environments}
        if not floors:
            return
        yield f"<section><h2>The {'floors as they were' if len(floors) > 1 else 'floor as it was'} read</h2>"
        yield "<div class='cards large'>" if len(floors) > 1 else "<div>"
        for name, floor in floors.items():
            picture = draw_floor(floor, name, self._starts.get(name, {}), long_side=480.0 if len(floors) > 1 else 960.0)
            text = "; ".join(describe_floor(floor))
            yield f"<figure>{picture}<figcaption><b>{escape(name)}</b>: {escape(text)}.</figcaption></figure>"
        yield "</div><p class='note'>B: the base station. A or a square: a person's start, unless hidden.</p></section>"

    # --- One section for each behaviour of the person, with and without advice

    def _section(self, own: Sequence[Outcome]) -> Iterator[str]:
        who = "Each person" if any(one.persons for one in self._all) else "The person"
        advice = f": {ADVICE[own[0].follows_advice]}" if any(one.follows_advice for one in self._all) else ""
        yield f"<section><h2>{who} {escape(str(read_walk(own[0].behaviour)))}{advice}</h2>"
        yield from self._table(own)
        yield from (f"<p>{escape(text)}</p>" for text in (*describe_crews(own), *describe_searches(own)))
        rows = list(self._rows(own))
        yield f"<figure><div class='wide'>{draw_missions(rows)}</div><figcaption>A dot for each mission; the line is "
        yield "the mean, with its 95&nbsp;% interval on these floors if there is one."
        if self._is_whole:
            yield " ◇ is the lower bound of the offline optimum."
        yield f"</figcaption></figure><figure><div class='wide'>{draw_curves(rows)}</div><figcaption>How many "
        yield "missions keep contact for at least a given share of the time. "
        keys = (
            f'<span class="{"key faint" if row.faint else "key"}" style="--c:{row.colour}">{escape(row.label)}</span>'
            for row in rows
        )
        yield f"{' '.join(keys)}</figcaption></figure>"
        yield from self._differences(own)
        yield "</section>"

    def _table(self, outcomes: Sequence[Outcome]) -> Iterator[str]:
        """Mean and worst of each cell, and of all maps together. Each method has a row, so that many fit a sheet."""
        teams = self._teams
        titles = (f"{team} robots" if team.isdigit() else f"team {team}" for team in teams)
        yield '<div class="wide"><table><thead><tr><th>contact, %: mean (worst)</th>'
        yield "".join(f"<th>{escape(title)}</th>" for title in titles)
        yield "</tr></thead><tbody>"

        for title, names in self._lines(distinct(outcomes, "map")):
            here = [one for one in outcomes if one.map in names]
            sizes = self._sizes(title) if names == [title] else ""
            yield f'<tr class="all"><th colspan="{1 + len(teams)}">{escape(title)}{sizes}</th></tr>'
            for method in distinct(here, "method"):
                cells = [_write_cell(_of(here, method=method, team=team)) for team in teams]
                yield _write_row(Row(method, cells), "inner")
            if self._is_whole:
                cells = [describe_optimum(cell) if (cell := _of(here, team=team)) else "–" for team in teams]
                yield _write_row(Row("offline optimum", cells), "inner")
        yield "</tbody></table></div>"

    def _lines(self, maps: list[str]) -> Iterator[tuple[str, list[str]]]:
        """Yield the title and maps of each part of a table: single maps, each group after its maps, and all maps."""
        for group, members in (self._groups or {"": maps}).items():
            names = [name for name in members if name in maps]
            yield from ((name, [name]) for name in names)
            if group and len(names) > 1:
                yield f"mean of {group}", names
        if len(maps) > 1:
            yield "all maps", maps

    def _sizes(self, name: str) -> str:
        """Return a note on the number of robots of each team on a map."""
        sizes = {one.team: one.robots for one in self._all if one.map == name and not one.team.isdigit()}
        return f" <small>{', '.join(f'{team} = {robots}' for team, robots in sizes.items())}</small>" if sizes else ""

    def _rows(self, outcomes: Sequence[Outcome]) -> Iterator[MissionRow]:
        for (place, policy), (size, team) in product(enumerate(self._policies), enumerate(self._teams)):
            if found := _of(outcomes, method=policy, team=team):
                # Two teams share a colour, and differ in their lines.
                hue = HUES[(place + size // 2 * len(self._policies)) % len(HUES)]
                yield MissionRow(
                    label=f"{policy}, {team}" if len(self._teams) > 1 else policy,
                    colour=hue,
                    faint=size % 2 == 1,
                    shares=[one.chain for one in found],
                    titles=[f"{name_mission(one)}: {100.0 * one.chain:.1f} %" for one in found],
                    mean=mean_of(one.chain for one in found),
                    known_way=known_way(_of(outcomes, team=team)).value if self._is_whole else None,
                )

    def _differences(self, outcomes: Sequence[Outcome]) -> Iterator[str]:
        """Yield a table of the paired differences between successive team sizes."""
        lines = {}
        for policy, (before, team) in product(self._policies, pairwise(self._teams)):
            one, other = (_of(outcomes, team=it, method=policy) for it in (team, before))
            if found := compare(one, other, lambda it: (it.map, it.seed)):
                lines[f"{team} robots instead of {before}, {policy}"] = found
        if not lines:
            return

        yield '<div class="wide"><table class="pairs"><thead><tr><th>same maps and seeds</th>'
        yield "<th>gain, percentage points</th><th>95 % interval on these floors</th><th>pairs</th></tr></thead><tbody>"
        for text, mean in lines.items():
            kind = ("better" if mean.value > 0.0 else "worse") if mean.is_clear else "unclear"
            yield _write_row(Row(text, _write_gain(mean)), kind)
            if mean.over_floors is not None:
                yield _write_row(Row(OVER_FLOORS, _write_gain(mean.over_floors), is_detail=True))
        yield "</tbody></table></div>"


def _of(outcomes: Sequence[Outcome], **fields: str) -> list[Outcome]:
    return [one for one in outcomes if all(getattr(one, name) == value for name, value in fields.items())]


def _write_row(row: Row, kind: str = "") -> str:
    kinds = f"{kind} detail" if row.is_detail else kind
    cells = "".join(f"<td>{cell}</td>" for cell in row.cells)
    return f'<tr class="{kinds.strip()}"><th>{escape(row.label)}</th>{cells}</tr>'


def _write_cell(outcomes: Sequence[Outcome]) -> str:
    if not outcomes:
        return "–"
    failed = f'<i class="failed">{mark}</i>' if (mark := mark_failed(outcomes)) else ""
    return _percent(mean_of(one.chain for one in outcomes)) + failed


def _write_gain(mean: Mean) -> list[str]:
    return [f"{100.0 * mean.value:+.1f}", _interval(mean, -1.0, "+.1f"), str(mean.number)]


def _percent(mean: Mean) -> str:
    title = f"{counted(mean.number, 'mission')}, 95 % interval {_interval(mean, 0.0, '.1f')}"
    half = "" if mean.half > MOST_HALF_WIDTH else f" <small>±{max(100.0 * mean.half, 0.1):.1f}</small>"
    return f'<span title="{title}"><b>{100.0 * mean.value:.1f}</b> ({100.0 * mean.least:.0f}){half}</span>'


def _interval(mean: Mean, lowest: float, form: str) -> str:
    ends = mean.interval(lowest)
    return "unknown" if ends is None else " to ".join(format(100.0 * end, form) for end in ends)
