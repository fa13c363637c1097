"""Draws a recognised floor on top of the picture of its floor plan."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import numpy as np
import shapely

from launcher.plan.picture import AGENT, draw_floor, write_picture
from launcher.plan.zone_drawing import paint_zones
from planning.environment import Environment
from planning.environment.original_plan import OriginalPlan
from planning.map_files.pictures.underlay import open_underlay
from planning.world.zone import Zone

_TINT = "#00a0ff"
_DOUBT = "#e8710a"


def draw_over_plan(environment: Environment, plan: OriginalPlan, file: Path, zones: Sequence[Zone] = ()) -> None:
    """Draw a floor and its doubts over its plan.

    Args:
        environment: the map.
        plan: the picture from which the map was made.
        file: a PNG, PDF or SVG, by its suffix.
        zones: the zones of a scenario.

    Raises:
        BadPicture: the file has another suffix or cannot be written.
    """
    from matplotlib.patches import PathPatch
    from matplotlib.path import Path as Outline

    left, bottom, right, top = plan.bounds
    title = f"{environment.name}: blue is floor, {environment.area:.0f} m²"
    if environment.doubts:
        title += "; orange is in doubt"
    figure, axes = draw_floor(environment, None, file, title, hatches=False)  # the plan would hide the hatching
    axes.imshow(np.asarray(open_underlay(plan)), extent=(left, right, bottom, top), zorder=3.2)
    rings = [Outline(np.vstack([ring, ring[:1]]), closed=True) for ring in environment.rings]
    floor = Outline.make_compound_path(*rings)
    axes.add_patch(PathPatch(floor, facecolor=(_TINT, 0.3), edgecolor=AGENT, linewidth=0.7, zorder=3.3))

    for number, doubt in enumerate(environment.doubts, 1):
        borders = shapely.get_rings(shapely.get_parts(shapely.orient_polygons(doubt.shape)))
        area = Outline.make_compound_path(*(Outline(shapely.get_coordinates(ring), closed=True) for ring in borders))
        axes.add_patch(PathPatch(area, facecolor=(_DOUBT, 0.35), edgecolor=_DOUBT, linewidth=1.2, zorder=3.4))
        axes.annotate(
            f"?{number}",
            doubt.position,
            (4, 4),
            textcoords="offset points",
            color="white",
            fontsize=8,
            zorder=3.6,
            bbox={"facecolor": _DOUBT, "edgecolor": "none", "pad": 1.0},
        )
    paint_zones(axes, zones, environment, environment.space)
    axes.set(xlim=(left, right), ylim=(bottom, top))
    write_picture(figure, file)
