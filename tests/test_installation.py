"""The editable installation that `make` creates."""

import shutil
import subprocess
import sys
import zipfile

import pytest

from agents.scenario_modules import OUR_PACKAGES
from tests.places import ROOT


def run_python(folder, *arguments):
    done = subprocess.run([sys.executable, *arguments], cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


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
