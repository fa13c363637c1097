"""Each scenario gets the modules that lie beside it, however many scenarios one process loads."""

import sys
from importlib import import_module

import pytest

from agents.core.plug_ins import Socket, UnfitPlugIn
from agents.core.scenario_modules import look_beside


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    return str(folder)


def read(folder, module):
    look_beside(folder)
    return import_module(module).WHOSE


@pytest.mark.parametrize(
    ("module", "files"),
    [
        ("twin", ["twin.py"]),
        ("twin_package", ["twin_package/__init__.py"]),
        ("twin_parts.wheel", ["twin_parts/__init__.py", "twin_parts/wheel.py"]),
        ("twin_folder.wheel", ["twin_folder/wheel.py"]),
    ],
)
def test_scenarios_with_modules_of_one_name_each_get_their_own(tmp_path, module, files):
    folders = {whose: write(tmp_path / whose, dict.fromkeys(files, f"WHOSE = {whose!r}")) for whose in "abc"}
    assert [read(folders[whose], module) for whose in "abacba"] == [*"abacba"]


def test_a_module_gets_the_helper_of_its_own_scenario(tmp_path):
    folders = {
        whose: write(
            tmp_path / whose, {f"asks_{whose}.py": "from helps import WHOSE", "helps.py": f"WHOSE = {whose!r}"}
        )
        for whose in "ab"
    }
    assert [read(folders[whose], f"asks_{whose}") for whose in "aba"] == [*"aba"]
    assert sys.modules["helps"].WHOSE == "a"


def test_a_module_without_a_rival_is_imported_once(tmp_path):
    first = write(tmp_path / "a", {"only_here.py": "WHOSE = object()"})
    before = read(first, "only_here")
    read(write(tmp_path / "b", {"only_there.py": "WHOSE = 'b'", "only_here/table.csv": ""}), "only_there")
    assert read(first, "only_here") is before


def test_the_python_path_comes_before_any_scenario(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(write(tmp_path / "installed", {"installed_twin.py": "WHOSE = 'installed'"}))
    folders = [write(tmp_path / whose, {"installed_twin.py": f"WHOSE = {whose!r}"}) for whose in "ab"]
    assert [read(folder, "installed_twin") for folder in folders] == ["installed", "installed"]


@pytest.mark.parametrize(
    ("module", "files", "said"),
    [
        ("agents.follower", {"agents/follower.py": ""}, "/agents, which Sightline's package agents hides; rename your"),
        ("estimation", {"estimation.py": ""}, "/estimation.py, which Sightline's package estimation hides"),
        ("json", {"json.py": ""}, "/json.py, which the installed module json hides; rename your file"),
        ("needs_maps", {"needs_maps.py": "from maps import MINE", "maps.py": ""}, "/maps.py, which Sightline's"),
        ("json", {}, "json has no such class, so name a module of your own$"),
        ("__main__", {}, "a script or notebook, so move it into a module$"),
        ("lacks_class", {"lacks_class.py": ""}, "define it in .*/lacks_class.py$"),
    ],
)
def test_a_hidden_module_is_named_and_nobody_is_told_to_edit_an_installed_one(tmp_path, module, files, said):
    with pytest.raises(UnfitPlugIn, match=said):
        Socket({}, "").load(f"{module}:Mine", write(tmp_path, files), ("plan",))
