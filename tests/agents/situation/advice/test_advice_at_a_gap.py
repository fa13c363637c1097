"""The person is promised a robot only while one may drive."""

from types import SimpleNamespace

import pytest

from agents.mission import brief
from agents.role import Woken
from agents.situation.advice.advisor import Advisor
from planning.space import ONE_FLOOR
from protocol.messages import Gap, Instruction
from tests.missions import make_mission


@pytest.mark.parametrize(
    ("instructions", "driven_m", "text"),
    [
        ((), 0.0, "Wait here. A robot has been sent to close the gap."),
        ((), 1.0, "Wait here. A robot is closing the gap, about 8 s."),
        ((Instruction(what="hold"),), 0.0, "Wait here, or turn back. The robots cannot follow any farther."),
    ],
)
def test_an_acting_leader_advises_on_the_gap_unless_an_operator_holds_the_team(instructions, driven_m, text):
    told = brief(make_mission((0.0, 0.0), (1.0, 0.0), [(2.0, 0.0)]))
    gap = Gap(position=(0.0, 0.0), closers=("robot1",), closes_in_s=8.2, agents=("agent",))
    robot, links = SimpleNamespace(position=(2.0, 0.0)), SimpleNamespace(sight=SimpleNamespace(space=ONE_FLOOR))
    advisor = Advisor(
        told.team, told.team.first_person, told.radio, lambda: SimpleNamespace(nominal_links=links),
        SimpleNamespace(name="robot1", term=None, followed=None), SimpleNamespace(instructions=instructions), None,
        SimpleNamespace(latest=lambda _: None), SimpleNamespace(state=robot), lambda: False,
        direction=SimpleNamespace(term=object(), acts=True, last=SimpleNamespace(gap=gap)),
    )  # fmt: skip
    advisor.handle(Woken(robot.position), 0.0)
    robot.position = 2.0 - driven_m, 0.0
    (said,) = advisor.handle(Woken(robot.position), 1.0)
    assert (said.body.what, said.body.text, said.body.is_acting) == ("wait", text, True)
