"""Plays the readings of a walk through a team's own code: the detector, the person's reporter and a voter's track."""

from __future__ import annotations

import math
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from typing import Final, NamedTuple

import numpy as np

from agents.belief.locating.step_counter import LATE_S
from agents.belief.locating.step_reporter import StepReporter
from agents.belief.tracking.evidence import Moment
from agents.belief.tracking.late_steps import LateSteps
from agents.belief.tracking.likely_place import find_likely_place
from agents.belief.tracking.particle_filter import ParticleFilter
from agents.belief.tracking.samples import spread
from agents.core.briefing import Person, Tag
from agents.core.role import Heard, Publish, Woken
from agents.reporting.estimate_report import report_track
from estimation.steps.detector import StepDetector
from estimation.steps.step import MotionReading, Strides
from planning.arrays import Floats
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from protocol.keys import Address
from protocol.messages import Envelope, EstimateReport, Point, Steps, TrackReport

PERIOD_S: Final = 0.5
"""The time between two reports of the track."""

RADIUS_M: Final = 0.2
SPEED_M_S: Final = 1.5
"""The person's radius and greatest speed."""

_PERSON: Final = "agent"


class Tracked(NamedTuple):
    """The base station's report at one time of the log."""

    time_s: float
    report: TrackReport


class WalkReplay:
    """Tracks recorded walks on the map of one storey. Positions are metres in the map frame.

    Args:
        floor: the map.
        north_rad: the direction of north, counter-clockwise from the map's x axis; None: unknown.
        tag: where the person wears a ranging tag, if ranges are among the evidence.
    """

    def __init__(self, floor: Environment, north_rad: float | None = None, tag: Tag | None = None) -> None:
        self.floor = floor
        self._north_rad = north_rad
        self.follower = ParticleFilter(
            LinkModel(floor), spread(GeodesicMap(floor.inflated(RADIUS_M))), SPEED_M_S, PERIOD_S, tag
        )

    def play(
        self,
        readings: Sequence[MotionReading],
        start: Point,
        begun_s: float = 0.0,
        measure: Callable[[float], Moment] = Moment,
    ) -> Iterator[Tracked]:
        """Track a person who is at ``start`` at the time ``begun_s``.

        ``measure`` returns the other evidence for a given time.
        """
        person = Person(
            name=_PERSON,
            is_named=False,
            start=start,
            radius_m=RADIUS_M,
            speed_m_s=SPEED_M_S,
            announces=False,
            simulated=False,
            has_steps=True,
            north_rad=self._north_rad,
        )
        voter = LateSteps(person)
        reporter = StepReporter(_PERSON, _Sensor(readings, begun_s).read, begun_s, LATE_S)

        for tick in range(math.ceil((readings[-1].time_s - begun_s) / PERIOD_S) + 2):
            now_s = begun_s + tick * PERIOD_S
            for effect in reporter.handle(Woken(start), now_s):
                if isinstance(effect, Publish) and isinstance(effect.body, Steps):
                    voter.log.note(effect.body, 0, now_s)

            present = voter.advance(self.follower, measure(now_s), None)
            assert voter.settled is not None
            age_s = max(now_s - voter.read_s, 0.0)
            place = find_likely_place(present, voter.settled, self.floor.space, age_s, voter.log.stepped_s)
            report = report_track(place, self.floor.rooms)
            body = EstimateReport(epoch=1, agent=_PERSON, track=report)
            envelope = Envelope(schema=1, sender="base", incarnation=0, sequence=tick, sent_at_s=now_s, body=body)
            reporter.handle(Heard(Address("team", "base", "estimate"), envelope), now_s)
            yield Tracked(now_s, report)


class _Sensor:
    """Gives the detector each reading of a log when that reading's time has come."""

    def __init__(self, readings: Sequence[MotionReading], begun_s: float) -> None:
        self._readings = readings
        self._detector = StepDetector()
        self._next = self._count(begun_s)

    def read(self, _: Point, now_s: float) -> list[Strides]:
        first = self._next
        self._next = self._count(now_s)
        return self._detector.feed(self._readings[first : self._next])

    def _count(self, until_s: float) -> int:
        return bisect_right(self._readings, until_s, key=lambda reading: reading.time_s)


class Misses(NamedTuple):
    """How a track compares with n marks."""

    positions: Floats
    """(n, 2): the track at the marks' times."""
    errors_m: Floats
    radii_m: Floats

    @property
    def held(self) -> int:
        """The number of marks within the stated radius."""
        return int(np.count_nonzero(self.errors_m <= self.radii_m))


def tabulate_track(track: Sequence[Tracked]) -> Floats:
    """(n, 4): time, x, y and the stated radius."""
    return np.array([(time_s, *report.position, report.radius_m) for time_s, report in track])


def compare_with_marks(track: Sequence[Tracked], marks: Floats) -> Misses:
    """The errors at some marks (n, 3) of t, x, y. The track is interpolated between its reports."""
    times_s, *columns = tabulate_track(track).T
    found = np.column_stack([np.interp(marks[:, 0], times_s, column) for column in columns])
    return Misses(found[:, :2], np.hypot(*(found[:, :2] - marks[:, 1:]).T), found[:, 2])
