"""Tells from the text of a model, before it is parsed, whether it would take more than about two minutes to read."""

from __future__ import annotations

import mmap
import re
from typing import Final

from planning.map_files.choices import Choices
from planning.map_files.text_file import UnreadableMap

MOST_ELEMENTS: Final = 6000
"""Greatest number of walls, columns, slabs and spaces. Each takes up to 10 ms."""

MOST_CUTS: Final = 1000
"""Greatest number of bounded planes that cut an element, as a roof cuts a wall. Each takes about 35 ms."""

_COSTLY: Final = re.compile(rb"IFC(?:(?:WALL|COLUMN|SLAB)(?:STANDARDCASE)?|SPACE|(POLYGONALBOUNDEDHALFSPACE)) *\(")


def check_effort(choices: Choices) -> None:
    """Raise UnreadableMap if a model is slow to read, unless the user has chosen ``slow=yes``."""
    if choices.word("slow", "yes") or not choices.path.stat().st_size:
        return
    with choices.path.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as text:
        found = _COSTLY.findall(text)
    cuts = sum(map(bool, found))
    for count, most, what in (
        (len(found) - cuts, MOST_ELEMENTS, "walls, columns, slabs and spaces"),
        (cuts, MOST_CUTS, "cuts through elements, as under roofs"),
    ):
        if count > most:
            raise UnreadableMap(
                f"{choices.path}: it has {count:,} {what}, and more than {most:,} take minutes to read: export fewer "
                f"storeys, or wait for {choices.spell(slow='yes')} once, and keep the result with --save"
            )
