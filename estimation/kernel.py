"""The decorators of this package's kernels, which are numerical functions that Numba compiles."""

from __future__ import annotations

from maps.compilation.kernel import borrowing, callee, kernel

__all__ = ["borrowing", "callee", "kernel"]
