"""A person walks a known path, and their steps go through the reporter, a lossy channel and the track."""

import math
from dataclasses import replace
from functools import cache

import numpy as np

from agents.belief.locating.step_reporter import StepReporter
from agents.belief.tracking.evidence import Moment
from agents.belief.tracking.late_steps import LateSteps
from agents.belief.tracking.likely_place import find_likely_place
from agents.belief.tracking.particle_filter import ParticleFilter
from agents.belief.tracking.samples import spread
from agents.core.briefing import Person
from agents.core.role import Heard, Woken
from agents.reporting.estimate_report import report_track
from estimation.steps.step import Step, Strides
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import walk
from protocol.keys import Address
from protocol.messages import Envelope, EstimateReport

SPEED_M_S = 1.3


def corridor_with_rooms():
    """A corridor of 30 m that turns north, with three rooms above it. Their doors are 0.9 m wide."""
    outer = [(0, 0), (30, 0), (30, 22), (28, 22), (28, 2)]
    for east in (21, 14, 7):
        door = east - 1.5
        west = east - 6.8
        outer += [(door, 2), (door, 2.2), (east, 2.2), (east, 8), (west, 8), (west, 2.2), (door - 0.9, 2.2)]
        outer.append((door - 0.9, 2))
    return Environment([*outer, (0, 2)])


FLOOR = corridor_with_rooms()


@cache
def filter_on(floor):
    return ParticleFilter(LinkModel(floor), spread(GeodesicMap(floor.inflated(0.2))), 1.5, 0.5)


def person_at(start, north_rad=None):
    return Person(
        name="agent",
        is_named=False,
        start=start,
        radius_m=0.2,
        speed_m_s=1.5,
        announces=False,
        simulated=True,
        has_steps=True,
        north_rad=north_rad,
    )


class ExactPhone:
    """Counts a step each 0.65 m and reports 0.7 m, in a frame that is turned by 2 rad. It errs only as it is told."""

    def __init__(self, held_rad=lambda _: 0.0, is_dark=lambda _: False, regrips_s=math.inf, *, has_compass=False):
        self._has_compass = has_compass
        self._held_rad = held_rad
        self._is_dark = is_dark
        self._regrips_s = regrips_s
        self._stepped = None
        self._read_s = 0.0

    def read(self, position, now_s):
        since_s = self._read_s
        self._read_s = now_s
        steps = ()
        x, y = self._stepped = self._stepped or position
        if math.dist(position, (x, y)) >= 0.649:
            heading_rad = math.atan2(position[1] - y, position[0] - x)
            self._stepped = position
            is_regripped = now_s >= self._regrips_s
            self._regrips_s = math.inf if is_regripped else self._regrips_s
            points_rad = heading_rad + self._held_rad(now_s)
            steps = (Step(now_s, 0.7, points_rad + 2.0, points_rad if self._has_compass else None, is_regripped),)
        return [] if self._is_dark(now_s) else [Strides(since_s, now_s, steps)]


class SteppedWalk:
    """``arrives`` says whether messages pass at a time, and ``evidence`` what is measured of the true position."""

    def __init__(self, path, phone=None, floor=FLOOR, arrives=lambda _: True, evidence=lambda *_: (), start=None):
        self.path = np.array(path, dtype=float)
        self.floor = floor
        self._arrives = arrives
        self._evidence = evidence
        self.reporter = StepReporter("agent", (phone or ExactPhone()).read, 0.0)
        self.voter = LateSteps(person_at(start or tuple(path[0])))
        self.sent = []
        self._ticks = 0

    def truth(self, time_s):
        return tuple(walk(self.path, [SPEED_M_S * time_s])[0].tolist())

    def until(self, end_s):
        """Go on to a time, and return the error then."""
        while (now_s := self._ticks / 10) <= end_s:
            for published in self.reporter.handle(Woken(self.truth(now_s)), now_s):
                self.sent.append(published.body)
                if self._arrives(now_s):
                    self.voter.log.note(published.body, 0, now_s)
            if self._ticks % 5 == 0 and self.voter.can_begin:
                self._track(now_s)
            self._ticks += 1
        return math.dist(self.report.position, self.truth(end_s))

    def _track(self, now_s):
        moment = Moment(now_s, self._evidence(self.truth(now_s), now_s))
        self.present = self.voter.advance(filter_on(self.floor), moment, None)
        age_s = max(now_s - self.voter.read_s, 0.0)
        stepped_s = self.voter.log.stepped_s
        place = find_likely_place(self.present, self.voter.settled, self.floor.space, age_s, stepped_s)
        self.report = report_track(place, self.floor.rooms)
        if self._arrives(now_s):
            body = EstimateReport(epoch=1, agent="agent", track=self.report)
            envelope = Envelope(schema=1, sender="base", incarnation=0, sequence=1, sent_at_s=now_s, body=body)
            self.reporter.handle(Heard(Address("team", "base", "estimate"), envelope), now_s)


def force_loss(monkeypatch, is_lost):
    """Let a function of the likely place say whether the track is lost. A real loss takes a long walk."""

    def find(*arguments):
        place = find_likely_place(*arguments)
        return replace(place, is_lost=is_lost(place))

    monkeypatch.setattr("agents.belief.tracking.tracker.find_likely_place", find)
