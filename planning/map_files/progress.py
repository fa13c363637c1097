"""Lets a slow reader report its progress, without knowing how that is displayed."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from contextvars import ContextVar
from typing import Final, TypeAlias

Advance: TypeAlias = Callable[[float], None]
"""Takes the share of some work that is done, from 0 to 1."""

Display: TypeAlias = Callable[[str], AbstractContextManager[Advance]]
"""Takes the name of some work, and shows its progress while a block runs."""


def ignore(_: float) -> None:
    """Show no progress."""


DISPLAY: Final[ContextVar[Display]] = ContextVar("display", default=lambda _: nullcontext(ignore))
"""The current progress display. The command line sets a progress bar. Other programs and other threads show nothing."""


def between(advance: Advance, start: float, end: float) -> Advance:
    """Return the callback for one step of some work. The step covers the shares from ``start`` to ``end``."""
    return lambda share: advance(start + share * (end - start))
