"""The file in which what a team has learned of radio in its building is kept for the next mission (docs/radio.md)."""

from __future__ import annotations

from pathlib import Path
from typing import Final, Literal

import msgspec

from launcher.scenario_file.toml_file import read_toml
from protocol.messages import LearnedRadio

_REMEDY: Final = "save it anew with `sightline review --learned`, or remove radio.learned"


class LearnedFile(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The content of the file."""

    version: Literal[1]
    frequency_ghz: float
    """Of the radios that have measured. Walls cost otherwise at another frequency."""
    learned: LearnedRadio


def save_learned(path: Path, learned: LearnedRadio, frequency_ghz: float) -> None:
    """Write the file.

    Raises:
        OSError: it cannot be written.
    """
    values = msgspec.structs.asdict(learned)
    places = "".join(f"    [{x}, {y}, {loss_db}],\n" for x, y, loss_db in values.pop("places"))
    numbers = "".join(f"{key} = {value}\n" for key, value in values.items())
    path.write_text(
        "# What a team has learned of radio in its building. A scenario names this file as `learned` in [radio].\n"
        f"version = 1\nfrequency_ghz = {frequency_ghz}\n\n[learned]\n{numbers}"
        f"places = [  # x and y in metres, and the loss in dB\n{places}]\n",
        encoding="utf-8",
    )


def read_learned(path: Path, frequency_ghz: float, fault: type[ValueError]) -> LearnedRadio:
    """Read the file for radios of a frequency.

    Raises:
        ValueError: as ``fault``, with one sentence: it is no such file, or is about another frequency.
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
