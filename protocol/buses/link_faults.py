"""Deliberate loss on the links of real processes, set by a table in a file that all peers map.

The launcher writes the table. It has one byte for each ordered pair of peers: the percentage of the sender's
publications that the receiver loses. Every peer reads the table in shared memory whenever something arrives. So a cut
takes effect for all peers at the same moment, and also holds for processes that start later. A cut can be in one
direction only. Only a launcher on the same machine makes a table. Without a table, nothing is lost. A cut link from a
peer to itself means that the peer's radio is dead.

Publications are lost whole, after zenoh and the machine's network have carried them. So the table causes no delay, no
backlog that arrives late when the link heals, no TCP retransmission and no new connection. The token of a peer that is
cut off disappears when zenoh's lease would have run out, and returns as soon as the link heals.
"""

from __future__ import annotations

import mmap
import threading
from collections.abc import Sequence
from pathlib import Path
from random import Random
from typing import Final

from protocol import keys
from protocol.buses.bus import BusEvent, Deliver, PeerAppeared, PeerVanished, Received, Refused

LINKS: Final = "links"
"""Name of the file in the folder of a run."""

RADIO_LINKS: Final = "radio_links"
"""Name of a second file in the folder of a run. Its table has the losses of the modelled radio."""

CUT: Final = 100
"""The loss of a link that is cut, in per cent."""

TOKEN_S: Final = 1.0
"""Time from the cut of a link to the loss of the token: zenoh's lease."""


class LinkTable:
    """The percentage of publications lost from each speaker to each hearer.

    Args:
        file: the file that holds the table.
        names: the names of all peers, in the same order in every process.
        create: whether to create the file, with links that lose nothing.
        writes: whether this process may change a file that another process has created.

    Raises:
        OSError: the file cannot be made, or read.
        ValueError: the file is not the table of a team of this size.
    """

    def __init__(self, file: Path, names: Sequence[str], *, create: bool = False, writes: bool = False) -> None:
        self.names = tuple(names)
        self._index = {name: place for place, name in enumerate(names)}
        size = len(names) ** 2
        if create:
            file.write_bytes(bytes(size))
        writes = writes or create
        with file.open("r+b" if writes else "rb") as opened:
            self._cells = mmap.mmap(opened.fileno(), 0, access=mmap.ACCESS_WRITE if writes else mmap.ACCESS_READ)
        if len(self._cells) != size:
            raise ValueError(f"{file}: is not a table of the links of {len(names)} peers; remove it")

    def lost_percent(self, speaker: str, hearer: str) -> int:
        """Percentage of the speaker's publications that the hearer loses; 0 if one of them is no peer."""
        i = self._index.get(speaker)
        j = self._index.get(hearer)
        return 0 if i is None or j is None else self._cells[i * len(self.names) + j]

    def has_radio(self, name: str) -> bool:
        """Whether the radio of a peer works."""
        return self.lost_percent(name, name) < CUT

    def lose(self, percent: Sequence[Sequence[int]]) -> None:
        """Write the whole table: ``percent[speaker][hearer]``, 0 to :data:`CUT`."""
        self._cells[:] = bytes(value for row in percent for value in row)

    @property
    def is_whole(self) -> bool:
        """Whether no link loses anything."""
        return not self._cells[:].strip(b"\0")

    def lossy(self) -> dict[str, dict[str, int]]:
        """Speaker → hearer → percentage, of the links that lose something."""
        if self.is_whole:
            return {}
        rows = {
            speaker: {hearer: self.lost_percent(speaker, hearer) for hearer in self.names} for speaker in self.names
        }
        lossy = {speaker: {hearer: lost for hearer, lost in row.items() if lost} for speaker, row in rows.items()}
        return {speaker: row for speaker, row in lossy.items() if row}

    def close(self) -> None:
        """Unmap the file."""
        self._cells.close()


class LinkFilter:
    """Wraps a peer's ``deliver`` and drops publications as the table demands.

    Args:
        table: the losses of the links.
        name: the name of the receiving peer.
        deliver: receives the events that are not dropped. It is called from any thread.
        seed: the seed of the random losses.
        is_remote: whether operators reach this peer only by its radio, as they do a robot.
        radio: a second table, whose losses are added; None if no radio is modelled.
    """

    def __init__(
        self,
        table: LinkTable,
        name: str,
        deliver: Deliver,
        seed: int,
        *,
        is_remote: bool = False,
        radio: LinkTable | None = None,
    ) -> None:
        self._table = table
        self._radio = radio
        self._is_remote = is_remote
        self._name = name
        self._forward = deliver
        self._chance = Random(f"{seed}/{name}/links")
        self._lock = threading.Lock()
        self._tokens: set[str] = set()
        """Peers whose token zenoh sees."""
        self._shown: set[str] = set()
        """Peers whose token has been reported to this peer."""
        self._cut_since_s: dict[str, float] = {}

    def deliver(self, event: BusEvent) -> None:
        """Pass on an event of the bus, or drop it. Any thread may call this."""
        match event:
            case Received(key):
                address = keys.parse(key)
                if address is not None and address.operator:
                    is_lost = not self.reaches_operators()
                else:  # the relay draws the loss of each frame itself, whether it came over UDP or TCP
                    is_lost = address is not None and address.kind != keys.HOP and not self.passes(address.speaker)
                if not is_lost:
                    self._forward(event)
            case Refused():
                self._forward(event)
            case PeerAppeared(peer):
                with self._lock:
                    self._tokens.add(peer)
                    if self._lost(peer) < CUT:
                        self._shown.add(peer)
                        self._forward(event)
            case PeerVanished(peer):
                with self._lock:
                    self._tokens.discard(peer)
                    if self._lost(peer) < CUT:
                        self._shown.discard(peer)
                        self._forward(event)

    def passes(self, speaker: str) -> bool:
        """Draw whether one publication of a peer gets through. Any thread may call this."""
        lost: float = self._lost(speaker)
        if self._radio is not None:
            lost += self._radio.lost_percent(speaker, self._name) * (1.0 - lost / CUT)
        return lost == 0 or (lost < CUT and self._chance.random() * CUT >= lost)

    def reaches_operators(self) -> bool:
        """Whether anything passes between this peer and operators. Any thread may call this."""
        return not self._is_remote or self._table.has_radio(self._name)

    def look(self, now_s: float) -> None:
        """Report the peers that have vanished or appeared since the last call because the table has changed.

        Call this several times a second, with the time of any monotonic clock.
        """
        with self._lock:
            if self._tokens == self._shown and not self._cut_since_s and self._table.is_whole:
                return  # This is the usual case, and every peer calls this many times a second.
            cut = self._cut()
            for peer in [peer for peer in self._cut_since_s if peer not in cut]:
                del self._cut_since_s[peer]
            for peer in cut:
                if now_s - self._cut_since_s.setdefault(peer, now_s) >= TOKEN_S and peer in self._shown:
                    self._shown.discard(peer)
                    self._forward(PeerVanished(peer))

            for peer in sorted((self._tokens ^ self._shown) - cut):
                if peer in self._tokens:
                    self._shown.add(peer)
                    self._forward(PeerAppeared(peer))
                else:
                    self._shown.discard(peer)
                    self._forward(PeerVanished(peer))

    def _lost(self, speaker: str) -> int:
        return self._table.lost_percent(speaker, self._name)

    def _cut(self) -> set[str]:
        return {peer for peer in self._table.names if self._lost(peer) >= CUT}
