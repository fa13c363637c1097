"""A plan is one value from planner to wire and back, and earlier messages are read as they were meant."""

from __future__ import annotations

import json
from typing import Any

import pytest

from protocol.messages import DeploymentOrder, Placement, Plan, decode, encode

EARLIER = (
    b'{"schema":1,"sender":"base","incarnation":0,"sequence":311,"sent_at_s":1767225600.25,"body":{"kind":"deployment",'
    b'"authority":{"epoch":1,"leader":"base","sequence":42},"warrant":{"lease_s":0.71,"marks":[{"peer":"base",'
    b'"mark":"0.9","age_s":0.0}]},"decision":7,"placements":[{"robot":"robot1","position":[7.0,3.0],"cell":118,'
    b'"spare":false},{"robot":"robot2","position":[9.0,2.5],"cell":null,"spare":true}],"edges":[["base","robot1"],'
    b'["robot1","agent"]],"cost":1.8,"total_cost_m":11.4,"lower_bound_m":null,"relays_needed":1,"reason":"a reason",'
    b'"motion":null}}'
)
"""A payload as peers said it while plans were converted for the wire: with every field that there was."""


def test_an_earlier_deployment_is_a_plan_and_all_of_it_is_still_said() -> None:
    envelope = decode(EARLIER)
    order = envelope.body
    assert isinstance(order, DeploymentOrder) and isinstance(order, Plan)
    assert order.relays == (Placement(robot="robot1", position=(7.0, 3.0), cell=118),)
    assert order.serves
    assert (order.decision, order.cost, order.total_cost_m, order.lower_bound_m) == (7, 1.8, 11.4, None)
    said = json.loads(encode(envelope))
    before = json.loads(EARLIER)
    assert {key: said["body"][key] for key in before["body"]} == before["body"]
    assert {key: said[key] for key in before if key != "body"} == {key: before[key] for key in before if key != "body"}


def test_what_earlier_readers_could_leave_out_still_can_be() -> None:
    content = json.loads(EARLIER)
    for key in ("total_cost_m", "lower_bound_m", "motion"):
        del content["body"][key]
    assert decode(json.dumps(content).encode()) == decode(EARLIER.replace(b'"total_cost_m":11.4,', b""))


@pytest.mark.parametrize(
    ("edges", "serves"),
    [
        ([], False),
        ([("base", "agent")], True),
        ([("base", "robot1")], False),
        ([("base", "robot1"), ("robot1", "robot2"), ("robot2", "agent")], True),
        ([("agent", "robot1"), ("robot1", "base")], True),
    ],
)
def test_a_chain_serves_if_it_joins_two_that_are_no_robots(edges: list[Any], serves: bool) -> None:
    placements = tuple(Placement(robot=f"robot{number}", position=(1.0, 1.0)) for number in (1, 2))
    plan = Plan(placements=placements, edges=tuple(edges), cost=1.0, relays_needed=1)
    assert plan.serves is serves
