"""Reads the choices that a user writes after the name of a map file, as in ``mall.geojson#F1,part=largest``.

If a reader doubts its result, it raises an error that tells the user which choice to write.
"""

from __future__ import annotations

import math
import re
from pathlib import Path
from typing import Final

from planning.arrays import Floats
from planning.map_files.text_file import UnreadableMap

LEAST_SHARE: Final = 1 / 3
"""Least share of the drawn floor that is accepted. For a smaller part, the user must write ``part=largest``."""


class Choices:
    """The text behind ``#``: entries ``key=value``, and a name of a level or of layers, with commas between them.

    Args:
        path: the map file.
        text: the text after ``#``, or None.
        keys: the keys that this kind of file accepts. The key ``part`` is always accepted.

    Attributes:
        path: the map file.
        name: the entries that are not of the form ``key=value`` with a known key; None if there are no such entries.
        accepts_part: whether the user takes the largest part of the floor, however small it is.

    Raises:
        UnreadableMap: ``part`` has an unknown value, or ``unit`` is given for a file that takes none.
    """

    def __init__(self, path: Path, text: str | None, *keys: str) -> None:
        self.path = path
        self._values: dict[str, str] = {}
        names = []
        # A comma before a digit is a decimal sign, if it stands in a value.
        for entry in re.sub(r"(=\s*\d+),(?=\d)", r"\1.", text).split(",") if text else ():
            key, is_pair, value = entry.partition("=")
            if is_pair and key.strip().lower() in (*keys, "part"):
                self._values[key.strip().lower()] = value.strip()
            elif is_pair and key.strip().lower() == "unit":
                raise UnreadableMap(
                    f"{path}: only DXF plans take unit=: leave it out, and save polygons in metres or with their "
                    "reference system"
                )
            else:
                names.append(entry)
        self.name = ",".join(names) or None
        self.accepts_part = self.word("part", "largest") is not None

    def has(self, key: str) -> bool:
        """Whether a key is given."""
        return key in self._values

    def word(self, key: str, *words: str) -> str | None:
        """The value of a key, which is one of some words; None if the key is not given.

        Raises:
            UnreadableMap: the value is another word.
        """
        value = self._values.get(key)
        if value is not None and value.lower() not in words:
            raise UnreadableMap(f"{self.path}: there is no {key}={value} here: choose one of {', '.join(words)}")
        return None if value is None else value.lower()

    def number(self, key: str, meaning: str) -> float | None:
        """The value of a key, which is a positive number; None if the key is not given. ``1:100`` is 100.

        Raises:
            UnreadableMap: the value is not such a number. The message includes ``meaning``.
        """
        if key not in self._values:
            return None
        try:
            value = float(self._values[key].removeprefix("1:"))
        except ValueError:
            value = math.nan
        if not 0.0 < value < math.inf:
            raise UnreadableMap(f"{self.path}: {key}={self._values[key]} is not a positive number: give {meaning}")
        return value

    def spell(self, **more: object) -> str:
        """The name of the file with these choices and some more, as a user would type it."""
        pairs = [f"{key}={value}" for key, value in (self._values | more).items()]
        return f"{self.path.name}#{','.join([self.name, *pairs] if self.name else pairs)}"

    def question_part(self, part_m2: float, drawn_m2: float, containing: Floats | None, remedy: str) -> None:
        """Raise UnreadableMap if a floor is far smaller than its drawing, unless the user has chosen this part.

        Args:
            part_m2: area of the floor.
            drawn_m2: area of all floor that is drawn.
            containing: (2,) metres: the point by which the part was chosen, or None.
            remedy: advice on how to join the parts.
        """
        if containing is None and not self.accepts_part and part_m2 < LEAST_SHARE * drawn_m2:
            raise UnreadableMap(
                f"{self.path}: the largest connected floor has only {part_m2:,.0f} m² of the {drawn_m2:,.0f} m² that "
                f"are drawn: {remedy}, or take that part with {self.spell(part='largest')}"
            )
