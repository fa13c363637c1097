"""Over whom a peer hears the others: which neighbour brings the words of each peer first."""

from __future__ import annotations

from typing import Final

from protocol.relaying.memory import MOST_ORIGINS

CALM_S: Final = 0.5
"""A neighbour counts for so long after it was the first to bring a word: else two equally short ways would take turns
with each word."""


class LastHops:
    """Notes who brings whose words. What is heard from a peer itself comes over nobody."""

    def __init__(self) -> None:
        self._hops: dict[str, tuple[str, float]] = {}
        """Peer → neighbour, and when it last was the first."""
        self._latest: dict[str, tuple[str, float]] = {}
        """Peer → the neighbour that has brought its latest message, and when."""

    def note(self, peer: str, neighbour: str, now_s: float) -> None:
        """A neighbour has brought something new that a peer says. O(1)."""
        before = self._hops.get(peer)
        self._latest[peer] = neighbour, now_s
        if before is None or neighbour in (peer, before[0]) or now_s - before[1] > CALM_S:
            self._hops[peer] = neighbour, now_s
            if len(self._hops) > MOST_ORIGINS:
                self.forget(next(iter(self._hops)))

    def forget(self, peer: str) -> None:
        """Nobody hears the peer any more."""
        self._hops.pop(peer, None)
        self._latest.pop(peer, None)

    def latest(self, peer: str, since_s: float) -> str:
        """The neighbour that has brought a peer's latest message; empty if none has come since some time."""
        neighbour, heard_s = self._latest.get(peer, ("", since_s))
        return neighbour if heard_s > since_s else ""

    def by_peer(self) -> dict[str, str]:
        """Peer → neighbour; the peer itself if there is nobody in between."""
        return {peer: neighbour for peer, (neighbour, _) in sorted(self._hops.items())}
