"""A kernel that only other kernels call: intermediate code alone, with no entry for Python and no machine code.

numba copies the intermediate code of a callee into each caller. It also gives the callee a wrapper that unpacks
Python's arguments, and machine code of its own. Most kernels are called only by kernels, and need neither.
"""

from __future__ import annotations

from typing import Any, NoReturn

import llvmlite.binding
from numba import jit
from numba.core.codegen import JITCodeLibrary
from numba.core.compiler import Compiler
from numba.core.registry import CPUDispatcher
from numba.core.target_extension import CPU, jit_registry
from numba.core.types.misc import unliteral

from maps.compilation.borrowing import COUNTS_REFERENCES, KernelCompiler

_ENVIRONMENT = "_ZN08NumbaEnv"
"""Begins the names of the variables in which numba notes the Python module of each compiled function."""


class Callee(CPUDispatcher):  # type: ignore[misc]
    """Compiles a function for the kernels that call it."""

    def __init__(self, function: Any) -> None:
        options = {"nopython": True, "no_cpython_wrapper": True, "no_cfunc_wrapper": True, COUNTS_REFERENCES: True}
        super().__init__(function, targetoptions=options, pipeline_class=_OwnCalleeCompiler)

    def __call__(self, *_: Any, **__: Any) -> NoReturn:
        """Refuse a call from Python, for which there is no machine code."""
        raise TypeError(f"only kernels can call {self.py_func.__name__}: mark it with @kernel instead of @callee")

    def get_call_template(self, args: Any, kws: Any) -> Any:
        """Compile for the types of a call. A literal counts as its type, or each value would get its own version."""
        return super().get_call_template(tuple(map(unliteral, args)), kws)


def treat_numpy_as_callees() -> None:
    """Make no machine code for numba's own functions either, such as ``np.zeros``, in this whole process."""

    def decorate(**options: Any) -> Any:
        if options.get("no_cpython_wrapper"):
            options |= {"no_cfunc_wrapper": True, "pipeline_class": _CalleeCompiler}
        return jit(**options)

    del jit_registry[CPU]  # the registry refuses to overwrite
    jit_registry[CPU] = decorate


class _CalleeCompiler(Compiler):  # type: ignore[misc]
    def compile_extra(self, function: Any) -> Any:
        self.state.library = _CalleeLibrary(self.state.targetctx.codegen(), function.__qualname__)
        self.state.library.enable_object_caching()
        return super().compile_extra(function)


class _OwnCalleeCompiler(_CalleeCompiler, KernelCompiler):
    """Compiles our callees. Some of numba's own count no references either, by rules that our proof does not know."""


class _CalleeLibrary(JITCodeLibrary):  # type: ignore[misc]
    def _finalize_final_module(self) -> None:
        """Keep the code for callers, and translate only the variables that numba sets."""
        self._finalize_dynamic_globals()
        self._finalized = True
        code = self._get_module_for_linking()
        variables = [str(variable) for variable in code.global_variables if variable.name.startswith(_ENVIRONMENT)]
        self._final_module = llvmlite.binding.parse_assembly("\n".join(variables))
        self._final_module.triple = code.triple
        self._final_module.data_layout = code.data_layout
        super()._finalize_final_module()
