"""A survey that cannot tell names the run's own reason, and costs no other file."""

from dataclasses import replace

import pytest
from msgspec import structs
from typer.testing import CliRunner

from agents.mission import SensorChoice
from launcher.cli import app
from launcher.review.survey.building_survey import survey_building
from launcher.review.survey.survey_sentences import describe_survey
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import Alarm, AlarmReport
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.made_traces import CORNER
from tests.promises.commits import FOLDERS


def test_failed_sensors_are_named_instead_of_a_line_that_the_scenario_has():
    mission = make_mission()
    alarm = Alarm(cause="sensor_failed", who="base", text="the sensor wifi of base fails", remedy="", since_s=0.0)
    trace = replace(MissionTrace.of([], mission, 10.0), alarms=((3.0, AlarmReport(epoch=1, alarms=(alarm,))),))
    (said,) = describe_survey(survey_building(mission, CORNER, trace))
    assert "`sensor_failed` (the sensor wifi of base fails)" in said
    assert "sensors.wifi" not in said


def test_only_a_team_that_lacks_sensors_is_told_to_add_them():
    bare = make_mission()
    sensors = {entry.name: {"wifi": SensorChoice(driver="wifi")} for entry in bare.roster}
    trace = MissionTrace.of([], bare, 10.0)
    assert "sensors.wifi" in next(describe_survey(survey_building(bare, CORNER, trace)))
    assert "doctor" in next(describe_survey(survey_building(structs.replace(bare, sensors=sensors), CORNER, trace)))


@pytest.mark.long
def test_the_other_files_are_written_and_named_before_the_refusal(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    run = FOLDERS["342f85a7"] / "run"
    done = CliRunner().invoke(app, ["review", str(run), "--csv", "sheets", "--learned", "walls.toml"])
    assert done.exit_code == 2
    assert "walls.toml was not written" in " ".join(done.stderr.split())
    assert (tmp_path / "sheets" / "contact.csv").is_file()
    assert "sheets" in done.stdout
    assert "walls.toml" not in done.stdout
