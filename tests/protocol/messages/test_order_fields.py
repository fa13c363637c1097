"""A misspelt field makes an order unreadable. A program's own fields do not."""

from __future__ import annotations

import pytest

from protocol.messages import Envelope, OperatorOrder, UnreadableOrder, decode_order
from protocol.messages.order_fields import find_correlation, find_unknown_fields
from tests.protocol.messages.written_orders import order_json

MISSPELT = {
    "robot": ("robots", "Robot", "ROBOT", "robto", "rabot", "robot ", "robot_id", "robotName", "target_robot", "bot"),
    "agent": ("agents", "agnet", "person", "agent_name"),
    "place": ("places", "plcae"),
    "area": ("aera", "areas"),
    "keeps_walls": ("keep_walls", "keepsWalls", "keeps-walls"),
    "only_seen": ("onlyseen",),
    "ends": ("end",),
    "run": ("rnu", "runs"),
    "given_s": ("given", "given_ms"),
}


@pytest.mark.parametrize(("meant", "written"), [(meant, one) for meant, names in MISSPELT.items() for one in names])
def test_a_field_that_resembles_a_known_one_is_named_with_that_one(meant, written):
    order = decode_order(order_json(**{written: "robot1"})).body
    assert isinstance(order, UnreadableOrder) and order.correlation == "7"
    assert order.fault == f"an order has no field '{written}': write '{meant}', or remove the field"


@pytest.mark.parametrize(
    "name", ["note", "comment", "reason", "urgent", "priority", "ticket", "id", "user_agent", "source", "备注", ""]
)
def test_a_field_of_the_program_is_ignored_and_named(name):
    payload = order_json({"trace_id": 1}, robot="robot1", **{name: {"any": [None]}})
    assert decode_order(payload).body == OperatorOrder(correlation="7", what="hold", robot="robot1")
    assert find_unknown_fields(payload, Envelope.__struct_fields__) == ((name, "trace_id"), "")


def test_a_field_of_the_order_is_refused_in_the_envelope_unless_it_is_a_copy():
    assert "write 'robot' inside 'body'" in decode_order(order_json({"robot": "robot1"})).body.fault
    assert decode_order(order_json({"robot": "robot1", "kind": "order"}, robot="robot1")).body.robot == "robot1"
    assert "write 'schema'" in decode_order(order_json({"shema": 2})).body.fault


def test_a_misspelt_field_is_named_rather_than_the_missing_one():
    assert "no field 'waht': write 'what'" in decode_order(order_json().replace(b"what", b"waht")).body.fault


def test_unknown_fields_are_limited_in_number_and_length():
    assert "65 unknown fields" in decode_order(order_json(**{f"x{one}": 0 for one in range(65)})).body.fault
    assert find_unknown_fields(order_json(**{"x" * 9999: 0}), Envelope.__struct_fields__).names == ("x" * 64,)


@pytest.mark.parametrize(
    ("payload", "found"),
    [
        (b'{"body": {"correlation": "a"}, "correlation": "b"}', "a"),
        (b'{"correlation": "b", "body": 3}', "b"),
        (b'{"body": {"correlation": 12}}', "12"),
        (b'{"body": {"correlation": ""}}', ""),
        (b'{"body": {"correlation": null}}', ""),
        (b'{"correlation": "%s"}' % (b"x" * 65), ""),
        (b'{"correlation": "\xff"}', ""),
        (b'{"body": ' + b"[" * 100_000, ""),
        (b"hold", ""),
    ],
    ids=range(9),
)
def test_the_id_of_a_malformed_order_is_found_if_a_reply_can_carry_it(payload, found):
    assert find_correlation(payload) == found
