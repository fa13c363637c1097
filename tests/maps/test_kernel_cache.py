"""Kept kernels: never out of date, wherever they lie; shared by copies of the sources; dispensable."""

from __future__ import annotations

import json
import os
import resource
import subprocess
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest

from maps.compilation import kernel_files
from maps.compilation.digest import digest_function
from maps.compilation.kernel import callee

ROOT = Path(__file__).resolve().parents[2]

FORKS = """
import json, os, sys

from numba import njit
from numba.core import config, event
import planning.kernel

class Listener(event.Listener):
    def on_start(self, event): compiled.append(event.data["dispatcher"].py_func.__name__)
    def on_end(self, event): pass

njit(lambda x: 2.0 * x)(1.0)  # with its first kernel numba loads more than is imported
compiled = []
event.register("numba:compile", Listener())
for line in sys.stdin:
    if (process := os.fork()) == 0:
        break
    os.waitpid(process, 0)
    print(flush=True)
else:
    sys.exit()
folder, settings = json.loads(line)
sys.path.insert(0, folder)
os.environ.update(settings)
config.reload_config()
from sampled.outer import outer
print(outer(3.0), *compiled, end="")
"""
"""Forks itself for each line that it reads, and ends that fork's answer with the end of the line."""


class Forks:
    """New processes that know nothing of the package, and need not load numba, which would take most of their time.

    Args:
        folder: where they work.
    """

    def __init__(self, folder: Path) -> None:
        self._errors = folder / "errors.txt"
        paths = {"PYTHONPATH": str(ROOT), "PYTHONDONTWRITEBYTECODE": "1"}
        with self._errors.open("w") as errors:
            self.process = subprocess.Popen(
                [sys.executable, "-c", FORKS],
                env={name: value for name, value in os.environ.items() if name != "NUMBA_CACHE_DIR"} | paths,
                cwd=folder,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=errors,
                text=True,
            )

    def use(self, package: Path, cache: Path, settings: Mapping[str, str] | None = None) -> list[str]:
        """What the outer kernel answers in a new process, and the names of those that this one has compiled."""
        assert self.process.stdin is not None and self.process.stdout is not None
        asked = str(package.parent), {"XDG_CACHE_HOME": str(cache), **(settings or {})}
        print(json.dumps(asked), file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline().split()
        assert answer and not self._errors.read_text(), self._errors.read_text()
        return answer


@pytest.fixture(scope="module")
def forks(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Forks]:
    made = Forks(tmp_path_factory.mktemp("forks"))
    yield made
    made.process.communicate()


@pytest.fixture
def package(tmp_path: Path) -> Path:
    """A package of which one kernel calls another that stands in another file."""
    return write_package(tmp_path / "install")


def write_package(root: Path) -> Path:
    folder = root / "sampled"
    folder.mkdir(parents=True)
    (folder / "__init__.py").touch()
    (folder / "inner.py").write_text(
        "from planning.kernel import kernel\n\nSTEP = 1.0\n\n@kernel\ndef inner(x):\n    return x + STEP\n"
    )
    (folder / "outer.py").write_text(
        "from planning.kernel import kernel\nfrom sampled import inner as module\nfrom sampled.inner import inner\n\n"
        "@kernel\ndef outer(x):\n    return 2.0 * inner(x) + module.STEP\n"
    )
    return folder


@pytest.mark.long
@pytest.mark.parametrize("place", ["NUMBA_CACHE_DIR", "a read-only install"])
def test_a_kernel_is_compiled_again_when_one_changes_that_it_inlines(
    place: str, package: Path, tmp_path: Path, forks: Forks
) -> None:
    cache = tmp_path / "cache"
    settings = {"NUMBA_CACHE_DIR": str(tmp_path / "numba")} if place == "NUMBA_CACHE_DIR" else {}

    def answer() -> list[str]:
        if place != "a read-only install":
            return forks.use(package, cache, settings)
        package.chmod(0o555)
        try:
            return forks.use(package, cache, settings)
        finally:
            package.chmod(0o755)

    assert answer() == ["9.0", "outer", "inner"]
    assert answer() == ["9.0"]
    inner = package / "inner.py"
    inner.write_text(inner.read_text().replace("x + STEP", "x - STEP"))
    assert answer() == ["5.0", "outer", "inner"]
    assert sorted(file.name for file in package.iterdir()) == ["__init__.py", "inner.py", "outer.py"]


def test_another_copy_of_the_same_sources_compiles_nothing(package: Path, tmp_path: Path, forks: Forks) -> None:
    assert len(forks.use(package, tmp_path / "cache")) == 3
    assert forks.use(write_package(tmp_path / "clone"), tmp_path / "cache") == ["9.0"]


@pytest.mark.long
def test_a_damaged_kernel_is_compiled_again(package: Path, tmp_path: Path, forks: Forks) -> None:
    forks.use(package, tmp_path / "cache")
    files = sorted((tmp_path / "cache").rglob("*.kernel"))
    assert len(files) == 2
    whole = files[1].read_bytes()
    for damaged in (whole[: len(whole) // 2], whole[:100] + b"??" + whole[102:], files[0].read_bytes()):
        files[1].write_bytes(damaged)
        assert forks.use(package, tmp_path / "cache") == ["9.0", "outer"]
    assert files[1].read_bytes() != damaged
    assert forks.use(package, tmp_path / "cache") == ["9.0"]


@pytest.mark.long
def test_a_kernel_of_another_processor_is_not_loaded_from_any_place(
    package: Path, tmp_path: Path, forks: Forks
) -> None:
    forks.use(package, tmp_path / "cache")
    (own,) = (tmp_path / "cache" / "sightline" / "kernels").iterdir()
    assert len(forks.use(package, tmp_path / "other", {"NUMBA_CPU_NAME": "generic"})) == 3
    (other,) = (tmp_path / "other" / "sightline" / "kernels").iterdir()
    for mine, theirs in zip(sorted(own.iterdir()), sorted(other.iterdir()), strict=True):
        theirs.replace(mine)
    assert forks.use(package, tmp_path / "cache") == ["9.0", "outer", "inner"]


@pytest.mark.long
def test_a_callee_is_compiled_once_for_all_constants_and_callers(package: Path, tmp_path: Path, forks: Forks) -> None:
    inner = package / "inner.py"
    outer = package / "outer.py"
    inner.write_text(inner.read_text().replace("import kernel", "import callee").replace("@kernel", "@callee"))
    outer.write_text(outer.read_text().replace("inner(x)", "inner(1) * inner(2)"))
    assert forks.use(package, tmp_path / "cache") == ["13.0", "outer", "inner"]
    outer.write_text(outer.read_text().replace("inner(2)", "inner(3)"))
    assert forks.use(package, tmp_path / "cache") == ["17.0", "outer"]
    assert forks.use(package, tmp_path / "cache") == ["17.0"]


def test_python_cannot_call_a_callee() -> None:
    def double(x: float) -> float:
        return 2.0 * x

    with pytest.raises(TypeError, match="only kernels can call double"):
        callee(double)(1.0)


def test_kernels_work_where_none_can_be_kept(package: Path, tmp_path: Path, forks: Forks) -> None:
    (tmp_path / "file").touch()
    assert forks.use(package, tmp_path / "file") == ["9.0", "outer", "inner"]


def test_kernels_work_on_a_full_disk(package: Path, tmp_path: Path, forks: Forks) -> None:
    least, most = resource.prlimit(forks.process.pid, resource.RLIMIT_FSIZE)
    resource.prlimit(forks.process.pid, resource.RLIMIT_FSIZE, (1000, most))  # inherited: no file can grow beyond
    try:
        assert forks.use(package, tmp_path / "cache") == ["9.0", "outer", "inner"]
    finally:
        resource.prlimit(forks.process.pid, resource.RLIMIT_FSIZE, (least, most))
    assert not any(file.is_file() for file in (tmp_path / "cache").rglob("*"))


def test_only_the_kernels_used_last_are_kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(kernel_files.config, "CACHE_DIR", str(tmp_path))
    kernel_files.drop_oldest()
    folder = kernel_files.cache_folder()
    assert folder == tmp_path / "sightline-kernels"
    for age, name in enumerate("abc"):
        kernel_files.write_file(folder, f"kind/{name}", bytes(100))
        os.utime(folder / "kind" / name, (1000 - age, 1000 - age))
    monkeypatch.setattr(kernel_files, "MOST_BYTES", 250)
    kernel_files.drop_oldest()
    assert sorted(file.name for file in folder.glob("*/*")) == ["a", "b"]


SOURCE = """
import math
STEP, SIGNS = 1.0, (1, -1)
def inner(x): return x + STEP
def outer(x, scale=2.0):
    "Says what it does."
    return [scale * inner(math.sqrt(x)) for sign in SIGNS]
def other(x): return x
"""


@pytest.mark.parametrize(
    ("old", "new", "changes"),
    [
        ("x + STEP", "x - STEP", True),
        ("STEP, SIGNS = 1.0", "STEP, SIGNS = 1", True),
        ("(1, -1)", "(1, -2)", True),
        ("scale=2.0", "scale=3.0", True),
        ("math.sqrt", "math.exp", True),
        ("inner(math", "other(math", True),
        ("Says what it does.", "Says it otherwise.", False),
        ("import math", "# A line more.\nimport math", False),
        ("def other(x): return x", "def other(x): return 2 * x", False),
    ],
)
def test_a_digest_changes_with_all_that_a_function_uses(old: str, new: str, changes: bool) -> None:
    def digest_of(source: str) -> str:
        names: dict[str, Any] = {"__name__": "sampled"}
        exec(source, names)
        return digest_function(names["outer"])

    assert old in SOURCE
    assert (digest_of(SOURCE) != digest_of(SOURCE.replace(old, new))) == changes


def test_what_has_no_digest_is_named() -> None:
    names: dict[str, Any] = {"__name__": "sampled", "table": {}}
    exec("def kernel(): return table", names)
    with pytest.raises(TypeError, match=r"sampled\.kernel uses \{\}"):
        digest_function(names["kernel"])


def test_a_digest_tells_constant_slices_apart() -> None:
    """From Python 3.14 on, the slice of ``row[:2]`` is a constant of the code. Here it is one on every Python."""

    def digest_with(part: slice) -> str:
        def cut(row):
            return row["part"]

        constants = tuple(part if constant == "part" else constant for constant in cut.__code__.co_consts)
        cut.__code__ = cut.__code__.replace(co_consts=constants)
        assert cut("abcd") == "abcd"[part]
        return digest_function(cut)

    assert digest_with(slice(2)) == digest_with(slice(2))
    assert len({digest_with(part) for part in (slice(2), slice(3), slice(2, None), slice(None, 2, 2))}) == 4
