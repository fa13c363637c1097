"""Asks IfcOpenShell for the storeys of a model, and for the meshes of the elements that matter for their floors."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

import ifcopenshell
import ifcopenshell.geom
import numpy as np
from ifcopenshell.util.element import get_aggregate, get_container, get_predefined_type
from ifcopenshell.util.placement import get_local_placement
from ifcopenshell.util.unit import calculate_unit_scale

from planning.arrays import Floats
from planning.environment.named_rooms import plain_name
from planning.map_files.text_file import UnreadableMap

_SOLID: Final = ("IfcWall", "IfcColumn", "IfcCurtainWall", "IfcPlate", "IfcWindow")
_LIFT: Final = re.compile(
    r"(passenger |goods |service )?(lift|elevator|aufzug|ascenseur)( ?(shaft|schacht|car))?[\W\d]*\w?", re.I
)
"""The name of a space that is a lift, unlike "Lift lobby"."""


@dataclass
class Elements:
    """Meshes (:mod:`planning.map_files.ifc.meshes`) in the frame of the model."""

    spaces: list[tuple[str, str, Floats]] = field(default_factory=list)
    """Each with the name of its storey and its own."""
    slabs: list[Floats] = field(default_factory=list)
    solids: list[Floats] = field(default_factory=list)
    passages: list[Floats] = field(default_factory=list)
    """Doors, and openings in walls that nothing else fills."""
    stairs: list[Floats] = field(default_factory=list)
    """Each with all its flights and landings."""
    shafts: list[Floats] = field(default_factory=list)
    """Spaces that are named as lifts."""
    cars: list[Floats] = field(default_factory=list)
    """Of lifts, each at some storey."""
    failed: int = 0
    """Number of elements whose shape could not be made."""


class Model:
    """A file in IFC.

    Attributes:
        elevations_m: of the storeys that have spaces, or slabs if no storey has spaces; by name, in the model's frame.
        stated_m: the same above what the model takes for the ground.
        empty: the names of the other storeys.

    Raises:
        UnreadableMap: the file is damaged, or has no storey with floor.
    """

    def __init__(self, path: Path) -> None:
        try:
            self._file = ifcopenshell.open(str(path))
            storeys = self._file.by_type("IfcBuildingStorey")
            unit_m = calculate_unit_scale(self._file) if storeys else 1.0
            stated_m = {it.id(): unit_m * float(it.Elevation or 0.0) for it in storeys}
            self._heights_m = stated_m | {
                it.id(): unit_m * float(get_local_placement(it.ObjectPlacement)[2, 3])
                for it in storeys
                if it.ObjectPlacement
            }
            floors = self._shaped("IfcSpace") or self._shaped("IfcSlab")
            with_floor = {_storey_of(it) for it in floors}
        except (ifcopenshell.Error, OSError, RuntimeError, AttributeError, LookupError, TypeError, ValueError):
            raise UnreadableMap(f"{path}: this is no complete model in IFC: export it again") from None
        called = {it.id(): plain_name(str(it.Name or "")).replace(",", "") or "storey" for it in storeys}
        counts = Counter(called.values())
        names = {id_: name if counts[name] == 1 else f"{name} ({id_})" for id_, name in called.items()}
        self._names = {id_: name for id_, name in names.items() if id_ in with_floor}
        self.elevations_m = {name: round(self._heights_m[id_], 3) for id_, name in self._names.items()}
        self.stated_m = {
            name: stated_m[id_] if any(stated_m.values()) else self._heights_m[id_] for id_, name in self._names.items()
        }
        self.empty = [name for id_, name in names.items() if id_ not in with_floor]
        if not self._names:
            raise UnreadableMap(
                f"{path}: no storey of it has spaces or slabs: export the architectural model with rooms"
            )
        self._settings = ifcopenshell.geom.settings()
        self._settings.set("use-world-coords", True)

    def read(self, storeys: Sequence[str]) -> Elements:
        """The elements of some storeys and of the storey below each, from which walls and stairs rise."""
        wanted: set[int | None] = {None}
        for id_ in (id_ for id_, name in self._names.items() if name in storeys):
            lower = [other for other, height_m in self._heights_m.items() if height_m < self._heights_m[id_]]
            wanted |= {id_, max(lower, key=self._heights_m.__getitem__, default=None)}
        found = Elements()

        def meshes(elements: Iterable[Any], *, anywhere: bool = False) -> list[Floats]:
            made = [self._mesh(it) for it in elements if it.Representation and (anywhere or _storey_of(it) in wanted)]
            found.failed += sum(not len(mesh) for mesh in made)
            return [mesh for mesh in made if len(mesh)]

        for space in self._shaped("IfcSpace"):
            words = [plain_name(str(text or "")) for text in (space.LongName, space.Name)]
            if any(map(_LIFT.fullmatch, words)):
                found.shafts += meshes([space], anywhere=True)
            elif (storey := self._names.get(_storey_of(space) or 0, "")) in storeys:
                name = words[1] if words[0] in words[1] else " ".join(words).strip()
                found.spaces += [(storey, name, it) for it in meshes([space])]
        found.slabs = meshes(it for it in self._shaped("IfcSlab") if not _is_of_stairs(it))
        found.solids = meshes(it for kind in _SOLID for it in self._shaped(kind))
        found.passages = meshes(door for door in self._shaped("IfcDoor") if not door.FillsVoids)
        for void in self._file.by_type("IfcRelVoidsElement"):
            wall, opening = void.RelatingBuildingElement, void.RelatedOpeningElement
            fillings = [it.RelatedBuildingElement for it in getattr(opening, "HasFillings", ())]
            is_open = get_predefined_type(opening) != "RECESS" and all(it.is_a("IfcDoor") for it in fillings)
            if wall.is_a("IfcWall") and is_open and _storey_of(wall) in wanted:
                found.passages += meshes([opening], anywhere=True)
        flights = [it for it in self._shaped("IfcStairFlight") if not _is_of_stairs(it)]
        for stairs in (*self._file.by_type("IfcStair"), *flights):
            parts = [it for relation in stairs.IsDecomposedBy for it in relation.RelatedObjects]
            if made := meshes([it for it in parts if it.is_a("IfcStairFlight") or it.is_a("IfcSlab")] or [stairs]):
                found.stairs.append(np.concatenate(made))
        found.cars = meshes(filter(_is_lift, self._shaped("IfcTransportElement")), anywhere=True)
        return found

    def _shaped(self, kind: str) -> list[Any]:
        return [it for it in self._file.by_type(kind) if it.Representation]

    def _mesh(self, element: Any) -> Floats:
        """The triangles of an element; none if its shape is faulty."""
        try:
            shape = ifcopenshell.geom.create_shape(self._settings, element)
        except RuntimeError:
            return np.empty((0, 3, 3))
        corners = np.array(shape.geometry.verts, dtype=np.float64).reshape(-1, 3)
        return np.asarray(corners[np.array(shape.geometry.faces, dtype=np.int64).reshape(-1, 3)])


def _storey_of(element: Any) -> int | None:
    """The id of the storey that holds an element, or what it is a part of; None if there is none."""
    seen = set()
    while element is not None and not element.is_a("IfcBuildingStorey"):
        if element.id() in seen:
            return None
        seen.add(element.id())
        element = get_aggregate(element) or get_container(element, should_get_direct=True)
    return None if element is None else int(element.id())


def _is_of_stairs(element: Any) -> bool:
    whole = get_aggregate(element)
    return whole is not None and bool(whole.is_a("IfcStair"))


def _is_lift(element: Any) -> bool:
    return "ELEVATOR" in (get_predefined_type(element), getattr(element, "OperationType", None))
