"""A replay gives an estimator what a team would give it, and judges it at the moments of the built-in track."""

from __future__ import annotations

import math
import sys
from pathlib import Path

import numpy as np
import pytest
from typer.testing import CliRunner

from launcher.api import ScenarioFault, simulate_ranges
from launcher.cli import app
from launcher.simulate.evaluation.outcomes import OutcomeFile
from tests.launcher.simulate.evaluation.scenes import read_table, write_corner

PROBES = '''
from agents.estimators import PositionEstimate


class Silent:
    """Writes down its ranges, and never answers. So the team plans by the built-in track."""

    def __init__(self, site):
        self.file = open("given.txt", "w")  # never closed, as a user may do

    def update(self, ranges, time_s):
        self.file.writelines(f"{one}\\n" for one in ranges)


class Scripted:
    """Answers 0.5 m beside the person's script, with a radius that is too small."""

    def __init__(self, site):
        pass

    def update(self, ranges, time_s):
        return PositionEstimate((9.0, 3.0 + max(time_s - 1.0, 0.0)), radius_m=0.2)


class Truthful(Scripted):
    """Repeats the person's script."""

    def update(self, ranges, time_s):
        return PositionEstimate((8.5, 3.0 + max(time_s - 1.0, 0.0)))


class Broken(Scripted):
    def update(self, ranges, time_s):
        return super().update(ranges, time_s) if time_s < 4.0 else 1 / 0
'''


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [*sys.path])
    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0})
    write_corner(tmp_path, announces=False)
    Path("probes.py").write_text(PROBES)
    yield
    sys.modules.pop("probes", None)


def evaluate(estimators, *more):
    words = ["evaluate", "corner.toml", "--seeds", "1", "--estimators", estimators, *more]
    return CliRunner().invoke(app, words, catch_exceptions=False)


@pytest.mark.long
def test_a_replay_hands_over_the_ranges_that_a_team_does_and_changes_no_mission():
    assert evaluate("probes:Silent").exit_code == 0
    closed_loop = Path("given.txt").read_text().splitlines()
    (in_team,) = read_table("missions.csv")
    assert (in_team["estimator"], in_team["answered"], in_team["contained"]) == ("probes:Silent", "0", "")

    assert evaluate("probes:Silent", "--replay").exit_code == 0
    (tapped,) = read_table("missions.csv")
    assert (tapped["estimator"], tapped["driven_m"]) == ("track", in_team["driven_m"])
    assert float(tapped["progress_m_min"]) == pytest.approx(60.0 * 7.0 / 8.0, abs=3.0)

    replayed = Path("given.txt").read_text().splitlines()
    common = min(len(closed_loop), len(replayed))  # their last calls are at other times
    assert common > 40 and closed_loop[:common] == replayed[:common]

    _, track = read_table("replays.csv")
    assert all(track[column] == tapped[column] != "" for column in ("error_median_m", "contained", "answered"))


@pytest.mark.long
def test_estimators_are_judged_by_the_truth_and_replayed_again_on_a_reused_mission():
    done = evaluate("probes:Scripted", "--replay")
    assert done.exit_code == 0, done.output
    scripted, _ = read_table("replays.csv")
    assert float(scripted["error_median_m"]) == pytest.approx(0.5, abs=0.1)
    assert float(scripted["area_median_m2"]) == pytest.approx(math.pi * 0.2**2, rel=0.02)
    assert (scripted["contained"], scripted["answered"]) == ("0", "1")
    assert "probes:Scripted" in Path("runs/evaluation/estimators.svg").read_text()

    done = evaluate("probes:Broken", "--replay")
    assert done.exit_code == 1
    assert "Reused  1 of 1 mission" in done.output
    assert "1 replay failed" in done.output and "ZeroDivisionError" in done.output

    (outcome,) = OutcomeFile(Path("runs/evaluation/missions.jsonl")).read().values()
    early = [time_s < 4.0 for time_s, _ in outcome.ranged[0].moments]
    assert float(read_table("replays.csv")[0]["answered"]) == pytest.approx(np.mean(early))


@pytest.mark.long
@pytest.mark.parametrize(("options", "table"), [((), "missions.csv"), (("--replay",), "replays.csv")])
def test_a_plug_in_that_repeats_the_truth_has_no_error_in_a_team_and_in_a_replay(options, table):
    assert evaluate("probes:Truthful", *options).exit_code == 0
    truthful = read_table(table)[0]
    assert truthful["estimator"] == "probes:Truthful"
    assert float(truthful["error_p95_m"]) < 0.01  # an answer's age is published to 0.01 s


def test_one_call_gives_ranges_that_agree_with_the_true_positions():
    found = simulate_ranges("corner.toml", duration_s=4.0)
    assert {one.radio for one in found.ranges} == {"base", "robot1"}
    assert [one.time_s for one in found.ranges] == sorted(one.time_s for one in found.ranges)
    assert np.ptp(found.true_positions[:, 1]) > 2.0 and found.site.speed_m_s == 1.0
    for one, truth in zip(found.ranges, found.true_positions, strict=True):
        assert abs(math.dist(one.anchor, truth) - one.range_m) <= one.bound_m + 0.05


def test_ranges_to_a_person_who_is_not_ranged_are_refused(tmp_path):
    with pytest.raises(ScenarioFault, match="does not range 'anna'; choose agent"):
        simulate_ranges("corner.toml", person="anna")

    write_corner(tmp_path, announces=True)
    with pytest.raises(ScenarioFault, match=r"ranges nobody; .* announces = false"):
        simulate_ranges("corner.toml")
    refused = evaluate("ellipsoid", "--replay")
    assert refused.exit_code == 2 and "would get no ranges" in refused.output
