"""Calls an estimator, and checks its answer. The estimator may raise, hang or return any value."""

from __future__ import annotations

import math
import reprlib
import threading
from collections.abc import Sequence
from concurrent.futures import Future, wait
from contextlib import nullcontext
from copy import deepcopy
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from agents.belief.locating.target_set import fill_rings
from agents.core.call_status import GivenUp, calling
from agents.core.interrupts import LOOK_S, interrupt
from agents.core.plug_ins import EstimatorChoice, is_users
from agents.core.user_tracebacks import locate
from agents.estimators.estimator import Estimator, PositionEstimate, Range, RangingSite
from agents.estimators.loading import check_estimator
from agents.estimators.region_outline import find_outline
from agents.hardware.call_thread import CallThread
from protocol.messages import EstimatorReport, Point

PATIENCE_S: Final = 5.0
"""Real time after which one call of an estimator counts as hanging."""

FIRST_PATIENCE_S: Final = 20.0
"""The time limit of a call until the estimator has first answered. It is longer than ``PATIENCE_S``, because the
estimator may have to load or compile."""

FARTHEST_M: Final = 1e5
"""Greatest valid coordinate or radius. A filter that gives a greater value has diverged."""


class FailedEstimator(ValueError):
    """An estimator has raised an exception, has hung, or has given an unfit answer. The text is one sentence."""


class CheckedEstimator:
    """One instance of an estimator, which runs in a thread of its own. Only one call may be under way at a time.

    Args:
        choice: names the class.
        site: the site from which the class is built, at the first call.
    """

    def __init__(self, choice: EstimatorChoice, site: RangingSite) -> None:
        self._choice = choice
        self._site = site
        self._who = f"the estimator {choice.estimator}"
        self._thread = CallThread("estimator")
        self._asking: threading.Thread | None = None
        """The thread that has begun the last call."""
        self._estimator: Estimator | None = None
        self._has_answered = False
        self.is_given_up = False
        """Whether the estimator has hung, or could not be built. It must not be called again."""

    def update(self, ranges: Sequence[Range], time_s: float) -> EstimatorReport | None:
        """The answer to :meth:`Estimator.update` as the team publishes it; None if the estimator has none.

        Raises:
            FailedEstimator: the estimator raises, hangs, or answers with something else.
        """
        patience_s = PATIENCE_S if self._has_answered else FIRST_PATIENCE_S
        try:
            with calling(self._who, patience_s) if is_users(self._choice.estimator) else nullcontext():
                call = self._thread.call(self._ask, ranges, time_s)
                has_returned = bool(wait([call], patience_s).done)
        except GivenUp as why:
            self.is_given_up = True
            raise FailedEstimator(str(why)) from None

        if not has_returned:
            self.is_given_up = True
            threading.Thread(target=self._interrupt, args=(call,), name="estimator's end", daemon=True).start()
            raise FailedEstimator(f"{self._who} has not returned within {patience_s:g} s, and is not called again")

        if (problem := call.exception()) is not None:
            self.is_given_up = self._estimator is None
            where = "" if self._estimator is None else f" at {locate(type(self._estimator), problem)}"
            raise FailedEstimator(f"{self._who} raised {type(problem).__name__}{where}: {problem}") from problem

        answer = call.result()
        self._has_answered |= answer is not None
        return None if answer is None else self._report(answer)

    def _ask(self, ranges: Sequence[Range], time_s: float) -> object:
        self._asking = threading.current_thread()
        if self._estimator is None:
            self._estimator = check_estimator(self._choice)(self._site, **deepcopy(self._choice.options))
        return self._estimator.update(ranges, time_s)

    def _interrupt(self, call: Future[object]) -> None:
        """Raise an exception in a call until it ends. A loop that never ends would slow down all other threads."""
        while not wait([call], LOOK_S).done:
            if self._asking is not None:
                interrupt(self._asking)

    def _report(self, answer: object) -> EstimatorReport:
        if not isinstance(answer, PositionEstimate):
            raise self._unfit(f"returns {reprlib.repr(answer)}", "return PositionEstimate((x, y)) or None from update")
        if answer.radius_m is not None and answer.region is not None:
            raise self._unfit("gives both a radius and a region", "give only one of them")

        return EstimatorReport(
            name=self._choice.estimator,
            position=self._check_position(answer.position),
            radius_m=None if answer.radius_m is None else self._check_radius_m(answer.radius_m),
            outline=() if answer.region is None else find_outline(self._check_region(answer.region)),
        )

    def _check_position(self, position: object) -> Point:
        numbers = _read_numbers(position)
        if len(numbers) != 2:
            raise self._unfit(f"gives {reprlib.repr(position)} as the position", "give a finite (x, y) in metres")
        return round(numbers[0], 3), round(numbers[1], 3)

    def _check_radius_m(self, radius_m: object) -> float:
        numbers = _read_numbers(radius_m)
        if len(numbers) != 1 or numbers[0] < 0.0:
            raise self._unfit(f"gives {reprlib.repr(radius_m)} as radius_m", "give a finite distance in metres")
        return math.ceil(1e3 * numbers[0]) / 1e3

    def _check_region(self, region: object) -> shapely.Geometry:
        if isinstance(region, shapely.Polygon | shapely.MultiPolygon) and _read_numbers(
            shapely.get_coordinates(region)
        ):
            valid = shapely.make_valid(region)
            if valid.area > 0.0:
                return valid
        raise self._unfit(f"gives {reprlib.repr(region)} as the region", "give a finite shapely polygon with an area")

    def _unfit(self, what: str, remedy: str) -> FailedEstimator:
        return FailedEstimator(f"{self._who} {what}: {remedy}")


def _read_numbers(value: object) -> list[float]:
    """Return the numbers of a scalar or of any array. The list is empty unless all are plausible lengths."""
    try:
        numbers = np.asarray(value, dtype=np.float64).ravel()
    except (TypeError, ValueError):
        return []
    return [*numbers.tolist()] if (np.abs(numbers) <= FARTHEST_M).all() else []


def region_of(report: EstimatorReport) -> BaseGeometry | None:
    """The region or the disc of an answer, in metres in the map frame; None if it has only a position."""
    if report.outline:
        return fill_rings(report.outline)
    return None if report.radius_m is None else shapely.Point(report.position).buffer(report.radius_m)
