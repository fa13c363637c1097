"""The table ``[radio]``: how the peers' radios reach each other."""

from __future__ import annotations

from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from planning.radio.radio_model import RadioModel
from protocol.messages import Point

USUAL = RadioModel()

MOST_ROUTERS: Final = 20
"""A motion names every robot and router, and has room for 64."""


class Radio(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[radio]``: what air and walls do to messages. The keys in GHz, dBm and dB are for ``path-loss``."""

    model: Literal["ideal", "sight", "path-loss"] = USUAL.model
    frequency_ghz: Annotated[float, Meta(ge=2.4, le=7.2)] = USUAL.frequency_ghz
    power_dbm: Annotated[float, Meta(ge=-30, le=36)] = USUAL.power_dbm
    sensitivity_dbm: Annotated[float, Meta(ge=-120, le=-40)] = USUAL.sensitivity_dbm
    wall_db: Annotated[float, Meta(ge=0, le=100)] = USUAL.wall_db
    shadowing_db: Annotated[float, Meta(ge=0, le=20)] = USUAL.shadowing_db
    routers: tuple[Point, ...] = ()
    """Places of routers, which are relays from the start."""
    max_link_m: Annotated[float, Meta(ge=0.5, le=1e5)] | None = None
    """Greatest length of a link, and of a range. With ``path-loss`` the radio's own reach counts, too."""


def radio_model(table: Radio) -> RadioModel:
    """The model that the table describes."""
    return RadioModel(**msgspec.structs.asdict(table))


def misheard(radio: Radio, *, through_walls: bool, weighed: bool) -> str:
    """Say what contradicts itself in the table, and what to do; empty if nothing does.

    Args:
        radio: the table.
        through_walls: whether simulated ranges are to pass walls.
        weighed: whether links cost what radio makes of them, whatever the model.
    """
    for key in ("frequency_ghz", "power_dbm", "sensitivity_dbm", "wall_db", "shadowing_db"):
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
