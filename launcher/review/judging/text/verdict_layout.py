"""Lays the entries of a verdict out as lines of a terminal."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterable
from typing import Final

from launcher.review.judging.text.measured_missions import Entry
from launcher.wording import printable

WIDTH: Final = 100
"""Greatest number of characters in a line."""

INDENT: Final = 11
"""Number of characters before the text of an entry."""

TEXT_WIDTH: Final = WIDTH - INDENT

_UNIT: Final = re.compile(r"(?<=[\d)]) (?=(?:%|s|m|dB)(?!\w))")
_CLAUSE_END: Final = re.compile(r"; |, or |, between ")
_GLUE: Final = "\0"


def lay_out(entries: Iterable[Entry]) -> list[str]:
    """Return the lines of some entries. No line ends between a number and its unit."""
    lines: list[str] = []
    for heading, text in entries:
        glued = _UNIT.sub(_GLUE, printable(text))
        wrapped = textwrap.wrap(
            glued,
            WIDTH,
            initial_indent=f"{printable(heading):{INDENT - 1}} ",
            subsequent_indent=" " * INDENT,
            break_on_hyphens=False,
        )
        lines += (line.replace(_GLUE, " ") for line in wrapped)
    return lines


def first_clauses(text: str, width: int = TEXT_WIDTH) -> str:
    """Return as many of the first clauses of a text as fit into a width. At least one clause is returned."""
    ends = [*(found.start() for found in _CLAUSE_END.finditer(text)), len(text)]
    return text[: max((end for end in ends if end <= width), default=ends[0])]
