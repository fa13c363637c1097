"""The true links of the fast world. They follow the same rules by which the whole simulation is judged."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.radio.coverage import LEAST_SHARE, LIVE_SHARE, Coverage
from planning.radio.radio_model import RadioModel


class Connections(NamedTuple):
    """The connections at one moment. The first member is the base station, and the last is the person."""

    linked: Bools
    """(n, n): which members have a link."""
    has_route: list[bool]
    """For each member: whether links join it to the base station. The person's entry says whether they are in
    contact."""
    is_heard: list[bool]
    """For each member: whether its messages reach the base station."""
    sees_person: list[bool]
    """For each member: whether it has a line of sight to the person."""


class Air:
    """The true radio of one mission.

    Args:
        radio: the radio as it truly is.
        coverage: the delivery of that radio, with the mission's shadowing.
        floor: the true floor.
    """

    def __init__(self, radio: RadioModel, coverage: Coverage, floor: Environment) -> None:
        self._radio = radio
        self._coverage = coverage
        self._floor = floor

    def connect(self, members: Floats, heading_rad: float) -> Connections:
        """The connections of the members (n, 2), metres, map frame, given the direction that the person faces."""
        radio = self._radio
        sees = linked = self._floor.visibility_matrix(members)
        if radio.max_link_m is not None:
            linked = sees & (np.hypot(*(members[:, None] - members).T) <= radio.max_link_m)

        carries = None
        if radio.model == "path-loss":
            shares = self._measure_shares(members, heading_rad)
            carries = shares >= LIVE_SHARE
            linked = carries if radio.links == "radio" else linked & (shares >= LEAST_SHARE)

        is_heard = has_route = _join(linked)
        if radio.model == "ideal":
            is_heard = [True] * len(members)
        elif carries is not None:
            is_heard = _join(carries)
        return Connections(linked, has_route, is_heard, sees[-1].tolist())

    def _measure_shares(self, members: Floats, heading_rad: float) -> Floats:
        """The share of packets that arrive between each two members: (n, n)."""
        rows, columns = np.triu_indices(len(members), 1)
        coverage = self._coverage.facing({(members.item(-2), members.item(-1)): heading_rad})
        shares = np.zeros((len(members), len(members)))
        shares[rows, columns] = shares[columns, rows] = coverage.direct_shares(members[rows], members[columns])
        return shares


def _join(linked: Bools) -> list[bool]:
    """Return which members the links (n, n) join to the first member.

    The last member is the person, and relays nothing.
    """
    rows = linked.tolist()
    is_joined = [True] + [False] * (len(rows) - 1)
    relays = [0]
    for relay in relays:
        for other, is_linked in enumerate(rows[relay]):
            if is_linked and not is_joined[other]:
                is_joined[other] = True
                if other < len(rows) - 1:
                    relays.append(other)
    return is_joined
