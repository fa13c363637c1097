"""Today's rerun opens a recording of each earlier commit. Rerun itself promises that only for its previous version.

The first two commits have no stored run. Their recorders wrote the same synthetic mission of their tests instead.
"""

from __future__ import annotations

import subprocess

import pytest

from launcher.review import read_records
from launcher.review.judging.storage.recordings import _rerun
from tests.promises.commits import FOLDERS, RUNS

SYNTHETIC = {commit: folder / "recording.rrd" for commit, folder in FOLDERS.items() if commit not in RUNS}
RECORDINGS = SYNTHETIC | {name: folder / "run.rrd" for name, folder in RUNS.items()}
SYNTHETIC_RECORDS = 618


@pytest.mark.long
@pytest.mark.parametrize("name", RECORDINGS)
def test_the_viewer_can_load_and_interpret_the_recording(name: str) -> None:
    done = subprocess.run([_rerun(), "rrd", "verify", RECORDINGS[name]], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("commit", SYNTHETIC)
def test_the_whole_journal_of_the_synthetic_mission_is_read(commit: str) -> None:
    assert len(read_records(RECORDINGS[commit])) == SYNTHETIC_RECORDS
