"""Teams with links by radio, in a simulation: their orders arrive, they learn, and they move in time."""

from __future__ import annotations

import numpy as np
import pytest

from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.pages.run_page import RunPage
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.environment.walls_crossed import walls_crossed

WALLS = [[(x, 1.5), (x + 0.2, 1.5), (x + 0.2, 9.9), (x, 9.9)] for x in (5, 10, 15, 20, 25)]
ROOMS = Environment([(0, 0), (30, 0), (30, 10), (0, 10)], WALLS, name="rooms")
"""Six rooms along a corridor."""

SCENARIO = """\
map = "rooms.json"
[base]
position = [2.0, 7.0]
[agent]
start = [27.5, 7.0]
behaviour = "goals"
[robots]
starts = [[12.5, 6.0], [17.5, 6.0]]
speed_m_s = 1.5
[radio]
model = "path-loss"
links = "radio"
shadowing_db = 2
"""


@pytest.fixture
def run(tmp_path):
    ROOMS.save(tmp_path / "rooms.json")

    def simulated(more="", duration_s=8.0, replaced=("", ""), **options):
        (tmp_path / "rooms.toml").write_text(SCENARIO.replace(*replaced) + more)
        ready = prepare(tmp_path / "rooms.toml", lambda _: None)
        trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=duration_s, **options)
        return MeasuredRun(ready.mission, ready.environment, trace, measure(trace, ready.environment))

    return simulated


def complaints(trace):
    return [line.text for _, _, line in trace.logs if line.level == "error" or "malformed" in line.text]


def test_a_chain_through_walls_is_ordered_counted_and_shown(run):
    done = run()
    shares = done.metrics.since_first_deployment
    order = done.trace.decisions[-1][1].deployment
    assert (shares.chain_connected, shares.chain_in_sight, done.metrics.failures) == (1.0, 0.0, ())
    assert order.serves
    assert np.isfinite(order.cost)
    assert not complaints(done.trace)
    assert all(chain.holds for at_s, chain in done.trace.chains if at_s > 3.0)
    page = RunPage("rooms", done, complete=True, seed=0).write()
    assert "chain of radio links" in page
    assert 'class="covered"' in page


@pytest.mark.parametrize("policy", ["convoy", "thesis"])
def test_the_reference_policies_plan_by_radio_too(run, policy):
    done = run(f'[planning]\npolicy = "{policy}"')
    assert (done.metrics.since_first_deployment.chain_connected, done.metrics.failures) == (1.0, ())
    assert not complaints(done.trace)


def test_a_router_takes_the_place_of_a_robot(run):
    done = run("routers = [[12.5, 7.0]]", replaced=("[[12.5, 6.0], [17.5, 6.0]]", "[[22.5, 6.0]]"))
    assert ("base", "router1") in done.trace.decisions[-1][1].deployment.edges
    assert done.metrics.since_first_deployment.chain_connected == 1.0


@pytest.mark.long
def test_a_relay_behind_walls_leaves_a_node(run):
    done = run(duration_s=12.0, replaced=("speed_m_s = 1.5", "speed_m_s = 1.5\nnodes = 1"))
    assert any(line.text.startswith("dropped robot1_node1") for _, _, line in done.trace.logs)
    assert not complaints(done.trace)
    assert (done.metrics.since_first_deployment.chain_connected, done.metrics.failures) == (1.0, ())


@pytest.mark.long
def test_each_person_of_a_crew_gets_a_chain_through_walls(run):
    ben = '[agents.ben]\nstart = [22.5, 8.0]\nbehaviour = "goals"\n[agents.anna]'
    done = run(replaced=("[agent]", ben))
    assert [one.counted.chain_connected for one in done.metrics.persons.values()] == [1.0, 1.0]
    assert [one.state for one in done.trace.decisions[-1][1].deployment.branches] == ["kept", "kept"]
    assert not complaints(done.trace)


@pytest.mark.long
def test_what_a_leader_has_learned_of_the_walls_outlives_it(run):
    faults = Timetable(faults=(Kill(at_s=8.0, who="base"),))
    trace = run("[world.radio]\nwall_db = 2", duration_s=14.0, faults=faults).trace
    before = [report for at_s, report in trace.coverages if at_s < 8.0][-1]
    after = next(report for _, report in trace.coverages if report.epoch > before.epoch)
    assert before.learned.wall_db < trace.radio.wall_db - before.learned.wall_doubt_db
    assert after.learned.readings >= before.learned.readings == 3, "the two robots alone have only one link to measure"
    assert after.learned.wall_db == pytest.approx(before.learned.wall_db, abs=before.learned.wall_doubt_db)


@pytest.mark.long
@pytest.mark.further
def test_in_the_packaged_scenario_robots_move_before_the_steel_door_breaks_contact():
    ready = prepare(find_scenario("walls"), lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=46.0)
    metrics = measure(trace, ready.environment)
    shuts_s = ready.scenario.world.things[0].from_s

    def places_at(time_s):
        return {one.peer: [np.interp(time_s, one.times_s, axis) for axis in one.positions.T] for one in trace.trails}

    before = places_at(shuts_s)
    after = places_at(46.0)
    planned = [decision.deployment for at_s, decision in trace.decisions if at_s < shuts_s][-1]
    edges = planned.edges
    assert sum(walls_crossed(ready.environment, [before[one]], [before[other]])[0] for one, other in edges) >= 2
    assert any(at_s >= shuts_s and "dB more than expected" in line.text for at_s, _, line in trace.logs)
    last = trace.decisions[-1][1].deployment
    assert (len(planned.relays), len(last.relays)) == (1, 2), "the spare has become a relay"
    assert max(np.hypot(*np.subtract(after[name], before[name])) for name in ("robot1", "robot2")) > 1.0
    assert max((one.lasted_s for one in metrics.chain_breaks), default=0.0) < 1.0
    assert not complaints(trace)
