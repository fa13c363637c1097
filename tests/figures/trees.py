"""The source trees whose costs are compared: this one, and that of a fixed earlier commit."""

from __future__ import annotations

import atexit
import os
import shutil
import subprocess
import tempfile
from functools import cache
from pathlib import Path

from tests.figures.table import MissingInput
from tests.places import ROOT

BASELINE = "13aa97f1"


def export(commit: str, folder: Path) -> Path:
    """Write the files of a commit into a folder.

    Raises:
        MissingInput: the history does not have that commit.
    """
    try:
        archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True).stdout
    except (OSError, subprocess.CalledProcessError) as problem:
        raise MissingInput(f"git does not find commit {commit} here; use a clone with the whole history") from problem
    folder.mkdir(parents=True, exist_ok=True)
    subprocess.run(["tar", "-x", "-C", folder], input=archive, check=True)
    return folder


@cache
def baseline() -> Path:
    """The tree of :data:`BASELINE`, in a folder that lasts as long as this process."""
    folder = Path(tempfile.mkdtemp(prefix="sightline-baseline-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    return export(BASELINE, folder)


def environment_of(tree: Path) -> dict[str, str]:
    """Variables under which this Python imports that tree, keeps its bytecode, and opens no window."""
    unwanted = ("PYTHONDONTWRITEBYTECODE", "DISPLAY", "WAYLAND_DISPLAY", "BROWSER")
    return {name: value for name, value in os.environ.items() if name not in unwanted} | {"PYTHONPATH": str(tree)}
