"""When persons were truly seen and joined to the base station, and the shares of time that follow from it.

A person passes nothing on, so each person is judged without the others. A crew is in contact while all persons who are
inside are. Time in which nobody is inside counts for nothing.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import msgspec
import numpy as np

from planning.arrays import Bools, Floats

if TYPE_CHECKING:
    from launcher.review.trace.mission_trace import MissionTrace


class Shares(msgspec.Struct, frozen=True, kw_only=True):
    """Shares of ``seconds``, from 0 to 1, by the links that truly held (:mod:`launcher.review.judging.true_links`).

    None: unknown, as the agent is a person without a program. Of a crew, "the agent" is all persons who are inside.
    """

    seconds: float
    agent_visible: float | None
    """A robot or the base station sees the agent."""
    chain_connected: float | None
    """Links of the mission's kind, between peers and routers, join the agent to the base station."""
    team_connected: float | None
    """They join the agent and every robot to the base station."""
    chain_in_sight: float | None = None
    """Links that have a line of sight join the agent to the base station. None if all links of the mission need one."""


@dataclass(frozen=True, eq=False)
class ContactSeries:
    """What held for one person, or for all, in each of t periods. The flags are (t,) bool, and false while outside."""

    edges_s: Floats
    """(t + 1,) float: mission times at which the periods begin and end."""
    is_known: bool
    """Whether the true tracks are known. If not, the flags mean nothing."""
    inside: Bools
    visible: Bools
    chain: Bools
    team: Bools
    found: Bools
    """Whether the person has been seen or joined by then."""
    two_ways: Bools | None
    """Whether the chain would have outlived the loss of any one relay; None if the mission did not ask for it."""
    chain_in_sight: Bools | None = None
    """None if all links of the mission need a line of sight."""

    @classmethod
    def of(cls, trace: MissionTrace, sights: Bools, edges_s: Floats, in_sight: Bools | None = None) -> ContactSeries:
        """Judge the trace of one person, given who was linked with whom: (t, n, n), its trails and then its routers.

        With links by radio, ``in_sight`` has those of them that had a line of sight.
        """
        roles = [trail.role for trail in trace.trails]
        base = roles.index("base_station")
        agent = roles.index("tracked_agent")
        peers = len(roles)
        inside = trace.persons[trace.first_person].is_inside(0.5 * (edges_s[1:] + edges_s[:-1]))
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
        )

    @classmethod
    def of_all(cls, persons: Sequence[ContactSeries]) -> ContactSeries:
        """What held for all of some persons who were inside."""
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
        )

    @property
    def found_s(self) -> float | None:
        """When the person was found. None: never, or unknown."""
        return self._first_s(self.found)

    @property
    def chain_made_s(self) -> float | None:
        """When the chain was made. None: never, or unknown."""
        return self._first_s(self.chain)

    @property
    def two_ways_share(self) -> float | None:
        """The share of the time inside with two ways. None: unknown, or not asked for."""
        if self.two_ways is None or not self.is_known or not self.inside.any():
            return None
        lengths_s = np.diff(self.edges_s) * self.inside
        return float(self.two_ways @ lengths_s / lengths_s.sum())

    def shares(self, since_s: float = -math.inf) -> Shares:
        """The shares of the time inside since a moment."""
        lengths_s = np.diff(np.maximum(self.edges_s, since_s)) * self.inside
        seconds = float(lengths_s.sum())
        if not self.is_known:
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
        """The shares since the person was found; None unless that was after both entering and the first deployment."""
        found_s = self.found_s
        entered_s = self._first_s(self.inside)
        if found_s is None or deployed_s is None or found_s <= deployed_s or found_s == entered_s:
            return None
        return self.shares(found_s)

    def _first_s(self, flags: Bools) -> float | None:
        return float(self.edges_s[flags.argmax()]) if self.is_known and flags.any() else None


def members_with(trace: MissionTrace, person: str) -> list[int]:
    """The indices, among the trails and then the routers of a trace, of all but the other persons."""
    trails = (*trace.trails, *trace.routers)
    return [index for index, trail in enumerate(trails) if trail.role != "tracked_agent" or trail.peer == person]


def _reached(sights: Bools, member: int) -> Bools:
    """Who is joined to a member: (t, n) bool."""
    reached = sights[:, member]
    for _ in range(sights.shape[1] - 2):
        reached = np.any(sights & reached[:, :, None], axis=1)
    return reached


def _outlives(sights: Bools, base: int, agent: int) -> Bools:
    """When base station and agent stay joined without any one other member: (t,) bool."""
    joined = np.ones(len(sights), dtype=np.bool_)
    for member in set(range(sights.shape[1])) - {base, agent}:
        others = sights.copy()
        others[:, member] = others[:, :, member] = False
        joined &= _reached(others, base)[:, agent]
    return joined
