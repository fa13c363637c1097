"""Scenes and policies for the fast world. Base station and robot start in one leg of an L, and the person walks off."""

from __future__ import annotations

import json
from pathlib import Path

from agents.estimators import PositionEstimate
from agents.policies import Posts
from launcher.simulate.evaluation.axes import read_size, read_walk
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.missions import prepare_cell
from tests.launcher.simulate.evaluation.scenes import CORNER

HERE = __name__

SCENARIO = """
map = "corner.json"
duration_s = 10.0
base = {{ position = [1.0, 2.0] }}
robots = {{ starts = {starts}, speed_m_s = 1.4 }}
{more}

[agent]
start = [8.5, 3.0]
start_after_s = 1.0
speed_m_s = 1.0
announces = {announces}
{walk}
"""

SEEN = []
"""The situations that `Watch` has got."""


def write_scene(folder: Path, more="", *, starts=((4.0, 2.0),), announces=False, goal=(8.5, 13.0)) -> Path:
    (folder / "corner.json").write_text(json.dumps(CORNER))
    walk = 'behaviour = "tour"' if goal is None else f'behaviour = "script"\ngoals = [{list(goal)}]'
    text = SCENARIO.format(starts=json.dumps(starts), more=more, announces=str(announces).lower(), walk=walk)
    (file := folder / "corner.toml").write_text(text)
    return file


def prepare(file, policy, world="fast", duration_s=10.0):
    floor = read_floor(str(file))
    return prepare_cell(floor, read_walk("scenario"), policy, read_size("scenario"), duration_s, world=world)


def read_positions(info):
    """The positions in an environment's info, as tuples."""
    return {name: tuple(position.tolist()) for name, position in info["positions"].items()}


class Watch:
    """Sends every robot to one position, and remembers the situations."""

    def __init__(self, _site, x_m=4.0, y_m=2.0):
        self.goal = x_m, y_m
        SEEN.clear()

    def plan(self, situation):
        SEEN.append(situation)
        return Posts({}, dict.fromkeys(situation.robots, self.goal))


class ThereAndBack(Watch):
    def plan(self, situation):
        self.goal = (8.5, 8.0) if situation.time_s < 6.0 else (4.0, 2.0)
        return super().plan(situation)


class Needy:
    def __init__(self, site, needs):
        self.site = site
        self.needs = needs

    def plan(self, situation):
        if situation.time_s > 2.0:
            {
                "request": lambda: situation.request.targets,
                "plan_request": lambda: situation.plan_request,
                "ways": lambda: situation.whereabouts.ways,
                "luck": lambda: situation.notes.get("missing").luck,
            }[self.needs]()
        return Posts({})


class Shifted:
    """An estimator that answers with the position of its options."""

    def __init__(self, _site, x_m, y_m=3.0):
        self.position = x_m, y_m

    def update(self, _ranges, _time_s):
        return PositionEstimate(self.position)
