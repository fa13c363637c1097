"""The signals that tell a command to end."""

from __future__ import annotations

import contextlib
import signal
from collections.abc import Callable, Iterator

_ENDING = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def ending_signals() -> tuple[signal.Signals, ...]:
    """Return SIGINT, SIGTERM and SIGHUP. SIGHUP is left out if this process ignores it, as it does under ``nohup``."""
    is_hangup_ignored = signal.getsignal(signal.SIGHUP) == signal.SIG_IGN
    return (signal.SIGINT, signal.SIGTERM) if is_hangup_ignored else _ENDING


def on_ending(handler: Callable[..., object]) -> None:
    """Install a handler for each of :func:`ending_signals`."""
    for number in ending_signals():
        signal.signal(number, handler)


@contextlib.contextmanager
def restored_handlers() -> Iterator[None]:
    """After the block, give SIGINT, SIGTERM and SIGHUP the handlers that they had before it."""
    before = {number: signal.getsignal(number) for number in _ENDING}
    try:
        yield
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)
