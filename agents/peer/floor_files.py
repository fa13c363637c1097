"""The floors in the folder of a run or a host: the team's map, and the true floor and its scenery if there are any.

The mission does not name the true floor, because all peers read the mission, and they must not know the truth.
"""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec

from agents.mission import Mission
from agents.simulated.scenery import NO_SCENERY, Scenery

if TYPE_CHECKING:
    from planning.environment import Environment

TRUE_FLOOR: Final = "world.json"
SCENERY: Final = "scenery.json"


def save_floors(
    folder: Path,
    mission: Mission,
    environment: Environment,
    true_floor: Environment | None,
    scenery: Scenery = NO_SCENERY,
) -> None:
    """Write both floors as polygons, and the scenery. Raises OSError."""
    environment.save(folder / mission.map_path)
    if true_floor is None:
        (folder / TRUE_FLOOR).unlink(missing_ok=True)  # a host's folder may be written again, for another scenario
    else:
        true_floor.save(folder / TRUE_FLOOR)
    if scenery:
        (folder / SCENERY).write_bytes(msgspec.json.encode(scenery))
    else:
        (folder / SCENERY).unlink(missing_ok=True)


def load_floors(folder: Path, mission: Mission) -> tuple[Environment, Environment | None]:
    """The team's map, and the true floor or None. Raises ValueError if the map is missing, or a file is damaged."""
    from planning.environment import Environment  # imported late, because a router has no map

    true_file = folder / TRUE_FLOOR
    return Environment.load(folder / mission.map_path), Environment.load(true_file) if true_file.exists() else None


def load_scenery(folder: Path) -> Scenery:
    """Load the obstacles and bystanders, if there are any. Raises ValueError if their file is damaged."""
    file = folder / SCENERY
    try:
        return msgspec.json.decode(file.read_bytes(), type=Scenery) if file.exists() else NO_SCENERY
    except (OSError, msgspec.DecodeError) as problem:
        raise ValueError(
            f"{file}: cannot be read ({problem}); copy the folder again from where it was written"
        ) from problem
