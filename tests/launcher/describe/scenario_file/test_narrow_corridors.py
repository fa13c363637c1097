"""``check`` names the corridors in which a person cannot pass the robots, and refuses no team for them."""

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from tests.campaigns.corridors import stage, write_scenario


@pytest.mark.parametrize(
    ("profile", "width_m", "warns"),
    [("jackal", 1.1, True), ("jackal", 1.25, False), ("turtlebot4", 1.1, False), ("turtlebot4", 0.9, True)],
)
def test_check_warns_of_a_corridor_without_a_lane(tmp_path, profile, width_m, warns):
    done = CliRunner().invoke(app, ["check", str(write_scenario(stage("out", width_m, profile), tmp_path))])
    text = " ".join(done.output.split())
    assert done.exit_code == 0 and "is sound" in text, text
    assert ("to pass a robot" in text) == warns
    assert not warns or f"1 corridor is narrower: {width_m:.2f} m wide" in text


def test_check_warns_of_a_corridor_that_only_the_small_robot_of_a_mixed_fleet_can_enter(tmp_path):
    scene = stage("out", 0.8)._replace(goals=[(2.0, 6.0)], tables='[robots.robot2]\nprofile = "turtlebot3"')
    done = CliRunner().invoke(app, ["check", str(write_scenario(scene, tmp_path))])
    assert "needs 0.84 m to pass a robot like robot2. 1 corridor is narrower: 0.80 m" in " ".join(done.output.split())


def test_the_inside_of_a_wall_is_no_corridor():
    """A wall of this floor lies right on the grid's points."""
    done = CliRunner().invoke(app, ["check", "benchmark-hard/blocks_small"])
    assert "is sound" in " ".join(done.output.split()) and "Warning" not in done.output
