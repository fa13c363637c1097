"""A whole floor as it was read, as SVG: over its original plan, with the names of its rooms and a scale bar."""

from __future__ import annotations

import math
from collections.abc import Mapping
from html import escape
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely

from launcher.pages.map_sheet import MapSheet
from launcher.pages.moment_picture import draw_peer
from launcher.starter.map_origin import assumptions_of
from launcher.wording import text_of_size
from planning.environment.plan_doubts import describe_doubts

if TYPE_CHECKING:
    from launcher.scenario_file.scenario import Scenario
    from planning.environment import Environment
    from protocol.messages import Point

FLOOR_STYLE: Final = """
.whole { background: var(--solid); border: 1px solid var(--line); border-radius: 6px; max-height: 85vh }
figure svg.whole { min-width: 0 }
.whole .peer text { font-size: 10px; font-weight: 700; fill: var(--on) }
.whole .doubt path { fill: #e8710a; fill-opacity: .3; fill-rule: evenodd; stroke: #e8710a; stroke-width: 1.5 }
.whole .doubt text { fill: #e8710a; font-size: 13px; font-weight: 700 }
.whole .bar { stroke: var(--ink); stroke-width: 2; fill: none }
"""

_BELOW: Final = 26
"""Room for the scale bar, in units of the picture."""


class FloorPicture:
    """Draws a floor.

    Args:
        environment: the floor.
        long_side: of the picture, in its units.
    """

    def __init__(self, environment: Environment, long_side: float = 960.0) -> None:
        self._environment = environment
        corners = np.reshape(environment.bounds, (2, 2))
        # What lies around the floor on its plan shows whether a part of the building was left out.
        plan = None if environment.plan is None else environment.plan.bounds
        self.sheet = MapSheet(environment, corners, long_side, math.inf, plan)

    def draw(self, title: str, peers: Mapping[str, Point], marks: str = "") -> str:
        """The picture, with ``base`` and the persons at their positions, and then some SVG in the sheet's units."""
        sheet, floor = self.sheet, self._environment
        discs = (draw_peer(name, sheet.point(at), "base" if name == "base" else "agent") for name, at in peers.items())
        return (
            f'<svg class="whole" viewBox="0 0 {sheet.width:.0f} {sheet.height + _BELOW:.0f}" role="img" '
            f'aria-label="{escape(title)}">{sheet.plan(floor)}{sheet.floor(floor)}{sheet.names(floor)}'
            f"{self._doubts()}{marks}{''.join(discs)}{self._bar()}</svg>"
        )

    def _doubts(self) -> str:
        """Each doubt's outline, with its number behind a question mark."""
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
        """A round length, by which a wrong scale is seen at once."""
        sheet = self.sheet
        unit_m = sheet.place((1.0, 0.0))[0] - sheet.place((0.0, 0.0))[0]
        most_m = 0.25 * sheet.width * unit_m
        decade_m = 10.0 ** math.floor(math.log10(most_m))
        length_m = max(step * decade_m for step in (1, 2, 5) if step == 1 or step * decade_m <= most_m)
        y, length = sheet.height + 0.5 * _BELOW, length_m / unit_m
        return (
            f'<path class="bar" d="M10 {y - 4:.1f}v4h{length:.1f}v-4"/>'
            f'<text x="{length + 16:.1f}" y="{y + 3:.1f}">{length_m:g} m</text>'
        )


def describe_floor(environment: Environment) -> list[str]:
    """The size of a floor, what its reader doubts and has assumed, and where it is from, each without a full stop."""
    extent = f"{text_of_size(environment.sides_m)}, with {environment.area:,.0f} m² of floor"
    source = [f"source: {environment.source.rstrip('.')}"] if environment.source else []
    return [extent, *describe_doubts(environment.doubts), *assumptions_of(environment), *source]


def starts_of(scenario: Scenario) -> dict[str, Point]:
    """Where the base station stands and each person starts, as :meth:`FloorPicture.draw` takes that."""
    return {"base": scenario.base.position} | {name: person.start for name, person in scenario.persons.items()}
