"""``[ranging]`` is what the team is told, ``[ranging.simulated]`` what radios really do."""

from __future__ import annotations

from pathlib import Path

import pytest

from agents.mission import RangingModel
from launcher.scenario_file.preparation import prepare
from launcher.scenario_file.scenario import ScenarioFault, read_scenario

SCENARIO = """
map = "room3"
[base]
position = [10.0, 36.0]
[agent]
start = [14.0, 36.0]
announces = false
[robots]
count = 2
[ranging]
"""


def written(folder: Path, ranging: str) -> Path:
    file = folder / "radios.toml"
    file.write_text(SCENARIO + ranging, encoding="utf-8")
    return file


def test_old_keys_keep_their_meaning(tmp_path: Path) -> None:
    for said, noise_m in (("bound_m = 0.3", 0.15), ("bound_m = 0.3\nnoise_m = 0.1", 0.1)):
        ranging = prepare(written(tmp_path, said), lambda _: None).mission.ranging
        assert ranging == RangingModel(rate_hz=4.0, bound_m=0.3, noise_m=noise_m, clock_bound_s=0.05)


def test_what_is_told_and_what_is_true_are_apart(tmp_path: Path) -> None:
    said = """bias_m = { robot2 = 0.3 }
    scale = 1.07
    through_walls = true
    [ranging.simulated]
    noise_m = 0.5
    bias_m = 0.35
    outliers = 0.03
    """
    ranging = prepare(written(tmp_path, said), lambda _: None).mission.ranging
    assert ranging.bias_m == {"robot2": 0.3} and ranging.scale == dict.fromkeys(("base", "robot1", "robot2"), 1.07)
    assert ranging.through_walls and not ranging.simulated.through_walls
    assert (ranging.noise_m, ranging.bound_m, ranging.simulated.outliers) == (0.5, 0.2, 0.03)
    assert ranging.simulated.bias_m == dict.fromkeys(("base", "robot1", "robot2"), 0.35)


@pytest.mark.parametrize(
    ("ranging", "message"),
    [
        (
            "bias_m = { robot9 = 1.0 }",
            "bias_m names 'robot9', which has no radio; choose among base, robot1, robot2, agent",
        ),
        ("scale = { agent = 1.1 }", "names 'agent'"),
        ('bias_m = "long"', "ranging.bias_m is text in quotes; it must be a number or a table"),
        ('bias_m = { robot1 = "a" }', "is text in quotes; it must be a number$"),
        ("scale = 107", "out of range"),
        ("scale = 7.0", "ranging.scale is 7; it must be measured metres per true metre, 0.5 to 2"),
        ("through_wall = true", "unknown key 'through_wall' in .ranging.; did you mean 'through_walls'"),
        ("noise_m = 0.1\n[ranging.simulated]\nnoise_m = 0.1", "set the same thing; remove one"),
        ("[ranging.simulated]\nwall_m = 0.3", "no range passes a wall; add through_walls = true there"),
    ],
)
def test_each_fault_is_a_sentence_with_its_remedy(tmp_path: Path, ranging: str, message: str) -> None:
    with pytest.raises(ScenarioFault, match=message):
        read_scenario(written(tmp_path, ranging))
