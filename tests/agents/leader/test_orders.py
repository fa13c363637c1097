"""What a leader takes over from the one before, and earlier recordings of decisions."""

from __future__ import annotations

import msgspec

from agents.core.records import AnyRecord, Decision
from agents.leader.orders import first_order, is_decision, renew
from protocol.messages import ChainReason, Placement, Plan

EARLIER = (
    b'{"record":"decision","deployment":{"kind":"deployment","authority":{"epoch":1,"leader":"base","sequence":42},'
    b'"warrant":{"lease_s":0.71,"marks":[]},"decision":7,"placements":[{"robot":"robot1","position":[7.0,3.0],'
    b'"cell":118,"spare":false}],"edges":[["base","robot1"],["robot1","agent"]],"cost":1.8,"total_cost_m":11.4,'
    b'"lower_bound_m":11.4,"relays_needed":1,"reason":"a reason","motion":null},"planning_s":0.02,'
    b'"topology_changed":true}'
)
"""A record of a journal made while plans were converted for the wire."""

PLAN = Plan(
    placements=(Placement(robot="robot1", position=(7.0, 3.0), cell=118),),
    edges=(("base", "robot1"), ("robot1", "agent")),
    cost=1.8,
    total_cost_m=11.4,
    relays_needed=1,
    why=ChainReason(agent=(9.0, 3.5)),
)


def test_an_earlier_recording_of_a_decision_is_read() -> None:
    record = msgspec.json.decode(EARLIER, type=AnyRecord)
    assert isinstance(record, Decision)
    assert record.deployment.serves and record.deployment.relays == PLAN.relays
    assert (record.deployment.reason, record.deployment.why) == ("a reason", None)


def test_an_order_is_the_plan_before_for_the_next_leader() -> None:
    ordered = renew(first_order("base"), PLAN, decides=True)
    assert (ordered.decision, ordered.reason) == (1, "1 relay for the person at (9.0, 3.5) m")
    assert not is_decision(PLAN, ordered)
    assert renew(ordered, PLAN, decides=False) == ordered
    again = renew(ordered, msgspec.structs.replace(PLAN, why=ChainReason(agent=(9.5, 3.5))), decides=False)
    assert again == ordered, "a decision keeps its reason, in words and as a value"
    moved = msgspec.structs.replace(PLAN, placements=(Placement(robot="robot1", position=(8.0, 3.0)),))
    assert is_decision(moved, ordered)
    assert renew(ordered, moved, decides=True).decision == 2
