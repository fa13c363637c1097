"""Saves the comparisons of an evaluation as SVG files: a panel for each figure, and a row for each method."""

from __future__ import annotations

import math
import warnings
from collections.abc import Sequence
from itertools import zip_longest
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final, Literal, TextIO

import numpy as np

from launcher.simulate.evaluation.figures import LOCATING, PERCENT, STEERING, Figure
from launcher.simulate.evaluation.labels import Labels
from launcher.simulate.evaluation.summary import FEWEST
from launcher.simulate.studies.drawing import BASELINE, new_figure
from launcher.wording import printable

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.collections import PathCollection
    from matplotlib.figure import Figure as Sheet

    from launcher.simulate.evaluation.comparison import Comparison

FILES: Final = {"policies.svg": (STEERING, 2), "estimators.svg": (LOCATING, 3)}
"""The figures of each file, and the greatest number of panels side by side."""

COLOURS: Final = ("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9")
"""Colours from Okabe and Ito's palette, which colour-blind readers can tell apart."""

PANEL_IN: Final = 2.7
"""The width of a panel."""

LETTER_IN: Final = 0.085
"""The width of a letter in a method's label."""

TITLE_LETTER_IN: Final = 0.1

ROW_IN: Final = 0.36
"""The height of a method's row."""

MARGIN_IN: Final = 0.85
"""The height that a panel needs for its axis, its labels and its share of the title."""

STYLE: Final[dict[Any, Any]] = {"svg.fonttype": "none", "svg.hashsalt": "", "text.parse_math": False, "font.size": 10}
"""Matplotlib settings that keep labels editable as text, and make equal figures give equal files."""


def write_plots(comparisons: Sequence[Comparison], folder: Path, labels: Labels | None = None) -> list[Path]:
    """Write the plots that have any figures, and return their files.

    If a plot has no figures, its old file is removed.
    """
    written = []
    for name, (figures, columns) in FILES.items():
        file = folder / name
        file.unlink(missing_ok=True)
        if own := [one for one in comparisons if one.figures == figures]:
            _write_plot(own, columns, file, labels or Labels())
            written.append(file)
    return written


def _write_plot(comparisons: Sequence[Comparison], most_columns: int, file: Path, labels: Labels) -> None:
    from matplotlib import rc_context

    columns = min(max(len(one.applying_figures) for one in comparisons), most_columns)
    rows = [math.ceil(len(one.applying_figures) / columns) for one in comparisons]
    heights_in = [own * (MARGIN_IN + ROW_IN * len(one.methods)) for own, one in zip(rows, comparisons, strict=True)]
    labels_in = LETTER_IN * max(len(labels.of_method(method)) for one in comparisons for method in one.methods)
    title_in = TITLE_LETTER_IN * max(len(one.title) for one in comparisons)

    with rc_context(STYLE):
        sheet = new_figure(max(labels_in + 0.5 + PANEL_IN * columns, title_in), sum(heights_in) + 0.3)
        parts = sheet.subfigures(len(comparisons), squeeze=False, height_ratios=heights_in)
        for part, comparison, own_rows in zip(parts.flat, comparisons, rows, strict=True):
            part.suptitle(printable(comparison.title), x=0.01, ha="left", fontsize=11, fontweight="bold")
            panels = part.subplots(own_rows, columns, sharey=True, squeeze=False)
            for axes, figure in zip_longest(panels.flat, comparison.applying_figures):
                if figure is None:
                    axes.remove()
                else:
                    _draw_panel(axes, comparison, figure, labels)

        sheet.supxlabel(
            f"Dots: missions. Diamond: the mean. Bar: its 95 % interval on these floors, from {FEWEST} missions on.",
            fontsize=9,
        )
        save_svg(sheet, file)


def save_svg(sheet: Sheet, file: Path | TextIO) -> None:
    """Save a figure as SVG, without a date."""
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", "Glyph .* missing from font")  # the viewer's fonts draw the text
        sheet.savefig(file, format="svg", metadata={"Date": None})


def draw_missions(
    axes: Axes, row: float, colour: str, values: Sequence[float], mean: float, interval: Sequence[float] | None
) -> PathCollection:
    """Draw a row with a dot for each mission, and a diamond for the mean with its interval. Return the dots."""
    spread = 0.5 * ((0.5 + 0.618 * np.arange(len(values))) % 1.0 - 0.5)  # equal values can be counted
    dots = axes.scatter(values, row + spread, s=16, color=colour, alpha=0.35, linewidths=0, zorder=2)
    arms = None if interval is None else [[abs(end - mean)] for end in interval]
    axes.errorbar(mean, row, xerr=arms, fmt="D", color=colour, markersize=5, capsize=3)
    return dots


def finish_panel(axes: Axes, grid: Literal["x", "both"]) -> None:
    """Give a panel a pale grid, and leave it open at the top and on the right."""
    axes.grid(axis=grid, alpha=0.25, linewidth=0.6)
    axes.spines[["top", "right"]].set_visible(False)


def _draw_panel(axes: Axes, comparison: Comparison, figure: Figure, labels: Labels) -> None:
    """One figure of all methods. The axis covers all missions and intervals."""
    shown = [figure.scale * value for value in figure.read_all(comparison.outcomes)]
    for row, (method, own) in enumerate(comparison.methods.items()):
        mean = comparison.mean(method, figure)
        if mean is None:
            beside = axes.get_yaxis_transform()
            axes.text(0.5, row, "does not apply", transform=beside, ha="center", va="center", color=BASELINE)
            continue

        values = [figure.scale * value for value in figure.read_all(own)]
        ends = [figure.scale * (mean.value + side * mean.half) for side in (-1, 1) if math.isfinite(mean.half)]
        draw_missions(axes, row, COLOURS[row % len(COLOURS)], values, figure.scale * mean.value, ends or None)
        shown += ends

    lowest = min([0.0, *shown])
    highest = max([100.0 if figure.unit == PERCENT else 0.01, *shown])
    margin = 0.04 * (highest - lowest)
    axes.set_xlim(lowest - margin, highest + margin)

    axes.set_yticks(range(len(comparison.methods)), [*map(labels.of_method, comparison.methods)])
    axes.set_ylim(len(comparison.methods) - 0.5, -0.5)
    axes.set_xlabel(labels.of_figure(figure))
    finish_panel(axes, "x")
