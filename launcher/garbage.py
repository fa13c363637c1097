"""Spares long computations most runs of the garbage collector."""

from __future__ import annotations

import atexit
import gc
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

COLLECTED_AFTER: Final = (50_000, 20, 100)
"""Thresholds of the collector. Imports, maps and missions keep many objects, and leave few cycles behind."""


@contextmanager
def seldom_collected() -> Iterator[None]:
    """Run the garbage collector less often within this context."""
    before = gc.get_threshold()
    gc.set_threshold(*COLLECTED_AFTER)
    try:
        yield
    finally:
        gc.set_threshold(*before)


@contextmanager
def brief_command() -> Iterator[None]:
    """The context of a command that takes seconds. It collects seldom, and not at all when the process ends."""
    atexit.register(gc.freeze)
    with seldom_collected():
        yield
