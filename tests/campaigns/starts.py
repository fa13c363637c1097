"""Campaign: teams of every size set off from their automatic starts, with each body and each profile.

    python -m tests.campaigns.starts
    python -m tests.campaigns.starts disc jackal --counts 3 14

The command ends with status 1 if a team has jammed, or its mission has failed.
"""

from __future__ import annotations

import argparse
import tempfile
from concurrent.futures import ProcessPoolExecutor
from itertools import product
from pathlib import Path

from agents.hardware.profiles import PROFILES
from launcher.api import simulate_prepared
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS

KINDS = {"disc": "", "differential": 'body = "differential"'} | {name: f'profile = "{name}"' for name in PROFILES}
"""The lines of ``[robots]`` besides the count. The first has the defaults."""

LEFT_M = 0.3
"""A robot that has driven this far has left its start."""

JAMMED = 0.5
"""A team is jammed if it waits for itself this share of its time."""


def start_team(what: tuple[str, int, float]) -> list[str]:
    """What goes wrong when a team of a kind and a size follows a person out of a hall for the given seconds."""
    kind, count, duration_s = what
    with tempfile.TemporaryDirectory() as folder:
        floor = '{"outer": [[0, 0], [30, 0], [30, 30], [27, 30], [27, 14], [0, 14]], "holes": []}'
        Path(folder, "hall.json").write_text(floor)
        (file := Path(folder, "start.toml")).write_text(f"""\
map = "hall.json"
base = {{ position = [8.0, 7.0] }}
agent = {{ start = [16.0, 7.0], behaviour = "script", goals = [[28.5, 28.0]], announces = false, speed_m_s = 0.25 }}
[robots]
count = {count}
{KINDS[kind]}
""")
        figures = simulate_prepared(prepare(file, lambda _: None), 0, duration_s=duration_s)
    waited = figures.driving.waiting.get("teammate", 0.0)
    jam = [] if max(figures.distance_m.values()) > LEFT_M else ["no robot has left its start"]
    jam += [] if waited < JAMMED else [f"the robots waited for each other for {waited:.0%} of their time"]
    return [f"{count} of {kind}: {text}" for text in (*jam, *figures.failures, *figures.first_errors)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kinds", nargs="*", help=f"some of {', '.join(KINDS)}")
    parser.add_argument("--counts", type=int, nargs="+", default=range(1, MOST_ROBOTS + 1), help="the teams' sizes")
    parser.add_argument("--duration", type=float, default=14.0, help="seconds; a deadlock takes ten to count")
    parser.add_argument("--processes", type=int, default=2)
    options = parser.parse_args()
    if unknown := set(options.kinds) - set(KINDS):
        parser.error(f"there is no kind {min(unknown)!r}")
    teams = [*product(options.kinds or KINDS, options.counts, [options.duration])]
    has_failed = False
    with ProcessPoolExecutor(options.processes) as pool:
        for (kind, count, _), wrong in zip(teams, pool.map(start_team, teams), strict=True):
            print(*wrong or [f"{count} of {kind}: they get on"], sep="\n", flush=True)
            has_failed |= bool(wrong)
    return int(has_failed)


if __name__ == "__main__":
    raise SystemExit(main())
