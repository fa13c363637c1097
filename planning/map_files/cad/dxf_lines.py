"""Finds the lines, curves and filled shapes that a CAD drawing shows, by layer.

A *block* is a group of entities, and a *reference* inserts a block into the drawing. Blocks follow the rules of CAD
programs. An entity on layer 0 takes the layer of the innermost enclosing reference that is not on layer 0. A reference
on a frozen layer hides its whole block. A layer that is only switched off hides just the entities on that layer.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Final

import numpy as np
import shapely

from planning.arrays import Floats

_SHAPES: Final = frozenset(
    "3DFACE ARC CIRCLE ELLIPSE HATCH HELIX LINE LWPOLYLINE POLYLINE SOLID SPLINE TRACE".split()  # noqa: SIM905
)
"""The kinds of entities that are drawn as lines or shapes."""
_REMARKS: Final = frozenset(
    "ATTDEF ARC_DIMENSION DIMENSION LARGE_RADIAL_DIMENSION LEADER MTEXT MULTILEADER POINT RAY TEXT TOLERANCE VIEWPORT "  # noqa: SIM905
    "WIPEOUT XLINE".split()
)
"""Some kinds of entities that only annotate the drawing."""


_FARTHEST: Final = 1e13
"""Greatest coordinate: 10 million kilometres in millimetres."""


class BadCoordinate(ValueError):
    """A line has an invalid coordinate. The text says on which layer."""


class DrawnLines:
    """The visible lines of a drawing, by layer. Corners are computed only for the layers that are asked for.

    Most of a plan is furniture, and placing each piece of it would take most of the time.

    Args:
        drawing: a document of ezdxf.
        open_reference: takes the path of an external reference, and returns its document, or None if the file is
            missing. It must return the same document each time.

    Attributes:
        missing: paths of the external references that are shown and could not be opened.
        unread: (layer, kind) of the entities that have no lines to read, such as solids and images.
        hidden: the layers that have shapes, and are off or frozen.
    """

    def __init__(self, drawing: Any, open_reference: Callable[[str], Any] = lambda _: None) -> None:
        self.missing: set[str] = set()
        self.unread: set[tuple[str, str]] = set()
        self.hidden: set[str] = set()
        self._open_reference = open_reference
        self._off = {_spell(it.dxf.name).casefold() for it in drawing.layers if it.is_off() or it.is_frozen()}
        self._frozen = {_spell(it.dxf.name).casefold() for it in drawing.layers if it.is_frozen()}
        self._blocks: dict[tuple[Any, str], dict[str, list[Any]]] = {}
        self._entities = self._sort(drawing.modelspace(), "0")

    @property
    def layers(self) -> list[str]:
        """The names of the layers that have visible lines, sorted."""
        return sorted(self._entities)

    def on(self, layer: str, distance: float) -> Iterator[Floats]:
        """Yield the corners (n, 2) of each line on a layer, in drawing units.

        Curves are approximated within ``distance``.

        Raises:
            BadCoordinate: a coordinate is not a number, or is huge.
        """
        for kind, corners in _place(self._entities[layer], distance):
            if not (np.abs(corners) < _FARTHEST).all():  # NaN fails this test too
                raise BadCoordinate(f"a {kind} on layer {layer} has an invalid coordinate")
            yield corners

    def _sort(self, block: Any, outer_layer: str) -> dict[str, list[Any]]:
        """Return the visible entities of a block by layer. A reference is listed as (reference, origin, entities)."""
        key = block.block_record, outer_layer
        if key in self._blocks:
            return self._blocks[key]

        self._blocks[key] = {}  # ends the recursion if a block contains itself
        found: dict[str, list[Any]] = {}
        for entity in block:
            kind = entity.dxftype()
            if kind in _REMARKS:
                continue
            if not entity.dxf.is_supported("layer"):  # an object of another program, such as AEC_WALL
                self.unread.add((_spell(entity.graphic_properties().get("layer", outer_layer)), kind))
                continue
            if _is_hidden(entity):
                continue

            layer = outer_layer if entity.dxf.layer == "0" else _spell(entity.dxf.layer)
            if layer.casefold() in (self._frozen if kind == "INSERT" else self._off):
                self.hidden.add(layer)
            elif kind == "INSERT":
                origin, inner = self._follow(entity, layer)
                for name, entities in inner.items():
                    found.setdefault(name, []).append((entity, origin, entities))
            elif shapes := _shapes_of(entity):
                found.setdefault(layer, []).extend(shapes)
            else:
                self.unread.add((layer, kind))

        self._blocks[key] = found
        return found

    def _follow(self, reference: Any, layer: str) -> tuple[tuple[float, float], dict[str, list[Any]]]:
        """Return the origin and the entities of a reference's block. The origin is (0, 0) except for external files."""
        block = reference.block()
        if block is None:
            return (0.0, 0.0), {}
        if not (block.block.is_xref or block.block.is_xref_overlay) or len(block):
            return (0.0, 0.0), self._sort(block, layer)

        path = block.block.dxf.get("xref_path") or block.name
        other = self._open_reference(path)
        if other is None:
            self.missing.add(path)
            return (0.0, 0.0), {}

        x, y, *_ = other.header.get("$INSBASE", (0.0, 0.0))
        # The outer drawing lists the layers of an external file as "block|layer", and may hide those layers.
        off = {_spell(it.dxf.name).casefold() for it in other.layers if it.is_off() or it.is_frozen()}
        shown = {
            name: entities
            for name, entities in self._sort(other.modelspace(), layer).items()
            if name.casefold() not in off and f"{block.name}|{name}".casefold() not in self._off
        }
        return (x, y), shown


def _shapes_of(entity: Any) -> list[Any]:
    """Return the entity itself if it is a line or a shape, or else the lines and shapes that it consists of."""
    from ezdxf.disassemble import recursive_decompose

    kind = entity.dxftype()
    if kind == "POLYLINE" and (entity.is_polygon_mesh or entity.is_poly_face_mesh):
        return []
    return [entity] if kind in _SHAPES else [it for it in recursive_decompose([entity]) if it.dxftype() in _SHAPES]


def _place(entities: list[Any], distance: float) -> Iterator[tuple[str, Floats]]:
    """Kind and corners (n, 2) of each line of some entities and references, in the frame of the block they lie in."""
    for entity in entities:
        if not isinstance(entity, tuple):
            yield from ((entity.dxftype(), corners) for corners in _outline(entity, distance) if len(corners) > 1)
            continue
        reference, origin, inner = entity
        for copy in reference.multi_insert() if reference.mcount > 1 else (reference,):
            matrix = np.array(list(copy.matrix44().rows()))
            scale = float(np.abs(matrix[:2, :2]).max()) or 1.0
            for kind, corners in _place(inner, distance / scale):
                yield kind, (corners - origin) @ matrix[:2, :2] + matrix[3, :2]


def _outline(part: Any, distance: float) -> list[Floats]:
    """Corners (n, 2) of the line, or of each border, that an entity is drawn as."""
    from ezdxf.path import from_hatch, make_path

    kind = part.dxftype()
    if kind == "LINE":  # by far the most frequent kind
        return [np.array([(p.x, p.y) for p in (part.dxf.start, part.dxf.end)], dtype=np.float64)]
    try:
        paths = list(from_hatch(part)) if kind == "HATCH" else [make_path(part)]
    except (TypeError, ValueError):  # a curve without enough points
        return []
    lines = [_flatten(path, distance) for path in paths]
    width = _width(part) if kind in {"LWPOLYLINE", "POLYLINE"} else 0.0
    if width == 0.0:
        return lines
    shape = shapely.LineString(lines[0]).buffer(width / 2, cap_style="flat", join_style="mitre")
    return [np.array(ring.coords) for it in shapely.get_parts(shape) for ring in (it.exterior, *it.interiors)]


def _flatten(path: Any, distance: float) -> Floats:
    """Return the corners (n, 2) of a polyline that stays within ``distance`` of a path.

    The polyline is simplified, because ezdxf gives even a tiny spline 64 sides.
    """
    corners = np.array([(p.x, p.y) for p in path.flattening(distance)], dtype=np.float64)
    if not path.has_curves or len(corners) < 3 or not (np.abs(corners) < _FARTHEST).all():
        return corners
    return shapely.get_coordinates(shapely.simplify(shapely.LineString(corners), distance / 2, preserve_topology=False))


def _width(polyline: Any) -> float:
    """Return the greatest width with which a polyline is drawn. Many walls are wide lines."""
    if not polyline.has_width:
        return 0.0
    if polyline.dxftype() == "LWPOLYLINE":
        return float(polyline.dxf.const_width or max(max(start, end) for _, _, start, end, _ in polyline))
    widths = [polyline.dxf.default_start_width, polyline.dxf.default_end_width]
    widths += [width for vertex in polyline.vertices for width in (vertex.dxf.start_width, vertex.dxf.end_width)]
    return float(max(widths))


def _is_hidden(entity: Any) -> bool:
    """Return whether an entity is marked invisible. A block with several variants of a door hides all but one."""
    return bool(entity.dxf.get("invisible", 0))


def _spell(layer: str) -> str:
    """Decode the name of a layer. Old drawings store letters beyond their code page as numbers."""
    from ezdxf import decode_dxf_unicode

    return str(decode_dxf_unicode(layer) if "\\U+" in layer else layer)
