"""Sends a joining host's recordings and logs to the main host when the run is over."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Final

import msgspec

from launcher.run.hosts.host_messages import ASK_EVERY_S, LONGEST_WAIT_S

FOLDERS: Final = ("recordings", "logs")
"""The subfolders of a run whose files are sent."""

_PIECE_B: Final = 48_000
"""Size of a piece. It fits into one batch of zenoh, and delays the reports on a slow link only briefly."""

_TRIES: Final = 3

_FILE: Final = re.compile(r"(recordings|logs)/[a-z][a-z0-9_]*(\.[0-9]+)?\.(rrd|log|[0-9]+-[0-9]+\.lost)")


class Piece(msgspec.Struct, frozen=True, kw_only=True):
    """A part of a file."""

    file: str
    """Path of the file, relative to the folder of the run."""
    start: int
    content: bytes


def parcel_key(team: str, meeting: str) -> str:
    """The key under which pieces are accepted. The key names the receiving process, so no other run accepts them."""
    return f"host/v1/{team}/piece/{meeting}"


def files_to_send(run: Path, peers: Sequence[str]) -> list[Path]:
    """Return the recordings, loss notes and logs of these peers in the folder of a run."""
    files = (file for folder in FOLDERS for file in sorted((run / folder).glob("*")))
    return [file for file in files if _belongs_to(file.relative_to(run).as_posix(), peers)]


def send(ask: Callable[[bytes, float], bytes | None], run: Path, peers: Sequence[str]) -> bool:
    """Send all files of these peers. Return whether they have arrived.

    Args:
        ask: sends a piece to the main launcher, and returns the reply. Returns None after the given timeout in seconds.
        run: the folder of the run on this host.
        peers: names of the peers that have run on this host.
    """
    return all(_send_piece(ask, piece) for file in files_to_send(run, peers) for piece in _pieces(run, file))


def take_into(run: Path, peers: Sequence[str]) -> Callable[[bytes], bytes | None]:
    """Return a handler that stores pieces in a run's folder. It accepts only files of these peers and launchers."""

    def take(said: bytes) -> bytes | None:
        try:
            piece = msgspec.msgpack.decode(said, type=Piece)
        except msgspec.DecodeError:
            return None
        if not _belongs_to(piece.file, peers):
            return None
        file = run / piece.file
        file.parent.mkdir(exist_ok=True)
        file.touch()
        with file.open("r+b") as opened:  # no truncation: a piece may come again, after later ones
            opened.seek(piece.start)
            opened.write(piece.content)
        return b"taken"

    return take


def _belongs_to(file: str, peers: Sequence[str]) -> bool:
    """Whether a file, relative to the folder of a run, belongs to these peers, their launcher, or their page."""
    names = {name for peer in peers for name in (peer, f"launcher_{peer}", f"device_{peer}")}
    if "agent" in peers:
        names.add("device")
    return _FILE.fullmatch(file) is not None and Path(file).name.partition(".")[0] in names


def _pieces(run: Path, file: Path) -> Iterator[Piece]:
    name = file.relative_to(run).as_posix()
    with file.open("rb") as opened:
        start = 0
        while (content := opened.read(_PIECE_B)) or start == 0:
            yield Piece(file=name, start=start, content=content)
            start += max(len(content), 1)


def _send_piece(ask: Callable[[bytes, float], bytes | None], piece: Piece) -> bool:
    """Send a piece, and retry long enough for another route to be found. Return whether the piece has arrived."""
    said = msgspec.msgpack.encode(piece)
    tries = 1
    until_s = time.monotonic() + LONGEST_WAIT_S
    while ask(said, LONGEST_WAIT_S) is None:
        if tries >= _TRIES and time.monotonic() > until_s:
            return False
        tries += 1
        time.sleep(ASK_EVERY_S)
    return True
