"""Writes floors as polygons."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

SQUARE = [[0, 0], [10, 0], [10, 10], [0, 10]]
PILLAR = [[4, 4], [6, 4], [6, 6], [4, 6]]


def closed(ring: list[list[int]]) -> list[list[int]]:
    return [*ring, ring[0]]


def polygon(*rings: list[list[int]]) -> dict[str, Any]:
    return {"type": "Polygon", "coordinates": [closed(ring) for ring in rings]}


def write(folder: Path, content: object, name: str = "map.json") -> Path:
    path = folder / name
    path.write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")
    return path
