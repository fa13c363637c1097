"""Whether the chain holds, which of its links do, and since when.

Every voter watches, so that a new leader knows since when the chain is broken.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Final

import numpy as np

from agents.team.link_watch import LinkWatch
from planning.environment import Environment
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from protocol.messages import ChainLink, NamedEdge, Point

WHOLE: Final = frozenset[str]()
"""Key of the chain as a whole, among keys that are links."""


class ChainWatch:
    """See the module.

    Args:
        links: the link model, or a map in which every line of sight is a link.
        base: name of the base station.
        agent: name of the agent.
        link_watch: knows which links carry nothing, though their ends see each other.
    """

    def __init__(self, links: Environment | LinkModel, base: str, agent: str, link_watch: LinkWatch) -> None:
        self._link_model, self._base, self._agent = LinkModel.of(links), base, agent
        self._link_watch = link_watch
        self.holds: bool | None = None
        """Whether lines of sight join the agent to a base station that is heard; None: nobody can tell."""
        self.links: tuple[ChainLink, ...] = ()
        """The planned links."""
        self.joined: frozenset[str] = frozenset()
        """The members that are joined to the base station, itself included; empty while it is not heard."""
        self.dead: tuple[NamedEdge, ...] = ()
        """Those of the planned links that are dead."""
        self.silent: tuple[str, ...] = ()
        """Routers that pass nothing on."""
        self._since: dict[frozenset[str], tuple[bool | None, float]] = {}
        """Link, or :data:`WHOLE`, → what was last found of it, and since when."""

    def since_s(self, now_s: float) -> float:
        """How long the chain has held, been broken, or been unknown."""
        return now_s - self._since[WHOLE][1] if WHOLE in self._since else 0.0

    def forget(self) -> None:
        """Count all times anew from the next look: this peer has not watched, and may have missed a break."""
        self._since = {}

    def look(
        self,
        edges: Sequence[NamedEdge],
        places: Mapping[str, Point],
        sees_agent: Callable[[str, Point], bool | None],
        now_s: float,
        agent_at: Point | None = None,
    ) -> bool:
        """Look at all links; whether anything has changed.

        Args:
            edges: the planned links, from the base station outward.
            places: position of each router and of each member that is heard, metres.
            sees_agent: says whether a member that is somewhere sees the agent.
            now_s: the present time.
            agent_at: where an agent is that announces its place and is heard by anybody, metres; None: nobody knows.

        Complexity: O(k) lines of sight for k planned links that hold, else O(n²) for n members.
        """
        known = places if agent_at is None else {**places, self._agent: agent_at}
        found: dict[frozenset[str], bool | None] = {}
        for ends in edges:
            found[frozenset(ends)] = self._sees(ends, places, sees_agent)
        self._link_watch.routers.look(edges, found, places, now_s)
        self.silent = tuple(sorted(self._link_watch.routers.silent(now_s)))
        if self.silent:
            found |= {frozenset(ends): False for ends in edges if not set(ends).isdisjoint(self.silent)}
            places = {name: place for name, place in places.items() if name not in self.silent}
        self.dead = tuple(ends for ends in edges if found[frozenset(ends)] and self._is_dead(ends, known, now_s))
        found |= dict.fromkeys(map(frozenset, self.dead), False)
        ends_there = bool(edges) and self._agent in edges[-1]
        if ends_there and all(found.values()):
            self.holds, self.joined = True, frozenset(end for ends in edges for end in ends if end != self._agent)
        else:
            self.joined = self._join(places, now_s)
            seen = {
                sees_agent(name, places[name]) and not self._is_dead((name, self._agent), known, now_s)
                for name in self.joined
            }
            self.holds = True if True in seen else None if None in seen else False
        found[WHOLE] = self.holds
        before = self._since
        self._since = {
            what: before[what] if what in before and before[what][0] is sees else (sees, now_s)
            for what, sees in found.items()
        }
        self.links = tuple(
            ChainLink(ends=ends, sees=found[frozenset(ends)], since_s=now_s - self._since[frozenset(ends)][1])
            for ends in edges
        )
        return {what: sees for what, (sees, _) in before.items()} != found

    def _sees(
        self, ends: NamedEdge, places: Mapping[str, Point], sees_agent: Callable[[str, Point], bool | None]
    ) -> bool | None:
        """Whether the ends of a link see each other, and are within reach."""
        members = [end for end in ends if end != self._agent]
        if not members or any(end not in places for end in members):
            return None  # the former is an order of nobody's planner
        if len(members) == 1:
            return sees_agent(members[0], places[members[0]])
        return self._link_model.direct(places[members[0]], places[members[1]])

    def _is_dead(self, ends: NamedEdge, places: Mapping[str, Point], now_s: float) -> bool:
        """Whether a link whose ends see each other carries nothing; False if it is not known where they are."""
        one, other = ends
        known = one in places and other in places
        return known and self._link_watch.note(ends, (places[one], places[other]), now_s)

    def _join(self, places: Mapping[str, Point], now_s: float) -> frozenset[str]:
        """The members that lines of sight join to the base station, without dead links."""
        if self._base not in places:
            return frozenset()
        names = [self._base, *(name for name in places if name != self._base)]
        seen = self._link_model.matrix([places[name] for name in names])
        for one, other in np.argwhere(np.triu(seen, 1)).tolist():
            if self._is_dead((names[one], names[other]), places, now_s):
                seen[one, other] = seen[other, one] = False
        labels = component_labels(seen)
        return frozenset(
            name for name, label in zip(names, np.asarray(labels).tolist(), strict=True) if label == labels[0]
        )
