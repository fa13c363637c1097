"""The messages between the server and its worker. Each message is one line of JSON."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypeAlias

from msgspec import Struct

from launcher.editor.draft import PlanDraft, ScenarioCopy
from launcher.editor.messages import Consent, DraftEdit, DraftView, LinesQuestion, StoreyEdit
from launcher.editor.saving import KnownFiles
from launcher.editor.storeys.building_draft import AnyDraft


class WorkerTask(Struct, frozen=True, kw_only=True):
    """A task for the worker: apply ``edit`` to a draft if it is given, and describe the resulting draft."""

    draft: AnyDraft | None
    """The present draft; None before the first plan."""
    migrates: ScenarioCopy | None = None
    """The scenario of a draft of version 0.11, which does not hold that scenario yet."""
    outside: Sequence[tuple[ScenarioCopy, ScenarioCopy]] = ()
    """The changes of the scenario's file that the draft lacks, each as the file before and after."""
    opens: PlanDraft | None = None
    """A file to open first, with the user's choices for it."""
    adds: bool = False
    """Whether the file of ``opens`` is a further storey."""
    edit: DraftEdit | StoreyEdit | None = None
    consent: Consent = "unasked"
    with_team: bool = False
    save_as: str = ""
    """If this is not empty, the worker also makes the draft's files. It is the path of the scenario among them."""


class FilesToSave(Struct, frozen=True):
    """The files that hold a draft."""

    contents: dict[str, bytes] = {}
    """The scenario, the maps and their plans, by name."""
    objection: str = ""
    """What the user has to accept before the files are saved."""
    lines: tuple[str, ...] = ()
    """The lines of the user's scenario that the objection is about."""


class WorkerResult(Struct, frozen=True, kw_only=True, tag=True):
    """The draft that results from a task, with its view and its files. After a save, it holds the saved scenario."""

    draft: AnyDraft
    view: DraftView
    opened: KnownFiles = KnownFiles()
    """The files that the task has opened."""
    files: FilesToSave = FilesToSave()


WorkerAnswer: TypeAlias = WorkerResult | LinesQuestion | str
"""A result, a question that has to be answered first, or the reason for a refusal."""
