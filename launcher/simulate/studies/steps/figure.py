"""Draws a recorded walk: its path, its heading, and the error of its track."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

import numpy as np

from estimation.steps.reckoning import DeadReckoning
from estimation.steps.step import Strides
from launcher.simulate.studies import drawing
from launcher.simulate.studies.map_drawing import draw_walls
from launcher.simulate.studies.steps.replay import Misses, Tracked, tabulate_track
from planning.arrays import Floats
from planning.environment import Environment

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

MARGIN_M: Final = 5.0


class MappedWalk(NamedTuple):
    """A walk that was tracked on a map."""

    floor: Environment
    track: Sequence[Tracked]
    marks: Floats
    """(n, 3): t, x, y of the marks after the start."""
    misses: Misses


def draw_walk(spans: Sequence[Strides], mapped: MappedWalk | None) -> Figure:
    """The figure of the steps within some spans, and of their track if there is one."""
    figure = drawing.new_figure(11.0, 6.0)
    panels = figure.subplot_mosaic([["path", "heading"], ["path", "series"]])
    steps = [step for span in spans for step in span.steps]
    times_s = [step.time_s for step in steps]

    heading = panels["heading"]
    series = panels["series"]
    series.sharex(heading)
    heading.plot(times_s, np.degrees([step.turned_rad for step in steps]), ".", color=drawing.INK, markersize=3)
    for time_s in (step.time_s for step in steps if step.is_regripped):
        heading.axvline(time_s, color=drawing.TIGHT, label="change of grip")
    drawing.dress_series(heading, "Heading at each step, by the gyroscope", "time [s]", "turned left [°]")

    if mapped is None:
        _draw_reckoned(panels["path"], spans)
        series.plot(times_s, [step.length_m for step in steps], ".", color=drawing.INK, markersize=3)
        drawing.dress_series(series, "Length of each step", "time [s]", "length [m]")
    else:
        _draw_track(panels["path"], series, mapped)
    series.set_ylim(bottom=0.0)
    drawing.legend_below(figure, 5)
    return figure


def _draw_reckoned(axes: Axes, spans: Sequence[Strides]) -> None:
    reckoning = DeadReckoning(0.0)
    places = np.array([(0.0, 0.0), *((mark.x_m, mark.y_m) for span in spans for mark in reckoning.add(span))])
    drawing.draw_trail(axes, places, drawing.SLICE, "path and its end")
    title = "Path by the steps alone; " + ("north is up" if reckoning.has_north else "north is unknown")
    drawing.dress_plane(axes, title, places.min(axis=0) - MARGIN_M, places.max(axis=0) + MARGIN_M)


def _draw_track(axes: Axes, series: Axes, mapped: MappedWalk) -> None:
    table = tabulate_track(mapped.track)
    marks = mapped.marks
    draw_walls(axes, mapped.floor)
    is_lost = np.array([one.report.is_lost for one in mapped.track])
    drawing.draw_trail(axes, np.where(is_lost[:, None], np.nan, table[:, 1:3]), drawing.SLICE, "track and its end")
    if is_lost.any():
        axes.plot(*table[is_lost, 1:3].T, ".", color=drawing.BASELINE, markersize=3, label="track while it is lost")

    series.fill_between(table[:, 0], table[:, 3], color=drawing.SLICE, alpha=0.2, linewidth=0, label="stated radius")
    if len(marks):
        axes.plot(*np.stack([marks[:, 1:], mapped.misses.positions]).transpose(2, 0, 1), color=drawing.FEASIBLE, lw=0.7)
        axes.plot(*marks[:, 1:].T, "x", color=drawing.FEASIBLE, markersize=5, label="mark", zorder=8)
        series.plot(marks[:, 0], mapped.misses.errors_m, "x", color=drawing.FEASIBLE, markersize=5)

    places = np.vstack([table[:, 1:3], marks[:, 1:]])
    low, high = places.min(axis=0) - MARGIN_M, places.max(axis=0) + MARGIN_M
    drawing.dress_plane(axes, "Track by the steps and the walls", low, high)
    title = "Stated radius, and the error at each mark" if len(marks) else "Stated radius"
    drawing.dress_series(series, title, "time [s]", "distance [m]")
