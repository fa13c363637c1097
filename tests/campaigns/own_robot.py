"""Campaign: a program that imports only zenoh is the agent of a live team with credentials, and is killed.

    python -m tests.campaigns.own_robot
    python -m tests.campaigns.own_robot --signed

The program, ``examples/own_robot.py``, is killed and started again. Later the same happens to its peer. With
``--signed`` the driver listens on all interfaces, so the program has to sign. The command prints what the recording
shows, and ends with status 1 if the team has missed one of the events.
"""

from __future__ import annotations

import argparse
import json
import subprocess
import sys
import tempfile
import time
from itertools import pairwise
from pathlib import Path
from typing import Final

from agents.core.records import Told, Track
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review.judging.storage.recordings import read_records
from protocol.buses.zenoh_settings import free_endpoints
from protocol.messages import AlarmReport
from tests.figures.trees import environment_of
from tests.places import ROOT

KILLED_S: Final = 8.0
RESTARTED_S: Final = 13.0
PEER_KILLED_S: Final = 24.0
DURATION_S: Final = 34.0
WAYPOINTS: Final = ("4.5,10.5", "6.8,10.4", "8,7.4", "20,7.4")
RESTARTS_AT: Final = 2
"""The waypoint at which the second program begins. It is within the robot's reach, wherever the first has ended."""

SIGHTLINE: Final = (sys.executable, "-m", "launcher.cli")


def run_team(folder: Path, *, is_signed: bool) -> RunFolder:
    """Run the example's team with credentials, and kill its agent's program once."""
    (endpoint,) = free_endpoints(1)
    listen = endpoint.replace("127.0.0.1", "0.0.0.0") if is_signed else endpoint
    text = (ROOT / "examples" / "own_robot.toml").read_text().replace("duration_s = 60", f"duration_s = {DURATION_S}")
    text = text.replace("[robots]", f'pose_options = {{ listen = "{listen}" }}\n[robots]')
    fault = f'[[faults]]\nkind = "kill"\nat_s = {PEER_KILLED_S}\nfor_s = 2.0\nwho = "agent"\n'
    (folder / "own.toml").write_text(f'{text}[network]\nkeys = "keys"\n{fault}')
    shell = {"cwd": folder, "env": environment_of(ROOT)}
    for words in (["init"], ["add", "agent_driver"]):
        subprocess.run([*SIGHTLINE, "keys", *words, "own.toml"], check=True, **shell)
    signing = [ROOT / "examples" / "with_keys.py", "keys", "agent_driver"] if is_signed else []
    program = [sys.executable, *signing, ROOT / "examples" / "own_robot.py", "--connect", endpoint]
    run = RunFolder(folder / "runs" / "own")
    team = subprocess.Popen([*SIGHTLINE, "run", "own.toml", "--name", "own"], **shell)
    robot = subprocess.Popen([*program, *WAYPOINTS], **shell)
    try:
        while not (run.path / "recordings" / "agent.0.rrd").exists():
            if team.poll() is not None:
                raise RuntimeError("the run did not take place")
            time.sleep(0.1)
        epoch_unix_s = run.read_mission().epoch_unix_s
        time.sleep(max(epoch_unix_s + KILLED_S - time.time(), 0.0))
        robot.kill()
        robot.wait()
        time.sleep(RESTARTED_S - KILLED_S)
        robot = subprocess.Popen([*program, *WAYPOINTS[RESTARTS_AT:]], **shell)
        team.wait()
    finally:
        robot.kill()
        team.terminate()
    return run


def judge(run: RunFolder) -> dict[str, bool]:
    """Print the times of the events, and say which expectations hold."""
    records = read_records(run.recording)
    metrics = json.loads((run.path / "metrics.json").read_text())
    tracks = [(at_s, one) for at_s, peer, one in records if peer == "agent" and isinstance(one, Track)]
    gaps = [(before, after) for (before, _), (after, _) in pairwise(tracks) if after > before + 1.0]
    reports = [(at_s, one.body) for at_s, _, one in records if isinstance(one, Told)]
    alarms_s = [
        at_s
        for at_s, report in reports
        if isinstance(report, AlarmReport) and any(one.cause == "sensor_failed" for one in report.alarms)
    ]
    print("no position:", ", ".join(f"{before:.2f} to {after:.2f} s" for before, after in gaps))
    print(f"alarm sensor_failed: {f'{alarms_s[0]:.2f} to {alarms_s[-1]:.2f} s' if alarms_s else 'never'}")
    print(*metrics["driver_troubles"], sep="\n")
    starts_s = [before for before, _ in gaps]
    return {
        "positions cease with the program": any(abs(one - KILLED_S) < 1.0 for one in starts_s),
        "positions return with it": any(RESTARTED_S < at_s < PEER_KILLED_S for at_s, _ in tracks),
        "the alarm comes and goes": bool(alarms_s) and KILLED_S < alarms_s[0] <= alarms_s[-1] < PEER_KILLED_S,
        "the verdict names the silence": any("nothing arrives" in one for one in metrics["driver_troubles"]),
        "a new peer gets the route": any(at_s > PEER_KILLED_S + 2.0 and one.path for at_s, one in tracks),
        "nothing fails": not metrics["failures"],
    }


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--signed", action="store_true", help="the program signs its messages, as on another machine")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        found = judge(run_team(Path(folder), is_signed=options.signed))
    for expectation, holds in found.items():
        print(f"{'ok    ' if holds else 'MISSED'} {expectation}")
    return int(not all(found.values()))


if __name__ == "__main__":
    raise SystemExit(main())
