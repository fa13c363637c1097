"""A team with keys on a :class:`~tests.campaigns.air.medium.Medium`, started by the commands that a user would give.

Each peer has a host of its own, in the order of a chain. A program at each end sends and receives voice and texts.
"""

from __future__ import annotations

import asyncio
import json
import os
import signal
import struct
import subprocess
import threading
import time
from contextlib import ExitStack, suppress
from itertools import count
from pathlib import Path

from launcher.run.live.precedence import give_way
from planning.environment import Environment
from protocol.buses.data_client import DataClient
from protocol.buses.zenoh_settings import open_session
from protocol.carrying.packets import Datum
from protocol.credentials.identity import Identity
from tests.campaigns.air.medium import Medium, address_of
from tests.figures.live_runs import SIGHTLINE

VOICE_S = 0.02
VOICE_BYTES = 50
TEXT_EVERY = 50
BULK_BYTES = 200_000

VOICE_LASTS_S = 2.0
TEXTS_WITHIN_S = 60.0
"""How long the end of a trial waits for the last voice and records, and at most for the last text."""

SCENARIO = """\
map = "corner.json"
duration_s = 3600
seed = 1
[base]
position = [2.0, 1.5]
[agent]
start = [6.0, 1.5]
behaviour = "script"
goals = {goals}
pause_s = 1.0
start_after_s = 6.0
speed_m_s = 1.3
announces = false
[robots]
count = {robots}
speed_m_s = 1.5
body = "differential"
pose_noise_m = 0.02
[radio]
{radio}
[channels]
pictures = "bulk"
"""

CORNER = [(0, 0), (30, 0), (30, 20), (27, 20), (27, 3), (0, 3)]
"""A corridor with one corner. A floor with many rooms would keep two cores too busy for anything to be on time."""

GOALS = 20 * [[28.5, 17.0], [8.0, 1.5]]


def names_of(robots: int) -> list[str]:
    return ["base", *(f"robot{number + 1}" for number in range(robots)), "agent"]


def scenario_of(robots: int, radio: str = 'model = "sight"') -> str:
    return SCENARIO.format(goals=GOALS, robots=robots, radio=radio)


class Team:
    """The team, from the moment at which its hosts wait for a run. Close it whatever happens."""

    def __init__(self, medium: Medium, robots: int, folder: Path) -> None:
        self.names = names_of(robots)
        self.folder = folder
        self._medium = medium
        self.talks = self.sends_bulk = False
        self.said: dict[str, list[float]] = {"voice": [], "text": []}
        self.heard: dict[str, list[tuple[float, float]]] = {"voice": [], "text": [], "pictures": []}
        """Channel → when each message was said, and when it arrived; seconds since 1970."""
        self.contact: list[tuple[float, bool]] = []
        """When each report on the chain reached a program at the base station, and whether it said that it holds."""
        self._processes: list[subprocess.Popen[bytes]] = []
        self._programs = ExitStack()
        self._ends = threading.Event()
        hosts = "".join(f'{name} = "{address_of(host)}"\n' for host, name in enumerate(self.names) if host)
        network = f'[network]\nkeys = "keys"\naddress = "{address_of(0)}"\n[network.hosts]\n{hosts}'
        (folder / "team.toml").write_text(scenario_of(robots) + network, encoding="utf-8")
        Environment(CORNER, name="corner").save(folder / "corner.json")
        for command in (("keys", "init", "team.toml"), ("prepare", "team.toml", "hosts")):
            subprocess.run([*SIGHTLINE, *command], cwd=folder, check=True, capture_output=True)
        for host, name in enumerate(self.names[1:], 1):
            self._start(host, "join", f"hosts/{name}", name)

    def doctor(self) -> str:
        """What ``sightline doctor`` prints."""
        command = self._medium.on(0, *SIGHTLINE, "doctor", "team.toml", "--wait", 120)
        wide = os.environ | {"COLUMNS": "400"}
        return subprocess.run(command, cwd=self.folder, env=wide, capture_output=True, text=True, check=False).stdout

    def run(self) -> None:
        """Begin the run, and return once the team has reported contact."""
        launcher = self._start(0, "run", "team.toml", "--name", "air")
        until_s = time.time() + 240.0
        while "Ctrl-C stops them" not in (printed := (self.folder / "base.txt").read_text()):
            assert launcher.poll() is None, printed
            assert time.time() < until_s, printed
            time.sleep(0.1)
        self.mission = json.loads((self.folder / "runs/air/mission.json").read_text())
        team = self.mission["team"]
        endpoints = {one["name"]: one["endpoint"] for one in self.mission["roster"]}
        identity = Identity(self.folder / "keys", "launcher", ())
        watcher = self._programs.enter_context(open_session(None, [endpoints["base"]], identity))
        watcher.declare_subscriber(f"{team}/v1/*/chain", self._note_chain)
        self._programs.callback(DataClient(team, "base", endpoints["base"], self._hear, identity).close)
        self._mouth = DataClient(team, "agent", endpoints["agent"], id, identity, ["text"])
        self._programs.callback(self._mouth.close)
        threading.Thread(target=self._talk, daemon=True).start()
        while not any(holds for _, holds in self.contact):
            assert time.time() < until_s, "the team has never reported contact"
            time.sleep(0.1)
        for name, pid in self._peers():  # the hosts share this machine's cores, and none of them knows that
            if name != "base":
                asyncio.run(give_way(pid))

    def fall_silent(self) -> None:
        """Stop talking, and wait for the texts that are under way. A text may be late, but must not be lost."""
        self.talks = self.sends_bulk = False
        until_s = time.time() + TEXTS_WITHIN_S
        time.sleep(VOICE_LASTS_S)
        while len(self.heard["text"]) < len(self.said["text"]) and time.time() < until_s:
            time.sleep(0.1)

    def peers_cpu_s(self) -> float:
        """The processor time of the peers so far."""
        ticks = 0
        for _, pid in self._peers():
            with suppress(OSError):
                ticks += sum(map(int, Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]))
        return ticks / os.sysconf("SC_CLK_TCK")

    def _peers(self) -> list[tuple[str, int]]:
        """The name and the id of each process that a peer has had."""
        logs = self.folder.glob("runs/air*/logs/*.log")
        lines = ((log.stem, line) for log in logs for line in log.read_text().splitlines())
        return [(name, int(line.split()[-1])) for name, line in lines if line.startswith("--- ")]

    def close(self) -> None:
        """End the run. Each host keeps its own recordings."""
        self._ends.set()
        self._programs.close()
        for process in self._processes:
            process.send_signal(signal.SIGINT)
        until_s = time.time() + 8.0
        for process in self._processes:
            with suppress(subprocess.TimeoutExpired):
                process.wait(max(until_s - time.time(), 0.0))
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()

    def _start(self, host: int, *command: str) -> subprocess.Popen[bytes]:
        with (self.folder / f"{self.names[host]}.txt").open("wb") as printed:
            process = subprocess.Popen(
                self._medium.on(host, *SIGHTLINE, *command),
                cwd=self.folder,
                stdin=subprocess.DEVNULL,
                stdout=printed,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        self._processes.append(process)
        return process

    def _note_chain(self, sample) -> None:
        self.contact.append((time.time(), bool(json.loads(sample.payload.to_bytes())["body"]["holds"])))

    def _hear(self, tidings) -> None:
        if isinstance(tidings, Datum) and tidings.channel in self.heard:
            self.heard[tidings.channel].append((struct.unpack_from("d", tidings.payload)[0], time.time()))

    def _talk(self) -> None:
        pictures = 0
        for turn in count():
            if self._ends.wait(VOICE_S - time.time() % VOICE_S):
                return
            for channel in ("voice", "text")[: self.talks * (1 + (turn % TEXT_EVERY == 0))]:
                self.said[channel].append(said_s := time.time())
                self._mouth.put(channel, struct.pack("d", said_s) + os.urandom(VOICE_BYTES - 8))
            if self.sends_bulk and pictures < len(self.heard["pictures"]) + 2:
                pictures += 1
                self._mouth.put("pictures", struct.pack("d", time.time()) + os.urandom(BULK_BYTES))
