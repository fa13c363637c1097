"""Which files beside a scenario its drivers are made of, and what state they are in."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from agents.scenario_modules import imported_modules

_OURS: Final = {"agents", "estimation", "launcher", "maps", "planning", "protocol"}
"""Every host has these packages."""


def driver_files(folder: Path) -> list[Path]:
    """Modules and whole packages in this folder that are imported by now."""
    tops = {name.partition(".")[0] for name, home in imported_modules() if home == folder} - _OURS
    return sorted(folder / top if (folder / top).is_dir() else folder / f"{top}.py" for top in tops)


def installed_package(folder: Path, module: str) -> str:
    """The package of an imported driver if it is installed here, so that hosts do not get it; empty if they do."""
    top = module.partition(".")[0]
    beside = {file.name if file.is_dir() else file.stem for file in driver_files(folder)}
    return "" if top in _OURS | beside else top


def driver_state(folder: Path) -> str:
    """Stands for the content of these files; empty if there are none. Raises OSError."""
    parts = [part for name, content in read_driver_files(folder) for part in (name.encode(), content)]
    from maps.compilation.digest import digest  # it imports numba, which a router does not need

    return digest(*parts) if parts else ""


def read_driver_files(folder: Path) -> Iterator[tuple[str, bytes]]:
    """The path below the folder, and the content, of each of these modules and each file of these packages."""
    for file in driver_files(folder):
        for one in sorted(file.rglob("*")) if file.is_dir() else [file]:
            if one.is_file() and "__pycache__" not in one.parts:
                yield one.relative_to(folder).as_posix(), one.read_bytes()
