"""A floor as Sightline has read it, over the original plan, with room names and a scale bar.

A building gets a picture for each storey.
"""

from __future__ import annotations

import base64
import math
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from shapely.ops import substring

from launcher.describe.starter.map_origin import assumptions_of
from launcher.review.pages.map_sheet import MapSheet
from launcher.wording import counted, text_of_size
from planning.environment.plan_doubts import describe_doubts
from planning.map_files.pictures.underlay import underlay_as_webp
from planning.map_files.text_file import COMPARE_WITH_PLAN, UnreadableMap
from planning.space import Space

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario
    from planning.arrays import Floats
    from planning.environment import Environment
    from protocol.messages import Point

_TREAD_M: Final = 0.3


class FloorPicture:
    """The picture of a single floor, or of one storey.

    Args:
        whole: the floor or the building, as it was read.
        number: the storey's number; 0 for a single floor.
        long_side: the length of the picture's longer side, in its units.
    """

    def __init__(self, whole: Environment, number: int, long_side: float) -> None:
        self._building = whole.building
        self._number = number
        self.storey = None if whole.building is None else whole.building.storeys[number]
        self.floor = whole if whole.building is None else whole.drawn[number]
        # The plan around the floor shows whether a part of the building was left out.
        plan = None if self.floor.plan is None else self.floor.plan.bounds
        self.sheet = MapSheet(self.floor, np.reshape(self.floor.bounds, (2, 2)), long_side, math.inf, plan)

    @property
    def bar_m(self) -> float:
        """The round length of the scale bar, which reveals a wrong scale at once."""
        most_m = 0.25 * self.sheet.width / self.sheet.scale
        decade_m = 10.0 ** math.floor(math.log10(most_m))
        return max(step * decade_m for step in (1, 2, 5) if step == 1 or step * decade_m <= most_m)

    def underlay(self) -> tuple[Point, Point, str] | None:
        """Return two corners of the original plan, and its WebP in base64; None without a readable picture."""
        if (plan := self.floor.plan) is None:
            return None
        try:
            webp = base64.b64encode(underlay_as_webp(plan)).decode()
        except UnreadableMap:
            return None
        west, south, east, north = plan.bounds
        return self.sheet.point((west, north)), self.sheet.point((east, south)), webp

    def joints(self) -> Iterator[tuple[str, str]]:
        """Yield the name and the SVG path of each flight of the storey with its steps, and of each lift."""
        if (building := self._building) is None:
            return
        for layer in (gate.flight for gate in building.gates_of[self._number]):
            flight = building.flights[layer - len(building.storeys)]
            line = shapely.LineString(flight.path)
            cuts = (substring(line, at_m, at_m + _TREAD_M) for at_m in np.arange(0.0, line.length - 0.01, _TREAD_M))
            steps = (self.sheet.outline(cut.buffer(0.5 * flight.width_m, cap_style="flat")) for cut in cuts)
            yield building.name_layer(layer), "".join(steps)
        for lift in building.lifts:
            if self._number in lift.storeys:
                yield "lift", f"{self.sheet.line(lift.outline)}Z"

    def own(self, positions: Sequence[Point] | Floats, *, whole_flights: bool = False) -> list[Point]:
        """Select the positions (n, 2) that the picture shows.

        Return them in the frame of the picture's sheet, in metres.

        A position on a flight of stairs is shown on the nearer storey. With ``whole_flights``, it is shown on both
        storeys.
        """
        points = [(x, y) for x, y in np.reshape(positions, (-1, 2)).tolist()]
        building = self._building
        if building is None:
            return points
        return [
            building.in_frame(point)
            for point in points
            if building.storey_of(point) == self._number
            or Space.of(building).are_on_storey(point, self._number, with_stairs=whole_flights)
        ]


def picture_floor(floor: Environment, long_side: float = 960.0) -> list[FloorPicture]:
    """Return the picture of a floor. A building gets one for each storey, the highest storey first."""
    if floor.building is None:
        return [FloorPicture(floor, 0, long_side)]
    storeys = sorted(enumerate(floor.building.storeys), key=lambda entry: -entry[1].elevation_m)
    return [FloorPicture(floor, number, long_side) for number, _ in storeys]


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
    """Return the starts of the base station and of each person, by their names."""
    return {"base": scenario.base.position} | {name: person.start for name, person in scenario.persons.items()}
