"""The rules for robots that steer themselves which only a whole mission can show. The review's judges apply them."""

from __future__ import annotations

from collections.abc import Iterator

from launcher.review.judging.safety.bystander_contacts import (
    bystander_failures,
    find_bystander_contacts,
    passer_by_failures,
)
from launcher.review.judging.safety.hits import describe_hits
from launcher.review.judging.safety.stair_conduct import judge_stairs
from launcher.review.judging.safety.wall_contacts import find_wall_contacts
from launcher.review.trace.deadlocks import describe_deadlock, find_deadlocks
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from tests.faults.invariants.violation import BrokenRule


def judge_conduct(trace: MissionTrace, plan: Environment) -> Iterator[BrokenRule]:
    """All rules that the robots of a mission have broken, by their true tracks."""
    for deadlock in find_deadlocks(trace, plan.rooms) or ():
        yield BrokenRule("robots do not wait for each other in a ring", describe_deadlock(deadlock))
    contacts = find_bystander_contacts(trace)
    for text in (*passer_by_failures(contacts), *bystander_failures(contacts)):
        yield BrokenRule("no robot drives into a passer-by", text)
    for contact in find_wall_contacts(trace, plan) or ():
        yield BrokenRule("no robot touches a wall", f"{contact.robot} hit one at {contact.first_s:.1f} s")
    for text in () if trace.scenery.things else describe_hits(trace, (), ()):  # things may appear without warning
        yield BrokenRule("no robot touches a wall", text)
    for text in () if plan.building is None else judge_stairs(trace, plan.building).failures:
        yield BrokenRule("robots keep the rules of stairs and lifts", text)
