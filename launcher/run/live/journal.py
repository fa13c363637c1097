"""The launcher's own messages about a run, on the console and in the recording."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Final

from rich.console import Console

from agents.core.records import AnyRecord, JobFailure, Mishap
from agents.mission import Mission
from agents.reporting.recording.recorder import RerunRecorder
from launcher.describe.scenario_file.run_folder import RECORDINGS
from launcher.terminal import tell_event, tell_wrapped
from protocol.credentials.holders import LAUNCHER

OBSERVER: Final = LAUNCHER
"""The operator name under which the launcher joins the bus and records."""


class Journal:
    """Prints and records events. The first record creates the file, so record nothing before the peers are forked.

    Args:
        mission: gives the team and the time.
        folder: the folder of the run.
        console: the terminal to print on.
        now: returns the mission time, in seconds.
        name: the launcher's name, which differs from host to host.
    """

    def __init__(
        self, mission: Mission, folder: Path, console: Console, now: Callable[[], float], name: str = OBSERVER
    ) -> None:
        self._name = name
        self._mission = mission
        self._folder = folder
        self._console = console
        self._now = now
        self._recorder: RerunRecorder | None = None

    def tell(self, text: str) -> None:
        """Print a message that the recording does not need."""
        tell_wrapped(text, self._console)

    def crashed(self, peer: str, text: str) -> None:
        """Note that a process has crashed."""
        self.note(Mishap(kind="crash", who=(peer,), text=text))

    def revived(self, peer: str) -> None:
        """Note that a peer runs again after it was killed on purpose or given up."""
        self.note(Mishap(kind="kill", who=(peer,), text=f"{peer} was restarted", over=True))

    def blame(self, peer: str, plug_in: str, deed: str) -> None:
        """Note a failure of a user's code that the affected peer cannot record itself. ``deed`` is a verb phrase."""
        failure = JobFailure(job=plug_in, why=f"it {deed}", by_launcher=True)
        self._keep(f"in {peer}, {plug_in} {deed}", peer, failure)

    def note(self, mishap: Mishap) -> None:
        """Print and record an incident."""
        self._keep(mishap.text, self._name, mishap)

    def _keep(self, text: str, peer: str, record: AnyRecord) -> None:
        """Print a text, and store a record under a peer's name."""
        now_s = self._now()
        tell_event(now_s, "Fault", text, self._console)
        if self._recorder is None:
            self._recorder = self._open()
        self._recorder.record(now_s, peer, record)

    def close(self) -> None:
        """Close the file, if there is one."""
        if self._recorder is not None:
            self._recorder.close()

    def _open(self) -> RerunRecorder:
        number = len([*(self._folder / RECORDINGS).glob(f"{self._name}.*.rrd")])
        file = self._folder / RECORDINGS / f"{self._name}.{number}.rrd"
        recorder = RerunRecorder(
            file, team=self._mission.team, recording_id=self._mission.recording_id, peer=self._name, spooled=True
        )
        recorder.know(self._mission)
        return recorder
