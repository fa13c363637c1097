"""The recording of a run as pages see it."""

from __future__ import annotations

from typing import Literal

from agents.situation.map_report import describe_map
from launcher.console.frames import Ask
from launcher.console.original_plan import plan_frames
from launcher.console.recorded_messages import make_reel
from launcher.console.source import Reply
from launcher.review.conclusion import recorded
from launcher.review.recordings import read_records
from launcher.scenario_file.run_folder import RunFolder
from planning.environment import Environment


class RecordedFilm:
    """See :class:`~launcher.console.player.Film`. Nobody hears what pages ask.

    Args:
        folder: of the run; nothing changes there.

    Raises:
        ValueError: recording, mission or map are missing or damaged.
    """

    source: Literal["simulation", "recording"] = "recording"
    orders: tuple[str, ...] = ()

    def __init__(self, folder: RunFolder) -> None:
        self.mission = folder.read_mission()
        environment = Environment.load(folder.path / self.mission.map_path)
        self.map, self.plans = describe_map(environment), plan_frames(environment)
        with recorded(folder) as recording:
            self.reel = make_reel(read_records(recording), self.mission)
        self.duration_s = self.reel.ends_s

    def go_on(self, time_s: float) -> None:
        """Do nothing: all has happened."""

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Do nothing."""
