"""The report of an evaluation. It is one HTML file that contains all its pictures, and loads no other file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise, product
from typing import TYPE_CHECKING

from launcher.review.pages.templating import render
from launcher.simulate.evaluation import axes, charts, comparison, floor_picture, losses, summary
from launcher.simulate.evaluation.hidden_agent import describe_searches
from launcher.simulate.evaluation.plots import COLOURS
from launcher.simulate.evaluation.summary import Mean, distinct
from launcher.simulate.evaluation.thesis_section import ThesisSection
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.simulate.evaluation.outcomes import Outcome
    from planning.environment import Environment
    from protocol.messages import Point


@dataclass(frozen=True)
class ReportPage:
    """Selects what the template ``evaluation.html`` shows."""

    outcomes: Sequence[Outcome]
    """The outcomes of all missions, at least one."""
    environments: Mapping[str, Environment]
    """The floors, by the names of their maps."""
    command: str
    teams: Sequence[str] = ()
    """Sentences about the team and the settings on each map."""
    groups: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The names of the maps in each group that has rows of its own."""
    named: Mapping[str, str] = field(default_factory=dict)
    """Each map's name on the command line, if that differs from its own name."""
    starts: Mapping[str, Mapping[str, Point]] = field(default_factory=dict)
    """For each map, where ``base`` and each person start."""
    comparisons: Sequence[comparison.Comparison] = ()

    @property
    def is_whole(self) -> bool:
        """Whether the whole simulation ran. The fast world has no offline optimum, and judges no single breaks."""
        return self.outcomes[0].world == "whole"

    def write(self) -> str:
        """The whole page."""
        return render(
            "evaluation.html",
            page=self,
            policies=[axes.read_policy(axes.option_of(label))[0] for label in distinct(self.outcomes, "policy")],
            thesis=ThesisSection(self.outcomes, self.environments),
            of=_of,
            describe_searches=describe_searches,
            axes=axes,
            charts=charts,
            comparing=comparison,
            floor_picture=floor_picture,
            losses=losses,
            summary=summary,
        )

    def name_teams(self) -> list[str]:
        """Return the heading of each team's column."""
        teams = distinct(self.outcomes, "team")
        named = {axes.AS_STATED: "the scenario's team"}
        return [counted(int(team), "robot") if team.isdigit() else named.get(team, f"team {team}") for team in teams]

    def split_table(self, outcomes: Sequence[Outcome]) -> Iterator[tuple[str, list[str]]]:
        """Yield the title and maps of each part of a table: single maps, each group after its maps, and all maps."""
        maps = distinct(outcomes, "map")
        for group, members in (self.groups or {"": maps}).items():
            names = [name for name in members if name in maps]
            yield from ((name, [name]) for name in names)
            if group and len(names) > 1:
                yield f"mean of {group}", names
        if len(maps) > 1:
            yield "all maps", maps

    def describe_sizes(self, name: str) -> str:
        """Return a note on the number of robots of each team on a map."""
        sizes = {one.team: one.robots for one in self.outcomes if one.map == name and not one.team.isdigit()}
        return ", ".join(
            f"{counted(robots, 'robot')} in the scenario" if team == axes.AS_STATED else f"{team} = {robots}"
            for team, robots in sizes.items()
        )

    def list_rows(self, outcomes: Sequence[Outcome]) -> Iterator[charts.MissionRow]:
        """Yield a row of the charts for each method and team. Two teams share a colour, and differ in their lines."""
        methods = distinct(self.outcomes, "method")
        teams = distinct(self.outcomes, "team")
        for (place, method), (size, team) in product(enumerate(methods), enumerate(teams)):
            if found := _of(outcomes, method=method, team=team):
                yield charts.MissionRow(
                    label=f"{method}, {team}" if len(teams) > 1 else method,
                    hue=(place + size // 2 * len(methods)) % len(COLOURS),
                    is_dashed=size % 2 == 1,
                    missions=found,
                    known_way=summary.known_way(_of(outcomes, team=team)).value if self.is_whole else None,
                )

    def compare_sizes(self, outcomes: Sequence[Outcome]) -> Iterator[tuple[str, Mean]]:
        """Yield the paired differences between successive team sizes, each with its label."""
        steps = pairwise(distinct(self.outcomes, "team"))
        for method, (before, team) in product(distinct(self.outcomes, "method"), steps):
            one, other = (_of(outcomes, team=it, method=method) for it in (team, before))
            if mean := summary.compare(one, other, lambda it: (it.map, it.seed)):
                yield f"{team} robots instead of {before}, {method}", mean


def _of(outcomes: Sequence[Outcome], **fields: str) -> list[Outcome]:
    return [one for one in outcomes if all(getattr(one, name) == value for name, value in fields.items())]
