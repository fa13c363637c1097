"""Saves the comparisons of an evaluation as LaTeX tables, which need no package."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from launcher.simulate.evaluation.comparison import Comparison, write_difference, write_mean
from launcher.simulate.evaluation.labels import Labels
from launcher.simulate.evaluation.summary import mark_failed

FILE: Final = "comparison.tex"

_CAPTION: Final = (
    "Means, ± half of the 95 % interval, with the worst mission in brackets. "
    "Differences are paired, and * marks those that are significant at 5 %."
)

_ESCAPES: Final = str.maketrans(
    {
        **{sign: f"\\{sign}" for sign in "&%$#_{}"},
        "\\": r"\textbackslash{}",
        "~": r"\textasciitilde{}",
        "^": r"\textasciicircum{}",
        "<": "$<$",
        ">": "$>$",
        "|": "$|$",
        "[": "{[}",
        "±": r"$\pm$",
        "²": "$^2$",
        "–": "--",
        "−": "$-$",
        "*": "$^*$",
    }
)


def write_latex(comparisons: Sequence[Comparison], folder: Path, labels: Labels) -> Path:
    """Write a table for each comparison, and return the file."""
    lines = (line for comparison in comparisons for line in _write_table(comparison, labels))
    (file := folder / FILE).write_text("\n".join(lines), encoding="utf-8")
    return file


def _write_table(comparison: Comparison, labels: Labels) -> Iterator[str]:
    figures = comparison.applying_figures
    first, *others = comparison.methods
    caption = " ".join([f"{comparison.title}.", _CAPTION, *comparison.describe_counts()])

    yield from (r"\begin{table}", r"\centering", rf"\caption{{{caption.translate(_ESCAPES)}}}")
    yield from (rf"\begin{{tabular}}{{l{'r' * len(figures)}}}", r"\hline")
    yield _write_row(["", *map(labels.of_figure, figures)])
    yield r"\hline"

    for method, own in comparison.methods.items():
        means = (write_mean(comparison.mean(method, figure), figure) for figure in figures)
        yield _write_row([labels.of_method(method) + mark_failed(own), *means])
    yield r"\hline"

    for other in others:
        differences = (write_difference(comparison.difference(first, other, figure), figure) for figure in figures)
        yield _write_row([f"{labels.of_method(first)} minus {labels.of_method(other)}", *differences])
    if others:
        yield r"\hline"
    yield from (r"\end{tabular}", r"\end{table}", "")


def _write_row(cells: Sequence[str]) -> str:
    label, *numbers = cells
    signed = (number.replace("-", "−") for number in numbers)
    return " & ".join(cell.translate(_ESCAPES) for cell in (label, *signed)) + r" \\"
