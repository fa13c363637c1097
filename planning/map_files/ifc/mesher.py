"""Turns the elements of a model into meshes (:mod:`planning.map_files.ifc.meshes`), using IfcOpenShell."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final

import ifcopenshell.geom
import numpy as np

from planning.arrays import Floats
from planning.map_files.progress import Advance, ignore

_QUICK: Final = "hybrid-cgal-simple-opencascade"
"""The geometry kernel that is tried first. For windows and doors, it needs a tenth of the default kernel's time.
Elements on which it fails go to the default kernel. The kernel ``manifold`` is quicker still, but loses parts of walls
that a roof cuts."""


class Mesher:
    """Makes the meshes of one file, in the frame of its model.

    Args:
        file: the file that IfcOpenShell has opened.
        cuts_openings: whether openings are cut out of the elements.
    """

    def __init__(self, file: Any, *, cuts_openings: bool = True) -> None:
        self._file = file
        self._settings = ifcopenshell.geom.settings()
        self._settings.set("use-world-coords", True)
        self._settings.set("disable-opening-subtractions", not cuts_openings)

    def make(self, elements: Iterable[Any], advance: Advance = ignore) -> dict[Any, Floats]:
        """The mesh of each element; an empty one if its shape is faulty or missing."""
        elements = [*dict.fromkeys(elements)]
        made = self._make_together([it for it in elements if it.Representation], advance)
        return {it: made[it.id()] if len(made.get(it.id(), ())) else self._make_alone(it) for it in elements}

    def _make_together(self, elements: Sequence[Any], advance: Advance) -> dict[int, Floats]:
        for element in elements:
            element.Name = element.Name or ""  # some programs write * for a missing name, and the kernels fail on that
        made: dict[int, Floats] = {}
        if elements:
            shapes = ifcopenshell.geom.iterator(self._settings, self._file, include=elements, geometry_library=_QUICK)
            try:
                goes_on = shapes.initialize()
                while goes_on:
                    shape = shapes.get()
                    made[shape.id] = _triangles_of(shape)
                    advance(len(made) / len(elements))
                    goes_on = shapes.next()
            except RuntimeError:
                pass  # the others are made one by one
        return made

    def _make_alone(self, element: Any) -> Floats:
        forms = element.Representation.Representations if element.Representation else ()
        for form in sorted(forms, key=lambda it: it.RepresentationIdentifier != "Body"):
            try:
                if len(mesh := _triangles_of(ifcopenshell.geom.create_shape(self._settings, element, form))):
                    return mesh
            except RuntimeError:
                continue
        return np.empty((0, 3, 3))


def _triangles_of(shape: Any) -> Floats:
    corners = np.array(shape.geometry.verts, dtype=np.float64).reshape(-1, 3)
    return np.asarray(corners[np.array(shape.geometry.faces, dtype=np.int64).reshape(-1, 3)])
