"""The commits whose stored data must stay readable. Each has a folder with files that its own code has written."""

from __future__ import annotations

from pathlib import Path

COMMITS = (
    "6fd154e",
    "13aa97f1",
    "8d885418",
    "342f85a7",
    "afe5d3ba",
    "2c477553",
    "e0890404",
    "e8502518",
    "389ad7c7",
    "fb9d16f0",
)

FOLDERS = {commit: Path(__file__).with_name(commit) for commit in COMMITS}

WITH_RUNS = ("8d885418", "342f85a7", "afe5d3ba", "2c477553", "e0890404", "e8502518", "389ad7c7", "fb9d16f0")
"""The commits whose folders hold a live run in ``run``."""

SAMPLES_0_10 = Path(__file__).with_name("a9964226")
"""What version 0.10 stored."""

RUNS = {commit: FOLDERS[commit] / "run" for commit in WITH_RUNS} | {
    "e8502518-rover": FOLDERS["e8502518"] / "rover_run",
    "e8502518-survey": FOLDERS["e8502518"] / "survey_run",
    "a9964226": SAMPLES_0_10 / "run",
}
"""The folders of all stored live runs. The first run of each commit goes by the name of that commit."""
