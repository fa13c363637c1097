"""Writes small models in IFC, in millimetres, whose elements are boxes. Tests skip without IfcOpenShell."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import numpy as np
import pytest

Box = tuple[float, float, float, float, float, float]
"""x, y and z of the lowest corner, and then of the highest one; metres."""

UP = [(2 + 0.3 * k, 1, 0.2 * k, 2.3 + 0.3 * k, 2, 0.2 * k + 0.2) for k in range(7)]
LANDING = (4.1, 1, 1.4, 5.1, 3.2, 1.6)
BACK = [(3.8 - 0.3 * k, 2.2, 1.6 + 0.2 * k, 4.1 - 0.3 * k, 3.2, 1.8 + 0.2 * k) for k in range(7)]
"""Stairs like a U that rise by 3 m."""


def raised(boxes: list[Box], up_m: float) -> list[Box]:
    return [(x0, y0, z0 + up_m, x1, y1, z1 + up_m) for x0, y0, z0, x1, y1, z1 in boxes]


class ModelFile:
    """Elements go into the storey that was added last."""

    def __init__(self) -> None:
        pytest.importorskip("ifcopenshell")
        from ifcopenshell.api import context, project, root, unit

        self._model = model = project.create_file("IFC4")
        self._project = root.create_entity(model, "IfcProject", name="house")
        unit.assign_unit(model)
        whole = context.add_context(model, "Model")
        self._body = context.add_context(model, "Model", "Body", "MODEL_VIEW", parent=whole)
        self._storey: Any = None

    def storey(self, name: str, z: float) -> None:
        self._storey = self.add("IfcBuildingStorey", name=name, part_of=self._project)
        self._storey.Elevation = 1000.0 * z

    def hall(self, name: str, z: float, *, has_space: bool = True) -> Any:
        """A storey of 12 m by 8 m without walls. Returns its slab."""
        self.storey(name, z)
        if has_space:
            self.add("IfcSpace", (0, 0, z, 12, 8, z + 2.8), name=f"Hall {name}")
        return self.add("IfcSlab", (0, 0, z - 0.2, 12, 8, z))

    def add(self, kind: str, *boxes: Box, name: str = "", part_of: Any = None) -> Any:
        from ifcopenshell.api import aggregate, geometry, root, spatial

        model = self._model
        element = root.create_entity(model, kind, name=name)
        solids = []
        for x0, y0, z0, x1, y1, z1 in 1000.0 * np.array(boxes).reshape(-1, 6):
            middle = model.createIfcCartesianPoint((float(x0 + x1) / 2, float(y0 + y1) / 2, float(z0)))
            profile = model.createIfcRectangleProfileDef("AREA", None, None, float(x1 - x0), float(y1 - y0))
            place = model.createIfcAxis2Placement3D(middle)
            up = model.createIfcDirection((0.0, 0.0, 1.0))
            solids.append(model.createIfcExtrudedAreaSolid(profile, place, up, float(z1 - z0)))
        if part_of or kind == "IfcSpace":
            aggregate.assign_object(model, [element], part_of or self._storey)
        elif kind != "IfcOpeningElement":
            spatial.assign_container(model, [element], self._storey)
        if solids:
            shape = model.createIfcShapeRepresentation(self._body, "Body", "SweptSolid", solids)
            element.Representation = model.createIfcProductDefinitionShape(None, None, [shape])
            geometry.edit_object_placement(model, element)
        return element

    def slope(self, kind: str, x0: float, x1: float, y0: float, y1: float, rise_m: float) -> None:
        """A wedge on the ground that rises along x."""
        model = self._model
        element = self.add(kind, (0, 0, 0, 1, 1, 1))
        corners = [model.createIfcCartesianPoint((1e3 * x, 1e3 * z)) for x, z in ((x0, 0), (x1, 0), (x1, rise_m))]
        solid = element.Representation.Representations[0].Items[0]
        solid.SweptArea = model.createIfcArbitraryClosedProfileDef(
            "AREA", None, model.createIfcPolyline([*corners, corners[0]])
        )
        origin = model.createIfcCartesianPoint((0.0, 1e3 * y1, 0.0))
        axis = model.createIfcDirection((0.0, -1.0, 0.0))
        solid.Position = model.createIfcAxis2Placement3D(origin, axis, model.createIfcDirection((1.0, 0.0, 0.0)))
        solid.Depth = 1e3 * (y1 - y0)

    def place(self, element: Any, x: float, y: float) -> None:
        from ifcopenshell.api import geometry

        geometry.edit_object_placement(self._model, element, np.array([[1, 0, 0, x], [0, 1, 0, y], *np.eye(4)[2:]]))

    def cut(self, host: Any, box: Box, filling: str = "") -> None:
        from ifcopenshell.api import feature

        feature.add_feature(self._model, opening := self.add("IfcOpeningElement", box), host)
        if filling:
            feature.add_filling(self._model, opening, self.add(filling, box))

    def write(self, file: Path) -> Path:
        self._model.write(str(file))
        return file
