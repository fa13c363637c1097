"""Random faults for the teams that the manual recommends: two to four robots of a profile, with links by radio.

The missions are made from a scenario's text, so they have all the defaults that users get.
"""

from __future__ import annotations

import tempfile
from pathlib import Path
from random import Random
from typing import Final

from msgspec import structs

from agents.mission import Mission
from agents.peer.composition import Casting
from launcher.describe.scenario_file.fault_timetable import DeadRadio, Kill
from launcher.describe.scenario_file.preparation import prepare
from tests.faults.chaos_mission import QUIET_S, ChaosCase, draw_case, hamper, robot_names
from tests.figures.scenarios import FLOOR12

STARTS: Final = {
    "floor12": ([6.6, 4.5], [8.0, 3.6]),
    "floor12_as_it_is": ([25.9, 1.3], [26.5, 2.8]),
    "floor11": ([13.2, 4.2], [13.5, 5.8]),
    "floor15": ([15.2, 3.8], [16.0, 2.4]),
}
"""Office floor → where the base station stands and where the person starts."""

GO2_BASE: Final = [25.3, 1.3]
"""Here the base station of ``floor12_as_it_is`` has room for four walking Go2."""

JACKALS_FLOORS: Final = ("floor12", "floor12_as_it_is")


def draw_profile_case(seed: int, duration_s: tuple[int, int] = (40, 60)) -> ChaosCase:
    """Faults of all kinds while the person tours a floor. In every other mission, a robot also fails for good.

    Most missions keep only a share of the faults, because a team that is never left alone hardly drives.
    """
    chance = Random(f"{seed}/profile")
    count = chance.randint(2, 4)
    share = chance.choice((0.25, 0.5, 1.0))
    case = draw_case(seed, (count, count), duration_s, clocks=False)
    faults = [fault for fault in case.faults if chance.random() < share]
    if chance.random() < 0.5:
        at_s = round(chance.uniform(0.3, 1.0) * (case.duration_s - QUIET_S), 2)
        faults.append(chance.choice((Kill, Kill, DeadRadio))(at_s=at_s, who=chance.choice(robot_names(count))))
    profile = chance.choices(("jackal", "go2", "turtlebot4", "turtlebot3"), (2, 1, 2, 1))[0]
    # No other floor has room for four Go2 at its base station.
    floors = {"jackal": JACKALS_FLOORS, "go2": ("floor12_as_it_is",)}.get(profile, tuple(STARTS))
    case = structs.replace(
        case,
        profile=profile,
        map=chance.choice(floors),
        steers=True,
        scanners=True,
        walls=True,
        announces=False,
        tag=chance.choice(("helmet", "body")),
        bystanders=chance.choice((0, 0, 2)),
        faults=tuple(sorted(faults, key=lambda fault: fault.at_s)),
    )
    return hamper(case) if chance.random() < 0.25 else case


def cast_profile_team(case: ChaosCase) -> tuple[Mission, Casting]:
    """The mission of such a case, and its peers. The walls' loss, the person's manner and steps follow from the seed.

    With an odd seed, each Go2 has an added lidar.
    """
    chance = Random(f"{case.seed}/scenario")
    base, start = STARTS[case.map]
    is_go2 = case.profile == "go2"
    base = GO2_BASE if is_go2 else base
    lidar = ", scan_reach_m = 20" * (is_go2 and case.seed % 2)
    with tempfile.TemporaryDirectory() as folder:
        (file := Path(folder, "team.toml")).write_text(f"""\
map = '{FLOOR12.with_stem(case.map)}'
seed = {case.seed}
duration_s = {case.duration_s}
base = {{ position = {base} }}
robots = {{ profile = "{case.profile}", count = {case.robots}, scanner = true{lidar} }}
radio = {{ model = "path-loss", links = "radio" }}
ranging = {{ tag = "{case.tag}", simulated.model = "building" }}
world = {{ bystanders = {case.bystanders}, radio.wall_db = {chance.choice((12, 15, 18))} }}
[agent]
start = {start}
behaviour = "tour"
speed_m_s = 1.3
announces = false
heeds = {chance.choice(("true", "true", "false"))}
steps = {chance.choice(("true", "false", "false"))}
""")
        ready = prepare(file, lambda _: None)
    mission = structs.replace(ready.mission, epoch_unix_s=0.0)
    return mission, ready.casting.recast(mission)
