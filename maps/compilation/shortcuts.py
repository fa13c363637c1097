"""Changes to numba's compiler that save time, for processes that do nothing but compile.

A kernel computes the same with and without them, so all processes share one cache.
"""

from __future__ import annotations

import operator
from typing import Any, Final

from llvmlite.binding import Linkage
from numba.core.codegen import CPUCodeLibrary
from numba.core.postproc import PostProcessor, VariableLifetime
from numba.core.transforms import canonicalize_cfg
from numba.core.types.functions import BaseFunction
from numba.core.typing.templates import builtin_registry
from numba.np import arrayobj

from maps.compilation.callee import treat_numpy_as_callees

INLINED_LINES: Final = 170
"""LLVM hardly ever inlines a function with more lines of intermediate code."""


def take_shortcuts() -> None:
    """Make all these changes. They hold for this whole process."""
    _shorten_errors()
    _optimise_once()
    _optimise_callees_once()
    _type_operators_once()
    _find_lifetimes_once()
    treat_numpy_as_callees()


def _shorten_errors() -> None:
    """Have numba say "cannot assign slice from input of different size" in this process, and leave out the sizes.

    To print the sizes, numba compiles its string functions into every kernel that assigns arrays. That takes a seventh
    of the time to compile. If numba's internals have changed, this function does nothing.
    """
    with_sizes = getattr(arrayobj, "ol_raise_with_shape_context_cpu", None)
    without = getattr(arrayobj, "ol_raise_with_shape_context_generic", None)
    if with_sizes is None or without is None:
        return
    for template in builtin_registry.functions:
        if getattr(template, "_overload_func", None) is with_sizes:
            template._overload_func = staticmethod(without)


def _optimise_once() -> None:
    """Have numba optimise each kernel as a whole in this process, and not each of its functions before that, too.

    The kernels run as fast, and compile in a tenth less time. If numba's internals have changed, this does nothing.
    """

    def set_layout(library: Any, module: Any) -> None:
        module.data_layout = library._codegen._data_layout

    CPUCodeLibrary._optimize_functions = set_layout


def _optimise_callees_once() -> None:
    """Have numba leave a large callee as it is, instead of optimising it again in each kernel that calls it.

    Such copies are most of the intermediate code: the line of sight is in dozens of kernels. The optimiser drops a
    function that is marked as available elsewhere, so the callee's finished code is linked in again afterwards.
    """
    optimise = CPUCodeLibrary._optimize_final_module

    def optimise_the_rest(library: Any) -> None:
        copies = (one for one in library._final_module.functions if one.linkage == Linkage.linkonce_odr)
        large = [one for one in copies if _stays_a_call(one)]
        for function in large:
            function.linkage = Linkage.available_externally
            function.add_function_attribute("noinline")
            function.add_function_attribute("optnone")
        optimise(library)
        for callee in dict.fromkeys(library._linking_libraries) if large else ():
            library._final_module.link_in(callee._get_module_for_linking(), preserve=True)

    CPUCodeLibrary._optimize_final_module = optimise_the_rest


def _stays_a_call(function: Any) -> bool:
    return str(function).count("\n") > INLINED_LINES and b"alwaysinline" not in b" ".join(function.attributes)


def _type_operators_once() -> None:
    """Have numba remember the signature of an operator for some types, instead of trying dozens at each use.

    An operator that numba compiles from Python is typed anew, because its code depends on the caller's options.
    """
    find_signature = BaseFunction.get_call_type
    known: dict[tuple[Any, ...], Any] = {}

    def recall_signature(function: Any, context: Any, args: Any, kws: Any) -> Any:
        if kws or getattr(function.typing_key, "__module__", None) != operator.add.__module__:
            return find_signature(function, context, args, kws)

        key = function.typing_key, *args
        signature = known.get(key)
        if signature is None or function._impl_keys.get(signature.args) is not function.typing_key:
            signature = known[key] = find_signature(function, context, args, kws)
        return signature

    BaseFunction.get_call_type = recall_signature  # type: ignore[method-assign, assignment]


def _find_lifetimes_once() -> None:
    """Have numba find the lifetimes of a function's variables when it needs them, and not after each of its passes."""
    process = PostProcessor.run

    def process_lazily(processor: Any, emit_dels: bool = False, extend_lifetimes: bool = False) -> None:
        code = processor.func_ir
        if emit_dels or code.is_generator:
            process(processor, emit_dels, extend_lifetimes)
            return
        code.blocks = canonicalize_cfg(code.blocks)
        code.variable_lifetime = VariableLifetime(code.blocks)
        code.generator_info = None

    PostProcessor.run = process_lazily
