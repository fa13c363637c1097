"""Receives dropped files in a private folder. The page may suggest the files' names, but cannot choose their folder."""

from __future__ import annotations

import re
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from launcher.describe.starter.storey_files import has_storeys
from launcher.editor.draft import EditRefused
from planning.map_files.map_file import MAP_ENDINGS, format_of
from planning.map_files.other_kinds import BY_SUFFIX
from planning.map_files.pictures.sheet import MOST_FILE_BYTES
from planning.map_files.text_file import MOST_BYTES, is_plan

MOST_FILES: Final = 40
"""Greatest number of files in an upload. A venue in the Indoor Mapping Data Format (IMDF) has up to 17 files."""

_GRID_IMAGES: Final = (".pgm", ".ppm", ".pbm", ".pnm")


def file_name(suggested: str) -> str:
    """Make a file name safe: it stays in its folder, is not hidden, and has no leading ``-`` and no ``#``."""
    last = re.split(r"[\\/]", suggested)[-1]
    return re.sub(r"[^\w .()+-]", "_", last)[-60:].lstrip(". -").rstrip() or "plan"


class Upload:
    """Files that arrive one after the other, in pieces.

    Args:
        within: an existing folder. The files get a new folder in it.
        files: the name and the size in bytes of each file.

    Raises:
        EditRefused: the files are too many or too large, or two have the same name.
    """

    def __init__(self, within: Path, files: Sequence[tuple[str, int]]) -> None:
        if not 1 <= len(files) <= MOST_FILES:
            raise EditRefused(f"Drop one plan, with the files that belong to it: at most {MOST_FILES} in all.")
        names = [file_name(name) for name, _ in files]
        if len(set(names)) < len(names):
            raise EditRefused("Two of these files have the same name. Rename one of them.")

        for name, (_, size) in zip(names, files, strict=True):
            if kind := BY_SUFFIX.get(Path(name).suffix.lower()):
                raise EditRefused(f"{name} is {kind}.")
            is_picture = is_plan(Path(name)) or name.lower().endswith(_GRID_IMAGES)
            most = MOST_FILE_BYTES if is_picture else format_of(Path(name)).most_bytes
            if size > most:
                raise EditRefused(
                    f"{name} has {size / 1e6:,.0f} MB, and at most {most / 1e6:g} MB are read. Cut out the floor that "
                    "you need."
                )
        if sum(size for _, size in files) > MOST_FILE_BYTES + MOST_BYTES:
            raise EditRefused("These files are too large together. Drop only one plan.")

        self.folder = Path(tempfile.mkdtemp(dir=within))
        self._missing = {self.folder / name: size for name, (_, size) in zip(names, files, strict=True)}
        for file in self._missing:
            file.touch()

    def add(self, index: int, piece: bytes) -> None:
        """Append a piece to the file with this index. Raises EditRefused if the piece was not announced."""
        files = list(self._missing)
        if index >= len(files) or len(piece) > self._missing[files[index]]:
            raise EditRefused("A file has changed while it was sent. Drop it again.")
        with files[index].open("ab") as file:
            file.write(piece)
        self._missing[files[index]] -= len(piece)

    def plan(self) -> Path:
        """The file to read. Raises EditRefused if a piece is missing."""
        if any(self._missing.values()):
            raise EditRefused("A file has not arrived whole. Drop it again.")
        leading = (file for ending in MAP_ENDINGS for file in self._missing if file.name.lower().endswith(ending))
        return next(filter(has_storeys, self._missing), None) or next(leading, None) or max(self._missing, key=is_plan)
