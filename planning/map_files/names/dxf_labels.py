"""Reads the text of a CAD plan that may name rooms: texts and the attributes of blocks in its model space."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any, Final

from planning.map_files.floor_polygon import Label

_ROOMS: Final = re.compile(
    r"room|area|space|zone|raum|räum|raeum|ruimte|pi[eè]ce|locale?s?\b|locaux|ambient|habitaci|pomieszcz|помещ|房间|室名"
    r"|(?<![a-z])rms?(?![a-z])",
    re.IGNORECASE,
)
"""Words for rooms, in the names of layers and the tags of attributes."""
_OTHER_THINGS: Final = re.compile(
    r"dim|door|wind|glaz|furn|equip|eqpm|elec|light|grid|title|ttlb|legend|finish|bema[sß]", re.IGNORECASE
)
_NAME_TAG: Final = re.compile(
    r"name|nom|bez|nutz|descr|num|(?<![a-z])n[or](?![a-z])|^(?:room|raum)(?:n[or])?$", re.IGNORECASE
)

_MOST_TEXTS: Final = 20_000


def read_dxf_labels(drawing: Any, unit_m: float) -> tuple[list[Label], bool]:
    """Return the lines of text that may name rooms, and whether their layers or tags are named after rooms.

    Text on other layers is used only if the drawing has no text on a layer that is named after rooms.
    """
    hidden = {layer.dxf.name.casefold() for layer in drawing.layers if layer.is_off() or layer.is_frozen()}
    of_rooms: list[Label] = []
    general: list[Label] = []
    for entity in drawing.modelspace().query("TEXT MTEXT INSERT")[:_MOST_TEXTS]:
        is_block = entity.dxftype() == "INSERT"
        for text in entity.attribs if is_block else [entity]:
            layer = entity.dxf.layer if text.dxf.layer == "0" else text.dxf.layer
            tag = text.dxf.tag if is_block else ""
            if layer.casefold() in hidden or _OTHER_THINGS.search(layer) or text.dxf.invisible:
                continue
            if is_block and (text.is_invisible or not _NAME_TAG.search(tag)):
                continue
            if _ROOMS.search(f"{layer} {tag}"):
                of_rooms += _lines_of(text, unit_m)
            elif not is_block:
                general += _lines_of(text, unit_m)
    return of_rooms or general, bool(of_rooms)


def _lines_of(text: Any, unit_m: float) -> Iterator[Label]:
    from ezdxf import decode_dxf_unicode

    if text.dxftype() == "MTEXT":
        point = text.dxf.insert
        height_m = unit_m * text.dxf.char_height
    else:
        point = text.ocs().to_wcs(text.get_placement()[1])
        height_m = unit_m * text.dxf.height
    for line in decode_dxf_unicode(text.plain_text()).splitlines():
        yield Label(line, (unit_m * point.x, unit_m * point.y), height_m)
