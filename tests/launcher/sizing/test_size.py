"""``sightline size`` with real tours on a small floor, and the rough answer of ``sightline map``."""

from __future__ import annotations

import html
import json
import math
import multiprocessing
import re
import shlex
from pathlib import Path

import pytest
import shapely
from typer.testing import CliRunner, Result

from launcher.cli import app
from launcher.scenario_file.scenario import ScenarioFault
from launcher.simulation.mission_pool import ForkedMissions
from launcher.sizing.answer import LostContact, TourResult
from launcher.sizing.search import SizeSearch
from launcher.starter.first_scenario import open_scenario

ZIGZAG = [[0, 0], [9, 0], [9, 7], [15, 7], [15, 10], [6, 10], [6, 3], [0, 3]]
"""From the base station at (1, 1), the far end needs a robot at each of the two bends."""

ROOM = "<script>Lab & co"
FLOOR = "<b>floor.json"


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("launcher.sizing.routes.LEAST_S", 1.0)  # one leg
    Path(FLOOR).write_text(json.dumps({"outer": ZIGZAG, "rooms": [{"name": ROOM, "outline": ZIGZAG}]}))
    Path("<i>.toml").write_text(
        f'map = "{FLOOR}"\n[base]\nposition = [1.0, 1.0]\n[agent]\nstart = [3.0, 1.5]\nspeed_m_s = 1.3\n'
        "[robots]\ncount = 5\nspeed_m_s = 2.0\n"
    )


def sightline(*words: str) -> Result:
    return CliRunner().invoke(app, list(words))


@pytest.mark.long
def test_one_robot_loses_the_person_behind_the_second_bend_and_the_report_repeats_that() -> None:
    done = sightline("size", "<i>.toml", "--teams", "1x1,3x1", "--json-lines")
    assert done.exit_code == 0, done.output
    first, *_, last = lines = [json.loads(line) for line in done.stdout.splitlines()]
    assert (first["kind"], first["rough"]["chain"], first["teams"]) == ("rough", 2, [])
    assert [line["finished"] for line in lines] == [False] * (len(lines) - 1) + [True]
    assert (last["kind"], last["robots"], last["ended_by"]) == ("simulated", 3, "answer")
    alone, three = last["tours"]
    assert alone["contact"] < 0.9 < three["contact"]
    for tour in (alone, three):
        assert tour["paths"][0][-1][0] > 14.0 and tour["goals_reached"] == 1
        assert sum(one["lasted_s"] for one in tour["breaks"]) == pytest.approx(
            (1.0 - tour["contact"]) * tour["counted_s"], abs=0.3
        )
    for one in alone["breaks"]:
        assert not shapely.Polygon(ZIGZAG).covers(shapely.LineString([(1, 1), one["position"]]))

    page = Path("runs/size.html").read_text()
    assert html.escape(last["headline"]) in page and 'class="floor"' in page
    assert not re.search("<script|<i>.toml|<b>floor|https?:", page)
    command = shlex.split(html.unescape(re.findall("<pre>(.*?)</pre>", page)[-1]))
    assert command == ["sightline", "size", "<i>.toml", "--teams", "1x1,3x1"]
    again = json.loads(sightline(*command[1:-1], "1x1", "--json").stdout)
    assert again["tours"] == [alone]
    assert again["weak_places"][0]["room"] == ROOM
    page = Path("runs/size.html").read_text()
    assert f"<li>in {html.escape(ROOM)} at (" in page and "<script" not in page


def test_the_search_goes_up_to_the_largest_team_that_has_room(monkeypatch: pytest.MonkeyPatch) -> None:
    def prepare(_: object, robots: int) -> int:
        if robots > 6:
            raise ScenarioFault("no room")
        return robots

    def run(robots: int, tour: int, *_: object) -> TourResult:
        breaks = tuple(LostContact(at_s=20.0 * n, lasted_s=5.0, position=(7.0, 5.0)) for n in range(20 * (6 - robots)))
        return TourResult(robots=robots, tour=tour, counted_s=1000.0, contact=1.0 - 0.1 * (6 - robots), breaks=breaks)

    monkeypatch.setattr("launcher.sizing.search.prepare_team", prepare)
    monkeypatch.setattr("launcher.sizing.search.run_tour", run)
    answer = SizeSearch(open_scenario("<i>.toml"), 0.95).run(math.inf)
    assert (answer.robots, answer.ended_by, answer.weak_places) == (6, "answer", ())
    assert [team.robots for team in answer.teams] == [4, 5, 6]


@pytest.mark.long
def test_a_cancelled_search_keeps_its_answer_and_leaves_no_process() -> None:
    search, told = SizeSearch(open_scenario("<i>.toml"), 0.95), []
    answer = search.run(math.inf, told.append, lambda: bool(told))
    assert (answer.finished, answer.ended_by, answer.rough.chain) == (True, "user", 2)
    assert not multiprocessing.active_children()


def test_the_rough_answer_waits_for_no_compilation_of_missions(monkeypatch: pytest.MonkeyPatch) -> None:
    class Compiles(BaseException):
        pass

    def compile_parts(*_: object) -> None:
        raise Compiles

    monkeypatch.setattr("launcher.kernels._is_complete", lambda _: False)
    monkeypatch.setattr("launcher.kernels._take", lambda *_: None)
    monkeypatch.setattr("launcher.kernels._compile", compile_parts)
    for words in (["map", FLOOR], ["size", FLOOR, "--time", "0"]):
        assert "Rough answer" in sightline(*words).stdout
    monkeypatch.setattr(SizeSearch, "run", lambda *_: pytest.fail("the time for tours runs before the compilation"))
    with pytest.raises(Compiles):
        sightline("size", "<i>.toml")


def test_map_gives_the_rough_answer_of_size_and_keeps_the_counts_for_those_who_ask() -> None:
    rough = json.loads(sightline("size", FLOOR, "--time", "0", "--json").stdout)
    plain = sightline("map", FLOOR).stdout
    assert rough["headline"].startswith("Rough answer, not simulated")
    assert all(text in plain for text in (rough["headline"], *rough["remarks"], f"sightline size '{FLOOR}'", ROOM))
    assert "counts" not in plain and "cells" not in plain
    assert 'class="floor"' in Path("runs/size.html").read_text()
    for option in (["--verbose"], ["--radius", "0.2"]):
        assert "counts     V 8" in sightline("map", FLOOR, *option).stdout


@pytest.mark.parametrize(
    ("words", "fault"),
    [
        (["--teams", "6"], "write 6x3,8x2"),
        (["--teams", "41x1"], "up to 40"),
        (["--aim", "0.95"], "50 to 100 percent"),
        (["--report", "absent/size.html"], "no folder absent"),
        (["--profile", "jackal"], "under [robots]"),
    ],
)
def test_faulty_options_get_one_sentence(words: list[str], fault: str) -> None:
    done = sightline("size", "<i>.toml", *words)
    assert (done.exit_code, done.stderr.count("\n")) == (2, 1)
    assert fault in done.stderr


def test_what_a_forked_mission_raises_reaches_the_caller() -> None:
    with ForkedMissions() as pool:
        pool.begin("only", lambda _: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            pool.wait(60.0)
