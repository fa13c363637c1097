"""Makes the contents of the files that hold a draft."""

from __future__ import annotations

import tempfile
from pathlib import Path

from launcher.describe.starter.map_origin import to_save
from launcher.describe.starter.radios import RADIOS
from launcher.describe.starter.scenario_text import write_scenario
from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.editing import floor_of, survey_of
from launcher.editor.reading import read_draft
from launcher.editor.rooms import name_rooms
from launcher.editor.team_choice import complete_team, kind_of
from planning.environment import Environment
from planning.environment.original_plan import OriginalPlan
from planning.map_files.names.numbering import with_numbered_rooms
from planning.map_files.text_file import is_plan


def make_files(draft: PlanDraft, name: str, picture: Path) -> dict[str, bytes]:
    """Return the contents of the scenario, the map and the map's original plan, by file name.

    Args:
        draft: the draft to save.
        name: the name of the files, without their suffixes.
        picture: the file of the plan as the page shows it, if the draft has one.

    Raises:
        EditRefused: the draft has no floor, or its team has no room.
    """
    floor = floor_of(draft)
    reading = read_draft(draft)
    plan = reading.floor.plan if reading.floor else None
    if reading.bounds is not None and is_plan(Path(draft.file)):
        plan = OriginalPlan(picture, reading.bounds)  # the original may take long to open again
    files = {f"{name}.toml": _scenario_text(draft, floor, f"{name}.json")}
    named = to_save(floor, name).with_rooms(name_rooms(survey_of(draft), draft.names).kept).with_plan(plan)
    if needs_numbers(draft):
        named = with_numbered_rooms(named)
    with tempfile.TemporaryDirectory() as folder:
        named.save(Path(folder) / f"{name}.json")
        return files | {file.name: file.read_bytes() for file in sorted(Path(folder).iterdir())}


def needs_numbers(draft: PlanDraft) -> bool:
    """Whether unnamed rooms get numbers. They do if the draft is a picture without readable room names."""
    read = read_draft(draft).floor
    return is_plan(Path(draft.file)) and not (read and read.rooms)


def _scenario_text(draft: PlanDraft, floor: Environment, map_name: str) -> bytes:
    team = complete_team(draft, floor)
    if team.fault or team.base is None or team.start is None:
        raise EditRefused(team.fault)

    chosen = team.base, team.start, kind_of(draft), team.count
    radio = RADIOS[team.radio]
    return write_scenario(
        map_name, *chosen, suggested=draft.base is None, heeds=team.heeds, radio=radio, north_deg=draft.north_deg
    ).encode()
