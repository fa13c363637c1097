"""A short scene for evaluations: the person walks round a corner, out of the base station's sight."""

from __future__ import annotations

import csv
import json
from pathlib import Path

CORNER = {"outer": [[0, 0], [10, 0], [10, 14], [7, 14], [7, 4], [0, 4]]}

SCENARIO = """
map = "corner.json"
duration_s = 8.0
base = {{ position = [1.0, 2.0] }}
robots = {{ starts = [[5.0, 2.0]], speed_m_s = 1.4 }}

[agent]
start = [8.5, 3.0]
behaviour = "script"
goals = [[8.5, 13.0]]
start_after_s = 1.0
speed_m_s = 1.0
announces = {announces}
"""


def write_corner(folder: Path, *, announces: bool) -> None:
    (folder / "corner.json").write_text(json.dumps(CORNER))
    (folder / "corner.toml").write_text(SCENARIO.format(announces=str(announces).lower()))


def read_table(name: str) -> list[dict[str, str]]:
    with Path("runs/evaluation", name).open() as stream:
        return list(csv.DictReader(stream))
