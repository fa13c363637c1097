"""Passes every message of a simulated team to a listener."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeAlias

from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from protocol.messages import Envelope, decode

Listener: TypeAlias = Callable[[float, Envelope], None]
"""A function that is called with the mission time in seconds and a message."""


def run_listening(listener: Listener, team: SimulatedTeam, until_s: float) -> float:
    """Run the team until ``until_s``, and return that time. The listener's exceptions are raised here."""

    def hear(peer: SimulatedPeer, _key: str, payload: bytes) -> None:
        # The listener runs as a separate event. Otherwise, a failure of the listener would count as a failure of the
        # peer.
        team.time.call_at(peer.true_s, listener, peer.true_s, decode(payload))

    for peer in team.peers.values():
        peer.said = hear
    team.time.run_until(until_s)
    return until_s
