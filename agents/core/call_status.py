"""Shows to another process which call of a user's policy or estimator is under way.

Compiled code can end its process or hold the interpreter lock. No thread of that process can then report the failure.
So the process posts each call in a file, its *board*. The first byte of that file, the *pulse*, changes regularly
unless the lock is held. The parent process reads the board (:class:`CallWatch`), and may *give up* the plug-in. The
plug-in is then disabled in all processes that have their boards in the same folder.
"""

from __future__ import annotations

import faulthandler
import os
import signal
import threading
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from itertools import cycle
from pathlib import Path
from typing import Final

import msgspec

CALLS: Final = "calls"
"""The subfolder of a live run that holds the boards."""

PULSE_S: Final = 0.2
"""The time between two changes of the pulse."""

FROZEN_S: Final = 5.0
"""Time without a change of the pulse after which a process is reported as frozen."""

_DUMP: Final = signal.SIGRTMAX - 3
"""The signal that makes a process write its threads' stacks to its standard error. The handler does not need the
interpreter lock. Java uses the next higher signal."""

_DUMP_S: Final = 0.1
"""Time that a process gets to write its stacks. The caller may kill the process after this time."""

_GIVEN_UP: Final = ".given_up.json"
_STANDARD_ERROR: Final = 2


class Call(msgspec.Struct, frozen=True):
    """A call that is under way."""

    who: str
    """The plug-in that is called, such as ``the policy escort:Escort``."""
    number: int
    """The number of earlier calls of this plug-in in this process."""
    patience_s: float | None
    """The time that the call may take; None if there is no limit."""
    longest_s: float
    """The longest time that an earlier call has taken."""


class GivenUp(Exception):
    """A plug-in must not be called any more. The text is a sentence that names the plug-in and the reason."""


class _Board:
    """The writing end of a board. A process without a user's policy or estimator never opens it."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self.numbers = Counter[str]()
        self.longest_s: dict[str, float] = {}
        self.closed = threading.Event()
        self._descriptor: int | None = None

    def post(self, call: Call | None) -> None:
        with suppress(OSError):  # a full disk must not stop the team
            if self._descriptor is None:
                self._descriptor = self._open()
            os.pwrite(self._descriptor, msgspec.json.encode(call) + b"\n", 1)

    def _open(self) -> int:
        self.file.parent.mkdir(exist_ok=True)
        descriptor = os.open(self.file, os.O_WRONLY | os.O_CREAT, 0o644)
        faulthandler.register(_DUMP, _STANDARD_ERROR)
        threading.Thread(target=_pulse, args=(descriptor, self.closed), name="pulse", daemon=True).start()
        return descriptor


_board: _Board | None = None


def report_crashes() -> None:
    """Make this process write its stacks to its standard error if it crashes. Call this before loading a user's code.

    Java and Julia handle SIGSEGV in their ordinary work. A first call after their start would replace their handlers.
    Further calls change nothing.
    """
    faulthandler.enable(_STANDARD_ERROR)


def post_calls(file: Path) -> None:
    """Make a file the board of this process, and :func:`report_crashes`."""
    global _board
    report_crashes()
    if _board is not None:
        _board.closed.set()
    _board = _Board(file)


@contextmanager
def calling(who: str, patience_s: float) -> Iterator[None]:
    """Post a call while the ``with`` block runs, if this process has a board. Calls must not overlap.

    Raises:
        GivenUp: the plug-in has been given up. The block does not run.
    """
    if (board := _board) is None:
        yield
        return

    number = board.numbers[who]
    first, why = _read_given_up(board.file.parent).get(who, (number + 1, ""))
    if number >= first:
        raise GivenUp(why)

    longest_s = board.longest_s.get(who, 0.0)
    begun_s = time.monotonic()
    board.numbers[who] += 1
    board.post(Call(who, number, patience_s, longest_s))  # JSON has null for infinity
    try:
        yield
    finally:
        board.post(None)
        board.longest_s[who] = max(longest_s, time.monotonic() - begun_s)


def give_up(who: str, why: str) -> None:
    """Refuse all further calls of a plug-in, if this process has a board. ``why`` is the text of :class:`GivenUp`."""
    if _board is not None:
        _write_given_up(_board.file.parent, who, 0, why)


class CallWatch:
    """The reading end of a board.

    Time is measured by counting polls and not by a clock, because the watching process may be suspended.

    Attributes:
        call: the call that was under way at the last poll.
        lasted_s: time for which this call has been seen.
        frozen_s: time for which the pulse has not changed during this call.
    """

    def __init__(self, file: Path) -> None:
        self._file = file
        self._pulse = b""
        self.call: Call | None = None
        self.lasted_s = 0.0
        self.frozen_s = 0.0

    def look(self, passed_s: float = 0.0) -> Call | None:
        """Read the board, ``passed_s`` seconds after the last poll. Return the call that is under way."""
        try:
            content = self._file.read_bytes()
            call = msgspec.json.decode(content[1:].partition(b"\n")[0], type=Call | None)
        except (OSError, msgspec.DecodeError):  # nothing has been posted yet
            content = b""
            call = None

        goes_on = call is not None and call == self.call
        self.lasted_s = self.lasted_s + passed_s if goes_on else 0.0
        self.frozen_s = self.frozen_s + passed_s if goes_on and content[:1] == self._pulse else 0.0
        self.call = call
        self._pulse = content[:1]
        return self.call

    def clear(self) -> None:
        """Empty the board of a process that has ended, so that the next process can use it."""
        self._file.unlink(missing_ok=True)
        self.look()

    def is_given_up(self, who: str) -> bool:
        """Whether any process or watcher of this folder has given up a plug-in."""
        return who in _read_given_up(self._file.parent)

    def give_up(self, who: str, why: str, first: int = 0) -> None:
        """Refuse the calls of a plug-in from the number ``first`` on. ``why`` is the text of :class:`GivenUp`."""
        _write_given_up(self._file.parent, who, first, why)


def dump_stacks(pid: int) -> None:
    """Make a process write the stacks of its threads to its standard error. The process must have posted a call."""
    os.kill(pid, _DUMP)
    time.sleep(_DUMP_S)


def describe_end(status: int) -> str:
    """Return how a process has ended, as a verb phrase. A negative status is the number of a signal."""
    if status >= 0:
        return f"ended with status {status}"
    names = {number.value: number.name for number in signal.Signals}
    return f"was killed by {names.get(-status, f'signal {-status}')}"


def _pulse(descriptor: int, closed: threading.Event) -> None:
    for value in cycle(range(256)):
        with suppress(OSError):
            os.pwrite(descriptor, bytes([value]), 0)
        if closed.wait(PULSE_S):
            break
    os.close(descriptor)


def _read_given_up(folder: Path) -> dict[str, tuple[int, str]]:
    """Return plug-in → the number of its first refused call, and the reason."""
    try:
        return msgspec.json.decode((folder / _GIVEN_UP).read_bytes(), type=dict[str, tuple[int, str]])
    except OSError:
        return {}


def _write_given_up(folder: Path, who: str, first: int, why: str) -> None:
    with suppress(OSError):
        draft = folder / f"{_GIVEN_UP}.{os.getpid()}"  # so that no reader sees half a file
        draft.write_bytes(msgspec.json.encode(_read_given_up(folder) | {who: (first, why)}))
        draft.replace(folder / _GIVEN_UP)
