"""The sizes and seeds at which campaigns make tables of the manual. Each function is named after its table."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

from agents.hardware.profiles import PROFILES
from tests.campaigns import hostile_pilot, placed_routers, real_walks, router_cost, slow_hosts, step_counts
from tests.campaigns.corridors import draw_scene, measure_corridors
from tests.campaigns.keeping_up.barn import measure_worlds
from tests.campaigns.keeping_up.chase import SCENARIOS, measure_chases
from tests.campaigns.keeping_up.doors import Doors, measure_doors
from tests.campaigns.keeping_up.queues import measure_hold_ups, measure_queues
from tests.figures.table import MissingInput, Size, Table
from tests.places import ROOT

HOSTILE_SCENES = {
    500_000: 100, 1_500_000: 20, 2_500_000: 100, 3_500_000: 50, 4_500_000: 100,
    5_700_000: 1700, 6_700_000: 150, 7_700_000: 150, 8_700_000: 50, 9_700_000: 150,
}  # fmt: skip
"""The first seed of each kind of scene → the number of scenes."""

ON_WHEELS = [name for name in PROFILES if name != "go2"]
"""The figures of a Go2 depend on its lidar, and have a campaign of their own."""


def _seeds(first: int, usual: int, size: Size) -> range:
    return range(first, first + size.count(usual))


def routers(size: Size, _folder: Path) -> Table:
    return placed_routers.measure_floors(placed_routers.FLOORS[: size.count(3)], size.seconds(150.0))


def phone_walks(size: Size, _folder: Path) -> Table:
    if not (floors := real_walks.list_floors()):
        raise MissingInput(real_walks.MISSING)
    return real_walks.measure_floors(floors, size.count(2))


def counted_steps(_size: Size, _folder: Path) -> Table:
    if not (step_counts.LOGS / "validation").is_dir():
        raise MissingInput(step_counts.MISSING.format(step_counts.LOGS))
    return step_counts.measure_logs(step_counts.LOGS)


def hostile(size: Size, _folder: Path) -> Table:
    return hostile_pilot.measure_scenes([_seeds(first, count, size) for first, count in HOSTILE_SCENES.items()])


def doors(size: Size, _folder: Path) -> Table:
    plain = [Doors(profile, _seeds(200, 3, size)) for profile in ON_WHEELS]
    return measure_doors([*plain, Doors("jackal", _seeds(200, 10, size), rough_m=0.75)])


def barn(size: Size, _folder: Path) -> Table:
    return measure_worlds(every=max(1, round(1.0 / size.scale)))


def queues(size: Size, _folder: Path) -> Table:
    return measure_queues(_seeds(300, 10, size))


def hold_ups(size: Size, _folder: Path) -> Table:
    return measure_hold_ups(ON_WHEELS, _seeds(300, 25, size))


def corridors(size: Size, _folder: Path) -> Table:
    return measure_corridors([draw_scene(seed) for seed in _seeds(400, 18, size)])


def chase(size: Size, _folder: Path) -> Table:
    """Floors of the yardstick, and the scenario files that SIGHTLINE_CHASE lists with colons between them."""
    further = [Path(name) for name in os.environ.get("SIGHTLINE_CHASE", "").split(os.pathsep) if name]
    if missing := [file for file in further if not file.is_file()]:
        raise MissingInput(f"there is no {missing[0]}; correct SIGHTLINE_CHASE")
    return measure_chases([*SCENARIOS, *further], size.seconds(80.0), _seeds(1, 1, size))


def gazebo(size: Size, folder: Path) -> Table:
    """The campaign runs in a network of its own, and hands its table over in a file."""
    if not Path(os.environ.get("SIGHTLINE_GAZEBO") or Path(sys.prefix, "gazebo")).is_dir():
        raise MissingInput("Gazebo is not installed; run `make gazebo` once, or set SIGHTLINE_GAZEBO")
    home = ROOT / "tests" / "campaigns" / "gazebo"
    file = folder / "table.json"
    options = ["--pace=0.15", f"--runs={size.count(5)}", f"--duration={size.seconds(30.0)}", f"--table={file}"]
    ended = subprocess.run([home / "run.sh", sys.prefix, home / "doors.toml", *options], cwd=ROOT, check=False)
    if not file.exists():
        ended.check_returncode()
        raise MissingInput("this machine lacks what the line above names")
    return Table(**json.loads(file.read_text(encoding="utf-8")))


def slow_host(_size: Size, folder: Path) -> Table:
    return slow_hosts.measure_team("lab", slow_hosts.find_pi_share(), folder)


def router_host(_size: Size, folder: Path) -> Table:
    return router_cost.measure_hosts(folder)
