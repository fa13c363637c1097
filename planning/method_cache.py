"""A cache of a method's results that does not keep the method's object alive."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import Any, ParamSpec, TypeVar, cast
from weakref import WeakMethod

Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")


def cache_method(method: Callable[Arguments, Result], most: int | None) -> Callable[Arguments, Result]:
    """Return a bound method with a cache of its ``most`` recently used results. If ``most`` is None, all are kept.

    Store the returned function only in the object that the method belongs to.

    ``lru_cache`` around a bound method makes a reference cycle, which only a full run of the garbage collector frees.
    The collector counts objects and not bytes, so the large tables of hundreds of map revisions would pile up.
    """
    bound: Callable[[], Any] = WeakMethod(method)
    return cast("Callable[Arguments, Result]", lru_cache(most)(lambda *given, **named: bound()(*given, **named)))
