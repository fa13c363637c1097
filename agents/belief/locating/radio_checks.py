"""Measures the errors of a radio by its ranges to team members, whose positions are known.

A *check* is such a range. The simulated radio ranges one member with each range request to the person
(:mod:`agents.simulated.teammate_ranges`). A real radio reports whichever ranges it has (:class:`agents.driver.Ranged`).
Only members that stand still count, because the position of a driving member is out of date when it is received. A
range through unexplored space does not count either, because walls may be in that space.
"""

from __future__ import annotations

import math
from collections.abc import Callable

from agents.core.briefing import Ranging, Team
from agents.core.radio import Radio
from estimation.measurements.learned_bounds import Check
from planning.environment import Environment
from protocol.messages import Point, State


class RadioChecks:
    """Checks the radio of one peer.

    Args:
        team: says who has a ranging radio.
        ranging: what is known of these radios.
        radio: says how far the radios reach.
        name: of this peer.
        floor: returns the present map.
        state_of: returns the last report of a peer; None if that peer is absent.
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
        """Name and position of the team member whose turn it is to be ranged; None if no member stands still."""
        for _ in self._others:
            self._turn = (self._turn + 1) % len(self._others)
            other = self._others[self._turn]
            if (place := self._place(other)) is not None:
                return other, place
        return None

    def judge(self, other: str, anchor: Point, range_m: float | None) -> Check | None:
        """Compare a range to a team member with the true distance; None if the comparison would prove nothing.

        Args:
            other: the member's name.
            anchor: where this peer was.
            range_m: what this peer's radio read, metres; None if it got no answer.
        """
        place = self._place(other)
        if place is None:
            return None

        floor = self._floor()
        hidden = not floor.line_of_sight(anchor, place)
        unwalled = floor.unwalled
        if hidden and unwalled is not None and unwalled.line_of_sight(anchor, place):
            return None

        if range_m is None:  # silence behind a known wall and within reach shows that walls block the signal
            distance_m = math.dist(anchor, place)
            is_stopped_by_wall = hidden and distance_m <= self._reach_m
            return Check(0.0, distance_m, hidden=True, answered=False) if is_stopped_by_wall else None

        read_m, _ = self._ranging.corrected(self._name, range_m, 0.0)
        return Check(read_m, math.dist(anchor, place), hidden)

    def _place(self, other: str) -> Point | None:
        """The position of a team member that stands still; None if it drives or is absent."""
        state = self._state_of(other)
        return None if state is None or state.velocity != (0.0, 0.0) else state.position
