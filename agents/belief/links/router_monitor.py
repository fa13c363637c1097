"""Detects routers that relay nothing. Such a router sends no reports, so it is judged by the members on its two sides.

Every voter checks the chain's links over routers, so that a new leader knows what was found. A router is *silent* in
any of these cases:

- The members on its two sides have not heard each other for :data:`PATIENCE_S`, although both are in its sight.
- The robot beyond the router is gone, and the team could hear that robot only over this router. Without this rule, the
  next plan would send another robot to the same position.
- The member on the base station's side was gone, and is heard again after the robot beyond the router has moved.
  Without this rule, the next plan would send that robot back.

The true cause may be that the member itself has failed. The other members cannot tell the difference.

If several routers are in a row, all count as silent, because nobody knows which router has failed.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from protocol.messages import NamedEdge, Point

PATIENCE_S: Final = 2.5
"""A router counts as silent when the members on its two sides have not heard each other for this time. The time is the
same as for links without routers (:mod:`agents.belief.links.link_monitor`)."""

MOVED_M: Final = 0.1
"""A robot that is this far from where it was has moved."""

TRIED_AGAIN_S: Final = 120.0
"""Time for which plans avoid a silent router, if they can. After this time, the router may have been repaired."""


class _Run(NamedTuple):
    """A *run*: a section of the chain from one member to the next, with the routers between them."""

    near: str
    routers: tuple[str, ...]
    far: str


class _Chain(NamedTuple):
    """The state of one chain at its last check."""

    runs: tuple[_Run, ...] = ()
    """The runs that are in sight."""
    there: frozenset[str] = frozenset()
    """The peers that were heard."""
    since_s: Mapping[_Run, float] = {}
    """Run → the time since which its ends have not heard each other."""


class RouterWatch:
    """Finds the routers that relay nothing.

    Args:
        peers: names on the roster; all others in a chain are routers.
        hears: returns the peers that a peer hears directly or over routers; None if it has not reported them.
    """

    def __init__(self, peers: Collection[str], hears: Callable[[str], frozenset[str] | None]) -> None:
        self._peers = frozenset(peers)
        self._hears = hears
        self._chains: dict[str, _Chain] = {}
        """Person → the chain to them at the last check."""
        self._found_s: dict[str, float] = {}
        """Silent router → the last time at which it was found silent."""
        self._left_from: dict[_Run, Point] = {}
        """Run whose near end is gone → the position of its far end at that time."""

    def look(
        self,
        edges: Sequence[NamedEdge],
        sees: Mapping[frozenset[str], bool | None],
        places: Mapping[str, Point],
        now_s: float,
        person: str = "",
    ) -> None:
        """Check the routers of one chain. O(k) for k links.

        Args:
            edges: the planned links, from the base station outward.
            sees: link → whether its ends see each other; None if that is unknown.
            places: the position of each router, and of each member that is heard.
            now_s: the present time.
            person: the person to whom the chain leads.
        """
        before = self._chains.get(person, _Chain())
        for run in before.runs:
            if run.far in before.there and run.far not in places and run.near in places:
                self._found_s |= dict.fromkeys(run.routers, now_s)
            if run.near in before.there and run.near not in places and run.far in places:
                self._left_from[run] = places[run.far]
            elif run.near in places and (left := self._left_from.pop(run, None)) is not None:
                has_moved = math.dist(left, places.get(run.far, left)) > MOVED_M
                self._found_s |= dict.fromkeys(run.routers if has_moved else (), now_s)

        # The person does not report whom they hear. So a run from the base station straight to the person counts as
        # failed if the base station is gone.
        cut_off = {
            run
            for run in self._over_routers(edges)
            if (run.near, run.far) == (edges[0][0], edges[-1][1]) and run.near not in places
        }
        runs = tuple(
            run
            for run in self._over_routers(edges)
            if (run.near in places or run.far in places or run in cut_off)
            and all(sees[frozenset(ends)] is not False for ends in _links(run))
        )

        unheard = {run: before.since_s.get(run, now_s) for run in runs if run in cut_off or not self._is_heard(run)}
        self._chains[person] = _Chain(runs, self._peers & places.keys(), unheard)
        for run, since_s in unheard.items():
            if now_s >= since_s + PATIENCE_S:
                self._found_s |= dict.fromkeys(run.routers, now_s)

    def silent(self, now_s: float) -> frozenset[str]:
        """Return the names of the routers that plans should avoid at present."""
        return frozenset(name for name, found_s in self._found_s.items() if now_s < found_s + TRIED_AGAIN_S)

    def _over_routers(self, edges: Sequence[NamedEdge]) -> Iterator[_Run]:
        near = ""
        routers = list[str]()
        for one, other in edges:
            if one in self._peers:
                near = one
                routers = []
            if other not in self._peers:
                routers.append(other)
            elif routers:
                yield _Run(near, tuple(routers), other)

    def _is_heard(self, run: _Run) -> bool:
        """Whether the ends of a run hear each other, as far as they have reported."""
        near = self._hears(run.near)
        far = self._hears(run.far)
        return (near is None or run.far in near) and (far is None or run.near in far)


def _links(run: _Run) -> Iterator[NamedEdge]:
    stops = (run.near, *run.routers, run.far)
    return pairwise(stops)
