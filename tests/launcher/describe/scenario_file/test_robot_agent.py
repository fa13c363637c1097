"""Scenarios in which the agent is a robot: what they mean, what is refused, and how they run."""

from __future__ import annotations

from pathlib import Path

import msgspec
import pytest
from typer.testing import CliRunner

from agents.core.records import AnyRecord, Told, Track
from agents.mission import Mission, brief
from agents.reporting.recording.recorder import NullRecorder
from launcher.cli import app
from launcher.describe.scenario_file.drivers import checked_drivers
from launcher.describe.scenario_file.preparation import make_mission, prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario
from launcher.review.judging.report import measure
from launcher.review.judging.text.break_text import name_true_failure
from launcher.simulate.virtual_team import simulate
from protocol.credentials.holders import Holder
from protocol.credentials.key_folder import KeyFolder
from protocol.messages import AlarmReport

ROVER = 'pose_driver = "tests.agents.hardware.played_agents:Rover"\n'
ROOM = '{"outer": [[0, 0], [14, 0], [14, 6], [0, 6]], "holes": []}'


def write(folder: Path, agent: str, more: str = "", table: str = "agent") -> Path:
    (folder / "room.json").write_text(ROOM)
    head = 'map = "room.json"\nbase = { position = [1, 1] }\nrobots = { starts = [[6, 3]] }\n'
    (file := folder / "own.toml").write_text(f"{head}[{table}]\nstart = [2, 3]\n{agent}\n{more}")
    return file


def mission_of(file: Path) -> Mission:
    scenario = read_scenario(file)
    return make_mission(scenario, ((6.0, 3.0),), None, checked_drivers(file, scenario), None)


@pytest.mark.parametrize(
    ("agent", "more", "said"),
    [
        ("simulated = false\nannounces = true", "", 'knows its own position add pose_driver = "zenoh"'),
        ('kind = "robot"\nsimulated = false', "", "nothing reads its pose; add pose_driver"),
        ("pose_error_m = 0.2", "", 'set kind = "robot"'),
        ('kind = "person"\npose_driver = "zenoh"', "", 'set kind = "robot"'),
        ('kind = "robot"\ndriver = "zenoh"', "", "name its driver by pose_driver"),
        ('kind = "robot"\nsteps = true', "", "agent.steps is for a person"),
        ('kind = "robot"\nmanners = { strays_m = 1.0 }', "", "agent.manners.strays_m is for a person"),
        ('kind = "robot"', '[routers.hall]\ncarried_by = "agent"', "nothing would put the router down"),
        ('pose_driver = "zenoh"\nsimulated = true', "", "remove one of the two"),
        ('pose_driver = "zenoh"\nheeds = true', "", "agent.heeds is for a simulated agent"),
        ('pose_driver = "zenoh"\npose_options = { wheels = {} }', "", "does not take the option 'wheels'"),
        ('pose_driver = "zenoh"\npose_options = { listen = 17499 }', "", "pose_options.listen is 17499"),
        ('pose_driver = "json:JSONDecoder"', "", "has no method pose"),
        (f"{ROVER}pose_options = {{ sped = 1 }}", "", "does not fit its options"),
    ],
)
def test_a_contradiction_is_refused_with_its_remedy(tmp_path: Path, agent: str, more: str, said: str) -> None:
    with pytest.raises(ScenarioFault) as refusal:
        mission_of(write(tmp_path, agent, more))
    assert said in str(refusal.value)


@pytest.mark.parametrize("more", ["", "[ranging]\nkit = false", '[radio]\nmodel = "sight"'])
def test_a_pose_driver_needs_no_kit_and_its_bound_covers_the_age_of_a_pose(tmp_path: Path, more: str) -> None:
    mission = mission_of(write(tmp_path, 'pose_driver = "zenoh"\nspeed_m_s = 2.0', more))
    agent = brief(mission).team.first_person
    assert (agent.is_robot, agent.announces, agent.simulated, mission.is_ranged) == (True, True, False, False)
    assert agent.pose_error_m == pytest.approx(0.3 + 2.0 * 0.25)
    assert "agent" in brief(mission).team.peers


def test_the_programs_of_a_crew_get_their_own_ports_and_a_drivers_rights(tmp_path: Path) -> None:
    other = '[agents.mule]\nstart = [3, 5]\npose_driver = "zenoh"'
    file = write(tmp_path, 'pose_driver = "zenoh"', other, "agents.scout1")
    listens = [one.options["listen"] for one in mission_of(file).drivers.values()]
    assert listens == ["tcp/127.0.0.1:17499", "tcp/127.0.0.1:17498"]
    for words in (["init"], ["add", "mule_driver"]):
        assert CliRunner().invoke(app, ["keys", *words, str(file)]).exit_code == 0
    holder = Holder("mule_driver", KeyFolder(tmp_path / "keys").office("mule_driver"))
    keys = ["body/v1/mule/path", "body/v1/mule/advice", "body/v1/scout1/pose", "own/v1/operator/mule_driver/order"]
    assert [holder.may_say(key) for key in keys] == [True, False, False, False]


def test_a_stored_mission_without_the_keys_has_a_person(tmp_path: Path) -> None:
    stored = msgspec.to_builtins(mission_of(write(tmp_path, "")))
    for key in ("agent_is_robot", "agent_pose_error_m", "agent_tells_route"):
        del stored[key]
    traits = msgspec.convert(stored, Mission).person_traits["agent"]
    assert (traits.is_robot, traits.announces, traits.tells_route) == (False, True, True)


class Kept(NullRecorder):
    def __init__(self) -> None:
        self.records: list[tuple[float, str, AnyRecord]] = []

    def record(self, time_s: float, peer: str, record: AnyRecord) -> None:
        self.records.append((time_s, peer, record))


def run(file: Path, duration_s: float):
    ready = prepare(file, lambda _: None)
    kept = Kept()
    trace = simulate(ready.mission, ready.environment, recorder=kept, casting=ready.casting, duration_s=duration_s)
    return trace, measure(trace, ready.environment), kept.records


@pytest.mark.long
@pytest.mark.parametrize("announces", [False, True])
def test_a_simulated_robot_tells_its_route_only_if_it_announces(tmp_path: Path, announces: bool) -> None:
    drives = 'behaviour = "script"\ngoals = [[10, 3]]\nstart_after_s = 0\nspeed_m_s = 1.5\nheeds = true'
    file = write(tmp_path, f'kind = "robot"\nannounces = {str(announces).lower()}\n{drives}')
    trace, metrics, records = run(file, 3.0)
    tracks = [one for _, peer, one in records if peer == "agent" and isinstance(one, Track)]
    assert any(one.path or one.target for one in tracks) == announces
    told_s = next(at_s for at_s, one in trace.persons["agent"].advised if one.what in ("go", "slow"))
    heeded_s = next(at_s for at_s, one in trace.persons["agent"].heeded if one.what in ("go", "slow"))
    assert heeded_s - told_s == pytest.approx(0.1, abs=0.02)
    assert not metrics.failures


@pytest.mark.long
def test_a_robot_in_a_crew_loses_its_pose_and_the_team_says_so(tmp_path: Path) -> None:
    rover = f'{ROVER}pose_options = {{ way = [[2, 5], [9, 5]], fault = "stops", faulty_s = [4, 6] }}'
    file = write(tmp_path, rover, "[agents.anna]\nstart = [4, 1]", "agents.scout")
    _, metrics, records = run(file, 6.5)
    assert metrics.driver_troubles[0].endswith("s: driver of scout: the robot is not localised")
    assert [name_true_failure(one) for one in metrics.chain_breaks] == ["the pose was missing"]
    reports = [one.body for _, _, one in records if isinstance(one, Told) and isinstance(one.body, AlarmReport)]
    alarms = {alarm.text for report in reports for alarm in report.alarms}
    assert "scout reports no trusted pose: the robot is not localised" in alarms
    assert not metrics.failures
