"""The map with the ways that everybody went, as SVG, and a key in which each can be switched off without a script."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from html import escape
from itertools import cycle, groupby, product
from typing import TYPE_CHECKING, Final

import numpy as np

from agents.team.self_report import silence_s
from launcher.review.pages.label_layout import Box, LabelLayout
from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.moment_picture import RADIUS, draw_peer
from launcher.review.pages.page_style import HUES, PERSON_HUES
from launcher.review.pages.storey_sheet import sheets_of
from launcher.review.pages.timeline import estimates_of_one, ticks_of
from launcher.review.trace.published_tracks import tracks_of
from launcher.wording import named_persons

if TYPE_CHECKING:
    from launcher.review.judging.chain_breaks import ChainBreak
    from launcher.review.pages.found_map import FoundMap
    from launcher.review.trace.mission_trace import MissionTrace, Trail
    from planning.environment import Environment

LONG_SIDE: Final = 960
"""Of the picture, in units of its own."""

AROUND_M: Final = 6.0
"""So much of the map is shown around the ways, to tell where in the building they are."""

STROLL_M: Final = 0.5
"""Who has not left a circle of this radius, has no way worth drawing."""


APART: Final = 24.0
"""Between two times that are written, in units of the picture."""


class WaysPicture:
    """Draws the ways of a mission.

    Args:
        trace: of the mission.
        environment: its map.
        colours: of the peers.
        found: the team's last map, to be drawn as a whole instead of ``environment``.
    """

    def __init__(
        self, trace: MissionTrace, environment: Environment, colours: Mapping[str, str], found: FoundMap | None = None
    ) -> None:
        self._found = found
        self._trace, self._environment, self._colours = trace, environment, colours
        self._trails = [trail for trail in trace.trails if len(trail.times_s)]
        self._persons = {trail.peer: trail for trail in self._trails if trail.role == "tracked_agent"}
        views = (trace.for_person(name) for name in trace.persons)
        self._believed = {
            view.first_person: np.array([one.center for _, one in estimates_of_one(view)])
            for view in views
            if not view.are_persons_known and view.estimates
        }
        """Where the team took each person to be whose position nobody knew, or who had steps."""
        tracks = {name: [one for _, one in tracks_of(trace, name)] for name in trace.persons}
        self.tracks = {name: own for name, own in tracks.items() if own}
        """Those of each person with steps, by time."""
        self._believed |= {name: np.array([one.position for one in own]) for name, own in self.tracks.items()}
        self._routers = [trail for trail in trace.routers if len(trail.times_s)]
        ways = [*(trail.positions for trail in (*self._trails, *self._routers)), *self._believed.values()]
        west, south, east, north = environment.bounds
        places = np.concatenate(ways or [np.array([(west, south), (east, north)])])
        self._sheets: Sequence[MapSheet]
        if environment.building is not None:
            self._sheets = [*sheets_of(environment, places, LONG_SIDE, AROUND_M if ways and not found else math.inf)]
        elif found is None:
            self._sheets = [MapSheet(environment, places, LONG_SIDE, AROUND_M)]
        else:
            self._sheets = [MapSheet(environment, places, LONG_SIDE, math.inf, found.bounds(places))]

    def draw(self, breaks: tuple[ChainBreak, ...]) -> str:
        """The picture, or one for each storey; where the agent was at each break is marked with its number."""
        return "".join(sheet.heading() + self._draw(sheet, breaks) for sheet in self._sheets)

    def _draw(self, sheet: MapSheet, breaks: tuple[ChainBreak, ...]) -> str:
        parts = [
            f'<svg class="ways" viewBox="0 0 {sheet.width:.0f} {sheet.height:.0f}" role="img" '
            f'aria-label="The map, with the paths of the robots and {self._trace.naming.the}">',
            self._found.draw(sheet) if self._found else sheet.floor(self._environment),
            sheet.stairs(),
            sheet.names(self._environment),
            *(f'<g class="of{place}">{self._way(sheet, trail)}</g>' for place, trail in enumerate(self._trails)),
        ]
        parts += (part for name in self._believed for part in self._belief(sheet, name))
        routers = (one for one in self._routers if sheet.has(one.positions[-1]))
        parts += [draw_peer(one.peer, sheet.point(one.positions[-1]), "router", "grey") for one in routers]
        broken = [self._persons[one.agent].position_at(one.at_s) for one in breaks]
        marked = [*broken, *(trail.positions[-1] for trail in (*self._trails, *self._routers))]
        symbols = [Box(*sheet.point(place), RADIUS, RADIUS) for place in marked if sheet.has(place)]
        layout = LabelLayout(sheet.width, sheet.height, [*sheet.written(self._environment), *symbols])
        parts += [*self._marks(sheet, breaks, layout), *self._times(sheet, layout)]
        for place, trail in enumerate(self._trails):
            if not sheet.has(trail.positions[-1]):
                continue
            at = sheet.point(trail.positions[-1])
            gone = self._trace.duration_s - trail.times_s[-1] > silence_s(self._trace.control_hz)
            kind = " ".join(["agent"] * (trail.peer in self._trace.persons) + ["gone"] * bool(gone))
            peer = draw_peer(trail.peer, at, kind, self._colours[trail.peer], self._trace.naming)
            parts.append(f'<g class="of{place}">{peer}</g>')
        return "".join(parts) + "</svg>"

    def key(self) -> str:
        """A box for each way, to switch it off, and the rules of style that do so."""
        boxes = "".join(
            f'<label style="--c:{self._colours[trail.peer]}"><input type="checkbox" checked id="of{place}">'
            f"{escape(self._trace.naming.call(trail.peer))}</label>"
            for place, trail in enumerate(self._trails)
        )
        rules = "".join(
            f".map:has(#of{place}:not(:checked)) .of{place}{{display:none}}" for place in range(len(self._trails))
        )
        return f'<style>{rules}</style><div class="peers">{boxes}</div>'

    def _belief(self, sheet: MapSheet, name: str) -> Iterator[str]:
        """Where the team took a person to be. The line of a track has a gap wherever that was lost."""
        way, tracks, colour = self._believed[name], self.tracks.get(name), self._colours[name]
        pieces = [way]
        if tracks:
            spells = groupby(tracks, lambda track: track.is_lost)
            pieces = [np.array([one.position for one in spell]) for is_lost, spell in spells if not is_lost]
        yield f'<path class="believed" style="--c:{colour}" d="{"".join(map(sheet.way, pieces))}"/>'
        if tracks and sheet.has(way[-1]):
            yield f'<circle class="believed" style="--c:{colour}" {sheet.circle(way[-1], tracks[-1].radius_m)}/>'
        if sheet.has(way[-1]) and not self._trace.persons[name].is_known:
            yield draw_peer(name, sheet.point(way[-1]), "agent gone", colour)

    def _way(self, sheet: MapSheet, trail: Trail) -> str:
        """The way in pieces, as far as it is known, and where it began."""
        if float(np.hypot(*(trail.positions - trail.positions[0]).T).max()) < STROLL_M:
            return ""
        gaps = np.flatnonzero(np.diff(trail.times_s) > silence_s(self._trace.control_hz)) + 1
        path = "".join(sheet.way(piece) for piece in np.split(trail.positions, gaps))
        x, y = sheet.point(trail.positions[0])
        kind = "trail agents" if trail.role == "tracked_agent" else "trail"
        stroke = f'style="stroke:{self._colours[trail.peer]}"'
        start = f'<circle class="start" {stroke} cx="{x:.1f}" cy="{y:.1f}" r="4"/>'
        return f'<path class="{kind}" {stroke} d="{path}"/>{start * sheet.has(trail.positions[0])}'

    def _times(self, sheet: MapSheet, layout: LabelLayout) -> Iterator[str]:
        """When each person was where, at the ticks of the strip."""
        shown: list[tuple[float, float]] = []
        for agent, at_s in product(self._persons.values(), ticks_of(self._trace.duration_s)[1:]):
            if not sheet.has(place := agent.position_at(at_s)):
                continue
            x, y = sheet.point(place)
            if agent.times_s[0] <= at_s <= agent.times_s[-1] and all(math.dist((x, y), one) > APART for one in shown):
                shown.append((x, y))
                yield f'<circle class="time" style="--c:{self._colours[agent.peer]}" cx="{x:.1f}" cy="{y:.1f}" r="3"/>'
                yield _label(layout, f"{at_s} s", "time", 12.0, Box(x, y, 3.0, 3.0))

    def _marks(self, sheet: MapSheet, breaks: tuple[ChainBreak, ...], layout: LabelLayout) -> Iterator[str]:
        """Where the person was whose chain broke."""
        for number, one in enumerate(breaks, 1):
            if not sheet.has(place := self._persons[one.agent].position_at(one.at_s)):
                continue
            x, y = sheet.point(place)
            yield f'<a href="#break{number}"><path class="cross" d="M{x - 5:.1f} {y - 5:.1f}l10 10m0-10l-10 10"/>'
            yield _label(layout, str(number), "number", 15.0, Box(x, y, RADIUS, RADIUS)) + "</a>"


def _label(layout: LabelLayout, text: str, kind: str, letter: float, symbol: Box) -> str:
    """A text near its symbol, if there is room. ``letter`` is the font size that the style gives to its kind."""
    if (at := layout.place(text, letter, symbol)) is None:
        return ""
    style = "text-anchor:middle;dominant-baseline:auto"
    leader = f'<path class="aside" d="{at.leader}"/>' if at.leader else ""
    return f'{leader}<text class="{kind}" x="{at.x:.1f}" y="{at.y:.1f}" style="{style}">{text}</text>'


def colours_of(trace: MissionTrace) -> dict[str, str]:
    """A colour of the style for each peer and router: robots take turns, and so do the persons of a crew."""
    colours = {}
    robots = 0
    for trail in trace.trails:
        if trail.role == "robot":
            colours[trail.peer] = HUES[robots % len(HUES)]
            robots += 1
        else:
            colours[trail.peer] = "var(--ink)" if trail.role == "base_station" else "var(--agent)"
    colours |= dict(zip(named_persons(trace.persons), cycle(PERSON_HUES)))
    return colours | {router.peer: "var(--soft)" for router in trace.routers}
