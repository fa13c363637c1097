"""Checks that the disk has room for a run, and warns when it fills up.

A mission goes on with a full disk: records wait in memory, and voters that cannot write do not vote
(docs/reference/faults.md).
"""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Final

from launcher.describe.scenario_file.scenario import ScenarioFault

TAKEN_B_S: Final = 32e3
"""Disk space that each peer fills in a second: about 26 kB in its own recording, and 6 kB in the merged recording."""

LEAST_B: Final = 5e6
"""Disk space for all but the recordings: the map, the logs, the voters' promises, and the merging of recordings."""

NEARLY_FULL_B: Final = 1e6
"""Free disk space below which the launcher warns."""

BEGINNING_S: Final = 60.0
"""Least duration of a run for which the disk must have room."""


def check_room(folder: Path, peers: int, duration_s: float | None) -> str:
    """Compare the room on a disk with what a run will take.

    Args:
        folder: any folder on that disk.
        peers: number of processes that record.
        duration_s: duration of the run; None if unknown.

    Returns:
        A warning if the disk has room for a minute of the run, but not for all of it; else an empty string.

    Raises:
        ScenarioFault: there is no room for a minute.
    """
    free_b = shutil.disk_usage(folder).free
    beginning_b = _needed_b(peers, min(duration_s or BEGINNING_S, BEGINNING_S))
    if free_b < beginning_b:
        raise ScenarioFault(
            f"the disk of {folder.resolve()} has {_megabytes(free_b)} left, and the run needs "
            f"{_megabytes(beginning_b)} to start; make room, or change to a folder on another disk"
        )
    whole_b = _needed_b(peers, duration_s or BEGINNING_S)
    if free_b < whole_b:
        return f"there are {_megabytes(free_b)} left on the disk, and the whole run takes about {_megabytes(whole_b)}"
    return ""


class RoomWatch:
    """Warns once when a disk is nearly full. It warns again only if the disk has had room in between.

    Args:
        folder: any folder on that disk.
        say: receives the warning.
    """

    def __init__(self, folder: Path, say: Callable[[str], None]) -> None:
        self._folder = folder
        self._say = say
        self._said = False

    def look(self) -> None:
        """Check the disk once. Do nothing if the folder is gone."""
        try:
            free_b = shutil.disk_usage(self._folder).free
        except OSError:
            return
        if free_b < NEARLY_FULL_B and not self._said:
            self._said = True
            self._say(
                f"only {_megabytes(free_b)} left on the disk of {self._folder}: make room, or records will be lost, "
                "and peers that cannot store their votes will stop voting"
            )
        elif free_b > LEAST_B:
            self._said = False


def _needed_b(peers: int, duration_s: float) -> float:
    return LEAST_B + TAKEN_B_S * peers * duration_s


def _megabytes(size_b: float) -> str:
    return f"{size_b / 1e6:.1f} MB"
