"""A scenario with a table ``[radio]``."""

from __future__ import annotations

from pathlib import Path

from launcher.describe.scenario_file.radio_table import Radio
from launcher.describe.scenario_file.scenario import read_scenario

SCENARIO = """
map = "room3"
[base]
position = [10.0, 36.0]
[agent]
start = [14.0, 36.0]
[robots]
count = 2
"""


def read(folder: Path, tables: str) -> Radio:
    file = folder / "radios.toml"
    file.write_text(SCENARIO + tables, encoding="utf-8")
    return read_scenario(file).radio
