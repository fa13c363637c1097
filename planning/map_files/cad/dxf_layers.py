"""Finds the layers of a CAD plan on which walls are drawn, by their names in the most common languages."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from planning.map_files.text_file import UnreadableMap

_WALLS: Final = re.compile(
    r"wall|partition|wand|wande|waend|mauer|muur|muren|(?<![a-z])mur|cloison|pared|paret|peret|tabique|tramezz|alvenaria"
    r"|vagg|vaeg|væg|vegg|seina|scian|(?<![a-z])(?:sten[aey]|zdi|zdivo|zid|zidovi|fal|falak)(?![a-z])|duvar|dinding"
    r"|стен|стін|τοιχ|墙|牆|壁|벽|جدار|جدران|دیوار|קיר"
)
"""Words for walls, in lower case and without accents, as many offices write them."""

_COLUMNS_AND_GLASS: Final = re.compile(
    r"(?<![a-z])(?:cols?|glaz|glas|glass|ramen)(?![a-z])|column|pillar|glazing|window|stutze|stuetze|saule|saeule"
    r"|pfeiler|fenster|verglas|poteau|colonn|fenetre|vitrage|pilar|pilastr|ventana|finestr|janela|kolom"
    r"|(?<![a-z])(?:slupy?|okn[ao])(?![a-z])|колонн|окн[ао]|柱|窗|窓|기둥"
)
"""Words for other obstacles: columns, glass and windows."""

_AXES: Final = re.compile(r"grid|axis|axes|achse|raster|(?<![a-z])(?:ejes?|tags?)(?![a-z])|оси|轴|軸")
"""Words for the grid lines on which columns are placed."""

_HOLES: Final = re.compile(
    r"stair|strs|trepp|escal|lift|elev|evtr|aufzug|shaft|schacht|void|atrium|rail|hral|gelander|лестн|楼梯|階段"
)
"""Words for stairs, shafts and other possible holes in the floor."""

_HARMLESS: Final = re.compile(
    r"furn|mobel|moebel|mobil|meubl|equip|eqpm|fixt|ceil|clng|light|elec|hatch|patt|tile|note|area|roof|мебел|家具"
)
"""Words for furniture and other items that are drawn on a floor and are not walls."""

_NO_WALLS: Final = re.compile(
    r"door|opening|(?<![a-z])tur(?:en)?(?![a-z])|tuer|offnung|(?<![a-z])port[ea]s?(?![a-z])|puerta|deur|drzwi|dvere"
    r"|двер|門|门|ドア|문|(?<![a-z])(?:head|dims?|text|iden|anno)(?![a-z])"
)
"""Words for items on a wall's layers that are not obstacles: doors, lintels and text."""


def choose_layers(path: Path, present: Sequence[str], wanted: Sequence[str]) -> list[str]:
    """Return the layers that have walls.

    Args:
        path: the drawing, for error messages.
        present: names of the layers that have lines.
        wanted: names that the user gives, in any letter case. If it is empty, the layers are found by their names.

    Raises:
        UnreadableMap: the drawing has no lines, a wanted layer has no lines, or no layer is named after walls.
    """
    if not present:
        raise UnreadableMap(f"{path}: it has no lines: draw the walls as lines or polylines in the model space")

    some = ", ".join(present[:12]) + (", ..." if len(present) > 12 else "")
    if wanted:
        names = {name.casefold() for name in wanted}
        missing = names - {name.casefold() for name in present}
        if missing:
            raise UnreadableMap(f"{path}: nothing is drawn on layer '{min(missing)}': name one of {some}")
        return [name for name in present if name.casefold() in names]
    if len(present) == 1:
        return list(present)

    plain = {name: _without_accents(name) for name in present}
    named = [
        (name, found.start())
        for name in present
        if (found := _WALLS.search(plain[name])) and not _NO_WALLS.search(plain[name])
    ]
    # A layer such as ELIGHTWALL holds lamps. Skip such names if another name has WALL at the start of a word.
    chosen = [name for name, start in named if not plain[name][:start][-1:].isalpha()] or [name for name, _ in named]

    if not chosen:
        raise UnreadableMap(
            f"{path}: no layer is named after walls: name those that have them, as in {path.name}#{present[0]}; there "
            f"are {some}"
        )
    return chosen


def columns_and_glass(present: Sequence[str]) -> list[str]:
    """The layers that are named after columns, glass or windows."""
    plain = {name: _without_accents(name) for name in present}
    return [
        name
        for name, words in plain.items()
        if _COLUMNS_AND_GLASS.search(words) and not _NO_WALLS.search(words) and not _AXES.search(words)
    ]


def is_named_after_walls(layer: str) -> bool:
    """Whether the name of a layer has a word for walls."""
    return _WALLS.search(_without_accents(layer)) is not None


def may_have_walls(layer: str) -> bool:
    """Whether a layer may have walls, because its name has no word for doors, grid lines, furniture or stairs."""
    return not any(words.search(_without_accents(layer)) for words in (_NO_WALLS, _AXES, _HARMLESS, _HOLES))


def name_layers(layers: Sequence[str]) -> str:
    """List some layers in one line: first possible holes in the floor, then the layers that may have walls."""
    ordered = sorted(layers, key=lambda name: (not _HOLES.search(_without_accents(name)), not may_have_walls(name)))
    more = f" and {len(ordered) - 12} more" if len(ordered) > 12 else ""
    noun = "layers" if len(ordered) > 1 else "layer"
    return f"{noun} {', '.join(ordered[:12])}{more}"


def _without_accents(name: str) -> str:
    """Return a name in lower case and without accents. Offices write WAENDE, WANDE and Wände."""
    letters = unicodedata.normalize("NFKD", name.casefold())
    return unicodedata.normalize("NFC", "".join(sign for sign in letters if not unicodedata.combining(sign)))
