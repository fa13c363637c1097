"""Paints a scenario's zones onto a picture of matplotlib."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Final

import shapely

from planning.environment.floor_drawing import paint_shape
from planning.world.shown_zone import show_zones

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.patches import Patch

    from planning.environment import Environment
    from planning.space import Space
    from planning.world.zone import Zone

_RED: Final = "#c03000"
_AMBER: Final = "#8f5b00"
_KEEP_OUT: Final[dict[str, Any]] = {"edgecolor": (_RED, 0.45), "facecolor": "none", "hatch": "xx"}
_SLOW: Final[dict[str, Any]] = {"edgecolor": _AMBER, "facecolor": ("#f5b83d", 0.3), "linestyle": "--"}


def paint_zones(axes: Axes, zones: Sequence[Zone], floor: Environment, space: Space) -> None:
    """Paint the zones of a single floor, or of one layer of a building, with their labels.

    ``space`` converts the floor's positions to the frame of the axes.
    """
    for zone in show_zones(zones, (floor.unwalled or floor).polygon):
        style = _KEEP_OUT if zone.keeps_out else _SLOW
        paint_shape(axes, shapely.transform(zone.shape, space.all_in_frame), zorder=3.35, **style)
        if zone.label:
            axes.annotate(
                zone.label,
                space.in_frame(zone.middle),
                (0, -13),  # below the name of a room
                textcoords="offset points",
                ha="center",
                color=_RED if zone.keeps_out else _AMBER,
                fontsize=7.5,
                parse_math=False,
                zorder=3.6,
                bbox={"facecolor": "white", "edgecolor": "none", "pad": 1.0},
            )


def list_zone_samples(zones: Sequence[Zone]) -> list[Patch]:
    """Return an entry of a legend for each kind of zone that there is."""
    from matplotlib.patches import Patch

    kinds = ((True, "robots keep out", _KEEP_OUT), (False, "robots drive slowly", _SLOW))
    present = {zone.keeps_out for zone in zones}
    return [Patch(label=label, **style) for keeps_out, label, style in kinds if keeps_out in present]
