"""One floor or building that is being edited: its saved files, and the store of its unsaved draft."""

from __future__ import annotations

from collections.abc import Mapping

from launcher.editor.draft_store import DraftStore, StoredDraft, resuming_command
from launcher.editor.messages import SavingState
from launcher.editor.saving import SavedFiles
from launcher.editor.storeys.building_draft import AnyDraft, plans_of, showing


class Document:
    """What all drafts of one floor or building share. Another floor knows nothing of this floor's files.

    Args:
        files: the files in the user's folder.
        store: the place of the unsaved draft.
        opened: the draft as it was opened; None if it was opened with unsaved changes.
        name: the name under which the draft was last saved.
    """

    def __init__(self, files: SavedFiles, store: DraftStore, opened: AnyDraft | None, name: str = "") -> None:
        self.files = files
        self._store = store
        self._name = name
        self._settled = opened and showing(opened, 0)
        self._saved: tuple[str, ...] = ()
        self._fault = ""

    def save(self, draft: AnyDraft, name: str, files: Mapping[str, bytes]) -> None:
        """Write the files that hold a draft. Raises OSError."""
        self.files.write(files)
        self._name = name
        self._settled = showing(draft, 0)
        self._saved = tuple(files)
        self.store(draft)

    def store(self, draft: AnyDraft) -> None:
        """Store the present draft if it has unsaved changes. :meth:`describe` tells of a failure."""
        self._fault = ""
        if not self._is_edited(draft):
            self._store.clear()
            return
        try:
            self._store.write(StoredDraft(draft=draft, known=self.files.known, name=self._name))
        except OSError as problem:
            self._fault = f"{self.files.folder} cannot be written ({problem.strerror or 'a copy has failed'})"

    def describe(self, draft: AnyDraft) -> SavingState:
        """Say whether the disk holds a draft now."""
        if self._is_edited(draft):
            path = None if self._fault else self._store.path
            command = resuming_command(path, self.files.folder) if path else ""
            return SavingState(name=self._name, is_edited=True, command=command, fault=self._fault)
        changed = tuple(self.files.changed(self._saved))
        return SavingState(name=self._name, saved=() if changed else self._saved, changed=changed)

    def _is_edited(self, draft: AnyDraft) -> bool:
        return showing(draft, 0) != self._settled


def is_same_document(one: AnyDraft, other: AnyDraft) -> bool:
    """Whether two drafts are about the same floor or building. Another level or page of a file is another floor."""
    first, second = ({(plan.file, plan.level) for plan in plans_of(draft)} for draft in (one, other))
    return bool(first & second)
