"""Asks IfcOpenShell for the storeys of a model, and for the elements that matter for their floors."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain
from pathlib import Path
from typing import Any, Final

import ifcopenshell
import numpy as np
from ifcopenshell.util.element import get_aggregate, get_container, get_predefined_type
from ifcopenshell.util.placement import get_local_placement
from ifcopenshell.util.unit import calculate_unit_scale

from planning.arrays import Floats
from planning.environment.named_rooms import plain_name
from planning.map_files.ifc.elements import Element, Fittings, Solid, StatedStorey, Structure
from planning.map_files.ifc.mesher import Mesher
from planning.map_files.progress import Advance, between, ignore
from planning.map_files.text_file import UnreadableMap

_SOLID: Final = ("IfcWall", "IfcColumn", "IfcCurtainWall", "IfcPlate", "IfcWindow", "IfcChimney")
_LIFT: Final = re.compile(
    r"((passenger|goods|service|freight|fire|personen|lasten)\W?)?"
    r"(lift|elev(ator)?|elv|aufzugs?|fahrstuhl|ascenseur|ascensore?|elevador|hissi?|heis|winda|výtah|лифт|电梯|エレベーター?)"
    r"(\W*(shaft|schacht|car|cab|hoistway))?[\W\d]*\w?\d*|hoistway[\W\d]*",
    re.I,
)
"""Matches the name of a space that is a lift, but not a name such as "Lift lobby"."""

_DAMAGE: Final = (ifcopenshell.Error, OSError, RuntimeError, AttributeError, LookupError, TypeError, ValueError)


class Model:
    """An IFC file. Models often assign an element to the wrong storey, so that assignment is only a hint.

    Attributes:
        shapeless: the names of the spaces without a shape.
        failed: the number of elements other than spaces whose shape is faulty or missing, counted so far.

    Raises:
        UnreadableMap: the file is damaged, or of a version that is not read.
    """

    def __init__(self, path: Path) -> None:
        try:
            self._file = ifcopenshell.open(str(path))
            storeys = self._file.by_type("IfcBuildingStorey")
            self._unit_m = calculate_unit_scale(self._file) if storeys else 1.0
            stated_m = {it: self._unit_m * float(it.Elevation or 0.0) for it in storeys}
            heights_m = stated_m | {it: float(self._origin_of(it)[2]) for it in storeys if it.ObjectPlacement}
            with_doors = {_storey_of(door) for door in self._file.by_type("IfcDoor")}
        except ifcopenshell.SchemaError as error:
            version = plain_name(str(error).rpartition(":")[2]) or "not stated"
            raise UnreadableMap(
                f"{path}: its version of IFC is {version}, which is not read: export it as IFC2X3, IFC4 or IFC4X3"
            ) from None
        except _DAMAGE:
            raise UnreadableMap(f"{path}: this is no complete model in IFC: export it again") from None

        called = {it: plain_name(str(it.Name or "")).replace(",", "") or "storey" for it in storeys}
        counts = Counter(called.values())
        self._names = {it: name if counts[name] == 1 else f"{name} ({it.id()})" for it, name in called.items()}
        above_m = stated_m if any(stated_m.values()) else heights_m
        self._storeys = {
            name: StatedStorey(round(heights_m[it], 3), above_m[it], it in with_doors)
            for it, name in self._names.items()
        }

        self._mesher = Mesher(self._file)
        self._lost: list[tuple[str, Floats]] = []
        self.shapeless: list[str] = []
        self.failed = 0

    def read_structure(self, advance: Advance) -> Structure:
        """The spaces, slabs and stairs of the whole model."""
        found = Structure(self._storeys)
        for space, mesh in self._mesher.make(self._all("IfcSpace"), between(advance, 0.0, 0.4)).items():
            words = [plain_name(str(text or "")) for text in (space.LongName, space.Name)]
            name = words[1] if words[0] in words[1] else " ".join(words).strip()
            if not len(mesh):
                self.shapeless += [] if space.IsDecomposedBy else [name or "unnamed"]
            elif any(map(_LIFT.fullmatch, words)):
                found.shafts.append(mesh)
            else:
                found.spaces.append(Element(mesh, name, self._name_storey(space)))

        of_stairs: set[Any] = set()
        for meshes, whole, flight in (
            (found.stairs, "IfcStair", "IfcStairFlight"),
            (found.ramps, "IfcRamp", "IfcRampFlight"),
        ):
            groups = []
            for stairs in self._all(whole, flight):
                if stairs not in of_stairs:
                    parts = [it for it in _parts_of(stairs) if not (it.is_a("IfcRailing") or it.is_a("IfcMember"))]
                    of_stairs.update(parts)
                    parts = [it for it in parts if it.Representation]
                    is_whole = stairs.Representation and not any(it.is_a(flight) or it.is_a("IfcSlab") for it in parts)
                    groups.append([stairs] if is_whole or not parts else parts)
            made = self._mesh(self._mesher, chain(*groups), is_solid=True)
            meshes += [np.concatenate(own) for group in groups if (own := [made[it] for it in group if it in made])]

        floorings = [it for it in self._all("IfcCovering") if get_predefined_type(it) == "FLOORING"]
        slabs = _bodies_of([*(it for it in self._all("IfcSlab", "IfcRoof") if it not in of_stairs), *floorings])
        for slab, mesh in self._mesh(self._mesher, slabs, between(advance, 0.5, 1.0)).items():
            is_roof = any(
                it is not None and (it.is_a("IfcRoof") or get_predefined_type(it) == "ROOF")
                for it in (slab, get_aggregate(slab))
            )
            (found.roofs if is_roof else found.slabs).append(Element(mesh, storey=self._name_storey(slab)))
        return found

    def read_fittings(self, advance: Advance) -> Fittings:
        """The walls, doors, lifts and escalators of the whole model.

        Openings are not cut out of walls here. Cutting them later out of a horizontal section is far quicker.
        """
        uncut = Mesher(self._file, cuts_openings=False)
        hosts = self._all(*_SOLID)
        solids = _bodies_of(it for it in hosts if not _is_within_wall(it))
        made = self._mesh(uncut, solids, between(advance, 0.0, 0.6), is_solid=True)

        openings = {it: [*_openings_of(it), *_openings_of(get_aggregate(it))] for it in made}
        passages = [door for door in self._all("IfcDoor") if not door.FillsVoids]
        for host in (it for it in dict.fromkeys([*hosts, *made]) if not it.is_a("IfcColumn")):
            through = (it for it in _openings_of(host) if get_predefined_type(it) != "RECESS")
            passages += [it for it in through if _fillings_of(it) or not host.is_a("IfcPlate")]
        voids = self._mesh(uncut, chain(passages, *openings.values()), between(advance, 0.6, 0.8))

        lifts, escalators = (
            [*self._mesh(uncut, (it for it in self._all("IfcTransportElement") if _is_of(it, kind))).values()]
            for kind in ("ELEVATOR", "ESCALATOR")
        )
        proxies = uncut.make(self._all("IfcBuildingElementProxy"), between(advance, 0.8, 1.0)).items()
        return Fittings(
            solids=[Solid(mesh, [voids[void] for void in openings[it] if void in voids]) for it, mesh in made.items()],
            passages=[voids[it] for it in passages if it in voids],
            cars=lifts,
            escalators=escalators,
            unknown=[Element(mesh, _describe(it)) for it, mesh in proxies if len(mesh)],
            lost=self._lost,
        )

    def _mesh(
        self, mesher: Mesher, elements: Iterable[Any], advance: Advance = ignore, *, is_solid: bool = False
    ) -> dict[Any, Floats]:
        """Return the meshes that can be made. Failed elements are counted, and the origins of solid ones are kept."""
        made = mesher.make(elements, advance)
        for element in (it for it, mesh in made.items() if not len(mesh)):
            self.failed += 1
            if is_solid and element.ObjectPlacement:
                self._lost.append((_describe(element), self._origin_of(element)))
        return {element: mesh for element, mesh in made.items() if len(mesh)}

    def _all(self, *kinds: str) -> list[Any]:
        known = (kind for kind in kinds if kind != "IfcChimney" or self._file.schema != "IFC2X3")
        return [it for kind in known for it in self._file.by_type(kind)]

    def _origin_of(self, element: Any) -> Floats:
        return np.asarray(self._unit_m * get_local_placement(element.ObjectPlacement)[:3, 3])

    def _name_storey(self, element: Any) -> str:
        return self._names.get(_storey_of(element), "")


def _parts_of(element: Any) -> list[Any]:
    """Return all parts of an element, at any depth."""
    found = [element]
    for whole in found:
        found += [it for relation in whole.IsDecomposedBy for it in relation.RelatedObjects if it not in found]
    return [it for it in found[1:] if it.is_a("IfcElement")]


def _bodies_of(elements: Iterable[Any]) -> Iterator[Any]:
    """Yield each element, or the parts that hold its shape, such as the layers of a wall. Doors are left out."""
    for element in elements:
        forms = element.Representation.Representations if element.Representation else ()
        has_body = any(it.RepresentationIdentifier not in ("Axis", "FootPrint", "Box") for it in forms)
        parts = [] if has_body else [it for it in _parts_of(element) if it.Representation]
        yield from (it for it in parts or [element] if not it.is_a("IfcDoor"))


def _storey_of(element: Any) -> Any:
    """Return the storey that holds an element, directly or through a larger element; None if there is none."""
    seen = set()
    while element is not None and not element.is_a("IfcBuildingStorey"):
        if element.id() in seen:
            return None
        seen.add(element.id())
        element = get_aggregate(element) or get_container(element, should_get_direct=True)
    return element


def _describe(element: Any) -> str:
    name = plain_name(str(element.Name or ""))
    return f"the {element.is_a()} '{name}'" if name else f"an {element.is_a()} without a name"


def _is_of(transport: Any, kind: str) -> bool:
    return kind in (get_predefined_type(transport), getattr(transport, "OperationType", None))


def _fillings_of(opening: Any) -> list[Any]:
    return [it.RelatedBuildingElement for it in getattr(opening, "HasFillings", ())]


def _openings_of(element: Any) -> list[Any]:
    """Return an element's openings that are empty or hold a door. An opening with a window counts as wall."""
    openings = (void.RelatedOpeningElement for void in getattr(element, "HasOpenings", ()))
    return [opening for opening in openings if all(it.is_a("IfcDoor") for it in _fillings_of(opening))]


def _is_within_wall(element: Any) -> bool:
    """Return whether an element is a window in a wall whose shape has no openings cut out.

    Such a wall already covers the window. The shapes of other walls may have holes for their windows.
    """
    fills = element.FillsVoids if element.is_a("IfcWindow") else ()
    walls = [void.RelatingBuildingElement for it in fills for void in it.RelatingOpeningElement.VoidsElements]
    forms = (form for wall in walls if wall.Representation for form in wall.Representation.Representations)
    return any(it.RepresentationType in ("SweptSolid", "Clipping") and len(it.Items) == 1 for it in forms)
