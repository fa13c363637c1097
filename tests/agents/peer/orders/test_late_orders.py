"""An order that is still being repeated ends no order that was given after it."""

from __future__ import annotations

import pytest
from msgspec import structs

from agents.belief.team.order_listing import list_orders
from agents.core.role import Called
from protocol.messages import OperatorOrder
from tests.agents.peer.orders.settings import BEGAN_S, CORRIDOR
from tests.agents.peer.orders.split_team import ROBOTS, SplitTeam


def lone_base(keys=None):
    """A base station without a leader judges an order only when it is repeated."""
    return SplitTeam(keys, ROBOTS[:2], epoch_unix_s=BEGAN_S).split("base").run(0.1)


def repeat(team, order, sent_at_s):
    """Send an order until it is judged, and return the reasons for which it is refused."""
    team.send(order, sent_at_s).run(0.45).send(order, sent_at_s).run(0.3 if order.place else 0.05)
    return " ".join(reply.reason for reply in team.replies if reply.correlation == order.correlation)


def standing(team):
    return [one.order.what for one in list_orders(team.orders("base").book, ()).in_force]


@pytest.mark.parametrize(
    ("given_s", "sent_at_s"),
    [(None, BEGAN_S), (None, None), (None, 0.0), (None, 1e308), (BEGAN_S + 5.0, None)],
    ids=["one envelope", "new envelopes", "no clock", "absurd clock", "clock ahead"],
)
def test_a_go_on_that_arrived_before_a_hold_does_not_end_it_whatever_its_clock_says(given_s, sent_at_s):
    team = lone_base()
    go_on = OperatorOrder(what="go_on", correlation="early", given_s=given_s)
    team.send(go_on, sent_at_s).run(0.05).order("hold", for_s=0.2)
    assert "would end the order 'hold'" in repeat(team, go_on, sent_at_s)
    assert team.held() == ["base"]


@pytest.mark.parametrize(
    ("early", "later", "has_keys"),
    [
        ({"what": "go_on"}, {"what": "hold"}, False),
        ({"what": "go_on"}, {"what": "hold"}, True),
        ({"what": "go", "robot": "robot1", "place": (1.5, 5.0)}, {"what": "leave", "robot": "robot1"}, False),
        ({"what": "open", "area": CORRIDOR}, {"what": "close", "area": CORRIDOR}, False),
    ],
)
def test_an_order_whose_first_repetitions_were_lost_ends_no_later_one_until_it_is_given_anew(
    keys, early, later, has_keys
):
    team = lone_base(keys.path if has_keys else None)
    team.order(**later, for_s=0.75)
    assert "given after it" in repeat(team, OperatorOrder(**early, correlation="early"), BEGAN_S)
    assert standing(team) == [later["what"]]
    assert not repeat(team, OperatorOrder(**early, correlation="anew"), team.unix_s)
    assert later["what"] not in standing(team)


def test_a_delayed_hold_does_not_take_a_later_hold_with_it_when_it_ends():
    team = lone_base()
    team.order("hold", for_s=0.2)
    team.send(OperatorOrder(what="hold", correlation="early"), BEGAN_S).run(0.05)
    assert team.order("go_on", ends=("early",), for_s=0.75).confirmed == ("base",)
    assert team.held() == ["base"]


def test_a_program_without_a_clock_ends_a_hold_that_came_before_its_order():
    team = lone_base()
    team.order("hold", for_s=0.2)
    assert not repeat(team, OperatorOrder(what="go_on", correlation="a"), 0.0)
    assert team.held() == []


def test_a_go_on_for_a_person_does_not_end_a_later_call_for_help():
    single = lone_base().mission
    roster = single.base_station, structs.replace(single.tracked_agent, name="anna"), *single.robots
    team = SplitTeam(epoch_unix_s=BEGAN_S, roster=roster, crew={"anna": single.person_traits["agent"]})
    base = team.split("base").run(0.2).peers["base"]
    list(base.role.handle(Called("anna"), base.now_s))
    assert standing(team) == ["mayday"]
    early = OperatorOrder(what="go_on", agent="anna", correlation="early", given_s=BEGAN_S)
    assert "given 0.2 s later" in repeat(team, early, None)
    assert team.order("go_on", agent="anna", for_s=0.75).confirmed and standing(team) == []
