"""The decorators of the kernels in this package."""

from __future__ import annotations

from maps.compilation.kernel import borrowing, callee, kernel

__all__ = ["borrowing", "callee", "kernel"]
