"""Finds the source files of the drivers beside a scenario, and computes their digest."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from agents.core.scenario_modules import imported_modules

_OURS: Final = {"agents", "estimation", "launcher", "maps", "planning", "protocol"}
"""Every host has these packages."""


def driver_files(folder: Path) -> list[Path]:
    """Return the modules and whole packages in this folder that have been imported so far."""
    tops = {name.partition(".")[0] for name, home in imported_modules() if home == folder} - _OURS
    return sorted(folder / top if (folder / top).is_dir() else folder / f"{top}.py" for top in tops)


def installed_package(folder: Path, module: str) -> str:
    """Return the package that each host must install for an imported driver; empty if nothing must be installed."""
    top = module.partition(".")[0]
    beside = {file.name if file.is_dir() else file.stem for file in driver_files(folder)}
    return "" if top in _OURS | beside else top


def driver_state(folder: Path) -> str:
    """Return the digest of the driver files in this folder; empty if there are none. Raises OSError."""
    parts = [part for name, content in read_driver_files(folder) for part in (name.encode(), content)]
    from maps.compilation.digest import digest  # it imports numba, which a router does not need

    return digest(*parts) if parts else ""


def read_driver_files(folder: Path) -> Iterator[tuple[str, bytes]]:
    """Yield the relative path and the content of each driver file in this folder, including those in packages."""
    for file in driver_files(folder):
        for one in sorted(file.rglob("*")) if file.is_dir() else [file]:
            if one.is_file() and "__pycache__" not in one.parts:
                yield one.relative_to(folder).as_posix(), one.read_bytes()
