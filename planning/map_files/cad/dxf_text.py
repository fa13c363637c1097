"""Checks the raw text of a DXF file before it is parsed, because parsing takes half a second per megabyte."""

from __future__ import annotations

import contextlib
import re
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from maps.user_text import decode_any
from planning.map_files.cad.dxf_layers import choose_layers
from planning.map_files.text_file import UnreadableMap, check_corners, is_dxf, read_content

TOO_MANY: Final = "name fewer layers, or simplify the plan"
"""The remedy for a plan with too many walls."""

# A file is a list of pairs: a line with a code, and a line with a value. Code 0 begins an entity; code 8 is its layer.
_PAIR: Final = rb" *[1-9]\d*\r?\n.*\r?\n"
_LINE: Final = re.compile(rb"(?<=\n) *0\r?\n(?:LINE|LWPOLYLINE)\r?\n(?:(?! *8\r?\n)" + _PAIR + rb")* *8\r?\n(.*?)\r?\n")
_LAYER: Final = re.compile(rb"(?<=\n) *0\r?\nLAYER\r?\n((?:" + _PAIR + rb")+)")
_HIDDEN: Final = re.compile(rb"(?:^|\n) *(?:62\r?\n *-|70\r?\n *\d*[13579]\r?\n)")
"""Matches a hidden layer. A layer that is off has a negative colour, and a frozen layer has an odd value of its
flags."""
_NAME: Final = re.compile(rb"(?:^|\n) *2\r?\n(.*?)\r?\n")
_DRAWN: Final = re.compile(rb"\n *2\r?\nENTITIES\r?\n")


def check_text(path: Path, wanted: Sequence[str]) -> None:
    """Refuse a file that is not DXF, ends too early, or has too many walls.

    Args:
        path: the file.
        wanted: the names of the layers to count. If it is empty, the layers that are named after walls are counted.

    Raises:
        UnreadableMap: in each of these cases. A truncated file is refused because it may still look like a plan.
    """
    content = read_content(path, "save the plan as DXF again")
    if not is_dxf(content):
        raise UnreadableMap(f"{path}: this is not a DXF file: save the plan as DXF again")
    if not content[-1000:].rstrip(b"\0\x1a \t\r\n").endswith(b"EOF"):
        raise UnreadableMap(f"{path}: its end is missing: copy it again, or save the plan again")

    lines = _count_lines(content)
    chosen: list[str] = []
    with contextlib.suppress(UnreadableMap):  # there may be other layers within blocks
        chosen = choose_layers(path, sorted(lines), wanted)
    check_corners(path, sum(lines[name] for name in chosen), TOO_MANY)


def _count_lines(content: bytes) -> Counter[str]:
    """Lines and polylines on each visible layer, without those in blocks; none if the file is binary."""
    drawn = _DRAWN.search(content)
    if drawn is None:
        return Counter()
    hidden = {
        found[1]
        for body in _LAYER.findall(content, 0, drawn.start())
        if _HIDDEN.search(body)
        if (found := _NAME.search(body))
    }
    lines = Counter(_LINE.findall(content, drawn.start()))
    return Counter({decode_any(name).content: count for name, count in lines.items() if name not in hidden})
