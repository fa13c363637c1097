"""Does all geometry for the server: ``python -m launcher.editor.worker FOLDER``.

The worker reads one task from each line of its input. For each task it writes one line, with the result or with the
reason for a refusal. It puts the pictures for the page into ``FOLDER``.
"""

from __future__ import annotations

import sys
from pathlib import Path

import msgspec

from launcher.editor.draft_files import make_files
from launcher.editor.draft_view import view_draft
from launcher.editor.reading import read_draft
from launcher.editor.storeys.building_draft import BuildingDraft, shown_plan
from launcher.editor.storeys.building_edits import edit_any
from launcher.editor.storeys.building_files import make_building_files
from launcher.editor.storeys.building_view import view_building
from launcher.editor.storeys.opening import open_file
from launcher.editor.tasks import WorkerResult, WorkerTask


def carry_out(task: WorkerTask, pictures: Path) -> WorkerResult:
    """Carry out a task. Write the draft's picture into the folder ``pictures``, unless the picture is already there.

    Raises:
        ValueError: the edit is refused, or the draft cannot be saved. The text is a sentence for the user.
    """
    draft = task.draft if task.opens is None else open_file(task.opens, task.draft, adds=task.adds)
    assert draft is not None
    if task.edit is not None:
        draft = edit_any(draft, task.edit)
    if isinstance(draft, BuildingDraft):
        view = view_building(draft, with_team=task.with_team)
    else:
        view = view_draft(draft, with_team=task.with_team)
    picture = read_draft(shown_plan(draft)).picture
    files = {}
    if picture is not None and not (pictures / view.picture).exists():
        (pictures / view.picture).write_bytes(picture.png)
    if task.save_as and isinstance(draft, BuildingDraft):
        files = make_building_files(draft, task.save_as)
    elif task.save_as:
        files = make_files(shown_plan(draft), task.save_as, pictures / view.picture)
    return WorkerResult(draft=draft, view=view, files=files)


def _work(pictures: Path) -> None:
    for line in sys.stdin.buffer:
        result: WorkerResult | str
        try:
            result = carry_out(msgspec.json.decode(line, type=WorkerTask), pictures)
        except ValueError as problem:
            result = str(problem)
        sys.stdout.buffer.write(msgspec.json.encode(result) + b"\n")
        sys.stdout.buffer.flush()


if __name__ == "__main__":
    _work(Path(sys.argv[1]))
