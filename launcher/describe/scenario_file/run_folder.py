"""The folder ``runs/<name>/``, which holds the files that a run leaves behind.

=================  =====================================================================
``scenario.toml``  the scenario as it was given, or as it was chosen for a bare map
``mission.json``   the mission that every peer read (:class:`agents.mission.Mission`)
``map.json``       the map, whatever its format was, as polygons in metres
``world.json``     the true floor in the same form, if the scenario names one
``versions.json``  the versions of the software that took part
``recordings/``    one rerun file per process: ``<peer>.<incarnation>.rrd``
``logs/``          the output of the processes, one file per peer
``promises/``      the votes that each voter must remember after a restart
``clocks/``        when mission time began, by each machine's clock (:mod:`agents.peer.mission_clock`)
``bodies``         where each body stands (:mod:`agents.simulated.bodies.body_places`)
``links``          the injected faults of the links (:mod:`protocol.buses.link_faults`)
``control``        socket for ``sightline fault``, while the run lasts
``console``        address of the console, if one was asked for (:mod:`launcher.watch.console`)
``over``           an empty file, written before the peers are stopped
``run.rrd``        the recordings in one file
``metrics.json``   the shares and counts
``report.html``    one page with the figures and pictures of the run
=================  =====================================================================

``runs/latest`` points to the latest run. ``runs/.device/`` keeps the addresses and certificates of the persons' pages
from run to run (:mod:`launcher.watch.device.phone_door`).
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import platform
import re
import shutil
from dataclasses import dataclass
from datetime import datetime
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from typing import TYPE_CHECKING, BinaryIO

import msgspec

from agents.mission import Mission, read_mission, write_mission
from agents.peer.floor_files import save_floors
from agents.simulated.scenery import NO_SCENERY, Scenery
from launcher.describe.scenario_file.scenario import ScenarioFault

if TYPE_CHECKING:
    from planning.environment import Environment

RUNS = Path("runs")
LATEST = "latest"
OVER = "over"
RECORDINGS = "recordings"
"""The subfolder that holds one recording for each process."""
_LIBRARIES = ("eclipse-zenoh", "rerun-sdk", "numpy", "scipy", "numba", "shapely", "networkx", "msgspec")


def name_by_time(stem: str) -> str:
    """Return a name for a run that begins now, such as ``office-20260105-153705-71``."""
    return f"{stem}-{datetime.now().astimezone():%Y%m%d-%H%M%S-%f}"[:-4]


@dataclass(frozen=True)
class RunFolder:
    """The files of one run."""

    path: Path

    @property
    def mission_file(self) -> Path:
        """The mission that every peer reads."""
        return self.path / "mission.json"

    @property
    def recording(self) -> Path:
        """All recordings in one file."""
        return self.path / "run.rrd"

    @property
    def metrics_file(self) -> Path:
        """The figures of the run."""
        return self.path / "metrics.json"

    @property
    def report(self) -> Path:
        """The page with the figures and pictures of the run."""
        return self.path / "report.html"

    @property
    def console(self) -> Path:
        """The file with the console's address. Anybody who reads it can give orders."""
        return self.path / "console"

    @property
    def device(self) -> Path:
        """The folder with the addresses of the persons' pages. Anybody who reads it can speak as one of the persons."""
        return self.path.resolve().parent / ".device"

    @property
    def is_over(self) -> bool:
        """Whether the mission has ended. Its peers may still be stopping."""
        return (self.path / OVER).exists()

    def mark_over(self) -> None:
        """Tell the pages' servers that the mission has ended, so that they take no stopping peer for a failure."""
        with contextlib.suppress(OSError):  # on a full disk, the pages learn it when their servers end
            (self.path / OVER).touch()

    def owns(self, recording: Path) -> bool:
        """Whether this is the folder of a run, and ``recording`` is its merged recording."""
        return recording == self.recording and self.mission_file.is_file()

    def lock(self) -> BinaryIO | None:
        """Claim the run for this process and its forks, until they have ended or have closed the returned file.

        Returns:
            None if another process has claimed the run, or if the folder cannot be written.
        """
        with contextlib.suppress(OSError), contextlib.ExitStack() as on_failure:
            file = on_failure.enter_context(self.mission_file.open("r+b"))  # NFS locks only files that may be written
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            on_failure.pop_all()
            return file
        return None

    @classmethod
    def create(cls, name: str | None, team: str) -> RunFolder:
        """Make the folder of a new run in ``runs`` of the current folder.

        Args:
            name: the run's name. With None, the team's name and the time of day are used.
            team: the team's name.

        Raises:
            ScenarioFault: the name cannot be a folder's, is taken, or the folder cannot be made.
        """
        if name is not None and (not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,99}", name) or name == LATEST):
            raise ScenarioFault(
                f"--name '{name}' cannot name a run; use letters, digits, '_', '-' and '.', not '{LATEST}'"
            )
        path = RUNS / (name or name_by_time(team))
        try:
            path.mkdir(parents=True)
        except FileExistsError as problem:
            raise ScenarioFault(f"{path} exists; choose another --name, or remove that run") from problem
        except OSError as problem:
            raise ScenarioFault(f"{path} cannot be made ({problem.strerror}); change to a folder you own") from problem
        return cls(path)

    @classmethod
    def find(cls, run: str | None) -> RunFolder:
        """Find the folder of a run: by path, by its name in ``runs``, or the latest if None.

        Raises:
            ScenarioFault: there is no such run.
        """
        if run in (None, LATEST, str(RUNS / LATEST)) and not (RUNS / LATEST).exists():
            if (RUNS / LATEST).is_symlink():
                raise ScenarioFault(f"the latest run was removed or renamed: name the folder of a run in {RUNS}/")
            raise ScenarioFault(
                "there is no run in runs/: start one with `sightline run SCENARIO`, or name its folder. "
                "A simulation leaves no run, but `review` takes the file of its `--record`"
            )
        for path in (Path(run or LATEST), RUNS / (run or LATEST)):
            if (path / "mission.json").is_file():
                return cls(path)
        if run is not None and run.endswith(".rrd") and not Path(run).exists():
            raise ScenarioFault(f"there is no file {run}: name the folder of a run, such as {RUNS / LATEST}")
        raise ScenarioFault(
            f"{run or RUNS / LATEST} is not a run: name a folder that holds a mission.json, such as {RUNS / LATEST}"
        )

    def write(
        self,
        scenario_file: Path,
        mission: Mission,
        environment: Environment | None,
        true_floor: Environment | None = None,
        scenery: Scenery = NO_SCENERY,
        scenario_text: str | None = None,
    ) -> None:
        """Write the files that the peers read, and those that document the run. Point ``runs/latest`` to this folder.

        If ``scenario_text`` is given, it is saved instead of the scenario file's content. ``environment`` is None on a
        router's host.

        Raises:
            ScenarioFault: writing failed; the folder is removed again.
        """
        versions = {"sightline": version("sightline"), "python": platform.python_version()}
        versions["platform"] = platform.platform()
        for library in _LIBRARIES:
            with contextlib.suppress(PackageNotFoundError):  # a router lacks some
                versions[library] = version(library)

        try:
            scenario = scenario_file.read_bytes() if scenario_text is None else scenario_text.encode()
            (self.path / "scenario.toml").write_bytes(scenario)
            if environment is not None:
                save_floors(self.path, mission, environment, true_floor, scenery)
            write_mission(self.mission_file, mission)
            (self.path / "versions.json").write_text(json.dumps(versions, indent=1) + "\n", encoding="utf-8")
        except OSError as problem:
            shutil.rmtree(self.path, ignore_errors=True)
            raise ScenarioFault(
                f"{self.path} cannot be written ({problem.strerror}); free disk space, or change to another folder"
            ) from problem

        latest = RUNS / LATEST
        with contextlib.suppress(OSError):  # for convenience: some file systems have no links
            latest.unlink(missing_ok=True)
            latest.symlink_to(self.path.name)

    def take_in(self, other: RunFolder) -> int:
        """Copy the recordings and logs of this run from another host's folder. Return the number of new recordings.

        Raises:
            ScenarioFault: ``other`` is the folder of another run, or copying failed.
        """
        if other.read_mission().recording_id != self.read_mission().recording_id:
            raise ScenarioFault(
                f"{other.path} belongs to a different run than {self.path}; name folders of the same run"
            )
        new = 0
        try:
            for folder in (RECORDINGS, "logs"):
                (self.path / folder).mkdir(exist_ok=True)
                for file in (other.path / folder).glob("*.*"):
                    if not (self.path / folder / file.name).exists():
                        shutil.copyfile(file, self.path / folder / file.name)
                        new += folder == RECORDINGS
        except OSError as problem:
            raise ScenarioFault(
                f"{self.path} cannot receive the files of {other.path} ({problem.strerror}); free disk space, or make "
                "it writable"
            ) from problem
        return new

    def read_mission(self) -> Mission:
        """Read the run's mission.

        Raises:
            ScenarioFault: the file is damaged or of another version.
        """
        try:
            return read_mission(self.mission_file)
        except (OSError, msgspec.DecodeError) as problem:
            raise ScenarioFault(f"{self.mission_file} is not a mission file of this version: {problem}") from problem
