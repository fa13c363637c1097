"""Where ``plan`` takes the persons to stand."""

from __future__ import annotations

from pathlib import Path

import pytest

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.plan.plan_places import read_places
from tests.launcher.plan.plan_command import CREW


def test_the_persons_of_a_scenario_stand_at_their_farthest_goals_unless_an_option_moves_them(tmp_path: Path) -> None:
    file = tmp_path / "crew.toml"
    file.write_text(CREW, encoding="utf-8")
    places = read_places(str(file), None, ())
    assert (places.base, places.names, places.agents) == ((1.5, 11.0), ("anna", "ben"), ((15.5, 18.5),) * 2)
    assert read_places(str(file), None, ["ben=31,12.5"]).agents == ((15.5, 18.5), (31.0, 12.5))
    with pytest.raises(ScenarioFault, match="no such person; name one of anna, ben"):
        read_places(str(file), None, ["cleo=1,1"])
    with pytest.raises(ScenarioFault, match="a name of their own"):
        read_places("office", "1,1", ["anna=1,1", "2,2"])


def test_a_scenario_with_zones_is_refused(tmp_path: Path) -> None:
    file = tmp_path / "crew.toml"
    file.write_text(f'{CREW}\n[[zones]]\nroom = "Library"\n', encoding="utf-8")
    with pytest.raises(ScenarioFault, match=r"has zones, .+; name the map instead"):
        read_places(str(file), None, ())
