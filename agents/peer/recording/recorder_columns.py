"""Converts the values of several rows into rerun's columns, which costs a fifth of logging single values."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable, Sequence
from typing import Any, TypeAlias

import numpy as np
import rerun as rr

from agents.records import Track
from protocol.messages import Point

Columns: TypeAlias = Callable[[list[Any]], Iterable[Any]]
"""Turns the values of several rows into rerun's columns."""


def journal_columns(texts: list[str]) -> Iterable[Any]:
    """One text per row."""
    return rr.TextDocument.columns(text=texts)  # type: ignore[no-any-return]


def as_markdown(text: str) -> str:
    """Markdown that shows a text as it is, on one line. Names of rooms and a person's words may hold any sign."""
    return re.sub(r"([\\`*_\[\]<>&#|~!])", r"\\\1", " ".join(text.split()))


def body_columns(tracks: list[Track]) -> Iterable[Any]:
    """Dot, disc and arrow of a body."""
    positions = [track.position for track in tracks]
    velocities = [arrow_of(track) for track in tracks]
    return [
        *rr.Points2D.columns(positions=positions),
        *rr.Ellipses2D.columns(centers=positions),
        *rr.Arrows2D.columns(origins=positions, vectors=velocities),
    ]


def arrow_of(track: Track) -> Point:
    """The velocity of a body, or where it looks while it stands."""
    if track.heading_rad is None or track.velocity != (0.0, 0.0):
        return track.velocity
    return track.radius_m * math.cos(track.heading_rad), track.radius_m * math.sin(track.heading_rad)


def links_columns(rows: list[Sequence[tuple[Point, ...]]]) -> Iterable[Any]:
    """Any number of lines per row; a row without any removes the previous ones."""
    columns = rr.LineStrips2D.columns(strips=stacked([line for row in rows for line in row]))
    return columns.partition([len(row) for row in rows])  # type: ignore[no-any-return]


def stacked(lines: list[Any]) -> Any:
    """Lines of equal length as one array, which rerun converts at once. It converts a list line by line."""
    return np.array(lines, dtype=np.float32) if len({len(line) for line in lines}) == 1 else lines


def arrow_columns(kind: Any, rows: list[Sequence[tuple[Any, Any]]]) -> Iterable[Any]:
    """Any number of arrows per row, each from one place to another. ``kind`` is rerun's class of 2D or 3D arrows."""
    pairs = [pair for row in rows for pair in row]
    columns = kind.columns(origins=[start for start, _ in pairs], vectors=[np.subtract(b, a) for a, b in pairs])
    return columns.partition([len(row) for row in rows])  # type: ignore[no-any-return]


def scalar_columns(rows: list[list[float]]) -> Iterable[Any]:
    """The same number of values in each row."""
    values = np.array(rows)
    return rr.Scalars.columns(scalars=values.ravel()).partition([values.shape[1]] * len(rows))  # type: ignore[no-any-return]


def places_columns(rows: list[Sequence[Point]]) -> Iterable[Any]:
    """Any number of points per row."""
    places = [place for row in rows for place in row]
    return rr.Points2D.columns(positions=places).partition([len(row) for row in rows])  # type: ignore[no-any-return]
