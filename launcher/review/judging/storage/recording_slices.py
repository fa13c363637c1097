"""Cuts a rerun file into shorter files without decoding it. Rerun loads a whole file into memory to compact it.

A file has a header and then messages, each of which begins with its kind and its length (rerun's ``re_log_encoding``).
The messages before the first chunk name the recording. A later message of the same kind as these begins a layout. The
layout ends with its activation message.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO, Final

from agents.reporting.recording.recording_spool import CHUNK, HEADER_BYTES, MESSAGE_HEAD

_MAGIC: Final = b"RRF2"
_STORE = 1
_ACTIVATION = 3
"""With chunks, these are the kinds of messages before a file's index."""


def slice_recording(rrd: Path, slice_bytes: int) -> Iterator[bytearray]:
    """Yield the contents of files of about ``slice_bytes`` each.

    Together, these files hold all complete messages of a peer's file.

    Raises:
        OSError: the file cannot be read.
    """
    with rrd.open("rb") as file:
        opening = bytearray(file.read(HEADER_BYTES))
        content = bytearray()
        in_layout = False
        for kind, message in _read_messages(file, rrd.stat().st_size):
            if kind == _STORE and not content:
                opening += message
                continue
            if len(content) >= slice_bytes and not in_layout:
                yield opening + content
                content.clear()
            content += message
            if kind != CHUNK:
                in_layout = kind == _STORE
        yield opening + content


def is_cut_off(rrd: Path) -> bool:
    """Whether a rerun file ends within a message. Rerun reads such a file up to the cut, without an error."""
    size_bytes = rrd.stat().st_size
    with rrd.open("rb") as file:
        if not file.read(HEADER_BYTES).startswith(_MAGIC):
            return False
        while len(head := file.read(MESSAGE_HEAD.size)) == MESSAGE_HEAD.size:
            kind, length_bytes = MESSAGE_HEAD.unpack(head)
            if file.tell() + length_bytes > size_bytes:
                return True
            if kind not in (_STORE, CHUNK, _ACTIVATION):
                return False
            file.seek(length_bytes, os.SEEK_CUR)
    return bool(head)


def _read_messages(file: BinaryIO, size_bytes: int) -> Iterator[tuple[int, bytes]]:
    """Yield the kind and the bytes of each message, up to the index or to where the writer was killed."""
    while len(head := file.read(MESSAGE_HEAD.size)) == MESSAGE_HEAD.size:
        kind, length_bytes = MESSAGE_HEAD.unpack(head)
        if kind not in (_STORE, CHUNK, _ACTIVATION) or file.tell() + length_bytes > size_bytes:
            return
        yield kind, head + file.read(length_bytes)
