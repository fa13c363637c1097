"""The decorators of the kernels in this package."""

from __future__ import annotations

from maps.compilation.kernel import callee, kernel

__all__ = ["callee", "kernel"]
