"""Reads the YAML file of an occupancy grid: which image, how large its cells are, and what its shades mean.

Keys are accepted in any letter case, and numbers may stand in quotes. If a missing key has a usual value, that value is
used, and the map's assumptions report this.
"""

from __future__ import annotations

import math
import re
import reprlib
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

import numpy as np
import yaml
from numpy.typing import ArrayLike, NDArray

from maps.user_text import NotText, decode
from planning.arrays import Floats
from planning.environment.polygon_validation import FARTHEST_M
from planning.map_files.text_file import UnreadableMap

OCCUPIED_ABOVE: Final = 0.65
FREE_BELOW: Final = 0.196
"""The usual thresholds of occupancy. With this value of ``FREE_BELOW``, grey 205 is unexplored."""

SPECK_AREA_M2: Final = 0.01
"""Default area up to which a group of occupied or unknown cells counts as noise."""

TURNED: Final = "turned by the yaw of 'origin'"
"""The first words of the assumption about a grid with a yaw."""

GRID_SOURCE: Final = "occupancy grid"
"""The first words of the source of a floor that was read from a grid."""

_LOADER: Final = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
"""The YAML loader. The compiled loader takes a fifth of the time, but not every installation has it."""
_DEEPEST: Final = 100
"""Greatest depth of nested lists that is read."""

_MODES: Final = ("trinary", "scale", "raw")


class BadGrid(UnreadableMap):
    """A grid that cannot be read or used; the text is one sentence with file, position and remedy."""


@dataclass(frozen=True, slots=True)
class ShadeRule:
    """The rule that turns the shades of a grid's image into occupancy, as in map_server."""

    mode: str
    """``trinary``, ``scale`` or ``raw``."""
    negate: bool
    """Whether black is free, instead of white."""
    free_below: float
    occupied_above: float
    """The two thresholds, as occupancies from 0 to 1."""
    unexplored: tuple[int, ...] | None
    """Greys from 0 to 255 that the file calls unexplored; None if the file does not say."""


class GridFile:
    """The YAML file of a grid, checked.

    Args:
        path: the YAML file, or an image without a YAML file.
        given: if ``path`` is an image, the keys that a YAML file would give.

    Attributes:
        path: the file itself.
        image: the file of its image.
        yaml_name: the name by which error messages refer to the file with the keys.
        resolution_m: length of a cell's side.
        rule: what the image's shades mean.
        speck_area_m2: groups of cells up to this area are noise. Only Sightline reads this key.
        assumptions: the reader's assumptions, one line each.
    """

    def __init__(self, path: Path, given: dict[str, Any] | None = None) -> None:
        self.path = path
        self.yaml_name = "the .yaml" if given is None else "a .yaml for this image"
        self.assumptions: list[str] = []
        keys = {str(key).lower(): value for key, value in (given or read_yaml(path)).items()}
        # A key without a value is ignored, except for "unexplored", where it means that no grey is unexplored.
        self._keys = {key: value for key, value in keys.items() if value is not None or key == "unexplored"}

        self.resolution_m = self._number("resolution", "metres per cell, e.g. 0.05")
        if not 1e-4 <= self.resolution_m <= 1e3:
            raise self._refusal("resolution", "a positive number of metres per cell, 0.0001 to 1000, e.g. 0.05")
        self._corner, yaw = self._read_origin()
        self._turn = np.array([[math.cos(yaw), -math.sin(yaw)], [math.sin(yaw), math.cos(yaw)]])

        self.rule = self._read_rule()
        self._keys.setdefault("speck_area_m2", SPECK_AREA_M2)
        self.speck_area_m2 = self._number("speck_area_m2", "square metres, e.g. 0.01")
        if self.speck_area_m2 < 0:
            raise self._refusal("speck_area_m2", "0 or more square metres")
        self.image = self._find_image()

    @classmethod
    def of_image(cls, image: Path, resolution_m: float) -> GridFile:
        """The grid of an image without a YAML file. Its origin is the lower left corner."""
        usual = {"origin": [0, 0, 0], "negate": 0, "free_thresh": FREE_BELOW, "occupied_thresh": OCCUPIED_ABOVE}
        return cls(image, {"image": image.name, "resolution": resolution_m, **usual})

    def to_map(self, lattice: NDArray[np.int64] | Floats) -> Floats:
        """Map coordinates (n, 2), metres, of lattice points (n, 2)."""
        points: Floats = self._corner + (lattice * self.resolution_m) @ self._turn.T
        return points

    def to_lattice(self, point: ArrayLike) -> Floats:
        """Lattice coordinates (2,), in cells, of a point (2,) in metres."""
        cells: Floats = (np.asarray(point, dtype=float) - self._corner) @ self._turn / self.resolution_m
        return cells

    def _read_origin(self) -> tuple[Floats, float]:
        origin = self._key("origin", "the lower left corner, [x, y, yaw]")
        numbers = [_number_of(number) for number in origin] if isinstance(origin, list) else []
        if len(numbers) != 3 or not all(number is not None and math.isfinite(number) for number in numbers[:2]):
            raise self._refusal("origin", "three numbers, [x, y, yaw] in metres and radians")
        x, y, yaw = numbers
        if max(abs(x or 0.0), abs(y or 0.0)) > FARTHEST_M:
            raise self._refusal("origin", f"closer than {FARTHEST_M:.0f} m, in a local frame")
        if yaw is None or math.isinf(yaw):
            raise self._refusal("origin", "three numbers, [x, y, yaw] in metres and radians")

        if math.isnan(yaw):
            self.assumptions.append("the yaw of 'origin' is not a number: taken as 0")
            yaw = 0.0
        if abs(math.remainder(yaw, math.tau)) > 1e-4:
            self.assumptions.append(
                f"{TURNED}, {math.degrees(yaw):.4g}°; Nav2 ignores the yaw, so write 0 there for robots that use it"
            )
        return np.array([x, y], dtype=float), yaw

    def _read_rule(self) -> ShadeRule:
        mode = self._keys.get("mode", "trinary")
        if not isinstance(mode, str) or mode.lower() not in _MODES:
            raise self._refusal("mode", "one of " + ", ".join(_MODES))
        negate = _number_of(self._usual("negate", 0))
        if isinstance(self._keys.get("negate"), bool):
            negate = float(self._keys["negate"])
        if negate is None or not negate.is_integer():
            raise self._refusal("negate", "0 (white is free) or 1 (black is free)")
        if negate not in (0, 1):
            self.assumptions.append(f"'negate' is {negate:g}: taken as 1, black is free, as map_server does")

        self._usual("free_thresh", FREE_BELOW)
        self._usual("occupied_thresh", OCCUPIED_ABOVE)
        free_below = self._number("free_thresh", "from 0 to 1, e.g. 0.196")
        occupied_above = self._number("occupied_thresh", "from 0 to 1, e.g. 0.65")
        if not 0 <= free_below < occupied_above <= 1:
            raise BadGrid(
                f"{self.path}: keys 'free_thresh' {free_below} and 'occupied_thresh' {occupied_above} must lie "
                "between 0 and 1, the first below the second, e.g. 0.196 and 0.65"
            )
        return ShadeRule(mode.lower(), bool(negate), free_below, occupied_above, self._read_unexplored())

    def _read_unexplored(self) -> tuple[int, ...] | None:
        """The greys under our own key ``unexplored``, which other readers of grids skip."""
        if "unexplored" not in self._keys:
            return None
        given = self._keys["unexplored"]
        if given is None or str(given).lower() == "none":
            return ()
        greys = [_number_of(grey) for grey in (given if isinstance(given, list) else [given])]
        if not all(grey is not None and grey.is_integer() and 0 <= grey <= 255 for grey in greys):
            raise self._refusal("unexplored", "a grey from 0 to 255, a list of them, or none")
        return tuple(int(grey) for grey in greys if grey is not None)

    def _find_image(self) -> Path:
        """Find the image at the path that the YAML file states. If it is not there, look beside the YAML file."""
        named = self._key("image", "the image's file name")
        if not isinstance(named, str) or not named.strip():
            raise self._refusal("image", "the image's file name, e.g. map.pgm")
        named = named.strip()
        image = self.path.parent / named
        if image.exists():
            return image
        beside = self.path.parent / re.split(r"[\\/]", named)[-1]
        # People rename both files, and forget to update the image's name in the YAML file.
        renamed = [self.path.with_suffix(suffix) for suffix in (beside.suffix, ".pgm", ".png")]
        found = next((file for file in (beside, *renamed) if file.is_file() and file != self.path), None)
        if found is None:
            return image
        self.assumptions.append(f"there is no {named}: taken {found.name} from beside {self.path.name}")
        return found

    def _usual(self, name: str, value: float) -> Any:
        """Return the value of a key. A missing key is first set to ``value``."""
        if name not in self._keys:
            self._keys[name] = value
            self.assumptions.append(f"there is no '{name}': taken as {value:g}")
        return self._keys[name]

    def _key(self, name: str, meaning: str) -> Any:
        if name not in self._keys:
            raise BadGrid(f"{self.path}: key '{name}' is missing: add '{name}: ...', {meaning}")
        return self._keys[name]

    def _number(self, name: str, meaning: str) -> float:
        value = _number_of(self._key(name, meaning))
        if value is None or not math.isfinite(value):
            raise self._refusal(name, f"a number, {meaning}")
        return value

    def _refusal(self, name: str, wanted: str) -> BadGrid:
        return BadGrid(f"{self.path}: key '{name}' is {_shorten(self._keys[name])}: make it {wanted}")


def read_yaml(path: Path) -> dict[Any, Any]:
    """The keys of a YAML file.

    Raises:
        BadGrid: the file cannot be read, or has no keys.
    """
    try:
        text = decode(path.read_bytes()).content
        _check_depth(text)
        keys = yaml.load(text, _LOADER)
    except OSError as fault:
        raise BadGrid(f"{path}: cannot be read ({fault.strerror}): give the .yaml file of a grid") from None
    except (yaml.YAMLError, ValueError, OverflowError, RecursionError) as fault:
        where = getattr(fault, "problem_mark", None)
        place = "" if where is None else f", line {where.line + 1}"
        problem = getattr(fault, "problem", None)
        if isinstance(fault, NotText):
            raise BadGrid(f"{path}: this is not text: give the .yaml file of a grid, in UTF-8") from None
        line = "" if where is None else "".join(text.splitlines()[where.line : where.line + 1])
        if "\t" in line[: len(line) - len(line.lstrip())]:
            raise BadGrid(f"{path}{place}: it begins with a tab, and YAML needs spaces there: replace it") from None
        what = f"readable YAML{f' ({problem})' if problem else ''}"
        raise BadGrid(f"{path}{place}: this is not {what}: correct it there") from None
    if not isinstance(keys, dict):
        raise BadGrid(f"{path}: there are no keys: a grid's .yaml says 'image: map.pgm', 'resolution: 0.05', ...")
    return keys


def _check_depth(text: str) -> None:
    """Raise RecursionError for lists that are nested so deeply that the compiled loader would end the process."""
    depth = 0
    for event in yaml.parse(text, _LOADER):
        depth += isinstance(event, yaml.CollectionStartEvent) - isinstance(event, yaml.CollectionEndEvent)
        if depth > _DEEPEST:
            raise RecursionError


def _shorten(value: object) -> str:
    """A value for use in a sentence; integers of thousands of digits and deep lists are not written out."""
    brief = reprlib.Repr()
    brief.maxlevel = 2
    brief.maxstring = 60
    brief.maxother = 60
    try:
        text = brief.repr(value)
    except (ValueError, RecursionError):
        return f"a {type(value).__name__} too long to write"
    return text if len(text) <= 60 else text[:57] + "..."


def _number_of(value: object) -> float | None:
    """Return a YAML value as a number, or None. Text is accepted, because YAML may read a number as text.

    That happens with quoted numbers, and with some that have an exponent.
    """
    if isinstance(value, bool) or not isinstance(value, int | float | str):
        return None
    try:
        return float(value)
    except (ValueError, OverflowError):
        return None
