"""How the leader's duties enter a plan request."""

from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest

from agents.leader.batteries.relief import ReliefDesk
from protocol.messages import Instruction, RobotDuty
from protocol.orders.entering import with_instruction
from protocol.orders.ledger import Ledger

CHARGER = (1.0, 1.0)
GOAL = (5.0, 1.0)


@dataclass
class Request:
    sent: dict
    previous: None = None
    homeward: dict = field(default_factory=dict)
    recalled: frozenset = frozenset()


def make_desk(*, is_overdue, ledger=None, weighs=True):
    """A desk that has sent robot1 home."""
    roadmap = SimpleNamespace(abilities=SimpleNamespace(batteries=weighs))
    orders = SimpleNamespace(book=SimpleNamespace(ledger=ledger or Ledger()))
    desk = ReliefDesk(None, None, orders, SimpleNamespace(heard={}), None, lambda: roadmap)
    desk._duties = {"robot1": RobotDuty(robot="robot1", charge=0.1, duty="going_home", place=CHARGER)}
    desk._rota = SimpleNamespace(overdue={"robot1"} if is_overdue else set())
    return desk


@pytest.mark.parametrize("weighs", [False, True])
@pytest.mark.parametrize("is_overdue", [False, True])
def test_a_new_order_counts_before_the_next_roll_unless_its_robot_is_overdue(is_overdue, weighs):
    ledger = with_instruction(Ledger(), Instruction(what="go", robot="robot1", place=GOAL), "a")
    request = make_desk(is_overdue=is_overdue, ledger=ledger, weighs=weighs).direct(Request(sent={"robot1": GOAL}))
    assert request.sent == {"robot1": CHARGER if is_overdue else GOAL}
    assert (request.homeward, bool(request.recalled)) == ({}, is_overdue)


@pytest.mark.parametrize("is_overdue", [False, True])
def test_only_a_robot_that_goes_home_at_once_is_recalled(is_overdue):
    desk = make_desk(is_overdue=is_overdue)
    request = desk.direct(Request(sent={"robot2": (5.0, 5.0)}))
    assert request.recalled == request.sent.keys() - {"robot2"} == desk._rota.overdue
    assert (request.sent if is_overdue else request.homeward)["robot1"] == CHARGER
