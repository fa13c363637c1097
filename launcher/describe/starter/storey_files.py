"""Recognises a scenario that lists the maps of its storeys."""

from __future__ import annotations

from pathlib import Path

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.toml_file import read_toml


def has_storeys(file: Path) -> bool:
    """Whether a file is TOML with ``[storeys]``. The rest of the file is not checked."""
    try:
        return file.suffix.lower() == ".toml" and bool(read_toml(file, ScenarioFault).get("storeys"))
    except ScenarioFault:
        return False
