"""Writes the files of one floor or building into the user's folder.

A file is replaced unasked only if it holds exactly what the editor has opened or written for this floor or building.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

from msgspec import Struct

from launcher.editor.draft import ScenarioCopy


class KnownFiles(Struct, frozen=True, kw_only=True):
    """What the editor has opened or written for one floor or building."""

    digests: dict[str, str] = {}
    """The digest of each file's content, by the file's name."""
    scenario: ScenarioCopy | None = None
    """The latest scenario."""


def digest_of(content: bytes) -> str:
    """A short text that stands for a file's content."""
    return hashlib.sha256(content).hexdigest()


class SavedFiles:
    """The files of one floor or building in a folder."""

    def __init__(self, folder: Path, known: KnownFiles) -> None:
        self.folder = folder
        self.known = known

    @classmethod
    def opened(cls, folder: Path, read: KnownFiles) -> SavedFiles:
        """Begin with files that were read from anywhere. Those count whose content the folder holds too."""
        held = {name: digest for name, digest in read.digests.items() if _holds(folder / name, digest)}
        return cls(folder, KnownFiles(digests=held, scenario=read.scenario))

    def changed(self, names: Iterable[str]) -> list[str]:
        """Those of some files that are gone, or do not hold what the editor has opened or written."""
        return [name for name in names if not _holds(self.folder / name, self.known.digests.get(name))]

    def is_foreign(self, name: str) -> bool:
        """Whether a file of this name exists, and may be replaced only if the user agrees."""
        file = self.folder / name
        return file.is_symlink() or (file.exists() and bool(self.changed([name])))

    def in_the_way(self, files: Mapping[str, bytes]) -> list[str]:
        """The names of the foreign files that :meth:`write` would replace."""
        return [name for name in self._differing(files) if self.is_foreign(name)]

    def find_changed_scenario(self) -> ScenarioCopy | None:
        """What the file of the latest scenario holds now; None unless somebody else has changed it."""
        if self.known.scenario is None:
            return None
        file = self.folder / Path(self.known.scenario.file).name
        if file.name not in self.known.digests or not self.changed([file.name]):
            return None
        try:
            return ScenarioCopy(str(file), file.read_bytes())
        except OSError:
            return None

    def accept(self, scenario: ScenarioCopy) -> None:
        """Note that the editor has read a scenario in the folder again."""
        digests = self.known.digests | {Path(scenario.file).name: digest_of(scenario.content)}
        self.known = KnownFiles(digests=digests, scenario=scenario)

    def forget_scenario(self) -> None:
        """Treat all scenarios in the folder as foreign files."""
        digests = {name: digest for name, digest in self.known.digests.items() if not name.endswith(".toml")}
        self.known = KnownFiles(digests=digests)

    def explain(self, in_the_way: Sequence[str]) -> str:
        """Say why files are in the way."""
        others = [name for name in in_the_way if name not in self.known.digests]
        changed = [name for name in in_the_way if name in self.known.digests]

        sentences = []
        if others:
            sentences.append(f"{', '.join(others)} {'are' if len(others) > 1 else 'is'} there already.")
        if changed:
            verb = "have" if len(changed) > 1 else "has"
            sentences.append(f"{', '.join(changed)} {verb} been changed outside the editor.")
            sentences.append("Those changes would be lost.")
        return " ".join(sentences)

    def write(self, files: Mapping[str, bytes]) -> None:
        """Write contents by file name. No file is replaced before all contents are on the disk.

        Raises:
            OSError: the folder cannot be written to.
        """
        self.folder.mkdir(parents=True, exist_ok=True)
        temporaries = {name: self.folder / f".{name}.saving" for name in self._differing(files)}
        try:
            for name, temporary in temporaries.items():
                temporary.unlink(missing_ok=True)
                with temporary.open("xb") as file:
                    file.write(files[name])
            for name, temporary in temporaries.items():
                temporary.replace(self.folder / name)  # a link is replaced, and not followed
        finally:
            for temporary in temporaries.values():
                temporary.unlink(missing_ok=True)

        digests = self.known.digests | {name: digest_of(content) for name, content in files.items()}
        scenarios = (ScenarioCopy(str(self.folder / name), files[name]) for name in files if name.endswith(".toml"))
        self.known = KnownFiles(digests=digests, scenario=next(scenarios, self.known.scenario))

    def _differing(self, files: Mapping[str, bytes]) -> list[str]:
        return [name for name, content in files.items() if not _holds(self.folder / name, digest_of(content))]


def _holds(file: Path, digest: str | None) -> bool:
    try:
        return digest is not None and file.is_file() and digest_of(file.read_bytes()) == digest
    except OSError:
        return False
