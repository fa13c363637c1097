"""The source trees whose costs are compared: this one, and that of a fixed earlier commit."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

from tests.figures.table import MissingInput
from tests.places import ROOT

BASELINE = "ba1a3492"

ONE_THREAD = {"OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1", "NUMBA_NUM_THREADS": "1"}
"""Idle threads of the numerical libraries would count as processor time."""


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


def snapshot() -> str:
    """A commit of this tree as it is, with the uncommitted changes to tracked files. No branch or stash changes."""
    made = subprocess.run(["git", "stash", "create"], cwd=ROOT, capture_output=True, text=True, check=True)
    return made.stdout.strip() or "HEAD"


def environment_of(tree: Path) -> dict[str, str]:
    """Variables under which this Python imports that tree, keeps its bytecode, opens no window, and keeps real time."""
    unwanted = ("PYTHONDONTWRITEBYTECODE", "DISPLAY", "WAYLAND_DISPLAY", "BROWSER")
    own = {"PYTHONPATH": str(tree), "SIGHTLINE_REAL_TIME_FACTOR": "1"}
    return {name: value for name, value in os.environ.items() if name not in unwanted} | own
