"""Which version of Sightline this is, to the last line of its source."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from maps.compilation.digest import digest

PACKAGES: Final = ("agents", "estimation", "launcher", "maps", "planning", "protocol")
"""Their source decides on how a mission goes, and how it is judged."""


def digest_source() -> str:
    """Stands for the source code that decides on missions, as it is on disk now."""
    root = Path(__file__).parents[3]
    files = sorted(file for package in PACKAGES for file in (root / package).rglob("*.py"))
    return digest(*(file.read_bytes() for file in files))
