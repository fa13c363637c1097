"""One floor or building that is being edited: its saved files, and the store of its unsaved draft."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from launcher.editor.draft import ScenarioCopy
from launcher.editor.draft_store import VERSION, DraftStore, StoredDraft, resuming_command
from launcher.editor.messages import SavingState
from launcher.editor.saving import SavedFiles
from launcher.editor.scenario.scenario_reading import find_fault
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, plans_of, scenario_of, showing, without_team


class Document:
    """What all drafts of one floor or building share. Another floor knows nothing of this floor's files.

    Args:
        files: the files in the user's folder.
        store: the place of the unsaved draft.
        opened: the draft as it was opened; None if it was opened with unsaved changes.
        name: the name under which the draft was last saved.

    Attributes:
        outside: each change of the scenario's file that the editor has taken up, as the file before and after.
    """

    def __init__(self, files: SavedFiles, store: DraftStore, opened: AnyDraft | None, name: str = "") -> None:
        self.files = files
        self.outside: list[tuple[ScenarioCopy, ScenarioCopy]] = []
        self._store = store
        self._name = name
        self._settled = opened
        self._watched = tuple(files.known.digests)
        self._is_saved = False
        self._fault = ""
        self._ignored: dict[ScenarioCopy | None, str] = {}

    def save(self, draft: AnyDraft, name: str, files: Mapping[str, bytes]) -> None:
        """Write the files that hold a draft. Raises OSError."""
        self.files.write(files)
        self._name = name
        self._settled = draft
        self._watched = tuple(files)
        self._is_saved = True
        self.store(draft)

    def find_outside_change(self) -> tuple[ScenarioCopy, ScenarioCopy] | None:
        """The scenario's file before and after a change that is new to the editor, and that can be read."""
        known = self.files.known.scenario
        changed = self.files.find_changed_scenario()
        if known is None or changed is None or changed in self._ignored:
            return None
        if fault := find_fault(changed):
            self.ignore(changed, fault)
            return None
        return known, changed

    def follow(self, known: ScenarioCopy, changed: ScenarioCopy) -> None:
        """Note that the present draft has taken up a change of the scenario's file."""
        self.outside.append((known, changed))
        self.files.accept(changed)
        self._watched = tuple(dict.fromkeys((Path(changed.file).name, *self._watched)))

    def ignore(self, changed: ScenarioCopy, reason: str) -> None:
        """Note why the present draft cannot take up a change of the scenario's file."""
        self._ignored = {changed: reason}

    def reconsider(self) -> None:
        """Let another draft try the change that was ignored."""
        self._ignored = {}

    def store(self, draft: AnyDraft) -> None:
        """Store the present draft unless the saved files hold all of it. :meth:`describe` tells of a failure."""
        self._fault = ""
        if not (self._is_edited(draft) or self.files.changed(self._watched)):
            self._store.clear()
            return
        try:
            self._store.write(StoredDraft(draft=draft, known=self.files.known, name=self._name, version=VERSION))
        except OSError as problem:
            self._fault = f"{self.files.folder} cannot be written ({problem.strerror or 'its disk may be full'})"

    def describe(self, draft: AnyDraft) -> SavingState:
        """Say whether the disk holds a draft now."""
        is_edited = self._is_edited(draft)
        changed = tuple(self.files.changed(self._watched))
        path = None if self._fault else self._store.path
        return SavingState(
            name=self._name,
            saved=self._watched if self._is_saved and not (is_edited or changed) else (),
            changed=changed,
            ignored=self._ignored.get(self.files.find_changed_scenario(), ""),
            is_edited=is_edited,
            command=resuming_command(path, self.files.folder) if path else "",
            fault=self._fault,
        )

    def _is_edited(self, draft: AnyDraft) -> bool:
        if self._settled is None:
            return True
        scenario = scenario_of(draft)
        known = self.files.known.scenario
        if scenario is None or known is None:
            return showing(draft, 0) != showing(self._settled, 0)
        return scenario.content != known.content or _describe_maps(draft) != _describe_maps(self._settled)


def _describe_maps(draft: AnyDraft) -> object:
    """What determines the maps of a draft."""
    poses = [storey.pose for storey in draft.storeys] if isinstance(draft, BuildingDraft) else []
    return [*map(without_team, plans_of(draft))], poses


def is_same_document(one: AnyDraft, other: AnyDraft) -> bool:
    """Whether two drafts are about the same floor or building. Another level or page of a file is another floor."""
    first, second = ({(plan.file, plan.level) for plan in plans_of(draft)} for draft in (one, other))
    return bool(first & second)
