"""``examples`` copies the examples into a folder."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from launcher.describe.starter.example_files import copy_examples
from launcher.terminal import plainly, tell


def examples(folder: Annotated[Path, typer.Argument(help="Where to put them. The manual calls it examples.")]) -> None:
    """Copy the example programs, policies and floors into a folder. No file is overwritten."""
    with plainly():
        for file in copy_examples(folder):
            tell(f"{file} differs from the example, and is kept. To get the example, move it away and call this again.")
        tell(f"The examples are in {folder}, and {folder / 'README.md'} lists them.")
