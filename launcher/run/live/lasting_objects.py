"""Spares the start of a run its searches for garbage."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def lasting_objects() -> Iterator[None]:
    """A context for making what stays to the end, such as modules and tables. The collector never searches these."""
    gc.disable()
    try:
        yield
        gc.freeze()
    finally:
        gc.enable()
