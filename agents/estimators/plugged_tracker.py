"""The component that runs a scenario's estimator, and passes the estimated position to planners and advice."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import Final

from msgspec import structs

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.tracking.habit import leave_footprint
from agents.belief.tracking.target import Glance, Target
from agents.belief.tracking.track import ParticleTrack
from agents.belief.tracking.tracker import RangedTracker
from agents.core.periodic import Rhythm
from agents.core.plug_ins import EstimatorChoice
from agents.core.role import Compute, Effect, Event, JobDone, Woken
from agents.estimators.answer_target import Answer, place_answer
from agents.estimators.checked_estimator import CheckedEstimator, FailedEstimator
from agents.estimators.estimator import Range, RangingSite
from agents.estimators.range_queue import PERIOD_S, RangeQueue, read_range
from planning.environment import Environment
from protocol.messages import EstimatorReport, Point

LOCATING: Final = "locating"
"""The name of the job beside the control loop."""

FRESH_S: Final = 1.5
"""Greatest age of an answer that is used and published. The built-in track replaces an older answer."""

SLOW_S: Final = 1.0
"""Delay above which an answer counts as a failure, because it then expires too soon (:data:`FRESH_S`)."""

VELOCITY_S: Final = 1.0
"""Time over which the change of the answers' position gives the person's velocity."""

FAILED_S: Final = 10.0
"""An estimator counts as failing for this time after its last failure."""


class PluggedTracker:
    """Takes the built-in tracker's place for planners and advice. The built-in tracker keeps running.

    Args:
        choice: names the estimator.
        site: the site from which the estimator is built.
        built_in: the tracker that is used while the estimator has no answer. It also knows which radios range the
            person, and whether the person stands.
        estimate: has the team's ranges to the person.
        floor: returns the floor on which the person can be, by the present map.
        is_needed: says whether this peer plans or reports.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        choice: EstimatorChoice,
        site: RangingSite,
        built_in: RangedTracker,
        estimate: SharedEstimate,
        floor: Callable[[], Environment],
        is_needed: Callable[[], bool],
    ) -> None:
        self._site = site
        self._built_in = built_in
        self._estimate = estimate
        self._floor = floor
        self._is_needed = is_needed

        self._name = choice.estimator
        self._estimator = CheckedEstimator(choice, site)
        self._job = f"{LOCATING} {estimate.agent}"
        self._queue = RangeQueue()
        self._calling = Rhythm(PERIOD_S, 0.0)
        self._is_busy = False

        self._answers: deque[Answer] = deque()
        """The answers of the last :data:`VELOCITY_S`, and one earlier answer. The oldest comes first."""
        self._track: ParticleTrack | None = None
        """The track of the latest answer."""
        self._failure = ""
        self._failed_s = -math.inf

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Have the estimator called when that is due, and take its answer."""
        if isinstance(event, JobDone) and event.job == self._job:
            self._take(event, now_s)
            return ()

        is_due = isinstance(event, Woken) and self._calling.due(now_s)
        if not is_due or self._estimator.is_given_up or not (self._is_needed() and self._estimate.is_wanted(now_s)):
            return ()

        self._queue.add(map(read_range, self._estimate.ranges.log))
        if self._is_busy:
            return ()
        self._is_busy = True
        return (Compute(self._job, _locate, (self._estimator, self._queue.pop(now_s), self._floor(), now_s)),)

    def report(self, now_s: float) -> EstimatorReport | None:
        """The latest answer, for the message ``estimate``; None unless it is fresh."""
        if (answer := self._fresh_answer(now_s)) is None:
            return None
        return structs.replace(answer.report, age_s=round(max(now_s - answer.region.time_s, 0.0), 2))

    def failure(self, now_s: float) -> str:
        """A sentence on the estimator's last failure; empty if it works."""
        return self._failure if self._estimator.is_given_up or now_s < self._failed_s + FAILED_S else ""

    def goal(self) -> None:
        """Return None, because the person announces no goal."""

    def glance(self, now_s: float) -> Glance | None:
        """As :meth:`RangedTracker.glance`, at the position of the answer."""
        glance = self._built_in.glance(now_s)
        if glance is None or (answer := self._fresh_answer(now_s)) is None:
            return glance
        return glance._replace(position=answer.region.center)

    def target(self, now_s: float) -> Target | None:
        """As :meth:`RangedTracker.target`, with the region and the track of the answer."""
        target = self._built_in.target(now_s)
        if target is None or target.region is None or (answer := self._fresh_answer(now_s)) is None:
            return target
        region = replace(answer.region, newest_s=target.region.newest_s)
        standing = None if target.standing is None else answer.places
        return replace(target, region=region, track=self._track, drift_m_s=self._measure_velocity(), standing=standing)

    def latest(self, now_s: float) -> Target | None:
        """As :meth:`RangedTracker.latest`, with the track of the answer."""
        target = self._built_in.latest(now_s)
        if target is None or self._fresh_answer(now_s) is None:
            return target
        return replace(target, track=self._track)

    def _take(self, done: JobDone, now_s: float) -> None:
        self._is_busy = False
        if done.failure:
            self._failure = done.failure.removeprefix(f"{FailedEstimator.__name__}: ")
            self._failed_s = now_s
            return
        if done.result is None:
            self._answers.clear()
            return

        if (late_s := now_s - done.result.region.time_s) > SLOW_S:
            self._failure = f"the estimator {self._name} answers {late_s:.1f} s late, so most of its answers expire"
            self._failed_s = now_s

        answers = self._answers
        answers.append(done.result)
        while len(answers) > 1 and answers[1].region.time_s <= answers[-1].region.time_s - VELOCITY_S:
            answers.popleft()
        self._track = leave_footprint(self._track, answers[-1].make_track(self._measure_velocity()))

    def _fresh_answer(self, now_s: float) -> Answer | None:
        is_fresh = bool(self._answers) and now_s < self._answers[-1].region.time_s + FRESH_S
        return self._answers[-1] if is_fresh else None

    def _measure_velocity(self) -> Point:
        """Return the velocity between the first and the last stored answer, limited to the person's speed; m/s."""
        first = self._answers[0].region
        last = self._answers[-1].region
        x0, y0 = self._site.environment.space.project(first.center, last.center)
        x1, y1 = last.center

        least_s = math.hypot(x1 - x0, y1 - y0) / self._site.speed_m_s
        taken_s = max(last.time_s - first.time_s, least_s, VELOCITY_S)
        return (x1 - x0) / taken_s, (y1 - y0) / taken_s


def _locate(estimator: CheckedEstimator, ranges: Sequence[Range], floor: Environment, time_s: float) -> Answer | None:
    """Call the estimator once, and move its answer onto the floor. This is the job beside the control loop."""
    report = estimator.update(ranges, time_s)
    return None if report is None else place_answer(report, floor, time_s)
