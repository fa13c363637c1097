"""The answer as a report for a colleague: one HTML file that loads nothing and has no script."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from agents.core.wording import describe_place
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.review.pages.templating import render
from launcher.simulate.evaluation.floor_picture import picture_floor, starts_of
from launcher.simulate.sizing.assumptions import list_assumptions
from launcher.simulate.sizing.contact import UNSEEN_S
from launcher.simulate.sizing.routes import PASSED_M
from launcher.simulate.sizing.sentences import describe_gain, describe_weak_place, name_whole, percent, span_of
from launcher.wording import counted
from planning.map_files.text_file import split_level
from planning.trees.deployment import NO_CHAIN

if TYPE_CHECKING:
    from launcher.simulate.sizing.answer import SizeAnswer, SpareTeam, TeamContact, TeamGain
    from launcher.simulate.sizing.search import SizeSearch


def write_report(search: SizeSearch, command: str) -> str:
    """The page on a search's present answer; ``command`` repeats that answer."""
    answer = search.answer
    reach = search.reach
    return render(
        "size.html",
        name=split_level(Path(search.opened.file))[0].name,
        command=command,
        answer=answer,
        scenario=search.opened.scenario,
        teams=_tabulate_teams(answer),
        remarks=(*answer.remarks, answer.with_routers),
        whole=name_whole(answer.rough),
        pictures=picture_floor(reach.floor),
        starts=starts_of(search.opened.scenario),
        beyond=reach.spots[(reach.robots == NO_CHAIN) | (reach.robots > answer.robots)],
        weak_places=[(place, describe_weak_place(place)) for place in answer.weak_places],
        chart=_span_chart(answer),
        unseen_s=UNSEEN_S,
        passed_m=PASSED_M,
        places=_tabulate_places(answer),
        assumed=list_assumptions(search.opened, reach.floor),
    )


def _span_chart(answer: SizeAnswer) -> tuple[range, int]:
    """Return the team sizes that the chart shows, and its least share in percent."""
    teams = [team for team in answer.teams if not team.stalled]
    steps = len(answer.rough.reached)
    if not teams:
        return range(steps + 1), 0

    sizes = [team.robots for team in teams]
    tours = (tour.contact for tour in answer.tours if tour.robots in sizes)
    least = min(answer.aim - 0.05, *(team.low for team in teams), *tours)
    return range(max(0, min(steps - 2, sizes[0] - 1)), max(steps, *sizes) + 1), max(0, 10 * math.floor(10.0 * least))


def _tabulate_teams(answer: SizeAnswer) -> Iterator[tuple[int | str, Sequence[str]]]:
    """Yield each team with its cells, or with one sentence. The answer's two neighbours come even without tours."""
    teams = {team.robots: team for team in answer.teams}
    for robots in sorted({*teams, max(answer.robots - 1, 1), min(answer.robots + 1, MOST_ROBOTS)}):
        yield robots, _cells(teams[robots]) if robots in teams else _explain_missing(answer, robots)
    if (spare := answer.spare) is not None:
        for robots in spare.failed:
            yield f"{robots}, one dies", "contact did not outlast the death"
        yield f"{spare.robots}, one dies", _describe_spare(spare)


def _explain_missing(answer: SizeAnswer, robots: int) -> str:
    if robots > answer.robots:
        return "not judged"
    reached = percent(answer.rough.reached_by(robots))
    chain = f"a static chain of {robots} reaches {reached} of the {name_whole(answer.rough)}"
    return f"{'ruled out' if answer.confirmed else 'not judged'}: {chain}"


def _describe_spare(spare: SpareTeam) -> str:
    if spare.contact is None or spare.longest_gap_s is None:
        return "not simulated"
    verdict = {True: "survives", False: "does not survive", None: "too few tours to tell"}[spare.survives]
    return (
        f"{verdict}: in {counted(spare.tours, 'tour')}, contact was lost for up to {spare.longest_gap_s:.0f} s after "
        f"the death, and held for {percent(spare.contact)} of the rest"
    )


def _cells(team: TeamContact) -> tuple[str, ...]:
    gain = "–" if team.gain is None else _gain(team.gain, f" over {team.gain.over}")
    stalled = f", {team.stalled} not finished" if team.stalled else ""
    return (
        percent(team.contact),
        span_of(team),
        f"{team.tours}{stalled}",
        f"{team.counted_s:.0f} s",
        str(team.breaks),
        f"{team.longest_break_s:.1f} s" if team.breaks else "–",
        gain,
    )


def _gain(gain: TeamGain, over: str = "") -> str:
    return f"{100.0 * gain.gain:+.1f}{over} ({describe_gain(gain)})"


def _tabulate_places(answer: SizeAnswer) -> Iterator[tuple[str, Sequence[object], bool]]:
    """Yield each position of the base station with its cells, and whether it was chosen."""
    for place in answer.places:
        suggested = ", first suggested" if place.suggested else ""
        chosen = ", chosen" if place.chosen else ""
        name = f"{describe_place(place.position)}{suggested}{chosen}"

        team = place.team
        tours = (
            ("–", "none", "–")
            if team is None
            else (team.robots, team.tours, f"{percent(team.contact)} ({span_of(team)})")
        )
        cells = place.chain, *tours, "–" if place.gain is None else _gain(place.gain)
        yield name, cells, place.chosen
