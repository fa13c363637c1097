"""The floors in the folder of a run or a host: the team's map, and the true floor if the scenario names one.

The mission does not name the true floor, because all peers know the mission.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

from agents.mission import Mission
from planning.environment import Environment

TRUE_FLOOR: Final = "world.json"


def save_floors(folder: Path, mission: Mission, environment: Environment, true_floor: Environment | None) -> None:
    """Write both floors as polygons. Raises OSError."""
    environment.save(folder / mission.map_path)
    if true_floor is None:
        (folder / TRUE_FLOOR).unlink(missing_ok=True)  # a host's folder may be written again, for another scenario
    else:
        true_floor.save(folder / TRUE_FLOOR)


def load_floors(folder: Path, mission: Mission) -> tuple[Environment, Environment | None]:
    """The team's map, and the true floor or None. Raises ValueError if the map is missing, or a file is damaged."""
    true_file = folder / TRUE_FLOOR
    return Environment.load(folder / mission.map_path), Environment.load(true_file) if true_file.exists() else None
