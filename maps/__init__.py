"""The floor plans that come with Sightline: one polygon file for each, in metres, with its source and licence.

This is the only package that imports no other, so it also holds what several of them need. :mod:`maps.compilation`
compiles and caches the numerical kernels, and :mod:`maps.user_text` decodes users' text files.
"""

from __future__ import annotations

from pathlib import Path

_FOLDER = Path(__file__).parent


def names() -> list[str]:
    """Return the names of the packaged maps, in alphabetical order."""
    return sorted(file.stem for file in _FOLDER.glob("*.json"))


def path(name: str) -> Path:
    """Return the file of the packaged map `name`, for `Environment.load`.

    Raises `ValueError`, which lists the available names, if there is no such map.
    """
    if name not in names():
        raise ValueError(
            f"there is no map '{name}': choose one of {', '.join(names())}, or give the path of a map file"
        )
    return _FOLDER / f"{name}.json"
