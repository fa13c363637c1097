"""Shows where a team has found its plan to be wrong, or what it has explored without a plan."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely

from agents.belief.map_areas import STOPS_ONLY_WHEELS
from agents.reporting.shown_floor import ShownFloor
from launcher.review.pages.map_sheet import MapSheet
from launcher.wording import counted
from planning.world.start_floor import has_plan

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.arrays import Floats
    from planning.environment import Environment

WALL_TOLERANCE_M: Final = 0.15
"""A true wall counts as known to the team if it is this near to a wall or an obstacle of the team's map."""

AHEAD_M: Final = 1.5
"""Width of the unexplored space that is shown around the floor."""

NAMES: Final = {
    "unexplored": "unexplored",
    "gained": "floor where the plan has a wall",
    "doubted": "doubted walls",
    "opened": "opened by an operator",
    "low": "stops only wheels",
    "obstacle": "obstacle that the plan lacks",
    "closed": "closed by an operator",
    "missed": "true wall that the team's map lacks",
}
"""CSS class of each kind of mark → its name in the legend."""

HATCH: Final = {"unexplored": 12.0, "closed": 5.0}
"""CSS class of each hatched mark → gap between its slanted lines, in units of the picture."""


class FoundMap:
    """The team's map at a mission time.

    Args:
        trace: the mission's trace.
        plan: the map that the team was given.
        time_s: mission time.
    """

    def __init__(self, trace: MissionTrace, plan: Environment, time_s: float) -> None:
        revisions = [corrections for at_s, corrections in trace.corrections if at_s <= time_s]
        self._revisions = sum(corrections.revision > (0, 0) for corrections in revisions)
        self._shown = shown = ShownFloor(plan, revisions[-1].areas if revisions else ())
        self.is_planless = not has_plan(plan)
        self._marks = {
            "unexplored": shown.unexplored,
            "gained": shown.gained,
            "doubted": shown.of_kinds("doubted"),
            "opened": shown.of_kinds("opened"),
            "low": shown.of_kinds(*STOPS_ONLY_WHEELS),
            "obstacle": shown.of_kinds("obstacle"),
            "closed": shown.of_kinds("closed"),
        }
        if trace.true_floor is not None and has_plan(plan):
            known = shapely.buffer(
                shapely.union_all([shown.walls, *shown.corrected.solid]), WALL_TOLERANCE_M, quad_segs=2
            )
            on_floor = shapely.intersection(trace.true_floor.polygon.boundary, shown.corrected.floor)
            self._marks["missed"] = shapely.difference(on_floor, known)

    @classmethod
    def of(cls, trace: MissionTrace, plan: Environment, time_s: float) -> FoundMap | None:
        """Return the team's map; None if the team never corrects its plan, and the plan leaves nothing unexplored."""
        is_partial = not has_plan(plan) or (plan.unwalled is not None and trace.true_floor is not None)
        is_corrected = any(corrections.areas for _, corrections in trace.corrections)
        return cls(trace, plan, time_s) if is_corrected or is_partial else None

    def bounds(self, places: Floats) -> tuple[float, float, float, float]:
        """Return least x and y, and greatest x and y, in metres, of the known floor and some positions (n, 2)."""
        corners = np.concatenate([np.reshape(shapely.bounds(self._shown.corrected.ground), (2, 2)), places])
        ahead_m = 0.0 if shapely.is_empty(self._shown.unexplored) else AHEAD_M
        west, south = corners.min(axis=0) - ahead_m
        east, north = corners.max(axis=0) + ahead_m
        return west, south, east, north

    def trace_layers(self, sheet: MapSheet) -> Iterator[tuple[str, str]]:
        """Yield the CSS classes and the SVG path of the floor, its walls and each mark, the lowest layer first."""
        ground = {"floor": self._shown.corrected.ground, "wall": self._shown.walls}
        for kind, shape in ({"unexplored": self._shown.unexplored} | ground | self._marks).items():
            yield kind, sheet.outline(shape)
            if kind in HATCH:
                yield f"{kind} hatch", sheet.hatch(shape, HATCH[kind])

    def list_marks(self) -> list[tuple[str, str, bool]]:
        """Return the legend: the CSS class and the name of each mark that the map has, and whether it is hatched."""
        kinds = (kind for kind, shape in self._marks.items() if not shapely.is_empty(shape))
        return [(kind, NAMES[kind], kind in HATCH) for kind in kinds]

    def describe(self) -> str:
        """Return one or two sentences on what the team has found."""
        shown = self._shown
        marks = self._marks
        revisions = counted(self._revisions, "revision")
        ground_m2 = shapely.area(shown.corrected.ground)

        if self.is_planless:
            text = f"The team had no plan, and explored {ground_m2:.0f} m² of floor in {revisions}."
            found = []
        else:
            text = (
                f"The team corrected its map in {revisions}."
                if self._revisions
                else "The team did not correct its map."
            )
            added_m2 = ground_m2 - shown.plan.area
            found = [f"{added_m2:.1f} m² of floor that the plan lacks"] if added_m2 >= 0.05 else []

        for kind, noun, rest in (
            ("obstacle", "obstacle", ""),
            ("low", "obstacle", " that only wheels cannot pass"),
            ("closed", "area", " closed by an operator"),
            ("opened", "area", " opened by an operator"),
            ("doubted", "area", " with doubted walls"),
        ):
            if count := shapely.get_num_geometries(marks[kind]):
                found.append(counted(int(count), noun) + rest)
        if asked := sum(area.kind == "seen_through" for area in shown.areas):
            found.append(f"{counted(asked, 'place')} where scanners saw through a wall and robots stayed out")

        if len(found) > 1:
            found[-2:] = [" and ".join(found[-2:])]
        return f"{text} The last revision has {', '.join(found)}." if found else text
