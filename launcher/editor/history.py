"""The drafts to which Undo and Redo lead, each with the change that made it."""

from __future__ import annotations

from collections import deque
from dataclasses import dataclass, replace
from typing import Final

from launcher.editor import messages
from launcher.editor.document import Document
from launcher.editor.draft import EditRefused
from launcher.editor.messages import DraftEdit, Step, StoreyEdit
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, showing

MOST_UNDONE: Final = 200

_STROKES: Final = {
    "wall": "a wall",
    "door": "a door",
    "erase": "an erased box",
    "block": "a blocked box",
    "clear": "a see-through box",
}


@dataclass(frozen=True)
class Change:
    """A change in words, and the step of the page that shows it."""

    words: str
    step: Step


_CHANGES: Final[dict[type, Change]] = {
    messages.ChooseReading: Change("how the plan is read", "floor"),
    messages.SetScale: Change("the scale", "scale"),
    messages.SettleDoubts: Change("the answer to a doubt", "floor"),
    messages.SetNorth: Change("north", "places"),
    messages.ChooseRobots: Change("a choice of robots or radio", "robots"),
    messages.TakeAnswer: Change("the recommended team", "places"),
    messages.NameStorey: Change("a storey’s name or elevation", "floor"),
    messages.RemoveStorey: Change("the removal of a storey", "floor"),
    messages.LayStorey: Change("the alignment of a storey", "lay"),
    messages.AddStairs: Change("stairs", "stairs"),
    messages.RemoveStairs: Change("the removal of stairs", "stairs"),
    messages.AddLift: Change("a lift", "stairs"),
    messages.RemoveLift: Change("the removal of a lift", "stairs"),
}


def describe_edit(edit: DraftEdit | StoreyEdit) -> Change:
    """The change that an edit makes."""
    if isinstance(edit, messages.AddStroke):
        return Change(_STROKES[edit.stroke.tool], "floor")
    if isinstance(edit, messages.NameRoom):
        return Change(f"the name “{edit.room.name}”" if edit.room.name else "the removal of a room’s name", "rooms")
    if isinstance(edit, messages.PlaceSomebody):
        return Change("the base station’s position" if edit.who == "base" else "the person’s start", "places")
    return _CHANGES[type(edit)]


@dataclass(frozen=True)
class Revision:
    """A draft in the history."""

    draft: AnyDraft
    document: Document
    change: Change
    """What distinguishes this draft from the previous one."""
    storey: int = 0
    """The number of the storey on which that change was made."""
    followed: int = 0
    """How many of the document's changes from outside the draft has taken up."""


class History:
    """The present revision, the revisions before it, and those that were undone."""

    def __init__(self) -> None:
        self._done: deque[Revision] = deque(maxlen=MOST_UNDONE + 1)
        self._undone: list[Revision] = []

    @property
    def present(self) -> Revision | None:
        """The present revision; None before the first plan."""
        return self._done[-1] if self._done else None

    @property
    def can_undo(self) -> bool:
        """Whether there is an earlier revision."""
        return len(self._done) > 1

    @property
    def can_redo(self) -> bool:
        """Whether there is a revision that was undone."""
        return bool(self._undone)

    def add(self, draft: AnyDraft, document: Document, change: Change) -> None:
        """Make a draft the present one, unless it is that already. What was undone is forgotten."""
        if not self._done or draft != self._done[-1].draft:
            storey = draft.shown if isinstance(draft, BuildingDraft) else 0
            self._done.append(Revision(draft, document, change, storey, len(document.outside)))
            self._undone.clear()

    def amend(self, draft: AnyDraft) -> None:
        """Replace the present draft by one that is up to date with its files. That is no change to undo."""
        present = self._done[-1]
        self._done[-1] = replace(present, draft=draft, followed=len(present.document.outside))

    def peek(self, *, back: bool) -> tuple[Revision, Change]:
        """The revision to which :meth:`move` leads, and the change that it undoes or redoes.

        Its draft shows the storey of that change.

        Raises:
            EditRefused: there is no such draft.
        """
        if not (self.can_undo if back else self.can_redo):
            raise EditRefused(f"There is nothing to {'undo' if back else 'redo'}.")
        changed = self._done[-1] if back else self._undone[-1]
        target = self._done[-2] if back else changed
        return replace(target, draft=showing(target.draft, changed.storey)), changed.change

    def move(self, *, back: bool) -> None:
        """Undo or redo one change."""
        if back:
            self._undone.append(self._done.pop())
        else:
            self._done.append(self._undone.pop())
