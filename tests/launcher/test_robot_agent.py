"""The commands with an agent that is a robot: no text that a user sees speaks of a person, a phone or ranging."""

from __future__ import annotations

import json
import re
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import msgspec
import pytest

from launcher.review.judging.storage.recordings import stream_records
from tests.launcher.command_line import refusal, sightline
from tests.launcher.person_words import OF_PERSONS

HALL = {"outer": [[0, 0], [5, 0], [5, 3], [5.4, 3], [5.4, 0], [10, 0], [10, 6], [0, 6]]}
BEHIND_A_WALL = """
map = "hall.json"
duration_s = 9
base = { position = [1.0, 1.0] }
robots = { starts = [[1.0, 2.5]], speed_m_s = 0.1 }
[agent]
kind = "robot"
start = [4.0, 3.5]
behaviour = "script"
goals = [[7.0, 1.0]]
speed_m_s = 1.5
"""


@pytest.fixture(autouse=True)
def _in_a_folder_with_a_map(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("hall.json").write_text(json.dumps(HALL))


def sentences_in(value: Any) -> Iterator[str]:
    """All texts of more than one word in some JSON."""
    if isinstance(value, str):
        yield from [value] * (" " in value)
    elif isinstance(value, dict | list | tuple):
        for part in value.values() if isinstance(value, dict) else value:
            yield from sentences_in(part)


@pytest.mark.long
def test_no_text_of_a_mission_that_loses_its_robot_speaks_of_a_person() -> None:
    Path("lost.toml").write_text(BEHIND_A_WALL)
    done = sightline("simulate", "lost.toml", "--verbose", "--report", "lost.html", "--record", "lost.rrd")
    assert done.exit_code == 0, done.output
    page = re.sub(r"<style>.*?</style>", "", Path("lost.html").read_text(encoding="utf-8"), flags=re.DOTALL)
    records = [msgspec.to_builtins(record) for _, _, record in stream_records(Path("lost.rrd"))]
    recorded = "\n".join(set(sentences_in(records)))
    assert "contact with the agent broke" in done.stdout
    assert "Remedy:" in page
    assert "have the agent wait, or go towards" in recorded
    assert not OF_PERSONS.findall(f"{done.output}\n{page}\n{recorded}")


@pytest.mark.long
def test_in_a_crew_with_a_person_only_her_advice_speaks_of_a_person() -> None:
    crew = BEHIND_A_WALL.replace("[agent]", "[agents.rover]") + "[agents.anna]\nstart = [2.5, 5.0]\nspeed_m_s = 0.1\n"
    Path("crew.toml").write_text(crew)
    done = [
        sightline("check", "crew.toml"),
        sightline("simulate", "crew.toml", "--verbose", "--report", "crew.html", "--record", "crew.rrd"),
    ]
    assert [one.exit_code for one in done] == [0, 0], done[-1].output
    page = re.sub(r"<style>.*?</style>", "", Path("crew.html").read_text(encoding="utf-8"), flags=re.DOTALL)
    records = [msgspec.to_builtins(record) for _, _, record in stream_records(Path("crew.rrd"))]
    recorded = set(sentences_in([one for one in records if one.get("agent") != "anna"]))
    assert any(text.startswith("have rover wait, or go towards") for text in recorded)
    assert re.search(r"^Break 1 .* s, rover ", done[1].output, re.MULTILINE)
    assert not re.findall(r".{0,40}\b[Pp]ersons?\b.{0,40}", "\n".join((*(one.output for one in done), page, *recorded)))


def test_a_users_words_stay_as_they_are() -> None:
    Path("where the person walks.toml").write_text(BEHIND_A_WALL.replace("[4.0, 3.5]", "[40.0, 3.5]"))
    assert "where the person walks.toml" in refusal("check", "where the person walks.toml")


@pytest.mark.long
def test_new_writes_a_simulated_and_a_real_robot() -> None:
    for option, value, key in ("--agent", "robot", "kind"), ("--pose-driver", "zenoh", "pose_driver"):
        done = sightline("new", "hall.json", option, value, "--robots", "2", "--radio", "2.4ghz", "--folder", value)
        assert done.exit_code == 0, done.output
        text = Path(value, "hall.toml").read_text(encoding="utf-8")
        assert tomllib.loads(text)["agent"][key] == value
        assert not OF_PERSONS.findall(done.output + text.replace("needs no ranging kit", ""))
    checked = sightline("check", "zenoh/hall.toml")
    assert "is for `sightline run` only: 2 robots; the agent is a real robot" in checked.stdout
    assert not OF_PERSONS.findall(checked.output)


def test_new_refuses_options_that_contradict_a_robot() -> None:
    assert "leave one out" in refusal("new", "hall.json", "--agent", "person", "--pose-driver", "ros2")
    assert "leave out --browser" in refusal("new", "hall.json", "--agent", "robot", "--browser")
    assert "needs a floor plan" in refusal("new", "--agent", "robot")
