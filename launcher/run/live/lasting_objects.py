"""Speeds up the start of a run by pausing the garbage collector."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def lasting_objects() -> Iterator[None]:
    """A context for creating long-lived objects, such as modules. The garbage collector never scans such objects."""
    gc.disable()
    try:
        yield
        gc.freeze()
    finally:
        gc.enable()
