"""The commits whose promises are kept. Each has a folder with files that its own code has written."""

from __future__ import annotations

from pathlib import Path

FOLDERS = {commit: Path(__file__).with_name(commit) for commit in ("8d885418", "342f85a7", "afe5d3ba")}

WITH_RUNS = ("8d885418", "342f85a7")
"""The commits whose folders hold a live run."""
