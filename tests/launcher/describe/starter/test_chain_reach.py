"""The rough number of robots, on floors whose chains can be counted by hand, and in all commands that print it."""

from __future__ import annotations

import json
import re
import tomllib
from pathlib import Path

import pytest

from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.first_scenario import open_scenario, read_bare_map
from launcher.editor.draft import PlanDraft
from launcher.editor.team_choice import complete_team
from tests.launcher.command_line import sightline

WINDING = [[0, 0], [12, 0], [12, 8], [15, 8], [15, 10], [10, 10], [10, 2], [0, 2]]
"""A corridor that leads east, north, and east again. Its first leg has 24 of its 46 m²."""

BY_RADIO = '[radio]\nmodel = "path-loss"\nlinks = "radio"\nwall_db = 3.0\nmax_link_m = 10.0\n'
"""A relay at the first corner links the whole corridor. The base station links no position that sees the far end."""


@pytest.fixture(autouse=True)
def _beside_the_map(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("winding.json").write_text(json.dumps({"outer": WINDING}))


def write_scenario(person: str = "", tables: str = "") -> str:
    Path("team.toml").write_text(
        'map = "winding.json"\n[base]\nposition = [1, 1]\n[robots]\ncount = 1\n'
        f"[agent]\nstart = [4, 1]\nannounces = false\n{person}\n{tables}"
    )
    return "team.toml"


def test_by_radio_no_robot_has_to_see_the_person() -> None:
    reach = ChainReach(open_scenario(write_scenario(tables=BY_RADIO)))

    assert reach.robots_to_range.max() == 2
    assert reach.shares[1] == 1.0
    assert reach.count_roughly() == 1


def test_by_sight_each_corner_takes_a_relay_and_two_robots_go_ahead() -> None:
    reach = ChainReach(open_scenario(write_scenario()))

    assert reach.shares[0] == pytest.approx(24 / 46, abs=0.02)
    assert reach.count_roughly() == 2 + 2


def test_no_relay_is_counted_in_a_keep_out_zone() -> None:
    """The zone holds the second corner and the last leg, which the person still walks in."""
    reach = ChainReach(open_scenario(write_scenario(tables="[[zones]]\nbox = [10, 5, 15, 10]\n")))

    assert reach.spots[:, 0].max() > 14.0
    assert reach.shares[-1] == pytest.approx(40 / 46, abs=0.03)


@pytest.mark.parametrize("steps", [True, False])
def test_a_goal_that_only_the_radio_reaches_needs_steps_and_no_further_robot(steps: bool) -> None:
    person = f'behaviour = "script"\ngoals = [[14, 9]]\nsteps = {json.dumps(steps)}'

    warnings = " ".join(sightline("check", write_scenario(person, BY_RADIO)).stderr.split())

    assert ("out of the robots' sight; set steps = true" in warnings) == (not steps)
    assert ("agent.goals[0]" in warnings) == (not steps)


@pytest.mark.parametrize("radio", ["sight", "5ghz"])
def test_all_commands_and_the_editor_give_one_number_and_new_takes_it(radio: str) -> None:
    printed = [sightline("new", "winding.json", "--no-browser", "--profile", "jackal", "--radio", radio)]
    printed += [sightline(command, "winding.toml") for command in ("check", "map")]
    printed.append(sightline("size", "winding.toml", "--time", "0"))
    draft = PlanDraft(file="winding.json", robot="jackal", radio=radio)
    in_editor = complete_team(draft, read_bare_map("winding.json"))

    taken = tomllib.loads(Path("winding.toml").read_text())["robots"]["count"]
    for result in printed:
        assert re.findall(r"Rough answer, not simulated: about (\d+) robot", result.stdout) == [str(taken)]
        assert "Warning" not in result.stderr and "is expected to be covered" not in result.stdout
    assert in_editor.rough_count == in_editor.count == taken


def test_check_accepts_a_sound_scenario_for_which_there_is_no_rough_number() -> None:
    """The base station stands deep in a niche that no robot fits into, and the robot's start is given."""
    niche = [[0, 0], [4, 0], [4, -5], [4.3, -5], [4.3, 0], [12, 0], [12, 6], [0, 6]]
    Path("winding.json").write_text(json.dumps({"outer": niche}))
    scenario = Path(write_scenario())
    text = scenario.read_text().replace("[1, 1]", "[4.15, -4.5]").replace("count = 1", "starts = [[4.15, 3]]")
    scenario.write_text(text)

    result = sightline("check", str(scenario))

    assert "is sound" in result.stdout and "Rough answer: not computed" in result.stdout
