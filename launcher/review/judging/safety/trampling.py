"""Finds robots that drove against the body of a simulated person who was crawling or lying."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import product

import numpy as np

from agents.core.postures import TrailingBody
from launcher.review.judging.safety.contacts import STANDING_M_S, Overlap
from launcher.review.trace.mission_trace import Trail
from launcher.review.trace.person_trace import PersonTrace
from planning.arrays import Bools, Floats


def find_trampling(
    trails: tuple[Trail, ...], places: Floats, there: Bools, times_s: Floats, persons: Mapping[str, PersonTrace]
) -> Iterator[Overlap]:
    """Yield the overlaps in which a robot moves towards a person's body that extends behind the person's tag.

    The other arguments are those of :func:`launcher.review.judging.safety.contacts.find_overlaps`. O(t n) for t rows
    and n robots.
    """
    low = [row for row, one in enumerate(trails) if one.peer in persons and persons[one.peer].postures]
    robots = [row for row, one in enumerate(trails) if one.role == "robot"]
    for person, robot in product(low, robots):
        body = TrailingBody(persons[trails[person].peer].postures)
        touches = np.zeros(len(times_s), np.bool_)
        for row in np.flatnonzero(there[1:, person] & there[1:, robot] & there[:-1, robot]) + 1:
            if points := body.follow(tuple(places[row, person]), times_s[row]):
                before_m, now_m = (
                    trails[robot].beyond_m(points - places[one, robot], np.full(len(points), times_s[one])).min()
                    for one in (row - 1, row)
                )
                nears = before_m - now_m > STANDING_M_S * (times_s[row] - times_s[row - 1])
                touches[row] = nears and now_m < trails[person].radius_m
        if touches.any():
            episodes = int((touches[1:] & ~touches[:-1]).sum())
            seconds = float(np.diff(times_s)[touches[1:]].sum())
            yield Overlap(peers=(trails[person].peer, trails[robot].peer), episodes=episodes, seconds=seconds)
