"""Reads single keys from the terminal of a run, while the run is the terminal's foreground job."""

from __future__ import annotations

import contextlib
import os
import select
import signal
import termios
import tty
from typing import Any, Self

_INPUT = 0
_JOB_CONTROL = (signal.SIGTTIN, signal.SIGTTOU)


class Keyboard:
    """A context that reads standard input without waiting for Enter. Ctrl-C and Ctrl-Z work as usual.

    A job may move between foreground and background at any time, and its terminal may close.
    """

    def __init__(self) -> None:
        self._usual_mode: list[Any] | None = None
        """The terminal's mode before it was first changed."""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        if self._usual_mode is not None and self.is_present:
            with contextlib.suppress(termios.error):
                termios.tcsetattr(_INPUT, termios.TCSANOW, self._usual_mode)

    @property
    def is_present(self) -> bool:
        """Whether standard input is an open terminal, and this process belongs to its foreground job."""
        try:
            return os.tcgetpgrp(_INPUT) == os.getpgrp()
        except OSError:
            return False

    def read(self) -> str:
        """Return the keys that were pressed since the last call."""
        # If the job moves to the background just now, these signals would stop it.
        mask = signal.pthread_sigmask(signal.SIG_BLOCK, _JOB_CONTROL)
        try:
            return self._read_keys() if self.is_present else ""
        except (OSError, termios.error):  # the terminal has closed
            return ""
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)

    def _read_keys(self) -> str:
        mode = termios.tcgetattr(_INPUT)
        if mode[tty.LFLAG] & termios.ICANON:  # also after Ctrl-Z and `fg`, because the shell has reset the mode
            self._usual_mode = self._usual_mode or mode
            termios.tcflush(_INPUT, termios.TCIFLUSH)  # what was typed before was not meant as a fault
            tty.setcbreak(_INPUT, termios.TCSANOW)

        is_waiting, _, _ = select.select([_INPUT], [], [], 0.0)
        return os.read(_INPUT, 64).decode("utf-8", "ignore") if is_waiting else ""
