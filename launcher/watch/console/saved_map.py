"""Reads the parts of a run's map file that pages need, if that file is on this machine."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from agents.reporting.map_report import describe_map
from launcher.review.judging.storage.recorded_setting import pictures_of
from launcher.watch.console.frames import PlanFrame
from launcher.watch.console.original_plan import frames_of, plan_frames
from planning.environment import Environment
from planning.map_files.polygon_file import read_polygon_file
from protocol.messages import MapReport


class SavedMap(NamedTuple):
    """The parts of a map that are known before the team has published anything."""

    plans: tuple[PlanFrame, ...] = ()
    map: MapReport | None = None
    """The map of a building; None for a single floor. Pages need it from the start, to find the storey of a
    position."""


def read_saved_map(file: Path) -> SavedMap:
    """Read a run's map file. The result is empty if the file is absent or damaged."""
    try:
        return SavedMap(frames_of(pictures_of([read_polygon_file(file).plan])))
    except ValueError:
        floor = read_saved_building(file)
        return SavedMap() if floor is None else SavedMap(plan_frames(floor), describe_map(floor))


def read_saved_building(file: Path) -> Environment | None:
    """Return the building in a run's map file; None for a single floor, or if the file is absent or damaged."""
    try:
        floor = Environment.load(file) if b'"storeys"' in file.read_bytes() else None
    except (OSError, ValueError):
        return None
    return None if floor is None or floor.building is None else floor
