"""A picture of a building: its storeys side by side, all to one scale, with their stairs, lifts and doubts."""

from __future__ import annotations

import math
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np

from launcher.plan.picture import AGENT, check_format, write_picture
from launcher.plan.zone_drawing import list_zone_samples, paint_zones
from launcher.wording import printable
from planning.environment.floor_drawing import LIFT, STAIRS_DOWN, STAIRS_UP, paint_floor, paint_joints, paint_shape
from planning.map_files.storeys.stacking import find_bounds

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

    from planning.environment.building_floor import BuildingFloor
    from planning.world.zone import Zone

_PANEL_IN = 6.5
"""The longer side of the picture of a storey."""
_TEXT_PT = 7.0


def draw_building(floor: BuildingFloor, file: Path, title: str, zones: Sequence[Zone] = ()) -> None:
    """Draw each storey in the building's frame, from the lowest up, with the zones of a scenario.

    Raises:
        BadPicture: the file's suffix is not that of a PNG, PDF or SVG, or the file cannot be written.
    """
    from matplotlib.patches import Patch

    figure, panels = draw_storeys(floor, file, title)
    for number, axes in panels.items():
        paint_zones(axes, zones, floor.layers[number], floor.space)

    kinds = ((STAIRS_UP, "stairs or ramp up"), (STAIRS_DOWN, "down"), (LIFT, "persons only"), (AGENT, "in doubt"))
    patches = [Patch(facecolor=(colour, 0.5), label=label) for colour, label in kinds]
    patches += list_zone_samples(zones)
    figure.legend(handles=patches, loc="outside lower center", ncols=4, frameon=False, fontsize=8)
    write_picture(figure, file)


def draw_storeys(floor: BuildingFloor, file: Path, title: str) -> tuple[Figure, dict[int, Axes]]:
    """Make the figure for a file, and return it with the panel of each storey by its number."""
    check_format(file)
    from matplotlib.figure import Figure

    building = floor.building
    left, low, right, high = np.add(find_bounds(floor), (-1.0, -1.0, 1.0, 1.0)).tolist()
    scale = _PANEL_IN / max(right - left, high - low)
    width_in = max(scale * (right - left), 2.0) + 0.6
    height_in = scale * (high - low) + 0.8
    count = len(building.storeys)
    columns = min(max(round(math.sqrt(1.6 * count * height_in / width_in)), 1), count)
    rows = math.ceil(count / columns)
    figure = Figure(figsize=(columns * width_in, rows * height_in + 0.6), layout="constrained")

    panels = {}
    for place, number in enumerate(sorted(range(count), key=lambda it: building.storeys[it].elevation_m), 1):
        axes = figure.add_subplot(rows, columns, place)
        storey = building.storeys[number]
        panels[number] = axes
        axes.set(xlim=(left, right), ylim=(low, high), aspect="equal")
        axes.set_title(
            printable(f"{storey.name}, at {storey.elevation_m:g} m"), fontsize=10, loc="left", parse_math=False
        )
        axes.tick_params(labelsize=8, length=3)
        paint_floor(axes, floor.layers[number], floor.space, scale, hatches=False)
        paint_joints(axes, building, number)
        for index, doubt in enumerate(floor.drawn[number].doubts, 1):
            paint_shape(axes, doubt.shape, facecolor=(AGENT, 0.5))
            axes.annotate(f"?{index}", doubt.position, (3, 3), textcoords="offset points", fontsize=_TEXT_PT)
    figure.suptitle(printable(f"{title}; x and y in metres"), fontsize=11, parse_math=False)
    return figure, panels
