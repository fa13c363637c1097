"""Chooses the neighbour to hand a packet to. Each peer on the way chooses anew, by what it knows then.

The links of the plan in force are preferred, because the team keeps those until new ones hold. A link that is there by
chance may end at any moment. Where everybody hears everybody, the radios reach or route by themselves, and a packet
goes directly.
"""

from __future__ import annotations

import heapq
import math
from collections.abc import Collection, Mapping
from typing import Final, NamedTuple

from protocol.messages import NamedEdge

UNPLANNED: Final = 10.0
"""A link that is not in the plan costs as much as so many planned ones."""


class KnownLinks(NamedTuple):
    """What a peer knows of the team's links."""

    delivery: Mapping[str, Mapping[str, float]]
    """Peer → other peer → the share of messages that get through, as the first one measures it."""
    planned: Collection[NamedEdge] = ()


def next_hop(links: KnownLinks, here: str, to: str, passed: Collection[str] = ()) -> str | None:
    """The first peer on the cheapest path; None if there is no path. O(n² log n) for n peers.

    A link costs the expected number of transmissions (D. De Couto et al., MobiCom 2003, doi:10.1145/938985.939000).

    Args:
        links: as this peer knows them.
        here: this peer.
        to: where the packet is going.
        passed: peers that it must not visit again.
    """
    if links.delivery.get(here, {}).get(to) and _is_full_mesh(links.delivery):
        return to
    planned, settled = {frozenset(ends) for ends in links.planned}, set(passed) - {here}
    waiting: list[tuple[float, str, str]] = [(0.0, here, "")]
    while waiting:
        cost, peer, first = heapq.heappop(waiting)
        if peer == to:
            return first
        if peer in settled:
            continue
        settled.add(peer)
        if peer != here and peer not in links.delivery:
            continue  # it reports nothing, as the person's peer, and so it relays nothing
        for other in links.delivery.keys() | links.delivery.get(peer, {}).keys():
            if other not in settled and (share := _share(links.delivery, peer, other, here)) > 0.0:
                step = 1.0 if frozenset((peer, other)) in planned else UNPLANNED
                heapq.heappush(waiting, (cost + step / share, other, first or other))
    return None


def _share(delivery: Mapping[str, Mapping[str, float]], one: str, other: str, here: str) -> float:
    """The worse of what both ends measure. Of its own links a peer knows best."""
    there, back = delivery.get(one, {}).get(other, math.inf), delivery.get(other, {}).get(one, math.inf)
    share = there if one == here and there < math.inf else min(there, back)
    return share if share < math.inf else 0.0


def _is_full_mesh(delivery: Mapping[str, Mapping[str, float]]) -> bool:
    return all(shares.get(other) for peer, shares in delivery.items() for other in delivery if other != peer)
