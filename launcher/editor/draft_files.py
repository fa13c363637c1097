"""Makes the map of a single floor, and its first scenario."""

from __future__ import annotations

import tempfile
from pathlib import Path

from launcher.describe.starter.map_origin import to_save
from launcher.describe.starter.radios import RADIOS
from launcher.describe.starter.scenario_text import write_scenario
from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.editing import floor_of, survey_of
from launcher.editor.reading import read_draft
from launcher.editor.rooms import number_rooms
from launcher.editor.team_choice import complete_team, kind_of
from planning.environment.original_plan import OriginalPlan
from planning.map_files.text_file import is_plan


def make_map(draft: PlanDraft, name: str, picture: Path) -> dict[str, bytes]:
    """Return the contents of the map and of its original plan, by file name.

    Args:
        draft: the draft to save.
        name: the name of the files, without their suffixes.
        picture: the file of the plan as the page shows it, if the draft has one.

    Raises:
        EditRefused: the draft has no floor.
    """
    floor = floor_of(draft)
    reading = read_draft(draft)
    plan = reading.floor.plan if reading.floor else None
    if reading.bounds is not None and is_plan(Path(draft.file)):
        plan = OriginalPlan(picture, reading.bounds)  # the original may take long to open again
    named = to_save(floor, name).with_rooms(number_rooms(draft, survey_of(draft)).rooms).with_plan(plan)
    with tempfile.TemporaryDirectory() as folder:
        named.save(Path(folder) / f"{name}.json")
        return {file.name: file.read_bytes() for file in sorted(Path(folder).iterdir())}


def make_scenario(draft: PlanDraft, name: str) -> bytes:
    """A new scenario for a draft's choices and the map ``name``. Raises EditRefused if the team has no room."""
    map_name = f"{name}.json"
    team = complete_team(draft, floor_of(draft))
    if team.fault or team.base is None or team.start is None:
        raise EditRefused(team.fault)

    chosen = team.base, team.start, kind_of(draft), team.count
    radio = RADIOS[team.radio]
    return write_scenario(
        map_name, *chosen, suggested=draft.base is None, heeds=team.heeds, radio=radio, north_deg=draft.north_deg
    ).encode()
