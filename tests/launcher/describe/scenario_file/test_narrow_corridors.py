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
    assert not warns or f"in 1 corridor: {width_m:.2f} m wide" in text
