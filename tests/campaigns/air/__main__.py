"""Campaign: does a real team with keys fit into its radio, and does a voice get through?

    python -m tests.campaigns.air [TRIAL ...]

Each trial starts a team on hosts of its own, and prints a line of figures for each of its phases. The person walks, and
is ranged. `ns3_lag_s` is the median of the emulator's greatest lag in each second: distrust a line above 0.02.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

from tests.campaigns.air.medium import Medium, build_channel, lacking
from tests.campaigns.air.phases import Phase, figures_of, go_through, read_all
from tests.campaigns.air.team import Team, names_of
from tests.places import ROOT


class Trial(NamedTuple):
    phases: dict[str, Phase]
    robots: int = 4
    rate_mbit_s: int | None = None
    """Of ns-3; None: the medium is a bridge."""
    asks_doctor: bool = False
    without_udp: int | None = None
    """The host whose firewall passes only TCP."""


TRIALS = {
    "ns-3": Trial(
        {
            "all in range": Phase(20, is_chain=False),
            "a chain, with voice": Phase(40, talks=True),
            "a chain, with voice and bulk": Phase(20, talks=True, sends_bulk=True),
            "fades": Phase(4, talks=True, fades_s=(0.3, 3.0, 30.0)),
        },
        rate_mbit_s=6,
        asks_doctor=True,
    ),
    "bridge": Trial(
        {
            "all in range": Phase(20, is_chain=False),
            "a chain": Phase(20),
            "a chain that loses 20 %": Phase(40, talks=True, loss=0.2),
            "fades": Phase(4, talks=True, fades_s=(0.3, 0.3, 3.0, 3.0, 30.0)),
        }
    ),
    "voice": Trial({"a chain, with voice": Phase(40, talks=True)}, rate_mbit_s=6),
    "mesh": Trial({"a chain that routes": Phase(20, talks=True, is_routed=True)}),
    "eight": Trial({"a chain": Phase(30)}, robots=8),
    "short": Trial({"a chain that loses 20 %": Phase(8, talks=True, loss=0.2, fades_s=(3.0,))}, robots=2),
    "tcp": Trial({"a chain": Phase(12, talks=True)}, robots=1, asks_doctor=True, without_udp=1),
}

USUAL = ("ns-3", "bridge", "mesh", "eight")

INSIDE = "--inside"


def run_trial(name: str, folder: Path) -> dict[str, object]:
    """Phase → its figures, and what the doctor has printed. The trial gets a network namespace of its own."""
    command = ["unshare", "--net", sys.executable, "-m", "tests.campaigns.air", name, INSIDE, "--folder", str(folder)]
    paths = os.pathsep.join(filter(None, (str(ROOT), os.environ.get("PYTHONPATH"))))
    subprocess.run(command, cwd=ROOT, env=os.environ | {"PYTHONPATH": paths}, check=True)
    return json.loads((folder / "figures.json").read_text(encoding="utf-8"))


def _run_inside(trial: Trial, folder: Path) -> None:
    assert Path("/proc/self/ns/net").readlink() != Path(f"/proc/{os.getppid()}/ns/net").readlink(), "not isolated"
    found: dict[str, object] = {}
    channel = None if trial.rate_mbit_s is None else (build_channel(folder), trial.rate_mbit_s)
    with closing(Medium(len(names_of(trial.robots)), channel)) as medium:
        if trial.without_udp is not None:
            medium.block_udp(trial.without_udp)
        with closing(Team(medium, trial.robots, folder)) as team:
            if trial.asks_doctor:
                found["doctor"] = [line for line in team.doctor().splitlines() if " radio " in line[:16]]
            team.run()
            time.sleep(4.0)  # the person sets off
            passed = {name: go_through(phase, medium, team) for name, phase in trial.phases.items()}
            team.fall_silent()
        records = read_all(team)
        found |= {name: figures_of(one, medium, team, records) for name, one in passed.items()}
    (folder / "figures.json").write_text(json.dumps(found), encoding="utf-8")


def _describe(value: object) -> str:
    if isinstance(value, dict):
        return "  ".join(f"{name} {_describe(one)}" for name, one in value.items())
    if isinstance(value, list):
        return ", ".join(map(_describe, value))
    return f"{value:.3g}" if isinstance(value, float) else str(value)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("trials", nargs="*", default=USUAL, help=f"any of {', '.join(TRIALS)}")
    parser.add_argument("--folder", type=Path, help="keep the runs in this new folder")
    parser.add_argument(INSIDE, action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.inside:
        _run_inside(TRIALS[options.trials[0]], options.folder)
        os._exit(0)  # without waiting for zenoh's threads
    for name in options.trials:
        if why := lacking(needs_ns3=TRIALS[name].rate_mbit_s is not None):
            print(f"{name} is skipped, because {why}")
            continue
        with tempfile.TemporaryDirectory() as scratch:
            folder = (options.folder or Path(scratch)).resolve() / name
            folder.mkdir(parents=True)
            for phase, figures in run_trial(name, folder).items():
                print(f"{name}, {phase}: {_describe(figures)}", flush=True)


if __name__ == "__main__":
    main()
