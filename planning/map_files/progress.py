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
"""The command line sets a bar here. Programs and other threads see nothing."""


def between(advance: Advance, start: float, end: float) -> Advance:
    """Return the callback for a step that takes the whole work from the share ``start`` to the share ``end``."""
    return lambda share: advance(start + share * (end - start))
