"""Makes the maps of a building, and its first scenario."""

from __future__ import annotations

import io
import math
import tempfile
from collections.abc import Mapping
from pathlib import Path

from PIL import Image

from launcher.describe.starter.radios import RADIOS
from launcher.describe.starter.scenario_text import write_scenario
from launcher.editor.draft import EditRefused
from launcher.editor.reading import read_draft
from launcher.editor.storeys.building_draft import BuildingDraft, StoreyDraft, name_maps
from launcher.editor.storeys.building_team import choose_team, kind_in
from launcher.editor.storeys.laying import stack_draft
from planning.environment.original_plan import OriginalPlan


def make_building_scenario(draft: BuildingDraft, name: str) -> bytes:
    """Return a new scenario for a draft's choices. The names of its maps begin with ``name``.

    Raises:
        EditRefused: storeys and stairs do not fit together, or the team has no room.
    """
    floor = stack_draft(draft)
    chosen = choose_team(draft)
    if (scenario := chosen.scenario) is None:
        raise EditRefused(chosen.team.fault)

    return write_scenario(
        name_maps(draft, name),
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
    ).encode()


def make_building_maps(draft: BuildingDraft, maps: Mapping[str, str]) -> dict[str, bytes]:
    """Return the contents of each storey's map and plan, by file name. ``maps`` has each storey's file name.

    Raises:
        EditRefused: storeys and stairs do not fit together.
    """
    floor = stack_draft(draft)
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory() as pictures:
        for storey, drawn in zip(draft.storeys, floor.drawn, strict=True):
            drawn.with_plan(_lay_plan(storey, Path(pictures) / "plan.png")).save(Path(folder) / maps[storey.name])
        return {file.name: file.read_bytes() for file in sorted(Path(folder).iterdir())}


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
