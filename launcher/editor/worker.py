"""Does all geometry for the server: ``python -m launcher.editor.worker FOLDER``.

The worker reads one task from each line of its input. For each task it writes one line, with the result or with the
reason for a refusal. It puts the pictures for the page, and the copies of opened maps, into ``FOLDER``.
"""

from __future__ import annotations

import sys
from pathlib import Path

import msgspec

from launcher.editor.draft_files import make_files
from launcher.editor.draft_view import view_draft
from launcher.editor.editing import floor_of
from launcher.editor.reading import read_draft
from launcher.editor.saving import KnownFiles, ScenarioCopy
from launcher.editor.scenario_update import first_valid, update_scenario
from launcher.editor.sources import copy_sources
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, shown_plan
from launcher.editor.storeys.building_edits import edit_any
from launcher.editor.storeys.building_files import make_building_files
from launcher.editor.storeys.building_view import view_building
from launcher.editor.storeys.laying import stack_draft
from launcher.editor.storeys.opening import open_file
from launcher.editor.tasks import WorkerResult, WorkerTask
from planning.environment import Environment
from planning.map_files.text_file import split_level


def carry_out(task: WorkerTask, scratch: Path) -> WorkerResult:
    """Carry out a task. The draft's picture and the copies of opened maps go into the private folder ``scratch``.

    Raises:
        ValueError: the edit is refused, or the draft cannot be saved. The text is a sentence for the user.
    """
    draft = task.draft
    opened = KnownFiles()
    if task.opens is not None:
        draft = open_file(task.opens, task.draft, adds=task.adds)
        draft, opened = copy_sources(draft, task.draft, split_level(Path(task.opens.file))[0], scratch)
    assert draft is not None
    if task.edit is not None:
        draft = edit_any(draft, task.edit)

    if isinstance(draft, BuildingDraft):
        view = view_building(draft, with_team=task.with_team)
    else:
        view = view_draft(draft, with_team=task.with_team)
    picture = read_draft(shown_plan(draft)).picture
    if picture is not None and not (scratch / view.picture).exists():
        (scratch / view.picture).write_bytes(picture.png)

    kept = first_valid(task.scenarios)
    files = _make_files(draft, Path(task.save_as), kept, scratch / view.picture) if task.save_as else {}
    return WorkerResult(draft=draft, view=view, opened=opened, files=files, kept=kept)


def _make_files(draft: AnyDraft, scenario: Path, kept: ScenarioCopy | None, picture: Path) -> dict[str, bytes]:
    if isinstance(draft, BuildingDraft):
        files = make_building_files(draft, scenario.stem)
        floor: Environment = stack_draft(draft)
    else:
        files = make_files(draft, scenario.stem, picture)
        floor = floor_of(draft)
    if kept is not None:
        files[scenario.name] = update_scenario(kept, files[scenario.name], scenario, floor)
    return files


def _work(scratch: Path) -> None:
    for line in sys.stdin.buffer:
        result: WorkerResult | str
        try:
            result = carry_out(msgspec.json.decode(line, type=WorkerTask), scratch)
        except ValueError as problem:
            result = str(problem)
        sys.stdout.buffer.write(msgspec.json.encode(result) + b"\n")
        sys.stdout.buffer.flush()


if __name__ == "__main__":
    _work(Path(sys.argv[1]))
