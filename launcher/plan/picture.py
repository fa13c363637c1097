"""Pictures to scale of maps, their cells, and deployments.

matplotlib is imported only when a picture is drawn, and draws without a display.
"""

from __future__ import annotations

import warnings
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np

from launcher.plan.zone_drawing import paint_zones
from launcher.wording import printable
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.floor_drawing import MARGIN, WALL, paint_floor
from planning.space import ONE_FLOOR
from planning.world.zone import Zone
from protocol.messages import Point

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure


_FORMATS = (".pdf", ".png", ".svg")
_LONG_SIDE_IN = 9.0
_SHORT_SIDE_IN = 3.0
_LONGEST_SIDE_IN = 18.0
_DOTS_PER_IN = 160

_CELL = "#8fa9c4"
SIGHT = "#e07b00"
BASE = "#1f4e8c"
RELAY = "#16856b"
AGENT = "#b3262e"
IDLE = "#7a828c"
ROUTER = "#55606e"

_APART_PT = 11.0
"""Least distance between the centres of two markers, in points."""
_PUSHES = 100


class BadPicture(ValueError):
    """A picture that cannot be written. The text names file, reason and remedy in one sentence."""


def draw_map(
    environment: Environment, polygons: Sequence[Floats] | None, file: Path, title: str, zones: Sequence[Zone] = ()
) -> None:
    """Draw a map and, faintly, its cells.

    Args:
        environment: the map, in metres.
        polygons: cells, each (m, 2) float, metres; None draws none.
        file: a PNG, PDF or SVG, by its suffix.
        title: one line above the picture.
        zones: the zones of a scenario.

    Raises:
        BadPicture: the file has another suffix or cannot be written.
    """
    figure, axes = draw_floor(environment, polygons, file, title)
    paint_zones(axes, zones, environment, ONE_FLOOR)
    write_picture(figure, file)


def draw_plan(
    environment: Environment,
    polygons: Sequence[Floats] | None,
    base: Point,
    agents: Sequence[Point],
    relays: Sequence[Point],
    links: Sequence[tuple[Point, Point]],
    file: Path,
    title: str,
    routers: Sequence[Point] = (),
    names: Sequence[str] = (),
    by_radio: bool = False,
) -> None:
    """Draw who stands where, and the links between them.

    Args:
        environment: the map, in metres.
        polygons: cells, each (m, 2) float, metres; None draws none.
        base: the position of the base station.
        agents: the position of each agent.
        relays: the position of each relay, numbered from 1 in this order.
        links: both ends of each link.
        file: a PNG, PDF or SVG, by its suffix.
        title: one line above the picture.
        routers: the position of each router.
        names: the names of the agents, for the legend; empty if they have none.
        by_radio: whether the links pass walls.

    Peers that share a position are drawn side by side. A thin line joins each marker to the true position.

    Raises:
        BadPicture: the file has another suffix or cannot be written.
    """
    from matplotlib.collections import LineCollection

    figure, axes = draw_floor(environment, polygons, file, title)
    axes.add_collection(LineCollection(list(links), colors=SIGHT, linewidths=2, zorder=4))
    axes.plot([], [], color=SIGHT, linewidth=2, label="radio link" if by_radio else "line of sight")

    signs = ["A"] if len(agents) == 1 else [f"A{number}" for number in range(1, len(agents) + 1)]
    persons = ", ".join(f"{sign} {name}" for sign, name in zip(signs, names, strict=False)) or "person"
    kinds = [
        ("s", BASE, "base", [base], ["B"]),
        ("o", RELAY, "relay", relays, [str(number) for number in range(1, len(relays) + 1)]),
        ("D", AGENT, persons, agents, signs),
        ("^", ROUTER, "router", routers, [""] * len(routers)),
    ]

    places = np.array([place for *_, these, _ in kinds for place in these], dtype=float)
    shown = spread_markers(axes, places)
    axes.add_collection(
        LineCollection(list(np.stack([places, shown], axis=1)), colors=WALL, linewidths=0.6, zorder=4.8)
    )
    begin = 0
    for marker, colour, kind, these, labels in kinds:
        draw_markers(axes, shown[begin : begin + len(these)], marker, colour, kind, labels)
        begin += len(these)

    legend = axes.legend(
        loc="upper center", bbox_to_anchor=(0.5, -0.5 / figure.get_figheight()), ncols=6, frameon=False, fontsize=8
    )
    for text in legend.get_texts():
        text.set_parse_math(False)
    write_picture(figure, file)


def check_format(file: Path) -> None:
    """Raise if no picture can be written to a file with this suffix.

    Raises:
        BadPicture: the suffix is not one of those supported.
    """
    if file.suffix.lower() not in _FORMATS:
        raise BadPicture(f"{file}: pictures are written as {', '.join(_FORMATS)}: give a name that ends so")


def draw_floor(
    environment: Environment, polygons: Sequence[Floats] | None, file: Path, title: str, *, hatches: bool = True
) -> tuple[Figure, Axes]:
    """Make a figure with the map to scale. Obstacles are filled. If ``hatches`` is set, unexplored space is hatched."""
    check_format(file)
    from matplotlib.collections import PolyCollection
    from matplotlib.figure import Figure
    from matplotlib.ticker import MaxNLocator, MultipleLocator

    left, low, right, high = environment.bounds
    margin = MARGIN * max(right - left, high - low)
    width = right - left + 2 * margin
    height = high - low + 2 * margin
    wanted = max(_LONG_SIDE_IN / max(width, height), _SHORT_SIDE_IN / min(width, height))
    scale = min(wanted, _LONGEST_SIDE_IN / max(width, height))
    figure = Figure(figsize=(width * scale, height * scale))
    axes = figure.add_axes((0, 0, 1, 1))
    axes.set(xlim=(left - margin, right + margin), ylim=(low - margin, high + margin), aspect="equal")

    if paint_floor(axes, environment, ONE_FLOOR, scale, hatches=hatches):
        title += "; hatched: unexplored"
    if polygons is not None:
        axes.add_collection(
            PolyCollection(list(polygons), facecolors="none", edgecolors=_CELL, linewidths=0.35, zorder=2)
        )

    axes.set_title(printable(title), fontsize=11, loc="left", pad=8, parse_math=False)
    axes.set_xlabel("x [m]", fontsize=8)
    axes.set_ylabel("y [m]", fontsize=8)
    axes.tick_params(labelsize=8, length=3)
    first, second, *_ = MaxNLocator(9, steps=[1, 2, 5, 10]).tick_values(0, max(width, height))
    for axis in (axes.xaxis, axes.yaxis):
        axis.set_major_locator(MultipleLocator(float(second - first)))
    for spine in axes.spines.values():
        spine.set_visible(False)
    return figure, axes


def spread_markers(axes: Axes, places: Floats) -> Floats:
    """Move markers (n, 2) apart until none covers another."""
    scale = 72 / (_APART_PT * axes.figure.dpi)  # 1 is the distance that two markers need
    turns = 2.4 * np.arange(len(places))
    # Markers that share a position are pushed away from it in different directions.
    shown = scale * axes.transData.transform(places) + 1e-3 * np.stack([np.cos(turns), np.sin(turns)], axis=1)
    pushed = np.zeros(len(places), dtype=np.bool_)
    for _ in range(_PUSHES):
        apart = shown[:, None] - shown
        distances = np.linalg.norm(apart, axis=2)
        np.fill_diagonal(distances, np.inf)
        lacks = np.maximum(1.0 - distances, 0.0)
        if lacks.max() < 1e-2:
            break
        near = np.maximum(np.count_nonzero(lacks, axis=1), 1)
        shown += ((lacks / distances)[:, :, None] * apart).sum(axis=1) / (2 * near[:, None])
        pushed |= lacks.any(axis=1)
    return np.where(pushed[:, None], axes.transData.inverted().transform(shown / scale), places)


def draw_markers(axes: Axes, places: Floats, marker: str, colour: str, kind: str, labels: Sequence[str]) -> None:
    """Draw markers (n, 2) of one kind of peer, each with its label, and add the kind to the legend."""
    if not len(places):
        return
    axes.plot(
        *places.T,
        marker,
        color=colour,
        markersize=10,
        markeredgecolor="white",
        markeredgewidth=1.2,
        label=kind,
        zorder=5,
    )
    for (x, y), label in zip(places, labels, strict=True):
        axes.annotate(
            label, (x, y), color="white", fontsize=7, weight="bold", ha="center", va="center_baseline", zorder=6
        )


def write_picture(figure: Figure, file: Path) -> None:
    """Write a figure, including the labels and the legend outside its axes.

    Raises:
        BadPicture: the file cannot be written.
    """
    try:
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", "Glyph .* missing from font")  # it draws a box instead
            figure.savefig(file, dpi=_DOTS_PER_IN, bbox_inches="tight", facecolor="white")
    except OSError as fault:
        raise BadPicture(
            f"{file}: cannot be written ({fault.strerror}): name a file in a folder you may write to"
        ) from None
