"""Runs a :class:`~protocol.carrying.carrier.Carrier` in virtual time, for the data of simulated persons."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence

from agents.belief.links.data_routes import describe_arrival, describe_taken
from agents.core.records import AnyRecord
from protocol.buses.simulated_bus import SimulatedBus, VirtualTime
from protocol.carrying.carrier import Arrival, Carrier, CarrierEffect, Handover, KeepTexts, MaydayTaken
from protocol.carrying.channels import VOICE, Lane
from protocol.keys import CARRY, Address

WAKE_PERIOD_S = 0.05
"""Shortest time between two wake-ups. Bulk data needs no finer steps."""

VOICE_S = 0.02
VOICE_BYTES = 50
"""The period and the length of the packets of voice: Opus at 20 kbit/s, as the person's page sends it."""


class SimulatedData:
    """Carries the data of simulated persons in virtual time.

    Args:
        time: true time, which stands for mission time.
        carrier: the process's carrier.
        team: the team's name.
        bus: the process's bus.
        runs: says whether the process runs now.
        record: takes a record of the peer.
        kept: the texts that the previous process has stored.
        called: on the base station, takes the name of a person whose mayday has arrived.
        relay: sends a packet to a peer, in a given :class:`~protocol.carrying.channels.Lane`. If peers do not relay,
            this is None, and packets go over the plain bus.
    """

    def __init__(
        self,
        time: VirtualTime,
        carrier: Carrier,
        team: str,
        bus: SimulatedBus,
        runs: Callable[[], bool],
        record: Callable[[float, AnyRecord], None],
        kept: bytes,
        called: Callable[[str], None] = lambda _: None,
        relay: Callable[[str, Lane, bytes], None] | None = None,
    ) -> None:
        self.kept = kept
        self._relay = relay
        self.voice_sent = self.voice_arrived = 0
        """Numbers of voice packets that were sent and that arrived, since the owner has last reset these counters."""
        self._time = time
        self._carrier = carrier
        self._team = team
        self._bus = bus
        self._runs = runs
        self._record = record
        self._called = called
        self._due_s = math.inf
        self._carry_out([])

    def put(self, channel: str, payload: bytes) -> None:
        """Send a message of the peer itself."""
        self._carry_out(self._carrier.put(self._bus.peer, channel, payload, "", self._time.now_s))

    def talk(self) -> None:
        """Send one packet of voice."""
        self.voice_sent += 1
        self.put(VOICE, bytes(VOICE_BYTES))

    def hear(self, payload: bytes, over: Sequence[str] = ()) -> None:
        """Receive a packet from a neighbour, or one that the peers in ``over`` have relayed."""
        self._carry_out(self._carrier.hear(payload, self._time.now_s, over))

    def resume(self) -> None:
        """Go on after a pause."""
        self._wake(self._due_s)

    def _wake(self, due_s: float) -> None:
        if due_s == self._due_s and self._runs():
            self._due_s = math.inf
            self._carry_out(self._carrier.wake(self._time.now_s))

    def _carry_out(self, effects: list[CarrierEffect]) -> None:
        now_s = self._time.now_s
        for effect in effects:
            if isinstance(effect, Handover) and self._relay is not None:
                self._relay(effect.neighbour, effect.lane, effect.payload)
            elif isinstance(effect, Handover):
                self._bus.publish(Address(self._team, self._bus.peer, CARRY, to=effect.neighbour).key, effect.payload)
            elif isinstance(effect, Arrival) and effect.kind == "voice":
                self.voice_arrived += 1
            elif isinstance(effect, Arrival):
                self._record(now_s, describe_arrival(effect, now_s))
                if effect.caller:
                    self._called(effect.caller)
            elif isinstance(effect, MaydayTaken):
                self._record(now_s, describe_taken(effect))
            elif isinstance(effect, KeepTexts):
                self.kept = effect.content
        if (due_s := max(self._carrier.next_s, now_s + WAKE_PERIOD_S)) < self._due_s:
            self._due_s = due_s
            self._time.call_at(due_s, self._wake, due_s)
