"""Keeps compiled kernels on disk, for every clone and environment with the same source on hosts of the same kind.

numba's own cache has three faults. It takes a kernel for fresh while the kernel's own file is unchanged, although the
compiled kernel holds the code of all kernels that it calls. It serves only one place in the file system. And it fails
the call if a file is damaged or the disk is full.

Here, a file's name has the digest of everything that its kernel was compiled from. So a file cannot be out of date, and
two processes that compile the same kernel write the same file, and need not wait for each other. A kernel that cannot
be read is compiled, and one that cannot be written is not kept.
"""

from __future__ import annotations

import pickle
import zlib
from collections.abc import Callable
from functools import cache, partial
from typing import Any, Final

import numba.cpython.hashing  # noqa: F401  (it defines symbols that machine code may need)
from llvmlite.binding import parse_assembly, parse_bitcode
from numba.core.compiler import CompileResult
from numba.core.runtime import rtsys
from numba.core.serialize import dumps

from maps.compilation.digest import digest, digest_function
from maps.compilation.host_kind import host_kind
from maps.compilation.kernel_files import cache_folder, keep_file, read_file

observers: Final[list[Callable[[str, str], None]]] = []
"""Callbacks that get the name of each kernel's file that is read or written, and the reason if writing failed."""


class KernelCache:
    """The cache that numba asks before it compiles a kernel, and to which it hands the result.

    Args:
        dispatcher: the function that is compiled for each combination of types with which it is called.
    """

    def __init__(self, dispatcher: Any) -> None:
        self._dispatcher = dispatcher

    @property
    def cache_path(self) -> str:
        """The folder, for numba's statistics."""
        return str(cache_folder() or "")

    def load_overload(self, signature: Any, target_context: Any) -> CompileResult | None:
        """Return the kernel for these types; None if its file is missing or damaged."""
        name = self._name(signature, target_context.codegen())
        content = read_file(name)
        if content is None:
            return None
        found = self._rebuild(target_context, *pickle.loads(zlib.decompress(content)))
        _notify(name)
        return found

    def save_overload(self, signature: Any, compiled: CompileResult) -> None:
        """Keep a kernel that has been compiled, where that is possible."""
        if compiled.library.has_dynamic_globals:
            return
        name = self._name(signature, compiled.codegen)
        try:
            keep_file(name, zlib.compress(dumps(compiled._reduce())))
        except OSError as problem:
            _notify(name, str(problem))
        else:
            _notify(name)

    def _rebuild(self, target_context: Any, library: Any, description: Any, *rest: Any) -> CompileResult:
        """Load a kernel's machine code. Its intermediate code is parsed only if a caller has to be compiled."""
        rtsys.initialize(target_context)  # numba's own cache sets up the whole compiler, which takes half a second
        if not self._dispatcher.targetoptions.get("no_cpython_wrapper"):  # numba would find this name by parsing
            target_context.codegen()._engine._defined_symbols.add(description.llvm_cpython_wrapper_name)

        name, kind, (machine_code, intermediate_code) = library
        nothing = parse_assembly("").as_bitcode()
        found = CompileResult._rebuild(target_context, (name, kind, (machine_code, nothing)), description, *rest)
        found.library._get_module_for_linking = cache(partial(parse_bitcode, intermediate_code))
        return found

    def _name(self, signature: Any, codegen: Any) -> str:
        function = self._dispatcher.py_func
        options = sorted(self._dispatcher.targetoptions.items())
        content = digest(codegen.magic_tuple(), options, digest_function(function), signature)
        return f"{host_kind()}/{function.__module__}.{function.__name__}-{content}.kernel"


def _notify(name: str, problem: str = "") -> None:
    for observer in observers:
        observer(name, problem)
