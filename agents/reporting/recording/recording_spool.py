"""Stands between rerun and a disk that may fill up. Rerun's own writer gives up for good at its first failed write.

Rerun writes into a pipe, and a thread copies the pipe to the file. What the disk refuses waits in memory, so a disk
that is full for some minutes costs no record. Beyond that, new messages are dropped until the disk has room again.

While the file lacks records, an empty *loss note* beside it has their time in its name: ``robot1.0.5200-9100.lost``
stands for 5.2 to 9.1 s of mission time. It outlasts a process that is killed. A full disk may refuse even an empty
file, so the note is made in advance, as ``robot1.0.spare``, and only renamed.
"""

from __future__ import annotations

import contextlib
import os
import re
import select
import struct
import threading
from collections.abc import Callable, Iterator
from io import FileIO
from pathlib import Path
from typing import Final

HEADER_BYTES: Final = 12
MESSAGE_HEAD: Final = struct.Struct("<QQ")
"""A rerun file has a header and then messages. Each message begins with its kind and its length (rerun's
``re_log_encoding``)."""

CHUNK: Final = 2
"""The kind of the messages that hold data. They do not depend on each other."""

MOST_WAITING_BYTES: Final = 32_000_000
"""Greatest amount of data that waits for the disk. A peer records that much in about 20 minutes."""

RETRY_S: Final = 0.25
"""Wall time between two attempts to write to a full disk."""

UNDER_WAY_S: Final = 1.5
"""Greatest age of a record when it reaches the spool. It waits in the recorder, and then in rerun."""

_READ_BYTES: Final = 1 << 16
_LOSS_NOTE: Final = re.compile(r"(?P<peer>[^.]+)\.\d+\.(?P<from_ms>\d+)-(?P<until_ms>\d+)\.lost")


def read_losses(folder: Path) -> Iterator[tuple[str, float, float]]:
    """Yield the peer and the interval of mission time, in seconds, of each loss note in a folder of recordings."""
    for note in folder.glob("*.lost"):
        if named := _LOSS_NOTE.fullmatch(note.name):
            yield named["peer"], int(named["from_ms"]) / 1e3, int(named["until_ms"]) / 1e3


class RecordingSpool:
    """Copies what is written to :attr:`inlet` into a file.

    Args:
        file: the file, named ``<peer>.<number>.rrd``. It is replaced. If the disk refuses to create it, the records
            wait as they do for a refused write.
        now_s: returns the mission time of the latest record. It is called from another thread.
    """

    def __init__(self, file: Path, now_s: Callable[[], float]) -> None:
        self._path = file
        self._now_s = now_s
        self._file: FileIO | None = None
        self._note: Path | None = None
        self._spare = file.with_suffix(".spare")
        with contextlib.suppress(OSError):  # the thread tries again
            self._open()

        self._reading, self._writing = os.pipe()
        self.inlet = f"/dev/fd/{self._writing}"
        """The path that rerun writes to."""

        self._incoming = bytearray()
        """The beginning of a message whose end is still in the pipe."""
        self._has_header = False
        self._waiting = bytearray()

        self._refused_since_s: float | None = None
        self._dropped_since_s: float | None = None

        self._is_closing = False
        self._thread = threading.Thread(target=self._copy, name="spool", daemon=True)
        self._thread.start()

    def close(self) -> None:
        """Write the rest if the disk takes it, and close the file. Call this once, after rerun has disconnected."""
        self._is_closing = True
        os.close(self._writing)
        self._thread.join()
        os.close(self._reading)
        with contextlib.suppress(OSError):
            self._spare.unlink(missing_ok=True)
            if self._file is not None:
                self._file.close()

    def _open(self) -> FileIO:
        """Return the file, and create it if need be. The spare note comes first, so that no file is without one."""
        if self._file is None:
            if self._note is None:
                self._path.parent.mkdir(parents=True, exist_ok=True)
                self._spare.touch()
            self._file = self._path.open("wb", buffering=0)
        return self._file

    def _copy(self) -> None:
        pipe = select.poll()
        pipe.register(self._reading, select.POLLIN)
        while True:
            is_last = self._is_closing  # the pipe may never end, because forks of a user's code inherit it
            content = os.read(self._reading, _READ_BYTES) if pipe.poll(1e3 * RETRY_S) else b""
            self._incoming += content
            self._take_messages()
            self._write()
            if is_last and not content:
                return

    def _take_messages(self) -> None:
        """Let the complete messages wait for the disk, or drop them."""
        if not self._has_header and len(self._incoming) >= HEADER_BYTES:
            self._has_header = True
            self._waiting += self._pop(HEADER_BYTES)

        while self._has_header and len(self._incoming) >= MESSAGE_HEAD.size:
            kind, length_bytes = MESSAGE_HEAD.unpack_from(self._incoming)
            if len(self._incoming) < MESSAGE_HEAD.size + length_bytes:
                return
            message = self._pop(MESSAGE_HEAD.size + length_bytes)
            is_overfull = self._refused_since_s is not None and len(self._waiting) > MOST_WAITING_BYTES
            if is_overfull and self._dropped_since_s is None:
                self._dropped_since_s = self._now_s()
            if kind != CHUNK or self._dropped_since_s is None:
                self._waiting += message

    def _pop(self, length_bytes: int) -> bytearray:
        taken = self._incoming[:length_bytes]
        del self._incoming[:length_bytes]
        return taken

    def _write(self) -> None:
        """Write as much as the disk takes, and keep the loss note up to date."""
        try:
            while self._waiting:
                del self._waiting[: os.write(self._open().fileno(), self._waiting)]
        except OSError:
            if not self._refused_since_s:  # the time is 0 until the first record, also after a restart
                self._refused_since_s = self._now_s()
            self._note_loss(self._refused_since_s)
            return

        if self._dropped_since_s is not None:
            if not self._note_loss(self._dropped_since_s):
                return  # the gap lasts until it is noted
            with contextlib.suppress(OSError):
                self._spare.touch()
        elif self._note is not None:
            with contextlib.suppress(OSError):
                self._note.rename(self._spare)
        self._note = None
        self._refused_since_s = None
        self._dropped_since_s = None

    def _note_loss(self, since_s: float) -> bool:
        """Note that the file lacks what has reached the spool since a mission time. Return whether that succeeded."""
        from_ms = round(1e3 * max(since_s - UNDER_WAY_S, 0.0))
        until_ms = max(round(1e3 * self._now_s()), from_ms)
        note = self._path.with_suffix(f".{from_ms}-{until_ms}.lost")
        try:
            if self._note is None:
                self._spare.touch()
            (self._note or self._spare).rename(note)
        except OSError:
            return False
        self._note = note
        return True
