"""An operator whose order is mistyped, or is dropped for its envelope or its sequence, is told why."""

from __future__ import annotations

import pytest

from protocol.buses.bus import Received
from tests.agents.peer.orders.split_team import KEY, ROBOTS, SplitTeam
from tests.protocol.messages.written_orders import order_json

pytestmark = pytest.mark.long


@pytest.fixture(params=["direct", "relayed"])
def team(request):
    settings = {"meeting": "tcp/127.0.0.1:17447"} if request.param == "relayed" else {}
    team = SplitTeam(robots=ROBOTS[:2], **settings).run(2.5)
    assert team.mission.is_relayed is bool(settings)
    return team


def send(team, payload):
    team.team.network._publish(team._bus, Received(KEY, payload))
    return team


def reasons(team, correlation):
    return {reply.reason for reply in team.replies if reply.correlation == correlation}


def test_a_misspelt_field_stops_nobody_and_other_unknown_fields_are_named(team):
    send(team, order_json(robots="robot1")).run(1.0)
    assert reasons(team, "7") == {"an order has no field 'robots': write 'robot', or remove the field"}
    assert team.held() == []
    send(team, order_json({"sequence": 1}, correlation="8", robot="robot1", note="smoke")).run(1.5)
    assert team.replies[-1].accepted and team.replies[-1].ignored == ("note",)
    assert team.held() == ["robot1"]


def test_an_order_in_a_malformed_envelope_is_refused_although_it_is_sent_once(team):
    wrong = {
        "`$.sequence`": order_json({"sequence": -1}, correlation="0"),
        "`$.sent_at_s`": order_json({"sent_at_s": "now"}, correlation="1"),
        "missing required field `incarnation`": order_json(correlation="2").replace(b'"incarnation": 0,', b""),
        "the key of the order names ada": order_json({"sender": "eve"}, correlation="3"),
        "missing required field `sender`": b'{"kind": "order", "correlation": "4", "what": "hold"}',
        "`$.body.correlation`": order_json({"sequence": 1}, correlation=5),
        "does not fit its key": order_json({"sequence": 2}, correlation="6", kind="order_reply", accepted=True),
    }
    for payload in wrong.values():
        send(team, payload)
    team.run(2.5)
    for number, cause in enumerate(wrong):
        (reason,) = reasons(team, str(number))
        assert cause in reason
    assert team.held() == []


def test_another_order_under_used_numbers_is_refused_and_a_copy_is_answered_again(team):
    first = order_json({"incarnation": 4, "sequence": 9}, robot="robot1")
    send(team, first).run(1.5).replies.clear()
    send(team, first)
    send(team, order_json({"incarnation": 4, "sequence": 9}, correlation="equal", robot="robot2"))
    send(team, order_json({"incarnation": 3, "sequence": 10}, correlation="older", robot="robot2")).run(2.5)
    assert reasons(team, "7") == {""} and any(reply.accepted for reply in team.replies)
    (reason,) = reasons(team, "equal")
    assert "incarnation 4 and sequence 9: raise 'sequence'" in reason and reasons(team, "older") == {reason}
    assert team.held() == ["robot1"]


def test_an_order_that_was_only_overtaken_is_not_refused(team):
    send(team, order_json({"sequence": 1}, correlation="later", robot="robot1")).run(0.1)
    send(team, order_json({"sequence": 0}, robot="robot2")).run(0.25)
    send(team, order_json({"sequence": 2}, robot="robot2")).run(2.5)
    assert reasons(team, "7") == {""} and team.held() == ["robot1", "robot2"]
