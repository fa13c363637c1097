"""Saves the figures of an evaluation as curves over a swept option, and over the size of the team."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from launcher.simulate.evaluation.axes import AS_STATED
from launcher.simulate.evaluation.method_options import read_value
from launcher.simulate.evaluation.plots import COLOURS, PANEL_IN, STYLE, finish_panel, save_svg
from launcher.simulate.evaluation.summary import FEWEST, mean_of
from launcher.simulate.studies.drawing import new_figure
from launcher.wording import printable

if TYPE_CHECKING:
    from matplotlib.axes import Axes

    from launcher.simulate.evaluation.comparison import Comparison
    from launcher.simulate.evaluation.figures import Figure
    from launcher.simulate.evaluation.labels import Labels
    from launcher.simulate.evaluation.outcomes import Outcome
    from launcher.simulate.evaluation.sweep import Sweep

FILES: Final = ("sweep.svg", "team_sizes.svg")

COLUMNS: Final = 3
"""The greatest number of panels side by side."""

LOGARITHMIC_RATIO: Final = 10.0
"""An axis is logarithmic if the ratio of its greatest to its least value is at least this number."""


@dataclass(frozen=True)
class Curves:
    """The methods of one comparison, or of several that differ only in their teams."""

    title: str
    axis: str
    """The name of the swept option, or ``team``."""
    figures: Sequence[Figure]
    lines: dict[str, dict[str | None, Sequence[Outcome]]]
    """Method → value on the axis → missions. A method that does not depend on the axis has only the value None."""

    @property
    def values(self) -> list[str]:
        """All values on the axis."""
        return [*dict.fromkeys(value for line in self.lines.values() for value in line if value is not None)]


def write_curves(comparisons: Sequence[Comparison], sweep: Sweep | None, folder: Path, labels: Labels) -> list[Path]:
    """Write the plots that have a curve with several values, and return their files."""
    written = []
    kinds = [] if sweep is None else [_follow_option(one, sweep) for one in comparisons], _follow_team(comparisons)
    for name, kind in zip(FILES, kinds, strict=True):
        if curves := [one for one in kind if len(one.values) > 1]:
            _write_plot(curves, folder / name, labels)
            written.append(folder / name)
    return written


def _follow_option(comparison: Comparison, sweep: Sweep) -> Curves:
    curves = Curves(comparison.title, sweep.option, comparison.applying_figures, {})
    for label, own in comparison.methods.items():
        method, value = sweep.split(label)
        curves.lines.setdefault(method, {})[value] = own
    return curves


def _follow_team(comparisons: Sequence[Comparison]) -> Iterator[Curves]:
    found: dict[str, Curves] = {}
    for comparison in comparisons:
        title = replace(comparison, names_team=False).title
        curves = found.setdefault(title, Curves(title, "team", comparison.applying_figures, {}))
        for method, own in comparison.methods.items():
            if own[0].team != AS_STATED:
                curves.lines.setdefault(method, {})[own[0].team] = own
    yield from found.values()


def _write_plot(all_curves: Sequence[Curves], file: Path, labels: Labels) -> None:
    from matplotlib import rc_context

    columns = min(max(len(one.figures) for one in all_curves), COLUMNS)
    rows = [math.ceil(len(one.figures) / columns) for one in all_curves]
    heights_in = [2.5 * number + 0.6 + 0.22 * len(one.lines) for number, one in zip(rows, all_curves, strict=True)]

    with rc_context(STYLE):
        sheet = new_figure(max((PANEL_IN + 0.6) * columns, 7.0), sum(heights_in) + 0.3)
        parts = sheet.subfigures(len(all_curves), squeeze=False, height_ratios=heights_in)
        for part, curves, number in zip(parts.flat, all_curves, rows, strict=True):
            part.suptitle(printable(curves.title), x=0.01, ha="left", fontsize=11, fontweight="bold")
            grid = part.add_gridspec(number + 1, columns, height_ratios=[2.5] * number + [0.22 * len(curves.lines)])
            for place, figure in enumerate(curves.figures):
                _draw_panel(part.add_subplot(grid[divmod(place, columns)]), curves, figure, labels)
            _draw_legend(part.add_subplot(grid[-1, :]), curves, labels)

        sheet.supxlabel(
            f"Means. Bars and bands: their 95 % intervals on these floors, from {FEWEST} missions on.", fontsize=9
        )
        save_svg(sheet, file)


def _draw_panel(axes: Axes, curves: Curves, figure: Figure, labels: Labels) -> None:
    """Draw one figure for all methods. A method that does not depend on the axis is a horizontal line."""
    numbers = [read_value(curves.axis, value) for value in curves.values]
    is_numeric = all(type(number) in (int, float) for number in numbers)
    places = dict(zip(curves.values, numbers if is_numeric else range(len(numbers)), strict=True))

    for row, line in enumerate(curves.lines.values()):
        colour = COLOURS[row % len(COLOURS)]
        points = []
        for value, own in line.items():
            if not (values := figure.read_all(own)):
                continue
            mean = mean_of(figure.scale * one for one in values)
            half = math.nan if math.isinf(mean.half) else mean.half
            if value is not None:
                points.append((places[value], mean.value, half))
                continue
            axes.axhline(mean.value, color=colour, linestyle="--", linewidth=1.2)
            if not math.isnan(half):
                axes.axhspan(mean.value - half, mean.value + half, color=colour, alpha=0.12, linewidth=0)
        if points:
            xs, means, halves = zip(*sorted(points), strict=True)
            axes.errorbar(xs, means, yerr=halves, fmt="D-", color=colour, markersize=4, capsize=3)

    if is_numeric and 0.0 < LOGARITHMIC_RATIO * min(numbers) <= max(numbers):
        axes.set_xscale("log")
        axes.minorticks_off()
    axes.set_xticks([*places.values()], [*map(printable, places)])
    axes.set(xlabel=labels.of(curves.axis), ylabel=labels.of_figure(figure))
    axes.use_sticky_edges = False

    # If a figure hardly varies, its rounding errors must not be magnified to fill the panel.
    low, high = axes.get_ylim()
    widening = max(10.0 ** (1 - figure.decimals) - (high - low), 0.0)
    axes.set_ylim(low - 0.5 * widening, high + 0.5 * widening)
    finish_panel(axes, "both")


def _draw_legend(axes: Axes, curves: Curves, labels: Labels) -> None:
    from matplotlib.lines import Line2D

    handles = [
        Line2D([], [], color=COLOURS[row % len(COLOURS)], linestyle="--" if [*line] == [None] else "-")
        for row, line in enumerate(curves.lines.values())
    ]
    axes.legend(handles, [*map(labels.of_method, curves.lines)], loc="center left", frameon=False, borderaxespad=0.0)
    axes.set_axis_off()
