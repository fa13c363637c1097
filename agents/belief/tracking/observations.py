"""Gathers one voter's measurements of a person into the evidence for the particle filter."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Final

import numpy as np
import shapely

from agents.belief.locating.height import HeightWatch, lie_between
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.target_set import TargetSet
from agents.belief.team.latest_reports import LatestReports
from agents.belief.tracking.evidence import Allowed, Evidence, Moment
from agents.belief.tracking.heard_signals import HeardSignals
from agents.belief.tracking.range_evidence import RangingModel
from agents.core.briefing import Ranging, Team
from planning.arrays import Bools, Floats
from planning.building import Building
from protocol.messages import Point

ASTRAY_SHARE: Final = 0.15
"""A track has gone astray if less than this share of its particles lies in the feasible set. Only then are the
particles outside the set penalised. A person at top speed is at the set's edge, so a correct track would lag if the
particles outside were always penalised."""


class Observations:
    """One voter's sources of evidence about one person.

    Args:
        team: names the voters.
        ranging: gives the rate of ranges, and where the tag is worn.
        name: the name of this voter.
        reports: the latest reports, with the positions of the other voters.
        estimate: the shared feasible set, and its ranges; None without a ranging kit.
        height: bounds the person's elevation in a building by barometers.
        signals: returns the margins of the links to the person's radio. They are used while fewer than two peers range
            the person.
    """

    def __init__(
        self,
        team: Team,
        ranging: Ranging,
        name: str,
        reports: LatestReports,
        estimate: SharedEstimate | None,
        height: HeightWatch | None,
        signals: Callable[[], HeardSignals | None],
    ) -> None:
        self._voters = team.voters.voters
        self._name = name
        self._reports = reports
        self._estimate = estimate
        self._period_s = 1.0 / ranging.rate_hz
        self._has_tag = ranging.tag is not None
        self._height = height
        self._signals = signals
        self.own_position: Point | None = None
        """Where this voter is; None while it is lost."""

    def gather(self, time_s: float, region: TargetSet | None, model: RangingModel, *scanned: Evidence | None) -> Moment:
        """The input for one update of the filter. ``region`` is the feasible set, ``scanned`` comes from scanners."""
        estimate = self._estimate
        height = self._height
        shape = None
        evidence: list[Evidence | None] = []
        anchors = tuple[Point, ...]()
        ranged_by = frozenset[str]()

        if estimate is not None and region is not None:
            heard = estimate.latest(time_s)
            ranged_by = estimate.seen_by(time_s)
            evidence += model.list_evidence(heard, self._find_silent(estimate, ranged_by))
            anchors = heard.anchors
            shape = None if self._has_tag else estimate.state_at(time_s).region  # a worn tag's track is renewed instead
        evidence += [self._signals() if len(ranged_by) < 2 else None, *scanned]

        # While nobody ranges the person, the set bounds the particles. Silence alone could keep them behind any wall.
        bound = None if ranged_by else shape
        if bound is not None or height is not None:
            heights = None if height is None else (height.building, *height.bounds_m(time_s))
            evidence.append(Allowed(partial(_allows, bound, heights)))

        return Moment(time_s, [one for one in evidence if one is not None], region, anchors, shape)

    def _find_silent(self, estimate: SharedEstimate, ranged_by: frozenset[str]) -> Floats:
        """The positions (k, 2) of the voters whose last two ranging requests got no answer."""
        excused = ranged_by | estimate.deaf
        asking = [name for name in self._voters if name not in excused and self._has_asked(estimate, name)]
        return np.reshape([position for name in asking if (position := self._position_of(name)) is not None], (-1, 2))

    def _has_asked(self, estimate: SharedEstimate, name: str) -> bool:
        """Whether a peer has reported since its next range was due. A dead peer's missing ranges are no evidence."""
        return name == self._name or self._reports.reported_s(name) > estimate.ranged_s(name) + self._period_s

    def _position_of(self, name: str) -> Point | None:
        if name == self._name:
            return self.own_position
        state = self._reports.state(name)
        return None if state is None else state.position


def _allows(shape: shapely.Geometry | None, heights: tuple[Building, float, float] | None, places: Floats) -> Bools:
    """Which of the positions (n, 2) agree with the feasible set and with the barometers.

    The set's ``shape`` counts only if the track has gone astray. ``heights`` has the building, and the least and the
    greatest elevation. These bounds are ignored if no position lies between them.
    """
    inside = np.ones(len(places), np.bool_) if shape is None else shapely.contains_xy(shape, *places.T)
    inside |= inside.mean() >= ASTRAY_SHARE
    return np.asarray(inside if heights is None else inside & lie_between(*heights, places))
