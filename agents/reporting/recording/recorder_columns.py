"""Converts the values of several rows into rerun's columns, which costs a fifth of logging single values."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable, Sequence
from typing import Any, TypeAlias

import numpy as np
import rerun as rr

from agents.core.records import Track
from protocol.messages import Point

Columns: TypeAlias = Callable[[list[Any]], Iterable[Any]]
"""Turns the values of several rows into rerun's columns."""


def journal_columns(texts: list[str]) -> Iterable[Any]:
    """Return the columns for one text per row."""
    return rr.TextDocument.columns(text=texts)  # type: ignore[no-any-return]


def as_markdown(text: str) -> str:
    """Return Markdown that shows a text as it is, on one line. Room names and users' texts may hold any character."""
    return re.sub(r"([\\`*_\[\]<>&#|~!])", r"\\\1", " ".join(text.split()))


def body_columns(tracks: list[Track]) -> Iterable[Any]:
    """Return the columns for the dot, the disc and the arrow of one body per row."""
    positions = [track.position for track in tracks]
    velocities = [arrow_of(track) for track in tracks]
    return [
        *rr.Points2D.columns(positions=positions),
        *rr.Ellipses2D.columns(centers=positions),
        *rr.Arrows2D.columns(origins=positions, vectors=velocities),
    ]


def arrow_of(track: Track) -> Point:
    """Return the arrow of a body: its velocity, or its heading while it stands."""
    if track.heading_rad is None or track.velocity != (0.0, 0.0):
        return track.velocity
    return track.radius_m * math.cos(track.heading_rad), track.radius_m * math.sin(track.heading_rad)


def links_columns(rows: list[Sequence[tuple[Point, ...]]]) -> Iterable[Any]:
    """Return the columns for any number of lines per row. An empty row removes the previous lines."""
    columns = rr.LineStrips2D.columns(strips=stacked([line for row in rows for line in row]))
    return columns.partition([len(row) for row in rows])  # type: ignore[no-any-return]


def stacked(lines: list[Any]) -> Any:
    """Stack lines of equal length into one array. Rerun converts an array at once, but a list line by line."""
    return np.array(lines, dtype=np.float32) if len({len(line) for line in lines}) == 1 else lines


def arrow_columns(kind: Any, rows: list[Sequence[tuple[Any, Any]]]) -> Iterable[Any]:
    """Return the columns for any number of arrows (start, end) per row. ``kind`` is rerun's 2D or 3D arrow class."""
    pairs = [pair for row in rows for pair in row]
    columns = kind.columns(origins=[start for start, _ in pairs], vectors=[np.subtract(b, a) for a, b in pairs])
    return columns.partition([len(row) for row in rows])  # type: ignore[no-any-return]


def scalar_columns(rows: list[list[float]]) -> Iterable[Any]:
    """Return the columns for scalars. Each row must have the same number of values."""
    values = np.array(rows)
    return rr.Scalars.columns(scalars=values.ravel()).partition([values.shape[1]] * len(rows))  # type: ignore[no-any-return]


def places_columns(rows: list[Sequence[Point]]) -> Iterable[Any]:
    """Return the columns for any number of points per row."""
    places = [place for row in rows for place in row]
    return rr.Points2D.columns(positions=places).partition([len(row) for row in rows])  # type: ignore[no-any-return]
