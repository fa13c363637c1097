"""The faults of a simulated network's links, and a link that applies them to the messages that it carries.

Each link has two random streams of its own: one for its delays without faults, and one for its faults. So events on one
link do not affect another link. A fault also leaves the delays of the unaffected messages unchanged.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass, replace
from random import Random
from typing import Final, Literal

from protocol.buses.bus import Received
from protocol.messages import MalformedMessage, decode

SPREAD: Final = 1.5
"""Standard deviation of the logarithm of log-normal delays."""


@dataclass(frozen=True, slots=True)
class Delays:
    """A distribution of delays: ``least_s`` plus a random time with the mean ``mean_s``.

    With a uniform ``tail``, the random time is at most ``2 * mean_s``.
    """

    least_s: float
    mean_s: float
    tail: Literal["uniform", "exponential", "log-normal"] = "uniform"
    spikes: float = 0.0
    """Probability that a message takes ``spike_s`` longer."""
    spike_s: float = 0.0
    overtaking: bool = False
    """Whether a later message can arrive earlier."""

    def draw(self, chance: Random) -> float:
        """Draw one delay, in seconds."""
        match self.tail:
            case "uniform":
                more_s = 2.0 * self.mean_s * chance.random()
            case "exponential":
                more_s = -self.mean_s * math.log(1.0 - chance.random())
            case "log-normal":
                more_s = self.mean_s * math.exp(SPREAD * chance.normalvariate() - 0.5 * SPREAD**2)
        return self.least_s + more_s + (self.spike_s if self.spikes and chance.random() < self.spikes else 0.0)


@dataclass(frozen=True, slots=True)
class LinkFaults:
    """The faults of one direction of a link."""

    cut: bool = False
    """Whether the link accepts neither messages nor tokens. Messages and tokens that are under way still arrive."""
    loss: float = 0.0
    """Probability that a publication is lost."""
    burst: float = 1.0
    """Mean number of publications that are lost in a row. With 1, losses are independent."""
    duplicates: float = 0.0
    """Probability that a publication arrives twice."""
    corrupted: float = 0.0
    """Probability that a publication arrives as bytes that are no valid message. Damage that still decodes is not
    simulated."""
    delays: Delays | None = None
    """The link's own delays; None if it has the network's."""
    faded: float = 0.0
    """Probability that the radio does not carry a publication. It applies in addition to ``loss``."""


SOUND: Final = LinkFaults()


class Link:
    """One direction of a simulated link, from a sender to a receiver.

    Args:
        name: the seed of the link's random streams, made of the network's seed, the sender and the receiver.
        delays: the uniform delays of the link while it has no fault.
    """

    __slots__ = (
        "_chance",
        "_delays",
        "_injected",
        "_last_arrival_s",
        "_last_token_s",
        "_losing",
        "_luck",
        "_name",
        "_passing",
        "_spread_s",
        "faults",
        "token",
    )

    def __init__(self, name: str, delays: Delays) -> None:
        self.faults = SOUND
        """The injected faults, combined with the radio's losses."""
        self._injected = SOUND
        self._passing = 1.0
        self.token = 0
        """The attachment number (``SimulatedBus.number``) of the sender's bus whose token the receiver sees, or soon
        will see. It is 0 if the receiver sees no token."""
        self._name = name
        self._delays = delays
        self._spread_s = 2.0 * delays.mean_s
        self._chance = Random(f"{name}/delay")
        self._luck: Random | None = None
        self._losing = False
        self._last_arrival_s = self._last_token_s = 0.0

    @property
    def is_sound(self) -> bool:
        """Whether the link has no injected fault. Its radio may still lose messages."""
        return self._injected is SOUND or self._injected == SOUND

    def set_faults(self, faults: LinkFaults) -> None:
        """Set the injected faults. The radio's losses stay as they are."""
        self._injected = faults
        self._combine()

    def set_passing(self, share: float) -> None:
        """Set the share of publications that the radio carries, 0 to 1."""
        self._passing = share
        self._combine()

    def _combine(self) -> None:
        if self._passing >= 1.0:
            self.faults = self._injected
        elif self._passing > 0.0:
            self.faults = replace(self._injected, faded=1.0 - self._passing)
        else:
            self.faults = replace(self._injected, cut=True)

    def carry(self, now_s: float) -> float:
        """Return the arrival time of a message that is sent now. It overtakes no message. Faults are ignored."""
        arrival_s = now_s + self._delays.least_s + self._spread_s * self._chance.random()
        if arrival_s < self._last_arrival_s:
            return self._last_arrival_s
        self._last_arrival_s = arrival_s
        return arrival_s

    def carry_token(self, now_s: float) -> float:
        """Return the arrival time of a token's change that is sent now, behind all earlier messages and tokens."""
        self._last_token_s = max(self.carry(now_s), self._last_token_s)
        return self._last_token_s

    def heal(self) -> None:
        """Start afresh like a new connection: new messages do not wait for those still under way."""
        self._last_arrival_s = 0.0
        self._losing = False

    def carry_badly(self, publication: Received, now_s: float) -> Iterator[tuple[float, Received]]:
        """Yield the time and content of each arrival of a publication on a faulty link. It arrives 0 to 2 times."""
        faults = self.faults
        luck = self._luck or Random(f"{self._name}/faults")
        self._luck = luck
        sound_delay_s = self._delays.draw(self._chance)
        if faults.cut or self._is_lost(faults, luck) or (faults.faded and luck.random() < faults.faded):
            return

        delays = self._delays
        delay_s = sound_delay_s
        if faults.delays is not None:
            delays = faults.delays
            delay_s = faults.delays.draw(luck)
        arrival_s = now_s + delay_s
        if not delays.overtaking:
            self._last_arrival_s = arrival_s = max(arrival_s, self._last_arrival_s)

        yield arrival_s, _corrupt(publication, luck) if luck.random() < faults.corrupted else publication
        if luck.random() < faults.duplicates:
            yield arrival_s + delays.draw(luck), publication

    def _is_lost(self, faults: LinkFaults, luck: Random) -> bool:
        """Draw whether a publication is lost.

        Losses are independent, or come in bursts. Bursts follow a Markov chain with two states: one state loses every
        publication, and the other loses none.
        """
        if faults.burst <= 1.0 or faults.loss >= 1.0:
            return luck.random() < faults.loss
        ends = 1.0 / faults.burst
        begins = ends * faults.loss / (1.0 - faults.loss)
        self._losing = luck.random() < (1.0 - ends if self._losing else begins)
        return self._losing


def _corrupt(publication: Received, luck: Random) -> Received:
    """Change, cut off or insert some bytes, so that the payload is no valid message any more."""
    payload = bytearray(publication.payload)
    place = luck.randrange(len(payload) + 1)
    match luck.randrange(3):
        case 0:
            del payload[place:]
        case 1:
            payload[place:place] = luck.randbytes(luck.randint(1, 8))
        case 2:
            payload[place : place + 4] = luck.randbytes(4)
    try:
        decode(bytes(payload))
    except MalformedMessage:
        return Received(publication.key, bytes(payload))
    return Received(publication.key, b"\xff" + payload)
