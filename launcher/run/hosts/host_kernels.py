"""The compiled kernels in a host's folder. ``prepare`` copies them there, and ``join`` uses the kernels that fit.

The main host cannot know the kind of another host. So it copies the kernels of every kind that its cache holds.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

from launcher.describe.scenario_file.preparation import kernel_parts
from launcher.kernels import are_compiled, read_compiled, warm_up
from launcher.run.hosts.places import are_routers
from maps.compilation.host_kind import host_kind
from maps.compilation.kernel_files import cache_folder, kernel_folders, other_folders, write_file

if TYPE_CHECKING:
    from agents.mission import Mission
    from planning.environment import Environment

KERNELS: Final = "kernels"

MAP_PARTS: Final = ("planning.maps",)
"""The groups of kernels that a host needs to read its map."""


def parts_of_host(mission: Mission, floor: Environment, names: Sequence[str]) -> Sequence[str]:
    """Return the groups of kernels (:mod:`launcher.kernels`) that the host of these peers needs.

    A robot needs all kernels of the mission, since it may have to lead. A real person's device only reads the map, and
    a router needs no kernels. An agent that is a robot gets all kernels, since its peer checks routes against walls.
    """
    names = [name for name in names if not are_routers(mission, [name])]
    if not names:
        return ()
    real_persons = {name for name, one in mission.person_traits.items() if not (one.simulated or one.is_robot)}
    return MAP_PARTS if real_persons.issuperset(names) else kernel_parts(mission, floor)


def take_kernels(home: Path, parts: Sequence[str]) -> list[str]:
    """Copy the cached kernels of ``parts`` into a host's folder, replacing the old ones. Return their kinds of hosts.

    Raises:
        OSError: the folder cannot be written.
    """
    shutil.rmtree(home / KERNELS, ignore_errors=True)
    for kind in _list_kinds(cache_folder()):
        for name, content in read_compiled(parts, kind).items():
            write_file(home / KERNELS, name, content)
    return _list_kinds(home / KERNELS)


def use_kernels(home: Path) -> None:
    """Have this process and its forks use the kernels in a host's folder. Call it before anything runs a kernel."""
    other_folders.append((home / KERNELS).absolute())


def compile_lacking(home: Path, parts: Sequence[str], announce: Callable[[str], None]) -> None:
    """Compile the kernels that the cache and the host's folder lack. Tell the user why, and how to share the result.

    Raises:
        CompilationFailed: the kernels cannot be compiled.
    """
    if are_compiled(parts):
        return
    kind = host_kind()
    brought = _list_kinds(home / KERNELS)
    if kind in brought:
        announce(f"Some kernels in {home / KERNELS} are missing, damaged, or of another version of Sightline.")
    else:
        others = f", only for {' and '.join(brought)}" if brought else ""
        announce(f"{home} has no kernels for this kind of host ({kind}){others}.")
    warm_up(announce, parts)
    kept = next((folder / kind for folder in kernel_folders() if os.access(folder / kind, os.W_OK)), None)
    if kept is not None and are_compiled(parts):
        announce(
            f"The kernels are compiled. To spare other hosts of this kind the wait, copy the folder {kept} into "
            "~/.cache/sightline/kernels on the main host, and run `sightline prepare` again."
        )


def _list_kinds(folder: Path | None) -> list[str]:
    """The kinds of hosts for which a folder has kernels."""
    return [] if folder is None else sorted({file.parent.name for file in folder.glob("*/*.kernel")})
