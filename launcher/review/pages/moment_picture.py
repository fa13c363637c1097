"""A picture of the moment at which a chain broke, as SVG: the map, and where everybody was."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Mapping, Sequence
from html import escape
from typing import Final

import numpy as np

from agents.core.naming import PERSONS, Naming
from launcher.review.judging.breaks.chain_breaks import ways_from
from launcher.review.judging.broken_moment import SHOWN_S, BrokenMoment
from launcher.review.pages.found_map import FoundMap
from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.storey_sheet import sheets_of
from launcher.wording import is_named
from planning.environment import Environment
from protocol.messages import Point

RADIUS: Final = 7.5
"""Radius of a member's disc, in units of a picture."""

LETTER: Final = 10.0
"""Height of the names of rooms and stairs, in units of a picture."""

ASIDE: Final = "Numbers: robots. A disc that would hide another is moved aside."

PEERS: Final = f"B: base station. A: the person. {ASIDE}"
"""The legend for :func:`draw_peers`."""

STOREY_KEY: Final = "A dotted ring is above or below somebody on another storey, to whom a link leads."
"""The sentence that is added to the legend in a building."""


def explain_moment(naming: Naming = PERSONS, *, is_crew: bool = False) -> str:
    """Return the legend for :func:`draw_moment`."""
    agents, whose = (f"Squares: {naming.noun}s", f"that {naming.noun}") if is_crew else (f"A: {naming.the}", naming.the)
    return (
        f"B: base station. {agents}. {ASIDE} "
        "Pale: down. Dashed red: the link that broke. Amber: links that still led to its ends. "
        f"Solid red: {whose}'s path {SHOWN_S:g} s before and after."
    )


def draw_moment(
    environment: Environment,
    moment: BrokenMoment,
    link: tuple[str, str] | None,
    colours: Mapping[str, str] | None = None,
    found: FoundMap | None = None,
    naming: Naming = PERSONS,
) -> str:
    """Draw the broken link, the members that were joined to either end, and the person's path around that moment.

    In a building there is one picture for each storey on which the person or an end of the link is.

    Args:
        environment: the map.
        moment: the positions and links when the chain broke.
        link: the two ends of the broken link; None if they are unknown.
        colours: the colour of each peer, on a page that gives each peer its own colour.
        found: the team's map at that moment, to be drawn instead of ``environment``.
        naming: the words for the mission's agents.
    """
    places = moment.places
    shown = np.array([*places.values(), *moment.way])
    if environment.building is None:
        sheet = MapSheet(environment, shown, bounds=found.bounds(shown) if found else None)
        return _draw_sheet(environment, sheet, moment, link, colours, found, naming)
    concerned = [places[name] for name in (*(link or ()), moment.persons[0]) if name in places] or [*places.values()]
    return "".join(
        one.heading() + _draw_sheet(environment, one, moment, link, colours, found, naming)
        for one in sheets_of(environment, shown)
        if any(map(one.has, concerned))
    )


def _draw_sheet(
    environment: Environment,
    sheet: MapSheet,
    moment: BrokenMoment,
    link: tuple[str, str] | None,
    colours: Mapping[str, str] | None,
    found: FoundMap | None,
    naming: Naming,
) -> str:
    places = moment.places
    own = {name: place for name, place in places.items() if sheet.has(place)}
    links = [("sight", ends) for ends in _sights(environment, moment, link or ("base",))]
    links += [("broken", link)] if link and set(link) <= places.keys() else []
    links = [(kind, ends) for kind, ends in links if own.keys() & ends]
    parts = [
        found.draw(sheet) if found else sheet.floor(environment),
        sheet.stairs(LETTER),
        sheet.names(environment, LETTER),
        *(f'<path class="{kind}" d="{sheet.line([places[name] for name in ends])}"/>' for kind, ends in links),
    ]
    parts.append(f'<path class="way" d="{sheet.way(np.array(moment.way))}"/>')
    beyond = {name for _, ends in links for name in ends} - own.keys()
    parts += [draw_peer(name, sheet.point(places[name]), "beyond", naming=naming) for name in sorted(beyond)]
    parts += draw_peers(environment, sheet, own, moment.gone, colours, moment.persons, naming)
    return sheet.frame(parts, "moment", "When the chain broke", LETTER)


def _sights(environment: Environment, moment: BrokenMoment, link: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield the fewest links that connect each end of ``link`` to all members that were joined to that end."""
    names = [name for name in moment.places if name not in moment.gone]
    places = [moment.places[name] for name in names]
    drawn = set()
    if moment.links is None:
        sees = environment.visibility_matrix(places)
    else:
        sees = np.array(
            [[(one, other) in moment.links or (other, one) in moment.links for other in names] for one in names]
        )
    for end in link:
        if end in names:
            drawn |= {way[-2:] for way in ways_from(names.index(end), sees).values() if len(way) > 1}
    yield from ((names[one], names[other]) for one, other in sorted(drawn))


def draw_peers(
    environment: Environment,
    sheet: MapSheet,
    places: Mapping[str, Point],
    gone: Collection[str] = (),
    colours: Mapping[str, str] | None = None,
    persons: Collection[str] = ("agent",),
    naming: Naming = PERSONS,
) -> list[str]:
    """Draw all members so that no disc covers another. A disc that is moved aside has a line to its position."""
    taken: list[Point] = []
    lines = []
    discs = []
    for name in sorted(places, key=lambda name: (name != "base", name not in persons)):
        x, y = sheet.point(places[name])
        at = _make_room(places[name], taken, sheet, environment)
        taken.append(at)
        if at != (x, y):
            lines.append(f'<path class="aside" d="M{x:.1f} {y:.1f}L{at[0]:.1f} {at[1]:.1f}"/>')
        kind = "base" if name == "base" else "agent" if name in persons else "robot"
        if name in gone:
            kind += " gone"
        discs.append(draw_peer(name, at, kind, (colours or {}).get(name, ""), naming))
    return lines + discs


def _make_room(place: Point, taken: Sequence[Point], sheet: MapSheet, environment: Environment) -> Point:
    """Return the nearest point of the picture at which a disc covers no other disc.

    Only points in sight of ``place`` are considered.
    """
    wish = sheet.point(place)
    turns = np.exp(2j * np.pi * np.arange(16) / 16)
    for step in (0j, *np.outer(np.arange(1, 25) * RADIUS / 2, turns).ravel().tolist()):
        x, y = wish[0] + step.real, wish[1] + step.imag
        if any(math.dist((x, y), other) < 2.0 * RADIUS for other in taken):
            continue
        is_shown = 0.0 <= x <= sheet.width and 0.0 <= y <= sheet.height
        there = environment.space.project(sheet.place((x, y)), place)
        if not step or (is_shown and environment.line_of_sight(place, there)):
            return x, y
    return wish


def draw_peer(name: str, at: Sequence[float], kind: str, colour: str = "", naming: Naming = PERSONS) -> str:
    """Draw a member as a disc with the number, or the first letter, of its name. A person of a crew is a square.

    Args:
        name: the peer's name.
        at: the disc's centre, in units of the picture.
        kind: the disc's CSS classes.
        colour: a fill colour that replaces the one from the CSS classes.
        naming: the words for the mission's agents.
    """
    text = "".join(sign for sign in name if sign.isdigit())[-2:] or name[0].upper()
    fill = f' style="fill:{colour}"' if colour else ""
    shape = f'<circle class="{kind}"{fill} cx="{at[0]:.1f}" cy="{at[1]:.1f}" r="{RADIUS}"/>'
    if "agent" in kind.split() and is_named(name):
        corner = f'x="{at[0] - RADIUS:.1f}" y="{at[1] - RADIUS:.1f}"'
        side = 2.0 * RADIUS
        shape = f'<rect class="{kind}"{fill} {corner} width="{side:g}" height="{side:g}" rx="2"/>'
    return (
        f'<g class="peer"><title>{escape(naming.call(name))}</title>{shape}'
        f'<text x="{at[0]:.1f}" y="{at[1]:.1f}" text-anchor="middle">{escape(text)}</text></g>'
    )
