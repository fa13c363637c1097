"""The editable installation that `make` creates, and the wheel."""

import shutil
import subprocess
import sys
import zipfile

import pytest

from agents.core.scenario_modules import OUR_PACKAGES
from launcher.simulate.workers.source_digest import digest_source
from tests.places import ROOT

LEFT_BY_RUNS = ("__pycache__", "runs")


def run_python(folder, *arguments):
    done = subprocess.run([sys.executable, *arguments], cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def read_files(folder):
    return {file.relative_to(folder).as_posix(): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.mark.long
def test_folders_without_python_files_beside_a_script_hide_no_package(tmp_path):
    clone = tmp_path / "clone"
    project = tmp_path / "project"
    for package in OUR_PACKAGES:
        (clone / package).mkdir(parents=True)
        (clone / package / "__init__.py").touch()
        (project / package).mkdir(parents=True)
    for name in ("pyproject.toml", "README.md", "LICENSE"):
        shutil.copy(ROOT / name, clone)

    run_python(clone, "-c", "from setuptools.build_meta import build_editable; build_editable('../wheel')")
    (wheel,) = (tmp_path / "wheel").glob("*.whl")
    with zipfile.ZipFile(wheel) as archive:
        archive.extractall(tmp_path / "site-packages")

    (project / "train.py").write_text(
        "import site\n"
        "site.addsitedir('../site-packages')\n"
        f"for package in {OUR_PACKAGES}: print(__import__(package).__file__)\n"
    )
    found = run_python(project, "-E", "-S", "train.py").splitlines()
    assert found == [str(clone / package / "__init__.py") for package in OUR_PACKAGES]


@pytest.mark.long
def test_a_wheel_hands_out_every_example_and_has_the_digest_of_its_clone(tmp_path):
    clone = tmp_path / "clone"
    for folder in (*OUR_PACKAGES, "examples"):
        shutil.copytree(ROOT / folder, clone / folder, symlinks=True, ignore=shutil.ignore_patterns(*LEFT_BY_RUNS))
    for name in ("pyproject.toml", "README.md", "LICENSE"):
        shutil.copy(ROOT / name, clone)
    examples = read_files(clone / "examples")

    run_python(clone, "-c", "from setuptools.build_meta import build_wheel; build_wheel('../wheel')")
    (wheel,) = (tmp_path / "wheel").glob("*.whl")
    installed = tmp_path / "site-packages"
    with zipfile.ZipFile(wheel) as archive:
        archive.extractall(installed)

    run_python(installed, "-m", "launcher", "examples", tmp_path / "mine")
    assert read_files(tmp_path / "mine") == examples
    assert "training_floors/office.toml" in examples

    program = "import launcher.simulate.workers.source_digest as it; print(it.__file__); print(it.digest_source())"
    module, digest = run_python(installed, "-c", program).splitlines()
    assert module.startswith(str(installed))
    assert digest == digest_source()
