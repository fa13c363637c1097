"""Faults of the relay and the escort in simulated missions: when they strike, whom, and who is told."""

from __future__ import annotations

from pathlib import Path

import pytest
from msgspec import structs

from agents.mission import Mission, Scripted
from launcher.describe.scenario_file.fault_timetable import Fault, Kill, Stuck, Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.evaluation.axes import read_size, read_walk
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.summary import describe_crews
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.missions import make_mission

CORNER = Environment([(0, 0), (8, 0), (8, 8), (5, 8), (5, 3), (0, 3)])
SCENARIO = """
map = "corner.json"
[base]
position = [1.0, 1.5]
[agent]
start = [6.5, 6.0]
[robots]
count = 2
[[faults]]
kind = "kill"
at_s = 1.0
"""


def run(mission: Mission, duration_s: float, *faults: Fault) -> MissionTrace:
    return simulate(mission, CORNER, duration_s=duration_s, faults=Timetable(faults=faults))


def write_scenario(folder: Path, text: str) -> Path:
    outline = CORNER.rings[0].tolist()
    (folder / "corner.json").write_text(f'{{"name": "corner", "units": "metres", "outer": {outline}, "holes": []}}')
    (folder / "corner.toml").write_text(text)
    return folder / "corner.toml"


def test_a_fault_waits_for_a_relay_and_ends_for_the_same_robot() -> None:
    walk = Scripted(goals=((6.5, 7.0),), start_after_s=0.5)
    mission = make_mission((1.0, 1.5), (6.0, 1.5), [(7.3, 0.7), (1.0, 0.5)], behaviour=walk)
    trace = run(mission, 5.0, Kill(at_s=0.5, for_s=1.0, who="relay"))
    (from_s, begun), (until_s, ended) = trace.leader_terms.mishaps
    person = trace.trails[1]
    seen = [CORNER.sees((1.0, 1.5), person.position_at(from_s + later_s)) for later_s in (-0.15, 0.05)]
    assert seen == [True, False], "there is a relay from when the person leaves the base station's sight"
    assert (begun.who, ended.who, until_s - from_s) == (("robot1",), ("robot1",), pytest.approx(1.0))
    metrics = measure(trace, CORNER)
    assert [(one.at_s, one.role, one.robot) for one in metrics.role_faults] == [(from_s, "relay", "robot1")]
    told = dict(tell_verdict({0: metrics}))["Fault"]
    assert told == f"at {from_s:.1f} s, robot1 (the relay) is killed for 1 s, as the scenario orders"


def test_the_second_fault_of_the_escort_hits_the_robot_that_is_left_and_the_third_none() -> None:
    mission = make_mission((1.0, 1.5), (6.5, 1.5), [(2.0, 1.5), (4.0, 1.5)])
    trace = run(mission, 1.0, *(Kill(at_s=0.0, who="escort") for _ in range(3)))
    assert [mishap.who for _, mishap in trace.leader_terms.mishaps] == [("robot2",), ("robot1",)]


def test_a_peer_that_is_named_like_a_role_is_meant_itself() -> None:
    mission = make_mission((1.0, 1.5), (6.5, 1.5), [(2.0, 1.5), (4.0, 1.5)])
    roster = tuple(structs.replace(one, name="escort") if one.name == "robot1" else one for one in mission.roster)
    ((_, mishap),) = run(
        structs.replace(mission, roster=roster), 0.5, Stuck(at_s=0.3, who="escort")
    ).leader_terms.mishaps
    assert (mishap.who, mishap.role, mishap.text) == (("escort",), "", "escort is stuck")


def test_an_evaluation_keeps_the_faults_by_role_and_no_others(tmp_path: Path) -> None:
    def cell(who: str):
        floor = read_floor(str(write_scenario(tmp_path, f'{SCENARIO}who = "{who}"')))
        return prepare_cell(floor, read_walk("tour+announces"), "foresight", read_size("2"), 1.5)

    named = cell("robot1")
    by_role = cell("escort")
    assert named.preparation.scenario.faults == ()
    assert named.state(0) != by_role.state(0)
    outcome = by_role.run(0)
    assert [(one.at_s, one.role) for one in outcome.role_faults] == [(1.0, "escort")]
    assert next(describe_crews([outcome])).endswith("faults struck in 1 of 1 mission.")


@pytest.mark.parametrize(
    ("keys", "sentence"),
    [
        ('who = "relais"', ".who names 'relais', which is not in the team; choose one of base, agent, robot1, robot2, "
         "leader, relay, escort"),
        ('who = "relay"\nperson = "ben"', ": person names 'ben', which is not a person of the team; choose one of "
         "agent"),
        ('who = "leader"\nperson = "agent"', ": person applies only to the roles relay and escort; leave it out"),
    ],
)  # fmt: skip
def test_a_role_that_does_not_fit_is_one_sentence(tmp_path: Path, keys: str, sentence: str) -> None:
    file = write_scenario(tmp_path, SCENARIO + keys)
    with pytest.raises(ScenarioFault) as refused:
        prepare(file, lambda _: None)
    assert str(refused.value) == f"{file}: faults[0]{sentence}"
