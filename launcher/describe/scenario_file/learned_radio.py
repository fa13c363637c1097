"""The file in which a team saves the signal losses that it has learned in its building, for use in the next mission.

See docs/reference/radio.md.
"""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Final, Literal

import msgspec

from launcher.describe.scenario_file.toml_file import read_toml
from protocol.messages import LearnedRadio, Point

if TYPE_CHECKING:
    from planning.space import Space

_HEADING: Final = (
    "What a team has learned of radio in its building. A scenario names this file as `learned` in [radio]."
)
_REMEDY: Final = "save it anew with `sightline review --learned`, or remove radio.learned"


class LearnedFile(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The content of the file."""

    version: Literal[1]
    frequency_ghz: float
    """The frequency of the radios that measured the losses. A wall's loss differs at another frequency."""
    learned: LearnedRadio


def save_learned(path: Path, learned: LearnedRadio, frequency_ghz: float, space: Space) -> None:
    """Write the file. In a building, a comment beside each position gives the storey, and x and y on that storey.

    Raises:
        OSError: the file cannot be written.
    """
    import tomlkit  # imported late, because a router's installation lacks it

    from launcher.describe.scenario_file.toml_writing import make_rows, toml_text

    values = msgspec.structs.asdict(learned)
    rows = [(place, _name_place(place[:2], space)) for place in values.pop("places")]
    values["places"] = make_rows("x and y in metres, and the loss in dB", rows)

    document = tomlkit.document()
    document.add(tomlkit.comment(_HEADING))
    document.update(version=1, frequency_ghz=frequency_ghz, learned=values)
    path.write_text(toml_text(document), encoding="utf-8")


def _name_place(position: Point, space: Space) -> str:
    """The storey of a position, and x and y on that storey; empty on a single floor."""
    x, y = space.in_frame(position)
    level = space.name_level(position)
    return f"({x:.1f}, {y:.1f}) m, {level}" if level else ""


def read_learned(path: Path, frequency_ghz: float, fault: type[ValueError]) -> LearnedRadio:
    """Read the file, and check that its losses were measured at the given frequency.

    Raises:
        ValueError: the file is not valid, or is for another frequency. The exception has the type ``fault``.
    """
    try:
        content = msgspec.convert(read_toml(path, fault), LearnedFile)
    except msgspec.ValidationError as problem:
        raise fault(f"{path}: is not what a team has learned of its radio ({problem}); {_REMEDY}") from problem
    if content.frequency_ghz != frequency_ghz:
        raise fault(
            f"{path}: was learned at {content.frequency_ghz:g} GHz, and radio.frequency_ghz is {frequency_ghz:g}; set "
            "the same frequency, or remove radio.learned"
        )
    return content.learned
