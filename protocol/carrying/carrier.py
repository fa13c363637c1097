"""One peer's part in carrying users' data: it takes messages in, hands packets on, and delivers what is for it.

The base station sends to the person; every other peer sends to the base station. A pure core: it knows no clock, socket
or thread. Times are mission time, seconds.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping
from typing import Final, Literal, NamedTuple, TypeAlias

import msgspec
from msgspec import structs

from protocol.carrying import channels
from protocol.carrying.channels import BUILT_IN, LONGEST_BYTES, ChannelKind
from protocol.carrying.notices import Capacity, PastText, Receipt, digest_of
from protocol.carrying.pacing import Pacer
from protocol.carrying.packets import (
    PIECE_BYTES,
    Acknowledgement,
    Cargo,
    Datum,
    Echo,
    Packet,
    Probe,
    Sound,
    StreamPiece,
    decode_packet,
    encode_packet,
)
from protocol.carrying.routes import KnownLinks, next_hop
from protocol.carrying.streams import Inflow, Outflow
from protocol.keys import is_name

LOOK_S: Final = 0.05
"""While messages wait, it looks so often for a route, and for packets without an answer."""

PROBE_S: Final = 1.0
PROBE_BYTES: Final = 4_000
"""Period and padding of the probes between the two ends."""

OVERTAKEN_S: Final = 0.02
"""A piece is lost if one has arrived that was sent so much later."""

TEXT_WINDOW_BYTES: Final = PIECE_BYTES
"""Length of the texts of one channel that may be under way."""

PAST_TEXTS: Final = 100
"""Number of texts of each channel that a peer can tell a program which comes later. So no flood hides a mayday."""


class Handover(NamedTuple):
    """Send a packet to a neighbour."""

    neighbour: str
    payload: bytes
    is_bulk: bool


class Arrival(NamedTuple):
    """Give a message to the programs at this peer."""

    datum: Datum
    kind: ChannelKind
    links: int
    """Over how many its last piece has come."""


class KeepTexts(NamedTuple):
    """Put this on the disk before the effects that follow, and give it to this peer's next process."""

    content: bytes


CarrierEffect: TypeAlias = Handover | Arrival | KeepTexts | Receipt | Capacity


class _Texts(msgspec.Struct):
    """What survives a restart."""

    outflows: dict[str, Outflow] = {}
    arrived: dict[str, tuple[int, int]] = {}
    """Origin and channel, also of bulk → stream and number of the piece that begins the next message."""
    past: list[PastText] = []


class Carrier:
    """See the module.

    Args:
        name, incarnation: of this peer.
        to: the peer that it sends to; None: there is none, as the person carries no device.
        declared: the channels besides the built-in ones.
        links: returns what this peer knows of the links.
        probes: whether it measures the capacity, as the two ends do.
        kept: the content of the last :class:`KeepTexts` of the process before; empty or damaged: it begins anew.
    """

    def __init__(
        self,
        name: str,
        incarnation: int,
        to: str | None,
        declared: Mapping[str, ChannelKind],
        links: Callable[[], KnownLinks],
        *,
        probes: bool = False,
        kept: bytes = b"",
    ) -> None:
        self._name, self._incarnation, self._to, self._links = name, incarnation, to, links
        self._kinds = {**declared, **BUILT_IN}
        try:
            self._texts = msgspec.msgpack.decode(kept, type=_Texts)
        except msgspec.DecodeError:
            self._texts = _Texts()
        self._outflows = dict(self._texts.outflows)
        self._inflows = {source: Inflow(*reached) for source, reached in self._texts.arrived.items()}
        """By channel, and by ``origin/channel``."""
        self._pacer = Pacer()
        self._sends_s = -math.inf if self._outflows else math.inf
        self._probes_s = -math.inf if probes and to is not None else math.inf
        self._echo: tuple[Echo, float] | None = None
        """The last one, and when it came."""
        self._confirmed_bytes = 0
        """Since the last probe."""
        self._voice_until_s = self._voice_refused_s = -math.inf
        """When the voice sent so far would have left at its greatest rate; when the last refusal was told."""
        self._sounded_s: dict[tuple[str, str], float] = {}
        """Origin and channel → when the latest sound was taken that has been delivered."""

    @property
    def next_s(self) -> float:
        """When to call :meth:`wake`."""
        return min(self._sends_s, self._probes_s)

    @property
    def past_texts(self) -> tuple[PastText, ...]:
        """The latest texts that this peer has sent and received, the oldest first."""
        return tuple(self._texts.past)

    def put(self, sender: str, channel: str, payload: bytes, encoding: str, now_s: float) -> list[CarrierEffect]:
        """Take a program's message, or refuse it."""
        kind = self._kinds.get(channel)
        if reason := self._object_to(sender, channel, kind, len(payload)):
            return [_receipt(Datum(sender[:32], channel[:32], payload), "refused", reason)]
        datum = Datum(sender, channel, payload, encoding[:200], now_s)
        if kind == "voice":
            return list(self._sound(datum, now_s))
        outflow = self._outflows.setdefault(channel, Outflow(self._incarnation))
        outflow.waiting.append(datum)
        effects: list[CarrierEffect] = []
        if kind == "text":
            self._texts.outflows[channel] = outflow
            self._remember(datum, "waiting")
            effects.append(self._keep())
        return [*effects, _receipt(datum, "accepted"), *self._send(now_s)]

    def hear(self, payload: bytes, now_s: float) -> list[CarrierEffect]:
        """Take a neighbour's packet."""
        packet = decode_packet(payload)
        if packet is None or self._name in packet.passed:
            return []
        if packet.to != self._name:
            return list(self._hand_on(structs.replace(packet, passed=(*packet.passed, self._name))))
        origin, cargo = packet.passed[0], packet.cargo
        match cargo:
            case Sound(datum) if self._kinds.get(datum.channel) == "voice":
                is_next = datum.taken_s > self._sounded_s.get((origin, datum.channel), -math.inf)
                if is_next and abs(now_s - datum.taken_s) <= channels.VOICE_LATE_S:
                    self._sounded_s[origin, datum.channel] = datum.taken_s
                    return [Arrival(datum, "voice", len(packet.passed))]
            case StreamPiece():
                return list(self._take_piece(packet, cargo, now_s))
            case Acknowledgement() if origin == self._to:
                return [*self._take_answer(cargo, len(packet.passed), now_s), *self._send(now_s)]
            case Probe():
                return list(self._start(origin, Echo(packet.sent_s, (*packet.passed, self._name)), now_s))
            case Echo() if origin == self._to and cargo.answers_s < now_s:
                self._echo = cargo, now_s
        return []

    def wake(self, now_s: float) -> list[CarrierEffect]:
        """Send what is due."""
        effects = list(self._send(now_s)) if now_s >= self._sends_s else []
        if now_s >= self._probes_s and self._to is not None:
            effects += [self._capacity(now_s), *self._start(self._to, Probe(bytes(PROBE_BYTES)), now_s)]
            self._probes_s, self._confirmed_bytes = now_s + PROBE_S, 0
        return effects

    def _object_to(self, sender: str, channel: str, kind: ChannelKind | None, length: int) -> str:
        """Why a message is refused, and what to do; empty if it is not."""
        if not is_name(sender):
            return "the sender in the key is not a name; use up to 32 lower-case letters, digits and _, a letter first"
        if kind is None:
            return f"there is no such channel; use one of {', '.join(sorted(self._kinds))}, or declare it in [channels]"
        if self._to is None:
            return "the person carries no peer that could receive it; set device = true in [agent]"
        if length > LONGEST_BYTES[kind]:
            return f"it has {length} bytes, and {kind} allows {LONGEST_BYTES[kind]}; split it"
        outflow = self._outflows.get(channel)
        if outflow is not None and (
            len(outflow.waiting) >= channels.MOST_WAITING
            or outflow.waiting_bytes + length > channels.WAITING_BYTES[kind]
        ):
            waits = f"{len(outflow.waiting)} messages with {outflow.waiting_bytes} bytes wait in this channel"
            return f"{waits}; send it again after the next receipt that says 'delivered'"
        return ""

    def _sound(self, datum: Datum, now_s: float) -> Iterator[CarrierEffect]:
        assert self._to is not None
        lasts_s = 8.0 * (len(datum.payload) + channels.VOICE_HEAD_BYTES) / channels.VOICE_BIT_S
        until_s, reason = max(self._voice_until_s, now_s) + lasts_s, ""
        if until_s > now_s + channels.VOICE_LATE_S:
            reason = f"voice is limited to {channels.VOICE_BIT_S // 1000} kbit/s; lower the rate of the encoder"
        elif sent := list(self._start(self._to, Sound(datum), now_s)):
            self._voice_until_s = until_s
            yield from sent
        else:
            reason = f"there is no route to {self._to}, and voice is not kept; repeat it later, or send a text"
        if reason and now_s >= self._voice_refused_s + PROBE_S:
            self._voice_refused_s = now_s
            yield _receipt(datum, "refused", reason)

    def _send(self, now_s: float) -> Iterator[CarrierEffect]:
        """Send the pieces that windows and rate allow: texts first, and bulk by turns of its channels."""
        busy = {channel: outflow for channel, outflow in self._outflows.items() if outflow.waiting}
        self._sends_s = now_s + LOOK_S if busy else math.inf
        if not busy or self._to is None or next_hop(self._links(), self._name, self._to) is None:
            return
        pacer, bulk = self._pacer, [channel for channel in busy if self._kinds.get(channel) == "bulk"]
        for channel, outflow in busy.items():
            is_lost = outflow.give_up(max(now_s - pacer.patience_s, outflow.answered_s - OVERTAKEN_S))
            if channel in bulk:
                if is_lost:
                    pacer.lost(now_s)
                continue
            while outflow.flying_bytes < TEXT_WINDOW_BYTES and (piece := outflow.next_piece(now_s)):
                yield from self._start(self._to, piece, now_s)
        flying_bytes = sum(busy[channel].flying_bytes for channel in bulk)
        while bulk and (not flying_bytes or flying_bytes + PIECE_BYTES <= pacer.window_bytes):
            if now_s < pacer.next_s:
                self._sends_s = min(self._sends_s, pacer.next_s)
                break
            channel = bulk.pop(0)
            if (piece := busy[channel].next_piece(now_s)) is not None:
                length = busy[channel].flying[piece.number][1]
                flying_bytes += length
                pacer.sent(length, now_s)
                bulk.append(channel)
                self._outflows[channel] = self._outflows.pop(channel)  # the others come first next time
                yield from self._start(self._to, piece, now_s, is_bulk=True)

    def _take_piece(self, packet: Packet, piece: StreamPiece, now_s: float) -> Iterator[CarrierEffect]:
        origin, channel = packet.passed[0], piece.datum.channel
        kind, source = self._kinds.get(channel), f"{origin}/{channel}"
        inflow = self._inflows.get(source)
        if kind is None or kind == "voice" or (inflow is not None and piece.stream < inflow.stream):
            return
        if inflow is None or piece.stream > inflow.stream or piece.first > inflow.below:
            inflow = self._inflows[source] = Inflow(piece.stream, piece.first)
        arrived = list(inflow.take(piece, LONGEST_BYTES[kind]))
        if arrived:
            self._texts.arrived[source] = inflow.stream, inflow.below - len(inflow.parts)
            for datum in arrived if kind == "text" else ():
                self._remember(datum, "received")
            yield self._keep()
        yield from (Arrival(datum, kind, len(packet.passed)) for datum in arrived)
        yield from self._start(origin, inflow.answer(channel, packet.sent_s), now_s)

    def _take_answer(self, answer: Acknowledgement, links: int, now_s: float) -> Iterator[CarrierEffect]:
        outflow = self._outflows.get(answer.channel)
        if outflow is None or answer.answers_s > now_s:
            return
        whole, confirmed_bytes = outflow.acknowledge(answer)
        self._confirmed_bytes += confirmed_bytes
        if self._kinds.get(answer.channel) == "bulk":
            self._pacer.answered(now_s - answer.answers_s, confirmed_bytes, links, now_s)
        elif whole:
            past = self._texts.past
            for row, text in enumerate(past):
                if (text.channel, text.state) == (answer.channel, "waiting") and text.at_s <= whole[-1].taken_s:
                    past[row] = structs.replace(text, state="delivered")
            yield self._keep()
        yield from (_receipt(datum, "delivered") for datum in whole)

    def _capacity(self, now_s: float) -> Capacity:
        waiting = {channel: outflow.waiting_bytes for channel, outflow in self._outflows.items() if outflow.waiting}
        if self._echo is None or now_s > self._echo[1] + 2.0 * PROBE_S:
            return Capacity(route=(), round_trip_s=None, at_least_bit_s=0, waiting_bytes=waiting)
        echo, round_trip_s = self._echo[0], self._echo[1] - self._echo[0].answers_s
        lasted_s = PROBE_S + now_s - self._probes_s
        bit_s = min(8.0 * max(PROBE_BYTES / round_trip_s, self._confirmed_bytes / lasted_s), channels.BULK_BIT_S)
        return Capacity(route=echo.route, round_trip_s=round_trip_s, at_least_bit_s=int(bit_s), waiting_bytes=waiting)

    def _start(self, to: str, cargo: Cargo, now_s: float, *, is_bulk: bool = False) -> Iterator[Handover]:
        return self._hand_on(Packet((self._name,), to, now_s, is_bulk, cargo))

    def _hand_on(self, packet: Packet) -> Iterator[Handover]:
        if (neighbour := next_hop(self._links(), self._name, packet.to, packet.passed)) is not None:
            yield Handover(neighbour, encode_packet(packet), packet.is_bulk)

    def _remember(self, datum: Datum, state: Literal["waiting", "received"]) -> None:
        text = datum.payload.decode(errors="replace")
        past = self._texts.past
        past.append(PastText(sender=datum.sender, channel=datum.channel, text=text, at_s=datum.taken_s, state=state))
        rows = [row for row, other in enumerate(past) if other.channel == datum.channel]
        if len(rows) > PAST_TEXTS:
            del past[rows[0]]

    def _keep(self) -> KeepTexts:
        return KeepTexts(msgspec.msgpack.encode(self._texts))


def _receipt(datum: Datum, state: Literal["accepted", "delivered", "refused"], reason: str = "") -> Receipt:
    digest = digest_of(datum.payload)
    return Receipt(sender=datum.sender, channel=datum.channel, digest=digest, state=state, reason=reason)
