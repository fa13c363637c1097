"""Makes the contents of the files that hold the draft of a building."""

from __future__ import annotations

import io
import math
import re
import tempfile
from pathlib import Path

from PIL import Image

from launcher.describe.starter.radios import RADIOS
from launcher.describe.starter.scenario_text import write_scenario
from launcher.editor.draft import EditRefused
from launcher.editor.draft_files import needs_numbers
from launcher.editor.reading import read_draft
from launcher.editor.storeys.building_draft import BuildingDraft, StoreyDraft
from launcher.editor.storeys.building_team import choose_team, kind_in
from launcher.editor.storeys.laying import stack_draft
from planning.environment.original_plan import OriginalPlan
from planning.map_files.names.numbering import with_numbered_rooms


def make_building_files(draft: BuildingDraft, name: str) -> dict[str, bytes]:
    """Return the contents of the scenario, and of each storey's map and plan. All file names begin with ``name``.

    Raises:
        EditRefused: storeys and stairs do not fit together, or the team has no room.
    """
    floor = stack_draft(draft)
    chosen = choose_team(draft)
    if (scenario := chosen.scenario) is None:
        raise EditRefused(chosen.team.fault)

    words = [re.sub(r"[^\w-]", "_", storey.name.lower()) for storey in draft.storeys]
    if len(set(words)) < len(words):
        words = [f"{number}_{word}" for number, word in enumerate(words)]
    maps = {storey.name: f"{name}.{word}.json" for storey, word in zip(draft.storeys, words, strict=True)}
    text = write_scenario(
        maps,
        scenario.base.position,
        scenario.agent.start,
        kind_in(draft),
        scenario.robot_count,
        heeds=chosen.team.heeds,
        radio=RADIOS[chosen.team.radio],
        building=floor.building,
        north_deg=draft.storeys[0].plan.north_deg,
        starts=scenario.robots.starts,
        suggested=all(storey.plan.base is None for storey in draft.storeys),
    )

    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory() as pictures:
        for storey, drawn in zip(draft.storeys, floor.drawn, strict=True):
            named = with_numbered_rooms(drawn) if needs_numbers(storey.plan) else drawn
            named.with_plan(_lay_plan(storey, Path(pictures) / "plan.png")).save(Path(folder) / maps[storey.name])
        saved = {file.name: file.read_bytes() for file in sorted(Path(folder).iterdir())}
    return {f"{name}.toml": text.encode()} | saved


def _lay_plan(storey: StoreyDraft, file: Path) -> OriginalPlan | None:
    """Turn a storey's picture into the building's frame, and write it to ``file``. None if there is no picture."""
    reading = read_draft(storey.plan)
    pose = storey.pose
    if reading.picture is None or reading.bounds is None:
        return None
    west, south, east, north = reading.bounds
    xs, ys = zip(*(pose.to_building((x, y)) for x in (west, east) for y in (south, north)), strict=True)
    bounds = min(xs), min(ys), max(xs), max(ys)
    if not pose.angle_rad and reading.floor and reading.floor.plan and reading.floor.plan.file.suffix == ".webp":
        return OriginalPlan(reading.floor.plan.file, bounds)  # each new encoding would blur it more
    with Image.open(io.BytesIO(reading.picture.png)) as picture:
        degrees = round(math.degrees(pose.angle_rad), 6)
        turned = picture.convert("RGB").rotate(degrees, Image.Resampling.BICUBIC, expand=True, fillcolor="white")
    turned.save(file, compress_level=1)
    return OriginalPlan(file, bounds)
