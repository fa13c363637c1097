"""Hosts count as one kind only if they would compile the same machine code."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from maps.compilation import host_kind as module

name_kind = module.host_kind.__wrapped__


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("platform.python_version", lambda: "3.99.0"),
        ("llvmlite.binding.get_process_triple", lambda: "riscv64-unknown-linux-gnu"),
        ("llvmlite.binding.get_host_cpu_name", lambda: "another"),
        ("maps.compilation.host_kind.get_host_cpu_features", lambda: "+another"),
        ("maps.compilation.host_kind.version", lambda _: "0.1"),
        ("numba.core.config.CPU_NAME", "another"),
        ("numba.core.config.BOUNDSCHECK", 1),
    ],
)
def test_another_machine_is_of_another_kind(name: str, value: object, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(name, value)
    there = name_kind()
    monkeypatch.undo()
    assert there != name_kind()


@pytest.mark.parametrize(
    ("file", "old", "new", "changes"),
    [
        ("shortcuts.py", "    _optimise_once()\n", "", True),
        ("callee.py", "self._finalize_dynamic_globals()", "pass", True),
        ("kernel.py", '"nogil": True', '"nogil": False', True),
        ("shortcuts.py", "Make all these changes.", "Make them all.", False),
        ("callee.py", "# the registry refuses", "# it refuses", False),
    ],
)
def test_a_change_to_the_compiler_makes_another_kind(
    file: str, old: str, new: str, changes: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = name_kind()
    shutil.copytree(Path(module.__file__).parent, tmp_path, dirs_exist_ok=True)
    source = (tmp_path / file).read_text()
    assert old in source
    (tmp_path / file).write_text(source.replace(old, new))
    monkeypatch.setattr(module, "__file__", str(tmp_path / "host_kind.py"))
    assert (name_kind() != before) == changes
