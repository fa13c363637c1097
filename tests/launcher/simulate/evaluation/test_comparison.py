"""Comparisons of methods: their intervals against scipy's, figures that do not apply, and the benchmark's settings."""

from __future__ import annotations

import csv
from xml.etree import ElementTree

import numpy as np
import pytest
from msgspec import structs
from scipy import stats

from launcher.commands.evaluate import _plan, _print_comparison
from launcher.review.judging.locating.report_locating import LocatingFigures
from launcher.simulate.evaluation.comparison import list_comparisons, write_difference, write_mean
from launcher.simulate.evaluation.figures import CONTACT
from launcher.simulate.evaluation.floors import read_floor, read_floors
from launcher.simulate.evaluation.page import ReportPage
from launcher.simulate.evaluation.plots import write_plots
from launcher.simulate.evaluation.settings import Options, Settings
from launcher.simulate.evaluation.summary import mean_of
from launcher.simulate.evaluation.tables import write_tables
from tests.launcher.review.pages.whole_page import WholePage
from tests.launcher.simulate.evaluation.results import ONE

MINE = "a_laboratory.with_long_names.policies:LookAhead$1$<b>+alone"


def outcomes():
    """Two policies and two estimators. Hold-ups are known only on five seeds, and one estimator states no region."""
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
            hold_up_s=chance.random() if seed > 2 else None,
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

    known = stats.ttest_rel([one.hold_up_s for one in found[3:8]], [one.hold_up_s for one in found[19:24]])
    mean = float(tracked["hold_up_s"]["mean"])
    half = float(tracked["hold_up_s"]["half_width"])
    assert (mean - half, mean + half) == pytest.approx(tuple(known.confidence_interval(0.95)), abs=1e-6)
    assert (tracked["hold_up_s"]["missions"], tracked["chain"]["missions"]) == ("5", "8")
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
    assert [(row.label, row.cells[0], row.is_detail) for row in comparison.write_means()][:3] == [
        ("convoy", "77.8 (56)", False),
        ("seed 0", "55.6", True),
        ("seed 1", "100.0", True),
    ]
    assert [row.cells[0] for row in comparison.write_differences("convoy", "still")] == ["+19.9"]
    assert ReportPage(found, {}, "", comparisons=[comparison]).write().count('<tr class="detail"><th>seed ') == 4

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


def on_floors(leads):
    """On each floor, `mine` leads by about that floor's share in 20 missions."""
    chance = np.random.default_rng(1)
    return [
        structs.replace(ONE, map=f"floor{number}", policy=policy, seed=seed, chain=share)
        for number, lead in enumerate(leads)
        for seed in range(20)
        for policy, share in (("mine", 0.5 + lead + chance.normal(0.0, 0.01)), ("still", 0.5))
    ]


@pytest.mark.parametrize(
    ("leads", "has_star"),
    [((0.2, -0.05, 0.1, -0.05), True), ((0.2, -0.05, 0.1, -0.05, 0.1), False), ((0.2, 0.1, 0.1, 0.15, 0.1), True)],
)
def test_from_five_floors_on_a_star_has_to_hold_over_the_floors_means(tmp_path, leads, has_star):
    found = on_floors(leads)
    differences = np.reshape([one.chain - 0.5 for one in found if one.policy == "mine"], (len(leads), -1))
    assert stats.ttest_1samp(differences.ravel(), 0.0).pvalue < 0.001, "the missions alone would give a star"

    (comparison,) = list_comparisons(found)
    row, *details = comparison.write_differences("mine", "still")
    assert row.cells[0].endswith("*") == has_star
    assert next(comparison.describe_scope()).startswith("The intervals hold only for the floors floor0, floor1, ")

    write_tables(found, tmp_path, [comparison])
    with (tmp_path / "comparison.csv").open() as stream:
        stored = next(one for one in csv.DictReader(stream) if one["minus_policy"])
    assert stored["floors"] == str(len(leads))
    if len(leads) < 5:
        assert not details and not stored["floors_half_width"]
    else:
        interval = stats.ttest_1samp(differences.mean(axis=1), 0.0).confidence_interval(0.95)
        half = (interval.high - interval.low) / 2.0
        assert details[0].cells[0].endswith(f"±{100.0 * half:.1f}")
        assert float(stored["floors_half_width"]) == pytest.approx(half, abs=1e-6)


def test_contact_with_and_without_advice_is_never_pooled(tmp_path):
    found = [
        structs.replace(ONE, map=name, seed=seed, chain=share, held=held)
        for name, share, held in (("a", 0.9, 0.0), ("b", 0.8, 0.5), ("c", 0.2, None), ("d", 0.3, None))
        for seed in range(2)
    ]
    comparisons = list_comparisons(found)
    means = {one.title.split(", ")[2]: one.mean(ONE.policy, CONTACT).value for one in comparisons}
    assert means == pytest.approx({"advice ignored": 0.25, "advice followed": 0.85})

    page = ReportPage(found, {}, "", groups={"folder/": [*"abcd"]}, comparisons=comparisons).write()
    assert page.count("<b>25.0</b>") == page.count("<b>85.0</b>") == 2 and "<b>55.0</b>" not in page
    assert "<td>22.5 s</td>" in page and "<td>4.5 s</td>" in page, "the time lost in a mission of 30 s"

    write_tables(found, tmp_path, comparisons)
    with (tmp_path / "comparison.csv").open() as stream:
        rows = [(row["follows_advice"], row["mean"]) for row in csv.DictReader(stream) if row["figure"] == "chain"]
    assert rows == [("0", "0.25"), ("1", "0.85")]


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
    assert {MINE, "still with mine:Ekf", "contact, %", "hold-up, s"} <= texts and "progress, m/min" not in texts
    assert {"median error, m", "region, m²", "does not apply"} <= {*ElementTree.parse(estimators).getroot().itertext()}
    assert {MINE, "minus still"} <= {*WholePage(ReportPage(found, {}, "", comparisons=comparisons).write()).texts}

    assert write_plots(list_comparisons([ONE]), tmp_path) == [policies]
    assert not estimators.exists()


def test_the_hard_benchmark_is_a_tier_of_its_own():
    tiers = read_floors(["benchmark", "benchmark-hard"])
    assert [len(floors) for floors in tiers.values()] == [6, 6]
    for floor in tiers["benchmark-hard"]:
        assert floor.scenario.agent.speed_m_s == 1.3 and 3 <= floor.needed <= floor.scenario.robot_count
        assert read_floor(floor.named).scenario == floor.scenario

    scenarios = {floor.name: floor.scenario for floor in tiers["benchmark-hard"]}
    for name in ("blocks_jackals", "zigzag_jackals"):
        advised = scenarios[name]
        unadvised = scenarios[f"{name}_unadvised"]
        assert advised.agent.heeds and unadvised.agent == structs.replace(advised.agent, heeds=False)
        assert (unadvised.map, unadvised.seed, unadvised.robots) == (advised.map, advised.seed, advised.robots)


@pytest.mark.long
def test_the_fast_world_plays_no_walk_of_a_benchmark_twice():
    options = Options(["still"], None, None, None, None, None, None, False, world="fast")
    groups = _plan(["benchmark", "benchmark-hard"], options, []).groups

    assert len(groups["benchmark"]) == 6
    names = [floor.name for floor in groups["benchmark-hard"]]
    assert names == ["blocks_jackals", "blocks_small", "zigzag_jackals", "zigzag_small"]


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
