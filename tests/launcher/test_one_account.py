"""All views of a mission say the same. ``python -m tests.campaigns.views`` compares them in all packaged scenarios."""

import shutil

import pytest

from tests.campaigns.views import SCENARIOS, compare, watch
from tests.step_scenarios import ROUTERS_ALONE

FAULTS = """
[[faults]]
kind = "kill"
at_s = 6.0
for_s = 3.0
who = "base"
"""


@pytest.mark.long
def test_all_views_agree_in_a_building_while_the_base_station_dies_and_comes_back(tmp_path):
    shutil.copytree(SCENARIOS / "townhouse", tmp_path / "townhouse")
    (file := tmp_path / "storeys.toml").write_text((SCENARIOS / "storeys.toml").read_text() + FAULTS)
    shown = watch(file, 14.0)
    assert [text for text, agree in compare(shown) if not agree] == []
    for view in ("terminal", "TAK", "console", "recording"):
        assert {True, False} <= {holds for _, holds in shown["the contact with agent", view]}, view
    assert any(words.startswith("Ground storey, Stair hall") for _, words in shown["the room of agent", "terminal"])
    for view in ("TAK", "messages", "recording"):
        assert any(words.startswith("Ground storey, Stair hall") for _, words in shown["where agent is", view]), view


@pytest.mark.long
def test_all_views_name_the_room_of_a_person_with_steps_in_a_team_without_a_kit(tmp_path):
    (file := tmp_path / "walk.toml").write_text(ROUTERS_ALONE)
    shown = watch(file)
    assert [text for text, agree in compare(shown) if not agree] == []
    assert any(words.startswith("North corridor (") for _, words in shown["the room of agent", "terminal"])
    for view in ("TAK", "messages", "console", "recording"):
        assert any(words.startswith("North corridor (") for _, words in shown["where agent is", view]), view


def test_a_view_that_differs_for_longer_than_a_report_takes_is_found():
    terminal = [(0.1 * step, step < 50) for step in range(100)]
    for late_s, differences in ((0.5, 0), (3.0, 2)):
        shown = {("contact", "terminal"): terminal, ("contact", "console"): [(0.0, True), (5.0 + late_s, False)]}
        assert sum(not agree for _, agree in compare(shown)) == differences
