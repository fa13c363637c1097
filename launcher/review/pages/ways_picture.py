"""The map with the paths of all members, as SVG, and a legend that switches each path off without a script."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from html import escape
from itertools import cycle, product
from typing import TYPE_CHECKING, Final

import numpy as np

from agents.belief.team.self_report import silence_s
from agents.reporting.recording.margin_grades import GRADE_LABELS
from launcher.review.pages.label_layout import Box, LabelLayout
from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.moment_picture import RADIUS, draw_peer
from launcher.review.pages.page_style import HUES, PERSON_HUES
from launcher.review.pages.storey_sheet import sheets_of
from launcher.review.pages.strip import ticks_of
from launcher.review.trace.published_tracks import tracks_of
from launcher.wording import named_persons

if TYPE_CHECKING:
    from launcher.review.judging.breaks.believed_path import BelievedPath
    from launcher.review.judging.breaks.measured_links import MeasuredLinks
    from launcher.review.judging.figures.contact_breaks import Break
    from launcher.review.pages.found_map import FoundMap
    from launcher.review.trace.mission_trace import MissionTrace, Trail
    from planning.environment import Environment
    from protocol.messages import Point

LONG_SIDE: Final = 960
"""Length of the picture's longer side, in units of the picture."""

AROUND_M: Final = 6.0
"""Width of the strip of map that is shown around the paths. It shows where in the building the paths are."""

LEAST_PATH_RADIUS_M: Final = 0.5
"""The path of a member that has stayed within this distance of its start is not drawn."""


APART: Final = 24.0
"""Least distance between two time labels, in units of the picture."""


class WaysPicture:
    """Draws the paths of a mission.

    Args:
        trace: the mission's trace.
        environment: the mission's map.
        colours: the colour of each peer.
        links: the links as the peers measured them.
        paths: each person whom the team has located → their believed path.
        found: the team's last map, to be drawn as a whole instead of ``environment``.
    """

    def __init__(
        self,
        trace: MissionTrace,
        environment: Environment,
        colours: Mapping[str, str],
        links: MeasuredLinks,
        paths: Mapping[str, BelievedPath],
        found: FoundMap | None = None,
    ) -> None:
        self._found = found
        self._trace = trace
        self._environment = environment
        self._colours = colours
        self._trails = [trail for trail in trace.trails if len(trail.times_s)]
        self._persons = {trail.peer: trail for trail in self._trails if trail.role == "tracked_agent"}

        tracks = {name: tracks_of(trace, name) for name in trace.persons}
        self.tracks = {name: own[-1][1] for name, own in tracks.items() if own}
        """The last track of each person with steps."""
        self.believed = {
            name: path
            for name, path in paths.items()
            if name in self.tracks or trace.persons[name].is_probed or not trace.persons[name].is_known
        }
        """The believed paths that are drawn. If a person's true path is known, their believed path is drawn only if
        they have steps, or if their chain is probed."""
        self._graded = [
            one for name, path in self.believed.items() for one in path.list_graded(trace.for_person(name), links)
        ]
        self._routers = [trail for trail in trace.routers if len(trail.times_s)]

        ways = [
            *(trail.positions for trail in (*self._trails, *self._routers)),
            *(path.positions for path in self.believed.values()),
        ]
        west, south, east, north = environment.bounds
        places = np.concatenate(ways or [np.array([(west, south), (east, north)])])
        self._sheets: Sequence[MapSheet]
        if environment.building is not None:
            self._sheets = [*sheets_of(environment, places, LONG_SIDE, AROUND_M if ways and not found else math.inf)]
        elif found is None:
            self._sheets = [MapSheet(environment, places, LONG_SIDE, AROUND_M)]
        else:
            self._sheets = [MapSheet(environment, places, LONG_SIDE, math.inf, found.bounds(places))]

    def draw(self, breaks: Sequence[Break]) -> str:
        """Return the picture, or one for each storey. The agent's position at each break is marked with its number."""
        return "".join(sheet.heading() + self._draw(sheet, breaks) for sheet in self._sheets)

    def _draw(self, sheet: MapSheet, breaks: Sequence[Break]) -> str:
        parts = [
            self._found.draw(sheet) if self._found else sheet.floor(self._environment),
            sheet.stairs(),
            *(f'<path class="margin {grade}" d="{sheet.way(piece)}"/>' for grade, piece in self._graded),
            sheet.names(self._environment),
            *(f'<g class="of{place}">{self._way(sheet, trail)}</g>' for place, trail in enumerate(self._trails)),
        ]

        parts += (part for name in self.believed for part in self._belief(sheet, name))
        routers = (one for one in self._routers if sheet.has(one.positions[-1]))
        parts += [draw_peer(one.peer, sheet.point(one.positions[-1]), "router", "grey") for one in routers]

        broken = {number: cross for number, one in enumerate(breaks, 1) if (cross := self._locate(one)) is not None}
        marked = [*broken.values(), *(trail.positions[-1] for trail in (*self._trails, *self._routers))]
        marked += (path.positions[-1] for name, path in self.believed.items() if name not in self._persons)
        symbols = [Box(*sheet.point(place), RADIUS, RADIUS) for place in marked if sheet.has(place)]
        layout = LabelLayout(sheet.width, sheet.height, [*sheet.written(self._environment), *symbols])
        parts += [*_marks(sheet, broken, layout), *self._times(sheet, layout)]

        for place, trail in enumerate(self._trails):
            if not sheet.has(trail.positions[-1]):
                continue
            at = sheet.point(trail.positions[-1])
            gone = self._trace.duration_s - trail.times_s[-1] > silence_s(self._trace.control_hz)
            classes = ["agent"] if trail.peer in self._trace.persons else []
            if gone:
                classes.append("gone")
            kind = " ".join(classes)
            peer = draw_peer(trail.peer, at, kind, self._colours[trail.peer], self._trace.naming)
            parts.append(f'<g class="of{place}">{peer}</g>')
        return sheet.frame(parts, "ways", f"The map, with the paths of the robots and {self._trace.naming.the}")

    def key(self) -> str:
        """Return the legend: a checkbox that switches each path off, and the CSS rules that make it work."""
        boxes = "".join(
            f'<label style="--c:{self._colours[trail.peer]}"><input type="checkbox" checked id="of{place}">'
            f"{escape(self._trace.naming.call(trail.peer))}</label>"
            for place, trail in enumerate(self._trails)
        )
        rules = "".join(
            f".map:has(#of{place}:not(:checked)) .of{place}{{display:none}}" for place in range(len(self._trails))
        )
        used = {grade for grade, _ in self._graded}
        boxes += "".join(
            f'<span class="grade {grade}">{escape(label)}</span>'
            for grade, label in GRADE_LABELS.items()
            if grade in used
        )
        return f'<style>{rules}</style><div class="peers">{boxes}</div>'

    def _locate(self, one: Break) -> Point | None:
        """Return the person's believed position at a measured break, or else their true position, if it is known."""
        name = one.shown.agent
        at_s = one.shown.at_s
        believed = self.believed[name].position_at(at_s) if one.measured and name in self.believed else None
        return believed or (self._persons[name].position_at(at_s) if name in self._persons else None)

    def _belief(self, sheet: MapSheet, name: str) -> Iterator[str]:
        """Yield a person's believed path. The line has a gap wherever the track was lost, old or corrected."""
        path = self.believed[name]
        track = self.tracks.get(name)
        colour = self._colours[name]
        way = path.positions
        yield f'<path class="believed" style="--c:{colour}" d="{"".join(map(sheet.way, path.list_pieces()))}"/>'
        if track and sheet.has(way[-1]):
            yield f'<circle class="believed" style="--c:{colour}" {sheet.circle(way[-1], track.radius_m)}/>'
        if sheet.has(way[-1]) and not self._trace.persons[name].is_known:
            yield draw_peer(name, sheet.point(way[-1]), "agent gone", colour)

    def _way(self, sheet: MapSheet, trail: Trail) -> str:
        """Return the SVG of a member's start, and of the known pieces of the member's path."""
        if float(np.hypot(*(trail.positions - trail.positions[0]).T).max()) < LEAST_PATH_RADIUS_M:
            return ""
        gaps = np.flatnonzero(np.diff(trail.times_s) > silence_s(self._trace.control_hz)) + 1
        path = "".join(sheet.way(piece) for piece in np.split(trail.positions, gaps))
        x, y = sheet.point(trail.positions[0])
        kind = "trail agents" if trail.role == "tracked_agent" else "trail"
        stroke = f'style="stroke:{self._colours[trail.peer]}"'
        start = f'<circle class="start" {stroke} cx="{x:.1f}" cy="{y:.1f}" r="4"/>'
        shown_start = start if sheet.has(trail.positions[0]) else ""
        return f'<path class="{kind}" {stroke} d="{path}"/>{shown_start}'

    def _times(self, sheet: MapSheet, layout: LabelLayout) -> Iterator[str]:
        """Mark each person's position at the timeline's ticks: on the true path, or else on the believed one."""
        shown: list[tuple[float, float]] = []
        ways: dict[str, BelievedPath | Trail] = {**self.believed, **self._persons}
        for (name, way), at_s in product(ways.items(), ticks_of(self._trace.duration_s)[1:]):
            if (place := way.position_at(at_s)) is None or not sheet.has(place):
                continue
            x, y = sheet.point(place)
            if way.times_s[0] <= at_s <= way.times_s[-1] and all(math.dist((x, y), one) > APART for one in shown):
                shown.append((x, y))
                yield f'<circle class="time" style="--c:{self._colours[name]}" cx="{x:.1f}" cy="{y:.1f}" r="3"/>'
                yield _label(layout, f"{at_s} s", "time", 12.0, Box(x, y, 3.0, 3.0))


def _marks(sheet: MapSheet, broken: Mapping[int, Point], layout: LabelLayout) -> Iterator[str]:
    """Yield a cross and the number at the position of each break."""
    for number, place in broken.items():
        if sheet.has(place):
            x, y = sheet.point(place)
            yield f'<a href="#break{number}"><path class="cross" d="M{x - 5:.1f} {y - 5:.1f}l10 10m0-10l-10 10"/>'
            yield _label(layout, str(number), "number", 15.0, Box(x, y, RADIUS, RADIUS)) + "</a>"


def _label(layout: LabelLayout, text: str, kind: str, letter: float, symbol: Box) -> str:
    """Return a text near its symbol, if there is room. ``letter`` is the font size of its CSS class ``kind``."""
    if (at := layout.place(text, letter, symbol)) is None:
        return ""
    style = "text-anchor:middle;dominant-baseline:auto"
    leader = f'<path class="aside" d="{at.leader}"/>' if at.leader else ""
    return f'{leader}<text class="{kind}" x="{at.x:.1f}" y="{at.y:.1f}" style="{style}">{text}</text>'


def colours_of(trace: MissionTrace) -> dict[str, str]:
    """Return a CSS colour for each peer and router. Robots cycle through a palette, and so do a crew's persons."""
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
