"""The yardstick measures what it says, and the documents show what it has measured."""

from __future__ import annotations

import re
from itertools import pairwise
from statistics import mean

import numpy as np
import pytest
import shapely
from msgspec import structs
from PIL import Image

from agents.core.advice_text import AT_THE_END
from agents.core.records import Advised, Aimed, Obeyed, Track
from launcher.api import simulate_scenario
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.evaluation.progress import WalkRecorder
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from protocol.messages import RobotTask
from tests.figures.furnishing import walled
from tests.figures.page import MEASUREMENTS_PAGE, THESIS_PAGE, blocks
from tests.launcher.review.judging.figures.advised_traces import advised, judge_mission
from tests.places import ROOT
from tests.yardstick import __main__ as command
from tests.yardstick import measuring, rows
from tests.yardstick.breadcrumbs import contact_with_breadcrumbs
from tests.yardstick.comparing import compare
from tests.yardstick.deaths import BranchingTour
from tests.yardstick.decisions import count_coverable, count_goal_jumps
from tests.yardstick.kept import RESULTS, Death, Result, read_results
from tests.yardstick.rows import (
    FETCHED,
    HEADLINE_ROWS,
    MANUAL_ROWS,
    PLAIN_ROWS,
    ROWS,
    SHORT_ROWS,
    STEP_ROWS,
    Tour,
    list_tours,
)
from tests.yardstick.tables import BLOCKS, WRITTEN_SEEDS, find_commit, of_rows, show_headline, show_in_full
from tests.yardstick.touring import judge_advice, run_tour
from tests.yardstick.without_robots import contact_without_robots, walk_alone

DOCUMENTS = (MEASUREMENTS_PAGE, "README.md")
WRITTEN = list_tours(MANUAL_ROWS, WRITTEN_SEEDS)
REFUSED = Result(duration_s=240.0, contact=0.1, refusal="the door is too narrow")


def result(contact=0.9, progress_m_min=60.0, lost_s=(), duration_s=240.0, **others):
    deaths = tuple(Death(at_s=9.0, lost_s=one, is_healed=True) for one in lost_s)
    return Result(duration_s=duration_s, contact=contact, progress_m_min=progress_m_min, deaths=deaths, **others)


def test_half_of_the_radios_are_traced_and_half_of_the_jackals_with_radios_meet_ordinary_doors():
    traced = []
    ordinary = []
    for tour in list_tours():
        scenario, ground = tour.read()
        title = ROWS[tour.row].title
        assert scenario.robots.scanner == scenario.ranging.kit == ("no robot" not in title)
        assert scenario.agent.steps == ("steps" in title) and not scenario.agent.announces
        assert len(scenario.routers) == 3 or "placed" not in title
        assert scenario.agent.heeds == ("follows advice" in title)
        assert (tour.file.parent / scenario.map).resolve().is_relative_to(ROOT)
        if tour.file.stem == "jackals_corridors":  # its narrow places are corridors, and its six doors hardly count
            continue
        traced += [scenario.world.radio.model == "traced"] * (scenario.radio.links == "radio")
        ordinary += ["ordinary doors" in title] * ("Jackals" in title and "radio" in title and "driven" not in title)
        if "ordinary doors" in title:
            parts = (shapely.get_parts(ground.environment.polygon.buffer(-0.5 * wide_m)) for wide_m in (0.79, 0.91))
            passed, barred = (sum(shapely.area(one) > 2.0) for one in parts)
            assert passed == 1 and barred > 15
    assert mean(traced) == mean(ordinary) == 0.5


@pytest.mark.parametrize("row", [*HEADLINE_ROWS, "steps-alone", "driven"])
def test_a_main_row_has_four_walks_of_four_minutes_and_half_of_them_are_hard(row):
    tours = list_tours([row], WRITTEN_SEEDS)
    assert len({tour.name for tour in tours}) == 4
    assert {tour.file for tour in tours} == {*ROWS[row].files, *ROWS[row].traced}
    hard = sum(tour.is_traced if ROWS[row].traced else "as_it_is" in tour.name for tour in tours)
    assert hard == 2
    assert tours[-1].read()[0].duration_s == 240.0


@pytest.mark.parametrize("tour", list_tours(["large", "office"]), ids=lambda tour: tour.name)
def test_the_scripted_goals_outlast_the_walk_of_a_person_who_never_waits(tour):
    scenario, ground = tour.read()
    person = scenario.agent
    paths = GeodesicMap(ground.environment.inflated(person.radius_m, containing=person.start))

    length_m = sum(paths.length(one, other) for one, other in pairwise([person.start, *person.goals]))
    assert scenario.duration_s < length_m / person.speed_m_s < np.inf


def test_the_advice_holds_only_a_person_who_heeds():
    advice = [advised(10.0, "wait"), advised(50.0, "wait", AT_THE_END), advised(60.0, "go")]
    metrics = judge_mission(advice, duration_s=100.0)

    said = {"at_limit": 0.1, "most_changes": 1}
    assert judge_advice(metrics, heeds=False) == said
    assert judge_advice(metrics, heeds=True) == said | {"held": 0.5, "longest_stall_s": 40.0}
    assert set(judge_advice(judge_mission([]), heeds=True).values()) == {0}


def test_the_tables_give_the_mean_shares_the_worst_stall_and_the_worst_minute_or_a_dash():
    goals = {"goals_reached": 2, "goals_given_up": 1}
    shown = show_in_full(
        {
            "jackals/a": result(held=0.1, at_limit=0.0, longest_stall_s=0.0, most_changes=12, **goals),
            "jackals/b": result(held=0.3, at_limit=0.1, longest_stall_s=35.0, most_changes=4, **goals),
            "large/a": result(at_limit=0.02, most_changes=7, **goals),
            "office/a": result(duration_s=60.0, **goals),
        }
    )
    assert "follows advice | 20 | 5 | 4 | 2 | 35 | 12 |" in shown
    assert "wide doors | – | 2 | 2 | 1 | – | 7 |" in shown
    assert "sight links | – | – | 2 | 1 | – | – |" in shown
    assert "follows advice | 2 × 240 s |" in shown and "sight links | 1 × 60 s |" in shown


@pytest.mark.parametrize(("radios", "share"), [(0, 0.1), (1, 0.2), (4, 0.5), (20, 1.0)])
def test_each_breadcrumb_adds_its_reach_to_a_straight_walk(radios, share):
    def deliver(one, other):
        return (np.hypot(*(one - other).T) < 10.0).astype(float)

    walk = np.linspace((0.0, 0.0), (100.0, 0.0), 2000)
    assert contact_with_breadcrumbs(deliver, (0.0, 0.0), walk, radios) == pytest.approx(share, abs=0.005)


def test_progress_counts_the_path_round_a_corner_and_nothing_for_steps_aside():
    floor = Environment([(0, 0), (9, 0), (9, 9), (5, 9), (5, 4), (0, 4)])
    walk = WalkRecorder()
    for goal in ((8, 1), None, (8, 8)):
        walk.record(0.0, "agent", Aimed(goal=goal, position=(1, 1)))
    for time_s, at in enumerate([(1, 1), (6, 2), (1, 1), (6, 2), (8, 7)]):
        track = Track(role="tracked_agent", position=at, velocity=(0, 0), radius_m=0.2, mode="moving", target=at)
        walk.record(time_s, "agent", track)
    assert walk.gained_m(GeodesicMap(floor)) == pytest.approx(5.0 + 5.0 - 1.0)
    assert walk.goals == (0, 1, 0)
    walk.record(9.0, "agent", Aimed(goal=None, position=(8, 8)))
    assert walk.goals == (1, 1, 0)


def test_goals_given_up_without_a_step_at_a_limit_count_apart():
    walk = WalkRecorder()

    def give_up(goal, start, end):
        walk.record(0.0, "agent", Aimed(goal=goal, position=start))
        walk.record(0.0, "agent", Aimed(goal=None, position=end))

    give_up((9, 1), (1, 1), (5, 1))
    walk.record(0.0, "agent", Advised(what="wait", text=AT_THE_END, is_own=False))
    give_up((9, 2), (5, 1), (5, 1))
    give_up((9, 3), (5, 1), (5, 1))
    give_up((1, 9), (5, 1), (1, 5))
    assert walk.goals == (0, 2, 2) and walk.given_up == [(9, 1), (1, 9)]


@pytest.mark.parametrize(
    ("xs", "step_s", "second", "jumps"),
    [
        ((15, 27, 15, 47, 15, 46, 15), 2.0, {}, 5),
        ((0, 20, 1), 11.0, {}, 0),
        ((0, 20, 40), 1.0, {}, 0),
        ((0, 9, 0), 1.0, {}, 0),
        ((0, 20, 0), 1.0, {"source": "leash"}, 0),
        ((0, 20, 0), 1.0, {"escorts": "agent"}, 0),
    ],
)
def test_only_a_goal_that_soon_jumps_back_counts(xs, step_s, second, jumps):
    tasks = [RobotTask(robot="r", goal=(x, 0), **(second if row == 1 else {})) for row, x in enumerate(xs)]
    assert count_goal_jumps((row * step_s, "r", Obeyed(task=one)) for row, one in enumerate(tasks)) == jumps


def test_each_robot_covers_one_more_link_of_a_corridor():
    def margins_db(p, q):
        return 22.0 - np.hypot(*(q - p).T)  # 12 dB at 10 m

    corridor = Environment([(0, 0), (50, 0), (50, 2), (0, 2)])
    goals = [(9, 1), (18, 1), (27, 1), (32, 1)]
    assert [count_coverable(margins_db, corridor, (1, 1), goals, robots) for robots in range(4)] == [1, 2, 3, 4]
    assert count_coverable(margins_db, corridor, (1, 1), [], 2) == 0


@pytest.mark.parametrize(
    ("before", "now", "said"),
    [
        ([result(), result()], [result(0.86, 54.0), result()], ""),
        ([result(), result()], [result(0.858), result()], "contact falls by 2.1 points"),
        ([result()], [result(1.0, 56.9)], "progress falls from 60.0 to 56.9 m/min"),
        ([result(lost_s=[2.0])], [result(lost_s=[4.0, 8.0, 12.0])], "contact falls by 5.0 points"),
        ([result()], [result(), result(0.0)], ""),
        ([result()], [result(failures=("a bump",))], "`large/0`: a bump"),
        ([result(), REFUSED], [result(0.8), result()], "contact falls by 10.0 points"),
        ([result(), REFUSED], [result(), result(0.5, 1.0)], ""),
        ([result(), result()], [result(), REFUSED], "`large/1` is refused now: the door is too narrow"),
        ([REFUSED], [REFUSED], "no tour ran in both commits"),
        ([result(duration_s=70.0)], [result()], "no tour ran in both commits"),
        ([result(duration_s=None)], [result()], "no tour ran in both commits"),
    ],
)
def test_no_worse_means_two_points_of_contact_a_twentieth_of_progress_and_no_failure(before, now, said):
    table = compare(*({f"large/{number}": one for number, one in enumerate(side)} for side in (before, now)))
    assert "".join(table.failures) == said
    assert ("no worse" in table.markdown()) == (not said)


def test_half_of_the_forty_short_walks_are_by_radio_as_their_rows_say():
    tours = list_tours(SHORT_ROWS)
    by_radio = [tour.read()[0].radio.links == "radio" for tour in tours]
    assert by_radio == [tour.row.startswith("short-radio") for tour in tours]
    assert (len(tours), sum(by_radio)) == (40, 20)


def test_a_comparison_gives_paired_differences_by_the_kind_of_link_and_the_worst_walks():
    names = ["short-radio/a", "short-radio/b", "short-radio/c", "short-sight/d"]
    before = dict.fromkeys(names, result(0.9, held=0.2))
    now = {name: result(contact, held=0.1) for name, contact in zip(names, (0.8, 0.9, 1.0, 0.7), strict=True)}

    shown = compare(before, now).markdown()
    assert "By radio, the paired differences in points are: contact +0.0 ± 24.8; time held -10.0 ± 0.0." in shown
    assert "By sight, the paired differences in points are: contact -20.0; time held -10.0." in shown
    assert "Contact falls most in `short-sight/d` (-20.0), `short-radio/a` (-10.0)." in shown


def test_a_comparison_pairs_only_walks_of_equal_duration():
    before = {"large/a": result(1.0, duration_s=70.0), "large/b": result()}
    table = compare(before, {"large/a": result(0.5), "large/b": result(), "large/c": result()})

    assert not table.failures
    assert [row[0] for row in table.rows] == ["large/b", "**large**", "**all that ran in both**"]
    assert "lacks 1;" in table.markdown() and "leaves out 1 whose duration differs" in table.markdown()


@pytest.fixture
def maps(tmp_path, monkeypatch):
    """The folder of other people's data, with an empty file for each fetched floor."""
    monkeypatch.setattr(rows, "SHARED", folder := tmp_path / "data")
    for one in FETCHED.values():
        (folder / one.needs).parent.mkdir(parents=True, exist_ok=True)
        (folder / one.needs).touch()
    return folder / "maps"


@pytest.fixture
def run(tmp_path, monkeypatch):
    """Runs the command in a tree whose tours have the given results. It is interrupted when these are used up."""
    monkeypatch.setattr(measuring, "run_seeds", map)
    monkeypatch.setattr(command, "warm_up", lambda _: None)
    monkeypatch.setattr(command, "ROOT", tmp_path)

    def run(tree, results, *arguments):
        def run_tour(*_, **__):
            if not results:
                raise KeyboardInterrupt
            return results.pop()

        monkeypatch.setattr(measuring, "run_tour", run_tour)
        monkeypatch.setattr(command, "describe_commit", lambda: f"commit {tree}")
        return command.main([*arguments, "--results", str(tmp_path)])

    return run


@pytest.fixture
def read_documents(tmp_path):
    for name in DOCUMENTS:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("".join(f"<!-- figures: {one} -->\n<!-- end -->\n" for one in BLOCKS))
    return lambda: [(tmp_path / name).read_text() for name in DOCUMENTS]


def test_an_interrupted_run_goes_on_and_its_tables_are_written_from_what_is_kept(run, read_documents):
    with pytest.raises(KeyboardInterrupt):
        run("abc", [result(lost_s=[3.0]), REFUSED], *PLAIN_ROWS)
    run("abc with uncommitted changes", [result(0.0)] * len(list_tours()))
    assert run("abc", [result()] * (len(list_tours()) - 2)) == 0
    with pytest.raises(SystemExit, match="No table is written"):
        run("def", [], "--stored", "abc", "--write")
    assert run("abc", [result()] * (len(WRITTEN) - len(list_tours())), "--seeds", "1") == 0
    assert run("def", [], "--stored", "abc", "--write") == 0
    manual, _ = read_documents()
    assert re.search(r"sight links \| 4 × 240 s \| 70.0 \|", manual)
    assert f"{ROWS['office'].title} | 1 × 240 s | 1 | 3.0 | 3.0 | 0 |" in manual
    assert "refuses the team in 1 of the 4 walks of row 9" in manual
    assert manual.count("at commit abc") == len(BLOCKS)


def test_walks_on_other_floors_or_without_steps_have_their_own_lines_and_stay_out_of_the_readme(
    run, read_documents, maps
):
    run("abc", [result(right_room=0.9)] * len(WRITTEN), "--seeds", "1")
    run("abc", [result(right_room=0.5)] * 6, "steps", "--fetched", "--seeds", "1")
    run("abc", [result(0.5, right_room=0.5)] * 2, "jackals", "--fetched", "--seeds", "1")
    run("abc", [result(right_room=0.4)] * 6, "steps", "--no-steps", "--write")
    manual, readme = read_documents()
    for line in ("advice | 4 × 240 s | 90.0 |", "floors | 2 × 240 s | 50.0 |", "the steps | 2 × 240 s | 40.0 |"):
        assert blocks(manual)["steps"].count(line) == len(STEP_ROWS)
    assert f"{ROWS['jackals'].title} | 4 × 240 s | 90.0 |" in manual
    assert f"{ROWS['jackals'].title}; other people's floors | 2 × 240 s | 50.0 |" in manual
    assert readme.count("| 90.0 |") == len(HEADLINE_ROWS)
    assert [row for row in ROWS if f"| {ROWS[row].title} |" in readme] == HEADLINE_ROWS


def test_the_readme_says_what_advice_costs_in_all_rows_and_where_dropped_radios_win(run, read_documents):
    jackals = result(0.9, 30.0, free_m_min=60.0, held=0.4, no_relays=0.2, breadcrumbs=0.95)
    driven = result(0.9, 45.0, free_m_min=50.0, held=0.1, no_relays=0.2, breadcrumbs=0.8)
    by_row = {
        "jackals": structs.replace(jackals, goals_reached=1, goals_given_up=2, goals_at_limit=1),
        "driven": structs.replace(driven, goals_reached=8, goals_given_up=1, goals_at_limit=0),
        "large": result(0.9, 70.0, free_m_min=70.0, no_relays=0.2, goals_reached=5),  # it ignores advice
    }
    run("abc", [by_row.get(tour.row, result()) for tour in WRITTEN], "--seeds", "1", "--write")
    _, readme = read_documents()

    assert "held for 10 to 40 % of the time, and kept 50 to 90 % of their pace" in readme
    assert "gave up 16 of 52 goals" in readme
    assert "more contact than the team in 1 of the 2 rows" in readme


def test_the_manual_counts_the_failures_of_relays_that_did_not_heal():
    deaths = (Death(at_s=9.0, lost_s=4.0, is_healed=True), Death(at_s=99.0, lost_s=60.0, is_healed=False))
    results = {tour.name: structs.replace(result(), deaths=deaths) for tour in list_tours(["large"], WRITTEN_SEEDS)}

    assert f"{ROWS['large'].title} | 4 × 240 s | 8 | 32.0 | 60.0 | 4 |" in show_in_full(results)


def test_the_readme_shows_jackals_by_sight_and_a_row_that_dropped_radios_win():
    results = read_results(RESULTS, find_commit(ROOT))
    leads = []
    for row in HEADLINE_ROWS:
        walks = [results[tour.name] for tour in list_tours([row], WRITTEN_SEEDS)]
        leads.append(sum(walk.breadcrumbs - walk.contact for walk in walks if walk.breadcrumbs is not None))

    assert "jackals-sight" in HEADLINE_ROWS
    assert max(leads) > 0.0


def test_the_readme_says_where_the_team_was_refused(run, read_documents):
    refused = list_tours(["large"], WRITTEN_SEEDS)[0]
    run("abc", [REFUSED if tour == refused else result() for tour in WRITTEN], "--seeds", "1", "--write")
    _, readme = read_documents()

    assert "refuses the team in 1 of the 4 walks of row 3" in readme


def test_one_line_names_a_missing_picture_and_its_source_before_anything_runs(run, maps):
    (maps / "grids" / "NLB.png").unlink()
    with pytest.raises(SystemExit, match=r"^.* lacks maps/grids/NLB.png; .*get NLB.png from .*ipa_coverage_planning$"):
        run("abc", [], "jackals", "--fetched")

    assert run("abc", [result()] * 12, "steps", "--fetched") == 0


def test_a_fetched_walk_of_the_jackals_needs_only_the_picture_of_its_floor(maps):
    tours = [tour for tour in list_tours(["jackals"], WRITTEN_SEEDS, adds_fetched=True) if tour.file in FETCHED]
    assert len(tours) == 2

    for tour in tours:
        Image.new("L", (400, 300), 255).save(maps.parent / FETCHED[tour.file].needs)
        scenario, ground = tour.read()
        assert ground.environment.polygon.area == pytest.approx(20.0 * 15.0, rel=0.02)
        assert (scenario.robot_count, scenario.duration_s, scenario.world.radio.model) == (2, 240.0, "traced")


def test_walks_that_were_measured_shorter_keep_their_duration_in_the_documents(run, read_documents):
    run("abc", [result(duration_s=70.0)] * len(WRITTEN), "--seeds", "1", "--write")
    for document in read_documents():
        assert " 4 × 70 s" in document and "240" not in document


def test_fresh_seeds_are_pooled_with_the_tours_that_missed(run):
    run("old", [result()] * 4, "jackals", "--seeds", "1")
    assert run("new", [result(0.87)] * 2, "jackals", "--against", "old") == 1
    assert run("new", [result(0.895)] * 2, "jackals", "--against", "old", "--seeds", "1") == 0
    assert run("new", [], "jackals", "--against", "old") == 0


def test_the_readme_and_the_manual_show_all_kept_tours_of_the_commit_that_they_name():
    manual, readme = (blocks((ROOT / name).read_text(encoding="utf-8")) for name in DOCUMENTS)
    results = read_results(RESULTS, find_commit(ROOT))
    missing = {tour.file.stem for tour in WRITTEN if tour.name not in results}
    assert not missing, "run `make figures ONLY=yardstick`"
    assert all(one.duration_s for one in results.values())
    assert all(show_in_full(of_rows(results, own)) in manual[block] for block, own in BLOCKS.items())
    assert show_headline(ROOT, RESULTS) == readme["yardstick"].strip()


def test_each_row_of_the_documents_has_at_least_four_walks():
    thesis = blocks((ROOT / THESIS_PAGE).read_text(encoding="utf-8"))["thesis"]
    assert int(re.search(r"Missions on each map: (\d+)", thesis)[1]) >= 4
    assert min(sum(tour.row == row for tour in WRITTEN) for row in MANUAL_ROWS) >= 4


def staged(folder, shape, text):
    walled(shape).save(folder / "floor.json")
    (file := folder / "tour.toml").write_text(f'map = "floor.json"\nbase.position = [1.0, 1.0]\n{text}')
    return file


@pytest.mark.long
def test_a_team_that_cannot_leave_its_room_counts_as_the_base_station_alone(tmp_path):
    shape = shapely.box(0, 0, 4, 4) | shapely.box(4, 0.5, 5, 1.5) | shapely.box(5, 0, 60, 2)
    text = """
    agent = { start = [3.0, 1.0], behaviour = "script", goals = [[59.0, 1.0]], speed_m_s = 1.0, announces = false }
    robots = { count = 1, radius_m = 0.55, scanner = true }
    radio = { model = "path-loss", links = "radio", max_link_m = 12.0 }
    """
    found = run_tour(Tour("jackals", staged(tmp_path, shape, text), 0), 50.0)
    assert found.refusal and not found.has_run and found.duration_s == 50.0
    assert (found.contact, found.breadcrumbs) == pytest.approx((10.0 / 50.0, 22.0 / 50.0), abs=0.01)


@pytest.mark.long
def test_a_death_that_branches_off_is_the_death_of_a_timetable_and_leaves_the_tour_untouched(tmp_path):
    text = """
    duration_s = 5
    agent = { start = [9.0, 9.0], behaviour = "script", goals = [[9.0, 9.5]] }
    robots = { starts = [[9.0, 1.0], [2.0, 1.0]], scanner = true, speed_m_s = 1.0 }
    radio.model = "sight"
    """
    ready = prepare(staged(tmp_path, shapely.box(0, 0, 10, 2) | shapely.box(8, 0, 10, 10), text), lambda _: None)
    trace = (tour := BranchingTour(ready, [2.0, 3.0])).run()
    plain = simulate(ready.mission, ready.environment, casting=ready.casting)
    assert measure(trace, ready.environment) == measure(plain, ready.environment)
    assert [(one.at_s, one.is_healed) for one in tour.deaths] == [(2.0, True), (3.0, True)]
    faults = Timetable(faults=(Kill(at_s=3.0, who="relay"),))
    killed = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=20.0, faults=faults)
    lost_s = sum(one.lasted_s for one in measure(killed, ready.environment).chain_breaks)
    assert 1.0 < tour.deaths[1].lost_s == pytest.approx(lost_s, abs=0.11)


@pytest.mark.long
@pytest.mark.further
def test_the_traced_radio_gives_the_base_station_alone_as_little_contact_as_the_formula():
    def alone(tour):
        scenario, ground = tour.read()
        return contact_without_robots(scenario, ground.environment, walk_alone(scenario, ground.environment), 0)

    gains = [alone(tour) - alone(tour._replace(is_traced=False)) for tour in list_tours() if tour.is_traced]
    assert mean(gains) == pytest.approx(0.0, abs=0.01)


@pytest.mark.long
@pytest.mark.filterwarnings("ignore:.*some positions on this map need")
def test_a_tour_is_the_mission_that_a_user_simulates(tmp_path):
    tour = list_tours(["jackals"])[0]
    found = run_tour(tour, 10.0, tmp_path)
    expected = simulate_scenario(tour.file, duration_s=10.0)
    assert found.contact == pytest.approx(expected.since_first_deployment.chain_connected, abs=1e-4)
    assert found.error_p95_m == pytest.approx(expected.estimate.error_p95_m, abs=0.005)
    assert 0.0 < found.progress_m_min <= 60.0 * 1.3 and found.no_relays <= found.breadcrumbs
    assert (found.duration_s, found.held) == pytest.approx((10.0, expected.holding["agent"].held_s / 10.0), abs=1e-4)
    assert len([*tmp_path.glob("*.png")]) == 1


@pytest.mark.long
def test_a_team_without_robots_has_a_position_only_with_steps():
    stepped, plain = (run_tour(list_tours(["steps-alone"], drops_steps=drops)[0], 8.0) for drops in (False, True))
    assert stepped.error_median_m < stepped.radius_median_m and not stepped.failures
    assert plain.right_room is None and plain.progress_m_min == stepped.progress_m_min > 0.0
