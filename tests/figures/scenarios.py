"""The scenarios of several tables. They use only keys that the baseline commit knows, too."""

from __future__ import annotations

import re
from pathlib import Path

Point = tuple[float, float]

STARTS: dict[str, tuple[Point, Point]] = {"office": ((1.5, 11.0), (4.5, 10.5))}
"""Packaged map → where the base station stands and where the person starts."""

FLOOR12 = Path(__file__).resolve().parent / "floors" / "floor12.json"
"""An office floor with a corridor around a core. It and the floors beside it were generated for Sightline."""

AS_IT_IS = FLOOR12.with_stem("floor12_as_it_is")
"""The same with boxes and a closed corridor."""

TOURS = sorted(FLOOR12.parent.with_name("tours").glob("*.toml"))
"""Two scenarios under field conditions on each of five floors, with one robot more than the longest chain needs."""


def field_conditions(
    floor: str | Path, base: Point, person: Point, *, ideal: bool = False, scanners: bool = True
) -> str:
    """Six robots and a person who tours far rooms at walking pace, and announces nothing.

    Args:
        floor: name or file of the map.
        base: where the base station stands.
        person: where the person starts.
        ideal: exact discs without scanners, and a radio that passes walls, instead of wheels, noisy poses and a radio
            that ends at walls.
        scanners: whether the robots on wheels have them. Only a comparison or the motion in stages does without.
    """
    field = "scanner = true\n" * scanners + 'body = "differential"\npose_noise_m = 0.02\n[radio]\nmodel = "sight"\n'
    return f"""\
map = '{floor}'
[base]
position = {list(base)}
[agent]
start = {list(person)}
behaviour = "tour"
announces = false
speed_m_s = 1.3
[robots]
count = 6
speed_m_s = 1.5
radius_m = 0.17
{"" if ideal else field}"""


def read_tour(file: Path) -> str:
    """The text of a scenario whose map is a file, for any folder."""
    return file.read_text(encoding="utf-8").replace('map = "', f'map = "{file.parent}/')


def on_floor12(*, scanners: bool = True) -> str:
    """Field conditions on `FLOOR12`."""
    return field_conditions(FLOOR12, (2.0, 6.0), (5.0, 6.0), scanners=scanners)


def by_radio(tour: Path, tag: str = "helmet") -> str:
    """The scenario of a tour with four robots, links by radio, and a worn tag."""
    radio = f'model = "path-loss"\nlinks = "radio"\n[ranging]\ntag = "{tag}"\nsimulated = {{ model = "building" }}'
    return re.sub(r"count = \d+", "count = 4", read_tour(tour)).replace('model = "sight"', radio) + "\n"
