"""A stored run is judged by the rules that held when it was recorded."""

import json

import msgspec
import pytest

from agents.mission import FIRST_RULES, RULES, read_mission, write_mission
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.simulate.virtual_team import simulate
from tests.launcher.review.judging.safety.ramming import HALL, ramming_trace
from tests.launcher.review.trace.waiting_robots import behind, trace_of
from tests.missions import make_mission


def test_a_file_without_the_key_has_the_first_rules_until_its_mission_runs_again(tmp_path):
    file = tmp_path / "mission.json"
    mission = make_mission((1, 1), (2, 1), [(3, 1)])
    write_mission(file, mission)
    assert read_mission(file) == mission and mission.rules == RULES
    stored = json.loads(file.read_bytes())
    del stored["rules"]
    file.write_text(json.dumps(stored))
    earlier = read_mission(file)
    assert earlier == msgspec.structs.replace(mission, rules=FIRST_RULES)
    assert simulate(earlier, HALL, duration_s=0.1).rules == RULES
    write_mission(file, earlier)
    assert read_mission(file) == mission


@pytest.mark.parametrize("make", [ramming_trace, lambda **more: trace_of(behind(2), behind(1), **more)])
def test_deadlocks_and_passers_by_are_only_notes_by_the_first_rules(make):
    today = measure(make(), HALL)
    earlier = measure(make(rules=FIRST_RULES), HALL)
    (failure,) = today.failures
    assert not today.noted_failures and failure not in dict(tell_verdict({0: today})).get("Note", "")
    assert (earlier.failures, earlier.noted_failures) == ((), (failure,))
    assert (earlier.deadlocks, earlier.bystander_contacts) == (today.deadlocks, today.bystander_contacts)
    verdict = dict(tell_verdict({0: earlier}))
    assert failure in verdict["Note"] and verdict["Failures"].startswith("none")
