"""Decorators that compile a numerical kernel with numba.

A kernel is compiled once and kept on disk. It releases the global interpreter lock, and never uses fast-math.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from numba import config, njit

from maps.compilation.borrowing import COUNTS_REFERENCES, KernelCompiler
from maps.compilation.callee import Callee
from maps.compilation.kernel_cache import KernelCache

_Function = TypeVar("_Function", bound=Callable[..., Any])


def kernel(function: _Function) -> _Function:
    """Compile a function at its first call, and keep its declared type, which numba's own decorator loses."""
    # Unless the last option is stated, a kernel inherits it from whichever caller is compiled first.
    options: dict[str, Any] = {"nogil": True, "no_cfunc_wrapper": True, COUNTS_REFERENCES: True}
    compiled: Any = njit(pipeline_class=KernelCompiler, **options)(function)
    compiled._cache = KernelCache(compiled)  # what cache=True does, with numba's own
    result: _Function = compiled
    return result


def callee(function: _Function) -> _Function:
    """Mark a kernel that only other kernels call. It compiles faster, and a call from Python raises ``TypeError``."""
    if config.DISABLE_JIT:
        return function
    compiled: Any = Callee(function)
    compiled._cache = KernelCache(compiled)
    result: _Function = compiled
    return result


def borrowing(function: _Function) -> _Function:
    """Let a kernel count no references to its arrays, which speeds up inner loops. Write it above the other decorator.

    The kernel may neither make an array, nor return one, nor get one from a call. If it does, it fails to compile with
    a ``TypingError`` that names the line (:mod:`maps.compilation.borrowing`).
    """
    if not config.DISABLE_JIT:
        compiled: Any = function
        compiled.targetoptions[COUNTS_REFERENCES] = False
    return function
