"""Runs a :class:`~protocol.carrying.carrier.Carrier` in virtual time, for the data of simulated persons."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence

from agents.records import AnyRecord
from agents.team.data_routes import describe_arrival, describe_taken
from protocol.buses.simulated_bus import SimulatedBus, VirtualTime
from protocol.carrying.carrier import Arrival, Carrier, CarrierEffect, Handover, KeepTexts, MaydayTaken
from protocol.carrying.channels import VOICE, Lane
from protocol.keys import CARRY, Address

LOOK_S = 0.05
"""Least time between two wake-ups. No bulk needs more."""

VOICE_S = 0.02
VOICE_BYTES = 50
"""The period and the length of the packets of voice: Opus at 20 kbit/s, as the person's page sends it."""


class SimulatedData:
    """Carries the data of simulated persons in virtual time.

    Args:
        time: true time, which stands for mission time.
        carrier: of the process.
        team: its name.
        bus: of the process.
        runs: says whether the process runs now.
        record: takes a record of the peer.
        kept: what the process before has kept of its texts.
        called: is told the name of a person whose mayday has arrived, if this is the base station.
        relay: takes a packet for a peer in a lane, where peers relay; None: packets go over the bus.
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
        """Packets since the owner has last set them to zero."""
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
        """Take a neighbour's packet, or one that some peers have relayed."""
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
        if (due_s := max(self._carrier.next_s, now_s + LOOK_S)) < self._due_s:
            self._due_s = due_s
            self._time.call_at(due_s, self._wake, due_s)
