"""The staged motion is for one person and equal robots on a map as drawn. All else is refused, or steers."""

import msgspec
import pytest

from agents.mission import Mission, read_mission, write_mission
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.missions import make_mission

PERSON = "agent.start = [3, 10]\n"
MAP = 'map = "office"\n'
STAGED = 'base.position = [1.5, 11]\nplanning.motion = "stages"\nrobots.starts = [[1, 10], [2, 10]]\n'


@pytest.mark.parametrize(
    ("text", "named"),
    [
        (PERSON + 'robots.scanner = true\nworld.map = "office"', "no map"),
        (MAP + "agents.anna.start = [3, 10]\nagents.ben.start = [4, 10]", "a crew"),
        (MAP + PERSON + "robots.robot2.speed_m_s = 0.4", "robots that differ"),
        (MAP + PERSON + 'robots.driver = "zenoh"', "robots with drivers"),
        (MAP + PERSON + "robots.scanner = true\nrobots.door_margin_m = 0.1", "door_margin_m"),
        (MAP + PERSON + "robots.scanner = true", "scanners"),
        (MAP + PERSON + "robots.battery_s = 600", "battery_s"),
        (MAP + PERSON + "world.bystanders = 1", "has world.bystanders"),
    ],
)
def test_a_scenario_is_refused_with_the_remedy(tmp_path, text, named):
    (file := tmp_path / "staged.toml").write_text(STAGED + text)
    with pytest.raises(ScenarioFault, match=f"planning.motion is 'stages'.*{named}.*; remove motion"):
        read_scenario(file)
    file.write_text(STAGED.replace('planning.motion = "stages"', "") + text)
    assert read_scenario(file).planning.motion == "steering"


def test_equal_robots_on_wheels_may_drive_in_stages(tmp_path):
    (file := tmp_path / "staged.toml").write_text(STAGED + MAP + PERSON + 'robots.body = "differential"')
    assert read_scenario(file).planning.motion == "stages"


@pytest.mark.parametrize(("has", "steers"), [({}, False), ({"scanner": True}, True), ({"battery_s": 600.0}, True)])
def test_a_mission_of_a_program_that_names_no_motion_runs_and_is_stored_as_it_ran(tmp_path, has, steers):
    corner = Environment([(0, 0), (10, 0), (10, 12), (7, 12), (7, 3), (0, 3)])
    fields = msgspec.structs.asdict(make_mission((0.5, 1.5), (8.5, 10.0), [(2.0, 1.5)], **has))
    del fields["motion"]
    figures = measure(simulate(mission := Mission(**fields), corner, duration_s=3.0), corner)
    assert figures.total_distance_m > 1.0 and not figures.failures
    assert (figures.driving is not None, figures.plans == 0) == (steers, steers)
    write_mission(tmp_path / "mission.json", mission)
    assert read_mission(tmp_path / "mission.json").motion == ("steering" if steers else "stages")
