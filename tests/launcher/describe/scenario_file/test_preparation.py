"""What a start checks and builds, it checks and builds once."""

from __future__ import annotations

import json
from collections import Counter
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from typer.testing import CliRunner

from agents.leader.planner import team_planner
from agents.peer.composition import Casting
from agents.policies import roadmap
from launcher.cli import app
from launcher.describe.scenario_file import ground, preparation, scenario
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.describe.starter.map_origin import to_save
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.further import further
from tests.launcher.simulate.virtual_team.corner_missions import digest
from tests.planning.map_files.grids import write_grid


@pytest.mark.long
def test_missions_of_several_seeds_share_one_check_and_all_that_it_builds(monkeypatch: pytest.MonkeyPatch) -> None:
    calls: Counter[str] = Counter()

    def count(owner: Any, name: str) -> None:
        function = getattr(owner, name)

        def counted(*arguments: Any, **named: Any) -> Any:
            calls[name] += 1
            return function(*arguments, **named)

        monkeypatch.setattr(owner, name, counted)

    count(scenario, "timetable_of")
    count(preparation, "checked")
    count(Casting, "__init__")
    count(team_planner, "build_policy")
    count(roadmap, "spread")
    done = CliRunner().invoke(app, ["simulate", "room1", "--duration", "1", "--seeds", "3"])
    assert done.exit_code == 0, done.output
    assert calls == dict.fromkeys(["timetable_of", "checked", "__init__", "build_policy", "spread"], 1)


@pytest.mark.long
def test_what_missions_share_changes_none_of_them() -> None:
    prepared = prepare(find_scenario("room1"), lambda _: None)
    for seed in (3, 4):
        alone, sharing = (
            simulate(prepared.mission, prepared.environment, duration_s=3.0, seed=seed, casting=casting)
            for casting in (None, prepared.casting)
        )
        assert digest(alone) == digest(sharing)


@pytest.mark.long
@pytest.mark.parametrize("base", ["[8.0, 3.0]", "[7.95, 3.0]", "[0.0, 0.0]"])
@pytest.mark.parametrize("announces", ["true", *further("false")])
def test_a_post_on_a_wall_or_beside_it_is_a_base_station(tmp_path: Path, base: str, announces: str) -> None:
    """Robots cannot stand there, and need not."""
    room = {"outer": [[0, 0], [8, 0], [8, 6], [0, 6]], "holes": []}
    (tmp_path / "room.json").write_text(json.dumps(room))
    file = tmp_path / "post.toml"
    file.write_text(
        f'map = "room.json"\nbase = {{ position = {base} }}\nrobots = {{ count = 3, radius_m = 0.4 }}\n'
        f"agent = {{ start = [4.0, 3.0], announces = {announces} }}\n"
    )
    prepared = prepare(file, lambda _: None)
    trace = simulate(prepared.mission, prepared.environment, duration_s=4.0, casting=prepared.casting)
    assert trace.decisions
    assert not [line for _, _, line in trace.logs if line.level == "error"]


@pytest.mark.long
@pytest.mark.parametrize("driver", ["", ', robot1 = { driver = "ros2" }'])
def test_a_grid_with_a_yaw_is_a_warning_with_robots_of_ros(tmp_path: Path, driver: str) -> None:
    pytest.importorskip("cyclonedds")
    write_grid(tmp_path, np.pad(np.full((80, 80), 254, dtype=np.uint8), 2), resolution=0.1, origin=[0, 0, 0.1])
    file = tmp_path / "turned.toml"
    places = "base = { position = [2.0, 2.0] }\nagent = { start = [5.0, 5.0] }"
    to_save(Environment.load(tmp_path / "grid.yaml"), "saved").save(tmp_path / "saved.json")  # as `sightline new` does
    for name in ("grid.yaml", "saved.json"):
        file.write_text(f'map = "{name}"\n{places}\nrobots = {{ count = 2{driver} }}')
        assert any("Nav2 ignores" in warning for warning in prepare(file, lambda _: None).warnings) == bool(driver)


def test_a_check_says_what_it_takes_for_granted_and_unexplored_space_hides_no_sight(tmp_path: Path) -> None:
    pixels = np.full((100, 120), 205, dtype=np.uint8)
    pixels[9:91, 9:101] = 0
    pixels[10:90, 10:100] = 254
    pixels[40:60, 100] = 254
    write_grid(tmp_path, pixels, resolution=0.1, free_thresh=0.25)
    file = tmp_path / "scanned.toml"
    file.write_text(
        'map = "grid.yaml"\nbase = { position = [2.0, 2.0] }\nrobots = { count = 2 }\n'
        "agent = { start = [5.0, 5.0], announces = false }\n",
        encoding="utf-8-sig",  # as some editors save it
    )
    text = file.read_text(encoding="utf-8-sig")
    file.write_text(text.replace("[2.0, 2.0]", "[10.5, 5.0]"), encoding="utf-8")
    with pytest.raises(
        ScenarioFault, match=r"base.position \[10.5, 5\] is in unexplored space, which does not count as floor; move"
    ):
        prepare(file, lambda _: None)
    file.write_text(text, encoding="utf-8-sig")
    said: list[str] = []
    prepared = prepare(file, said.append)
    assert any(line.startswith("grid.yaml: unexplored: grey 205, ") for line in said)
    assert prepared.casting.sight.environment is prepared.environment.unwalled
    trace = simulate(prepared.mission, prepared.environment, duration_s=4.0, casting=prepared.casting)
    assert not [line for _, _, line in trace.logs if line.level == "error"]


def test_a_map_on_which_ways_bend_too_often_is_refused_before_it_is_prepared(monkeypatch: pytest.MonkeyPatch) -> None:
    file = find_scenario("room3")
    _, read = ground.read_with_map(file)
    corners = len(read.environment.reflex_vertices)
    monkeypatch.setattr(ground, "MOST_CORNERS", corners)
    ground.read_with_map(file)
    monkeypatch.setattr(ground, "MOST_CORNERS", corners - 1)
    with pytest.raises(ScenarioFault, match=f"paths can bend at {corners} of its corners, .* at most {corners - 1}: "):
        ground.read_with_map(file)
