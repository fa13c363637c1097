"""Numbers the peers of a team. Frames name a peer by one byte, and a set of peers by one bit for each peer."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from functools import lru_cache
from typing import TypeAlias

Peers: TypeAlias = int
"""A set of peers: bit n stands for the peer with the number n."""


class Members:
    """The peers of a team, as one of them sees them.

    Args:
        team: the team's name.
        names: the names of all peers, in the same order at each peer; at most 255.
        name: the name of this peer.
        base: the name of the base station.
        persons: the names of the persons' peers. These peers do not relay, because the team must not depend on a
            person.
        routers: the names of the peers that relay, and do not vote.
    """

    def __init__(
        self,
        team: str,
        names: Sequence[str],
        name: str,
        base: str,
        persons: Collection[str] = (),
        routers: Collection[str] = (),
    ) -> None:
        self.team = team
        self.names = tuple(names)
        self.name = name
        self.numbers = {one: number for number, one in enumerate(names)}
        self.own = self.numbers[name]
        self.everybody = self.among(names)
        self.base = self.among((base,))
        self.forwarders = self.everybody & ~self.among(persons)
        self.routers = self.among(routers)
        self.voters = self.forwarders & ~self.routers

    def among(self, names: Iterable[str]) -> Peers:
        """Return the set of the peers with these names. Other names are ignored."""
        peers = 0
        for name in names:
            if name in self.numbers:
                peers |= 1 << self.numbers[name]
        return peers


@lru_cache(maxsize=1024)  # the same few sets recur
def numbers_in(peers: Peers) -> tuple[int, ...]:
    """The numbers of the peers of a set, in rising order."""
    return tuple(number for number in range(peers.bit_length()) if peers >> number & 1)
