"""Forgets a user's modules between two missions, so that the next mission imports them anew."""

from __future__ import annotations

import gc
import re
import sys
from pathlib import Path

from agents.core.plug_ins import LOADED
from agents.core.scenario_modules import is_installed


class UserModules:
    """The user's modules that this process imports from now on.

    These are the packages of the plug-ins, and all that is not installed. Libraries stay, as some take seconds to load.
    """

    def __init__(self) -> None:
        self._kept = {*sys.modules}

    def forget(self) -> bool:
        """Forget the modules, and return whether that has removed all their state. Compiled code keeps its state."""
        files = {name: _file_of(name) for name in sys.modules.keys() - self._kept}
        named = [*LOADED, *(name for name, file in files.items() if file.is_absolute() and not is_installed(str(file)))]
        packages = {name.partition(".")[0] for name in named}
        own = {name: file for name, file in files.items() if name.partition(".")[0] in packages}
        if _has_compiled_code([file for file in own.values() if file.is_absolute()]):
            return False

        for name in own:
            del sys.modules[name]
        self._kept = {*sys.modules}
        gc.collect()  # closes the user's files, and frees their weights
        gc.freeze()  # so that the next collection skips the libraries
        return True


def _file_of(name: str) -> Path:
    """The file of an imported module, or else a relative path. A lazy module is not asked, as it might load more."""
    file = getattr(sys.modules.get(name), "__dict__", {}).get("__file__")
    return Path(file if isinstance(file, str) else "")


def _has_compiled_code(files: list[Path]) -> bool:
    """Whether one of these modules is compiled, or this process has loaded a shared library of the user's near them."""
    folders = tuple({f"{file.resolve().parent}/" for file in files})
    mapped = Path("/proc/self/maps").read_text(encoding="utf-8", errors="replace")
    near = {file for file in re.findall(r" r-xp .*? (/.*)", mapped) if file.startswith(folders)}
    return any(file.suffix == ".so" for file in files) or not all(map(is_installed, near))
