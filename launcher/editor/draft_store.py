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


class StoredDraft(Struct, frozen=True, kw_only=True):
    """A draft, with all that its next save needs."""

    draft: AnyDraft
    """In the file, the path of a plan is relative if the draft's folder holds that plan."""
    known: KnownFiles
    name: str
    """The name under which the draft was last saved; empty if there is none."""


class DraftStore:
    """The place of one draft in the user's ``folder``. Plans in the private folder ``scratch`` are stored with it.

    Attributes:
        path: the draft's folder; None while nothing is stored.
    """

    def __init__(self, folder: Path, scratch: Path) -> None:
        self.path: Path | None = None
        self._folder = folder
        self._scratch = scratch
        self._copied: set[Path] = set()

    def load(self, path: Path) -> StoredDraft:
        """Read a draft, and go on storing it in the same place.

        Raises:
            EditRefused: the folder holds no draft.
        """
        try:
            stored = msgspec.json.decode((path / _FILE).read_bytes(), type=StoredDraft)
            for plans in filter(Path.is_dir, path.iterdir()):
                shutil.copytree(plans, self._scratch / plans.name)
                self._copied.add(Path(plans.name))
        except (OSError, msgspec.DecodeError) as problem:
            raise EditRefused(f"{path} holds no draft that can be read; name the floor plan instead") from problem

        self.path = path
        located = [replace(plan, file=str(self._scratch / plan.file)) for plan in plans_of(stored.draft)]
        return replace(stored, draft=with_plans(stored.draft, located))

    def write(self, stored: StoredDraft) -> None:
        """Store a draft in place of the previous one. Raises OSError."""
        if self.path is None or not self.path.is_dir():
            self.path = self._make_folder(stored)
            self._copied.clear()

        plans = []
        for plan in plans_of(stored.draft):
            file = Path(plan.file)
            if file.is_relative_to(self._scratch):
                file = file.relative_to(self._scratch)
                if file.parent not in self._copied:
                    shutil.copytree(self._scratch / file.parent, self.path / file.parent, dirs_exist_ok=True)
                    self._copied.add(file.parent)
            plans.append(replace(plan, file=str(file)))
        write_atomically(self.path / _FILE, msgspec.json.encode(replace(stored, draft=with_plans(stored.draft, plans))))

    def clear(self) -> None:
        """Remove what is stored."""
        if self.path is not None:
            shutil.rmtree(self.path, ignore_errors=True)
            self.path = None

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
