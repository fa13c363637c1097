"""A survey that cannot tell names the run's own reason, and costs no other file."""

from dataclasses import replace

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.review.survey.building_survey import survey_building
from launcher.review.survey.survey_sentences import describe_survey
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import Alarm, AlarmReport
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.test_report import CORNER
from tests.promises.commits import FOLDERS


def test_failed_sensors_are_named_instead_of_a_line_that_the_scenario_has():
    mission = make_mission()
    alarm = Alarm(cause="sensor_failed", who="base", text="the sensor wifi of base fails", remedy="", since_s=0.0)
    trace = replace(MissionTrace.of([], mission, 10.0), alarms=((3.0, AlarmReport(epoch=1, alarms=(alarm,))),))
    (said,) = describe_survey(survey_building(mission, CORNER, trace))
    assert "`sensor_failed` (the sensor wifi of base fails)" in said
    assert "sensors.wifi" not in said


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
