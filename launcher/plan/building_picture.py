"""A picture of a building: its storeys side by side, all to one scale, with their stairs, lifts and doubts."""

from __future__ import annotations

import math
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import shapely

from launcher.plan.picture import AGENT, BASE, RELAY, ROUTER, SIGHT, WALL, check_format, write_picture
from launcher.wording import printable
from planning.environment.room_labels import find_spaces, fit_labels
from planning.map_files.storeys.stacking import find_bounds

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

    from planning.building import Building
    from planning.environment.building_floor import BuildingFloor

_SOLID = "#b9c0c9"
_PANEL_IN = 6.5
"""The longer side of the picture of a storey."""
_TEXT_PT = 7.0


def draw_building(floor: BuildingFloor, file: Path, title: str) -> None:
    """Draw each storey in the building's frame, from the lowest up.

    Raises:
        BadPicture: the file is no PNG, PDF or SVG by its suffix, or cannot be written.
    """
    from matplotlib.patches import Patch

    figure, _ = draw_storeys(floor, file, title)
    kinds = ((SIGHT, "stairs or ramp up"), (BASE, "down"), (RELAY, "persons only"), (AGENT, "in doubt"))
    patches = [Patch(facecolor=(colour, 0.5), label=label) for colour, label in kinds]
    figure.legend(handles=patches, loc="outside lower center", ncols=4, frameon=False, fontsize=8)
    write_picture(figure, file)


def draw_storeys(floor: BuildingFloor, file: Path, title: str) -> tuple[Figure, dict[int, Axes]]:
    """Make the figure for a file, and return it with the panel of each storey by its number."""
    check_format(file)
    from matplotlib.figure import Figure

    building = floor.building
    left, low, right, high = np.add(find_bounds(floor), (-1.0, -1.0, 1.0, 1.0)).tolist()
    scale = _PANEL_IN / max(right - left, high - low)
    width_in, height_in = max(scale * (right - left), 2.0) + 0.6, scale * (high - low) + 0.8
    count = len(building.storeys)
    columns = min(max(round(math.sqrt(1.6 * count * height_in / width_in)), 1), count)
    rows = math.ceil(count / columns)
    figure = Figure(figsize=(columns * width_in, rows * height_in + 0.6), layout="constrained")
    panels = {}
    for place, number in enumerate(sorted(range(count), key=lambda it: building.storeys[it].elevation_m), 1):
        axes, storey = figure.add_subplot(rows, columns, place), building.storeys[number]
        panels[number] = axes
        axes.set(xlim=(left, right), ylim=(low, high), aspect="equal", facecolor=_SOLID)
        axes.set_title(
            printable(f"{storey.name}, at {storey.elevation_m:g} m"), fontsize=10, loc="left", parse_math=False
        )
        axes.tick_params(labelsize=8, length=3)
        space = shapely.transform(floor.layers[number].polygon, floor.space.all_in_frame)
        _fill(axes, space, "white")
        for label in fit_labels(find_spaces(floor.drawn[number].rooms, space), _TEXT_PT / 72 / scale):
            axes.text(
                *label.position, "\n".join(label.lines), color=ROUTER, fontsize=_TEXT_PT, ha="center", va="center",
                rotation=90 * label.is_upright, parse_math=False,
            )  # fmt: skip
        _draw_joints(axes, building, number)
        for index, doubt in enumerate(floor.drawn[number].doubts, 1):
            _fill(axes, doubt.shape, (AGENT, 0.5))
            axes.annotate(f"?{index}", doubt.position, (3, 3), textcoords="offset points", fontsize=_TEXT_PT)
    figure.suptitle(printable(f"{title}; x and y in metres"), fontsize=11, parse_math=False)
    return figure, panels


def _draw_joints(axes: Axes, building: Building, storey: int) -> None:
    """Draw the lifts of a storey, and its flights, each with an arrow at the end at which one steps onto it."""
    for lift in building.lifts:
        if storey in lift.storeys:
            _fill(axes, shapely.Polygon(lift.outline), (RELAY, 0.5))
            axes.text(*lift.middle, lift.kind, fontsize=_TEXT_PT, ha="center", va="center")
    for gate in building.gates_of[storey]:
        flight = building.flights[gate.flight - len(building.storeys)]
        colour = SIGHT if flight.foot == storey else BASE
        _fill(axes, flight.outline(), (colour, 0.35))
        arrow = {"arrowstyle": "->", "color": colour, "linewidth": 1.5, "shrinkA": 0, "shrinkB": 0}
        axes.annotate("", gate.at(0, 1.5), gate.at(0, -0.5), arrowprops=arrow)
        if flight.is_ramp:
            axes.text(*gate.at(0, 2.0), "ramp", fontsize=_TEXT_PT, ha="center")


def _fill(axes: Axes, shape: shapely.Geometry, colour: str | tuple[str, float]) -> None:
    from matplotlib.patches import PathPatch
    from matplotlib.path import Path as Outline

    rings = shapely.get_rings(shapely.get_parts(shapely.orient_polygons(shape)))
    outline = Outline.make_compound_path(*(Outline(shapely.get_coordinates(ring), closed=True) for ring in rings))
    axes.add_patch(PathPatch(outline, facecolor=colour, edgecolor=WALL, linewidth=0.7, joinstyle="miter"))
