"""Opens an SVG drawing as a page: its size on paper, its picture, and its lines of text."""

from __future__ import annotations

import io
import math
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final
from xml.etree import ElementTree

import numpy as np
from PIL import Image

from planning.arrays import Floats
from planning.map_files.floor_polygon import Label
from planning.map_files.pictures.svg_colours import find_unknown_colour, with_plain_colours
from planning.map_files.text_file import UnreadableMap, read_text

_PIXELS_PER_INCH: Final = 96.0
_INCH_M: Final = 0.0254
_UNITS: Final = {"": 1.0, "px": 1.0, "pt": 96 / 72, "pc": 16.0, "in": 96.0, "cm": 96 / 2.54, "mm": 96 / 25.4}
"""The length of each unit in CSS pixels."""
_NUMBER: Final = r"[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?"
_UNDRAWN: Final = frozenset({"defs", "symbol", "clipPath", "mask", "pattern", "marker"})
_FONT_SIZE: Final = 16.0
_MOST_ELONGATED: Final = 100.0


class SvgDrawing:
    """An SVG file. A drawing without a unit has 96 pixels to the inch, as browsers print it.

    Raises:
        UnreadableMap: the file is not SVG, or has no size.
    """

    def __init__(self, path: Path) -> None:
        self._path = path
        self._text = read_text(path, "save the drawing again as plain SVG").content.lstrip()
        self._text = with_plain_colours(self._text)
        if colour := find_unknown_colour(self._text):
            raise self._refusal(f"what has the colour {colour} would be missing")
        try:
            self._root = ElementTree.fromstring(self._text)
        except ElementTree.ParseError as fault:
            raise self._refusal(str(fault)) from None

        box = _numbers(self._root.get("viewBox", ""))
        sides = [_length(self._root.get(side, "")) for side in ("width", "height")]
        if len(box) != 4:
            box = [0.0, 0.0, *sides]
        if _tag(self._root) != "svg" or not 0.0 < min(box[2:]) <= max(box[2:]) < math.inf:
            raise self._refusal("it has no svg element with a viewBox, or with a width and a height")

        zoom = min((side / span for side, span in zip(sides, box[2:], strict=True) if side > 0.0), default=1.0)
        self._box = np.array(box)
        self._sides = np.array([side or zoom * span for side, span in zip(sides, box[2:], strict=True)])
        self._zoom = zoom
        if not 0.0 < self._sides.max() < _MOST_ELONGATED * self._sides.min():
            raise self._refusal("its width or its height is out of range")

    def render(self, pixels: int) -> tuple[Image.Image, float]:
        """Return the drawing in RGB on white with about ``pixels`` pixels, and a pixel's side in metres of paper."""
        import resvg_py

        width, height = np.rint(self._sides * math.sqrt(pixels / self._sides.prod())).astype(int).tolist()
        try:
            png = resvg_py.svg_to_bytes(
                self._text,
                background="white",
                width=width,
                height=height,
                dpi=_PIXELS_PER_INCH,
                resources_dir=str(self._path.absolute().parent),
            )
        except ValueError as fault:
            raise self._refusal(str(fault)) from None
        picture = Image.open(io.BytesIO(png)).convert("RGB")
        return picture, float(self._sides[0]) / picture.width * _INCH_M / _PIXELS_PER_INCH

    def labels(self, bounds: tuple[float, float, float, float]) -> list[Label]:
        """The lines of text, if the page fills these bounds: (x_min, y_min, x_max, y_max), metres, map frame."""
        left, bottom, right, top = bounds
        unit_m = self._zoom * (right - left) / self._sides[0]
        to_map = _matrix(unit_m, 0, 0, -unit_m, (left + right) / 2, (bottom + top) / 2)
        to_map = to_map @ _matrix(1, 0, 0, 1, *(-self._box[:2] - self._box[2:] / 2))
        return [label for label in _find_labels(self._root, to_map) if np.isfinite(label.position).all()]

    def _refusal(self, why: str) -> UnreadableMap:
        return UnreadableMap(f"{self._path}: this SVG cannot be read ({why}): save it again as plain SVG, or as PDF")


def _find_labels(root: ElementTree.Element, to_map: Floats) -> Iterator[Label]:
    """Each piece of text that has a position of its own. ``to_map`` (3, 3) takes the root's units to metres."""
    waiting = [(root, to_map, _FONT_SIZE, [0.0, 0.0])]
    while waiting:
        element, outer, size, at = waiting.pop()
        if _tag(element) in _UNDRAWN or _style(element, "display") == "none":
            continue
        matrix = outer @ _transform(element.get("transform", ""))
        size = _length(_style(element, "font-size")) or size
        at = [(_numbers(element.get(axis, "")) or [before])[0] for axis, before in zip("xy", at, strict=True)]
        is_text = _tag(element) in ("text", "tspan")
        apart = [child for child in element if not is_text or {"x", "y"} & set(child.keys())]
        waiting += [(child, matrix, size, at) for child in apart]
        if is_text:
            pieces = (("" if child in apart else "".join(child.itertext())) + (child.tail or "") for child in element)
            if text := " ".join(((element.text or "") + "".join(pieces)).split()):
                # The first letter is enough to find the room, whatever the text's anchor is.
                x, y, _ = (matrix @ (at[0], at[1] - size / 3, 1.0)).tolist()
                yield Label(text, (x, y), size * math.hypot(*matrix[:2, 1]))


def _transform(text: str) -> Floats:
    """The matrix (3, 3) of a ``transform`` attribute. Skewing is left out, as it hardly moves a label."""
    matrix = np.eye(3)
    for name, arguments in re.findall(r"(\w+)\s*\(([^)]*)\)", text):
        values = _numbers(arguments)
        if name == "matrix" and len(values) == 6:
            matrix = matrix @ _matrix(*values)
        elif name == "translate":
            matrix = matrix @ _matrix(1, 0, 0, 1, *[*values, 0, 0][:2])
        elif name == "scale" and values:
            matrix = matrix @ _matrix(values[0], 0, 0, values[-1], 0, 0)
        elif name == "rotate":
            degrees, x, y = [*values, 0, 0, 0][:3]
            cos, sin = math.cos(math.radians(degrees)), math.sin(math.radians(degrees))
            matrix = matrix @ _matrix(cos, sin, -sin, cos, x, y) @ _matrix(1, 0, 0, 1, -x, -y)
    return matrix


def _matrix(*values: float) -> Floats:
    """The matrix (3, 3) of SVG's six numbers."""
    return np.array([values[0::2], values[1::2], (0.0, 0.0, 1.0)], dtype=np.float64)


def _style(element: ElementTree.Element, name: str) -> str:
    found = re.search(rf"(?:^|;)\s*{name}\s*:([^;]*)", element.get("style", ""))
    return (found[1] if found else element.get(name, "")).strip()


def _length(text: str) -> float:
    """Return a length in CSS pixels; 0 if the length is relative or missing."""
    found = re.fullmatch(rf"\s*({_NUMBER})\s*([a-z]*)\s*", text)
    return float(found[1]) * _UNITS.get(found[2], 0.0) if found else 0.0


def _numbers(text: str) -> list[float]:
    return [number for number in map(float, re.findall(_NUMBER, text)) if abs(number) < 1e12]


def _tag(element: ElementTree.Element) -> str:
    return element.tag.rpartition("}")[2]
