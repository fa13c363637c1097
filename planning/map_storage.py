"""The interface through which a map is loaded and saved.

The modules for file formats import the map's class, so that class must not import them. Instead, ``planning`` registers
those modules here.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

if TYPE_CHECKING:
    from planning.arrays import Floats

Map = TypeVar("Map")


class MapStorage(Protocol[Map]):
    """Reads and writes map files."""

    def read_map(self, path: Path, containing: Floats | None) -> Map:
        """Read the part of a map that contains a point (2,) in metres, or else its largest part."""

    def write_map(self, path: Path, floor: Map) -> None:
        """Write a map atomically."""


provider: Callable[[], MapStorage[Any]]
"""A function that returns the storage. ``planning/__init__.py`` sets it, before any map can be created."""
