"""``check`` says which planner will serve the mission, and why."""

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from tests.yardstick.rows import PACKAGED, SCENARIOS


def check(scenario):
    done = CliRunner().invoke(app, ["check", str(scenario)])
    assert done.exit_code == 0, done.output
    return " ".join(done.output.split())


@pytest.mark.parametrize(
    ("scenario", "said"),
    [
        ("lab_tour", "The robots take posts, because they are too slow to follow the person."),
        (SCENARIOS / "jackals_floor12.toml", "The robots take posts, because a chain with an escort needs 3 robots"),
        ("benchmark/ring_sight", "The robots take no posts"),
    ],
    ids=["slow", "few", "enough"],
)
def test_check_says_whether_the_robots_take_posts(scenario, said):
    assert said in check(scenario)


def test_a_single_fast_robot_takes_no_posts_on_an_unexplored_floor(tmp_path):
    by_sight = (PACKAGED / "explore.toml").read_text()
    by_radio = by_sight.replace('model = "sight"', 'model = "path-loss"\nlinks = "radio"')
    file = tmp_path / "explore.toml"
    file.write_text(by_radio.replace("count = 6", "count = 1"))

    assert "The robots take no posts" in check(file)
