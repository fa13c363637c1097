"""How numeric kernels are compiled: by numba, once, kept on disk, free of the interpreter's lock, never fast-math."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from numba import config, njit

from maps.compilation.callee import Callee
from maps.compilation.kernel_cache import KernelCache

_Function = TypeVar("_Function", bound=Callable[..., Any])


def kernel(function: _Function) -> _Function:
    """Compile a function at its first call, and keep its declared type, which numba's own decorator loses."""
    compiled: Any = njit(nogil=True, no_cfunc_wrapper=True)(function)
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
