"""Converts the positions of a building between the peers' plane and the wire.

Peers keep the layers of a building side by side in one plane: x in layer k is greater by k times :data:`PITCH_M`. On
the wire, x is in the building's frame, and the layer follows the other numbers. The types of the fields say where
positions are (:class:`~protocol.messages.wire_types.InLayers`). Both conversions are exact, because peers compare
checksums of positions.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from decimal import Context, Decimal
from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, Final, TypeAlias, TypeVar, Union, get_args, get_origin, get_type_hints

import msgspec

from protocol.messages.wire_types import MOST_LAYERS, InLayers, MessageBody

PITCH_M: Final = 1009
"""Distance between two layers of the plane, as in :mod:`planning.plane`."""

FAR_LEFT_M: Final = -250.0
"""Below this x in the building's frame, a coordinate may need more digits than a float has to be restored exactly."""

_ALL_DIGITS: Final = Context(prec=400)

Body = TypeVar("Body", bound=MessageBody)

_Convert: TypeAlias = Callable[[Any, InLayers], Any]
"""Converts one list of numbers."""

_Visit: TypeAlias = Callable[[Any, _Convert], Any]
"""Converts all lists of numbers in a value that hold positions. The value is a part of a body, or any JSON."""


class NoLayer(ValueError):
    """The value that follows a position is not the number of a layer."""


class NeedsDigits(Exception):
    """A position can be restored exactly only from JSON whose numbers were read as decimals."""


def in_layers(body: Body, middle_x_m: float, *, exact: bool = False) -> Body:
    """Return a body with its positions as they are on the wire, such as (x, y, layer). It no longer fits its types.

    Args:
        body: a body whose positions are in the peers' plane.
        middle_x_m: the middle of the building along x, in its own frame.
        exact: whether an x that takes more digits than a float has becomes a ``Decimal``.
    """

    def convert(numbers: Sequence[float], marks: InLayers) -> tuple[Any, ...]:
        converted: list[Any] = [*numbers]
        for group in marks.groups:
            layers = (numbers[group[0]] - middle_x_m) / PITCH_M + 0.5
            layer = min(int(layers), MOST_LAYERS - 1) if 1.0 <= layers < math.inf else 0
            converted.append(layer)
            for index in group if layer else ():
                converted[index] = _in_frame(numbers[index], layer * PITCH_M, exact=exact)
        return tuple(converted)

    visit = _visit_of(type(body))
    return body if visit is None else visit(body, convert)


def _in_frame(plane_m: float, shift_m: int, *, exact: bool) -> float | Decimal:
    x = plane_m - shift_m
    if exact and x < FAR_LEFT_M:
        return _ALL_DIGITS.subtract(Decimal(repr(plane_m)), shift_m)
    short = round(x, 6)  # 1017.3 - 1009 is 8.299999999999955
    return short if short + shift_m == plane_m else x


def to_plane(content: Any, kind: type[MessageBody], names: Sequence[str] | None = None) -> int:
    """Move the positions in a body's untrusted JSON into the plane, in place. Return how many named their layer.

    Args:
        content: the decoded JSON of the body.
        kind: the body's class.
        names: the names of the building's layers, which may stand for their numbers. It is empty on a single floor,
            and None if the layers are unknown.

    Raises:
        NoLayer: a position is followed by something else than its layer.
        NeedsDigits: the JSON has to be read again, with decimals for floats.
    """
    found = 0

    def convert(numbers: Any, marks: InLayers) -> Any:
        nonlocal found
        if type(numbers) is not list or len(numbers) != marks.length + len(marks.groups):
            return numbers
        found += 1
        for group in reversed(marks.groups):
            layer = _number_of(numbers.pop(), names)
            for index in group if layer else ():
                numbers[index] = _in_plane(numbers[index], layer * PITCH_M)
        return numbers

    if (visit := _visit_of(kind)) is not None:
        visit(content, convert)
    return found


def _number_of(layer: Any, names: Sequence[str] | None) -> int:
    if type(layer) is int and 0 <= layer < (MOST_LAYERS if names is None else max(len(names), 1)):
        return layer
    problem = f"the layer of a position is {layer!r:.50}"
    if names is None:
        raise NoLayer(f"{problem}, not a whole number from 0 to {MOST_LAYERS - 1}")
    if not names:
        raise NoLayer(f"{problem}, but this map has no storeys: give x and y alone")
    if layer not in names:
        raise NoLayer(f"{problem}, which this building lacks: give one of {', '.join(map(repr, names)):.300}")
    return names.index(layer)


def _in_plane(x: Any, shift_m: int) -> Any:
    if type(x) is Decimal:
        return float(_ALL_DIGITS.add(x, shift_m)) if float(x) < FAR_LEFT_M else float(x) + shift_m
    if type(x) is float and x < FAR_LEFT_M:
        raise NeedsDigits
    return x + shift_m if type(x) in (float, int) else x


def marks_of(hint: Any) -> InLayers | None:
    """Return the marks that say where a type's list of numbers has positions; None if the type is no such list."""
    extras = get_args(hint)[1:] if get_origin(hint) is Annotated else ()
    return next((one for one in extras if isinstance(one, InLayers)), None)


@cache
def _visit_of(hint: Any) -> _Visit | None:
    """Return the function that converts the positions in values of a type; None if those hold no position."""
    origin = get_origin(hint)
    parts = get_args(hint)
    if (marks := marks_of(hint)) is not None:
        return lambda value, convert: None if value is None else convert(value, marks)
    if isinstance(hint, type) and issubclass(hint, msgspec.Struct):
        return _visit_fields(hint)
    if origin is Annotated or (origin in (Union, UnionType) and parts[1:] in ((NoneType,), (msgspec.UnsetType,))):
        return _visit_of(parts[0])
    if origin is tuple:
        return _visit_each(parts[0]) if parts[-1] is ... else _visit_parts(parts)
    if origin is not None and any(map(_visit_of, parts)):
        raise TypeError(f"positions within {hint} cannot be given their layers; use tuples and structs")
    return None


def _visit_fields(struct: type[msgspec.Struct]) -> _Visit | None:
    hints = get_type_hints(struct, include_extras=True)
    visits = [(name, visit) for name in struct.__struct_fields__ if (visit := _visit_of(hints[name]))]

    def visit_fields(value: Any, convert: _Convert) -> Any:
        if isinstance(value, msgspec.Struct):
            changed = {name: visit(field, convert) for name, visit in visits if (field := getattr(value, name))}
            return msgspec.structs.replace(value, **changed)
        if type(value) is dict:
            value.update({name: visit(field, convert) for name, visit in visits if (field := value.get(name))})
        return value

    return visit_fields if visits else None


def _visit_each(hint: Any) -> _Visit | None:
    if (visit := _visit_of(hint)) is None:
        return None
    return lambda value, convert: (
        tuple([visit(one, convert) for one in value]) if isinstance(value, list | tuple) else value
    )


def _visit_parts(hints: Sequence[Any]) -> _Visit | None:
    visits = [_visit_of(hint) for hint in hints]

    def visit_parts(value: Any, convert: _Convert) -> Any:
        if not isinstance(value, list | tuple) or len(value) != len(visits):
            return value
        return tuple(one if visit is None else visit(one, convert) for visit, one in zip(visits, value, strict=True))

    return visit_parts if any(visits) else None
