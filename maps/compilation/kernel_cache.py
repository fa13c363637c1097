"""Compiled kernels on disk, for every clone and environment of the same sources on every host of the same kind.

numba's own cache takes a kernel to be fresh while the file is unchanged in which it stands, although it holds the code
of all kernels that it calls; keeps it for one place in the file system alone; and fails the call where a file is
damaged or the disk is full. Here a file bears the digest of everything that its kernel was compiled from. It cannot be
out of date, and whoever compiles the same writes the same, so that no process has to wait for another. What cannot be
read is compiled, and what cannot be written is not kept.
"""

from __future__ import annotations

import pickle
import zlib
from collections.abc import Callable
from typing import Any, Final

from numba.core.compiler import CompileResult
from numba.core.serialize import dumps

from maps.compilation.digest import digest, digest_function
from maps.compilation.host_kind import host_kind
from maps.compilation.kernel_files import cache_folder, keep_file, read_file

observers: Final[list[Callable[[str, str], None]]] = []
"""Are told the name of each file when its kernel has been read or written, and why if it could not be written."""


class KernelCache:
    """What numba asks for a kernel before it compiles one, and tells afterwards.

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
        """The kernel for these types, if there is a file, and it is whole."""
        name = self._name(signature, target_context.codegen())
        content = read_file(name)
        if content is None:
            return None
        target_context.refresh()
        found = CompileResult._rebuild(target_context, *pickle.loads(zlib.decompress(content)))
        _tell(name)
        return found

    def save_overload(self, signature: Any, compiled: CompileResult) -> None:
        """Keep a kernel that has been compiled, where that is possible."""
        if compiled.library.has_dynamic_globals:
            return
        name = self._name(signature, compiled.codegen)
        try:
            keep_file(name, zlib.compress(dumps(compiled._reduce())))
        except OSError as problem:
            _tell(name, str(problem))
        else:
            _tell(name)

    def _name(self, signature: Any, codegen: Any) -> str:
        function = self._dispatcher.py_func
        options = sorted(self._dispatcher.targetoptions.items())
        content = digest(codegen.magic_tuple(), options, digest_function(function), signature)
        return f"{host_kind()}/{function.__module__}.{function.__name__}-{content}.kernel"


def _tell(name: str, problem: str = "") -> None:
    for observer in observers:
        observer(name, problem)
