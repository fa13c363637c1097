"""Repeats figures 72 to 75 of the thesis, and compares the thesis' shares with Sightline's, by the same measure.

In the thesis, the person explores and announces their goals, and is as fast as the robots. The measure is the time in
which any member of the team sees the person, whether or not a chain joins them to the base station (§4.4.2).
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from html import escape
from itertools import product
from typing import Final

from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.moment_picture import PEERS, RADIUS, draw_peers
from launcher.simulate.evaluation.method_options import ALONE
from launcher.simulate.evaluation.outcomes import Outcome, Shift
from launcher.simulate.evaluation.summary import distinct, mean_of
from launcher.wording import counted
from planning.environment import Environment

PRINTED: Final = {"l457mod": (72, 0.68), "room3": (73, 0.81), "maze": (74, 0.79), "cityblocks": (75, 0.87)}
"""Map → number of the figure, and share of the time in which the agent was visible."""

WALK: Final = "wander+announces@1"
"""The person's behaviour in the thesis."""

POLICY: Final = "thesis"
"""The policy that implements the thesis' method, provided that it steers alone. In the thesis, robots do nothing but
drive to each deployment."""


def is_of_thesis(name: str, walk: str) -> bool:
    """Whether missions with this map and behaviour are like those of the figures."""
    return name in PRINTED and walk in (WALK, WALK.removesuffix("@1"))


def compare_with_thesis(outcomes: Sequence[Outcome], environments: Mapping[str, Environment]) -> Iterator[str]:
    """A section of the report; nothing if no mission is like those of the thesis."""
    ours = [one for one in outcomes if is_of_thesis(one.map, one.behaviour)]
    if not ours:
        return
    policies = distinct(ours, "method")
    teams = distinct(ours, "team")
    yield "<section><h2>Beside the thesis</h2><p>Share of the time in which a robot or the base sees the person. That "
    yield "hides broken chains, and is the measure of figures 72 to 75 of the thesis.</p><div class='wide'>"
    yield "<table><thead><tr><th>%</th><th>as printed</th>"
    for policy, team in product(policies, teams):
        yield f"<th>{escape(policy)}, {escape(team)}</th>"
    yield "</tr></thead><tbody>"
    for name, (number, printed) in PRINTED.items():
        if not (here := [one for one in ours if one.map == name]):
            continue
        yield f"<tr><th>{escape(name)} <small>figure {number}</small></th><td>{100.0 * printed:.0f}</td>"
        for policy, team in product(policies, teams):
            found = [one.visible for one in here if (one.method, one.team) == (policy, team)]
            yield f"<td>{100.0 * mean_of(found).value:.0f}</td>" if found else "<td>–</td>"
        yield "</tr>"
    yield "</tbody></table></div>"
    if POLICY in policies:
        yield f"<p class='note'>In the column {POLICY}, Sightline's own planners overrule that policy. For the method "
        yield f"of the thesis, run {POLICY}{ALONE}.</p>"

    shown = next(policy for policy in (POLICY + ALONE, POLICY, *policies) if policy in policies)
    for name, (number, _) in PRINTED.items():
        missions = [one for one in ours if (one.map, one.method) == (name, shown)]
        if missions and name in environments:
            yield from _figure(number, missions, environments[name])
    yield f"<p class='note'>Moments at which the links change. {PEERS} Solid lines: the deployment up to then. Dashed: "
    yield "the next one. Arrows: the robots' moves. Rings: their new positions.</p></section>"


def _figure(number: int, missions: Sequence[Outcome], environment: Environment) -> Iterator[str]:
    """Draw the mission with the most changes of links, or say why there is nothing to draw."""
    best = max(missions, key=lambda one: len(one.shifts))
    which = f"{best.map}, {best.method}"
    if not best.shifts:
        yield f"<h3>Figure {number} <small>{escape(which)}</small></h3><p>Nothing to draw: no link changed in "
        yield f"{counted(len(missions), 'mission')} of {best.duration_s:g} s. Try more seeds, or longer missions.</p>"
        return
    which += f", {counted(best.robots, 'robot')}, seed {best.seed}"
    yield f"<h3>Figure {number} <small>{escape(which)}</small></h3><div class='cards large'>"
    for shift in best.shifts:
        yield f"<article>{draw_shift(environment, shift)}<p>{shift.at_s:.0f} s</p></article>"
    yield "</div>"


def draw_shift(environment: Environment, shift: Shift) -> str:
    """The deployment before and after a change of links."""
    west, south, east, north = environment.bounds
    sheet = MapSheet(environment, [(west, south), (east, north)])
    after = shift.places | shift.goals

    # The margin keeps a base station in a corner from being cut off.
    box = f"{-RADIUS} {-RADIUS} {sheet.width + 2.0 * RADIUS:.0f} {sheet.height + 2.0 * RADIUS:.0f}"
    parts = [
        f'<svg viewBox="{box}" role="img" aria-label="A change of links">',
        '<defs><marker id="tip" viewBox="0 0 6 6" refX="6" refY="3" markerWidth="5" markerHeight="5" orient="auto">'
        '<path d="M0 0L6 3L0 6z" class="tip"/></marker></defs>',
        sheet.floor(environment),
        *(_link(sheet, after, link, "next") for link in shift.links),
        *(_link(sheet, shift.places, link, "now") for link in shift.before),
    ]

    for name, goal in shift.goals.items():
        x, y = sheet.point(goal)
        start = sheet.point(shift.places[name])
        parts.append(f'<circle class="goal" cx="{x:.1f}" cy="{y:.1f}" r="4"/>')
        if math.dist(start, (x, y)) > 2.0 * RADIUS:  # a shorter arrow would be a blot under the robot's disc
            parts.append(f'<path class="goes" marker-end="url(#tip)" d="{sheet.line([shift.places[name], goal])}"/>')

    parts += draw_peers(environment, sheet, shift.places)
    return "".join(parts) + "</svg>"


def _link(sheet: MapSheet, places: Mapping[str, tuple[float, float]], link: tuple[str, str], kind: str) -> str:
    return f'<path class="{kind}" d="{sheet.line([places[name] for name in link])}"/>'
