"""Does all geometry for the server: ``python -m launcher.editor.worker FOLDER``.

It reads one task from each line of its input, and writes a line with the result, or with a sentence of refusal. It puts
the pictures for the page into the folder.
"""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

import msgspec

from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.draft_view import view_draft
from launcher.editor.editing import edit_draft, first_draft, floor_of
from launcher.editor.reading import read_draft
from launcher.editor.survey import name_rooms
from launcher.editor.tasks import WorkerResult, WorkerTask
from launcher.editor.team_choice import complete_team, kind_of
from launcher.starter.scenario_text import write_scenario
from planning.environment import Environment
from planning.environment.original_plan import OriginalPlan


def carry_out(task: WorkerTask, pictures: Path) -> WorkerResult:
    """Do a task, and see to it that the picture of its draft is in a folder.

    Raises:
        ValueError: the edit is refused, or the draft cannot be saved. The text is a sentence for the user.
    """
    draft = first_draft(task.draft) if task.is_new else task.draft
    if task.edit is not None:
        draft = edit_draft(draft, task.edit)
    view, picture = view_draft(draft, with_team=task.with_team), read_draft(draft).picture
    if picture is not None and not (pictures / view.picture).exists():
        (pictures / view.picture).write_bytes(picture.png)
    files = _make_files(draft, task.save_as, pictures / view.picture) if task.save_as else {}
    return WorkerResult(draft=draft, view=view, files=files)


def _make_files(draft: PlanDraft, name: str, picture: Path) -> dict[str, bytes]:
    floor, bounds = floor_of(draft), read_draft(draft).bounds
    team = complete_team(draft, floor)
    if team.fault or team.base is None or team.start is None:
        raise EditRefused(team.fault)
    named = Environment(floor.outer, floor.holes, name, source=floor.source, unwalled=floor.unwalled)
    named = named.with_rooms(name_rooms(floor, draft.names)).with_plan(bounds and OriginalPlan(picture, bounds))
    with tempfile.TemporaryDirectory() as folder:
        named.save(Path(folder) / f"{name}.json")
        files = {file.name: file.read_bytes() for file in sorted(Path(folder).iterdir())}
    scenario = write_scenario(f"{name}.json", team.base, team.start, kind_of(draft), team.count)
    return {f"{name}.toml": scenario.encode()} | files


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
