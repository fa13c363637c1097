"""One peer's carrier of users' data: it accepts messages, forwards packets, and delivers the messages for this peer.

The base station sends to the person, or to the persons of a crew. Every other peer sends to the base station. Each
person has separate streams, so a person out of contact does not delay the other persons. The carrier is a pure state
machine, without a clock, a socket or a thread. Times are mission time, seconds.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, Literal, NamedTuple, TypeAlias

import msgspec
from msgspec import structs

from protocol.carrying import channels
from protocol.carrying.channels import BUILT_IN, LONGEST_BYTES, ChannelKind, Lane
from protocol.carrying.latest import LatestInflow, LatestOutflow
from protocol.carrying.notices import Capacity, PastText, Receipt, digest_of
from protocol.carrying.pacing import Pacer
from protocol.carrying.packets import (
    MOST_PASSED,
    PIECE_BYTES,
    Acknowledgement,
    Cargo,
    Datum,
    Echo,
    LatestAnswer,
    LatestPiece,
    Packet,
    Probe,
    Sound,
    StreamPiece,
    decode_packet,
    encode_packet,
)
from protocol.carrying.routes import KnownLinks, next_hop
from protocol.carrying.streams import HEAD_BYTES, Inflow, Outflow
from protocol.carrying.text_time import date_text
from protocol.keys import AGENT, is_name

LOOK_S: Final = 0.05
"""Time between two checks for a route, and for packets without an answer, while messages wait."""

PROBE_S: Final = 1.0
PROBE_BYTES: Final = 400
"""Period and padding of the probes between the two ends."""

OVERTAKEN_S: Final = 0.02
"""Reordering window. A piece of a message counts as lost once another piece has arrived that was sent this much
later."""

TEXT_WINDOW_BYTES: Final = PIECE_BYTES
"""Greatest total length of one channel's texts that may be in flight."""

PAST_TEXTS: Final = 100
"""Number of texts that a peer keeps for programs that connect later. The limit applies to each channel and person
separately, so a flood of texts cannot hide a mayday."""


class Handover(NamedTuple):
    """Send a packet to a neighbour. Where peers relay, the neighbour is the packet's destination."""

    neighbour: str
    payload: bytes
    lane: Lane


class Arrival(NamedTuple):
    """Give a message to the programs at this peer."""

    datum: Datum
    kind: ChannelKind
    links: int
    """Number of links that the message's last piece has crossed."""
    agent: str = ""
    """At the base station of a crew: the person whose peer has sent the message."""

    @property
    def caller(self) -> str:
        """At the base station: the person who has sent this mayday; empty if the message is not a mayday."""
        return (self.agent or AGENT) if self.datum.channel == channels.MAYDAY else ""


class MaydayTaken(NamedTuple):
    """Record that this peer has accepted a text on the channel ``mayday``, because the text may never arrive."""

    datum: Datum
    agent: str
    """At the base station of a crew: the person whom the text is for; empty: it is for all."""


class KeepTexts(NamedTuple):
    """Store ``content`` on disk before carrying out the later effects. Give it to this peer's next process."""

    content: bytes


CarrierEffect: TypeAlias = Handover | Arrival | MaydayTaken | KeepTexts | Receipt | Capacity


class _Texts(msgspec.Struct):
    """The state of the texts, which survives a restart."""

    outflows: dict[str, Outflow] = {}
    """Channel → its outflow. For a person of a crew, the key is ``person/channel``."""
    arrived: dict[str, tuple[int, int]] = {}
    """``origin/channel`` → the stream's number, and the number of the piece that begins the next message. Bulk channels
    are included."""
    past: list[PastText] = []


@dataclass
class _FarEnd:
    """A peer that this peer sends to, and the state of the sending."""

    name: str
    agent: str
    """The peer's name again if it is a person of a crew; else empty."""
    probes_s: float
    """When the next probe is due."""
    outflows: dict[str, Outflow] = field(default_factory=dict)
    """Channel → its outflow, for the kinds ``text`` and ``bulk``."""
    latest: dict[str, LatestOutflow] = field(default_factory=dict)
    """Channel → its outflow, for the kind ``latest``."""
    pacer: Pacer = field(default_factory=Pacer)
    sends_s: float = math.inf
    echo: tuple[Echo, float] | None = None
    """The last echo of a probe, and the time at which it arrived."""
    confirmed_bytes: int = 0
    """Number of bytes that have been confirmed since the last probe."""
    voice_until_s: float = -math.inf
    """The time at which all voice so far would have been sent, at the greatest rate for voice."""
    voice_refused_s: float = -math.inf


class Carrier:
    """Carries the data of one peer.

    Args:
        name, incarnation: this peer's name and incarnation.
        to: the peer that this peer sends to, or the peers of a crew's persons; None: the person carries no device.
        declared: the channels besides the built-in ones.
        links: returns what this peer knows of the links.
        probes: whether this peer measures the capacity. The two ends of the chain do.
        kept: the content of the previous process's last :class:`KeepTexts`. If it is empty or damaged, the carrier
            begins anew.
    """

    def __init__(
        self,
        name: str,
        incarnation: int,
        to: str | Sequence[str] | None,
        declared: Mapping[str, ChannelKind],
        links: Callable[[], KnownLinks],
        *,
        probes: bool = False,
        kept: bytes = b"",
    ) -> None:
        self._name = name
        self._incarnation = incarnation
        self._links = links
        self._kinds = {**declared, **BUILT_IN}

        try:
            self._texts = msgspec.msgpack.decode(kept, type=_Texts)
        except msgspec.DecodeError:
            self._texts = _Texts()

        self._has_crew = not (to is None or isinstance(to, str))
        self._ends = {
            end: _FarEnd(end, end if self._has_crew else "", -math.inf if probes else math.inf)
            for end in ([to] if isinstance(to, str) else to or ())
        }
        for end in self._ends.values():
            for stored, outflow in self._texts.outflows.items():
                agent, _, channel = stored.rpartition("/")
                if agent == end.agent:
                    end.outflows[channel] = outflow
                    end.sends_s = -math.inf

        self._inflows = {source: Inflow(*reached) for source, reached in self._texts.arrived.items()}
        """``origin/channel`` → its inflow."""
        self._latest: dict[tuple[str, str], LatestInflow] = {}
        """Origin and channel → the inflow, for the kind ``latest``."""
        self._sounded_s: dict[tuple[str, str], float] = {}
        """Origin and channel → the ``taken_s`` of the latest voice message that has been delivered."""

    @property
    def next_s(self) -> float:
        """When to call :meth:`wake`."""
        return min((min(end.sends_s, end.probes_s) for end in self._ends.values()), default=math.inf)

    @property
    def past_texts(self) -> tuple[PastText, ...]:
        """The latest texts that this peer has sent and received, the oldest first."""
        return tuple(self._texts.past)

    def put(self, sender: str, channel: str, payload: bytes, encoding: str, now_s: float) -> list[CarrierEffect]:
        """Accept a program's message, or refuse it.

        At the base station of a crew, the message is for all persons, and each person's copy gets its own receipts. The
        channel ``text/anna`` means the channel ``text``, for the person anna alone.
        """
        channel, _, agent = channel.partition("/") if self._has_crew else (channel, "", "")
        if reason := self._object_to(sender, channel, agent, len(payload)):
            return [_receipt(Datum(sender[:32], channel[:32], payload), agent[:32], "refused", reason)]

        is_dated = channel in (channels.TEXT, channels.MAYDAY)
        taken_s = date_text(encoding, self._last_sent_s(channel), now_s) if is_dated else now_s
        datum = Datum(sender, channel, payload, encoding[:200], taken_s)
        kind = self._kinds[channel]
        ends = [self._ends[agent]] if agent else list(self._ends.values())
        if kind == "voice":
            return [effect for end in ends for effect in self._sound(end, datum, now_s)]
        if kind == "latest":
            for end in ends:
                end.latest.setdefault(channel, LatestOutflow(self._incarnation)).put(datum)
            return [effect for end in ends for effect in self._send(end, now_s)]

        effects: list[CarrierEffect] = []
        takers = []
        for end in ends:
            outflow = end.outflows.setdefault(channel, Outflow(self._incarnation))
            if reason := _lack_of_room(outflow, kind, len(payload)):
                effects.append(_receipt(datum, end.agent, "refused", reason))
                continue
            outflow.waiting.append(datum)
            takers.append(end)
            if kind == "text":
                self._texts.outflows[f"{end.agent}/{channel}" if end.agent else channel] = outflow

        if takers and kind == "text":
            self._remember(datum, "waiting", agent, tuple(end.agent for end in takers if end.agent))
            effects.append(self._keep())
            if channel == channels.MAYDAY:
                effects.append(MaydayTaken(datum, agent))
        for end in takers:
            effects += [_receipt(datum, end.agent, "accepted"), *self._send(end, now_s)]
        return effects

    def hear(self, payload: bytes, now_s: float, over: Sequence[str] = ()) -> list[CarrierEffect]:
        """Take a packet. ``over`` lists the peers whose relays have forwarded it without reading it, if any."""
        packet = decode_packet(payload)
        if packet is None or self._name in packet.passed:
            return []
        if over:
            packet = structs.replace(packet, passed=(*packet.passed, *over)[: MOST_PASSED - 1])
        if packet.to != self._name:
            return list(self._hand_on(structs.replace(packet, passed=(*packet.passed, self._name))))

        origin = packet.passed[0]
        cargo = packet.cargo
        end = self._ends.get(origin)
        agent = "" if end is None else end.agent
        match cargo:
            case Sound(datum) if self._kinds.get(datum.channel) == "voice":
                is_next = datum.taken_s > self._sounded_s.get((origin, datum.channel), -math.inf)
                if is_next and abs(now_s - datum.taken_s) <= channels.VOICE_LATE_S:
                    self._sounded_s[origin, datum.channel] = datum.taken_s
                    return [Arrival(datum, "voice", len(packet.passed), agent)]
            case StreamPiece():
                return list(self._take_piece(packet, cargo, agent, now_s))
            case Acknowledgement() if end is not None:
                return [*self._take_answer(end, cargo, len(packet.passed), now_s), *self._send(end, now_s)]
            case LatestPiece() if self._kinds.get(cargo.datum.channel) == "latest":
                return list(self._take_latest(packet, cargo, agent, now_s))
            case LatestAnswer() if end is not None and cargo.channel in end.latest and cargo.answers_s <= now_s:
                confirmed_bytes = end.latest[cargo.channel].acknowledge(cargo, now_s)
                end.confirmed_bytes += confirmed_bytes
                end.pacer.answered(now_s - cargo.answers_s, confirmed_bytes, len(packet.passed), now_s)
                return list(self._send(end, now_s))
            case Probe():
                return list(self._start(origin, Echo(packet.sent_s, (*packet.passed, self._name)), now_s))
            case Echo() if end is not None and cargo.answers_s < now_s:
                end.echo = cargo, now_s
        return []

    def wake(self, now_s: float) -> list[CarrierEffect]:
        """Send what is due."""
        effects: list[CarrierEffect] = []
        for end in self._ends.values():
            if now_s >= end.sends_s:
                effects += self._send(end, now_s)
            if now_s >= end.probes_s:
                effects += [_capacity(end, now_s), *self._start(end.name, Probe(bytes(PROBE_BYTES)), now_s)]
                end.probes_s = now_s + PROBE_S
                end.confirmed_bytes = 0
        return effects

    def _object_to(self, sender: str, channel: str, agent: str, length: int) -> str:
        """Return why a message is refused, with a remedy; empty if it is accepted."""
        if not is_name(sender):
            return "the sender in the key is not a name; use up to 32 lower-case letters, digits and _, a letter first"
        if (kind := self._kinds.get(channel)) is None:
            return f"there is no such channel; use one of {', '.join(sorted(self._kinds))}, or declare it in [channels]"
        if not self._ends:
            table = "[agents.NAME]" if self._has_crew else "[agent]"
            return f"the person carries no peer that could receive it; set device = true in {table}"
        if agent and agent not in self._ends:
            return f"no person of this name carries a peer; use one of {', '.join(self._ends)}, or none for all"
        if length > LONGEST_BYTES[kind]:
            # On a channel of the kind latest, splitting does not help: each part would replace the part before.
            remedy = "send a smaller one, such as a picture of lower quality" if kind == "latest" else "split it"
            return f"it has {length} bytes, and {kind} allows {LONGEST_BYTES[kind]}; {remedy}"
        return ""

    def _sound(self, end: _FarEnd, datum: Datum, now_s: float) -> Iterator[CarrierEffect]:
        lasts_s = 8.0 * (len(datum.payload) + channels.VOICE_HEAD_BYTES) / channels.VOICE_BIT_S
        until_s = max(end.voice_until_s, now_s) + lasts_s
        reason = ""
        if until_s > now_s + channels.VOICE_LATE_S:
            reason = f"voice is limited to {channels.VOICE_BIT_S // 1000} kbit/s; lower the rate of the encoder"
        elif sent := list(self._start(end.name, Sound(datum), now_s)):
            end.voice_until_s = until_s
            yield from sent
        else:
            reason = f"there is no route to {end.name}, and voice is not kept; repeat it later, or send a text"
        if reason and now_s >= end.voice_refused_s + PROBE_S:
            end.voice_refused_s = now_s
            yield _receipt(datum, end.agent, "refused", reason)

    def _send(self, end: _FarEnd, now_s: float) -> Iterator[CarrierEffect]:
        """Send the pieces that windows and rate allow: texts first, then the newest messages, and bulk last."""
        busy = {channel: outflow for channel, outflow in end.outflows.items() if outflow.waiting}
        latest = [outflow for outflow in end.latest.values() if outflow.is_busy]
        end.sends_s = now_s + LOOK_S if busy or latest else math.inf
        if not (busy or latest):
            return

        has_route = next_hop(self._links(), end.name) is not None
        for newest in latest:
            if (stale := newest.drop_stale(now_s)) is not None:
                yield _receipt(stale, end.agent, "refused", _explain_stale(end.name, has_route=has_route))
            if newest.give_up(max(now_s - newest.patience_s, newest.answered_s - OVERTAKEN_S)):
                end.pacer.lost(now_s)
        if not has_route:
            return

        pacer = end.pacer
        bulk = [channel for channel in busy if self._kinds.get(channel) == "bulk"]
        for channel, outflow in busy.items():
            is_lost = outflow.give_up(max(now_s - pacer.patience_s, outflow.answered_s - OVERTAKEN_S))
            if channel in bulk:
                if is_lost:
                    pacer.lost(now_s)
                continue
            while outflow.flying_bytes < TEXT_WINDOW_BYTES and (piece := outflow.next_piece(now_s)):
                yield from self._start(end.name, piece, now_s)
        yield from self._send_latest(end, now_s)

        flying_bytes = sum(busy[channel].flying_bytes for channel in bulk)
        room_bytes = pacer.window_bytes - sum(newest.flying_bytes for newest in latest)
        while bulk and (not flying_bytes or flying_bytes + PIECE_BYTES <= room_bytes):
            if now_s < pacer.next_s:
                end.sends_s = min(end.sends_s, pacer.next_s)
                break
            channel = bulk.pop(0)
            if (piece := busy[channel].next_piece(now_s)) is not None:
                length = busy[channel].flying[piece.number][1]
                flying_bytes += length
                pacer.sent(length, now_s)
                bulk.append(channel)
                end.outflows[channel] = end.outflows.pop(channel)  # the others come first next time
                yield from self._start(end.name, piece, now_s, is_bulk=True)

    def _send_latest(self, end: _FarEnd, now_s: float) -> Iterator[Handover]:
        """Send the ``latest`` channels in turn.

        Each channel may always have one piece in flight, so a drive command never waits for a camera's picture.
        """
        pacer = end.pacer
        turns = [channel for channel, outflow in end.latest.items() if outflow.is_busy]
        while turns:
            if now_s < pacer.next_s:
                end.sends_s = min(end.sends_s, pacer.next_s)
                break
            outflow = end.latest[channel := turns.pop(0)]
            shared_bytes = pacer.window_bytes - sum(one.flying_bytes for one in end.latest.values())
            own_bytes = PIECE_BYTES + HEAD_BYTES - outflow.flying_bytes
            if (piece := outflow.next_piece(max(shared_bytes, own_bytes), now_s)) is not None:
                pacer.sent(len(piece.datum.payload) + HEAD_BYTES, now_s)
                turns.append(channel)
                end.latest[channel] = end.latest.pop(channel)  # the others come first next time
                yield from self._start(end.name, piece, now_s)

    def _take_latest(self, packet: Packet, piece: LatestPiece, agent: str, now_s: float) -> Iterator[CarrierEffect]:
        origin = packet.passed[0]
        inflow = self._latest.get((origin, piece.datum.channel))
        if inflow is None or piece.stream > inflow.stream:
            inflow = self._latest[origin, piece.datum.channel] = LatestInflow(piece.stream)
        if piece.stream == inflow.stream:
            if (datum := inflow.take(piece, now_s)) is not None:
                yield Arrival(datum, "latest", len(packet.passed), agent)
            yield from self._start(origin, inflow.answer(piece, packet.sent_s), now_s)

    def _take_piece(self, packet: Packet, piece: StreamPiece, agent: str, now_s: float) -> Iterator[CarrierEffect]:
        origin = packet.passed[0]
        channel = piece.datum.channel
        kind = self._kinds.get(channel)
        source = f"{origin}/{channel}"
        inflow = self._inflows.get(source)
        if kind is None or kind in ("voice", "latest") or (inflow is not None and piece.stream < inflow.stream):
            return
        if inflow is None or piece.stream > inflow.stream or piece.first > inflow.below:
            inflow = self._inflows[source] = Inflow(piece.stream, piece.first)
        arrived = list(inflow.take(piece, LONGEST_BYTES[kind]))
        if arrived:
            self._texts.arrived[source] = inflow.stream, inflow.below - len(inflow.parts)
            for datum in arrived if kind == "text" else ():
                self._remember(datum, "received", agent)
            yield self._keep()
        yield from (Arrival(datum, kind, len(packet.passed), agent) for datum in arrived)
        yield from self._start(origin, inflow.answer(channel, packet.sent_s), now_s)

    def _take_answer(self, end: _FarEnd, answer: Acknowledgement, links: int, now_s: float) -> Iterator[CarrierEffect]:
        outflow = end.outflows.get(answer.channel)
        if outflow is None or answer.answers_s > now_s:
            return
        whole, confirmed_bytes = outflow.acknowledge(answer)
        end.confirmed_bytes += confirmed_bytes
        if self._kinds.get(answer.channel) == "bulk":
            end.pacer.answered(now_s - answer.answers_s, confirmed_bytes, links, now_s)
        elif whole:
            past = self._texts.past
            for row, text in enumerate(past):
                if (text.channel, text.state) == (answer.channel, "waiting") and text.at_s <= whole[-1].taken_s:
                    others = tuple(agent for agent in text.waits_for if agent != end.agent)
                    past[row] = structs.replace(text, state="waiting" if others else "delivered", waits_for=others)
            yield self._keep()
        yield from (_receipt(datum, end.agent, "delivered") for datum in whole)

    def _start(self, to: str, cargo: Cargo, now_s: float, *, is_bulk: bool = False) -> Iterator[Handover]:
        return self._hand_on(Packet((self._name,), to, now_s, is_bulk, cargo))

    def _hand_on(self, packet: Packet) -> Iterator[Handover]:
        if (neighbour := next_hop(self._links(), packet.to, packet.passed)) is not None:
            yield Handover(neighbour, encode_packet(packet), _lane(packet))

    def _last_sent_s(self, channel: str) -> float:
        sent = (text for text in self._texts.past if text.channel == channel and text.state != "received")
        return max((text.at_s for text in sent), default=-math.inf)

    def _remember(
        self, datum: Datum, state: Literal["waiting", "received"], agent: str, waits_for: tuple[str, ...] = ()
    ) -> None:
        past = self._texts.past
        past.append(
            PastText(
                sender=datum.sender,
                channel=datum.channel,
                text=datum.payload.decode(errors="replace"),
                at_s=datum.taken_s,
                state=state,
                agent=agent,
                waits_for=waits_for,
            )
        )
        rows = [row for row, other in enumerate(past) if (other.channel, other.agent) == (datum.channel, agent)]
        if len(rows) > PAST_TEXTS:
            del past[rows[0]]

    def _keep(self) -> KeepTexts:
        return KeepTexts(msgspec.msgpack.encode(self._texts))


def _lane(packet: Packet) -> Lane:
    match packet.cargo:
        case Sound():
            return "voice"
        case StreamPiece(datum=Datum(channel=channels.MAYDAY)) | Acknowledgement(channel=channels.MAYDAY):
            return "mayday"
        case LatestPiece() | LatestAnswer():
            return "latest"
    return "bulk" if packet.is_bulk else "text"


def _lack_of_room(outflow: Outflow, kind: ChannelKind, length: int) -> str:
    """Return why a further message of ``length`` bytes cannot wait in a stream, with a remedy; empty if it can."""
    if len(outflow.waiting) < channels.MOST_WAITING and outflow.waiting_bytes + length <= channels.WAITING_BYTES[kind]:
        return ""
    waits = f"{len(outflow.waiting)} messages with {outflow.waiting_bytes} bytes wait in this channel"
    return f"{waits}; send it again after the next receipt that says 'delivered'"


def _explain_stale(to: str, *, has_route: bool) -> str:
    """Return why a message of the kind ``latest`` has not been confirmed, with a remedy."""
    if not has_route:
        return f"there is no route to {to}, and a message is kept for {channels.STALE_S:g} s only; go on sending"
    return f"{to} has confirmed neither it nor a newer one within {channels.STALE_S:g} s; send shorter messages"


def _capacity(end: _FarEnd, now_s: float) -> Capacity:
    waiting = {channel: outflow.waiting_bytes for channel, outflow in end.outflows.items() if outflow.waiting}
    waiting |= {channel: length for channel, outflow in end.latest.items() if (length := outflow.waiting_bytes)}
    if end.echo is None or now_s > end.echo[1] + 2.0 * PROBE_S:
        return Capacity(route=(), round_trip_s=None, at_least_bit_s=0, waiting_bytes=waiting, agent=end.agent)

    echo, arrived_s = end.echo
    round_trip_s = arrived_s - echo.answers_s
    lasted_s = PROBE_S + now_s - end.probes_s
    bit_s = min(8.0 * max(PROBE_BYTES / round_trip_s, end.confirmed_bytes / lasted_s), channels.BULK_BIT_S)
    return Capacity(
        route=echo.route, round_trip_s=round_trip_s, at_least_bit_s=int(bit_s), waiting_bytes=waiting, agent=end.agent
    )


def _receipt(datum: Datum, agent: str, state: Literal["accepted", "delivered", "refused"], reason: str = "") -> Receipt:
    digest = digest_of(datum.payload)
    return Receipt(sender=datum.sender, channel=datum.channel, digest=digest, state=state, reason=reason, agent=agent)
