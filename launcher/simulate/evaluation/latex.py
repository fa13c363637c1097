"""Saves the comparisons of an evaluation as LaTeX tables, which need no package and fit the class ``article``."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from launcher.simulate.evaluation.comparison import Comparison, Row, write_mean
from launcher.simulate.evaluation.labels import Labels
from launcher.simulate.evaluation.latex_text import find_formulas, to_latex
from launcher.simulate.evaluation.summary import mark_failed

FILE: Final = "comparison.tex"

WIDTH_PT: Final = 345.0
"""The width of the text in the class ``article``."""

GAP_PT: Final = 3
"""The space on each side of a cell."""

LETTER_PT: Final = 4.3
"""The width of a digit, or of a usual letter, in ``footnotesize``."""

_CAPTION: Final = (
    "Means, ± half of the 95 % interval, with the worst mission in brackets. "
    "Differences are paired, and * marks those that are significant at 5 %."
)


def write_latex(comparisons: Sequence[Comparison], folder: Path, labels: Labels) -> Path:
    """Write a table for each comparison, and return the file."""
    lines = (line for comparison in comparisons for line in _Table(comparison, labels).write())
    (file := folder / FILE).write_text("\n".join(lines), encoding="utf-8")
    return file


class _Table:
    """The table of one comparison. A label that does not fit beside its numbers gets a line of its own."""

    def __init__(self, comparison: Comparison, labels: Labels) -> None:
        self._comparison = comparison
        self._labels = labels
        self._formulas = [formula for text in labels.texts.values() for formula in find_formulas(text)]
        self._figures = comparison.applying_figures

        titles = [re.split(r", (?=[^,$]*$)", labels.of_figure(figure)) for figure in self._figures]
        self._head = [Row("", [title[0] for title in titles]), Row("", ["".join(title[1:]) for title in titles])]
        self._means = [*self._list_means()]
        self._differences = {method: [*self._list_differences(method)] for method in comparison.pairs}

        rows = [*self._head, *self._means, *(row for own in self._differences.values() for row in own)]
        columns = zip(*(row.cells for row in rows), strict=True)
        numbers_pt = sum(2 * GAP_PT + LETTER_PT * max(map(len, column)) for column in columns)
        self._label_letters = (WIDTH_PT - numbers_pt) / LETTER_PT

    def write(self) -> Iterator[str]:
        """Yield the table's lines."""
        comparison = self._comparison
        caption = " ".join([f"{comparison.title}.", _CAPTION, *comparison.describe_scope()])
        yield from (r"\begin{table*}", r"\centering", rf"\caption{{{to_latex(caption)}}}")
        yield rf"\smallskip\footnotesize\setlength{{\tabcolsep}}{{{GAP_PT}pt}}"
        yield from (rf"\begin{{tabular}}{{@{{}}l{'r' * len(self._figures)}@{{}}}}", r"\hline")

        for rows in (self._head, self._means):
            yield from (line for row in rows for line in self._write_row(row))
            yield r"\hline"
        for method, rows in self._differences.items():
            yield self._write_line(self._write_text(self._labels.of_method(method)))
            yield from (line for row in rows for line in self._write_row(row, 1 + row.is_detail))
            yield r"\hline"
        yield from (r"\end{tabular}", r"\end{table*}", "")

    def _list_means(self) -> Iterator[Row]:
        for method, own in self._comparison.methods.items():
            cells = [write_mean(self._comparison.mean(method, figure), figure) for figure in self._figures]
            yield Row(self._labels.of_method(method) + mark_failed(own), _with_minus_signs(cells))

    def _list_differences(self, method: str) -> Iterator[Row]:
        comparison = replace(self._comparison, figures=self._figures)
        for other in comparison.pairs[method]:
            for row in comparison.write_differences(method, other):
                label = row.label if row.is_detail else f"minus {self._labels.of_method(other)}"
                yield Row(label, _with_minus_signs(row.cells), row.is_detail)

    def _write_row(self, row: Row, indents: int = 0) -> Iterator[str]:
        label = r"\quad " * indents + self._write_text(row.label)
        if row.label and len(row.label) + 2 * indents > self._label_letters:
            yield self._write_line(label)
            label = ""
        yield " & ".join([label, *map(self._write_text, row.cells)]) + r" \\"

    def _write_line(self, latex: str) -> str:
        return rf"\multicolumn{{{1 + len(self._figures)}}}{{@{{}}l@{{}}}}{{{latex}}} \\"

    def _write_text(self, text: str) -> str:
        return to_latex(text, self._formulas)


def _with_minus_signs(numbers: Sequence[str]) -> list[str]:
    return [number.replace("-", "−") for number in numbers]
