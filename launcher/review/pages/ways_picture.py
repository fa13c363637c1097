"""The map with the paths of all members, and their colours."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from itertools import cycle, product
from typing import TYPE_CHECKING, Final, NamedTuple

import numpy as np

from agents.belief.team.self_report import silence_s
from agents.reporting.recording.margin_grades import GRADE_LABELS
from launcher.review.pages.label_layout import Box, LabelLayout, Placed
from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.moment_picture import RADIUS
from launcher.review.pages.storey_sheet import sheets_of
from launcher.review.pages.strip import ticks_of
from launcher.review.pages.zone_picture import ZonePicture
from launcher.review.trace.published_tracks import tracks_of
from launcher.wording import named_persons

if TYPE_CHECKING:
    from launcher.review.judging.breaks.believed_path import BelievedPath
    from launcher.review.judging.breaks.measured_links import MeasuredLinks
    from launcher.review.judging.figures.contact_breaks import Break
    from launcher.review.pages.found_map import FoundMap
    from launcher.review.trace.mission_trace import MissionTrace, Trail
    from planning.arrays import Floats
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

HUES: Final = tuple(f"var(--hue{number})" for number in range(6))
"""The colours of the pages' style, which colour-blind readers can also tell apart."""

PERSON_HUES: Final = ("var(--agent)", *(f"var(--person{number})" for number in range(1, 8)))
"""The colours of a crew's persons, in their order."""


class Mark(NamedTuple):
    """A point on a person's path with its text. ``label`` is where the text stands; None if there is no room."""

    x: float
    y: float
    text: str
    label: Placed | None
    person: str


class WaysPicture:
    """Lays out the paths of a mission.

    Args:
        trace: the mission's trace.
        environment: the mission's map.
        breaks: the breaks that the page numbers.
        links: the links as the peers measured them.
        paths: each person whom the team has located → their believed path.
        found: the team's last map, to be drawn as a whole instead of ``environment``.
    """

    def __init__(
        self,
        trace: MissionTrace,
        environment: Environment,
        breaks: Sequence[Break],
        links: MeasuredLinks,
        paths: Mapping[str, BelievedPath],
        found: FoundMap | None = None,
    ) -> None:
        self.found = found
        self._trace = trace
        self._environment = environment
        self._breaks = breaks
        self.trails = [trail for trail in trace.trails if len(trail.times_s)]
        self._persons = {trail.peer: trail for trail in self.trails if trail.role == "tracked_agent"}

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
        self.graded = [
            one for name, path in self.believed.items() for one in path.list_graded(trace.for_person(name), links)
        ]
        used = {grade for grade, _ in self.graded}
        self.grades = {grade: label for grade, label in GRADE_LABELS.items() if grade in used}
        self.routers = [trail for trail in trace.routers if len(trail.times_s)]

        ways = [
            *(trail.positions for trail in (*self.trails, *self.routers)),
            *(path.positions for path in self.believed.values()),
        ]
        west, south, east, north = environment.bounds
        places = np.concatenate(ways or [np.array([(west, south), (east, north)])])
        around_m = AROUND_M if ways and not found else math.inf
        self.sheets = sheets_of(environment, places, LONG_SIDE, around_m, found.bounds(places) if found else None)

    def split(self, trail: Trail) -> list[Floats]:
        """Return the known pieces of a member's path, each (n, 2) metres; none if the member stayed at its start."""
        if float(np.hypot(*(trail.positions - trail.positions[0]).T).max()) < LEAST_PATH_RADIUS_M:
            return []
        gaps = np.flatnonzero(np.diff(trail.times_s) > silence_s(self._trace.control_hz)) + 1
        return np.split(trail.positions, gaps)

    def kind_of(self, trail: Trail) -> str:
        """Return the CSS classes of the disc at a member's last position."""
        classes = ["agent"] if trail.peer in self._trace.persons else []
        if self._trace.duration_s - trail.times_s[-1] > silence_s(self._trace.control_hz):
            classes.append("gone")
        return " ".join(classes)

    def mark(self, sheet: MapSheet) -> tuple[list[Mark], list[Mark]]:
        """Mark where a person was at each break, with its number, and at each tick of the timeline."""
        located = ((number, one, self._locate(one)) for number, one in enumerate(self._breaks, 1))
        broken = [(number, one, place) for number, one, place in located if place is not None and sheet.has(place)]
        marked = [place for *_, place in broken] + [trail.positions[-1] for trail in (*self.trails, *self.routers)]
        marked += (path.positions[-1] for name, path in self.believed.items() if name not in self._persons)
        symbols = [Box(*sheet.point(place), RADIUS, RADIUS) for place in marked if sheet.has(place)]
        written = ZonePicture(sheet, self._environment, self._trace.zones).written
        layout = LabelLayout(sheet.width, sheet.height, [*written, *symbols])

        crosses = []
        for number, one, place in broken:
            x, y = sheet.point(place)
            label = layout.place(str(number), 15.0, Box(x, y, RADIUS, RADIUS))
            crosses.append(Mark(x, y, str(number), label, one.shown.agent))
        return crosses, self._times(sheet, layout)

    def _locate(self, one: Break) -> Point | None:
        """Return the person's believed position at a measured break, or else their true position, if it is known."""
        name = one.shown.agent
        at_s = one.shown.at_s
        believed = self.believed[name].position_at(at_s) if one.measured and name in self.believed else None
        return believed or (self._persons[name].position_at(at_s) if name in self._persons else None)

    def _times(self, sheet: MapSheet, layout: LabelLayout) -> list[Mark]:
        """Mark each person's position at the timeline's ticks: on the true path, or else on the believed one."""
        marks: list[Mark] = []
        ways: dict[str, BelievedPath | Trail] = {**self.believed, **self._persons}
        for (name, way), at_s in product(ways.items(), ticks_of(self._trace.duration_s)[1:]):
            if (place := way.position_at(at_s)) is None or not sheet.has(place):
                continue
            x, y = sheet.point(place)
            is_apart = all(math.dist((x, y), (mark.x, mark.y)) > APART for mark in marks)
            if way.times_s[0] <= at_s <= way.times_s[-1] and is_apart:
                text = f"{at_s} s"
                marks.append(Mark(x, y, text, layout.place(text, 12.0, Box(x, y, 3.0, 3.0)), name))
        return marks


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
