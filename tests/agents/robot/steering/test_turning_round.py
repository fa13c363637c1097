"""A long robot that has stopped beside a corner drives clear of it, and then turns round."""

import json
import math

import pytest

from agents.simulated.bodies.differential import DifferentialDriver
from launcher.describe.scenario_file.preparation import prepare
from launcher.simulate.virtual_team import simulate
from tests.campaigns.keeping_up.doors import Errand
from tests.further import FURTHER

CROSSING = [(-9, -2.3), (2.3, -2.3), (2.3, 9), (0, 9), (0, 0), (-9, 0)]
"""The inner corner is at the origin."""


@pytest.mark.long
@pytest.mark.parametrize(
    ("position", "heading_deg"), [((0.3, -0.28), -139), pytest.param((0.2, -0.36), -145, marks=FURTHER)]
)
def test_a_jackal_beside_a_corner_gets_to_a_goal_behind_it(tmp_path, monkeypatch, position, heading_deg):
    (tmp_path / "floor.json").write_text(json.dumps({"outer": CROSSING}))
    (file := tmp_path / "corner.toml").write_text(f"""\
map = "floor.json"
base = {{ position = [-8.5, -1.0] }}
agent = {{ start = [-7.5, -1.0], behaviour = "script", goals = [[-7.0, -1.0]] }}
robots = {{ profile = "jackal", starts = [[0.5, -0.5]], scanner = true }}
radio = {{ model = "path-loss", links = "radio" }}
planning = {{ policy = "{Errand.__module__}:Errand" }}
""")
    Errand.goal = 1.2, 8.0
    ready = prepare(file, lambda _: None)
    build = DifferentialDriver.__init__

    def build_at_corner(body, _start, *others, **options):  # no scenario may start a robot this near to a wall
        build(body, position, *others, **options)
        body._heading_rad = math.radians(heading_deg)

    monkeypatch.setattr(DifferentialDriver, "__init__", build_at_corner)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=8.0)
    (robot,) = (one for one in trace.trails if one.role == "robot")
    assert robot.positions[-1, 1] > 2.0
