"""The table ``[radio]``: how the peers' radios reach each other."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from launcher.describe.scenario_file.learned_radio import read_learned
from launcher.describe.scenario_file.planning_table import Planning
from planning.radio.radio_map import RadioMap
from planning.radio.radio_model import RadioModel
from protocol.messages import LearnedRadio, Point

USUAL = RadioModel()

MOST_ROUTERS: Final = 20
"""Greatest number of routers. A motion message lists every robot and router, and has room for 64 names."""


Gigahertz = Annotated[float, Meta(ge=2.4, le=7.2)]
Power = Annotated[float, Meta(ge=-30, le=36)]
Sensitivity = Annotated[float, Meta(ge=-120, le=-40)]
Loss = Annotated[float, Meta(ge=0, le=100)]
Shadowing = Annotated[float, Meta(ge=0, le=20)]

LOSS_KEYS: Final = ("frequency_ghz", "power_dbm", "sensitivity_dbm", "wall_db", "floor_db", "shadowing_db")
"""The keys of the path-loss model."""


class Radio(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[radio]`` describes the radios that carry messages (docs/reference/radio.md).

    ``links``, ``learned`` and the keys in GHz, dBm and dB apply only to ``"path-loss"``.
    """

    model: Literal["ideal", "sight", "path-loss"] = USUAL.model
    """With ``"ideal"``, every peer reaches every other. With ``"sight"``, two peers reach each other while no wall is
    between them. With ``"path-loss"``, packets are lost by distance, walls and shadowing."""
    links: Literal["sight", "radio"] = USUAL.links
    """With ``"sight"``, two peers count as linked only if they have a line of sight. With ``"radio"``, they count as
    linked if enough packets get through, even through walls (docs/reference/radio.md#the-link-model)."""
    frequency_ghz: Gigahertz = USUAL.frequency_ghz
    """The carrier frequency."""
    power_dbm: Power = USUAL.power_dbm
    """The transmit power, including the gain of both antennas."""
    sensitivity_dbm: Sensitivity = USUAL.sensitivity_dbm
    """The least power at which a packet is received."""
    wall_db: Loss = USUAL.wall_db
    """The loss in each wall."""
    floor_db: Loss = USUAL.floor_db
    """The loss in each floor between two storeys. ITU-R P.1238 and COST 231 give 14 to 18 dB."""
    shadowing_db: Shadowing = USUAL.shadowing_db
    """The standard deviation of the losses that the map does not explain. The default is an assumption."""
    routers: tuple[Point, ...] = ()
    """The positions of up to 20 fixed routers (docs/reference/radio.md#routers)."""
    max_link_m: Annotated[float, Meta(ge=0.5, le=1e5)] | None = None
    """The greatest length of a link, and of a simulated range. With ``"path-loss"``, the radio's own reach limits a
    link, too."""
    learned: LearnedRadio | None = None
    """A file with the signal losses that an earlier mission has learned in this building
    (docs/reference/radio.md#the-team-learns-its-building). It needs ``links = "radio"``.

    The scenario file gives the path of that file. This field holds the file's content, a :class:`LearnedRadio`.
    """


def radio_model(table: Radio) -> RadioModel:
    """The model that the table describes."""
    learned = table.learned and RadioMap(**msgspec.structs.asdict(table.learned))
    return RadioModel(**msgspec.structs.asdict(table) | {"learned": learned})


def with_learned(raw: object, file: Path, fault: type[ValueError]) -> object:
    """Return the parsed table, with the path in ``learned`` replaced by that file's content.

    The path is relative to the scenario's ``file``.

    Raises:
        ValueError: ``learned`` or its file is not valid. The exception has the type ``fault``.
    """
    if not isinstance(raw, dict) or "learned" not in raw:
        return raw
    if not isinstance(raw["learned"], str):
        raise fault(f"{file}: radio.learned is no path; name a file that `sightline review --learned` has saved")
    if raw.get("links") != "radio":
        raise fault(f'{file}: radio.learned has no effect on links by sight; set links = "radio", or remove learned')
    frequency_ghz = raw.get("frequency_ghz", USUAL.frequency_ghz)
    if not isinstance(frequency_ghz, int | float):
        return {**raw, "learned": None}  # the invalid frequency is reported later
    learned = read_learned(file.parent / raw["learned"], frequency_ghz, fault)
    return {**raw, "learned": msgspec.to_builtins(learned)}


def find_radio_fault(radio: Radio, *, through_walls: bool, weighed: bool) -> str:
    """Say what contradicts itself in the table, and what to do; empty if nothing does.

    Args:
        radio: the table.
        through_walls: whether simulated ranges are to pass walls.
        weighed: whether the costs of links come from the path loss. The path-loss keys then apply with any model.
    """
    if radio.links == "radio" and radio.model != "path-loss":
        return (
            f"radio.links is 'radio' and radio.model is '{radio.model}', which does not say how far the radio carries; "
            'set model = "path-loss", or remove links'
        )
    for key in LOSS_KEYS:
        value = getattr(radio, key)
        if radio.model != "path-loss" and not weighed and value != getattr(USUAL, key):
            return (
                f"radio.{key} is given and radio.model is '{radio.model}'; set model = \"path-loss\", or remove {key}"
            )
    if len(radio.routers) > MOST_ROUTERS:
        return f"radio.routers has {len(radio.routers)} positions; a team can use at most {MOST_ROUTERS}, remove some"
    if radio.model == "sight" and through_walls:
        return (
            "ranging.simulated.through_walls is true and radio.model is 'sight'; simulated ranges are messages, and "
            'none would pass a wall: set model = "path-loss", or remove through_walls'
        )
    return ""


def find_links_fault(radio: Radio, planning: Planning) -> str:
    """Say which key of ``[planning]`` needs lines of sight, although links are by radio; empty if no key does."""
    for key, value in (("motion", "stages"), ("placements", "cells")):
        if radio.links == "radio" and getattr(planning, key) == value:
            return (
                f"radio.links is 'radio' and planning.{key} is '{value}', which knows only lines of sight; remove one "
                "of the two"
            )
    return ""
