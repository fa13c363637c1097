"""What a benchmark case is made of, and how it is timed."""

from __future__ import annotations

import statistics
import time
from collections.abc import Callable
from typing import Any, TypeAlias

Work: TypeAlias = Callable[[], object]
"""What is timed. If it returns a float, that is the time that counts, in seconds: of a part of itself, or scaled up."""

Case: TypeAlias = tuple[Any, ...]
"""Name (str), target in seconds (float), work (`Work`); then any number of references, each a name (str) and a `Work`
or seconds (float) that were published.
"""


def seconds_of(work: Callable[..., object], *arguments: object) -> float:
    """How long a call takes that returns a float which is no time."""
    begin = time.perf_counter()
    work(*arguments)
    return time.perf_counter() - begin


def time_case(case: Case, least_s: float = 1.0) -> dict[str, Any]:
    """Time one case and its references, each for about ``least_s``."""
    name, target_s, work, *references = case
    work()
    runs = _time_runs(work, 3, least_s)
    compared = {}
    for reference, theirs in zip(references[::2], references[1::2], strict=True):
        compared[reference] = theirs if isinstance(theirs, float) else min(_time_runs(theirs, 1, least_s))
    return {
        "name": name,
        "target_s": target_s,
        "minimum_s": min(runs),
        "median_s": statistics.median(runs),
        "runs": len(runs),
        "references_s": compared,
    }


def _time_runs(work: Work, least: int, least_s: float, most: int = 50) -> list[float]:
    """Times of at least ``least`` runs, then until ``least_s`` is spent or ``most`` runs are done."""
    runs: list[float] = []
    start = time.perf_counter()
    while len(runs) < least or (time.perf_counter() - start < least_s and len(runs) < most):
        begin = time.perf_counter()
        result = work()
        spent = time.perf_counter() - begin
        runs.append(result if isinstance(result, float) else spent)
    return runs


def format_time(seconds: float) -> str:
    """Three digits and a unit, ten characters wide."""
    factor, unit = (1e6, "µs") if seconds < 1e-3 else (1e3, "ms") if seconds < 1.0 else (1.0, "s ")
    return f"{seconds * factor:>7.3g} {unit}"
