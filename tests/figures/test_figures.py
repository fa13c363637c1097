"""The machinery of `make figures`: short seeded missions, and what becomes of the documents."""

from __future__ import annotations

import re
from pkgutil import resolve_name

import pytest

from launcher.api import simulate_scenario
from tests.figures import references
from tests.figures.demo import leaders_lost
from tests.figures.making import MEASUREMENTS, TABLES, WRITTEN, _publish, make_tables
from tests.figures.page import MEASUREMENTS_PAGE, THESIS_PAGE, blocks
from tests.figures.simulation_cost import compare
from tests.figures.table import MissingInput, Size, Table, conclude, contact_of, judged, seeded
from tests.figures.timed_missions import TimedMission, simulator
from tests.figures.trees import export
from tests.places import ROOT
from tests.yardstick.tables import BLOCKS

TABLE_MODULE = """
import os
from tests.figures.table import MissingInput, Table
def measure(size, folder):
    {}
"""


@pytest.mark.long
def test_a_table_that_crashes_or_lacks_its_input_stays_and_the_others_are_written(tmp_path, monkeypatch, capsys):
    steps = {
        "crash": "os._exit(1)",
        "miss": "raise MissingInput('there are no data')",
        "fail": "return Table(['missions'], [['1']], failures=['overlap'])",
        "good": "return Table(['missions'], [[str(size.count(4))]])",
    }
    for step, code in steps.items():
        (tmp_path / f"{step}.py").write_text(TABLE_MODULE.format(code))
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "docs" / "reference").mkdir(parents=True)
    page = tmp_path / "docs" / "reference" / "measurements.md"
    page.write_text("".join(f"On {step}.\n<!-- figures: {step} -->\nold\n<!-- end -->\n" for step in steps))

    assert make_tables({step: f"{step}:measure" for step in steps}, Size(0.5), tmp_path) == ["crash", "fail"]

    written = blocks(page.read_text())
    assert written["crash"] == written["miss"] == "old\n"
    assert "**Failed:** overlap" in written["fail"]
    assert "| missions |\n|---|\n| 2 |" in written["good"]
    assert re.search(r"`make figures ONLY=good SCALE=0.5` at .*commit.* cores? of .*shortened trial", written["good"])
    assert re.findall(r"On (\w+)\.", page.read_text()) == list(steps)
    assert "The table miss is left as it stands: there are no data." in capsys.readouterr().out


def test_the_page_has_every_table_and_no_other_table_seed_or_campaign():
    page = (ROOT / "docs" / "reference" / "measurements.md").read_text(encoding="utf-8")
    assert set(blocks(page)) == {*BLOCKS, *TABLES}
    assert not re.search(r"seeds? \d|tests\.campaigns", page)
    prose = re.sub(r"<!-- figures.*?<!-- end -->", "", page, flags=re.DOTALL)
    assert not re.search(r"\|---|\b[0-9a-f]{8}\b", prose)


def is_measured_in_full_at_a_commit(name, text):
    command = "yardstick" if name in BLOCKS else f"figures ONLY={name}"
    origin = re.search(rf"Measured by `make {command}[^`]*` at commit [0-9a-f]{{8,}},", text)
    return origin is not None and "shortened trial" not in text


def test_each_table_of_the_manual_is_measured_in_full_and_names_its_commit():
    written = blocks("".join((ROOT / page).read_text(encoding="utf-8") for page in (MEASUREMENTS_PAGE, THESIS_PAGE)))
    assert written.keys() == {*BLOCKS, *WRITTEN}

    refused = [name for name, text in written.items() if not is_measured_in_full_at_a_commit(name, text)]
    assert not refused, "measure these tables at their full size, in a clean checkout"


@pytest.mark.parametrize(
    ("commit", "scale", "is_accepted"),
    [
        ("commit 0123abcd", 1.0, True),
        ("commit 4567cdef", 3.0, True),
        ("commit 0123abcd", 0.5, False),
        ("commit 0123abcd with uncommitted changes", 1.0, False),
        ("an unknown commit", 1.0, False),
    ],
)
def test_a_shortened_trial_or_a_table_without_a_clean_commit_is_refused(commit, scale, is_accepted, tmp_path):
    page = tmp_path / MEASUREMENTS_PAGE
    page.parent.mkdir(parents=True)
    page.write_text("<!-- figures: doors -->\n<!-- end -->\n")

    _publish("doors", Table(["missions"], [["4"]]), Size(scale), f"at {commit}, in 9 s", tmp_path)

    assert is_measured_in_full_at_a_commit("doors", blocks(page.read_text())["doors"]) == is_accepted


def test_a_failure_is_printed_with_its_seed_and_written_without_it(capsys):
    table = Table(["scenes"], [["4"]], failures=seeded("doors", 17, ["a touch"]))
    assert conclude(table) == 1
    assert "doors: a touch (seed 17)" in capsys.readouterr().out
    assert table.for_manual().markdown().endswith("**Failed:** doors: a touch")


@pytest.mark.parametrize(("met", "status"), [(True, 0), (False, 1)])
def test_a_campaign_fails_if_it_misses_an_aim(met, status):
    assert conclude(Table(["aim"], [[judged("6 s", met=met)]])) == status


def test_aims_are_printed_but_stay_out_of_the_manual():
    table = Table(["missions", "aim"], [["4", "99 %: met"]], ["A note."], aims=["No ghosts: met."])
    assert table.markdown().count(": met") == 2
    assert table.for_manual().markdown() == "| missions |\n|---|\n| 4 |\n\nA note."
    page = (ROOT / "docs" / "reference" / "measurements.md").read_text(encoding="utf-8")
    assert not re.search(r"\b(aims?|met|missed)\b", page)


@pytest.mark.parametrize("function", MEASUREMENTS.values())
def test_every_table_can_be_imported(function):
    assert callable(resolve_name(function))


@pytest.mark.long
@pytest.mark.further
def test_contact_and_timed_missions_are_those_that_a_user_simulates(tmp_path):
    file = tmp_path / "user.toml"
    file.write_text(references.tour_from_far_room("office", references.ROWS[references.FIELD]))
    expected = simulate_scenario(file, seed=references.FIRST_SEED, duration_s=4.0)
    share = expected.since_first_deployment.chain_connected

    found = references.run_missions(["office"], [references.FIELD, references.IDEAL], Size(0.01), 4.0, tmp_path)
    with simulator(ROOT, file) as simulate:
        timed = simulate(references.FIRST_SEED, 4.0)

    (field,), (ideal,) = found.values()
    assert field.driven_m == pytest.approx(expected.total_distance_m)
    assert ideal.driven_m != pytest.approx(field.driven_m)
    assert timed.metrics["total_distance_m"] == pytest.approx(expected.total_distance_m)
    assert contact_of(timed.metrics) == pytest.approx(share)
    assert 0.0 < 4.0 * timed.standing_cores < timed.processor_s
    table = references.tabulate(found, 4.0)
    assert table.rows[0][:3] == (references.FIELD, "1", f"{100 * share:.1f}")
    assert {len(row) for row in table.rows} == {len(table.titles)}


def test_costs_are_compared_by_their_means_and_contact_pair_by_pair():
    def mission(processor_s, share):
        return TimedMission(processor_s, 0.0, 0.0, 0.0, {"since_first_deployment": {"chain_connected": share}})

    pairs = [(mission(10.0, 0.90), mission(2.0, 0.91)), (mission(14.0, 0.80), mission(6.0, 0.83))]
    # The differences are 1 and 3 points: a standard error of 1, and Student's t for one degree of freedom is 12.7.
    assert compare(pairs) == ("12.0", "4.0", "0.33", "0.5: met", "85.0", "87.0", "+2.0 ± 12.7")


def test_a_leader_that_is_killed_or_leads_to_the_end_is_not_lost():
    terms = [("base", 12.0), ("base", 33.9), ("robot1", 40.0), ("robot2", 60.0)]
    metrics = {
        "duration_s": 60.1,
        "reigns": [{"leader": leader, "until_s": until_s} for leader, until_s in terms],
        "takeovers": [{"before": "base", "at_s": 34.0}],
    }
    assert leaders_lost(metrics) == 2


def test_a_commit_that_the_history_lacks_is_a_missing_input(tmp_path):
    with pytest.raises(MissingInput, match="whole history"):
        export("0" * 40, tmp_path)
