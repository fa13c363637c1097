"""What the server and its worker send each other, as lines of JSON."""

from __future__ import annotations

from msgspec import Struct

from launcher.editor.draft import PlanDraft
from launcher.editor.messages import DraftEdit, DraftView, StoreyEdit
from launcher.editor.storeys.building_draft import AnyDraft


class WorkerTask(Struct, frozen=True, kw_only=True):
    """Edit a draft if there is an edit, and describe the result."""

    draft: AnyDraft | None
    """None before the first plan."""
    opens: PlanDraft | None = None
    """What the user has named of a file that is to be read first."""
    adds: bool = False
    """Whether that file is a further storey."""
    edit: DraftEdit | StoreyEdit | None = None
    with_team: bool = False
    save_as: str = ""
    """Also make the files of the draft, with this name before their endings."""


class WorkerResult(Struct, frozen=True, kw_only=True):
    """What came of a task."""

    draft: AnyDraft
    view: DraftView
    files: dict[str, bytes] = {}
    """Contents by name: the maps, their plans and the scenario."""
