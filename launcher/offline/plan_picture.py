"""Draws what was taken for floor over the printed plan that it was read from."""

from __future__ import annotations

from pathlib import Path

import numpy as np

from launcher.offline.picture import AGENT, draw_floor, write_picture
from planning.environment import Environment
from planning.environment.original_plan import OriginalPlan
from planning.map_files.pictures.underlay import open_underlay

_TINT = "#00a0ff"


def draw_over_plan(environment: Environment, plan: OriginalPlan, file: Path) -> None:
    """Draw a floor over its plan.

    Args:
        environment: the map.
        plan: the picture that it was made from.
        file: a PNG, PDF or SVG, by its suffix.

    Raises:
        BadPicture: the file has another suffix or cannot be written.
    """
    from matplotlib.patches import PathPatch
    from matplotlib.path import Path as Outline

    left, bottom, right, top = plan.bounds
    figure, axes = draw_floor(environment, None, file, f"{environment.name}: blue is floor, {environment.area:.0f} m²")
    axes.imshow(np.asarray(open_underlay(plan)), extent=(left, right, bottom, top), zorder=3.2)
    rings = [Outline(np.vstack([ring, ring[:1]]), closed=True) for ring in environment.rings]
    floor = Outline.make_compound_path(*rings)
    axes.add_patch(PathPatch(floor, facecolor=(_TINT, 0.3), edgecolor=AGENT, linewidth=0.7, zorder=3.3))
    axes.set(xlim=(left, right), ylim=(bottom, top))
    write_picture(figure, file)
