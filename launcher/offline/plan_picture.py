"""Draws what was taken for floor over the printed plan that it was read from."""

from __future__ import annotations

from pathlib import Path

import numpy as np

from launcher.offline.picture import AGENT, draw_floor, write_picture
from planning.environment import Environment
from planning.map_files.pictures.picture_file import open_to_scale
from planning.map_files.text_file import split_level

_TINT = "#00a0ff"
_MOST_PIXELS = 2400
"""Along a side of the plan, as it is shown."""


def draw_over_plan(environment: Environment, plan: Path, file: Path) -> None:
    """Draw a floor over its plan.

    Args:
        environment: as read from the plan.
        plan: the picture or PDF, with its scale behind ``#``.
        file: a PNG, PDF or SVG, by its suffix.

    Raises:
        BadPicture: the file has another suffix or cannot be written.
    """
    from matplotlib.patches import PathPatch
    from matplotlib.path import Path as Outline

    sheet, pixel_m, _ = open_to_scale(*split_level(plan))
    width_m, height_m = (pixel_m * side for side in sheet.size)
    sheet.thumbnail((_MOST_PIXELS, _MOST_PIXELS))
    figure, axes = draw_floor(environment, None, file, f"{environment.name}: blue is floor, {environment.area:.0f} m²")
    axes.imshow(np.asarray(sheet), extent=(0.0, width_m, 0.0, height_m), zorder=4)
    rings = [Outline(np.vstack([ring, ring[:1]]), closed=True) for ring in environment.rings]
    floor = Outline.make_compound_path(*rings)
    axes.add_patch(PathPatch(floor, facecolor=(_TINT, 0.3), edgecolor=AGENT, linewidth=0.7, zorder=5))
    axes.set(xlim=(0.0, width_m), ylim=(0.0, height_m))
    write_picture(figure, file)
