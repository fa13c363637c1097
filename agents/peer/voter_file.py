"""Keeps a voter's promises and the operators' orders on disk, safe against power failures.

:mod:`protocol.election.promises` defines the format. A promise counts as on disk after four steps: write a new file
beside the old file, synchronise the new file, rename it, and synchronise the folder. A separate thread does this, so
that a slow disk does not delay the control loop.
"""

from __future__ import annotations

import os
import threading
from collections.abc import Callable
from pathlib import Path
from queue import SimpleQueue
from typing import Final

from protocol.core import Persist, Written
from protocol.election.promises import StoredOrders, VoterFileFault, decode_promise, read_instructions
from protocol.messages import Term

PROMISES: Final = "promises"
"""Folder of a run in which each voter keeps its file."""

TRIAL_BYTES: Final = 16384
"""Number of bytes that a voter writes when it starts, to find out whether it can store its votes."""


class VoterFile:
    """One voter's file, ``promises/<voter>.json`` in the folder of a run.

    Args:
        run: folder of the run.
        voter: the voter's name.
    """

    def __init__(self, run: Path, voter: str) -> None:
        self.path = run / PROMISES / f"{voter}.json"
        self.instructed: StoredOrders | None = None
        """The operators' orders that the file held at the last :meth:`read`."""
        self._voter = voter
        self._promises: SimpleQueue[Persist] = SimpleQueue()

    def read(self, *, team: str, incarnation: int) -> Term | None:
        """Read the file, and return the last promise; None if there is none.

        Raises:
            VoterFileFault: this process must not vote with this file, or the folder cannot be written to.
        """
        try:
            self.path.parent.mkdir(exist_ok=True)
            content = self.path.read_bytes() if self.path.exists() else None
        except OSError as problem:
            raise VoterFileFault(
                f"{self.path} cannot be read ({problem.strerror}); make it readable, and start {self._voter} again"
            ) from problem
        promise = decode_promise(content, file=str(self.path), team=team, voter=self._voter, incarnation=incarnation)
        self.instructed = read_instructions(content)
        try:
            _synchronise(self._partial, bytes(TRIAL_BYTES))
            self._partial.unlink()
        except OSError as problem:
            raise VoterFileFault(
                f"{self.path.parent} cannot be written to ({problem.strerror}), and a voter that cannot store its "
                f"votes must not vote; free disk space, or make the folder writable, and start {self._voter} again"
            ) from problem
        return promise

    def serve(self, written: Callable[[Written], None]) -> None:
        """Start a thread that writes the promises given to :meth:`write` and reports each to ``written``."""
        threading.Thread(target=self._serve, args=(written,), name="promises", daemon=True).start()

    def write(self, promise: Persist) -> None:
        """Queue a promise. Any thread may call this."""
        self._promises.put(promise)

    def _serve(self, written: Callable[[Written], None]) -> None:
        while True:
            promise = self._promises.get()
            failure = ""
            try:
                _synchronise(self._partial, promise.content)
                self._partial.rename(self.path)
                _synchronise_folder(self.path.parent)
            except OSError as problem:
                failure = f"{self.path}: {problem.strerror}"
            written(Written(promise.token, failure))

    @property
    def _partial(self) -> Path:
        return self.path.with_name(f".{self.path.name}")


def _synchronise(file: Path, content: bytes) -> None:
    """Write a file, and wait until it is on disk."""
    with file.open("wb") as stream:
        stream.write(content)
        stream.flush()
        os.fsync(stream.fileno())


def _synchronise_folder(folder: Path) -> None:
    """Wait until the names in a folder are on disk."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
