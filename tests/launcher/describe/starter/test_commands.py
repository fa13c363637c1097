"""``sightline new`` without a browser, and bare maps in the commands that take a scenario."""

from __future__ import annotations

import json
import os
import shlex
import tomllib
from pathlib import Path

import pytest
from PIL import Image, ImageDraw

from launcher.describe.starter.first_scenario import is_bare_map, open_scenario
from tests.launcher.command_line import refusal, sightline
from tests.places import ROOT

HALL = json.dumps({"outer": [[0, 0], [14, 0], [14, 6], [0, 6]]})


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.long
def test_a_picture_becomes_a_scenario_whatever_its_name() -> None:
    name = '-it\'s #1 "Süd" \\ $HOME'
    picture = Image.new("L", (560, 360), "white")
    ImageDraw.Draw(picture).rectangle((40, 40, 520, 320), outline="black", width=8)
    ImageDraw.Draw(picture).line((280, 40, 280, 240), fill="black", width=8)
    picture.save(f"{name}.png")
    assert "needs one scale" in refusal("check", f"./{name}.png")
    done = sightline("new", f"./{name}.png", "--resolution", "0.025", "--robots", "2", "--no-browser")
    assert done.exit_code == 0, done.output
    assert tomllib.loads(Path(f"{name}.toml").read_text(encoding="utf-8"))["map"] == f"{name}.json"
    commands = [shlex.split(line) for line in done.stdout.splitlines() if line.startswith("  sightline")]
    assert ["sightline", "simulate", f"./{name}.toml", "--console"] in commands
    Path(f"{name}.png").unlink()
    assert "is sound: 2 robots" in sightline("check", f"./{name}.toml").stdout
    assumed = " ".join(
        json.loads(sightline("size", f"./{name}.toml", "--time", "0", "--json").stdout)["assumed"]["floor"]
    )
    assert "0.025 m per pixel" in assumed and "furniture and stairs" in assumed and "--picture" not in assumed


def test_no_file_is_overwritten() -> None:
    Path("hall.json").write_text(HALL)
    done = sightline("new", "hall.json", "--no-browser", "--profile", "turtlebot3", "--robots", "1")
    assert "waits for the robots" in done.stdout and "Warning" not in done.stderr
    assert Path("hall.json").read_text() == HALL
    assert "hall.toml exists" in refusal("new", "hall.json", "--no-browser")
    assert "is a scenario, not a floor plan" in refusal("new", "hall.toml", "--no-browser")
    Path("other").mkdir()
    Path("other/hall.json").write_text("mine")
    assert "other/hall.json exists" in refusal("new", "hall.json", "--no-browser", "--folder", "other")
    assert "needs a floor plan" in refusal("new", "--no-browser")


@pytest.mark.long
def test_a_bare_map_is_simulated_and_the_choices_stay_out_of_the_json() -> None:
    Path("hall.json").write_text(HALL)
    done = sightline("simulate", "hall.json", "--duration", "2", "--json")
    (mission,) = json.loads(done.stdout)["missions"]
    assert (mission["robots"], mission["failures"]) == (1, [])
    assert "Chosen: 1 robot " in done.stderr


def test_a_file_that_is_meant_as_a_map_gets_the_advice_for_maps() -> None:
    Path("floor.pgm").write_bytes(b"P5 1 1 255 \xfe")
    Path("floor.dwg").write_bytes(b"AC1027\0\0")
    assert "name the .yaml file of its grid" in refusal("check", "floor.pgm")
    assert "save it as DXF" in refusal("simulate", "floor.dwg")


def test_a_name_of_both_means_the_scenario() -> None:
    assert [is_bare_map(name) for name in ("office", "l457", "mine", "mine.toml")] == [False, True, False, False]
    Path("l457").write_text("")
    assert not is_bare_map("l457")


def test_the_name_of_a_map_need_not_be_unicode() -> None:
    name = os.fsdecode(b"S\xfcd.json")
    Path(name).write_text(HALL)
    assert open_scenario(name, count=1).scenario.name == "s_d"


def test_new_lists_the_doubts_and_later_commands_count_them() -> None:
    plan = ROOT / "tests/promises/342f85a7/doubts.json"
    count = len(json.loads(plan.read_text())["doubts"])
    done = sightline("new", str(plan), "--no-browser", "--robots", "2")
    assert f"doubt {count} at" in done.stderr and "  sightline place doubts.toml\n" in done.stdout
    checked = sightline("check", "doubts.toml").stderr
    assert f"at {count} places, which `sightline map doubts.toml` lists" in checked and "doubt 1" not in checked
    assert f"in doubt   {count} at" in sightline("map", "doubts.toml").stdout
