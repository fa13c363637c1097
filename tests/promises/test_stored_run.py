"""Live runs that earlier commits stored open whole: mission, journal, figures, report and replay.

In each commit's first run, two robots follow a ranged person, and their leader is killed on the way. Those of 8d885418
drive in stages into the next room. Those of 342f85a7 steer themselves and have scanners. Their person takes the stairs
of a building with a bystander, and with a thing that its plan lacks. The later robots have keys, and get orders.
Those of e0890404 also have a carried router and a placed one, which is killed. Their host was too slow for them.

The person of e8502518 also has steps. In that commit's rover run, the agent is the robot of ``examples/own_robot.py``.
In its survey run, a person with steps walks round two walls, and the team has a router but no robot.

The team of 389ad7c7 plans by the estimator in ``range_ekf.py``, and loses contact for the last seconds.
That of a9964226 follows the policy in ``shadow.py``, which has options.
"""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import msgspec
import pytest
from rerun.chunk import RrdReader
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review import read_records
from launcher.review.judging.breaks.break_rules import RELIEVE_HOST
from launcher.review.judging.storage.recordings import merge
from launcher.watch.console.recorded_film import RecordedFilm
from tests.promises.commits import FOLDERS, RUNS
from tests.promises.stored_json import without_news

RECORDS = {
    "8d885418": {"track", "decision", "ordered", "advance", "office", "estimate"},
    "342f85a7": {"track", "decision", "office", "estimate", "hearing", "advised", "carried"},
    "afe5d3ba": {"track", "decision", "office", "estimate", "hearing", "directed", "channel_use"},
    "2c477553": {"track", "decision", "office", "estimate", "hearing", "directed", "channel_use"},
    "e0890404": {"track", "decision", "office", "estimate", "hearing", "directed", "channel_use", "measured"},
    "e8502518": {"track", "decision", "office", "estimate", "measured", "told", "stepped", "order_received"},
    "e8502518-rover": {"track", "decision", "office", "measured", "told"},
    "e8502518-survey": {"track", "office", "measured", "told", "stepped"},
    "389ad7c7": {"track", "decision", "office", "estimate", "measured", "told"},
    "a9964226": {"track", "decision", "office", "estimate", "measured", "told"},
    "fb9d16f0": {"track", "decision", "office", "estimate", "measured", "told", "order_received"},
}
"""Some kinds of records that each run has."""

RESTED = {"342f85a7": ("person", 0.322663, 0.028446), "afe5d3ba": ("ground", 0.006955, 0.265885)}
"""These commits counted a resting robot's limit as waiting. Each has that limit, its right share, and that of rest."""

CORRECTED = {
    "342f85a7": {"estimate": {"right_room": 13 / 19}},
    "afe5d3ba": {"estimate": {"right_room": None}},
    "2c477553": {"estimate": {"right_room": None}},
    "e0890404": {"estimate": {"right_room": None}},
    "e8502518": {"estimate": {"right_room": 15 / 23}, "track": {"right_room": 15 / 23}},
    "e8502518-survey": {"track": {"right_room": 87 / 93}},
    "389ad7c7": {"locating": {"right_room": 13 / 15, "error_median_m": 0.728693, "error_p95_m": 1.837268}},
}
"""The right values of figures that were stored wrong.

342f85a7 judged the room by the records of all peers. The later commits took named rooms without a door between them for
one room, and gave a figure to a floor of one room. 389ad7c7 compared a plug-in's answer with the truth of a later time.
"""

REDATED = {
    "8d885418": {
        "whole_run": {"chain_connected": 0.725225, "team_connected": 0.715412},
        "since_first_deployment": {"chain_connected": 0.716997, "team_connected": 0.716997},
        "chain_breaks": {
            0: {
                "at_s": 6.0,
                "lasted_s": 2.4,
                "believed": {
                    "region_m2": 1.565546,
                    "off_m": 0.410477,
                    "planned_s": 0.232479,
                    "missing": {"robot1": 2.708593},
                },
            }
        },
    },
    "afe5d3ba": {
        "whole_run": {"chain_connected": 0.828888, "team_connected": 0.822307, "chain_in_sight": 0.828888},
        "since_first_deployment": {"chain_connected": 0.838795, "team_connected": 0.838795, "chain_in_sight": 0.838795},
        "chain_breaks": {
            0: {
                "at_s": 11.0,
                "lasted_s": 2.3,
                "believed": {"region_m2": 15.128528, "off_m": 0.256796, "planned_s": 9.309857},
            }
        },
    },
    "e0890404": {
        "whole_run": {"chain_connected": 0.612641, "team_connected": 0.584972, "chain_in_sight": 0.612641},
        "since_first_deployment": {"chain_connected": 0.531604, "team_connected": 0.531604, "chain_in_sight": 0.531604},
        "chain_breaks": {
            1: {
                "at_s": 11.0,
                "lasted_s": 2.6,
                "believed": {"off_m": 1.10949, "planned_s": 2.093993},
                "diagnosis": {"robots": {0: {"from_person_m": 5.8}, 1: {"from_person_m": 7.2}}, "advised_s": 0.24},
            }
        },
    },
    "e8502518": {
        "whole_run": {"chain_connected": 0.695533, "team_connected": 0.695533, "chain_in_sight": 0.509805},
        "since_first_deployment": {"chain_connected": 0.701826, "team_connected": 0.701826, "chain_in_sight": 0.478363},
        "chain_breaks": {
            0: {"at_s": 8.0, "lasted_s": 3.5, "believed": {"planned_s": 5.615077}, "diagnosis": {"advised_s": 5.64}}
        },
        "measured": {
            "share": 0.681656,
            "longest_break_s": 4.070045,
            "breaks": {
                0: {
                    "at_s": 8.003073,
                    "lasted_s": 4.070045,
                    "diagnosis": {"robots": {0: {"leader": "base"}}, "advised_s": 5.64},
                }
            },
        },
    },
}
"""These runs killed the base station at 6, 11, 11 and 8 s, and the break begins then.

Their commits dated the true break to the last record that the killed process had written, and the measured break to the
expiry of its last report. A number stands for a row of a list.
"""

REPORTED = {
    "e8502518-rover": "by the poses that the agent reported",
    "e8502518-survey": "By the survey of this run",
    "389ad7c7": "robot2 came too late",
    "a9964226": "the planned links do not reach the person yet",
    "fb9d16f0": "1 area opened by an operator",
}
"""Words in the report of each run that has no takeover."""


@pytest.fixture(params=RUNS)
def name(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
def run(name: str) -> RunFolder:
    return RunFolder(RUNS[name])


def test_the_mission_is_read_with_all_its_values(run: RunFolder) -> None:
    def resolve_paths(table: dict) -> dict:
        return table | {key: str((run.path / table[key]).resolve()) for key in ("keys", "folder") if table.get(key)}

    stored = json.loads(run.mission_file.read_bytes(), object_hook=resolve_paths)
    assert without_news(json.loads(msgspec.json.encode(run.read_mission())), stored) == stored


def test_every_record_is_read_with_all_its_values(name: str, run: RunFolder) -> None:
    reader, stored = RrdReader(run.recording), []
    for store in reader.recordings():
        for chunk in reader.stream(store=store).filter(content="/journal/**", components="TextDocument:text"):
            batch, peer = chunk.to_record_batch(), chunk.entity_path.rpartition("/")[2]
            times_ns = batch.column("run_time").cast("int64").to_pylist()
            for time_ns, texts in zip(times_ns, batch.column("TextDocument:text").to_pylist(), strict=True):
                stored += [[time_ns * 1e-9, peer, json.loads(text)] for text in texts]
    stored.sort(key=lambda entry: entry[:2])
    assert RECORDS[name] <= {one["record"] for *_, one in stored}
    assert without_news(json.loads(msgspec.json.encode(read_records(run.recording))), stored) == stored


def test_the_files_of_a_killed_and_restarted_router_are_merged_as_they_were_then(tmp_path: Path) -> None:
    """A process writes its file without an index, and a host that was cut off delivers it only later."""
    stored = FOLDERS["e0890404"]
    merged = read_records(merge(shutil.copytree(stored / "unmerged", tmp_path / "run")))
    then = read_records(stored / "run" / "run.rrd")
    assert {"hearing", "measured"} <= {record.__struct_config__.tag for *_, record in merged}
    assert merged == [entry for entry in then if entry[1] == "hall"]


def _rounded(text: str | bytes) -> dict:
    """The last digits of a sum depend on the processor."""
    return json.loads(text, parse_float=lambda number: round(float(number), 6))


def _correct(stored: dict | list, right: dict) -> None:
    for key, value in right.items():
        if isinstance(value, dict):
            _correct(stored[key], value)
        else:
            stored[key] = value


def test_a_review_finds_the_stored_figures_and_writes_the_report(name: str, run: RunFolder, tmp_path: Path) -> None:
    done = CliRunner().invoke(app, ["review", str(run.path), "--json", "--report", str(tmp_path / "report.html")])
    assert done.exit_code == 0, done.output
    stored = _rounded(run.metrics_file.read_bytes()) | {"run": str(run.path), "recording": str(run.recording)}
    stored.pop("quick", None)  # it was always false, and no page showed it
    if name in RESTED:
        driving, (limit, waiting, resting) = stored["driving"], RESTED[name]
        assert waiting + resting == pytest.approx(driving["waiting"][limit] + driving["resting"])
        driving["waiting"][limit], driving["resting"] = waiting, resting
    _correct(stored, _rounded(json.dumps(CORRECTED.get(name, {}))))
    _correct(stored, REDATED.get(name, {}))
    if name == "e0890404":  # the base station's process had only stalled, and that commit blamed its power
        stored["chain_breaks"][0]["diagnosis"]["remedy"] = RELIEVE_HOST
    assert without_news(_rounded(done.stdout), stored) == stored

    report = (tmp_path / "report.html").read_text(encoding="utf-8")
    assert (REPORTED.get(name) or stored["takeovers"][0]["what"]) in report


def test_the_report_of_a_team_with_a_plug_in_says_whose_each_error_is(tmp_path: Path) -> None:
    done = CliRunner().invoke(app, ["review", str(RUNS["389ad7c7"]), "--report", str(tmp_path / "report.html")])
    assert done.exit_code == 0, done.output

    report = (tmp_path / "report.html").read_text(encoding="utf-8")
    assert "<dd>0.73 m</dd><dt>median error of the estimator range_ekf:RangeEkf" in report
    assert "<dd>0.18 m</dd><dt>median error of the built-in track" in report


def test_the_console_replays_it_to_the_end(run: RunFolder) -> None:
    film = RecordedFilm(run)
    assert film.duration_s == pytest.approx(read_records(run.recording)[-1][0], abs=0.5)
    assert len(film.reel.moments) >= 5 * film.duration_s
