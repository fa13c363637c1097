"""The faults of a simulated network's links, and a link that applies them to the messages that it carries.

Each link has two random streams of its own: one for the delays of a sound link, one for its faults. So events on one
link do not affect another, and a fault does not change the delay of messages that it spares.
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
    """``least_s`` plus a random time of mean ``mean_s``, which is at most ``2 * mean_s`` if uniform."""

    least_s: float
    mean_s: float
    tail: Literal["uniform", "exponential", "log-normal"] = "uniform"
    spikes: float = 0.0
    """Probability that a message takes ``spike_s`` longer."""
    spike_s: float = 0.0
    overtaking: bool = False
    """Whether a later message can arrive earlier."""

    def draw(self, chance: Random) -> float:
        """One delay, seconds."""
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
    """Neither messages nor tokens enter the link; those under way still arrive."""
    loss: float = 0.0
    """Probability that a publication is lost."""
    burst: float = 1.0
    """Mean number of publications lost in a row; 1: losses are independent."""
    duplicates: float = 0.0
    """Probability that a publication arrives twice."""
    corrupted: float = 0.0
    """Probability that it arrives as bytes that are no valid message. Damage that still decodes is not simulated."""
    delays: Delays | None = None
    """None: those of the network."""
    faded: float = 0.0
    """Probability that the radio does not carry a publication; besides ``loss``."""


SOUND: Final = LinkFaults()


class Link:
    """From one speaker to one hearer.

    Args:
        name: names the link's random streams: the network's seed, speaker and hearer.
        delays: of the sound link; uniform.
    """

    __slots__ = (
        "_chance",
        "_delays",
        "_last_arrival_s",
        "_last_token_s",
        "_losing",
        "_luck",
        "_name",
        "_passing",
        "_spread_s",
        "_wrong",
        "faults",
        "token",
    )

    def __init__(self, name: str, delays: Delays) -> None:
        self.faults = SOUND
        """All that is wrong with it, by fault or by radio."""
        self._wrong = SOUND
        self._passing = 1.0
        self.token = 0
        """Number of the speaker's attachment whose token the hearer sees, or soon will; 0: none."""
        self._name = name
        self._delays = delays
        self._spread_s = 2.0 * delays.mean_s
        self._chance = Random(f"{name}/delay")
        self._luck: Random | None = None
        self._losing = False
        self._last_arrival_s = self._last_token_s = 0.0

    @property
    def is_sound(self) -> bool:
        """Whether nothing is wrong with it besides its radio."""
        return self._wrong is SOUND or self._wrong == SOUND

    def set_faults(self, faults: LinkFaults) -> None:
        """Set what is wrong with it besides its radio."""
        self._wrong = faults
        self._combine()

    def set_passing(self, share: float) -> None:
        """Set the share of publications that the radio carries, 0 to 1."""
        self._passing = share
        self._combine()

    def _combine(self) -> None:
        if self._passing >= 1.0:
            self.faults = self._wrong
        elif self._passing > 0.0:
            self.faults = replace(self._wrong, faded=1.0 - self._passing)
        else:
            self.faults = replace(self._wrong, cut=True)

    def carry(self, now_s: float) -> float:
        """Arrival time of a message sent now, behind those under way; ignores faults."""
        arrival_s = now_s + self._delays.least_s + self._spread_s * self._chance.random()
        if arrival_s < self._last_arrival_s:
            return self._last_arrival_s
        self._last_arrival_s = arrival_s
        return arrival_s

    def carry_token(self, now_s: float) -> float:
        """Arrival time of a token's change now: behind all earlier messages and tokens."""
        self._last_token_s = max(self.carry(now_s), self._last_token_s)
        return self._last_token_s

    def heal(self) -> None:
        """Start afresh like a new connection: new messages do not wait for those still under way."""
        self._last_arrival_s = 0.0
        self._losing = False

    def carry_badly(self, publication: Received, now_s: float) -> Iterator[tuple[float, Received]]:
        """Arrival times and contents of a publication sent now: none, one or two."""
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
        """Lost independently, or in bursts by a Markov chain of two states: one loses all, the other nothing."""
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
