"""The guides to routers and robots hold: the lab tells its story, and the changes for hardware give a sound team."""

import math
import re

import numpy as np
import pytest
from typer.testing import CliRunner

from agents.core.postures import TRAILS_M
from agents.policies import Posts
from launcher.cli import app
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.review.judging.report import measure
from launcher.run.hosts import robot_checks
from launcher.simulate.virtual_team.simulation import simulate
from tests.places import ROOT
from tests.planning.map_files.printed_plans import Style, draw

pytestmark = pytest.mark.long

GUIDES = "".join((ROOT / "docs" / "guides" / name).read_text(encoding="utf-8") for name in ("routers.md", "robots.md"))
MAP = "image: map.pgm\nresolution: 0.1\norigin: [0, 10, 0]\nnegate: 0\noccupied_thresh: 0.65\nfree_thresh: 0.25\n"


def play_soundly(file):
    ready = prepare(file, lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=21.0)
    metrics = measure(trace, ready.environment)
    assert (metrics.estimate.contained, metrics.agent_contacts, metrics.robot_drove) == (1.0, (), ())
    assert (ready.warnings, metrics.failures) == ((), ())
    assert not [line.text for _, _, line in trace.logs if line.level in ("warning", "error")]
    return ready.mission, trace, metrics


def test_the_person_stays_in_contact_and_in_the_set_and_is_not_touched():
    assert not play_soundly(find_scenario("lab"))[2].chain_breaks


class InTheCorridor:
    """Sends robot1 to where the person will fall. The default policy may choose a post elsewhere."""

    def __init__(self, site):
        pass

    def plan(self, situation):
        return Posts({}, {**situation.robots, "robot1": (7.25, 14.6)})


def test_a_robot_notices_a_fall_a_metre_away(tmp_path):
    file = tmp_path / "lab.toml"
    policy = f'[planning]\npolicy = "{__name__}:InTheCorridor"\n'
    file.write_text(find_scenario("lab").read_text(encoding="utf-8") + policy)
    mission, trace, _ = play_soundly(file)
    places = {trail.peer: trail.position_at for trail in trace.trails}
    (fall,) = mission.manners.postures
    lies_s = fall.at_s + TRAILS_M / mission.agent_speed_m_s + 0.1
    assert places["agent"](lies_s) == pytest.approx(places["agent"](trace.duration_s))
    assert 0.8 < math.dist(places["agent"](lies_s), places["robot1"](lies_s)) < 1.2
    assert fall.at_s < min(at_s for at_s, _, line in trace.logs if "has a low tag" in line.text) < lies_s


def real_scenario():
    """The packaged scenario with the guide's changes."""
    lines = find_scenario("lab").read_text(encoding="utf-8").splitlines()
    place = 0
    for change in re.search(r"as `lab.toml`.*?```diff\n(.*?)```", GUIDES, re.DOTALL)[1].splitlines():
        sign = change[0]
        line = change[1:]
        if sign != "+":
            place = lines.index(line, place)
            del lines[place]
        if sign != "-":
            lines.insert(place, line)
            place += 1
    return "\n".join(lines)


def sightline(*words):
    return " ".join(CliRunner().invoke(app, words, catch_exceptions=False).output.split())


def test_two_commands_give_each_laptop_the_script_that_the_guide_starts(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    draw(Style(), 0.025).save("floor.png")
    laptops = GUIDES.partition("## Walk")[0]
    new, prepared = (line.split() for line in re.findall(r"^    sightline ((?:new|prepare) .*)", laptops, re.MULTILINE))
    said = sightline(*new, "--no-walk") + sightline(*prepared)
    assert "Warning" not in said and "The base station's address is 10.0.0.10" in said
    started = {
        f"prepared/{one.removeprefix('prepared/')}" for one in re.findall(r"^    sh (\S+)", laptops, re.MULTILINE)
    }
    assert started == {str(one.relative_to(tmp_path)) for one in tmp_path.glob("prepared/*/start.sh")}
    assert len(started) == 3


def test_the_changes_for_real_hardware_give_a_folder_that_each_host_can_check(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "lab.toml").write_text(real_scenario().replace('"10.0.0.', '"127.0.0.'))
    (tmp_path / "map.yaml").write_text(MAP)
    (tmp_path / "map.pgm").write_bytes(b"P5 152 82 255\n" + np.pad(np.full((80, 150), 254, np.uint8), 1).tobytes())
    said = sightline("prepare", "lab.toml", "prepared")
    assert "is for `sightline run` only: 2 robots, 2 of them with drivers" in sightline("check", "lab.toml")
    assert (said.count("Warning"), said.count("no robot drives faster")) == (1, 1), said
    assert {folder.name for folder in (tmp_path / "prepared").iterdir()} == {"robot1", "robot2", "agent"}

    (tmp_path / "map.yaml").unlink()  # a robot has only its folder
    monkeypatch.chdir("prepared")
    judged = []
    monkeypatch.setattr(robot_checks, "_is_here", "127.0.0.12".__eq__)
    monkeypatch.setattr(robot_checks, "survey_robots", lambda robots, *_: [None] * len(robots))
    monkeypatch.setattr(robot_checks, "judge", lambda setup, _: judged.append(setup) or ())
    sightline("doctor", "robot2")
    (setup,) = judged
    assert (setup.options.domain, setup.options.commands_to, setup.start) == (2, "/cmd_vel", (3.0, 14.6))
    assert (setup.options.interface, setup.options.start_heading_deg) == ("192.168.186.3", 45)
    assert not setup.must_range, "its kit gives the ranges"
    assert "robot1 runs on 127.0.0.11" in sightline("doctor", "robot2", "--stop-test", "robot1")
