"""Compiling the numerical kernels once, before a team of processes needs them all at the same time.

Each package with kernels has a module ``warm_up`` whose `PARTS` run them with the types of real use. What they compile
is kept in the user's cache (`maps.compilation.kernel_cache`), where everybody finds it. A list beside it names the
kernels that a part has run, by the digest of all sources: while these are there, nothing is to do.

It takes minutes of processor time, so as many processes as there are processors take one step after the other. A second
process waits for the one that compiles. Kernels of no part that was asked for are compiled when they are first used.
"""

from __future__ import annotations

import contextlib
import fcntl
import gc
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from importlib import import_module
from itertools import zip_longest
from pathlib import Path
from typing import Any, Final

PARTS: tuple[str, ...] = (
    "planning.mission",
    "estimation.mission",
    "planning.steering",
    "planning.stages",
    "planning.itineraries",
    "planning.crews",
    "planning.scans",
    "planning.storeys",
    "planning.references",
    "estimation.references",
    "planning.cells",
    "estimation.others",
    "planning.others",
)
"""Each is a part of a package."""

SAY_EVERY_S: Final = 8.0
"""How often it is said how far the compilation is."""


class CompilationFailed(RuntimeError):
    """A kernel did not compile or failed at its first run; the text is what the process said."""


def parts_for(
    placements: str,
    *,
    announces: bool,
    own_policy: bool = False,
    scans: bool = False,
    crew: bool = False,
    stages: bool = False,
    storeys: bool = False,
) -> list[str]:
    """The parts that a mission needs.

    Args:
        placements: where relays may stand, as in the scenario.
        announces: whether the agent tells where it is, so that nobody ranges it.
        own_policy: whether Sightline's own policy plans, and neither a reference policy nor the user's.
        scans: whether robots may have scanners.
        crew: whether there are several persons, of whom any may announce.
        stages: whether the robots drive in certified stages, as in the thesis.
        storeys: whether the map is a building with storeys.
    """
    needed = {
        "planning.mission": True,
        "planning.steering": True,
        "planning.stages": stages,
        "planning.itineraries": (announces or crew) and placements == "points",
        "planning.crews": crew,
        "planning.cells": placements == "cells",
        "planning.scans": scans,
        "planning.storeys": storeys,
        "planning.references": not own_policy,
        "estimation.mission": not announces,
        "estimation.references": not (announces or own_policy),
    }
    return [part for part, is_needed in needed.items() if is_needed]


DEMO_PARTS: Final = parts_for("points", announces=False, own_policy=True, scans=True)
"""These are compiled during the installation, and in one go: each new process compiles numba's own functions again."""


def warm_up(announce: Callable[[str], None] = lambda _: None, parts: Sequence[str] = ()) -> bool:
    """Compile the kernels of some parts unless that has been done.

    Args:
        announce: is told before anything that takes long, then how far it is, and if kernels cannot be kept.
        parts: of `PARTS`; a package stands for all that it has. All if empty.

    Returns:
        Whether anything had to be compiled, or looked through after a change of sources.

    Raises:
        CompilationFailed: it cannot be done.
    """
    from maps.compilation.kernel_cache import drop_oldest, kernel_folder, write_whole

    parts = [part for part in PARTS if not parts or part in parts or part.split(".")[0] in parts]
    folder = kernel_folder()
    if folder is None:
        _compile_here("there is no home folder", parts, announce)
        return True
    lists = {part: folder / f"{part}-{_digest(part)}.list" for part in parts}
    if all(map(_is_complete, lists.values())):
        return False
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with (folder / "compiling.lock").open("w") as lock:
            _take(lock.fileno(), announce)
            wanted = [part for part, file in lists.items() if not _is_complete(file)]
            for part, names in _compile(wanted, announce).items():
                write_whole(lists[part], "\n".join(sorted(names)).encode())
            drop_oldest()
    except OSError as problem:
        _compile_here(f"{folder}: {problem.strerror or problem}", parts, announce)
        return True
    return bool(wanted)


def are_compiled(parts: Sequence[str]) -> bool:
    """Whether the kernels of these parts are kept, so that :func:`warm_up` has nothing to do."""
    from maps.compilation.kernel_cache import kernel_folder

    folder = kernel_folder()
    return folder is not None and all(_is_complete(folder / f"{part}-{_digest(part)}.list") for part in parts)


def load(parts: Sequence[str]) -> None:
    """Load the kernels of some parts into this process, whose forks inherit them.

    That takes 25 ms for each. A team of processes that all did so at their start would be busy with it for seconds, and
    a peer that is started again would be silent meanwhile.
    """
    for _, step in _steps(parts):
        step()


def run_steps(parts: Sequence[str], queue: int) -> None:
    """Take steps until none is left, and write the names of the kernels that they use; an empty name ends a step.

    Args:
        parts: whose steps are to be run.
        queue: file descriptor that other processes read from too: a byte for each step that is left.
    """
    from maps.compilation.callee import treat_numpy_as_callees
    from maps.compilation.kernel_cache import observers

    part = ""

    def tell(name: str, problem: str) -> None:
        os.write(sys.stdout.fileno(), f"{part}\t{name}\t{problem}\n".encode())  # at once: others write there too

    gc.disable()  # collecting garbage would take a twentieth of the time
    observers.append(tell)
    _shorten_errors()
    _optimise_once()
    treat_numpy_as_callees()
    steps = list(_steps(parts))
    while number := os.read(queue, 1):
        part, step = steps[number[0]]
        step()
        tell("", "")


def _shorten_errors() -> None:
    """Have numba say "cannot assign slice from input of different size" in this process, and leave out the sizes.

    To put them into words, it compiles its strings into every kernel that assigns arrays: a seventh of all the time.
    Where numba has changed inside, nothing happens.
    """
    from numba.core.typing.templates import builtin_registry
    from numba.np import arrayobj

    with_sizes = getattr(arrayobj, "ol_raise_with_shape_context_cpu", None)
    without = getattr(arrayobj, "ol_raise_with_shape_context_generic", None)
    if with_sizes is None or without is None:
        return
    for template in builtin_registry.functions:
        if getattr(template, "_overload_func", None) is with_sizes:
            template._overload_func = staticmethod(without)


def _optimise_once() -> None:
    """Have numba optimise each kernel as a whole in this process, and not each of its functions before that, too.

    The kernels run as fast, and compile in a tenth less time. Where numba has changed inside, nothing happens.
    """
    from numba.core.codegen import CPUCodeLibrary

    def set_layout(library: Any, module: Any) -> None:
        module.data_layout = library._codegen._data_layout

    CPUCodeLibrary._optimize_functions = set_layout


def _steps(parts: Sequence[str]) -> Iterator[tuple[str, Callable[[], object]]]:
    """All steps with their parts, those of different packages in turn, as they have the least in common."""
    for steps in zip_longest(*([(part, step) for step in _read_part(part)] for part in parts)):
        yield from filter(None, steps)


def _compile(parts: Sequence[str], announce: Callable[[str], None]) -> dict[str, set[str]]:
    """Run steps in several processes; the names of all kernels that each part uses.

    Raises:
        CompilationFailed: a process has failed.
        OSError: a kernel could not be written.
    """
    found: dict[str, set[str]] = {part: set() for part in parts}
    if not parts:
        return found
    count = len(list(_steps(parts)))
    queue, entry = os.pipe()
    os.write(entry, bytes(range(count)))
    os.close(entry)
    names, said = os.pipe()
    code = f"from launcher.kernels import run_steps; run_steps({list(parts)!r}, {queue})"
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(path or "." for path in sys.path)}
    progress = CompilationProgress(count, announce)
    problems, steps_done = set(), 0
    with tempfile.TemporaryFile() as errors:
        workers = [
            subprocess.Popen(
                [sys.executable, "-c", code], env=environment, pass_fds=[queue], stdout=said, stderr=errors
            )
            for _ in range(min(count, len(os.sched_getaffinity(0))))
        ]
        os.close(queue)
        os.close(said)
        with os.fdopen(names, encoding="utf-8") as lines:
            for line in lines:
                part, name, problem = line.rstrip("\n").split("\t")
                if name:
                    found[part].add(name)
                    problems.add(problem)
                else:
                    steps_done += 1
                progress.show(steps_done, len(set().union(*found.values())))
        if max([worker.wait() for worker in workers], key=abs):
            errors.seek(0)
            raise CompilationFailed(f"the kernels of {', '.join(parts)} do not compile:\n{errors.read().decode()}")
    if problems := problems - {""}:
        raise OSError(min(problems))
    return found


class CompilationProgress:
    """Reports now and then how far the compilation is.

    Progress is counted in steps, because only compiling a step shows how many kernels it has.

    Args:
        steps: how many steps there are.
        announce: receives each report.
    """

    def __init__(self, steps: int, announce: Callable[[str], None]) -> None:
        self._steps, self._announce = steps, announce
        self._said_s = time.monotonic()
        announce("Compiling numerical kernels for their first use ...")

    def show(self, steps_done: int, kernels_done: int) -> None:
        """Report the progress if a report is due."""
        now_s = time.monotonic()
        if now_s - self._said_s < SAY_EVERY_S or steps_done >= self._steps:
            return
        self._said_s = now_s
        self._announce(f"Compiling kernels: {steps_done} of {self._steps} steps are done ({kernels_done} kernels)")


def _take(lock: int, announce: Callable[[str], None]) -> None:
    """Wait until nobody else compiles. The system opens the lock when this process dies."""
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        announce("Another process compiles the numerical kernels: waiting for it ...")
        fcntl.flock(lock, fcntl.LOCK_EX)


def _compile_here(problem: str, parts: Sequence[str], announce: Callable[[str], None]) -> None:
    """Run all steps in this process, whose forks inherit what has been compiled."""
    announce(f"Compiled kernels cannot be kept ({problem}): compiling them takes minutes at every start ...")
    load(parts)


def _is_complete(file: Path) -> bool:
    """Whether the kernels of a list are all there; then they count as used now."""
    try:
        names = file.read_text(encoding="utf-8").splitlines()
    except OSError:
        return False
    complete = all((file.parent / name).exists() for name in names)
    if complete:
        with contextlib.suppress(OSError):
            os.utime(file)
    return complete


def _read_part(part: str) -> Sequence[Callable[[], object]]:
    package, name = part.split(".")
    found: Sequence[Callable[[], object]] = import_module(f"{package}.warm_up").PARTS[name]
    return found


def _digest(part: str) -> str:
    """What decides on which kernels a part uses."""
    import llvmlite.binding

    from maps.compilation.digest import digest, digest_platform

    sources = sorted((Path(__file__).parents[1] / part.split(".")[0]).rglob("*.py"))
    processor = llvmlite.binding.get_host_cpu_name(), llvmlite.binding.get_host_cpu_features().flatten()
    return digest(digest_platform(), *processor, *(source.read_bytes() for source in sources))


if __name__ == "__main__":
    warm_up(lambda text: print(text, flush=True), DEMO_PARTS)
