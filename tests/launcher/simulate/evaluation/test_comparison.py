"""Comparisons of methods: their intervals against scipy's, figures that do not apply, and the benchmark's settings."""

from __future__ import annotations

import csv
from xml.etree import ElementTree

import numpy as np
import pytest
from msgspec import structs
from scipy import stats

from launcher.commands.evaluate import _print_comparison
from launcher.review.judging.report_locating import LocatingFigures
from launcher.simulate.evaluation.comparison import list_comparisons, write_difference, write_mean
from launcher.simulate.evaluation.figures import CONTACT
from launcher.simulate.evaluation.floors import read_floor, read_floors
from launcher.simulate.evaluation.page import ReportPage
from launcher.simulate.evaluation.plots import write_plots
from launcher.simulate.evaluation.settings import Options, Settings
from launcher.simulate.evaluation.summary import mean_of
from launcher.simulate.evaluation.tables import write_tables
from tests.launcher.review.pages.whole_page import WholePage
from tests.launcher.simulate.evaluation.test_summary import ONE

MINE = "a_laboratory.with_long_names.policies:LookAhead$1$<b>+alone"


def outcomes():
    """Two policies and two estimators. Advice holds a person only on five seeds, and one estimator states no region."""
    chance = np.random.default_rng(5)

    def locating(estimator):
        region = (
            {"contained": chance.random(), "area_median_m2": chance.uniform(0, 3000)} if estimator == "track" else {}
        )
        errors = {"error_median_m": chance.uniform(0, 12), "error_p95_m": chance.uniform(0, 40)}
        return LocatingFigures(estimator=estimator, answered=chance.random(), right_room=0.5, **errors, **region)

    return [
        structs.replace(
            ONE,
            policy=policy,
            estimator=estimator,
            seed=seed,
            chain=chance.random(),
            held=chance.random() if seed > 2 else None,
            locating=locating(estimator),
        )
        for policy in (MINE, "still")
        for estimator in ("track", "mine:Ekf")
        for seed in range(8)
    ]


def test_a_difference_pairs_the_missions_to_which_its_figure_applies(tmp_path):
    found = outcomes()
    write_tables(found, tmp_path, list_comparisons([*found[:16], *reversed(found[16:])]))
    with (tmp_path / "comparison.csv").open() as stream:
        rows = [row for row in csv.DictReader(stream) if (row["policy"], row["minus_policy"]) == (MINE, "still")]
    tracked = {row["figure"]: row for row in rows if row["estimator"] == row["minus_estimator"] == "track"}

    known = stats.ttest_rel([one.held for one in found[3:8]], [one.held for one in found[19:24]])
    mean = float(tracked["held"]["mean"])
    half = float(tracked["held"]["half_width"])
    assert (mean - half, mean + half) == pytest.approx(tuple(known.confidence_interval(0.95)), abs=1e-6)
    assert (tracked["held"]["missions"], tracked["chain"]["missions"]) == ("5", "8")
    assert (tracked["progress_m_min"]["missions"], tracked["progress_m_min"]["mean"]) == ("0", "")


def test_the_terminal_has_intervals_and_dashes_within_100_columns(capsys):
    found = outcomes()
    for comparison in list_comparisons(found):
        _print_comparison(comparison)
    lines = capsys.readouterr().out.splitlines()
    assert max(map(len, lines)) <= 100

    shares = [100.0 * one.chain for one in found[16:24]]
    half = stats.t.ppf(0.975, 7) * stats.sem(shares)
    still = next(line.split() for line in lines if line.startswith("still  "))
    assert still[1:5] == [f"{np.mean(shares):.1f}", f"±{half:.1f}", f"({min(shares):.0f})", "–"]


def test_too_few_missions_are_listed_and_get_neither_interval_nor_star(tmp_path):
    shares = {"convoy": (0.556, 1.0), "still": (0.356, 0.802)}
    found = [
        structs.replace(ONE, policy=policy, seed=seed, chain=share)
        for policy, own in shares.items()
        for seed, share in enumerate(own)
    ]
    (comparison,) = list_comparisons(found)
    assert [row[:2] for row in comparison.write_means()][:3] == [
        ["convoy", "77.8 (56)"],
        ["  seed 0", "55.6"],
        ["  seed 1", "100.0"],
    ]
    assert next(comparison.write_differences())[1] == "+19.9"

    write_tables(found, tmp_path, [comparison])
    for table, column in (("comparison.csv", "half_width"), ("cells.csv", "chain_low")):
        with (tmp_path / table).open() as stream:
            assert {row[column] for row in csv.DictReader(stream)} == {""}


@pytest.mark.parametrize("number", [2, 5, 6, 20])
def test_equal_values_get_no_interval_and_a_star_only_by_the_sign_test(number):
    mean = mean_of([0.1 * row + 0.25 - 0.1 * row for row in range(number)])  # equal but for rounding
    star = "*" if stats.binomtest(number, number).pvalue < 0.05 else ""
    assert write_difference(mean, CONTACT) == f"+25.0{star}"
    assert write_difference(mean_of([0.0] * number), CONTACT) == "+0.0"


def test_no_interval_is_rounded_to_nothing():
    assert write_mean(mean_of([1.0] * 9 + [0.9999]), CONTACT) == "100.0 ±0.1 (100)"


def test_a_table_of_errors_says_whose_they_are():
    found = outcomes()
    assert list_comparisons(found)[1].title.endswith(", estimator track unless another is named")
    assert list_comparisons([one for one in found if one.estimator == "track"])[1].title.endswith(", estimator track")


def test_plots_and_report_name_each_method_and_figure_and_no_old_plot_stays(tmp_path):
    found = outcomes()
    comparisons = list_comparisons(found)
    policies, estimators = write_plots(comparisons, tmp_path)
    texts = {*ElementTree.parse(policies).getroot().itertext()}
    assert {MINE, "still with mine:Ekf", "contact, %", "time held, %"} <= texts and "progress, m/min" not in texts
    assert {"median error, m", "region, m²", "does not apply"} <= {*ElementTree.parse(estimators).getroot().itertext()}
    assert f"{MINE} minus still" in WholePage(ReportPage(found, {}, "", comparisons=comparisons).write()).texts

    assert write_plots(list_comparisons([ONE]), tmp_path) == [policies]
    assert not estimators.exists()


def test_the_hard_benchmark_is_a_tier_of_its_own():
    tiers = read_floors(["benchmark", "benchmark-hard"])
    assert [len(floors) for floors in tiers.values()] == [6, 4]
    for floor in tiers["benchmark-hard"]:
        assert floor.scenario.agent.speed_m_s == 1.3 and 3 <= floor.needed <= floor.scenario.robot_count
        assert read_floor(floor.named).scenario == floor.scenario


def test_the_benchmark_varies_links_and_advice_and_adds_the_baselines():
    (floors,) = read_floors(["benchmark"]).values()
    kinds = {(floor.scenario.radio.links, floor.scenario.agent.heeds) for floor in floors}
    assert len(kinds) == 4 and not any(floor.scenario.agent.is_announcing for floor in floors)
    assert read_floor(floors[0].named).scenario == floors[0].scenario

    def methods(policies, estimators=None, replays=False):
        options = Options(policies, None, None, None, None, None, estimators, replays)
        settings = Settings(options, floors, is_benchmark=True)
        return settings.policies, settings.estimators, settings.replayed, len(floors) * settings.missions_per_floor

    assert methods(["mine:Mine"]) == (["mine:Mine", "foresight", "still"], ["track"], [], 36)
    assert methods(["mine:Mine+alone"])[0] == ["mine:Mine+alone", "foresight+alone", "foresight", "still"]
    assert methods(None, ["mine:Ekf"]) == (["foresight"], ["mine:Ekf", "track"], [], 24)
    assert methods(None, ["mine:Ekf"], replays=True) == (["foresight"], ["track"], ["mine:Ekf", "track"], 12)
