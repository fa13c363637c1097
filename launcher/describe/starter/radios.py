"""The radios that a first scenario offers."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

import msgspec

from launcher.describe.scenario_file.radio_table import Radio

RadioName: TypeAlias = Literal["sight", "2.4ghz", "5ghz"]


@dataclass(frozen=True, eq=False)
class OfferedRadio:
    """A radio, as a scenario describes it."""

    name: RadioName
    words: str
    """The radio's name in a sentence."""
    label: str
    """The radio's entry in a list of choices: a title, a colon, and the cases that it suits."""
    lines: tuple[tuple[str, str | float, str], ...]
    """Key, value and comment of each line of ``[radio]``."""

    @property
    def table(self) -> Radio:
        """The table ``[radio]`` that the lines give."""
        return msgspec.convert({key: value for key, value, _ in self.lines}, Radio)


_THROUGH_WALLS: Final = (
    ("model", "path-loss", "distance and walls weaken the radio"),
    ("links", "radio", "a link needs packets that get through, and no line of sight"),
)

BY_SIGHT: Final = OfferedRadio(
    "sight",
    "a radio that walls block",
    "Needs a line of sight: light, millimetre waves, or any radio between walls of steel or rock",
    (("model", "sight", "walls block the radio"),),
)

RADIOS: Final[dict[RadioName, OfferedRadio]] = {
    one.name: one
    for one in (
        BY_SIGHT,
        OfferedRadio(
            "2.4ghz",
            "a radio at 2.4 GHz that passes walls",
            "Wi-Fi or mesh at 2.4 GHz: passes a few ordinary walls",
            (*_THROUGH_WALLS, ("wall_db", 7.0, "the loss in a wall: the team's first guess, and the simulation's")),
        ),
        OfferedRadio(
            "5ghz",
            "a radio at 5 GHz that passes walls",
            "Wi-Fi or mesh at 5 GHz: passes one or two walls",
            (
                *_THROUGH_WALLS,
                ("frequency_ghz", 5.2, ""),
                ("wall_db", 12.0, "the loss in a wall: the team's first guess, and the simulation's"),
            ),
        ),
    )
}


def name_radio(table: Radio) -> RadioName:
    """Return the name of the offered radio that is most similar to a scenario's radio."""
    if table.links == "sight":
        return "sight"
    return "2.4ghz" if table.frequency_ghz < 4.0 else "5ghz"
