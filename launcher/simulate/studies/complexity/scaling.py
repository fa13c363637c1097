"""Measures how processor times grow, and fits straight lines to their logarithms."""

from __future__ import annotations

import math
import os
import platform
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import numpy as np
from numpy.typing import ArrayLike
from scipy.stats import linregress

RUNS = 3
"""A measured time is the minimum over at least this many runs. The first run does not count."""

BUDGET_S = 0.05
"""Runs are repeated for at least this many seconds."""

MOST_RUNS = 30


@dataclass(frozen=True, slots=True)
class Fit:
    """A straight line through logarithms: y = factor · x^slope, or y = factor · slope^x."""

    slope: float
    """Exponent of the power law, or base of the exponential."""
    error: float
    """Standard error of the slope; nan for fewer than three points."""
    factor: float


def fit_power(x: ArrayLike, y: ArrayLike) -> Fit:
    """Fit y = factor · x^slope by least squares in log x and log y.

    Args:
        x: (n,) positive, at least two different.
        y: (n,) positive.
    """
    slope, error, intercept = _fit_line(np.log(x), np.log(y))
    return Fit(slope, error, math.exp(intercept))


def fit_exponential(x: ArrayLike, y: ArrayLike) -> Fit:
    """Fit y = factor · slope^x by least squares in log y.

    Args:
        x: (n,), at least two different.
        y: (n,) positive.
    """
    slope, error, intercept = _fit_line(x, np.log(y))
    return Fit(math.exp(slope), error * math.exp(slope), math.exp(intercept))


def _fit_line(x: ArrayLike, y: ArrayLike) -> tuple[float, float, float]:
    """Fit a line by least squares. Return its slope, the slope's standard error, and the intercept."""
    line = linregress(np.asarray(x), np.asarray(y))
    error = float(line.stderr) if np.size(x) > 2 else math.nan  # scipy gives 0 for two points
    return float(line.slope), error, float(line.intercept)


def shortest_time(work: Callable[[], object]) -> float:
    """Measure the least processor time of some single-threaded work, in seconds.

    The processor time of other programs does not count, but they can slow down the access to memory. The first run
    fills the caches. It counts only if it takes more than a second.
    """
    begin = time.thread_time()
    work()
    first = time.thread_time() - begin
    if first > 1.0:
        return first
    times: list[float] = []
    while len(times) < RUNS or (sum(times) < BUDGET_S and len(times) < MOST_RUNS):
        begin = time.thread_time()
        work()
        times.append(time.thread_time() - begin)
    return min(times)


def describe_machine() -> str:
    """Name the processor, its cores and the version of Python."""
    model = platform.processor() or platform.machine()
    known = Path("/proc/cpuinfo")
    if known.exists():
        names = [line for line in known.read_text(encoding="utf-8").splitlines() if line.startswith("model name")]
        model = names[0].partition(":")[2].strip() if names else model
    return f"{model}, {os.cpu_count()} cores, Python {platform.python_version()}, numpy {np.__version__}"
