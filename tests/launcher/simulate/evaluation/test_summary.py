"""Figures of an evaluation against scipy's, its files when a run is ended, and what its page may not do."""

from __future__ import annotations

import csv
import math
from itertools import combinations
from pathlib import Path

import numpy as np
import pytest
import shapely
from msgspec import structs
from scipy import stats

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.pages.moment_picture import RADIUS, picture_moment
from launcher.simulate.evaluation.axes import read_size, read_walk
from launcher.simulate.evaluation.hidden_agent import describe_searches
from launcher.simulate.evaluation.losses import split_loss
from launcher.simulate.evaluation.outcomes import Outcome, OutcomeFile, Shift
from launcher.simulate.evaluation.page import ReportPage
from launcher.simulate.evaluation.summary import compare, known_way, mean_of
from launcher.simulate.evaluation.tables import write_tables
from launcher.simulate.studies.drawing import write_table
from tests.launcher.review.pages.whole_page import WholePage
from tests.launcher.simulate.evaluation.results import BREAK, HALL, MOMENT, ONE


def outcomes(policies: tuple[str, ...] = ("foresight", "convoy"), name: str = "hall") -> list[Outcome]:
    chance = np.random.default_rng(2)
    return [
        structs.replace(
            ONE,
            policy=policy,
            seed=seed,
            team=team,
            map=name,
            chain=round(float(chance.uniform(0.5, 1.0)), 4),
            state=f"{policy}{seed}{team}",
        )
        for policy in policies
        for team in ("k", "k+1")
        for seed in range(6)
    ]


def test_means_and_differences_have_the_intervals_of_students_t() -> None:
    found = outcomes()
    ours, theirs = ([one for one in found if (one.policy, one.team) == (it, "k")] for it in ("foresight", "convoy"))
    known = stats.ttest_1samp([one.chain for one in ours], 0.0).confidence_interval(0.95)
    mean = mean_of(one.chain for one in ours)
    assert (mean.value - mean.half, mean.value + mean.half) == pytest.approx((known.low, known.high))
    pairs = stats.ttest_rel([one.chain for one in ours], [one.chain for one in theirs])
    difference = compare(ours, theirs[::-1], lambda one: one.seed)
    assert difference is not None
    interval = pairs.confidence_interval(0.95)
    assert (difference.value - difference.half, difference.value + difference.half) == pytest.approx(
        (interval.low, interval.high)
    )
    assert difference.is_clear == (pairs.pvalue < 0.05)
    assert compare(ours[:2], theirs[2:], lambda one: one.seed) is None


def test_of_those_that_know_the_way_counts_the_best_for_each_mission() -> None:
    better = structs.replace(ONE, policy="convoy", hindsight=0.8)
    worse = structs.replace(ONE, hindsight=0.6)
    other = structs.replace(ONE, seed=1, hindsight=1.0)
    assert known_way([better, worse, other]).value == pytest.approx(0.9)


def test_a_line_that_was_cut_off_is_dropped_and_all_others_are_kept(tmp_path: Path) -> None:
    file = OutcomeFile(tmp_path / "missions.jsonl")
    assert file.read() == {}
    known = outcomes()
    for one in known:
        file.add(one)
    whole = (tmp_path / "missions.jsonl").read_bytes()
    (tmp_path / "missions.jsonl").write_bytes(whole[:-40])
    assert list(file.read().values()) == known[:-1]
    file.add(known[-1])
    assert (tmp_path / "missions.jsonl").read_bytes() == whole
    (tmp_path / "missions.jsonl").write_text("{}\n")
    with pytest.raises(ScenarioFault, match=r"line 1 is not an outcome of this version .*; name another folder"):
        file.read()


def test_the_page_is_whole_loads_nothing_and_takes_names_for_text() -> None:
    name = '"><script>alert(1)</script>'
    found = outcomes(("foresight", "mine:<img src=x>"), name)
    found[0] = structs.replace(found[0], failures=("<b onload=x>",))
    page = ReportPage(found, {name: HALL}, f"sightline evaluate {name}").write()
    assert WholePage(page).links == []
    worst = min((one for one in found if one.policy == "foresight"), key=lambda one: one.chain)
    assert f"<h3>{100 * worst.chain:.0f} %" in page
    assert "the person went out of sight of robot1. In truth, robot1 was 1.5 m from" in page
    ours = [one.chain for one in found if (one.policy, one.team) == ("foresight", "k")]
    assert f"<b>{100 * np.mean(ours):.1f}</b> ({100 * min(ours):.0f})" in page


def test_a_single_mission_without_a_break_makes_a_page_too() -> None:
    page = ReportPage([structs.replace(ONE, chain=1.0, breaks=(), moment=None)], {"hall": HALL}, "").write()
    assert "nan" not in " ".join(WholePage(page).texts)
    assert "The worst missions" not in page
    assert "1 map, seed 0, in the whole simulation." in " ".join(WholePage(page).texts)
    assert page.count(">share of the time in contact<") == 2


def test_tables_hold_every_mission_and_every_cell(tmp_path: Path) -> None:
    found = outcomes()
    write_tables(found, tmp_path)
    with (tmp_path / "missions.csv").open() as stream:
        assert [float(row["chain"]) for row in csv.DictReader(stream)] == [one.chain for one in found]
    with (tmp_path / "cells.csv").open() as stream:
        cells = list(csv.DictReader(stream))
    assert [(row["policy"], row["team"], row["missions"]) for row in cells] == [
        (policy, team, "6") for policy in ("foresight", "convoy") for team in ("k", "k+1")
    ]
    assert float(cells[0]["chain"]) == pytest.approx(np.mean([one.chain for one in found[:6]]), abs=1e-6)


def test_behaviours_and_team_sizes_are_read_or_refused_in_one_sentence() -> None:
    walk = read_walk("tour+announces@1.5")
    assert (walk.behaviour, walk.announces, walk.ratio) == ("tour", True, 1.5)
    assert [read_size(text).robots(4, "hall") for text in ("k", "k+2", "k-3", "6", "k+36")] == [4, 6, 1, 6, 40]
    for text, count in (("k-4", 0), ("k+37", 41)):
        with pytest.raises(ScenarioFault, match=f"makes {count} robots on hall, where k is 4; choose"):
            read_size(text).robots(4, "hall")
    for text in ("tour@0", "tour@", "script"):
        with pytest.raises(ScenarioFault, match=f"--behaviours '{text}' is unknown; write tour, wander or evade"):
            read_walk(text)
    for text in ("", "0", "41", "k+", "x"):
        with pytest.raises(ScenarioFault, match="is not a team size; write a number from 1 to 40, or k"):
            read_size(text)


def test_missions_like_those_of_the_thesis_stand_beside_its_figures() -> None:
    shift = Shift(
        at_s=7.0,
        places=MOMENT.places,
        goals={"robot1": (6.0, 1.0)},
        before=(("base", "agent"),),
        links=(("base", "robot1"), ("robot1", "agent")),
    )
    alike = structs.replace(ONE, map="maze", behaviour="wander+announces", visible=0.884, shifts=(shift,))
    page = ReportPage([alike], {"maze": HALL}, "").write().replace("\n", "")
    assert "<th>maze <small>figure 74</small></th><td>79</td><td>88</td>" in page
    assert "<h3>Figure 74" in page
    assert page.count('class="next"') == 2
    assert all(page.count(f'class="{kind}"') == 2 for kind in ("base", "agent", "robot"))  # here, and at the break
    still = ReportPage([structs.replace(alike, shifts=())], {"maze": HALL}, "").write().replace("\n", "")
    assert "<h3>Figure 74" in still and "no link changed in 1 mission of 30 s" in still
    assert (
        "Beside the thesis" not in ReportPage([structs.replace(alike, behaviour="wander")], {"maze": HALL}, "").write()
    )


def test_the_interval_of_a_share_is_one_of_shares(tmp_path: Path) -> None:
    found = [structs.replace(ONE, seed=seed, chain=chain) for seed, chain in enumerate((0.0, 0.0, 0.5, 1.0, 1.0))]
    found.append(structs.replace(ONE, team="k+1", failures=("no",)))
    write_tables(found, tmp_path)
    with (tmp_path / "cells.csv").open() as stream:
        cells = [(row["chain_low"], row["chain_high"], row["failed"]) for row in csv.DictReader(stream)]
    assert cells == [("0", "1", "0"), ("", "", "1")]
    manual = (Path(__file__).parents[4] / "docs" / "reference" / "evaluation.md").read_text()
    for file in ("cells.csv", "missions.csv"):
        assert all(f"`{name}`" in manual for name in (tmp_path / file).read_text().splitlines()[0].split(","))


def test_all_time_without_a_chain_has_a_cause() -> None:
    """Of 28 s, 14 are lost: 8 before the chain is made, 2, 1 and 2 in breaks by motion, and 1 as a robot is gone."""
    others = [(1.0, ("robot1",)), (2.0, ("robot1", "agent")), (1.0, ())]
    breaks = (BREAK, *(structs.replace(BREAK, at_s=20.0, lasted_s=lasted_s, moved=moved) for lasted_s, moved in others))
    late = structs.replace(ONE, chain=0.5, first_deployment_s=2.0, chain_made_s=10.0, breaks=breaks)
    assert split_loss([late]) == pytest.approx([8.0, 2.0, 1.0, 2.0, 1.0])
    page = ReportPage([late], {"hall": HALL}, "").write()
    assert '<td>14.0 s</td><td class="first">57 %</td><td>14 %</td><td>7 %</td><td>14 %</td><td>7 %</td>' in page
    assert "missing for 14.0 s, 8.0 s of them before it was first made at 10.0 s" in page
    never = structs.replace(ONE, chain=0.0, chain_made_s=None, breaks=(), moment=None)
    assert split_loss([never]) == [30.0, 0.0, 0.0, 0.0, 0.0]
    assert (
        "The chain was never made, and the person was never found." in ReportPage([never], {"hall": HALL}, "").write()
    )


def test_a_search_that_fails_gives_lower_bounds_and_ranks_last() -> None:
    def tell(*searches: tuple[float | None, float]) -> str:
        (text,) = describe_searches([structs.replace(ONE, found_s=found, away_s=away) for found, away in searches])
        return text.partition(": ")[2]

    miss = None, 300.0  # its 30 s would be the best ratio of all
    assert tell((6.0, 3.0)).startswith("found after 6 s on average and 6 s at worst; in the median 2.0 times as long")
    assert tell(miss) == "never found in 1 of 1 mission, so it takes at least 30 s."
    assert tell((6.0, 3.0), miss).endswith("found after at least 18 s on average and at least 30 s at worst.")
    assert "in the median 3.0 times" in tell((6.0, 3.0), (9.0, 3.0), miss)


def test_nobody_covers_another_in_a_picture() -> None:
    crowd = MOMENT.places | {f"robot{number}": (1.0, 1.0) for number in range(1, 7)}
    ((sheet, _, shown),) = picture_moment(HALL, structs.replace(MOMENT, places=crowd), BREAK.link)
    discs = [disc.point for disc in shown]
    assert len(discs) == 8
    assert all(HALL.polygon.covers(shapely.Point(sheet.place(disc))) for disc in discs)
    assert min(math.dist(*pair) for pair in combinations(discs, 2)) > 2.0 * RADIUS - 0.2


@pytest.mark.parametrize("name", ["=1+1", "+1", "-1", "@SUM(A1)", "\t=1"])
def test_a_name_that_a_spreadsheet_would_compute_stays_text(tmp_path: Path, name: str) -> None:
    file = write_table(tmp_path / "table.csv", [name, "x", "n", "map"], [[name, -1.5, -2, "a=b"]])
    with file.open(newline="") as stream:
        assert list(csv.reader(stream)) == [[f"'{name}", "x", "n", "map"], [f"'{name}", "-1.5", "-2", "a=b"]]
