"""The person is promised a robot only while one may drive."""

from types import SimpleNamespace

import pytest

from agents.mission import brief
from agents.role import Woken
from agents.situation.advice.advisor import Advisor
from protocol.messages import Gap, Instruction
from tests.missions import make_mission


@pytest.mark.parametrize(
    ("instructions", "text"),
    [
        ((), "Wait here. A robot is closing the gap, about 8 s."),
        ((Instruction(what="hold"),), "Wait here, or turn back. The robots cannot follow any farther."),
    ],
)
def test_an_acting_leader_advises_on_the_gap_unless_an_operator_holds_the_team(instructions, text):
    told = brief(make_mission((0.0, 0.0), (1.0, 0.0), [(2.0, 0.0)]))
    gap = Gap(position=(0.0, 0.0), closers=("robot1",), closes_in_s=8.2, agents=("agent",))
    advisor = Advisor(
        told.team, told.team.first_person, told.radio, lambda: SimpleNamespace(nominal_links=None),
        SimpleNamespace(term=None, followed=None), SimpleNamespace(instructions=instructions), None,
        SimpleNamespace(latest=lambda _: None), None, lambda: False,
        direction=SimpleNamespace(term=object(), acts=True, last=SimpleNamespace(gap=gap)),
    )  # fmt: skip
    (said,) = advisor.handle(Woken((2.0, 0.0)), 1.0)
    assert (said.body.what, said.body.text, said.body.is_acting) == ("wait", text, True)
