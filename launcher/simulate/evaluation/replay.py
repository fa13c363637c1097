"""Replays the ranges of a finished mission through an estimator. The loop is open, so the estimates move no robot."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

import numpy as np
from msgspec import structs

from agents.core.mission_seed import seeded
from agents.estimators.checked_estimator import CheckedEstimator, FailedEstimator
from agents.estimators.range_queue import PERIOD_S, RangeQueue
from launcher.review.judging.locating.report_locating import judge_answers

if TYPE_CHECKING:
    from agents.core.plug_ins import EstimatorChoice
    from agents.estimators.estimator import RangingSite
    from launcher.review.judging.locating.floor_rooms import FloorRooms
    from launcher.simulate.evaluation.outcomes import Outcome
    from launcher.simulate.evaluation.range_tap import RangedWalk
    from protocol.messages import EstimatorReport, Point


@dataclass(frozen=True, eq=False)
class Replay:
    """One estimator on the ranges of one mission."""

    outcome: Outcome
    """The outcome of a mission that ran with the built-in track, and has kept its ranges."""
    choice: EstimatorChoice | None
    """The estimator. None stands for the built-in track, whose figures are those of the mission."""
    sites: Mapping[str, RangingSite]
    """The site of each person's estimator, by the person's name."""
    rooms: FloorRooms
    label: str = ""
    """The estimator's label, if it has options."""

    def run(self) -> Outcome:
        """Return the mission's outcome, with the name, the figures and the first failure of the replayed estimator."""
        bare = structs.replace(self.outcome, ranged=None, tracks=None, failures=())
        if self.choice is None:
            return bare

        answers: list[tuple[EstimatorReport | None, Point]] = []
        failures: list[str] = []
        with seeded(self.outcome.seed):
            for walk in self.outcome.ranged or ():
                site = replace(self.sites[walk.person], seed=self.outcome.seed)
                answers += _answer(CheckedEstimator(self.choice, site), walk, failures)

        name = self.label or self.choice.estimator
        locating = judge_answers(name, answers, self.rooms) if answers else None
        return structs.replace(
            bare, estimator=name, estimator_options=self.choice.options, locating=locating, failures=tuple(failures[:1])
        )


def _answer(
    estimator: CheckedEstimator, walk: RangedWalk, failures: list[str]
) -> Iterator[tuple[EstimatorReport | None, Point]]:
    """Return the estimate and the true position at each moment of a walk.

    A call that fails gives no estimate, and is added to ``failures``.
    """
    coming = deque(walk.arrivals)
    queue = RangeQueue()
    called_s = 0.0

    for moment_s, truth in walk.moments:
        answer = None
        for time_s in _list_calls_s(called_s, moment_s):
            while coming and coming[0][0] <= time_s:
                queue.add([coming.popleft()[1]])
            try:
                answer = None if estimator.is_given_up else estimator.update(queue.pop(time_s), time_s)
            except FailedEstimator as problem:
                answer = None
                failures.append(f"at {time_s:.2f} s of the replay, {problem}")

        called_s = moment_s
        yield answer, truth


def _list_calls_s(called_s: float, moment_s: float) -> list[float]:
    """Return the times of the calls after ``called_s``, about :data:`PERIOD_S` apart. The last is ``moment_s``."""
    calls = max(1, round((moment_s - called_s) / PERIOD_S))
    return [*np.linspace(called_s, moment_s, calls + 1)[1:].tolist()]
