"""Converts the values of several rows into rerun's columns, which costs a fifth of logging single values."""

from __future__ import annotations

import math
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


def body_columns(tracks: list[Track]) -> Iterable[Any]:
    """Dot, disc and arrow of a body: its velocity, or where it looks while it stands."""
    positions = [track.position for track in tracks]
    velocities = [_arrow(track) for track in tracks]
    return [
        *rr.Points2D.columns(positions=positions),
        *rr.Ellipses2D.columns(centers=positions),
        *rr.Arrows2D.columns(origins=positions, vectors=velocities),
    ]


def _arrow(track: Track) -> Point:
    if track.heading_rad is None or track.velocity != (0.0, 0.0):
        return track.velocity
    return track.radius_m * math.cos(track.heading_rad), track.radius_m * math.sin(track.heading_rad)


def links_columns(rows: list[Sequence[tuple[Point, ...]]]) -> Iterable[Any]:
    """Any number of lines per row; a row without any removes the previous ones."""
    strips: Any = [line for row in rows for line in row]
    if len({len(line) for line in strips}) == 1:  # as a rule: rerun converts an array at once, a list line by line
        strips = np.array(strips, dtype=np.float32)
    return rr.LineStrips2D.columns(strips=strips).partition([len(row) for row in rows])  # type: ignore[no-any-return]


def scalar_columns(rows: list[list[float]]) -> Iterable[Any]:
    """The same number of values in each row."""
    values = np.array(rows)
    return rr.Scalars.columns(scalars=values.ravel()).partition([values.shape[1]] * len(rows))  # type: ignore[no-any-return]


def places_columns(rows: list[Sequence[Point]]) -> Iterable[Any]:
    """Any number of points per row."""
    places = [place for row in rows for place in row]
    return rr.Points2D.columns(positions=places).partition([len(row) for row in rows])  # type: ignore[no-any-return]
