"""Updates the links of a simulated team from the radio model, as the peers move."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import combinations
from typing import Final

import numpy as np

from agents.simulated.changing_floor import ChangingFloor
from launcher.simulate.virtual_team.shared_channel import SharedChannel
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from planning.radio.coverage import Coverage
from planning.radio.facing import Facing
from protocol.buses.simulated_bus import SimulatedNetwork, VirtualTime

LOOK_S: Final = 0.2
"""Time between two updates of the links. A robot moves 0.2 m meanwhile."""

RATES_S: Final = 1.0
"""Time between two choices of each link's rate."""


class SimulatedRadio:
    """Sets the share of messages that each link delivers, from the peers' positions.

    Args:
        time: true time, before the mission begins.
        network: the team's network.
        peers: all peers, by name.
        coverage: the true radio model.
        floor: the true floor at each time.
        channel: gets the rate of each link. If this is None, messages take no airtime.
        persons: the peers whose bodies may shadow their radios.
    """

    def __init__(
        self,
        time: VirtualTime,
        network: SimulatedNetwork,
        peers: Mapping[str, SimulatedPeer],
        coverage: Coverage,
        floor: ChangingFloor,
        channel: SharedChannel | None = None,
        persons: Iterable[str] = (),
    ) -> None:
        self._floor = floor
        self._channel = channel
        self._facing = Facing(persons)
        self._time = time
        self._network = network
        self._peers = peers
        self._coverage = coverage
        self._pairs = tuple(combinations(peers, 2))
        self._shares = [1.0] * len(self._pairs)
        self._rated_s = -RATES_S
        time.call_at(0.0, self._update)

    def _update(self) -> None:
        """Update the links that have changed, and schedule the next update. O(n²) for n peers."""
        now_s = self._time.now_s
        places = {name: peer.place for name, peer in self._peers.items()}
        nodes = [at for peer in self._peers.values() for node, at in peer.nodes.items() if node not in self._peers]
        self._coverage = self._floor.cover(self._coverage.among(nodes), now_s).facing(self._facing.note(places))

        starts, ends = ([places[pair[side]] for pair in self._pairs] for side in (0, 1))
        # Rounding avoids many small changes, and gives 1 where hardly anything is lost.
        shares = self._coverage.shares(starts, ends).round(2).tolist()
        for pair, before, share in zip(self._pairs, self._shares, shares, strict=True):
            if share != before:
                self._set(pair, share)
        self._shares = shares

        if self._channel is not None and now_s >= self._rated_s + RATES_S - 0.5 * LOOK_S:
            self._rated_s = now_s
            margins_db = self._coverage.margins_db(starts, ends)
            are_routed = np.array(shares) > self._coverage.delivery(margins_db) + 0.1
            self._channel.set_links(zip(self._pairs, margins_db.tolist(), are_routed.tolist(), strict=True))

        self._time.call_at(now_s + LOOK_S, self._update)

    def _set(self, pair: tuple[str, str], share: float) -> None:
        one, other = pair
        self._network.set_passing(one, other, share)
        self._network.set_passing(other, one, share)
