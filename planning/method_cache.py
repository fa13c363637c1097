"""A cache of a method's results that lets its object be freed as soon as nobody needs it."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import Any, ParamSpec, TypeVar, cast
from weakref import WeakMethod

Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")


def cache_method(method: Callable[Arguments, Result], most: int | None) -> Callable[Arguments, Result]:
    """Return a bound method with a cache of its ``most`` recently used results, or of all results for None.

    Only the method's own object may keep the cached method.

    ``lru_cache`` around a bound method makes a reference cycle, which only a full run of the garbage collector frees.
    The collector counts objects and not bytes, so the large tables of hundreds of map revisions would pile up.
    """
    bound: Callable[[], Any] = WeakMethod(method)
    return cast("Callable[Arguments, Result]", lru_cache(most)(lambda *given, **named: bound()(*given, **named)))
