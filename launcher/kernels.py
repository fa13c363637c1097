"""Compiles the numerical kernels once, before a team of processes needs them all at the same time.

Each package with kernels has a module ``warm_up``, which divides them into `PARTS`. A part is a list of steps, and a
step is a function that calls some kernels with the argument types of a real mission. The compiled kernels are kept in
the user's cache (`maps.compilation.kernel_files`), where every process finds them. For each part, the cache also has a
list of the kernels that the part needs. The list's name contains the digest of all sources. Nothing is compiled while
that list and its kernels are present and intact.

Compiling takes minutes of processor time. So the steps are shared among as many processes as the processors and the
memory allow. If another launcher is already compiling, this launcher waits. A kernel outside the requested parts is
compiled at its first use.
"""

from __future__ import annotations

import contextlib
import fcntl
import gc
import hashlib
import os
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from importlib import import_module
from itertools import zip_longest
from pathlib import Path
from typing import Final

PARTS: tuple[str, ...] = (
    "planning.maps",
    "planning.mission",
    "estimation.mission",
    "planning.steering",
    "planning.samples",
    "planning.stages",
    "planning.itineraries",
    "planning.crews",
    "planning.scans",
    "planning.storeys",
    "planning.rays",
    "planning.references",
    "estimation.references",
    "planning.training",
    "planning.cells",
    "estimation.ellipsoids",
    "estimation.others",
    "planning.others",
)
"""All parts, each named ``package.part``."""

SAY_EVERY_S: Final = 8.0
"""Least time between two reports of the compilation's progress."""

WORKER_BYTES: Final = 800_000_000
"""Least memory for each compiling process, if several processes compile at once."""

STEP_BYTES: Final = 300_000_000
"""The memory that a process needs for its next step. With less left in its share, the process restarts."""


class CompilationFailed(RuntimeError):
    """A kernel did not compile, or failed at its first run. The text is the error output of the compiling process."""


def parts_for(
    placements: str,
    *,
    announces: bool,
    own_policy: bool = False,
    scans: bool = False,
    crew: bool = False,
    stages: bool = False,
    storeys: bool = False,
    estimator: bool = False,
) -> list[str]:
    """The parts that a mission needs.

    Args:
        placements: where relays may stand, as in the scenario.
        announces: whether the agent reports its position, so that no ranges to the agent are measured.
        own_policy: whether Sightline's own policy plans. It is false for a reference policy and for a user's policy.
        scans: whether robots may have scanners.
        crew: whether there are several persons. Any of them may announce a route.
        stages: whether the robots drive in certified stages, as in the thesis.
        storeys: whether the map is a building with storeys.
        estimator: whether the scenario names an estimator.
    """
    needed = {
        "planning.maps": True,
        "planning.mission": True,
        "planning.steering": True,
        "planning.samples": True,
        "planning.stages": stages,
        "planning.itineraries": (announces or crew) and placements == "points",
        "planning.crews": crew,
        "planning.cells": placements == "cells",
        "planning.scans": scans,
        "planning.storeys": storeys,
        "planning.references": not own_policy,
        "planning.training": not own_policy,
        "estimation.mission": not announces,
        "estimation.ellipsoids": estimator,
        "estimation.references": not (announces or own_policy),
    }
    return [part for part, is_needed in needed.items() if is_needed]


DEMO_PARTS: Final = parts_for("points", announces=False, own_policy=True, scans=True)
"""The parts that are compiled during the installation. They are compiled in one call, because each new process would
have to compile numba's own functions again."""


def warm_up(announce: Callable[[str], None] = lambda _: None, parts: Sequence[str] = ()) -> bool:
    """Compile the kernels of some parts unless that has been done.

    Args:
        announce: receives messages for the user: a notice before any long work, the progress, and a warning if the
            kernels cannot be stored.
        parts: names from `PARTS`; a package's name stands for all of its parts. If empty, all parts are compiled.

    Returns:
        Whether any kernel had to be compiled, or checked after a change of the sources.

    Raises:
        CompilationFailed: a kernel does not compile.
    """
    from maps.compilation.host_kind import host_kind
    from maps.compilation.kernel_files import drop_oldest, keep_file

    parts = [part for part in PARTS if not parts or part in parts or _package(part) in parts]
    lists = _name_lists(parts, host_kind())
    if not _find_lacking(lists):
        return False

    try:
        with _compiling_alone(announce):
            wanted = _find_lacking(lists)
            used = _compile(wanted, announce)
            for part in wanted:
                keep_file(lists[part], "\n".join(sorted(used[_package(part)])).encode())
            drop_oldest()
    except OSError as problem:
        announce(f"Compiled kernels cannot be kept ({problem}): compiling them takes minutes at every start ...")
        _compile_here(parts, announce)
        return True
    return bool(wanted)


def are_compiled(parts: Sequence[str]) -> bool:
    """Whether the kernels of these parts are in the cache, so that :func:`warm_up` has nothing to do."""
    from maps.compilation.host_kind import host_kind

    return not _find_lacking(_name_lists(parts, host_kind()))


def read_compiled(parts: Sequence[str], kind: str) -> dict[str, bytes]:
    """Return the cached files of these parts for a kind of host, by file name. No kernel is loaded.

    Args:
        parts: names from `PARTS`.
        kind: the result of :func:`maps.compilation.host_kind.host_kind` on such a host.
    """
    from maps.compilation.kernel_files import read_file

    lists = _name_lists(parts, kind).values()
    names = {name for one in lists for name in (one, *(_read_list(one) or ()))}
    return {name: content for name in sorted(names) if (content := read_file(name)) is not None}


def load(parts: Sequence[str]) -> None:
    """Load the kernels of some parts into this process, so that forked processes inherit them.

    Loading takes 10 ms for each kernel. If each process of a team loaded the kernels at its start, the team would be
    busy for seconds, and a restarted peer would be silent meanwhile.
    """
    for _, step in _steps(parts):
        step()


def run_steps(parts: Sequence[str], queue: int, folders: Sequence[str]) -> None:
    """Run steps until none is left. Print the name of each kernel that they use, and an empty name after each step.

    Args:
        parts: the parts whose steps are run.
        queue: a file descriptor that holds one byte for each step that is left. Other processes read from it too.
        folders: the folders that hold kernels, besides the cache.
    """
    from maps.compilation.kernel_cache import observers
    from maps.compilation.kernel_files import other_folders
    from maps.compilation.shortcuts import take_shortcuts

    part = ""

    def tell(name: str, problem: str) -> None:
        os.write(sys.stdout.fileno(), f"{part}\t{name}\t{problem}\n".encode())  # one write, as the pipe is shared

    gc.disable()  # collecting garbage would take a twentieth of the time
    observers.append(tell)
    other_folders.extend(map(Path, folders))
    take_shortcuts()

    steps = list(_steps(parts))
    _, share_bytes = _share_memory()
    while number := os.read(queue, 1):
        part, step = steps[number[0]]
        step()
        tell("", "")
        resident_pages = int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1])
        if resident_pages * resource.getpagesize() + STEP_BYTES > share_bytes:
            os.execv(sys.executable, sys.orig_argv)  # the process grows with each kernel, so it starts anew


def _steps(parts: Sequence[str]) -> Iterator[tuple[str, Callable[[], object]]]:
    """Yield all steps with their parts. The parts take turns, because different packages share the fewest kernels."""
    for steps in zip_longest(*([(part, step) for step in _read_part(part)] for part in parts)):
        yield from filter(None, steps)


def _compile(parts: Sequence[str], announce: Callable[[str], None]) -> dict[str, set[str]]:
    """Run the steps in several processes. Return the names of the kernels that they use, for each package.

    A process reports a kernel only at its first use. So it is not known which other parts of the package need it too.

    Raises:
        CompilationFailed: a process has failed.
        OSError: a kernel could not be written.
    """
    from maps.compilation.kernel_files import other_folders

    found: dict[str, set[str]] = {_package(part): set() for part in parts}
    if not parts:
        return found

    count = len(list(_steps(parts)))
    queue, queue_entry = os.pipe()
    os.write(queue_entry, bytes(range(count)))
    os.close(queue_entry)
    names, names_entry = os.pipe()

    folders = list(map(str, other_folders))
    code = f"from launcher.kernels import run_steps; run_steps({list(parts)!r}, {queue}, {folders!r})"
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(path or "." for path in sys.path)}
    progress = CompilationProgress(count, announce)
    problems = set()
    steps_done = 0
    with tempfile.TemporaryFile() as errors:
        workers = [
            subprocess.Popen(
                [sys.executable, "-c", code], env=environment, pass_fds=[queue], stdout=names_entry, stderr=errors
            )
            for _ in range(min(count, _share_memory()[0]))
        ]
        os.close(queue)
        os.close(names_entry)
        with os.fdopen(names, encoding="utf-8") as lines:
            for line in lines:
                part, name, problem = line.rstrip("\n").split("\t")
                if name:
                    found[_package(part)].add(name)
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


def _share_memory() -> tuple[int, int]:
    """Return how many processes may compile at once, and the bytes for each. Other programs keep half the memory."""
    usable_bytes = os.sysconf("SC_PHYS_PAGES") * resource.getpagesize() // 2
    workers = max(min(len(os.sched_getaffinity(0)), usable_bytes // WORKER_BYTES), 1)
    return workers, usable_bytes // workers


class CompilationProgress:
    """Reports now and then how far the compilation is.

    Progress is counted in steps, because only compiling a step shows how many kernels it has.

    Args:
        steps: how many steps there are.
        announce: receives each report.
    """

    def __init__(self, steps: int, announce: Callable[[str], None]) -> None:
        self._steps = steps
        self._announce = announce
        self._said_s = time.monotonic()
        announce("Compiling numerical kernels for their first use ...")

    def show(self, steps_done: int, kernels_done: int) -> None:
        """Report the progress if a report is due."""
        now_s = time.monotonic()
        if now_s - self._said_s < SAY_EVERY_S or steps_done >= self._steps:
            return
        self._said_s = now_s
        self._announce(f"Compiling kernels: {steps_done} of {self._steps} steps are done ({kernels_done} kernels)")


@contextlib.contextmanager
def _compiling_alone(announce: Callable[[str], None]) -> Iterator[None]:
    """Hold a lock, so that no other process compiles. The operating system releases the lock if this process dies.

    Raises:
        OSError: no folder can be written.
    """
    from maps.compilation.host_kind import host_kind
    from maps.compilation.kernel_files import keep_file

    # keep_file replaces its file at each call, so that file cannot be the lock. The lock is a second file beside it.
    with keep_file(f"{host_kind()}/compiling.trial", b"").with_suffix(".lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            announce("Another process compiles the numerical kernels: waiting for it ...")
            fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def _compile_here(parts: Sequence[str], announce: Callable[[str], None]) -> None:
    """Run all steps in this process. Forked processes inherit the compiled kernels."""
    from maps.compilation.kernel_cache import observers

    steps = list(_steps(parts))
    progress = CompilationProgress(len(steps), announce)
    steps_done = kernels_done = 0

    def count(*_: str) -> None:
        nonlocal kernels_done
        kernels_done += 1
        progress.show(steps_done, kernels_done)

    observers.append(count)
    try:
        for _, step in steps:
            step()
            steps_done += 1
    finally:
        observers.remove(count)


def _name_lists(parts: Sequence[str], kind: str) -> dict[str, str]:
    """Return the file name of each part's list for a kind of host. Any host can compute the names from the sources."""
    from maps.compilation.digest import digest

    root = Path(__file__).parents[1]
    digests = {}
    for package in set(map(_package, parts)):
        sources = sorted([*(root / package).rglob("*.py"), *(root / "maps" / "compilation").glob("*.py")])
        digests[package] = digest(*(hashlib.sha256(source.read_bytes()).hexdigest() for source in sources))
    return {part: f"{kind}/{part}-{digests[_package(part)]}.list" for part in parts}


def _find_lacking(lists: Mapping[str, str]) -> list[str]:
    """Return the parts for which the list or any kernel is missing or damaged."""
    from maps.compilation.kernel_files import read_file

    is_whole = cache(lambda name: read_file(name) is not None)
    return [part for part, one in lists.items() if (names := _read_list(one)) is None or not all(map(is_whole, names))]


def _read_list(name: str) -> list[str] | None:
    """Return the kernels in a list. None if the list is missing or damaged, or names a file outside its folder."""
    from maps.compilation.kernel_files import read_file

    content = read_file(name)
    if content is None:
        return None
    kernels = content.decode(errors="replace").splitlines()
    return kernels if all(Path(kernel).parent == Path(name).parent for kernel in kernels) else None


def _package(part: str) -> str:
    return part.partition(".")[0]


def _read_part(part: str) -> Sequence[Callable[[], object]]:
    package, name = part.split(".")
    found: Sequence[Callable[[], object]] = import_module(f"{package}.warm_up").PARTS[name]
    return found


if __name__ == "__main__":
    warm_up(lambda text: print(text, flush=True), DEMO_PARTS)
