"""Draws a floor, or one storey of a building, on matplotlib's axes.

matplotlib is imported only when something is drawn. With matplotlib's default z-order, everything that a caller adds,
even an image, appears above the floor. Walls and the names of rooms appear above the caller's additions.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Final

import numpy as np
import shapely

from planning.building import Building
from planning.environment.environment import Environment
from planning.environment.room_labels import find_spaces, fit_labels
from planning.space import Space

if TYPE_CHECKING:
    from matplotlib.axes import Axes

WALL: Final = "#1d2329"
STAIRS_UP: Final = "#e07b00"
STAIRS_DOWN: Final = "#1f4e8c"
LIFT: Final = "#16856b"
_SOLID: Final = "#b9c0c9"
_FLOOR: Final = "#ffffff"
_UNEXPLORED: Final = "#e9ecf0"
_ROOM_NAME: Final = "#55606e"

MARGIN: Final = 0.02
"""Width of the border around a floor, as a share of its longer side."""

_STRIP_M: Final = 0.1
"""Half the width of the widest strip between floor and wall."""

_TEXT_PT: Final = 7.5
"""Height of the names of rooms, lifts and ramps."""


def draw_floor(environment: Environment, axes: Axes | None = None, *, storey: str = "") -> Axes:
    """Draw a map to scale on matplotlib's axes, in metres in the map frame, and return the axes.

    Free space is white, obstacles are grey, and unexplored space is hatched. A room's name is written if it fits.

    For a building, one storey is drawn, in the frame that all storeys share. Stairs that lead up are orange, stairs
    that lead down are blue, and lifts are green. Convert positions with ``environment.space.all_in_frame`` to plot
    them.

    Args:
        environment: the map.
        axes: the axes to draw on. The default is pyplot's current axes.
        storey: the name of a building's storey. The default is the first storey listed.

    Raises:
        ValueError: no storey has this name, or the storey has no free space.
    """
    building = environment.building
    number = _find_storey(building, storey)
    floor = _floor_of_storey(environment, number)
    if axes is None:
        from matplotlib import pyplot

        axes = pyplot.gca()

    # All storeys get the same limits, so that their pictures can be compared.
    corners = environment.space.all_in_frame(environment.vertices)
    margin_m = MARGIN * np.ptp(corners, axis=0).max()
    left, low = corners.min(axis=0) - margin_m
    right, high = corners.max(axis=0) + margin_m
    axes.set(xlim=(left, right), ylim=(low, high), aspect="equal", xlabel="x [m]", ylabel="y [m]")
    axes.apply_aspect()
    inches_per_m = axes.bbox.width / axes.figure.dpi / (right - left)

    paint_floor(axes, floor, environment.space, inches_per_m)
    if building is not None:
        paint_joints(axes, building, number)
        axes.set_title(building.storeys[number].name, parse_math=False)
    return axes


def _find_storey(building: Building | None, name: str) -> int:
    """The number of the storey that has a name; 0 if the name is empty."""
    if not name:
        return 0
    if building is None:
        raise ValueError(f"the map is one floor, and has no storey '{name}'; leave the storey out")

    names = [storey.name for storey in building.storeys]
    if name not in names:
        raise ValueError(f"the building has no storey '{name}'; choose one of {', '.join(names)}")
    return names.index(name)


def _floor_of_storey(environment: Environment, number: int) -> Environment:
    """The layer of a storey, or the map itself if it is a single floor. An inflated building may lack a layer."""
    building = environment.building
    if building is None:
        return environment

    for layer in environment.layers:
        if building.layers_of(layer.outer[0]) == number:
            return layer
    raise ValueError(f"storey '{building.storeys[number].name}' has no free space in this map; choose another one")


def paint_floor(axes: Axes, floor: Environment, space: Space, inches_per_m: float, *, hatches: bool = True) -> bool:
    """Paint free space, walls and the names of rooms, and return whether any space was hatched.

    Args:
        axes: the axes to draw on, in metres in the map frame.
        floor: a single floor, or one layer of a building.
        space: converts the floor's positions to the map frame.
        inches_per_m: the scale of the picture, which decides whether a name fits into its room.
        hatches: whether unexplored space is hatched. Otherwise it is solid.
    """
    from matplotlib.collections import LineCollection

    free = shapely.transform(floor.polygon, space.all_in_frame)
    axes.set_facecolor(_SOLID)
    paint_shape(axes, free, facecolor=_FLOOR, edgecolor="none", zorder=-1)

    unexplored: list[shapely.Polygon] = []
    if floor.unwalled is None:
        paint_shape(axes, free, facecolor="none", edgecolor=WALL, linewidth=1.2, zorder=3)
    else:
        unwalled = shapely.transform(floor.unwalled.polygon, space.all_in_frame)
        known = shapely.intersection(free.boundary, shapely.buffer(unwalled.boundary, 2 * _STRIP_M))
        lines = [shapely.get_coordinates(line) for line in shapely.get_parts(known)]
        axes.add_collection(LineCollection(lines, colors=WALL, linewidths=1.2, zorder=3))
        unexplored = _find_unexplored(free, unwalled) if hatches else []
    for part in unexplored:
        paint_shape(axes, part, facecolor=_UNEXPLORED, edgecolor=_SOLID, linewidth=0, hatch="////", zorder=-2)

    for label in fit_labels(find_spaces(floor.rooms, floor.polygon), _TEXT_PT / 72 / inches_per_m):
        axes.text(
            *space.in_frame(label.position),
            "\n".join(label.lines),
            color=_ROOM_NAME,
            fontsize=_TEXT_PT,
            ha="center",
            va="center",
            rotation=90 * label.is_upright,
            parse_math=False,
            clip_on=True,
            zorder=3.5,
            bbox={"facecolor": (_FLOOR, 0.6), "edgecolor": "none", "pad": 1.0},
        )
    return bool(unexplored)


def _find_unexplored(free: shapely.Geometry, unwalled: shapely.Geometry) -> list[shapely.Polygon]:
    """Return the unexplored space beside the floor. Thin strips between the floor and the walls are left out."""
    rest = shapely.difference(unwalled, free)
    core = shapely.buffer(rest, -_STRIP_M, join_style="mitre")
    parts = shapely.get_parts(shapely.intersection(shapely.buffer(core, 2 * _STRIP_M, join_style="mitre"), rest))
    return [part for part in parts if isinstance(part, shapely.Polygon) and not part.is_empty]


def paint_joints(axes: Axes, building: Building, storey: int) -> None:
    """Paint the lifts and the flights of a storey. An arrow marks where a person steps onto each flight."""
    for lift in building.lifts:
        if storey in lift.storeys:
            paint_shape(axes, shapely.Polygon(lift.outline), facecolor=(LIFT, 0.5))
            axes.text(*lift.middle, lift.kind, fontsize=_TEXT_PT, ha="center", va="center", clip_on=True)

    for gate in building.gates_of[storey]:
        flight = building.flights[gate.flight - len(building.storeys)]
        colour = STAIRS_UP if flight.foot == storey else STAIRS_DOWN
        paint_shape(axes, flight.outline(), facecolor=(colour, 0.35))
        arrow = {"arrowstyle": "->", "color": colour, "linewidth": 1.5, "shrinkA": 0, "shrinkB": 0}
        axes.annotate("", gate.at(0, 1.5), gate.at(0, -0.5), arrowprops=arrow)
        if flight.is_ramp:
            axes.text(*gate.at(0, 2.0), "ramp", fontsize=_TEXT_PT, ha="center", clip_on=True)


def paint_shape(axes: Axes, shape: shapely.Geometry, **style: Any) -> None:
    """Paint polygons with their holes. The style is that of a matplotlib patch, by default with a thin dark edge."""
    from matplotlib.patches import PathPatch
    from matplotlib.path import Path

    rings = shapely.get_rings(shapely.get_parts(shapely.orient_polygons(shape)))
    outline = Path.make_compound_path(*(Path(shapely.get_coordinates(ring), closed=True) for ring in rings))
    axes.add_patch(PathPatch(outline, **{"edgecolor": WALL, "linewidth": 0.7, "joinstyle": "miter", **style}))
