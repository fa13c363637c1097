"""Writes measured text between the markers of a document, and says where it came from."""

from __future__ import annotations

import os
import platform
import re
import subprocess
from pathlib import Path

from tests.places import ROOT

MEASUREMENTS_PAGE = "docs/reference/measurements.md"

THESIS_PAGE = "docs/guides/thesis.md"
"""It has the table of the thesis' maps."""


def blocks(text: str) -> dict[str, str]:
    """What stands between each pair of markers, by their name."""
    return dict(re.findall(r"<!-- figures: ([\w-]+) -->\n(.*?)<!-- end -->", text, re.DOTALL))


def write_block(document: Path, name: str, content: str) -> None:
    """Replace what stands between the markers of this name, and nothing else.

    Raises:
        ValueError: the document has no such markers.
    """
    text = document.read_text(encoding="utf-8")
    if name not in blocks(text):
        raise ValueError(f"{document} has no place for {name}; add the lines <!-- figures: {name} --> and <!-- end -->")
    before, marker, rest = text.partition(f"<!-- figures: {name} -->\n")
    document.write_text(f"{before}{marker}{content}\n{rest[rest.index('<!-- end -->') :]}", encoding="utf-8")


def describe_commit() -> str:
    """The commit of this tree, and whether more than documents and kept results differs from it."""

    def git(*words: str) -> str:
        return subprocess.run(["git", *words], cwd=ROOT, capture_output=True, text=True, check=True).stdout.strip()

    try:
        changed = git("status", "--porcelain", "--untracked-files=no", "--", ".", ":!*.md", ":!tests/yardstick/results")
        return f"commit {git('rev-parse', '--short=8', 'HEAD')}" + " with uncommitted changes" * bool(changed)
    except (OSError, subprocess.CalledProcessError):
        return "an unknown commit"


def describe_machine() -> str:
    model = re.search(r"^model name\s*: (.+)$", Path("/proc/cpuinfo").read_text(), re.MULTILINE)
    processor = " ".join(model[1].split()) if model else platform.machine()
    cores = len(os.sched_getaffinity(0))
    return f"{cores} core{'' if cores == 1 else 's'} of {processor}, Python {platform.python_version()}"
