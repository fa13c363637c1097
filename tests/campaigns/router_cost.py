"""Prints the memory and the processor time of a router and of a robot, each on a host of its own. Takes a minute.

The hosts are addresses of this machine, and the team has credentials. The base station hears only the router, which
therefore relays all its messages.
"""

from __future__ import annotations

import os
import subprocess
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory

from planning.environment import Environment
from tests.campaigns.air.team import CORNER
from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.table import Table, conclude

FROM_S = 8.0
UNTIL_S = 28.0

HOSTS = {"hall": "the router", "robot1": "a robot"}
TITLES = ("host of", "peer's memory, MB", "peer's load, cores", "with `sightline join`, MB", "with it, cores")

SCENARIO = f"""
map = "corner.json"
duration_s = {UNTIL_S + 2.0}
base.position = [2.0, 1.5]
agent = {{ start = [6.0, 1.5], behaviour = "script", goals = [[28.5, 17.0]], announces = false }}
robots = {{ count = 2, profile = "jackal" }}
routers.hall = {{ position = [4.0, 2.55], sensors.wifi = {{}} }}
radio = {{ model = "path-loss", links = "radio" }}
network = {{ keys = "keys", kind = "ad-hoc", hosts = {{ hall = "127.0.0.2", robot1 = "127.0.0.3" }} }}
faults = [
    {{ kind = "cut", at_s = 0, speakers = ["base"], hearers = ["robot1", "robot2", "agent"] }},
    {{ kind = "cut", at_s = 0, hearers = ["base"], speakers = ["robot1", "robot2", "agent"] }},
]
"""


def processes_of(join: int) -> dict[str, Path]:
    """Name → folder in /proc, of ``sightline join`` and its children."""
    pids = [join, *Path(f"/proc/{join}/task/{join}/children").read_text().split()]
    return {Path(f"/proc/{pid}/comm").read_text().strip(): Path(f"/proc/{pid}") for pid in pids}


def processor_s(process: Path) -> float:
    return sum(map(int, (process / "stat").read_text().rpartition(")")[2].split()[11:13])) / os.sysconf("SC_CLK_TCK")


def memory_mb(process: Path, field: str) -> float:
    return 1.024e-3 * int((process / "smaps_rollup").read_text().partition(f"\n{field}:")[2].split()[0])


def host_mb(processes: list[Path]) -> float:
    """What the processes have allocated, with shared pages counted once, and the libraries of the largest one."""
    libraries_mb = max(memory_mb(one, "Rss") - memory_mb(one, "Anonymous") for one in processes)
    return libraries_mb + sum(memory_mb(one, "Pss_Anon") for one in processes)


def measure_hosts(folder: Path) -> Table:
    """Run the team in an empty folder."""
    (folder / "team.toml").write_text(SCENARIO)
    Environment(CORNER).save(folder / "corner.json")
    for command in (("keys", "init", "team.toml"), ("prepare", "team.toml", ".")):
        subprocess.run([*SIGHTLINE, *command], cwd=folder, check=True, stdout=subprocess.DEVNULL)
    with ExitStack() as stack:
        joins = {}
        for peer in HOSTS:
            join = subprocess.Popen([*SIGHTLINE, "join", ".", peer], cwd=folder / peer, stdout=subprocess.DEVNULL)
            joins[peer] = stack.enter_context(join)
            stack.callback(join.terminate)
        run = stack.enter_context(started([*SIGHTLINE, "run", "team.toml"], folder, os.environ))
        run.sleep_until(FROM_S)
        hosts = {peer: processes_of(join.pid) for peer, join in joins.items()}
        before_s = {one: processor_s(one) for host in hosts.values() for one in host.values()}
        run.sleep_until(UNTIL_S)
        cores = {one: (processor_s(one) - used_s) / (UNTIL_S - FROM_S) for one, used_s in before_s.items()}
        rows = [
            (
                HOSTS[peer],
                f"{memory_mb(host[peer], 'Rss'):.0f}",
                f"{cores[host[peer]]:.3f}",
                f"{host_mb([*host.values()]):.0f}",
                f"{sum(cores[one] for one in host.values()):.3f}",
            )
            for peer, host in hosts.items()
        ]
    return Table(TITLES, rows, [f"This is one run of {UNTIL_S - FROM_S:g} s."])


if __name__ == "__main__":
    with TemporaryDirectory() as place:
        conclude(measure_hosts(Path(place)))
