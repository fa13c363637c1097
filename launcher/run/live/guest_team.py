"""Runs the peers of a host that has joined a run on several hosts."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from msgspec import structs
from rich.console import Console

from agents.mission import Mission
from agents.peer.floor_files import load_floors, load_scenery
from agents.peer.led_clock import LED_CLOCK, LedClock
from agents.peer.mission_clock import MissionClock, since_start_s
from agents.simulated.bodies.body_places import BODIES, BodyPlaces
from launcher.describe.scenario_file.run_folder import RECORDINGS, RUNS, RunFolder
from launcher.run.hosts.clock_match import ClockMatch
from launcher.run.hosts.host_messages import HostWord, PeerThere, RunBegins
from launcher.run.live.fork_server import ForkServer
from launcher.run.live.journal import OBSERVER, Journal
from launcher.run.live.supervisor import Supervisor
from protocol.buses.link_faults import LINKS, LinkTable

if TYPE_CHECKING:
    from agents.peer.composition import Casting


class GuestTeam:
    """The peers of a joining host. Their run folder has the name of the main host's folder plus the first peer's name.

    Args:
        mission: the prepared mission.
        begins: the parameters of the run.
        names: the peers of this host.
        home: the folder that was prepared for this host.
        clock: the offset of the main host's clock.
        console: the terminal to print on.
        forks: forks the peers.
        casting: the factory of the peers; None on a router's host.

    Raises:
        ScenarioFault: the run's folder cannot be written.
    """

    def __init__(
        self,
        mission: Mission,
        begins: RunBegins,
        names: Sequence[str],
        home: Path,
        clock: ClockMatch,
        console: Console,
        forks: ForkServer,
        casting: Casting | None,
    ) -> None:
        self.run = begins.run
        self.done = 0
        """Number of the last command that has been carried out."""
        self.behind_s = 0.0
        """Lag of this host's mission time behind the main host's."""
        self._begins = begins
        self._mission = structs.replace(mission, epoch_unix_s=begins.epoch_unix_s, duration_s=begins.duration_s)

        files = RunFolder(RUNS / f"{begins.folder}-{names[0]}")
        self.folder = files.path
        is_rejoining = files.mission_file.is_file() and files.read_mission().recording_id == self._mission.recording_id
        if not is_rejoining:
            files = RunFolder.create(files.path.name, mission.team)
            plan, true_floor = (None, None) if casting is None else load_floors(home, mission)
            files.write(home / "scenario.toml", self._mission, plan, true_floor, load_scenery(home))
        self._lock = files.lock()
        """Keeps ``sightline review`` from concluding the run while the peers record."""

        roster = [entry.name for entry in mission.roster]
        self._bodies = BodyPlaces(self.folder / BODIES, mission.bodies, create=not is_rejoining)
        self._links = LinkTable(self.folder / LINKS, roster, create=True)
        own_s = since_start_s()
        self._led = LedClock(self.folder / LED_CLOCK, (own_s, self._main_time_s(clock, own_s)))

        first = {name: max(begins.incarnations.get(name, 0), self._recorded(name)) for name in names}
        now_s = MissionClock(self.folder, begins.epoch_unix_s).now_s
        self._journal = Journal(self._mission, self.folder, console, now_s, f"{OBSERVER}_{names[0]}")
        self._supervisor = Supervisor(
            self._mission,
            self.folder,
            casting,
            announce=self._journal.tell,
            crashed=self._journal.crashed,
            find=self._bodies.get,
            revived=self._journal.revived,
            first=first,
            forks=forks,
            run=begins.folder,
            blame=self._journal.blame,
        )

    def launch(self) -> None:
        """Start the processes. Needs the event loop."""
        self._supervisor.launch()
        self._supervisor.watch()

    def follow(self, word: HostWord, clock: ClockMatch) -> None:
        """Apply a reply of the main launcher: adjust the clock, set the faults, and carry out new commands."""
        own_s = since_start_s()
        self.behind_s = self._led.lead(own_s, self._main_time_s(clock, own_s))
        names = self._links.names
        self._links.lose([[word.lost.get(speaker, {}).get(hearer, 0) for hearer in names] for speaker in names])
        for name in self._supervisor.peers:
            self._bodies.set_pace(name, word.paces.get(name, 1.0))

        for command in word.commands:
            if command.number <= self.done or command.who not in self._supervisor.peers:
                continue
            self.done = command.number
            match command.action:
                case "kill":
                    self._supervisor.kill(command.who, command.for_s, lose_disk=command.lose_disk)
                case "pause":
                    self._supervisor.pause(command.who, command.for_s or 0.0)
                case "start":
                    self._supervisor.start(command.who, command.place)

    def peers(self) -> tuple[PeerThere, ...]:
        """Return the present state of this host's peers."""
        return tuple(
            PeerThere(
                name=name,
                runs=peer.pid is not None,
                gone=self._supervisor.gone(name),
                incarnation=peer.incarnation,
                place=self._bodies.get(name),
            )
            for name, peer in self._supervisor.peers.items()
        )

    def is_overdue(self, late_s: float) -> bool:
        """Whether the run must have ended at least ``late_s`` ago."""
        duration_s = self._begins.duration_s
        return duration_s is not None and self._led.mission_s(since_start_s()) > duration_s + late_s

    async def stop(self) -> None:
        """End the processes."""
        await self._supervisor.stop()
        self._journal.close()
        if self._lock is not None:
            self._lock.close()

    def _main_time_s(self, clock: ClockMatch, own_s: float) -> float:
        """Return the mission time by the main host's clock."""
        return own_s + clock.ahead_s(own_s)[0] - self._begins.began_s

    def _recorded(self, name: str) -> int:
        """Return the lowest incarnation of a peer that is above all its recorded incarnations on this host."""
        files = (self.folder / RECORDINGS).glob(f"{name}.*.rrd")
        return 1 + max((int(file.name.split(".")[1]) for file in files), default=-1)
