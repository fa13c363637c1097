"""The message on what the team has learned about radio in its building (docs/reference/radio.md)."""

from __future__ import annotations

from typing import Annotated, TypeAlias

import msgspec

from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import Coordinate, Count, Extent, InLayers, MessageBody

Decibels: TypeAlias = Annotated[float, msgspec.Meta(ge=-100.0, le=100.0)]
"""A loss in dB. Below 0 it is a gain."""

Loss: TypeAlias = Annotated[float, msgspec.Meta(ge=0.0, le=100.0)]
"""A loss or a standard deviation, in dB."""

LossyPlace: TypeAlias = Annotated[tuple[Coordinate, Coordinate, Decibels], InLayers(3)]
"""x and y of the centre of a square of 1.5 m, and the loss of a link that crosses it."""

Strip: TypeAlias = Annotated[tuple[Coordinate, Coordinate, Coordinate], InLayers(3, ((0, 1),))]
"""x of the left and the right end of a strip of floor, and y of its middle, in metres."""


class LearnedRadio(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The learned signal losses that add to the loss by distance: a constant, and a loss per wall and grid cell."""

    offset_db: Decibels
    """The loss that all links have in common."""
    offset_doubt_db: Loss
    """The standard deviation of ``offset_db``."""
    wall_db: Loss
    """The attenuation of a wall."""
    wall_doubt_db: Loss
    """The standard deviation of ``wall_db``."""
    correlation: Annotated[float, msgspec.Meta(ge=-1.0, le=1.0)]
    """The correlation between the errors of ``offset_db`` and ``wall_db``."""
    spread_db: Loss
    """The standard deviation of a link's loss around the value that the offset and the walls predict."""
    places: Annotated[tuple[LossyPlace, ...], msgspec.Meta(max_length=128)]
    """The squares of the floor in which the loss differs from what offset and walls explain."""
    readings: Annotated[int, msgspec.Meta(ge=0, le=2**40)]
    """The number of measured links from which the model was learned. A later message has at least as many."""
    floor_db: Loss = 16.0
    """The loss of a floor between two storeys."""
    floor_doubt_db: Loss = 4.8
    """The standard deviation of ``floor_db``."""


class CoverageReport(MessageBody, frozen=True, kw_only=True, tag="coverage"):
    """The path-loss model that the team has learned, and the area in which a person would have radio contact."""

    traffic = Traffic(
        Urgency.REPORTS,
        Audience.VOTERS,
        "the leader; any peer that has a later model",
        "every 2 s, if links are by radio",
        is_periodic=True,
    )

    epoch: Count
    """The number of the publishing leader's term; 0 if another peer sends a model that the leader lacks."""
    learned: LearnedRadio
    """The path-loss model that the team has learned from measured signals, and plans with."""
    pitch_m: Extent = 0.0
    """The width along y of each of the rectangular strips that make up the area ``covered``."""
    covered: Annotated[tuple[Strip, ...], msgspec.Meta(max_length=1024)] = ()
    """The area in which a person would have radio contact with the planned signal margin, if the robots stay where they
    are. It is given as strips along x, which may overlap walls."""
