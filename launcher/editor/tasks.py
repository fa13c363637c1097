"""The messages between the server and its worker. Each message is one line of JSON."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from launcher.editor.draft import PlanDraft
from launcher.editor.messages import DraftEdit, DraftView, StoreyEdit
from launcher.editor.saving import KnownFiles, ScenarioCopy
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
    """If this is not empty, the worker also makes the draft's files. It is the path of the scenario among them."""
    scenarios: Sequence[ScenarioCopy] = ()
    """The versions of the user's scenario. The first valid one keeps its other keys."""


class WorkerResult(Struct, frozen=True, kw_only=True):
    """The draft that results from a task, with its view and its files."""

    draft: AnyDraft
    view: DraftView
    opened: KnownFiles = KnownFiles()
    """The files that the task has opened."""
    files: dict[str, bytes] = {}
    """Contents by name: the maps, their plans and the scenario."""
    kept: ScenarioCopy | None = None
    """The version of the user's scenario whose other keys are kept."""
