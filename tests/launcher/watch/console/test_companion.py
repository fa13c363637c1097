"""A process beside a launcher notices that this is gone, however early that happened."""

from __future__ import annotations

import subprocess
import sys

from tests.places import ROOT

ORPHAN = """
import os
from launcher.watch.console.companion import LAUNCHER, Companion
os.environ[LAUNCHER] = str(os.getppid())
print(Companion("beside").is_alone())
os.environ[LAUNCHER] = "999999999"  # gone, and somebody else is the parent by now
print(Companion("beside").is_alone())
"""


def test_a_companion_whose_launcher_was_killed_before_it_looked_is_alone() -> None:
    ended = subprocess.run([sys.executable, "-c", ORPHAN], cwd=ROOT, capture_output=True, text=True, check=True)
    assert ended.stdout.split() == ["False", "True"]
