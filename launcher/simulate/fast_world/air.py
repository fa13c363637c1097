"""The true links of the fast world. They follow the same rules by which the whole simulation is judged."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.radio.coverage import LEAST_SHARE, LIVE_SHARE, Coverage
from planning.radio.radio_model import RadioModel
from planning.training.joining import find_joined, find_sight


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
    """The true radio of one floor.

    Args:
        radio: the radio as it truly is.
        floor: the true floor.
    """

    def __init__(self, radio: RadioModel, floor: Environment) -> None:
        self._radio = radio
        self._floor = floor

    def connect(
        self, members: Floats, coverages: Sequence[Coverage], headings_rad: Sequence[float]
    ) -> list[Connections]:
        """The connections in each of b missions.

        Args:
            members: (b, n, 2), metres, map frame.
            coverages: the delivery of the radio, with each mission's shadowing.
            headings_rad: the direction that each person faces.
        """
        radio = self._radio
        sees = linked = find_sight(members, self._floor.triangles)
        if radio.max_link_m is not None:
            arms = members[:, :, None] - members[:, None]
            linked = sees & (np.hypot(arms[..., 0], arms[..., 1]) <= radio.max_link_m)

        carries = None
        if radio.model == "path-loss":
            shares = np.array([*map(_measure_shares, members, coverages, headings_rad)])
            carries = shares >= LIVE_SHARE
            linked = carries if radio.links == "radio" else linked & (shares >= LEAST_SHARE)

        is_heard = has_route = find_joined(linked)
        if radio.model == "ideal":
            is_heard = np.ones(has_route.shape, dtype=np.bool_)
        elif carries is not None:
            is_heard = find_joined(carries)
        return [*map(Connections, linked, has_route.tolist(), is_heard.tolist(), sees[:, -1].tolist())]


def _measure_shares(members: Floats, coverage: Coverage, heading_rad: float) -> Floats:
    """The share of packets that arrive between each two of the members (n, 2): (n, n)."""
    rows, columns = np.triu_indices(len(members), 1)
    coverage = coverage.facing({(members.item(-2), members.item(-1)): heading_rad})
    shares = np.zeros((len(members), len(members)))
    shares[rows, columns] = shares[columns, rows] = coverage.direct_shares(members[rows], members[columns])
    return shares
