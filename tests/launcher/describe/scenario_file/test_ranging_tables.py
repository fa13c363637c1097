"""``[ranging]`` is what the team is told, ``[ranging.simulated]`` what radios really do."""

from __future__ import annotations

from pathlib import Path

import pytest

from agents.mission import RangingModel
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario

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


def test_a_tag_brings_its_own_bound_and_passes_walls(tmp_path: Path) -> None:
    ranging = prepare(written(tmp_path, 'tag = "body"\n[radio]\nmodel = "sight"'), lambda _: None).mission.ranging
    assert (ranging.bound_m, ranging.through_walls, ranging.needs_sight) == (0.35, True, False)


@pytest.mark.parametrize(
    ("said", "refusal"),
    [
        ('tag = "helmet"\nneeds_sight = true', "needs_sight is true and ranging.tag"),
        ('tag = "helmet"\noutliers = 0.2', "outliers is given and ranging.tag"),
        ('tag = "wrist"', "ranging.tag"),
        ("at_tag = true", "ranging.tag is missing"),
        ('tag = "body"\nradios_at_once = 4', "add at_tag = true"),
        ('tag = "body"\nat_tag = true\nradios_at_once = 0', "radios_at_once"),
        ('noise_m = 0.1\nsimulated.model = "building"', "noise_m is given and ranging.simulated.model"),
        ('simulated = { model = "building", wall_m = 0.5 }', "simulated.wall_m is given"),
        ('needs_sight = true\nsimulated.model = "building"', "whose ranges pass walls"),
        ('tag = "helmet"\nbound_m = 0.1\nsimulated.model = "building"', "remove bound_m"),
    ],
)
def test_a_key_that_contradicts_the_tag_or_the_building_is_refused(tmp_path: Path, said: str, refusal: str) -> None:
    with pytest.raises(ScenarioFault, match=refusal):
        read_scenario(written(tmp_path, said))


REAL = 'simulated = false\ndevice = true\ndriver = "a_tag:Tag"'
AT_TAG = 'tag = "helmet"\nat_tag = true'


def with_person(folder: Path, person: str, ranging: str) -> Path:
    (folder / "a_tag.py").write_text("class Tag:\n    def __init__(self, name): ...\n    def ranges(self): return []\n")
    file = written(folder, ranging)
    file.write_text(file.read_text().replace("announces = false", person))
    return file


@pytest.mark.parametrize(
    ("person", "ranging", "refusal"),
    [
        ('driver = "a_tag:Tag"', AT_TAG, "for the tag of a real person"),
        ("options = { port = 1 }", "", "agent.driver is not"),
        ("simulated = false", AT_TAG, "nothing reads the tag"),
        (REAL, 'tag = "helmet"', "add at_tag = true"),
        (REAL.replace("device = true", ""), AT_TAG, "add device = true"),
        (REAL.replace("a_tag:Tag", "zenoh"), AT_TAG, "name a class of your own"),
    ],
)
def test_a_tag_that_nothing_can_read_is_refused(tmp_path: Path, person: str, ranging: str, refusal: str) -> None:
    with pytest.raises(ScenarioFault, match=refusal):
        prepare(with_person(tmp_path, person, ranging), lambda _: None)


def test_a_tag_that_chooses_its_radios_itself_gets_a_warning(tmp_path: Path) -> None:
    ready = prepare(with_person(tmp_path, REAL, f"{AT_TAG}\nradios_at_once = 2"), lambda _: None)
    assert any("ranges 2 of" in one and "chooses them itself" in one for one in ready.warnings)


def test_a_real_person_without_a_tag_gets_a_warning(tmp_path: Path) -> None:
    ready = prepare(with_person(tmp_path, REAL, AT_TAG), lambda _: None)
    assert [*ready.mission.drivers] == ["agent"] and not any("ranging.tag" in one for one in ready.warnings)
    file = with_person(tmp_path, "simulated = false", "")
    file.write_text(file.read_text().replace("[base]", '[base]\ndriver = "a_tag:Tag"'))
    assert any("ranging.tag is missing" in one for one in prepare(file, lambda _: None).warnings)
