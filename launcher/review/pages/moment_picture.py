"""A picture of the moment at which a chain broke: the map, and where everybody was."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

import numpy as np

from launcher.review.judging.breaks.chain_breaks import ways_from
from launcher.review.judging.broken_moment import BrokenMoment
from launcher.review.pages.found_map import FoundMap
from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.storey_sheet import sheets_of
from planning.environment import Environment
from protocol.messages import Point

RADIUS: Final = 7.5
"""Radius of a member's disc, in units of a picture."""


class Disc(NamedTuple):
    """A member in a picture. ``kind`` has its CSS classes."""

    name: str
    point: Point
    kind: str
    leader: str = ""
    """The SVG path from the member's position to a disc that was moved aside."""


class MomentPicture(NamedTuple):
    """What one sheet shows of a moment. Each SVG path comes with its CSS class."""

    sheet: MapSheet
    paths: list[tuple[str, str]]
    discs: list[Disc]


def picture_moment(
    environment: Environment, moment: BrokenMoment, link: tuple[str, str] | None, found: FoundMap | None = None
) -> list[MomentPicture]:
    """Lay out the broken link, the members that were joined to either end, and the person's path around that moment.

    In a building there is one picture for each storey on which the person or an end of the link is.

    Args:
        environment: the map.
        moment: the positions and links when the chain broke.
        link: the two ends of the broken link; None if they are unknown.
        found: the team's map at that moment, to be drawn instead of ``environment``.
    """
    places = moment.places
    shown = np.array([*places.values(), *moment.way])
    concerned = [places[name] for name in (*(link or ()), moment.persons[0]) if name in places] or [*places.values()]
    sheets = sheets_of(environment, shown, bounds=found.bounds(shown) if found else None)
    return [_lay_out(environment, sheet, moment, link) for sheet in sheets if any(map(sheet.has, concerned))]


def _lay_out(
    environment: Environment, sheet: MapSheet, moment: BrokenMoment, link: tuple[str, str] | None
) -> MomentPicture:
    places = moment.places
    own = {name: place for name, place in places.items() if sheet.has(place)}
    links = [("sight", ends) for ends in _sights(environment, moment, link or ("base",))]
    links += [("broken", link)] if link and set(link) <= places.keys() else []
    links = [(kind, ends) for kind, ends in links if own.keys() & ends]
    paths = [(kind, sheet.line([places[name] for name in ends])) for kind, ends in links]
    paths.append(("way", sheet.way(np.array(moment.way))))

    beyond = {name for _, ends in links for name in ends} - own.keys()
    discs = [Disc(name, sheet.point(places[name]), "beyond") for name in sorted(beyond)]
    return MomentPicture(sheet, paths, discs + place_discs(environment, sheet, own, moment.gone, moment.persons))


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


def place_discs(
    environment: Environment,
    sheet: MapSheet,
    places: Mapping[str, Point],
    gone: Collection[str] = (),
    persons: Collection[str] = ("agent",),
) -> list[Disc]:
    """Place the discs of all members so that none covers another."""
    discs: list[Disc] = []
    for name in sorted(places, key=lambda name: (name != "base", name not in persons)):
        x, y = sheet.point(places[name])
        at = _make_room(places[name], [disc.point for disc in discs], sheet, environment)
        leader = "" if at == (x, y) else f"M{x:.1f} {y:.1f}L{at[0]:.1f} {at[1]:.1f}"
        kind = "base" if name == "base" else "agent" if name in persons else "robot"
        discs.append(Disc(name, at, f"{kind} gone" if name in gone else kind, leader))
    return discs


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
