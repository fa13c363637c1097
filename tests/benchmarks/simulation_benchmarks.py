"""Missions in virtual time, against real time."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator
from functools import partial
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

from launcher.describe.scenario_file.preparation import Preparation, prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.simulate.virtual_team import simulate
from tests.benchmarks.timing import Case
from tests.places import SHARED

SECONDS = 30.0

HOSPITAL = SHARED / "maps" / "grids" / "hospital.yaml"
"""A floor with 1,278 vertices, from PAL Robotics' maps; no part of the project."""

ON_HOSPITAL_FLOOR = f"""
map = '{HOSPITAL}'
[base]
position = [-3.77, 6.15]
[agent]
start = [-4.25, 8.0]
behaviour = "wander"
speed_m_s = 0.6
announces = false
[robots]
count = 7
speed_m_s = 1.4
"""


def cases() -> Iterator[Case]:
    """Team and floor of office with exact discs, ideal radio and both kinds of agents, and a large floor.

    The targets are times of real time.
    """
    office = find_scenario("office").read_text(encoding="utf-8").replace('model = "sight"', 'model = "ideal"')
    office = re.sub(r"(?m)^(body|pose_noise_m) = .*$", "", office)
    missions = {
        "office, silent agent": (office, 15.0),
        "office, announcing agent": (office.replace("announces = false", "announces = true"), 30.0),
    }
    if HOSPITAL.exists():
        missions["hospital floor, silent agent"] = ON_HOSPITAL_FLOOR, 3.0
    for name, (text, times) in missions.items():
        with TemporaryDirectory() as folder:
            file = Path(folder) / "mission.toml"
            file.write_text(text, encoding="utf-8")
            team = prepare(file, lambda _: None)
        yield f"simulate {name}, {SECONDS:g} s", SECONDS / times, partial(_run, team, count())


def _run(team: Preparation, seeds: Iterator[int]) -> float:
    """Processor time of a mission. Each has another seed: what equal ones compute is remembered."""
    begin = time.process_time()
    simulate(team.mission, team.environment, duration_s=SECONDS, seed=next(seeds), casting=team.casting)
    return time.process_time() - begin
