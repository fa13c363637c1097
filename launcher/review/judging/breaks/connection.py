"""Finds when persons were truly seen and joined to the base station, and computes the resulting shares of time.

A person does not relay, so each person is judged without the others. A crew is in contact while all persons who are
inside are in contact. Time in which nobody is inside does not count, and neither does unrecorded time.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import msgspec
import numpy as np

from launcher.review.trace.unrecorded_spans import is_recorded
from planning.arrays import Bools, Floats

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace


class Shares(msgspec.Struct, frozen=True, kw_only=True):
    """Shares of ``seconds``, from 0 to 1, by the links that truly held (:mod:`launcher.review.judging.true_links`).

    A share is None if it is unknown, because the agent is a person who runs no program. For a crew, "the agent" means
    all persons who are inside.
    """

    seconds: float
    agent_visible: float | None
    """Share in which a robot or the base station sees the agent."""
    chain_connected: float | None
    """Share in which the mission's links between peers and routers join the agent to the base station."""
    team_connected: float | None
    """Share in which the mission's links join the agent and every robot to the base station."""
    chain_in_sight: float | None = None
    """Share in which links with a line of sight join the agent to the base station. None if all links of the mission
    need a line of sight."""


@dataclass(frozen=True, eq=False)
class ContactSeries:
    """The contact of one person, or of all, in t periods.

    The flags are (t,) bool, and false while the person is outside or records are missing.
    """

    edges_s: Floats
    """(t + 1,) float: mission times at which the periods begin and end."""
    is_known: bool
    """Whether the true tracks are known. If not, the flags mean nothing."""
    inside: Bools
    visible: Bools
    chain: Bools
    team: Bools
    found: Bools
    """Whether the person has been seen, or joined to the base station, up to that period."""
    two_ways: Bools | None
    """Whether the chain would have survived the loss of any one relay; None if the mission did not ask for two
    chains."""
    chain_in_sight: Bools | None = None
    """Whether links with a line of sight formed a chain; None if all links of the mission need a line of sight."""
    lacks_records: bool = False

    @classmethod
    def of(cls, trace: MissionTrace, sights: Bools, edges_s: Floats, in_sight: Bools | None = None) -> ContactSeries:
        """Judge the trace of one person.

        ``sights`` (t, n, n) says which members were linked: the trace's trails first, then its routers. With links by
        radio, ``in_sight`` marks the links that also had a line of sight.
        """
        roles = [trail.role for trail in trace.trails]
        base = roles.index("base_station")
        agent = roles.index("tracked_agent")
        peers = len(roles)

        middles_s = 0.5 * (edges_s[1:] + edges_s[:-1])
        inside = trace.persons[trace.first_person].is_inside(middles_s) & is_recorded(trace.unrecorded, middles_s)
        reached = _reached(sights, base) & inside[:, None]
        seen = sights if in_sight is None else in_sight
        visible = np.delete(seen[:, agent, :peers], agent, axis=1).any(axis=1) & inside
        chain = reached[:, agent]

        return cls(
            edges_s=edges_s,
            is_known=trace.are_persons_known,
            inside=inside,
            visible=visible,
            chain=chain,
            team=np.asarray(reached[:, :peers].all(axis=1)),
            found=np.logical_or.accumulate(visible | chain) & inside,
            two_ways=chain & _outlives(sights, base, agent) if trace.redundancy > 1 else None,
            chain_in_sight=None if in_sight is None else _reached(in_sight, base)[:, agent] & inside,
            lacks_records=bool(trace.unrecorded),
        )

    @classmethod
    def of_all(cls, persons: Sequence[ContactSeries]) -> ContactSeries:
        """Combine the series of several persons. A flag is true if it is true for all persons who are inside."""
        inside = np.array([one.inside for one in persons])

        def everybody(flags: Sequence[Bools]) -> Bools:
            return np.asarray((np.array(flags) | ~inside).all(axis=0) & inside.any(axis=0))

        two_ways = [one.two_ways for one in persons if one.two_ways is not None]
        in_sight = [one.chain_in_sight for one in persons if one.chain_in_sight is not None]
        return cls(
            edges_s=persons[0].edges_s,
            is_known=all(one.is_known for one in persons),
            inside=np.asarray(inside.any(axis=0)),
            visible=everybody([one.visible for one in persons]),
            chain=everybody([one.chain for one in persons]),
            team=everybody([one.team for one in persons]),
            found=everybody([one.found for one in persons]),
            two_ways=everybody(two_ways) if two_ways else None,
            chain_in_sight=everybody(in_sight) if in_sight else None,
            lacks_records=persons[0].lacks_records,
        )

    @property
    def found_s(self) -> float | None:
        """Mission time at which the person was found; None if that never happened, or is unknown."""
        return self._first_s(self.found)

    @property
    def chain_made_s(self) -> float | None:
        """Mission time at which the chain was first made; None if that never happened, or is unknown."""
        return self._first_s(self.chain)

    @property
    def two_ways_share(self) -> float | None:
        """Share of the time inside the building with two independent chains; None if unknown or not asked for."""
        if self.two_ways is None or not self.is_known or not self.inside.any():
            return None
        lengths_s = np.diff(self.edges_s) * self.inside
        return float(self.two_ways @ lengths_s / lengths_s.sum())

    def shares(self, since_s: float = -math.inf) -> Shares:
        """Return the shares of the time that the person has spent inside since a mission time."""
        lengths_s = np.diff(np.maximum(self.edges_s, since_s)) * self.inside
        seconds = float(lengths_s.sum())
        if not self.is_known or (self.lacks_records and not seconds):
            return Shares(seconds=seconds, agent_visible=None, chain_connected=None, team_connected=None)
        judged = np.column_stack((self.visible, self.chain, self.team))
        # Rounding must not make a share greater than 1.
        shares = np.minimum(judged.T @ lengths_s / seconds, 1.0) if seconds > 0.0 else np.zeros(3)
        visible, chain, team = shares.tolist()
        in_sight = None
        if self.chain_in_sight is not None:
            in_sight = min(float(self.chain_in_sight @ lengths_s) / seconds, 1.0) if seconds > 0.0 else 0.0
        return Shares(
            seconds=seconds, agent_visible=visible, chain_connected=chain, team_connected=team, chain_in_sight=in_sight
        )

    def since_found(self, deployed_s: float | None) -> Shares | None:
        """Return the shares of time since the person was found.

        The result is None unless the person was found later than they entered, and later than the deployment.
        """
        found_s = self.found_s
        entered_s = self._first_s(self.inside)
        if found_s is None or deployed_s is None or found_s <= deployed_s or found_s == entered_s:
            return None
        return self.shares(found_s)

    def _first_s(self, flags: Bools) -> float | None:
        return float(self.edges_s[flags.argmax()]) if self.is_known and flags.any() else None


def members_with(trace: MissionTrace, person: str) -> list[int]:
    """Return the indices of all members except the other persons.

    The indices count a trace's trails first, and then its routers.
    """
    trails = (*trace.trails, *trace.routers)
    return [index for index, trail in enumerate(trails) if trail.role != "tracked_agent" or trail.peer == person]


def _reached(sights: Bools, member: int) -> Bools:
    """Return (t, n) bool: whether links join each member to ``member``."""
    reached = sights[:, member]
    for _ in range(sights.shape[1] - 2):
        reached = np.any(sights & reached[:, :, None], axis=1)
    return reached


def _outlives(sights: Bools, base: int, agent: int) -> Bools:
    """Return (t,) bool: whether base station and agent stay joined after the loss of any one other member."""
    joined = np.ones(len(sights), dtype=np.bool_)
    for member in set(range(sights.shape[1])) - {base, agent}:
        others = sights.copy()
        others[:, member] = others[:, :, member] = False
        joined &= _reached(others, base)[:, agent]
    return joined
