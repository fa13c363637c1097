"""What pages of a running team take from the run's map file, if that is on this machine."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from agents.situation.map_report import describe_map
from launcher.review.judging.recorded_setting import pictures_of
from launcher.watch.console.frames import PlanFrame
from launcher.watch.console.original_plan import frames_of, plan_frames
from planning.environment import Environment
from planning.map_files.polygon_file import read_polygon_file
from protocol.messages import MapReport


class SavedMap(NamedTuple):
    """What is known of a map before the team has said anything."""

    plans: tuple[PlanFrame, ...] = ()
    map: MapReport | None = None
    """Of a building only. Pages need it from the start, as it tells on which storey a position is."""


def read_saved_map(file: Path) -> SavedMap:
    """What a run's map file says; nothing if it is absent or damaged."""
    try:
        return SavedMap(frames_of(pictures_of([read_polygon_file(file).plan])))
    except ValueError:
        floor = read_saved_building(file)
        return SavedMap() if floor is None else SavedMap(plan_frames(floor), describe_map(floor))


def read_saved_building(file: Path) -> Environment | None:
    """The floor of a run's map file if that is a building; None also if the file is absent or damaged."""
    try:
        floor = Environment.load(file) if b'"storeys"' in file.read_bytes() else None
    except (OSError, ValueError):
        return None
    return None if floor is None or floor.building is None else floor
