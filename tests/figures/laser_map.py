"""Reads the laser map of an Open-RMF building as a true floor, in the frame of the building's plan."""

from __future__ import annotations

import math
from pathlib import Path

import numpy as np
import shapely
import yaml
from PIL import Image

from planning.environment import Environment
from planning.map_files.map_file import read_map
from tests.figures.furnishing import walled
from tests.figures.scenarios import Point


def read_laser_map(building: Path, containing: Point, folder: Path) -> Environment:
    """The floor around a position in the only layer of the only level. What the laser did not see is solid."""
    (level,) = yaml.safe_load(building.read_text(encoding="utf-8"))["levels"].values()
    (layer,) = level["layers"].values()
    placed = layer["transform"]
    grid = folder / "laser_map.yaml"
    with Image.open(building.parent / layer["filename"]) as image:
        image.save(folder / "laser_map.png")
        rows = image.height
    keys = {"image": "laser_map.png", "resolution": placed["scale"], "origin": [0, 0, 0], "negate": 0}
    grid.write_text(yaml.safe_dump(keys | {"occupied_thresh": 0.65, "free_thresh": 0.196}), encoding="utf-8")
    # The layer is turned about its upper left corner, and the y of its translation points down.
    cos = math.cos(placed["yaw"])
    sin = math.sin(placed["yaw"])
    turn = np.array([[cos, sin], [-sin, cos]])
    corner = np.array([0.0, rows * placed["scale"]])
    shift = np.array([placed["translation_x"], -placed["translation_y"]])
    floor = read_map(grid, (containing - shift) @ turn.T + corner).polygon
    return walled(shapely.transform(floor, lambda points: (points - corner) @ turn + shift))
