"""A list that keeps its items compressed, so that the records of a mission of hours fit into memory."""

from __future__ import annotations

import operator
import pickle
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import Any, Final, TypeVar, overload

import zstandard

BLOCK: Final = 64
"""Number of items that are compressed together. Reading one item unpacks its whole block."""

OPEN_BLOCKS: Final = 128
"""Number of blocks, of all lists together, that stay unpacked after reading. A bisection jumps between blocks, and each
figure of a mission reads the same tracks again."""

Item = TypeVar("Item")


class PackedList(Sequence[Item]):
    """Immutable values in the order in which they were added. Records take about a tenth of their usual memory.

    Reading gives exact copies. The list equals any sequence of equal items, and a slice of it is a tuple. The list
    unpickles only data that it has pickled itself.
    """

    def __init__(self, items: Iterable[Item] = ()) -> None:
        self._blocks: list[bytes] = []
        self._rest: list[Item] = []
        for item in items:
            self.append(item)

    def append(self, item: Item) -> None:
        """Add an item at the end."""
        self._rest.append(item)
        if len(self._rest) == BLOCK:
            self._blocks.append(pack(self._rest))
            self._rest = []

    def __len__(self) -> int:
        return BLOCK * len(self._blocks) + len(self._rest)

    @overload
    def __getitem__(self, index: int) -> Item: ...
    @overload
    def __getitem__(self, index: slice) -> tuple[Item, ...]: ...
    def __getitem__(self, index: int | slice) -> Item | tuple[Item, ...]:
        if isinstance(index, slice):
            return tuple(self[row] for row in range(len(self))[index])
        number, row = divmod(range(len(self))[index], BLOCK)
        return self._read(number)[row]

    def __iter__(self) -> Iterator[Item]:
        for number in range(len(self._blocks) + 1):
            yield from self._read(number)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Sequence) and len(self) == len(other) and all(map(operator.eq, self, other))

    def __repr__(self) -> str:
        return f"PackedList({list(self)!r})"

    def _read(self, number: int) -> list[Item]:
        return self._rest if number == len(self._blocks) else _unpack_block(self._blocks[number])


@lru_cache(maxsize=OPEN_BLOCKS)
def _unpack_block(packed: bytes) -> list[Any]:
    return unpack(packed)


def pack(items: list[Item]) -> bytes:
    """Compress some values."""
    packed = zstandard.compress(pickle.dumps(items, pickle.HIGHEST_PROTOCOL), 1)
    return bytes(memoryview(packed))  # zstandard's own result keeps as much memory as its input took


def unpack(packed: bytes) -> list[Item]:
    """Return the values that :func:`pack` was given."""
    items: list[Item] = pickle.loads(zstandard.decompress(packed))
    return items
