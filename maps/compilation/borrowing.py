"""The proof that a kernel only borrows its arrays, so that it need not count references to them.

numba counts a reference with an atomic instruction whenever a variable takes an array, even in the innermost loop. Its
private option ``_nrt=False`` leaves that out. This is safe if the caller keeps each array alive for the whole call.
Otherwise nothing warns: an array that comes from a call is never freed, and one that is returned is freed too early.

A pass of the compiler therefore checks each statement of such a kernel, for each combination of types that is compiled.
It admits only what is known to be safe: to take arrays as arguments or constants, to view and iterate them, to read and
write their numbers, and to lend them to kernels that return no array.
"""

from __future__ import annotations

import operator
from typing import Any, Final

from numba.core import ir, types
from numba.core.compiler import Compiler
from numba.core.compiler_machinery import AnalysisPass, register_pass
from numba.core.errors import TypingError
from numba.core.typed_passes import NopythonTypeInference

COUNTS_REFERENCES: Final = "_nrt"
"""The name of numba's option."""

_VIEWS: Final = frozenset({"getattr", "build_tuple", "exhaust_iter", "cast", "phi"})
_LOOPS: Final = frozenset({"getiter", "iternext", "pair_first", "pair_second"})


class KernelCompiler(Compiler):  # type: ignore[misc]
    """numba's compiler, with a pass that refuses a kernel which needs reference counts and has switched them off."""

    def define_pipelines(self) -> list[Any]:
        """Return numba's usual passes, with the proof inserted where the types are known."""
        (passes,) = super().define_pipelines()
        if not self.state.flags.nrt:
            passes.add_pass_after(_ProveBorrowing, NopythonTypeInference)
            passes.finalize()
        return [passes]


@register_pass(mutates_CFG=False, analysis_only=True)
class _ProveBorrowing(AnalysisPass):  # type: ignore[misc]
    _name = "prove_borrowing"

    def __init__(self) -> None:  # numba declares it abstract
        super().__init__()

    def run_pass(self, state: Any) -> bool:
        """Raise ``TypingError`` at the first statement that may own memory. Return False: the code is unchanged."""
        models = state.targetctx.data_model_manager
        counted = {name for name, kind in state.typemap.items() if models[kind].contains_nrt_meminfo()}
        for block in state.func_ir.blocks.values():
            for statement in block.body:
                if _count_among(statement, counted) and not _only_borrows(statement, state.typemap, counted):
                    raise TypingError(
                        f"{state.func_id.func_qualname} may do more than borrow arrays here: remove its @borrowing",
                        loc=statement.loc,
                    )
        return False


def _only_borrows(statement: Any, type_of: Any, counted: set[str]) -> bool:
    """Whether a statement is safe although the variables named in ``counted`` hold no references of their own."""
    if isinstance(statement, ir.SetItem | ir.StaticSetItem):  # to assign a whole array, numba may copy it
        return _count_among(statement, counted) == 1
    if not isinstance(statement, ir.Assign):
        return False

    value = statement.value
    if isinstance(value, ir.Arg | ir.Const | ir.Global | ir.FreeVar):
        return _can_be_lent(type_of[statement.target.name])
    if not isinstance(value, ir.Expr):
        return isinstance(value, ir.Var)

    match value.op:
        case "call":
            called = type_of[value.func.name]
            if isinstance(called, types.Dispatcher):
                return statement.target.name not in counted
            return isinstance(called, types.Function) and called.typing_key in (len, enumerate, zip)
        case "getitem" | "static_getitem":  # an array as an index makes a copy
            return _count_among(value, counted) == 1
        case "binop":
            return value.fn in (operator.is_, operator.is_not)
        case _:
            return value.op in _VIEWS | _LOOPS


def _count_among(code: Any, names: set[str]) -> int:
    """How often a statement or expression uses a variable with one of these names."""
    return sum(variable.name in names for variable in code.list_vars())


def _can_be_lent(kind: Any) -> bool:
    """Whether a type consists of arrays and numbers. A list, for example, owns its items."""
    if isinstance(kind, types.BaseTuple):  # type: ignore[attr-defined]
        return all(map(_can_be_lent, kind))
    return isinstance(kind, types.Array | types.Number | types.Boolean | types.NoneType)  # type: ignore[attr-defined]
