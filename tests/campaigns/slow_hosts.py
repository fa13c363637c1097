"""Runs a live team in which each peer has a share of a core, and a robot leads.

    python -m tests.campaigns.slow_hosts [SCENARIO] [--share 0.2]

The default share stands in for a Raspberry Pi 4 on each robot. The campaign needs the right to create control groups,
which root has. The base station is paused once, so that a robot takes over. The campaign fails if any other lease is
lost, or if a command to drive expires before the next one comes.
"""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from agents.core.role import Drive
from agents.peer.shell import PeerShell
from launcher import cli
from launcher.run.hosts.kit.processor import CGROUPS, measure_speed, survey_processor
from protocol.election import LEASE_S
from tests.figures.live_runs import LiveRun, started
from tests.figures.table import MissingInput, Table, conclude, judged
from tests.figures.trees import environment_of
from tests.places import ROOT

PI_SPEED = 0.2 * 3.7 / 2.0
"""A Raspberry Pi 4 is taken for a fifth of a core of a 3.7 GHz Xeon. `measure_speed` counts in cores of a 2 GHz one."""

PERIOD_US = 10_000
"""Of the quota. With the usual 100 ms, a peer would do the work of a control period at full speed."""

LEAST_SHARE = 0.1
"""Linux takes no quota below 1 ms."""

WEIGHT = 3
"""Beside other programs of this host, which a robot's computer would not have to run."""

PAUSED_S = 4.0
PAUSE_S = 3.0
TAKEOVER = f'[[faults]]\nkind = "pause"\nwho = "base"\nat_s = {PAUSED_S}\nfor_s = {PAUSE_S}\n'
SPARE = "seconds left of the last command: "

TITLES = (
    "cores for each peer", "drive commands", "late commands", "latest by, s", "plans", "median time to plan, s",
    "longest time to plan, s", "leases lost by a leader", "times that a follower lacked a leader", "aim",
)  # fmt: skip


def launch() -> None:
    """Be ``sightline``, with peers that log how much was left of each command to move when the next one came."""
    drive = PeerShell._drive
    expires_s = None

    def timed(shell: PeerShell, command: Drive, decided_s: float) -> None:
        nonlocal expires_s
        drive(shell, command, decided_s)
        now_s = shell._now()
        if expires_s is not None:
            os.write(1, f"\n{SPARE}{expires_s - now_s}\n".encode())
        expires_s = now_s + command.for_s if any(command.velocity) else None

    PeerShell._drive = timed
    cli.main()


@contextmanager
def control_group(name: str, share: float) -> Iterator[Path]:
    """A new control group with this share of a core. Yields the file that takes its processes."""
    is_unified = (CGROUPS / "cgroup.controllers").exists()
    group = (CGROUPS if is_unified else CGROUPS / "cpu") / f"sightline-{os.getpid()}-{name}"
    quota_us = round(share * PERIOD_US)
    group.mkdir()
    try:
        if is_unified:
            (group / "cpu.max").write_text(f"{quota_us} {PERIOD_US}")
            (group / "cpu.weight").write_text(str(100 * WEIGHT))
        else:
            (group / "cpu.shares").write_text(str(1024 * WEIGHT))
            (group / "cpu.cfs_period_us").write_text(str(PERIOD_US))
            (group / "cpu.cfs_quota_us").write_text(str(quota_us))
        yield group / "cgroup.procs"
    finally:
        group.rmdir()


def find_pi_share() -> float:
    """The share of a core here that stands in for a Raspberry Pi 4, or else the least that Linux gives."""
    return max(round(PI_SPEED / measure_speed(), 2), LEAST_SHARE)


def await_peers(run: LiveRun) -> dict[str, int]:
    """The process id of each peer, as soon as all have one."""
    for tenths in range(20):
        run.sleep_until(0.1 * tenths)
        with suppress(RuntimeError):
            return run.peers()
    return run.peers()


def run_team(scenario: str, share: float, folder: Path) -> tuple[dict, list[float]]:
    """The figures of a run, and the seconds that were left of each command of a robot."""
    (folder / "takeover.toml").write_text(TAKEOVER)
    command = [sys.executable, "-c", "from tests.campaigns.slow_hosts import launch; launch()", "run", scenario]
    with ExitStack() as groups, started([*command, "--chaos", "takeover.toml"], folder, environment_of(ROOT)) as run:
        for name, process in sorted(await_peers(run).items(), key=lambda peer: peer[0] == "base"):
            run.sleep_until(1.0 * (name == "base"))  # it has to lead first, and draws the map meanwhile
            groups.enter_context(control_group(name, share)).write_text(str(process))
        metrics = run.metrics()
    lines = [line for log in run.folder.glob("logs/robot*.log") for line in log.read_text().splitlines()]
    return metrics, [float(line.removeprefix(SPARE)) for line in lines if line.startswith(SPARE)]


def count_lapses(folder: Path) -> int:
    """How often the lease of a leader that was not paused has run out at a follower."""
    logs = folder.glob("runs/latest/logs/*.log")
    lapses = [line for log in logs for line in log.read_text().splitlines() if "leader lease expired" in line]
    return sum(float(line.split()[0]) < PAUSED_S or "leader: base" not in line for line in lapses)


def measure_team(scenario: str, share: float, folder: Path) -> Table:
    """One run in an empty folder. Raises `MissingInput` without the right to create control groups."""
    try:
        with control_group("trial", share):
            host = survey_processor()
    except OSError as problem:
        remedy = "run this as root, with a share of at least 0.1"
        raise MissingInput(f"no control group can be made ({problem}); {remedy}") from problem
    metrics, spare_s = run_team(scenario, share, folder)
    terms = metrics["reigns"]
    plans = metrics["planning"]
    late_s = [-one for one in spare_s if one < 0.0]
    for term in terms:
        print(f"{term['leader']} led from {term['from_s']:.1f} to {term['until_s']:.1f} s.", flush=True)
    ended = [one for one in terms if one["until_s"] < metrics["duration_s"] - LEASE_S]
    lost = sum(one["leader"] != "base" or not PAUSED_S < one["until_s"] < PAUSED_S + PAUSE_S for one in ended)
    planning = (str(plans["count"]), f"{plans['median_s']:.2f}", f"{plans['max_s']:.2f}") if plans else ("0", "–", "–")
    row = (
        f"{share:g}",
        str(len(spare_s)),
        str(len(late_s)),
        f"{max(late_s, default=0.0):.2f}",
        *planning,
        str(lost),
        str(count_lapses(folder)),
        judged("nothing late or lost", met=bool(spare_s) and not (lost or late_s)),
    )
    note = (
        f"This is one run of {metrics['duration_s']:.0f} s, on cores like those of a {2.0 * host.speed:.1f} GHz Xeon. "
        f"Other programs took {host.busy:.1f} cores."
    )
    failures = list(metrics["failures"])
    if not (spare_s and plans and terms and terms[-1]["leader"] != "base"):
        failures.append("the team did not plan and drive with a robot as its last leader")
    return Table(TITLES, [row], [note], failures)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenario", nargs="?", default="lab", help="a packaged scenario, or a file's absolute path")
    parser.add_argument("--share", type=float, help="of a core for each peer, at least 0.1; default: a Raspberry Pi 4")
    options = parser.parse_args()
    folder = Path(tempfile.mkdtemp(prefix="sightline-slow-"))
    print(f"The run goes into {folder}.", flush=True)
    try:
        return conclude(measure_team(options.scenario, options.share or find_pi_share(), folder))
    except MissingInput as problem:
        parser.error(str(problem))


if __name__ == "__main__":
    sys.exit(main())
