"""Keeps a launcher independent of its output. A terminal may close or stall, a pipe may break, and a disk may fill."""

from __future__ import annotations

import contextlib
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Self, TextIO, cast


class LastingOutput:
    """A context in which printing never fails. Text that standard output or standard error refuses is dropped."""

    def __init__(self) -> None:
        self._streams = sys.stdout, sys.stderr
        self._writer: ThreadPoolExecutor | None = None

    def __enter__(self) -> Self:
        sys.stdout, sys.stderr = (cast("TextIO", _LastingStream(stream, self)) for stream in self._streams)
        return self

    def __exit__(self, *_: object) -> None:
        sys.stdout, sys.stderr = self._streams
        if self._writer is not None:
            self._writer.shutdown()

        for stream in self._streams:
            try:
                stream.flush()
            except OSError:  # Python flushes once more at exit, and a failure would change the exit status
                with open(os.devnull, "wb") as nowhere:  # noqa: PTH123
                    os.dup2(nowhere.fileno(), stream.fileno())

    def stop_waiting(self) -> None:
        """From now on, let a thread wait for a reader that stalls. Call this only after the last fork."""
        self._writer = ThreadPoolExecutor(1, "output")

    def write(self, stream: TextIO, text: str) -> None:
        """Write a text to one of the original streams. Texts keep their order across both streams."""
        if self._writer is None:
            _write_or_drop(stream, text)
        else:
            self._writer.submit(_write_or_drop, stream, text)


class _LastingStream:
    """Stands in for a stream of text, and passes what is written to a :class:`LastingOutput`."""

    def __init__(self, stream: TextIO, output: LastingOutput) -> None:
        self._stream = stream
        self._output = output

    def write(self, text: str) -> int:
        self._output.write(self._stream, text)
        return len(text)

    def flush(self) -> None:
        """Do nothing, because each text is flushed when it is written."""

    def __getattr__(self, name: str) -> Any:
        return getattr(self._stream, name)


def _write_or_drop(stream: TextIO, text: str) -> None:
    with contextlib.suppress(OSError):
        stream.write(text)
        stream.flush()
