"""Writes small buildings in GeoJSON."""

from __future__ import annotations

import json
import zipfile
from pathlib import Path
from typing import Any

import shapely
from shapely.affinity import rotate

Feature = tuple[shapely.Geometry, dict[str, Any]]
HALL = shapely.box(0, 0, 20, 10)
WELL = shapely.box(20, 2, 26, 5)


def collect(features: list[Feature]) -> str:
    listed = [
        {"type": "Feature", "id": tags.get("id"), "geometry": shape.__geo_interface__, "properties": tags}
        for shape, tags in features
    ]
    return json.dumps({"type": "FeatureCollection", "features": listed})


def write(folder: Path, *features: Feature) -> Path:
    (file := folder / "house.geojson").write_text(collect([*features]))
    return file


def corridor(level: str, shape: shapely.Geometry = HALL) -> Feature:
    return shape, {"indoor": "corridor", "level": level}


def door(x: float, y: float, level: str) -> Feature:
    return shapely.Point(x, y), {"door": "yes", "level": level}


def steps(*points: tuple[float, float], **tags: str) -> Feature:
    return shapely.LineString(points), {"highway": "steps", "level": "0;1"} | tags


def venue(folder: Path, turn_deg: float = 0.0) -> Path:
    """Three levels of IMDF, each with a hall, a stairwell whose door is off its middle, and a lift."""
    files: dict[str, list[Feature]] = {"level": [], "unit": [], "opening": []}
    for ordinal, name in ((1, "Upper"), (-1, "Cellar"), (0, "Street")):
        on = {"level_id": f"id{ordinal}"}
        files["level"].append((HALL, {"id": f"id{ordinal}", "name": {"en": name}, "ordinal": ordinal}))
        units = (HALL, "walkway"), (WELL, "stairs"), (shapely.box(20, 7, 22, 9), "elevator")
        files["unit"] += [(shape, on | {"category": category}) for shape, category in units]
        files["opening"] += [(shapely.LineString([(20, y), (20, y + 1)]), on) for y in (2.3, 7.5)]
    with zipfile.ZipFile(file := folder / "venue.zip", "w") as archive:
        for kind, features in files.items():
            turned = [(rotate(shape, turn_deg, (0, 0)), tags | {"feature_type": kind}) for shape, tags in features]
            archive.writestr(f"{kind}.geojson", collect(turned))
    return file


def towers(count: int) -> list[Feature]:
    """A hall on level 0, and on level 1 a tower with its stairs every 15 m, each smaller than the one before."""
    features = [corridor("0", shapely.box(0, 0, 15 * count, 10))]
    for x in range(0, 15 * count, 15):
        tower = corridor("1", shapely.box(x, 0, x + 12, 10 - x / 100))
        features += [tower, steps((x + 3, 5), (x + 8, 5), incline="up")]
    return features
