"""Measures a role's memory, as the number of items in all containers that the role refers to, even indirectly."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Mapping, Set
from functools import cache
from itertools import chain
from typing import Any, Final, TypeAlias

from agents.belief.tracking.evidence import Moment
from agents.mission import Mission
from agents.peer.composition import Casting
from protocol.election.roster import Roster
from protocol.orders.ledger import Ledger

OURS: Final = ("agents.", "protocol.", "estimation.")
"""The packages whose objects are searched. Maps, arrays and other objects do not count as a role's memory."""

PLAIN: Final = frozenset({str, bytes, int, float, bool, type(None)})
"""Types that contain no items."""

SHARED: Final = (Mission, Roster, Casting, Ledger)
"""Types that are not searched. The first three are shared by all peers of a simulation. Of its planners, a role keeps
only the factory. The ledger of orders has limits of its own."""

Look: TypeAlias = Callable[[Any], Iterable[Any]]


def count_kept(root: object) -> int:
    """Count the items in all containers that can be reached from an object, each container once. O(items)."""
    ahead: list[Any] = [root]
    count = 0
    seen = set[int]()
    while ahead:
        item = ahead.pop()
        if id(item) in seen:
            continue
        seen.add(id(item))
        is_container, look = _how_to_look(item.__class__)
        if is_container:
            count += len(item)
        if look is not None:
            ahead += [other for other in look(item) if type(other) not in PLAIN]
    return count


@cache
def _how_to_look(kind: type[Any]) -> tuple[bool, Look | None]:
    """Return whether a type is a container, and a function that lists an object's members; None to skip them."""
    # A moment has a fixed size. While a person's steps are late, a tracker keeps the moments of two minutes.
    if kind is Moment:
        return False, None
    if issubclass(kind, Mapping):
        return True, lambda item: chain(item.keys(), item.values())
    if issubclass(kind, (list, tuple, Set, deque)):
        return True, iter
    if not kind.__module__.startswith(OURS) or issubclass(kind, SHARED):
        return False, None
    if hasattr(kind, "__struct_fields__"):
        fields = kind.__struct_fields__
        return False, lambda item: [getattr(item, field) for field in fields]
    slots = [slot for base in kind.__mro__ for slot in getattr(base, "__slots__", ())]
    return False, lambda item: [
        *getattr(item, "__dict__", {}).values(),
        *(getattr(item, slot, None) for slot in slots),
    ]
