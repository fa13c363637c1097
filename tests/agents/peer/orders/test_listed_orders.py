"""The team lists each kind of order with the voters that lack it, and says when it cannot carry one out."""

from __future__ import annotations

from types import SimpleNamespace
from typing import get_args, get_type_hints

import pytest
import shapely
from msgspec import structs

from agents.belief.team.order_listing import list_orders
from launcher.run.live.order_tally import describe_effect
from protocol.messages import Instruction, OperatorOrder
from protocol.messages.operating import MOST_LISTED
from protocol.orders.entering import enter
from protocol.orders.ledger import Ledger
from protocol.orders.receipts import Receipts
from tests.agents.peer.orders.split_team import ROBOTS, SplitTeam

VOTERS = "base", "robot1"
ACROSS = (5.0, -0.5), (6.0, -0.5), (6.0, 3.5), (5.0, 3.5)
"""An area that cuts off the end of the corridor."""


def box(west: float, east: float) -> tuple:
    return (west, 0.0), (east, 0.0), (east, 1.0), (west, 1.0)


def listed(*orders: dict, known_to_robot: int) -> list:
    """The list of a base station that has carried out some orders, of which the robot has only the first few."""
    book = SimpleNamespace(ledger=Ledger(), receipts=Receipts())
    for number, fields in enumerate(orders):
        order = OperatorOrder(correlation=str(number), **fields)
        entries = enter(book.ledger, order, given_ms=number + 1)
        book.ledger = book.ledger.merge(structs.replace(entry, done=order.area is not None) for entry in entries)
        for voter in VOTERS[: 1 + (number < known_to_robot)]:
            book.receipts.note(voter, book.ledger.marks, stored=True, mapped=True)
    listing = list_orders(book, VOTERS)
    return [*listing.in_force, *listing.pending]


EXAMPLES = {
    "hold": {},
    "go": {"robot": "robot1", "place": (1.0, 1.0)},
    "leave": {"robot": "robot1"},
    "meet": {"place": (1.0, 1.0)},
    "go_on": {},
    "close": {"area": ACROSS},
    "open": {"area": ACROSS},
    "prefer": {"agent": "anna"},
    "mayday": {"agent": "anna"},
    "free": {"robot": "robot2"},
    "locate": {"place": (1.0, 1.0)},
}


@pytest.mark.parametrize("what", get_args(get_type_hints(Instruction)["what"]))
def test_each_kind_of_order_is_listed_until_all_have_confirmed_it(what: str) -> None:
    order = {"what": what, **EXAMPLES[what]}
    (awaited,) = listed(order, known_to_robot=0)
    assert (awaited.order.what, awaited.unconfirmed) == (what, ("robot1",))

    stands = what not in ("go_on", "close", "open", "locate")
    assert [confirmed.unconfirmed for confirmed in listed(order, known_to_robot=1)] == [()] * stands


def test_a_go_on_names_what_it_took_back_until_a_later_order_replaces_it() -> None:
    hold = {"what": "hold"}
    (go_on,) = listed(hold, {"what": "go_on"}, known_to_robot=1)
    assert go_on.taken_back == (Instruction(what="hold"),)
    assert [again.order.what for again in listed(hold, {"what": "go_on"}, hold, known_to_robot=1)] == ["hold"]


def test_a_robot_that_was_carried_away_is_not_waited_for() -> None:
    orders = listed({"what": "close", "area": ACROSS}, {"what": "free", "robot": "robot1"}, known_to_robot=0)
    assert [standing.order.what for standing in orders] == ["free"]


@pytest.mark.parametrize(("opened", "closed_m2"), [(box(1, 2), [1.0, 2.0]), (box(-1, 5), [])])
def test_only_what_is_still_closed_is_listed_as_closed(opened: tuple, closed_m2: list) -> None:
    close = {"what": "close", "area": box(0, 4)}
    *closures, opening = listed(close, {"what": "open", "area": opened, "ends": ("0",)}, known_to_robot=0)
    assert sorted(shapely.Polygon(closure.area).area for closure in closures) == closed_m2
    assert opening.area == opened


def test_a_full_list_keeps_the_instructions_and_the_latest_areas() -> None:
    closures = [{"what": "close", "area": box(west, west + 1)} for west in range(100)]
    orders = listed({"what": "hold"}, *closures, known_to_robot=0)
    assert (len(orders), orders[0].order.what, orders[-1].area) == (MOST_LISTED, "hold", box(99, 100))


@pytest.mark.long
def test_the_reply_to_go_on_says_that_it_has_cancelled_a_meeting() -> None:
    team = SplitTeam(robots=ROBOTS[:1]).run(1.0)
    team.order("hold")
    team.order("meet", place=(10.0, 1.5))
    effect = describe_effect(Instruction(what="go_on"), team.order("go_on"), "the team goes on")
    assert effect == "the meeting is cancelled, but a hold still stops robot1"


@pytest.mark.long
@pytest.mark.parametrize("robot", ["robot1", None])
def test_an_alarm_lasts_while_a_closure_keeps_the_team_from_an_ordered_position(robot: str | None) -> None:
    def barred() -> list[str | None]:
        return [alarm.who for alarm in team.alarms if alarm.cause == "goal_unreachable"]

    team = SplitTeam(robots=((1.5, 4.0),)).run(1.0)
    team.order("hold")
    assert team.order("go" if robot else "meet", robot=robot, place=(8.0, 1.5)).accepted
    assert team.order("close", area=ACROSS, for_s=3.0).accepted
    team.order("go_on", ends=team.chain.orders[0].ids)
    team.run(14.0)
    assert barred() == [robot]

    assert team.order("open", area=ACROSS, for_s=3.0).accepted
    team.run(12.0)
    assert barred() == []
