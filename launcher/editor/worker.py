"""Does all geometry for the server: ``python -m launcher.editor.worker FOLDER``.

The worker reads one task from each line of its input. For each task it writes one line, with the result or with the
reason for a refusal. It puts the pictures for the page, and the copies of opened maps, into ``FOLDER``.
"""

from __future__ import annotations

import sys
from pathlib import Path

import msgspec

from launcher.editor.draft import EditRefused, PlanDraft, ScenarioCopy
from launcher.editor.draft_view import view_draft
from launcher.editor.files_to_save import make_files, make_first_scenario
from launcher.editor.messages import DraftView
from launcher.editor.reading import read_draft
from launcher.editor.saving import KnownFiles
from launcher.editor.scenario.adoption import follow_file, migrate_draft, with_options
from launcher.editor.scenario.proposal import ConsentNeeded
from launcher.editor.scenario.scenario_edits import edit_with_scenario, follow_building, with_scenario
from launcher.editor.scenario.scenario_view import view_scenario
from launcher.editor.sources import copy_sources
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, scenario_of, shown_plan
from launcher.editor.storeys.building_edits import edit_any
from launcher.editor.storeys.building_view import view_building
from launcher.editor.storeys.opening import open_file
from launcher.editor.tasks import FilesToSave, WorkerAnswer, WorkerResult, WorkerTask
from planning.map_files.own_json import write_atomically


def answer(task: WorkerTask, scratch: Path) -> WorkerAnswer:
    """Carry out a task. The draft's picture and the copies of opened maps go into the private folder ``scratch``."""
    try:
        return _carry_out(task, scratch)
    except ConsentNeeded as needed:
        return needed.question
    except ValueError as problem:
        return str(problem)
    except OSError as problem:
        return f"{problem.filename or scratch.parent} cannot be used ({problem.strerror}). Fix that, and try again."


def _carry_out(task: WorkerTask, scratch: Path) -> WorkerResult:
    draft = task.draft
    opened = KnownFiles()
    if task.opens is not None:
        draft, opened = _open(task, task.opens, scratch)
    assert draft is not None

    if task.migrates is not None:
        draft = migrate_draft(draft, task.migrates)
    for known, outside in task.outside:
        draft = follow_file(draft, _scenario_to_save(draft, known), known, outside)
    if task.edit is not None and scenario_of(draft) is not None:
        draft = edit_with_scenario(draft, task.edit, task.consent)
    elif task.edit is not None:
        draft = edit_any(draft, task.edit)

    view = _view(draft, with_team=task.with_team)
    picture = read_draft(shown_plan(draft)).picture
    if picture is not None and not (scratch / view.picture).exists():
        write_atomically(scratch / view.picture, picture.png)

    files = FilesToSave()
    if task.save_as:
        scenario = Path(task.save_as)
        files = make_files(draft, scenario, scratch / view.picture)
        if scenario_of(draft) is not None and scenario.name in files.contents:
            draft = with_scenario(draft, ScenarioCopy(task.save_as, files.contents[scenario.name]))
    return WorkerResult(draft=draft, view=view, opened=opened, files=files)


def _open(task: WorkerTask, named: PlanDraft, scratch: Path) -> tuple[AnyDraft, KnownFiles]:
    draft, opened = copy_sources(open_file(named, task.draft, adds=task.adds), task.draft, scratch)
    if (copy := scenario_of(draft)) is None:
        return draft, opened
    if task.adds and task.draft is not None:
        return follow_building(task.draft, draft, task.consent), opened

    draft = with_scenario(draft, copy)
    is_new = task.draft is None or copy != scenario_of(task.draft)
    return with_options(draft, named) if is_new else draft, opened


def _scenario_to_save(draft: AnyDraft, known: ScenarioCopy) -> ScenarioCopy:
    """The scenario that a draft would save in place of ``known``."""
    try:
        return scenario_of(draft) or ScenarioCopy(known.file, make_first_scenario(draft, Path(known.file).stem))
    except EditRefused:  # the draft's own team has no room
        return known


def _view(draft: AnyDraft, *, with_team: bool) -> DraftView:
    copy = scenario_of(draft)
    suggests = with_team and copy is None
    if isinstance(draft, BuildingDraft):
        view = view_building(draft, with_team=suggests)
    else:
        view = view_draft(draft, with_team=suggests)
    return view if copy is None else view_scenario(view, draft, copy, with_team=with_team)


def _work(scratch: Path) -> None:
    for line in sys.stdin.buffer:
        result = answer(msgspec.json.decode(line, type=WorkerTask), scratch)
        sys.stdout.buffer.write(msgspec.json.encode(result) + b"\n")
        sys.stdout.buffer.flush()


if __name__ == "__main__":
    _work(Path(sys.argv[1]))
