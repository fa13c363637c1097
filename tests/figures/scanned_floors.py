"""Three Jackals by radio on other people's floors. The pictures are no part of the project."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from tests.figures.scenarios import Point
from tests.figures.table import MissingInput
from tests.places import SHARED
from tests.yardstick.rows import IPA


class ScannedFloor(NamedTuple):
    picture: str
    """Its name in the folder maps/grids of SIGHTLINE_DATA."""
    base: Point
    person: Point

    def write_scenario(self, folder: Path) -> Path:
        """Write a scenario, and beside it a ROS map of the same name.

        Raises:
            MissingInput: the picture is not there.
        """
        picture = SHARED.resolve() / "maps" / "grids" / self.picture
        if not picture.is_file():
            raise MissingInput(f"there is no {picture}; get it from {IPA}, and name its folder in SIGHTLINE_DATA")

        grid = folder / f"{picture.stem}.yaml"
        grid.write_text(_GRID.format(picture=picture), encoding="utf-8")
        scenario = grid.with_suffix(".toml")
        text = _SCENARIO.format(grid=grid.name, base=list(self.base), person=list(self.person))
        scenario.write_text(text, encoding="utf-8")
        return scenario


FURNISHED = ScannedFloor("office_h_furnitures.png", base=(12.0, 12.0), person=(15.0, 12.0))

BARE = FURNISHED._replace(picture="office_h.png")

UNPROFILED = ScannedFloor("office_b_furnitures.png", base=(7.25, 21.15), person=(10.25, 21.15))
"""A furnished floor that is kept for measuring. Do not tune on it."""

# The walls of these pictures are grey, hence the low threshold.
_GRID = """\
image: '{picture}'
resolution: 0.05
origin: [0.0, 0.0, 0.0]
negate: 0
occupied_thresh: 0.197
free_thresh: 0.196
"""

_SCENARIO = """\
map = "{grid}"
[base]
position = {base}
[agent]
start = {person}
behaviour = "tour"
pause_s = 1.0
announces = false
speed_m_s = 1.3
radius_m = 0.17
[ranging]
tag = "helmet"
simulated.model = "building"
[robots]
count = 3
profile = "jackal"
scanner = true
[radio]
model = "path-loss"
links = "radio"
[world.radio]
wall_db = 15
"""
