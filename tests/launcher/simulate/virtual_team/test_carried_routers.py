"""A person who never waits walks round a corner of thick walls, with a router."""

import pytest

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team.simulation import simulate
from planning.environment import Environment

CORNER = Environment([(0, 0), (14, 0), (14, 20), (11, 20), (11, 3), (0, 3)])
GOAL = (12.5, 18.0)

SCENARIO = """\
map = "corner.json"
base.position = [1.0, 1.5]
robots.count = 0
radio = { model = "path-loss", links = "radio", wall_db = 12, shadowing_db = 1 }
routers.spare.carried_by = "agent"
[agent]
start = [4.0, 1.5]
behaviour = "script"
goals = [[12.5, 18.0]]
speed_m_s = 1.2
start_after_s = 1
"""


def run(folder, more):
    CORNER.save(folder / "corner.json")
    (folder / "corner.toml").write_text(SCENARIO + more)
    ready = prepare(folder / "corner.toml", lambda _: None)
    trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=30.0)
    return trace, measure(trace, CORNER)


@pytest.mark.long
@pytest.mark.parametrize("more", ["announces = true", "[ranging]\nkit = false"], ids=["map", "margin"])
def test_the_router_keeps_the_person_in_contact(tmp_path, more):
    trace, figures = run(tmp_path, more)
    (router,) = trace.routers
    (person,) = (one for one in trace.trails if one.peer == "agent")
    assert CORNER.line_of_sight(router.position(0), GOAL)
    assert person.position(-1) == pytest.approx(GOAL, abs=0.1)
    # The margin cannot foresee a corner, so the link may break while the person reacts.
    whole_from_s = router.times_s[0] if "kit" in more else 0.0
    assert all(one.at_s + one.lasted_s <= whole_from_s for one in figures.chain_breaks)
    assert not figures.failures and not figures.first_errors


@pytest.mark.long
def test_a_router_that_the_person_keeps_is_no_relay(tmp_path):
    trace, figures = run(tmp_path, "manners.puts_routers_down = false")
    assert not trace.routers
    assert figures.whole_run.chain_connected < 0.7
