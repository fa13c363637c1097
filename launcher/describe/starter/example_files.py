"""The examples that come with Sightline, and how a user gets a copy of them."""

from __future__ import annotations

from pathlib import Path
from typing import Final

EXAMPLES: Final = Path(__file__).parents[2] / "examples"
"""The folder of the examples. In a clone it is a link to ``examples``, and a wheel has the files themselves."""

_PATTERNS: Final = ("README.md", "*.json", "*.py", "*.sh", "*.toml", "*.yaml", "training_floors/*.toml")
"""The files that ``pyproject.toml`` puts into a wheel. In a clone, the folder may also hold runs and credentials."""


def copy_examples(folder: Path) -> list[Path]:
    """Copy the examples that a folder lacks into it. No file is overwritten.

    Returns:
        The files that were there already, and that differ from their examples.

    Raises:
        OSError: a file cannot be read or written.
    """
    differing = []
    for example in sorted(file for pattern in _PATTERNS for file in EXAMPLES.glob(pattern)):
        content = example.read_bytes()
        copy = folder / example.relative_to(EXAMPLES)
        copy.parent.mkdir(parents=True, exist_ok=True)
        try:
            with copy.open("xb") as file:
                file.write(content)
        except FileExistsError:
            if copy.read_bytes() != content:
                differing.append(copy)
    return differing
