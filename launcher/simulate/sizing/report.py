"""The answer as a report for a colleague: one HTML file that loads nothing and has no script."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator
from html import escape
from pathlib import Path
from typing import TYPE_CHECKING, Final

from agents.core.wording import describe_place
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.review.pages.page_style import STYLE
from launcher.review.pages.page_text import as_html
from launcher.simulate.evaluation.charts import SizePoint, draw_team_sizes
from launcher.simulate.evaluation.floor_picture import FLOOR_STYLE, FloorPart, draw_floor, starts_of
from launcher.simulate.sizing.assumptions import list_assumptions
from launcher.simulate.sizing.contact import UNSEEN_S
from launcher.simulate.sizing.reach import PASSED_M
from launcher.simulate.sizing.sentences import describe_gain, describe_weak_place, name_whole, percent, span_of
from launcher.wording import counted, printable
from planning.map_files.text_file import split_level
from planning.trees.deployment import NO_CHAIN

if TYPE_CHECKING:
    from launcher.simulate.sizing.answer import SizeAnswer, SpareTeam, TeamContact, TeamGain
    from launcher.simulate.sizing.search import SizeSearch

_STYLE: Final = """
h1, li, td { overflow-wrap: anywhere }
.answer { font-size: 22px; line-height: 1.35; font-weight: 600; max-width: none }
ul, ol { margin: 0 0 12px; padding-left: 24px; max-width: 86ch }
figcaption { margin-top: 6px }
.walked { fill: none; stroke: var(--hue0); stroke-width: 2; stroke-linejoin: round; opacity: .3 }
.other circle { fill: var(--sheet); stroke: var(--ink); stroke-width: 1.5; stroke-dasharray: 3 2 }
.whole .other text { text-anchor: middle; fill: var(--ink) }
.beyond { stroke: var(--sight); stroke-width: 6; stroke-linecap: round; opacity: .6 }
.lost { stroke: var(--red); stroke-width: 2 }
.weak circle { fill: var(--red); fill-opacity: .16; stroke: var(--red); stroke-width: 1.5 }
.whole .weak text { font-size: 18px; font-weight: 700; fill: var(--red); stroke: var(--sheet); stroke-width: 4;
  paint-order: stroke }
.chosen th, .chosen td { font-weight: 700 }
.teams { margin-bottom: 16px }
.teams .told { white-space: normal; text-align: left }
.assumed th, .assumed td { white-space: normal; text-align: left; vertical-align: top }
"""


def write_report(search: SizeSearch, command: str) -> str:
    """The page on a search's present answer; ``command`` repeats that answer."""
    answer = search.answer
    title = f"How many robots does {_text(split_level(Path(search.opened.file))[0].name)} need?"
    links = "radio links" if search.opened.scenario.radio.links == "radio" else "lines of sight"

    parts = [
        f'<!doctype html><html lang="en"><head><meta charset="utf-8"><title>{title}</title>',
        '<meta name="viewport" content="width=device-width, initial-scale=1">',
        f"<style>{STYLE}{FLOOR_STYLE}{_STYLE}</style></head><body><main><h1>{title}</h1>",
        f'<section><p class="answer">{_prose(answer.headline)}</p>',
        f"<p>Robots keep a chain of {links} between a base station and a walking person. The person is "
        "<i>in contact</i> while that chain is whole.</p>",
        *_teams(answer),
        "<ul>",
        *(f"<li>{_prose(remark)}</li>" for remark in (*answer.remarks, answer.with_routers) if remark),
        "</ul></section>",
        *_floor(search),
        *_curve(search),
        *_places(answer),
        *_assumed(search),
        "<section><h2>How to repeat this</h2><p>In the folder in which this report was made, this command simulates "
        f"the same tours:</p><pre>{_text(command)}</pre></section></main></body></html>",
    ]
    return "\n".join(parts)


def _text(text: str) -> str:
    return escape(printable(text))


def _prose(sentence: str) -> str:
    return as_html(printable(sentence))


def _floor(search: SizeSearch) -> Iterator[str]:
    answer = search.answer
    scenario = search.opened.scenario
    reach = search.reach
    beyond = reach.spots[(reach.robots == NO_CHAIN) | (reach.robots > answer.robots)]

    def mark(part: FloorPart) -> str:
        dots = "".join("M{:.1f} {:.1f}h0".format(*part.sheet.point(spot)) for spot in part.own(beyond))
        return f'<path class="beyond" d="{dots}"/>{"".join(_marks(search, part))}'

    whole = name_whole(answer.rough)
    has_plan = any(one.plan for one in reach.floor.drawn or [reach.floor])
    weak_places = " and its weak places" if answer.weak_places else ""
    yield f"<section><h2>The {whole}{weak_places}</h2><figure>"
    yield draw_floor(reach.floor, f"The {whole} as it was read", starts_of(scenario), mark)
    yield "<figcaption>"
    yield "Blue is what was taken for floor, over the original plan." if has_plan else f"The {whole} as it was read."
    yield "B: the base station."
    if answer.places:
        yield "Dashed rings: the other positions that were considered for it."
    yield "Squares: where the persons start." if scenario.agents else "A: where the person starts."
    if answer.teams:
        yield f"Lines: the tours with {counted(answer.robots, 'robot')}."
    if answer.weak_places:
        yield f"Crosses: where the person was when contact broke, with {answer.robots} or more robots."
    if len(beyond):
        yield f"Orange dots: floor that no chain of {counted(answer.robots, 'robot')} reaches."
    yield "</figcaption></figure>"
    if answer.weak_places:
        yield f"<ol>{''.join(f'<li>{_text(describe_weak_place(one))}</li>' for one in answer.weak_places)}</ol>"
        yield "<p class='note'>A single break may be chance, and floor that no tour passed may have weak places.</p>"
    elif answer.teams:
        yield "<p>These tours had no break, so they show no weak place.</p>"
    yield "</section>"


def _marks(search: SizeSearch, part: FloorPart) -> Iterator[str]:
    """The person's paths, each break, other positions of the base station, and the weak places with their numbers."""
    answer = search.answer
    sheet = part.sheet
    for tour in answer.tours:
        if tour.robots == answer.robots:
            paths = (own for path in tour.paths if (own := part.own(path, whole_flights=True)))
            yield from (f'<path class="walked" d="{sheet.line(path)}"/>' for path in paths)
        if tour.robots >= answer.robots:
            for x, y in map(sheet.point, part.own([one.position for one in tour.breaks])):
                yield f'<path class="lost" d="M{x - 4:.1f} {y - 4:.1f}l8 8m0-8l-8 8"/>'

    others = (one for one in answer.places if not one.chosen and (one.storey or "") == part.name)
    for x, y in (sheet.point(one.position) for one in others):
        yield f'<g class="other"><circle cx="{x:.1f}" cy="{y:.1f}" r="10"/>'
        yield f'<text x="{x:.1f}" y="{y + 4:.1f}">B</text></g>'

    for place in (one for one in answer.weak_places if (one.storey or "") == part.name):
        x, y = sheet.point(place.position)
        radius = 12.0 + 16.0 * math.sqrt(place.lost_s / answer.weak_places[0].lost_s)
        yield (
            f'<g class="weak"><title>{_text(describe_weak_place(place))}</title><circle cx="{x:.1f}" cy="{y:.1f}" '
            f'r="{radius:.1f}"/><text x="{min(x + 8, sheet.width - 14):.1f}" y="{max(y - 7, 16):.1f}">{place.number}'
            "</text></g>"
        )


def _curve(search: SizeSearch) -> Iterator[str]:
    answer = search.answer
    points = [
        SizePoint(
            robots=team.robots,
            share=team.contact,
            low=team.low,
            high=team.high,
            missions=[one.contact for one in answer.tours if one.robots == team.robots],
        )
        for team in answer.teams
        if not team.stalled
    ]

    yield "<section><h2>Contact and team size</h2><figure><div class='wide'>"
    yield draw_team_sizes(points, answer.rough.reached, answer.aim)
    yield "</div><figcaption>Grey steps: the share of the floor that a static chain of that many robots reaches."
    if answer.rough.standing:
        yield "Robots on wheels may need more, because the chains to different storeys cannot share all their robots."
    if not answer.teams:
        yield "No tour was simulated.</figcaption></figure></section>"
        return

    yield "Blue: the share of the time in contact, with its 95&nbsp;% interval, and a small dot for each tour."
    yield "</figcaption></figure><p class='note'>All teams make the same tours, in the same order. Time counts from "
    yield "the first deployment on. The interval takes outages to come independently, and allows for one more than "
    yield f"was seen, of at least {UNSEEN_S:g} s. It covers the luck of the tours, and not the difference between a "
    yield f"simulation and real robots. A tour has passed what is in its sight within {PASSED_M:g} m.</p></section>"


def _teams(answer: SizeAnswer) -> Iterator[str]:
    """The table of the teams. It has the answer's two neighbours even if they made no tours."""
    if not answer.teams:
        return
    teams = {team.robots: team for team in answer.teams}
    yield "<div class='wide'><table class='teams'><thead><tr><th>robots</th><th>in contact</th><th>95 % interval</th>"
    yield "<th>tours</th><th>simulated</th><th>breaks</th><th>longest break</th>"
    yield "<th>gain on the same tours, points (95&nbsp;% interval)</th></tr></thead><tbody>"
    for robots in sorted({*teams, max(answer.robots - 1, 1), min(answer.robots + 1, MOST_ROBOTS)}):
        cells = _row(_cells(teams[robots])) if robots in teams else _told(_explain_missing(answer, robots))
        style = " class=chosen" if robots == answer.robots else ""
        yield f"<tr{style}><th>{robots}</th>{cells}</tr>"
    if (spare := answer.spare) is not None:
        for robots in spare.failed:
            yield f"<tr><th>{robots}, one dies</th>{_told('contact did not outlast the death')}</tr>"
        yield f"<tr><th>{spare.robots}, one dies</th>{_told(_describe_spare(spare))}</tr>"
    yield "</tbody></table></div>"


def _row(cells: Iterable[object]) -> str:
    return "".join(f"<td>{one}</td>" for one in cells)


def _told(text: str) -> str:
    return f"<td colspan='7' class='told'>{text}</td>"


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


def _places(answer: SizeAnswer) -> Iterator[str]:
    if not answer.places:
        return
    yield "<section><h2>Where the base station stands</h2><div class='wide'><table><thead><tr><th>position</th>"
    yield "<th>longest chain</th><th>robots</th><th>tours</th><th>in contact</th>"
    yield "<th>gain of the chosen position, points (95&nbsp;% interval)</th></tr></thead><tbody>"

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
        style = " class=chosen" if place.chosen else ""
        yield f"<tr{style}><th>{name}</th>{_row(cells)}</tr>"

    yield "</tbody></table></div><p class='note'>Of the positions that are clear of doors, the one with the shortest "
    yield "chains on average is chosen, unless tours show that another one is clearly better. These tours were made "
    yield "early in the search. They have the same goals at all positions, "
    yield "and the person starts near the base station.</p></section>"


def _assumed(search: SizeSearch) -> Iterator[str]:
    yield "<section><h2>What was assumed</h2><table class='assumed'><tbody>"
    for subject, sentences in list_assumptions(search.opened, search.reach.floor).items():
        yield f"<tr><th>{subject}</th><td>{'<br>'.join(map(_prose, sentences))}</td></tr>"
    yield "</tbody></table></section>"
