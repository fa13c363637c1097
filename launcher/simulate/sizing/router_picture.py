"""A picture of proposed routers: their links, and how each part of the floor is served."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Final

import numpy as np

from launcher.plan.building_picture import draw_storeys
from launcher.plan.picture import AGENT, BASE, ROUTER, SIGHT, draw_floor, draw_markers, write_picture
from planning.environment.building_floor import BuildingFloor

if TYPE_CHECKING:
    from matplotlib.artist import Artist
    from matplotlib.axes import Axes

    from launcher.simulate.sizing.router_plan import RouterPlan
    from planning.environment import Environment
    from protocol.messages import Point

SURE = 0.9
LIKELY = 0.5
"""The chances of a link at which the colour changes."""

_KINDS: Final = (
    (f"link without a robot: over {100 * SURE:.0f} % likely", "#5fb89a", "o"),
    (f"over {100 * LIKELY:.0f} % likely", "#e3c94f", "o"),
    ("needs robots", "#6f8fe0", "s"),
    ("out of reach", "#b3262e", "x"),
)
"""The label, the colour and the marker of each kind of spot."""


def draw_routers(plan: RouterPlan, floor: Environment, file: Path, title: str, start: Point | None = None) -> None:
    """Draw a plan on its floor, or on each storey of its building, and the person's ``start`` if it is given.

    Raises:
        BadPicture: the file is no PNG, PDF or SVG by its suffix, or cannot be written.
    """
    if isinstance(floor, BuildingFloor):
        figure, panels = draw_storeys(floor, file, title)
    else:
        figure, axes = draw_floor(floor, None, file, title)
        panels = {0: axes}
    legend: dict[str, Artist] = {}
    for storey, axes in panels.items():
        _draw_storey(axes, plan, floor, storey)
        if start is not None and floor.space.are_on_storey(start, storey):
            draw_markers(axes, np.array([floor.space.in_frame(start)]), "o", AGENT, "start", ["S"])
        legend |= {label: handle for handle, label in zip(*axes.get_legend_handles_labels(), strict=True)}
    below = (0.5, -0.5 / figure.get_figheight() if floor.building is None else 0.0)
    figure.legend(handles=legend.values(), loc="upper center", bbox_to_anchor=below, ncols=8, frameon=False, fontsize=8)
    write_picture(figure, file)


def _draw_storey(axes: Axes, plan: RouterPlan, floor: Environment, storey: int) -> None:
    space = floor.space
    kinds = np.select([plan.chances > SURE, plan.chances > LIKELY, plan.values > plan.chances], [0, 1, 2], 3)
    for kind, (label, colour, marker) in enumerate(_KINDS):
        if len(spots := plan.spots[(kinds == kind) & space.are_on_storey(plan.spots, storey)]):
            axes.plot(*space.all_in_frame(spots).T, marker, color=colour, markersize=4, label=label, zorder=2)
    members = space.all_in_frame(plan.members)
    is_here = space.are_on_storey(plan.members, storey)
    for ends in map(list, enumerate(plan.parents, 1)):
        if is_here[ends].any():
            style, label = ("-", "link") if is_here[ends].all() else (":", "link to another storey")
            axes.plot(*members[ends].T, style, color=SIGHT, linewidth=2, label=label, zorder=4)
    if is_here[0]:
        draw_markers(axes, members[:1], "s", BASE, "base", ["B"])
    rows = np.flatnonzero(is_here[1:]) + 1
    draw_markers(axes, members[rows], "o", ROUTER, "router", [*map(str, rows)])
