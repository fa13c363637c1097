"""Lets Python import the modules that lie beside a scenario, also in a process that loads several scenarios."""

from __future__ import annotations

import os
import site
import sys
import sysconfig
from collections.abc import Iterator
from pathlib import Path
from typing import Final

OUR_PACKAGES: Final = ("agents", "estimation", "launcher", "maps", "planning", "protocol")
"""The packages of Sightline."""

_added: set[str] = set()
"""The folders that :func:`look_beside` has put on the Python path."""


def look_beside(folder: str) -> None:
    """Make imports search a scenario's folder: after the Python path, but before the folders of other scenarios.

    Python imports each name only once. So if a module in this folder has the same name as a module of another scenario,
    all modules of that other scenario are forgotten. They are imported anew when that scenario is loaded again.
    """
    if folder not in sys.path:
        _added.add(folder)
        sys.path.append(folder)  # last, so that no file there can hide a module of Sightline

    order = [place for place in sys.path if place in _added]
    if folder not in order[1:]:
        return

    order.remove(folder)
    sys.path[:] = [*(place for place in sys.path if place not in _added), folder, *order]

    others = set(map(Path, order)) - {Path(folder)}
    theirs = [(name, home) for name, home in imported_modules() if home in others]
    rivals = {home for name, home in theirs if _holds(folder, name)}
    packages = {name.partition(".")[0] for name, home in theirs if home in rivals}
    for name in [name for name in sys.modules if name.partition(".")[0] in packages]:
        del sys.modules[name]


def path_environment() -> dict[str, str]:
    """Return the environment for a new Python process with the same import path, but without scenarios' folders."""
    return os.environ | {"PYTHONPATH": os.pathsep.join(place or "." for place in sys.path if place not in _added)}


def describe_hiding(module: str, folder: str) -> str:
    """Return the end of a sentence which says that another module of the same name hides a user's module.

    The user's module lies in the scenario's folder, or in the working directory. If it is not hidden, the text is
    empty.
    """
    top = module.partition(".")[0]
    if (found := sys.modules.get(top)) is None:
        return ""

    places = [*getattr(found, "__path__", ()), getattr(found, "__file__", None)]
    taken = [Path(place).resolve() for place in places if place]
    for home in (Path(folder).absolute(), Path.cwd()):
        own = home / f"{top}.py" if module == top and (home / f"{top}.py").is_file() else home / top
        if _holds(str(home), module) and own.resolve() not in taken:
            whose = "Sightline's package" if top in OUR_PACKAGES else "the installed module"
            return f"names {own}, which {whose} {top} hides; rename your {'folder' if own.is_dir() else 'file'}"
    return ""


def is_installed(file: str) -> bool:
    """Whether a file belongs to Sightline, to Python's library, or to a package that is installed."""
    ours = (str(Path(__file__).parents[1] / package) for package in OUR_PACKAGES)
    homes = (*ours, sysconfig.get_path("stdlib"), *site.getsitepackages(), site.getusersitepackages())
    return any(Path(file).is_relative_to(home) for home in homes)


def imported_modules() -> Iterator[tuple[str, Path]]:
    """The name of each module that has been imported from a source file, and the folder in which it was found."""
    for name, module in tuple(sys.modules.items()):
        file = getattr(module, "__file__", None)
        for source in _sources(name):
            if isinstance(file, str) and file.endswith(f"/{source}"):
                yield name, Path(file.removesuffix(source))


def _holds(folder: str, name: str) -> bool:
    return any(Path(folder, source).is_file() for source in _sources(name))


def _sources(name: str) -> tuple[str, str]:
    """The files that can hold a module, relative to a folder of the Python path."""
    stem = name.replace(".", "/")
    return f"{stem}.py", f"{stem}/__init__.py"
