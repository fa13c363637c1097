"""The key ``without``: what it refuses, whole missions in which a policy steers alone, and how they are judged."""

import pytest

from agents.core.optional_planners import OPTIONAL_PLANNERS
from launcher.api import ScenarioFault, simulate_scenario
from launcher.describe.scenario_file.planning_table import Planning
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.reference import page
from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_figures
from tests.launcher.review.judging.figures.advised_traces import advised
from tests.launcher.review.judging.figures.setback_traces import team
from tests.launcher.review.judging.made_traces import judge
from tests.launcher.review.judging.safety.ramming import HALL
from tests.launcher.review.trace.waiting_robots import behind, trace_of

pytestmark = pytest.mark.filterwarnings("ignore:.*some positions on this map need")

PERSON = 'agent = { start = [4.5, 10.5], behaviour = "tour", announces = false, speed_m_s = 1.0 }'
CREW = "agents = { anna = { start = [4.5, 10.5] }, ben = { start = [5.5, 10.5] } }"
KILLS = 'faults = [{ kind = "kill", at_s = 1.5, who = "base" }, { kind = "kill", at_s = 1.5, who = "robot2" }]'


def write(folder, planning, *lines, persons=PERSON):
    file = folder / "alone.toml"
    usual = ('map = "office"', "base = { position = [1.5, 11.0] }", "robots = { count = 2 }", persons)
    file.write_text("\n".join([*usual, f"planning = {{ {planning} }}", *lines]))
    return file


@pytest.mark.parametrize(
    ("planning", "names"),
    [("", ()), ('without = "all"', OPTIONAL_PLANNERS), ('without = ["leash", "search", "leash"]', ("search", "leash"))],
)
def test_the_mission_has_the_names(tmp_path, planning, names):
    assert prepare(write(tmp_path, planning), print).mission.without == names


def test_the_reference_lists_every_name():
    (row,) = (line for line in page().splitlines() if line.startswith("| `without`"))
    assert all(f'"{name}"' in row for name in Planning(without="all").switched_off)


@pytest.mark.parametrize(
    ("planning", "words"),
    [
        ('without = ["escorts"]', "names 'escorts', which is not a known planner; did you mean 'escort'"),
        ('without = ["xyz"]', "choose among ladder, mender, search"),
        ('without = "ALL"', "did you mean 'all'"),
        ('without = "leash"', 'write a list, as in without = ["leash"]'),
        ('without = ["all"]', 'write without = "all"'),
        ('without = "all", motion = "stages"', "remove one of the two"),
        *(
            (f'without = ["leash", "{name}"]', "always stay; remove that name")
            for name in ("guard", "battery", "batteries", "operator", "orders", "plausibility", "reserved_areas")
        ),
    ],
)
def test_a_wrong_value_gets_one_sentence(tmp_path, planning, words):
    with pytest.raises(ScenarioFault) as refusal:
        prepare(write(tmp_path, planning), print)
    assert words in str(refusal.value) and "\n" not in str(refusal.value)


@pytest.mark.parametrize("persons", [PERSON, CREW], ids=["person", "crew"])
def test_robots_that_stand_still_obey_only_the_policy(tmp_path, persons):
    file = write(tmp_path, 'policy = "still", without = "all"', persons=persons)
    metrics = simulate_scenario(file, duration_s=5.0)

    assert (metrics.task_sources, metrics.failures) == ({"policy": 1.0}, ())
    assert metrics.total_distance_m < 0.5, "the robots only make room for people and teammates"
    assert dict(tell_figures(metrics))["tasks came from"] == "policy 100.0 %"


@pytest.mark.parametrize(("without", "retreats"), [("[]", True), ('["return"]', False)])
def test_a_robot_without_a_leader_retreats_unless_return_is_off(tmp_path, without, retreats):
    file = write(tmp_path, f"without = {without}", 'radio = { model = "path-loss" }', KILLS)
    metrics = simulate_scenario(file, duration_s=5.0)

    assert ("return" in metrics.task_sources) == retreats
    assert sum(metrics.task_sources.values()) == pytest.approx(1.0)


@pytest.mark.parametrize(("without", "incidents"), [((), {"contact_lost", "stall"}), (("door",), set())])
def test_with_a_planner_off_lost_contact_and_stalls_are_only_figures(without, incidents):
    metrics = judge([*team(robot1=4.9), advised(5.0, "wait")], 40.0, without=without)

    assert {one.kind for one in metrics.setbacks} == {"peer_lost", *incidents}
    assert metrics.chain_breaks and metrics.holding["agent"].stalls and not metrics.failures
    assert ("stall" in dict(tell_figures(metrics))) == bool(without)


def test_with_a_planner_off_a_deadlock_is_only_a_figure():
    metrics = measure(trace_of(behind(2), behind(1), without=("swap",)), HALL)
    assert metrics.deadlocks and not metrics.failures
