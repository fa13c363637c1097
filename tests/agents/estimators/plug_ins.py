"""Estimators and a policy as users may write them, good and bad. Scenarios name them by this module."""

# ruff: noqa: ARG002 - the seam gives the arguments

import sys
import threading
from contextlib import suppress

import numpy as np
import shapely

from agents.estimators import PositionEstimate
from agents.policies import Posts

NAMED = (10.0, 1.5)
"""The position that :class:`Stubborn` names."""


class Stubborn:
    """Always names one position, and keeps all ranges that it gets."""

    ranges = []  # noqa: RUF012 - a test reads it after the mission

    def __init__(self, site):
        pass

    def update(self, ranges, time_s):
        self.ranges.extend(ranges)
        return PositionEstimate(np.array(NAMED), radius_m=0.5)


class Scripted(Stubborn):
    """Answers with whatever a test has put into ``answer``."""

    answer = None

    def update(self, ranges, time_s):
        return Scripted.answer


class Raising(Stubborn):
    """Fails from the mission's second second on."""

    def update(self, ranges, time_s):
        return super().update(ranges, time_s) if time_s < 1.0 else 1 / 0


class Exiting(Stubborn):
    def update(self, ranges, time_s):
        sys.exit(3)


class Unbuildable(Stubborn):
    def __init__(self, site):
        raise FileNotFoundError("weights.npz")


class Spinning(Stubborn):
    """From the mission's second second on, it retries for ever. It loses the first interrupt, as a library may."""

    has_ended = threading.Event()

    def update(self, ranges, time_s):
        if time_s < 1.0:
            return super().update(ranges, time_s)
        try:
            with suppress(BaseException):
                self._retry()
            self._retry()
        finally:
            self.has_ended.set()

    def _retry(self):
        while True:
            with suppress(Exception):
                np.linalg.inv(np.zeros((2, 2)))


class WrongRoom:
    """Names two corners of the map in turn, so that the robots are sent to and fro past the person."""

    def __init__(self, site):
        self.corners = shapely.get_coordinates(site.environment.polygon.envelope)[[1, 0]]

    def update(self, ranges, time_s):
        return PositionEstimate(self.corners[int(time_s / 5.5) % 2], radius_m=0.1)


class Chasing:
    """A policy that sends all robots to where it is told that the person is, and keeps those positions."""

    told = []  # noqa: RUF012 - a test reads it after the mission

    def __init__(self, site):
        pass

    def plan(self, situation):
        self.told.append(situation.agent)
        return Posts({}, dict.fromkeys(situation.robots, situation.agent), attended=["agent"])
