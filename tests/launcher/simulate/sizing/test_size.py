"""``sightline size`` with real tours on a small floor, and the rough answer of ``sightline map``."""

from __future__ import annotations

import contextlib
import html
import json
import math
import multiprocessing
import re
import shlex
import time
from collections.abc import Callable
from itertools import count
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import shapely
from numba import typeof
from typer.testing import CliRunner, Result

import maps
from launcher.cli import app
from launcher.commands.size import _progress_bar
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.starter.first_scenario import open_scenario
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.radios import RADIOS
from launcher.simulate.sizing.answer import Death, LostContact, TourResult
from launcher.simulate.sizing.bases import BaseSite, find_sites, move_base
from launcher.simulate.sizing.routes import TourRoute
from launcher.simulate.sizing.search import SizeSearch
from launcher.simulate.sizing.tours import prepare_team, run_tour
from launcher.simulate.workers.mission_pool import ForkedMissions
from launcher.simulate.workers.packing import Packer, unpack
from protocol.messages import Point
from tests.campaigns.sizing import ReplayedMachine

ZIGZAG = [[0, 0], [9, 0], [9, 7], [15, 7], [15, 10], [6, 10], [6, 3], [0, 3]]
"""From the base station at (1, 1), the far end needs a robot at each of the two bends."""

ROOM = "<script>Lab & co"
FLOOR = "<b>floor.json"


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("launcher.simulate.sizing.routes.LEAST_S", 1.0)  # one leg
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
    assert (last["kind"], last["ended_by"]) == ("simulated", "answer")
    assert last["robots"] == 3 or "cannot tell the two teams apart" in last["headline"]
    assert not last["confirmed"]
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
    assert last["headline"] in html.unescape(page) and 'class="floor"' in page
    assert not re.search("<script|<i>.toml|<b>floor|https?:", page)
    command = shlex.split(html.unescape(re.findall("<pre>(.*?)</pre>", page)[-1]))
    assert command == ["sightline", "size", "<i>.toml", "--teams", "1x1,3x1"]
    again = json.loads(sightline(*command[1:3], "--teams", "1x1", "--json").stdout)
    assert again["tours"] == [alone]
    assert again["weak_places"][0]["room"] == ROOM
    page = Path("runs/size.html").read_text()
    assert f"<li>in {html.escape(ROOM)} at (" in page and "<script" not in page


def make_up_tours(monkeypatch: pytest.MonkeyPatch, share: Callable[[int, Point], float], most: int = 40) -> None:
    """Replace the simulation. ``share`` gives the contact by the robots and the base station.

    The tours are made in this process, and each takes a second by the clock of the search.
    """

    def prepare(opened: OpenedScenario, robots: int) -> tuple[int, Point]:
        if robots > most:
            raise ScenarioFault("no room")
        return robots, opened.scenario.base.position

    def run(ready: tuple[int, Point], tour: int, _routes: object, victim: str, _tell: object, **_: float) -> TourResult:
        contact = share(*ready)
        lost = range(round(200 * (1.0 - contact)))
        breaks = tuple(LostContact(at_s=20.0 * n, lasted_s=5.0, position=(7.0, 5.0)) for n in lost)
        death = Death(at_s=300.0, gap_s=0.0, is_healed=True) if victim else None
        return TourResult(robots=ready[0], tour=tour, counted_s=1000.0, contact=contact, breaks=breaks, death=death)

    machine = ReplayedMachine(lambda job: (job(print), 1.0))
    machine.cores = 1
    made_up = {"prepare_team": prepare, "run_tour": run, "rehearse_tour": id, "time": machine}
    for name, function in made_up.items():
        monkeypatch.setattr(f"launcher.simulate.sizing.search.{name}", function)
    monkeypatch.setattr("launcher.simulate.workers.machines.ForkedMissions", machine.pool)
    monkeypatch.setattr("gc.collect", lambda: 0)  # made-up preparations leave nothing to collect
    monkeypatch.setattr("launcher.simulate.sizing.tours.warm_up", lambda *_: False)
    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0})


def test_the_search_goes_up_to_the_largest_team_that_has_room(monkeypatch: pytest.MonkeyPatch) -> None:
    make_up_tours(monkeypatch, lambda robots, *_: 1.0 - 0.1 * (6 - robots), most=6)
    answer = SizeSearch(open_scenario("<i>.toml"), 0.95).run(math.inf)
    assert (answer.robots, answer.ended_by, answer.weak_places, answer.places) == (6, "answer", (), ())
    assert [team.robots for team in answer.teams][-2:] == [5, 6] and answer.confirmed


def test_the_first_sentence_says_what_to_order(monkeypatch: pytest.MonkeyPatch) -> None:
    make_up_tours(monkeypatch, lambda robots, *_: 1.0 if robots > 2 else 0.8)
    answer = SizeSearch(open_scenario("<i>.toml"), 0.95).run(math.inf)
    assert answer.headline.startswith("Order 3 robots, or 4 if contact has to outlast the death of one. 3 robots keep")
    assert ([team.robots for team in answer.teams], answer.confirmed, answer.ended_by) == ([2, 3, 4], True, "answer")
    asked = SizeSearch(open_scenario("<i>.toml"), 0.95, {5: 2}).run(math.inf)
    assert asked.headline.startswith("Order 5 robots (unconfirmed), or probably 6")


@pytest.mark.parametrize(("contact", "order"), [(0.94, "Order 3 robots for a start (unc"), (0.8, "Order nothing yet")])
def test_a_team_below_the_aim_is_offered_only_if_that_may_be_chance(monkeypatch, contact: float, order: str) -> None:
    make_up_tours(monkeypatch, lambda *_: contact)
    assert SizeSearch(open_scenario("<i>.toml"), 0.95, {3: 2}).run(math.inf).headline.startswith(order)


def test_the_table_of_the_report_has_both_neighbours_and_the_team_that_survives(monkeypatch) -> None:
    def rows(*words: str) -> dict[str, str]:
        assert sightline("size", "<i>.toml", *words).exit_code == 0
        (table,) = re.findall('<table class="teams">.*?</table>', Path("runs/size.html").read_text(), re.DOTALL)
        return dict(re.findall("<th>([0-9][^<]*)</th><td[^>]*>([^<]*)", table))

    make_up_tours(monkeypatch, lambda robots, *_: 1.0 if robots > 1 else 0.8)
    assert rows() == {
        "1": "ruled out: a static chain of 1 reaches 78 % of the floor",
        "2": "100 %",
        "3": "100 %",
        "3, one dies": "survives: in 4 tours, contact was lost for up to 0 s after the death, and held for 100 % of "
        "the rest",
        "4": "100 %",  # the rough number, with which the search begins
    }
    assert rows("--teams", "3x2") == {
        "2": "not judged: a static chain of 2 reaches 100 % of the floor",
        "3": "100 %",
        "4": "not judged",
        "4, one dies": "not simulated",
    }


@pytest.mark.long
@pytest.mark.further
def test_a_relay_dies_in_a_tour_and_a_spare_closes_the_gap() -> None:
    site = BaseSite(opened := open_scenario("<i>.toml"))
    there = site.routes[0]["agent"].goals
    routes = site.routes.follow({"agent": TourRoute((*there, (8.0, 8.5), *there), 0.0, 0.0)})
    result = run_tour(prepare_team(opened, 4), 0, routes, "relay", lambda _: None)
    assert result.death.is_healed and result.death.at_s >= 0.3 * routes["agent"].seconds - 0.01
    assert result.death.gap_s <= (1.0 - result.contact) * result.counted_s + 0.2


def test_a_tour_that_outlasts_the_time_is_ended_and_does_not_count(monkeypatch: pytest.MonkeyPatch) -> None:
    def run(*arguments: Any, **_: float) -> None:
        arguments[-1](0.01)
        time.sleep(60.0)

    for name, function in {"prepare_team": lambda *_: (), "run_tour": run, "rehearse_tour": id}.items():
        monkeypatch.setattr(f"launcher.simulate.sizing.search.{name}", function)
    answer = SizeSearch(open_scenario("<i>.toml"), 0.95).run(0.3)
    assert (answer.ended_by, answer.tours) == ("time", ())
    assert "no tour was finished" in " ".join(answer.remarks)
    assert not multiprocessing.active_children()


@pytest.mark.parametrize(("loading_s", "tours"), [(0.0, 8), (100.0, 8), (1000.0, 0)])
def test_the_time_runs_once_the_workers_have_loaded_their_kernels(monkeypatch, loading_s: float, tours: int) -> None:
    class FreshWorkers(ReplayedMachine):
        def wait(self, seconds: float) -> list:
            if self.monotonic() < loading_s:
                for one in self.running:
                    one.begun_s = self.monotonic() + seconds
            return super().wait(seconds)

    make_up_tours(monkeypatch, lambda *_: 1.0)
    machine = FreshWorkers(lambda job: (job(print), 2.0))
    assert len(machine.run(SizeSearch(open_scenario("<i>.toml"), 0.95, {3: 8}), 20.0).tours) == tours


@pytest.mark.long
@pytest.mark.parametrize("is_best", [False, True])
def test_a_suggested_position_is_compared_with_others_and_the_command_repeats_the_choice(
    monkeypatch: pytest.MonkeyPatch, is_best: bool
) -> None:
    first = (1.0, 1.0)
    text = Path("<i>.toml").read_text().replace("[agent]", "suggested = [1.0, 1.0]\n[agent]")
    Path("<i>.toml").write_text(text)
    make_up_tours(monkeypatch, lambda _robots, base: 1.0 if (base == first) == is_best else 0.9)
    answer = json.loads(sightline("size", "<i>.toml", "--json").stdout)
    (chosen,) = (place for place in answer["places"] if place["chosen"])
    assert chosen["suggested"] == is_best and answer["base"] == chosen["position"] and not chosen["in_swing"]
    assert "With the base station at (" in answer["headline"] and "contact 100 %" in answer["headline"]
    assert "chosen position kept 10.0 points more contact" in " ".join(answer["remarks"])
    assert "Where the base station stands" in Path("runs/size.html").read_text()
    again = json.loads(sightline(*shlex.split(answer["command"])[1:], "--json").stdout)
    assert (again["tours"], again["places"]) == (answer["tours"], [])
    assert again["assumed"]["person"] == answer["assumed"]["person"]

    Path("<i>.toml").write_text(text.replace("position = [1.0, 1.0]", "position = [1.5, 1.0]"))  # now it is the user's
    assert json.loads(sightline("size", "<i>.toml", "--json").stdout)["places"] == []


def test_a_position_in_the_swing_of_a_door_comes_last() -> None:
    sites = find_sites(BaseSite(move_base(open_scenario(FLOOR), (6.5, 2.6), suggested=True)))
    assert len(sites) > 1 and [site.in_swing for site in sites] == [False] * (len(sites) - 1) + [True]


@pytest.mark.long
def test_a_cancelled_search_keeps_its_answer_and_leaves_no_process() -> None:
    search = SizeSearch(open_scenario("<i>.toml"), 0.95)
    told = []
    answer = search.run(math.inf, told.append, lambda: bool(told))
    assert (answer.finished, answer.ended_by, answer.rough.chain) == (True, "user", 2)
    assert not multiprocessing.active_children()


def test_the_rough_answer_waits_for_no_compilation_of_missions(monkeypatch: pytest.MonkeyPatch) -> None:
    class Compiles(BaseException):
        pass

    def compile_parts(*_: object) -> None:
        raise Compiles

    monkeypatch.setattr("launcher.kernels._find_lacking", list)
    monkeypatch.setattr("launcher.kernels._compiling_alone", contextlib.nullcontext)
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
        (["--base", "12,1"], "the base station"),
        (["--aim", "0.95"], "50 to 100 percent"),
        (["--report", "absent/size.html"], "no folder absent"),
        (["--profile", "jackal"], "under [robots]"),
        (["--radio", "5ghz"], "under [radio]"),
    ],
)
def test_faulty_options_get_one_sentence(words: list[str], fault: str) -> None:
    done = sightline("size", "<i>.toml", *words)
    assert (done.exit_code, done.stderr.count("\n")) == (2, 1)
    assert fault in done.stderr


def test_a_map_that_is_sent_to_a_worker_needs_no_other_kernels() -> None:
    floor = open_scenario("<i>.toml").ground.environment
    own = typeof(floor.triangles)
    assert typeof(unpack(Packer(sends_modules=True).pack(floor), Path()).triangles) == own


def test_what_a_forked_mission_raises_reaches_the_caller() -> None:
    with ForkedMissions() as pool:
        pool.begin("only", lambda _: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            pool.wait(60.0)


def test_robots_on_a_bare_map_have_scanners_and_those_of_a_scenario_are_as_it_says(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    make_up_tours(monkeypatch, lambda *_: 1.0)
    bare, own = (json.loads(sightline("size", one, "--teams", "3x1", "--json").stdout) for one in (FLOOR, "<i>.toml"))
    assert "laser scanners" in bare["assumed"]["robots"][0] and "scanners" not in " ".join(bare["remarks"])
    assert "no scanners" in own["assumed"]["robots"][0] and "have no scanners" in " ".join(own["remarks"])


@pytest.mark.long
def test_the_answer_is_for_the_radio_that_the_user_has() -> None:
    office = str(maps.path("office"))
    answers = [
        json.loads(sightline("size", "<i>.toml", "--time", "0", "--json").stdout),
        *(json.loads(sightline("size", office, "--time", "0", "--json", "--radio", one).stdout) for one in RADIOS),
    ]
    scenario, by_sight, low, high = answers
    assert by_sight["rough"]["chain"] > high["rough"]["chain"] >= low["rough"]["chain"]
    assert (by_sight["robots"], low["robots"]) == (by_sight["rough"]["chain"] + 2, low["rough"]["chain"])
    assert 'links = "radio"' in scenario["assumed"]["radio"][1]
    assert "--radio 2.4ghz" in by_sight["assumed"]["radio"][1]
    assert "--radio 5ghz" in high["command"]
    assert "12 dB" in high["assumed"]["radio"][1]


def test_a_machine_that_finishes_no_tour_reports_the_part_that_it_has_simulated(monkeypatch) -> None:
    clock = count(step=30.0)  # each step of a tour takes half a minute
    monkeypatch.setattr("launcher.simulate.sizing.tours.time", SimpleNamespace(monotonic=lambda: next(clock)))
    machine = ReplayedMachine(lambda job: (job(lambda _: None), 110.0))
    search = SizeSearch(open_scenario("<i>.toml"), 0.95, {2: 1})
    monkeypatch.setattr("launcher.simulate.sizing.search.time", machine)
    answer = search.run(120.0, machines=machine)
    (part,) = answer.unfinished
    assert (answer.kind, answer.teams, answer.ended_by) == ("rough", (), "time") and 0.0 < part.done < 0.5
    assert "In a first simulation, 2 robots kept contact 100 % of the time in the first" in answer.headline


def test_a_pipe_gets_the_progress_in_lines(capsys: pytest.CaptureFixture[str]) -> None:
    with _progress_bar() as show:
        show(SimpleNamespace(teams=(), tours=(), robots=2, progress=0.25))
    assert capsys.readouterr().err.strip() == "25 %  Simulating the first tours ..."
