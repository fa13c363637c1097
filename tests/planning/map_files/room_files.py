"""Writes floors that have one polygon for each room."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any


def feature(kind: str, geometry: str, coordinates: Any, **properties: Any) -> dict[str, Any]:
    return {
        "type": "Feature",
        "id": properties.pop("id", ""),
        "feature_type": kind,
        "geometry": {"type": geometry, "coordinates": coordinates},
        "properties": properties,
    }


def room(x0: float, y0: float, x1: float, y1: float, **more: Any) -> dict[str, Any]:
    return feature(more.pop("kind", "unit"), "Polygon", [[[x0, y0], [x1, y0], [x1, y1], [x0, y1], [x0, y0]]], **more)


def door(*ends: list[float], **more: Any) -> dict[str, Any]:
    return feature("opening", "LineString", list(ends), **more)


def write(folder: Path, *features: dict[str, Any], name: str = "floor.geojson") -> Path:
    file = folder / name
    file.write_text(json.dumps({"type": "FeatureCollection", "features": features}), encoding="utf-8")
    return file
