"""Names the kind of a host. Hosts with the same processor, Python, libraries and compiler share their kernels."""

from __future__ import annotations

import ast
import platform
from functools import cache
from importlib.metadata import version
from pathlib import Path
from typing import Final

import llvmlite.binding
from numba.core import config
from numba.core.codegen import get_host_cpu_features

from maps.compilation.digest import digest

_SETTINGS: Final = (
    "OPT",
    "LOOP_VECTORIZE",
    "SLP_VECTORIZE",
    "BOUNDSCHECK",
    "USING_SVML",
    "DEBUGINFO_DEFAULT",
    "DEBUG_JIT",
    "DEBUG_NRT",
    "EXTEND_VARIABLE_LIFETIMES",
    "LLVM_REFPRUNE_PASS",
    "LLVM_REFPRUNE_FLAGS",
)
"""The settings of numba that change the machine code."""


@cache
def host_kind() -> str:
    """Names all that decides on a kernel's machine code, besides its source: ``aarch64-cortex-a76-python3.12.3-…``.

    The digest at its end also covers the processor's features, the versions of the libraries, numba's settings, and
    the code of this folder, which changes numba's compiler.
    """
    target = llvmlite.binding.get_process_triple()
    processor = llvmlite.binding.get_host_cpu_name() if config.CPU_NAME is None else config.CPU_NAME
    features = get_host_cpu_features() if config.CPU_FEATURES is None else config.CPU_FEATURES
    versions = [version(library) for library in ("numba", "llvmlite", "numpy")]
    settings = [getattr(config, name) for name in _SETTINGS]
    # Where the files lie has no bearing on what is in them.
    compiler = [_read_code(file) for file in sorted(Path(__file__).parent.glob("*.py")) if file.stem != "kernel_files"]
    rest = digest(target, features, platform.python_implementation(), *versions, *settings, *compiler)
    return f"{target.partition('-')[0]}-{processor}-python{platform.python_version()}-{rest[:16]}"


def _read_code(file: Path) -> str:
    """The code of a module without its comments and docstrings, so that a new wording costs no compilation."""
    tree = ast.parse(file.read_bytes())
    for node in ast.walk(tree):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            node.value.value = ""
    return ast.dump(tree)
