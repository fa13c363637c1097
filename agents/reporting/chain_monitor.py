"""Watches whether the chain from the base station to a person holds, which of its links hold, and since when.

A link's measurement decides (:mod:`agents.belief.links.link_meter`). The map decides only where nothing is measured.
Where peers relay messages, the chain holds only while *probes* (test messages along the chain) come back
(:mod:`agents.belief.links.probes`). Every voter (the base station and each robot) watches the chain, so that a new
leader knows since when the chain is broken.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from itertools import combinations, filterfalse
from typing import Final, NamedTuple

import numpy as np

from agents.belief.links.link_monitor import LinkWatch
from agents.belief.links.team_links import LinkFinding
from agents.reporting.believed_links import with_unlinked
from planning.arrays import Bools
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from protocol.messages import ChainLink, NamedEdge, Point

WHOLE: Final = frozenset[str]()
"""The key of the chain as a whole, in a mapping whose other keys are the ends of links."""


class Probed(NamedTuple):
    """What the probes show of the chain to one person."""

    peers: Collection[str]
    """The base station, and the peers from which a probe has lately come back."""
    has_peer: bool
    """Whether the person carries a peer, which would reply."""
    is_routed: bool
    """Whether the network may route by itself. A reply of the person then shows contact, whatever the map says."""


class ChainWatch:
    """Tells whether the chain and each of its links hold, and since when.

    Args:
        links: returns the link model on the present map.
        base: name of the base station.
        agent: name of the person.
        link_watch: knows which links carry nothing, though their ends see each other.
        measured: says what has been measured of the link between two members by a time; None: nothing.
    """

    def __init__(
        self,
        links: Callable[[], LinkModel],
        base: str,
        agent: str,
        link_watch: LinkWatch,
        measured: Callable[[str, str, float], LinkFinding | None] = lambda *_: None,
    ) -> None:
        self._link_model = links
        self._base = base
        self._agent = agent
        self._link_watch = link_watch
        self._measured = measured
        self.holds: bool | None = None
        """Whether links join the person to a base station that is heard; None: nobody can tell."""
        self.by_map = True
        """Whether ``holds`` depends on a link that nobody measures."""
        self.lacks_probe = False
        """Whether the chain is broken only because no probe comes back."""
        self.links: tuple[ChainLink, ...] = ()
        """The planned links."""
        self.joined: frozenset[str] = frozenset()
        """The members that are joined to the base station, itself included; empty while it is not heard."""
        self.dead: tuple[NamedEdge, ...] = ()
        """The planned links that carry nothing, although their ends see each other."""
        self.silent: tuple[str, ...] = ()
        """The routers that do not run Sightline, and have stopped relaying."""
        self._since: dict[frozenset[str], tuple[bool | None, float]] = {}
        """Link, or :data:`WHOLE` → its last state, and since when it has had that state."""

    def since_s(self, now_s: float) -> float:
        """How long the chain has held, been broken, or been unknown."""
        return now_s - self._since[WHOLE][1] if WHOLE in self._since else 0.0

    def forget(self) -> None:
        """Restart all durations at the next look, because this peer has not watched and may have missed a break."""
        self._since = {}

    def look(
        self,
        edges: Sequence[NamedEdge],
        places: Mapping[str, Point],
        sees_agent: Callable[[str, Point], bool | None],
        now_s: float,
        agent_at: Point | None = None,
        probed: Probed | None = None,
        unplaced: Sequence[str] = (),
    ) -> bool:
        """Check all links, and return whether anything has changed.

        Args:
            edges: the planned links, from the base station outward.
            places: position of each router and of each member that is heard, metres.
            sees_agent: says whether a member at a position sees the person.
            now_s: the present time.
            agent_at: the position that the person announces, if anybody receives it, metres; None: nobody knows.
            probed: what the probes show; None: the team sends none.
            unplaced: the routers that relay at an unknown position. Only their measured links count.

        Complexity: O(k) lines of sight for k planned links that hold, else O(n²) for n members.
        """
        # The planned links by the map, without those that are known to carry nothing.
        known = places if agent_at is None else {**places, self._agent: agent_at}
        found: dict[frozenset[str], bool | None] = {}
        for ends in edges:
            found[frozenset(ends)] = self._sees(ends, places, sees_agent)
        self._link_watch.routers.look(edges, found, places, now_s, self._agent)
        self.silent = tuple(sorted(filterfalse(self._link_watch.is_peer, self._link_watch.routers.silent(now_s))))
        if self.silent:
            found |= {frozenset(ends): False for ends in edges if not set(ends).isdisjoint(self.silent)}
            places = {name: place for name, place in places.items() if name not in self.silent}
        self.dead = tuple(ends for ends in edges if found[frozenset(ends)] and self._is_dead(ends, known, now_s))
        found |= dict.fromkeys(map(frozenset, self.dead), False)

        # The planned links by their measurements.
        findings = self._judge(edges, found, places, now_s)
        found |= {frozenset(ends): False for ends, one in zip(edges, findings, strict=True) if one.holds is False}
        is_whole = bool(edges) and self._agent in edges[-1] and all(one.holds for one in findings)
        self.by_map = not findings or any(one.rests_on == "map" for one in findings)
        if probed is not None and not probed.has_peer:  # the probe ends at the last robot
            mute = {name for name in places if self._link_watch.is_peer(name) and name not in probed.peers}
            is_whole = is_whole and mute.isdisjoint(near for near, _ in edges)
            places = {name: place for name, place in places.items() if name not in mute}

        # The chain as a whole: the planned chain, or else any other.
        if is_whole:
            self.holds, self.joined = True, frozenset(end for ends in edges for end in ends if end != self._agent)
        else:
            self._search(places, unplaced, known, sees_agent, now_s)

        # The probes overrule the links.
        self.lacks_probe = False
        if probed is not None and probed.has_peer and self.joined:
            if self._agent not in probed.peers:
                self.lacks_probe = self.holds is not False
                self.holds = False
                self.by_map = False
            elif probed.is_routed:
                self.holds = True
                self.by_map = False

        # Since when each link, and the chain, has been in its state.
        found[WHOLE] = self.holds
        before = self._since
        self._since = {
            what: before[what] if what in before and before[what][0] is sees else (sees, now_s)
            for what, sees in found.items()
        }
        self.links = tuple(
            ChainLink(
                ends=ends,
                sees=found[frozenset(ends)],
                since_s=now_s - self._since[frozenset(ends)][1],
                holds=finding.holds,
                rests_on=finding.rests_on,
                delivery=finding.delivery,
            )
            for ends, finding in zip(edges, findings, strict=True)
        )
        return {what: sees for what, (sees, _) in before.items()} != found

    def _judge(
        self,
        edges: Sequence[NamedEdge],
        sees: Mapping[frozenset[str], bool | None],
        places: Mapping[str, Point],
        now_s: float,
    ) -> list[LinkFinding]:
        """Whether each planned link holds. A router that is no peer is judged by the peers that it joins."""
        findings = []
        is_peer = self._link_watch.is_peer
        for row, ends in enumerate(edges):
            near = next((one for one, _ in reversed(edges[: row + 1]) if is_peer(one)), ends[0])
            far = next((other for _, other in edges[row:] if is_peer(other)), ends[1])
            found = self._measured(near, far, now_s)
            if found is None or ((near, far) != ends and found.rests_on != "heard"):
                found = LinkFinding(sees[frozenset(ends)])
            elif near not in places and far not in places:
                found = LinkFinding(None, found.rests_on)  # the link lies beyond a gap, where it may well hold
            elif found.holds and any(end != self._agent and end not in places for end in (near, far)):
                found = LinkFinding(None, found.rests_on)  # an end is not heard, so the report may be stale
            findings.append(found)
        return findings

    def _search(
        self,
        places: Mapping[str, Point],
        unplaced: Sequence[str],
        known: Mapping[str, Point],
        sees_agent: Callable[[str, Point], bool | None],
        now_s: float,
    ) -> None:
        """Look for any chain to the person, because the planned chain is not whole."""
        self.joined, surely = self._join(places, unplaced, now_s)
        ends: dict[str, LinkFinding] = {}
        for name in sorted(self.joined):
            found = self._measured(name, self._agent, now_s)
            if name not in places:
                found = found or LinkFinding(None)
            elif found is None or found.rests_on == "heard":  # the planner learns of dead links here
                seen = sees_agent(name, places[name]) and not self._is_dead((name, self._agent), known, now_s)
                found = found or LinkFinding(seen)
            ends[name] = found

        verdicts = {found.holds for found in ends.values()}
        self.holds = True if True in verdicts else None if None in verdicts else False
        measured = {name for name, found in ends.items() if found.rests_on != "map"}
        if self.holds:
            self.by_map = not any(ends[name].holds for name in measured & surely)
        else:
            self.by_map = self.holds is None or (bool(ends) and not measured)

    def _sees(
        self, ends: NamedEdge, places: Mapping[str, Point], sees_agent: Callable[[str, Point], bool | None]
    ) -> bool | None:
        """Whether the ends of a link see each other, and are within reach."""
        members = [end for end in ends if end != self._agent]
        if not members or any(end not in places for end in members):
            return None  # an end is not heard; no planner orders a link without a member
        if len(members) == 1:
            return sees_agent(members[0], places[members[0]])
        return self._link_model().direct(places[members[0]], places[members[1]])

    def _is_dead(self, ends: NamedEdge, places: Mapping[str, Point], now_s: float) -> bool:
        """Whether a link whose ends see each other carries nothing; False if it is not known where they are."""
        one, other = ends
        known = one in places and other in places
        return known and self._link_watch.note(ends, (places[one], places[other]), now_s)

    def _join(
        self, places: Mapping[str, Point], unplaced: Sequence[str], now_s: float
    ) -> tuple[frozenset[str], frozenset[str]]:
        """The members that any links join to the base station, and the members that measured links alone join."""
        if self._base not in places:
            return frozenset(), frozenset()

        names = [self._base, *(name for name in places if name != self._base)]
        linked = with_unlinked(self._link_model().matrix([places[name] for name in names]), len(unplaced))
        names += unplaced
        measured = np.eye(len(names), dtype=np.bool_)
        is_heard = False
        for one, other in combinations(range(len(names)), 2):
            ends = names[one], names[other]
            holds = bool(linked[one, other]) and not self._is_dead(ends, places, now_s)
            if (found := self._measured(*ends, now_s)) is not None:
                holds = bool(found.holds)
                is_heard = is_heard or found.rests_on == "heard"
                measured[one, other] = measured[other, one] = holds
            linked[one, other] = linked[other, one] = holds

        surely = _with_first(names, measured)
        # Peers also hear each other through routers, so the map is not needed to tell which peers the routers join.
        return surely if is_heard else _with_first(names, linked), surely


def _with_first(names: Sequence[str], linked: Bools) -> frozenset[str]:
    """The names that the links (n, n) join to the first name."""
    labels = np.asarray(component_labels(linked)).tolist()
    return frozenset(name for name, label in zip(names, labels, strict=True) if label == labels[0])
