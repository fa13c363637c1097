"""Draws the lanes that show a person's storey. Labels are short, because the viewer cuts them at a state's end."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from typing import Final

from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_style import STAIRS, UNKNOWN, style_lane
from planning.building import Building

STOREY_COLOURS: Final = (0x3D7FC4FF, 0x2F8496FF, 0x8C6DCFFF, 0xB0783CFF, 0xB5578AFF)
"""The storeys' colours, used in turn from the first storey on. They avoid the green and the red of contact."""


@cache
def abbreviate(names: tuple[str, ...]) -> dict[str, str]:
    """Return each storey's name → a unique mark: ``G`` for ``ground``, ``2`` for ``level2``, or more letters."""
    numbers = {name: name[len(name.rstrip("0123456789")) :] for name in names}
    marks = {}
    for name, number in numbers.items():
        others = [one.capitalize() for one in names if one != name]
        beginnings = (name[:length].capitalize() for length in range(1, len(name) + 1))
        letters = next((mark for mark in beginnings if not any(one.startswith(mark) for one in others)), name)
        marks[name] = number if number and [*numbers.values()].count(number) == 1 else letters
    return marks


class StoreyLanes:
    """Gives a storey the same colour and label in the true lane and in the believed one.

    Args:
        file: the recording's file, whose ``space`` has the building.
    """

    def __init__(self, file: RecordingFile) -> None:
        self._file = file
        self._styles: dict[str, tuple[dict[str, int], dict[str, str]]] = {}
        """Lane → the colour and the label of each state that it has had."""

    def true(self, lane: str, building: Building, level: str) -> None:
        """Enter the storey or the flight of this name."""
        if (flight := building.flight_of(building.layer_names.index(level))) is None:
            self.possible(lane, [level])
        else:
            marks = (self._style_of(building.storeys[end].name)[1] for end in (flight.foot, flight.head))
            self._enter(lane, level, STAIRS, "-".join(marks))

    def possible(self, lane: str, storeys: Sequence[str]) -> None:
        """Enter the possible storeys of the person, the likeliest first."""
        if len(storeys) == 1:
            self._enter(lane, storeys[0], *self._style_of(storeys[0]))
        else:
            self._guess(lane, " or ".join(storeys), storeys[0])

    def likely(self, lane: str, storey: str | None) -> None:
        """Enter the storey of a track; None if the track is lost."""
        self._guess(lane, "unknown" if storey is None else f"probably {storey}", storey or "")

    def _style_of(self, storey: str) -> tuple[int, str]:
        """Return the colour and the mark of a storey. A storey that the building lacks keeps its name as its mark."""
        building = self._file.space.building
        names = () if building is None else tuple(one.name for one in building.storeys)
        if storey not in names:
            return UNKNOWN, storey
        return STOREY_COLOURS[names.index(storey) % len(STOREY_COLOURS)], abbreviate(names)[storey]

    def _guess(self, lane: str, state: str, storey: str) -> None:
        self._enter(lane, state, UNKNOWN, f"{self._style_of(storey)[1]}?")

    def _enter(self, lane: str, state: str, colour: int, label: str) -> None:
        colours, labels = self._styles.setdefault(lane, ({}, {}))
        if state not in colours:
            colours[state] = colour
            labels[state] = label
            style_lane(self._file, lane, colours, labels)
        self._file.enter(lane, state)
