"""The share of the floor that `check` says a team reaches."""

import re
import shutil
from pathlib import Path

import pytest

import launcher
from agents.peer.composition import Casting
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.team_reach import describe_share
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.missions import make_mission


def test_two_links_of_ten_metres_reach_half_of_a_corridor_of_forty():
    mission = make_mission((0.5, 1.0), (3.0, 1.0), [(2.0, 1.0)], radio=RadioModel(max_link_m=10.0))
    text = describe_share(Casting(mission, Environment([(0, 0), (40, 0), (40, 2), (0, 2)])).roadmap)
    # The relay's placement may fall short by a quarter of a link.
    assert 44 <= int(re.fullmatch(r"about (\d+) % of the floor", text)[1]) <= 52


@pytest.mark.long
def test_robots_on_wheels_see_only_their_own_storey_of_three(tmp_path):
    scenarios = Path(launcher.__file__).parent / "scenarios"
    file = tmp_path / "wheels.toml"
    shutil.copytree(scenarios / "townhouse", tmp_path / "townhouse")
    file.write_text((scenarios / "storeys.toml").read_text().replace("climbs = true", ""))
    text = describe_share(prepare(file, lambda _: None).casting.roadmap)
    assert re.search(r"all of 'ground', .*none of 'second'\) by radio, but about 3\d % with the person in sight", text)
