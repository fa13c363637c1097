"""Writes files into the user's folder.

A file is *foreign* if somebody else has written it. A foreign file is replaced only if the user agrees.
"""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path


class SavedFiles:
    """The files that the editor has written into a folder."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._written: dict[str, bytes] = {}

    def is_foreign(self, name: str) -> bool:
        """Whether a file of this name exists, and was written or changed by somebody other than the editor."""
        file = self.folder / name
        return (file.exists() or file.is_symlink()) and not self._holds(name, self._written.get(name))

    def in_the_way(self, files: Mapping[str, bytes]) -> list[str]:
        """The names of the foreign files that :meth:`write` would replace."""
        return [name for name in self._changed(files) if self.is_foreign(name)]

    def write(self, files: Mapping[str, bytes]) -> None:
        """Write contents by file name. A user's edits to a file are kept if the editor has no new content for it.

        Raises:
            OSError: the folder cannot be written to.
        """
        self.folder.mkdir(parents=True, exist_ok=True)
        for name in self._changed(files):
            temporary = self.folder / f".{name}.saving"
            temporary.unlink(missing_ok=True)
            try:
                with temporary.open("xb") as file:
                    file.write(files[name])
                temporary.replace(self.folder / name)  # a link is replaced, and not followed
            finally:
                temporary.unlink(missing_ok=True)
        self._written |= files

    def _changed(self, files: Mapping[str, bytes]) -> list[str]:
        return [
            name
            for name, content in files.items()
            if not (
                (self._written.get(name) == content and (self.folder / name).exists()) or self._holds(name, content)
            )
        ]

    def _holds(self, name: str, content: bytes | None) -> bool:
        file = self.folder / name
        return (
            content is not None
            and file.is_file()
            and file.stat().st_size == len(content)
            and file.read_bytes() == content
        )
