"""Draws a floor as Sightline has read it, as SVG over the original plan, with room names and a scale bar.

A building gets a picture for each storey.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from html import escape
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from shapely.ops import substring

from launcher.describe.starter.map_origin import assumptions_of
from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.moment_picture import draw_peer
from launcher.wording import counted, text_of_size
from planning.environment.plan_doubts import describe_doubts
from planning.map_files.text_file import COMPARE_WITH_PLAN
from planning.space import Space

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario
    from planning.arrays import Floats
    from planning.building import Building
    from planning.environment import Environment
    from protocol.messages import Point

FLOOR_STYLE: Final = """
.whole { background: var(--solid); border: 1px solid var(--line); border-radius: 6px; max-height: 85vh }
.whole .peer text { font-size: 10px; font-weight: 700; fill: var(--on) }
.whole .doubt path { fill: #e8710a; fill-opacity: .3; fill-rule: evenodd; stroke: #e8710a; stroke-width: 1.5 }
.whole .doubt text { fill: #e8710a; font-size: 13px; font-weight: 700 }
.whole .bar { stroke: var(--ink); stroke-width: 2; fill: none }
.whole .flight { fill: var(--sheet); fill-opacity: .7; stroke: var(--ink); stroke-width: 1 }
.storey { margin: 14px 0 6px }
"""

_TREAD_M: Final = 0.3

_BELOW: Final = 26
"""Height of the strip for the scale bar, in units of the picture."""


class FloorPicture:
    """Draws a floor.

    Args:
        environment: the floor.
        long_side: the length of the picture's longer side, in its units.
    """

    def __init__(self, environment: Environment, long_side: float = 960.0) -> None:
        self._environment = environment
        corners = np.reshape(environment.bounds, (2, 2))
        # The plan around the floor shows whether a part of the building was left out.
        plan = None if environment.plan is None else environment.plan.bounds
        self.sheet = MapSheet(environment, corners, long_side, math.inf, plan)

    def draw(self, title: str, peers: Mapping[str, Point], marks: str = "") -> str:
        """Return the picture, with ``base`` and the persons. ``marks`` is further SVG, in the sheet's units."""
        sheet = self.sheet
        floor = self._environment
        discs = (draw_peer(name, sheet.point(at), "base" if name == "base" else "agent") for name, at in peers.items())
        parts = sheet.plan(floor), sheet.floor(floor), sheet.names(floor), self._doubts(), marks, *discs, self._bar()
        return sheet.frame(parts, "whole", title, below=_BELOW)

    def _doubts(self) -> str:
        """Draw the outline of each doubt, labelled with a question mark and the doubt's number."""
        marks = []
        for number, doubt in enumerate(self._environment.doubts, 1):
            rings = shapely.get_rings(shapely.get_parts(doubt.shape))
            x, y = self.sheet.point(doubt.position)
            marks.append(
                f'<g class="doubt"><path d="{"".join(self.sheet.line(list(ring.coords)) for ring in rings)}"/>'
                f'<text x="{x + 4:.1f}" y="{y - 4:.1f}">?{number}</text></g>'
            )
        return "".join(marks)

    def _bar(self) -> str:
        """Draw a scale bar of a round length, which reveals a wrong scale at once."""
        sheet = self.sheet
        unit_m = sheet.place((1.0, 0.0))[0] - sheet.place((0.0, 0.0))[0]
        most_m = 0.25 * sheet.width * unit_m
        decade_m = 10.0 ** math.floor(math.log10(most_m))
        length_m = max(step * decade_m for step in (1, 2, 5) if step == 1 or step * decade_m <= most_m)
        y = sheet.height + 0.5 * _BELOW
        length = length_m / unit_m
        return (
            f'<path class="bar" d="M10 {y - 4:.1f}v4h{length:.1f}v-4"/>'
            f'<text x="{length + 16:.1f}" y="{y + 3:.1f}">{length_m:g} m</text>'
        )


@dataclass(frozen=True)
class FloorPart:
    """The part of a map that one picture shows: a single floor, or a storey of a building."""

    sheet: MapSheet
    building: Building | None = None
    storey: int = 0

    @property
    def name(self) -> str:
        """The name of the storey; empty for a single floor."""
        return "" if self.building is None else self.building.storeys[self.storey].name

    def own(self, positions: Sequence[Point] | Floats, *, whole_flights: bool = False) -> list[Point]:
        """Select the positions (n, 2) that the picture shows.

        Return them in the frame of the picture's sheet, in metres.

        A position on a flight of stairs is shown on the nearer storey. With ``whole_flights``, it is shown on both
        storeys.
        """
        points = [(x, y) for x, y in np.reshape(positions, (-1, 2)).tolist()]
        building = self.building
        if building is None:
            return points
        return [
            building.in_frame(point)
            for point in points
            if building.storey_of(point) == self.storey
            or Space.of(building).are_on_storey(point, self.storey, with_stairs=whole_flights)
        ]


def draw_floor(
    floor: Environment,
    title: str,
    peers: Mapping[str, Point],
    mark: Callable[[FloorPart], str] = lambda _: "",
    long_side: float = 960.0,
) -> str:
    """Draw a floor. A building gets a named picture for each storey, the highest storey first.

    Args:
        floor: the floor as it was read.
        title: the picture's text for screen readers.
        peers: the positions of ``base`` and of the persons.
        mark: gives further SVG for a picture, in the units of its sheet.
        long_side: the length of each picture's longer side, in its units.
    """
    if (building := floor.building) is None:
        picture = FloorPicture(floor, long_side)
        return picture.draw(title, peers, mark(FloorPart(picture.sheet)))
    parts = []
    for number, storey in sorted(enumerate(building.storeys), key=lambda entry: -entry[1].elevation_m):
        picture = FloorPicture(floor.drawn[number], long_side)
        part = FloorPart(picture.sheet, building, number)
        own = {name: at for name, position in peers.items() for at in part.own([position])}
        parts.append(f'<h3 class="storey">{escape(storey.name)} <small>at {storey.elevation_m:g} m</small></h3>')
        marks = _draw_joints(picture.sheet, building, number) + mark(part)
        parts.append(picture.draw(f"{title}: {storey.name}", own, marks))
    return "".join(parts)


def _draw_joints(sheet: MapSheet, building: Building, storey: int) -> str:
    """The flights of a storey with their steps, and its lifts."""
    marks = []
    for layer in (gate.flight for gate in building.gates_of[storey]):
        flight = building.flights[layer - len(building.storeys)]
        line = shapely.LineString(flight.path)
        cuts = (substring(line, at_m, at_m + _TREAD_M) for at_m in np.arange(0.0, line.length - 0.01, _TREAD_M))
        steps = "".join(sheet.outline(cut.buffer(0.5 * flight.width_m, cap_style="flat")) for cut in cuts)
        marks.append(f'<path class="flight" d="{steps}"><title>{escape(building.name_layer(layer))}</title></path>')
    cabins = (sheet.line(lift.outline) for lift in building.lifts if storey in lift.storeys)
    marks += [f'<path class="flight" d="{cabin}Z"><title>lift</title></path>' for cabin in cabins]
    return "".join(marks)


def describe_floor(environment: Environment) -> list[str]:
    """Describe a floor's size, the map reader's doubts and assumptions, and the map's source.

    The lines have no full stops.
    """
    if (building := environment.building) is not None:
        ramps = sum(one.is_ramp for one in building.flights)
        lifts = sum(one.kind == "lift" for one in building.lifts)
        ways = [f"{counted(len(building.flights) - ramps, 'flight')} of stairs"]
        ways += [counted(count, name) for count, name in ((ramps, "ramp"), (lifts, "lift")) if count]
        ways += dict.fromkeys(f"{one.kind} that robots do not take" for one in building.lifts if one.kind != "lift")
        lines = [f"{counted(len(building.storeys), 'storey')}, with {' and '.join(ways)}"]
        for storey, drawn in zip(building.storeys, environment.drawn, strict=True):
            lines.append(f"storey {storey.name}: {'; '.join(describe_floor(drawn.with_assumptions(())))}")
        return lines + [line for line in assumptions_of(environment) if not line.endswith(COMPARE_WITH_PLAN)]
    extent = f"{text_of_size(environment.sides_m)}, with {environment.area:,.0f} m² of floor"
    source = [f"source: {environment.source.rstrip('.')}"] if environment.source else []
    return [extent, *describe_doubts(environment.doubts), *assumptions_of(environment), *source]


def starts_of(scenario: Scenario) -> dict[str, Point]:
    """Return the starts of the base station and of each person, as :func:`draw_floor` takes them."""
    return {"base": scenario.base.position} | {name: person.start for name, person in scenario.persons.items()}
