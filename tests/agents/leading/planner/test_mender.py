"""What a part does that has neither the base station nor a person."""

from dataclasses import replace

import pytest

from agents.leading.planner.mender import GIVES_UP_S, mend
from agents.peer.composition import Casting
from agents.team.silences import Unheard
from planning.environment import Environment
from tests.agents.thesis.stages.test_motion_planner import stand
from tests.missions import make_mission
from tests.plan_requests import make_request

CORNER = Environment([(0, 0), (12, 0), (12, 3), (3, 3), (3, 12), (0, 12)])
BASE, START, FAR = (1.5, 11.0), (1.5, 9.0), (10.0, 1.5)


@pytest.mark.parametrize("silent_s", [GIVES_UP_S - 1.0, GIVES_UP_S + 1.0])
def test_a_robot_that_hears_nobody_seeks_a_link_and_in_the_end_goes_home(silent_s):
    team = Casting(make_mission(BASE, (1.5, 7.0), [START, (2.3, 10.0)], scanner=True), CORNER)
    unheard = {name: Unheard(at, 0.0, at) for name, at in (("base", BASE), ("robot2", (2.3, 10.0)))}
    request = make_request(team, stand(BASE, robot1=FAR), [(1.5, 7.0)])
    request = replace(request, targets=(), unheard=unheard, time_s=silent_s)
    (task,) = mend(team.team_planner().roadmap, request, {"robot1": FAR}).tasks
    assert CORNER.sees(task.goal, BASE)
    assert (task.goal == START) is (silent_s > GIVES_UP_S)
