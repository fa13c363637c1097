"""Chooses a packet's next hop: its destination, unless a fault has cut that link.

If peers relay messages, the relays find the route themselves (:mod:`protocol.relaying`). Every peer that the relays
reach then counts as linked.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple


class KnownLinks(NamedTuple):
    """What a peer knows of the team's links."""

    linked: Collection[str]
    """The peers that this peer reaches."""
    helpers: Collection[str] = ()
    """The peers that would pass a packet on."""


def next_hop(links: KnownLinks, to: str, passed: Collection[str] = ()) -> str | None:
    """The peer that is to get a packet next; None if there is none.

    Args:
        links: the links as this peer knows them.
        to: the packet's destination.
        passed: the peers that the packet must not visit again.
    """
    if to in links.linked:
        return to
    return next((peer for peer in links.helpers if peer in links.linked and peer not in passed), None)
