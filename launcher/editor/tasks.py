"""What the server and its worker send each other, as lines of JSON."""

from __future__ import annotations

from msgspec import Struct

from launcher.editor.draft import PlanDraft
from launcher.editor.messages import DraftEdit, DraftView


class WorkerTask(Struct, frozen=True, kw_only=True):
    """Edit a draft if there is an edit, and describe the result."""

    draft: PlanDraft
    is_new: bool = False
    """Whether the draft holds only what the user has named, and its first reading is still to come."""
    edit: DraftEdit | None = None
    with_team: bool = False
    save_as: str = ""
    """Also make the files of the draft, with this name before their endings."""


class WorkerResult(Struct, frozen=True, kw_only=True):
    """What came of a task."""

    draft: PlanDraft
    view: DraftView
    files: dict[str, bytes] = {}
    """Contents by name: the map, its plan and the scenario."""
