"""How orders about the persons of a crew add up, and whom they put first."""

from __future__ import annotations

from functools import reduce

import pytest

from agents.belief.tracking.crew_tracker import rank_persons
from agents.mission import OnDemand, PersonTraits
from protocol.messages import Instruction
from protocol.orders.entering import with_instruction
from protocol.orders.ledger import Ledger

CREW = {
    name: PersonTraits(behaviour=OnDemand(), radius_m=0.2, speed_m_s=1.0, priority=priority)
    for name, priority in {"anna": 0, "ben": 0, "carl": 2}.items()
}


def orders(text):
    words = ([*order.split(), None] for order in text.split(", ") if order)
    return tuple(Instruction(what=what, agent=agent) for what, agent, *_ in words)


@pytest.mark.parametrize(
    ("given", "standing", "ranked"),
    [
        ("", "", "carl anna ben"),
        ("prefer anna, prefer ben", "prefer anna, prefer ben", "ben anna carl"),
        ("mayday anna, prefer ben, mayday carl", "mayday anna, prefer ben, mayday carl", "anna carl ben"),
        ("hold, prefer ben, go_on", "prefer ben", "ben carl anna"),
        ("hold, mayday ben, prefer ben, go_on ben", "hold", "carl anna ben"),
        ("leave ben, mayday ben", "mayday ben", "ben carl anna"),
        ("mayday ben, leave anna, leave ben", "leave anna, leave ben", "carl anna ben"),
    ],
)
def test_orders_stand_until_they_are_taken_back_and_rank_the_persons(given, standing, ranked):
    instructions = reduce(
        lambda ledger, new: with_instruction(ledger, new, ledger.digest), orders(given), Ledger()
    ).instructions
    assert instructions == orders(standing)
    assert rank_persons(CREW, instructions) == ranked.split()
