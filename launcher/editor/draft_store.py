"""Stores an unsaved draft in a folder ``NAME.draft``, so that it outlasts the editor.

That folder has the draft as JSON, and the files that were dropped onto the page.
"""

from __future__ import annotations

import shlex
import shutil
from itertools import count
from pathlib import Path
from typing import Final

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from launcher.editor.draft import EditRefused
from launcher.editor.saving import KnownFiles
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, plans_of, with_plans
from planning.map_files.own_json import write_atomically

_SUFFIX: Final = ".draft"

_FILE: Final = "draft.json"

VERSION: Final = 2


class StoredDraft(Struct, frozen=True, kw_only=True):
    """A draft, with all that its next save needs."""

    draft: AnyDraft
    """In the file, the path of a plan is relative if the draft's folder holds that plan."""
    known: KnownFiles
    name: str
    """The name under which the draft was last saved; empty if there is none."""
    version: int = 1
    """A draft of version 1 does not hold the user's scenario. Its choices apply to ``known.scenario``."""


class DraftStore:
    """The place of one draft in the user's ``folder``. Plans in the private folder ``scratch`` are stored with it.

    If two editors have resumed one draft, its folder belongs to the first that changes it. The other editor then takes
    a new folder.

    Attributes:
        path: the draft's folder; None while nothing is stored.
    """

    def __init__(self, folder: Path, scratch: Path) -> None:
        self.path: Path | None = None
        self._folder = folder
        self._scratch = scratch
        self._copied: set[Path] = set()
        self._content = b""

    def load(self, path: Path) -> StoredDraft:
        """Read a draft, and go on storing it in the same place.

        Raises:
            EditRefused: the folder holds no draft.
        """
        try:
            self._content = (path / _FILE).read_bytes()
            stored = msgspec.json.decode(self._content, type=StoredDraft)
            for plans in filter(Path.is_dir, path.iterdir()):
                shutil.copytree(plans, self._scratch / plans.name)
                self._copied.add(Path(plans.name))
        except shutil.Error as problem:
            raise EditRefused(f"{path} cannot be copied to {self._scratch.parent}; make room there") from problem
        except (OSError, msgspec.DecodeError) as problem:
            raise EditRefused(f"{path} holds no draft that can be read; name the floor plan instead") from problem

        self.path = path
        located = [replace(plan, file=str(self._scratch / plan.file)) for plan in plans_of(stored.draft)]
        return replace(stored, draft=with_plans(stored.draft, located))

    def write(self, stored: StoredDraft) -> None:
        """Store a draft in place of the previous one. Raises OSError."""
        is_new = not self._is_own()
        if is_new or self.path is None:
            self.path = None
            self._copied.clear()
            self._content = b""
            self.path = self._make_folder(stored)
        try:
            self._write_into(self.path, stored)
        except OSError:
            if is_new:
                shutil.rmtree(self.path, ignore_errors=True)
            raise

    def clear(self) -> None:
        """Remove what is stored."""
        if self.path is not None and self._is_own():
            shutil.rmtree(self.path, ignore_errors=True)
        self.path = None

    def _write_into(self, path: Path, stored: StoredDraft) -> None:
        plans = []
        for plan in plans_of(stored.draft):
            file = Path(plan.file)
            if file.is_relative_to(self._scratch):
                file = file.relative_to(self._scratch)
                if file.parent not in self._copied:
                    shutil.copytree(self._scratch / file.parent, path / file.parent, dirs_exist_ok=True)
                    self._copied.add(file.parent)
            plans.append(replace(plan, file=str(file)))

        content = msgspec.json.encode(replace(stored, draft=with_plans(stored.draft, plans)))
        if content != self._content:
            write_atomically(path / _FILE, content)
            self._content = content

    def _is_own(self) -> bool:
        """Whether the draft's folder still holds what this editor has read or written."""
        try:
            return self.path is not None and (self.path / _FILE).read_bytes() == self._content
        except OSError:
            return False

    def _make_folder(self, stored: StoredDraft) -> Path:
        draft = stored.draft
        name = stored.name or (draft.name if isinstance(draft, BuildingDraft) else Path(draft.file).stem)
        paths = (self._folder / f"{name}{'' if number == 1 else f'-{number}'}{_SUFFIX}" for number in count(1))
        path = next(path for path in paths if not path.exists())
        path.mkdir(parents=True)
        return path


def is_stored_draft(named: str) -> bool:
    """Whether a name on the command line means a stored draft."""
    return Path(named).suffix == _SUFFIX


def find_drafts(folder: Path) -> list[Path]:
    """The stored drafts in a folder."""
    return sorted(file.parent for file in folder.glob(f"*{_SUFFIX}/{_FILE}"))


def resuming_command(path: Path, folder: Path) -> str:
    """The command that goes on with the stored draft ``path``, and saves it into ``folder``."""
    here = Path.cwd()
    draft, target = (str(one.relative_to(here) if one.is_relative_to(here) else one) for one in (path, folder))
    return shlex.join(["sightline", "new", draft, *([] if target == "." else ["--folder", target])])
