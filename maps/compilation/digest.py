"""Computes the digest of a kernel: of its code and constants, and of those of all kernels that it calls.

The digest does not depend on source files. So a kernel is compiled again when anything that it uses changes, in
whatever file, but not when only a comment or another function does.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from types import BuiltinFunctionType, CodeType, FunctionType, ModuleType
from typing import Any

import numpy as np
from numba.core.dispatcher import Dispatcher

_PLAIN = (bool, int, float, complex, str, bytes, slice, type(None), type(Ellipsis), np.generic)


def digest(*words: object) -> str:
    """32 hexadecimal digits that stand for the text of these values."""
    return hashlib.blake2b("\n".join(map(str, words)).encode(), digest_size=16).hexdigest()


@cache
def digest_function(function: FunctionType) -> str:
    """Return the digest of a function's code, its constants, and the globals of its module that it uses.

    O(c) for c functions that it calls, however indirectly.

    Raises:
        TypeError: the function uses a value whose changes cannot be detected.
    """
    found = {function: _describe_function(function)}
    waiting = [function]
    while waiting:
        for called in found[waiting.pop()].functions:
            if called not in found:
                found[called] = _describe_function(called)
                waiting.append(called)
    return digest(*(description.text for description in found.values()))


@dataclass(frozen=True)
class _Description:
    text: str
    functions: tuple[FunctionType, ...]
    """The functions that this one calls, in the order in which ``text`` names them."""


@cache
def _describe_function(function: FunctionType) -> _Description:
    """Describe a function. The functions that it calls are only named."""
    functions: list[FunctionType] = []
    words = [f"{function.__module__}.{function.__qualname__}", repr(function.__defaults__)]
    for cell in function.__closure__ or ():
        words += _describe(cell.cell_contents, function, functions)
    words += _describe_code(function.__code__, function, functions)
    return _Description("\n".join(words), tuple(functions))


def _describe_code(code: CodeType, function: FunctionType, functions: list[FunctionType]) -> Iterator[str]:
    yield f"{code.co_code.hex()} {code.co_names} {code.co_varnames} {code.co_exceptiontable.hex()}"
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _describe_code(constant, function, functions)
        elif constant != function.__doc__:
            yield from _describe(constant, function, functions)
    for name in code.co_names:  # These include attribute names. One that is also a global's name does no harm.
        if name in function.__globals__:
            yield name
            yield from _describe(function.__globals__[name], function, functions)


def _describe(value: Any, function: FunctionType, functions: list[FunctionType]) -> Iterator[str]:
    """Describe a value as the compiler sees it, and append each function in it to ``functions``."""
    if isinstance(value, Dispatcher):
        yield str(sorted(value.targetoptions.items()))  # the caller holds a copy of the code that they lead to
        value = value.py_func

    if isinstance(value, FunctionType):
        functions.append(value)
        yield f"{value.__module__}.{value.__qualname__}"
    elif isinstance(value, _PLAIN):
        yield f"{type(value).__name__} {value!r}"
    elif isinstance(value, np.ndarray) and not value.dtype.hasobject:
        yield f"{value.dtype.str} {value.shape} {value.tobytes().hex()}"
    elif isinstance(value, tuple):
        yield f"tuple of {len(value)}"
        for item in value:
            yield from _describe(item, function, functions)
    elif isinstance(value, (type, BuiltinFunctionType, np.ufunc)):
        yield f"{getattr(value, '__module__', '')}.{value.__name__}"
    elif isinstance(value, ModuleType):
        yield value.__name__
        if value.__name__.partition(".")[0] == function.__module__.partition(".")[0]:  # no library with a version
            for name in function.__code__.co_names:
                if name in vars(value):
                    yield from _describe(vars(value)[name], function, functions)
    else:
        raise TypeError(f"{function.__module__}.{function.__qualname__} uses {value!r:.60}, which has no digest")
