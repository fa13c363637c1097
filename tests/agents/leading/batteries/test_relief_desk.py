"""How the leader's duties enter a plan request."""

from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest

from agents.leading.batteries.relief_desk import ReliefDesk
from protocol.messages import RobotDuty

CHARGER = (1.0, 1.0)


@dataclass
class Request:
    sent: dict
    previous: None = None
    homeward: dict = field(default_factory=dict)
    recalled: frozenset = frozenset()
    must_arrive: bool = False


@pytest.mark.parametrize("is_overdue", [False, True])
def test_only_a_robot_that_goes_home_at_once_is_recalled(is_overdue):
    roadmap = SimpleNamespace(abilities=SimpleNamespace(batteries=True))
    desk = ReliefDesk(None, None, None, SimpleNamespace(heard={}), None, lambda: roadmap)
    desk._duties = {"robot1": RobotDuty(robot="robot1", charge=0.1, duty="going_home", place=CHARGER)}
    desk._rota = SimpleNamespace(overdue={"robot1"} if is_overdue else set())

    request = desk.direct(Request(sent={"robot2": (5.0, 5.0)}))
    assert request.recalled == request.sent.keys() - {"robot2"} == desk._rota.overdue
    assert (request.sent if is_overdue else request.homeward)["robot1"] == CHARGER
