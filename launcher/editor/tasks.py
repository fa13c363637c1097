"""The messages between the server and its worker. Each message is one line of JSON."""

from __future__ import annotations

from msgspec import Struct

from launcher.editor.draft import PlanDraft
from launcher.editor.messages import DraftEdit, DraftView, StoreyEdit
from launcher.editor.storeys.building_draft import AnyDraft


class WorkerTask(Struct, frozen=True, kw_only=True):
    """A task for the worker: apply ``edit`` to a draft if it is given, and describe the resulting draft."""

    draft: AnyDraft | None
    """The present draft; None before the first plan."""
    opens: PlanDraft | None = None
    """A file to open first, with the user's choices for it."""
    adds: bool = False
    """Whether the file of ``opens`` is a further storey."""
    edit: DraftEdit | StoreyEdit | None = None
    with_team: bool = False
    save_as: str = ""
    """If this is not empty, the worker also makes the draft's files, and uses this text as the stem of their names."""


class WorkerResult(Struct, frozen=True, kw_only=True):
    """The draft that results from a task, with its view and its files."""

    draft: AnyDraft
    view: DraftView
    files: dict[str, bytes] = {}
    """Contents by name: the maps, their plans and the scenario."""
