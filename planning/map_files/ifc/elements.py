"""The elements that are read from a model. Their meshes are in the model's frame, in metres.

:mod:`planning.map_files.ifc.meshes` describes a mesh.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from planning.arrays import Floats


class Element(NamedTuple):
    """A mesh with its name and storey in the model. The storey is only a hint, and may be empty."""

    mesh: Floats
    name: str = ""
    storey: str = ""


class Solid(NamedTuple):
    """A wall, a column or a window: its mesh without any openings cut out, and the meshes of its openings."""

    mesh: Floats
    openings: Sequence[Floats] = ()


class StatedStorey(NamedTuple):
    """A storey as the model has it."""

    elevation_m: float
    above_ground_m: float
    """The elevation above the level that the model takes for the ground."""
    has_doors: bool


@dataclass
class Structure:
    """The elements that show at which heights a model has floors."""

    storeys: dict[str, StatedStorey]
    spaces: list[Element] = field(default_factory=list)
    shafts: list[Floats] = field(default_factory=list)
    """Spaces that are named as lifts."""
    slabs: list[Element] = field(default_factory=list)
    roofs: list[Element] = field(default_factory=list)
    stairs: list[Floats] = field(default_factory=list)
    """One mesh for each staircase, with all its flights and landings."""
    ramps: list[Floats] = field(default_factory=list)


@dataclass
class Fittings:
    """The elements that stand on the floors."""

    solids: list[Solid] = field(default_factory=list)
    passages: list[Floats] = field(default_factory=list)
    """Doors, and openings in walls that nothing else fills."""
    cars: list[Floats] = field(default_factory=list)
    """The cars of lifts. The model shows each car at one storey."""
    escalators: list[Floats] = field(default_factory=list)
    unknown: list[Element] = field(default_factory=list)
    """Elements whose kind the model does not state."""
    lost: list[tuple[str, Floats]] = field(default_factory=list)
    """The name and the origin (3,) of each wall, column or flight whose shape could not be made."""
