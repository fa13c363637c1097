"""Ranges to team members tell how wrong a radio is, for their places are known.

The built-in radio measures one of them with each question to the person (:mod:`agents.simulated.teammate_ranges`). A
real one reports what it likes (:class:`agents.driver.Ranged`). Only members that stand count: the position of a driving
member is old when it is received. Nor does a range through unexplored space count, for nobody knows whether walls are
in it.
"""

from __future__ import annotations

import math
from collections.abc import Callable

from agents.briefing import Ranging, Team
from agents.radio import Radio
from estimation.measurements.learned_bounds import Check
from planning.environment import Environment
from protocol.messages import Point, State


class RadioChecks:
    """Checks the radio of one peer.

    Args:
        team: says who has a ranging radio.
        ranging: what is known of these radios.
        radio: says how far they reach.
        name: of this peer.
        floor: returns the present map.
        state_of: the last report of a peer; None if it is absent.
    """

    def __init__(
        self,
        team: Team,
        ranging: Ranging,
        radio: Radio,
        name: str,
        floor: Callable[[], Environment],
        state_of: Callable[[str], State | None],
    ) -> None:
        self._ranging = ranging
        self._name = name
        self._floor = floor
        self._state_of = state_of
        self._reach_m = radio.planned_reach_m
        self._others = [peer for peer in team.voters.voters if peer != name and team.traits_of(peer).ranges]
        self._turn = 0

    def next_member(self) -> tuple[str, Point] | None:
        """Name and position of the team member whose turn it is to be ranged; None if none stands."""
        for _ in self._others:
            self._turn = (self._turn + 1) % len(self._others)
            other = self._others[self._turn]
            if (place := self._place(other)) is not None:
                return other, place
        return None

    def judge(self, other: str, anchor: Point, range_m: float | None) -> Check | None:
        """Compare a range to a team member with the distance; None if its place is not known, or what is between.

        Args:
            other: its name.
            anchor: where this peer was.
            range_m: what its radio read, metres; None: it got no answer.
        """
        place = self._place(other)
        if place is None:
            return None
        floor = self._floor()
        hidden = not floor.line_of_sight(anchor, place)
        unwalled = floor.unwalled
        if hidden and unwalled is not None and unwalled.line_of_sight(anchor, place):
            return None
        if range_m is None:  # it tells that walls stop the radio, unless the distance or an unknown wall may be why
            distance_m = math.dist(anchor, place)
            return (
                Check(0.0, distance_m, hidden=True, answered=False) if hidden and distance_m <= self._reach_m else None
            )
        read_m, _ = self._ranging.corrected(self._name, range_m, 0.0)
        return Check(read_m, math.dist(anchor, place), hidden)

    def _place(self, other: str) -> Point | None:
        state = self._state_of(other)
        return None if state is None or state.velocity != (0.0, 0.0) else state.position
