"""The recording of a run or of a simulation as pages see it."""

from __future__ import annotations

from pathlib import Path
from typing import Literal

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review.judging.conclusion import recorded
from launcher.review.judging.storage.recorded_setting import Setting
from launcher.review.judging.storage.recordings import read_breaks, read_setting, stream_records
from launcher.review.judging.storage.told_breaks import ToldBreaks
from launcher.watch.console.expected_reach import ExpectedReach
from launcher.watch.console.frames import Ask
from launcher.watch.console.original_plan import frames_of
from launcher.watch.console.recorded_messages import make_reel
from launcher.watch.console.source import Reply
from planning.environment import Environment


class RecordedFilm:
    """A :class:`~launcher.watch.console.player.Film` of a recording. It ignores the pages' requests.

    Args:
        folder: the folder of a run, or the recording of a simulation. It is only read.
        breaks: the breaks that the review of a run has found. The recording of a simulation has its own.

    Raises:
        ValueError: recording, mission or map are missing or damaged.
    """

    source: Literal["simulation", "recording"] = "recording"
    orders: tuple[str, ...] = ()

    def __init__(self, folder: RunFolder | Path, breaks: ToldBreaks | None = None) -> None:
        self.breaks = breaks
        self.reach: ExpectedReach | None = None
        """The team's expected reach. None for the recording of a simulation, because such a recording has only the
        outlines of its map."""
        if isinstance(folder, Path):
            setting = read_setting(folder)
            self.breaks = read_breaks(folder)
            self.reel = make_reel(stream_records(folder), setting.mission)
        else:
            mission = folder.read_mission()
            plan = Environment.load(folder.path / mission.map_path)
            setting = Setting.of(mission, plan)
            self.reach = ExpectedReach(mission, lambda: plan)
            with recorded(folder) as recording:
                self.reel = make_reel(stream_records(recording), mission)
        self.mission = setting.mission
        self.map = setting.map
        self.plans = frames_of(setting.pictures)
        self.duration_s = self.reel.ends_s

    def go_on(self, time_s: float) -> None:
        """Do nothing, because the reel of a recording is complete."""

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Do nothing."""
