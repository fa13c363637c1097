"""Applies the seed of a simulated mission to the global random generators, which most users' code draws from."""

from __future__ import annotations

import random
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Final

_WORD: Final = 2**32
"""Numpy takes a seed of this size or more only as a sequence of 32-bit words."""


@dataclass(frozen=True, eq=False)
class SeededRun:
    """One simulation or replay. Two runs with the same seed are different objects."""

    seed: int


_present: Final[ContextVar[SeededRun | None]] = ContextVar("seeded run", default=None)


def present_run() -> SeededRun | None:
    """The run of the innermost :func:`seeded` block of this thread; None in a live peer."""
    return _present.get()


@contextmanager
def seeded(seed: int) -> Iterator[None]:
    """Seed the global generators of Python and numpy for the block, and restore the caller's states after it."""
    import numpy as np  # imported late, because commands that only print must not wait for it

    seed = int(seed)  # Python's generator refuses numpy's integers
    python_state = random.getstate()
    numpy_state = np.random.get_state(legacy=False)  # noqa: NPY002 - the global generator is the subject
    token = _present.set(SeededRun(seed))

    random.seed(seed)
    np.random.seed(seed if seed < _WORD else divmod(seed, _WORD))  # noqa: NPY002
    try:
        yield
    finally:
        _present.reset(token)
        random.setstate(python_state)
        np.random.set_state(numpy_state)  # noqa: NPY002
