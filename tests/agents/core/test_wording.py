"""Reasons in words: each kind of decision has a sentence that says all that its value says."""

from __future__ import annotations

from itertools import pairwise
from typing import Any

import msgspec
import pytest
from msgspec import structs

from agents.core.wording import LONGEST, describe_area, describe_given_up, describe_left_out, describe_plan
from protocol.messages import ChainReason, Placement, Plan, Router, Text
from protocol.tree.negotiation import GivenUp
from protocol.tree.negotiation_states import NegotiationOccurrence

HERE = (9.0, 3.456)


def plan(relays: int, needed: int, why: ChainReason | None, serves: bool = True) -> Plan:
    names = ["base", *(f"robot{number}" for number in range(relays)), *(["agent"] if serves else [])]
    placements = tuple(Placement(robot=f"robot{number}", position=HERE) for number in range(relays))
    edges = tuple(pairwise(names))
    return Plan(placements=placements, edges=edges, cost=0.0, relays_needed=needed, why=why)


@pytest.mark.parametrize(
    ("relays", "why", "text"),
    [
        (0, {}, "no relay planned for the person at (9.0, 3.5) m"),
        (1, {}, "1 relay for the person at (9.0, 3.5) m"),
        (2, {"ahead_m": 4.0}, "2 relays for the person at (9.0, 3.5) m and the next 4.0 m of the route"),
        (2, {"ahead_m": 4.0, "whole": False}, "2 relays for the person's route 4.0 m ahead of (9.0, 3.5) m"),
        (1, {"agent": None}, "1 relay for a person whose position is not known yet"),
        (1, {"estimate_m2": 0.5}, "1 relay for the estimate of 0.50 m² around (9.0, 3.5) m"),
        (
            1,
            {"estimate_m2": 0.5, "ahead_m": 1.5},
            "1 relay for the estimate of 0.50 m² around (9.0, 3.5) m and everything within 1.5 m of it",
        ),
        (
            1,
            {"estimate_m2": 0.5, "ahead_m": 7.2, "way_end": (1.0, 2.0)},
            "1 relay for the estimate of 0.50 m² around (9.0, 3.5) m and the predicted path to (1.0, 2.0) m",
        ),
        (
            3,
            {"estimate_m2": 0.5, "ahead_m": 1.5, "whole": False, "seen": 0.456},
            "3 relays for most of the estimate of 0.50 m² around (9.0, 3.5) m, 1.5 m ahead (46% in sight)",
        ),
        (1, {"searches": True}, "the person is out of sight: the relays stay, and the other robots search"),
        (1, {"bidder": "robot0"}, "1 relay for the person at (9.0, 3.5) m; the tree is unchanged"),
        (
            1,
            {"bidder": "robot0", "added": ("robot0", "agent"), "removed": ("base", "agent")},
            "1 relay for the person at (9.0, 3.5) m; link robot0–agent replaces base–agent, bid by robot0",
        ),
        (
            2,
            {"exchanged": ("robot0", "robot1")},
            "2 relays for the person at (9.0, 3.5) m; robots swap goals to avoid overtaking",
        ),
    ],
)
def test_a_chain_that_serves_says_what_for(relays: int, why: dict[str, Any], text: str) -> None:
    assert describe_plan(plan(relays, relays, structs.replace(ChainReason(agent=HERE), **why))) == text


def test_routers_and_a_second_way_are_named() -> None:
    known = structs.replace(
        plan(1, 1, ChainReason(agent=HERE)),
        routers=(Router(name="router2", position=HERE),),
        second=("robot3", "robot4"),
    )
    said = "1 relay for the person at (9.0, 3.5) m, via router2; a backup chain via robot3 and robot4"
    assert describe_plan(known) == said


def test_a_chain_that_does_not_serve_says_what_is_missing() -> None:
    why = ChainReason(agent=HERE)
    assert describe_plan(plan(1, 3, why, serves=False)) == (
        "3 relays needed and 2 missing: the chain does not reach the person"
    )
    nowhere = structs.replace(plan(0, 0, why), edges=())
    assert describe_plan(nowhere) == "no chain of relays reaches the person at (9.0, 3.5) m"
    everybody = structs.replace(nowhere, why=structs.replace(why, searches=True))
    assert describe_plan(everybody) == "the person is out of sight: all robots leave the chain to search"
    outside = structs.replace(nowhere, why=structs.replace(why, off_map=True))
    assert describe_plan(outside) == "the person at (9.0, 3.5) m is outside the map: all robots wait"


def test_a_chain_that_leads_elsewhere_does_not_call_the_person_unreachable() -> None:
    """The thesis policy leads its chain to the person's goal, also while the base station sees the person."""
    elsewhere = plan(2, 0, ChainReason(agent=(-0.04, 3.456)), serves=False)
    assert describe_plan(elsewhere) == "the planned chain of 2 relays has no link to the person at (0.0, 3.5) m"


def test_a_chain_of_which_no_reason_is_known_is_the_one_before() -> None:
    assert describe_plan(plan(2, 2, None)) == "2 relays, as in the last plan"


@pytest.mark.parametrize(
    ("why", "text"),
    [
        (
            GivenUp(NegotiationOccurrence.REFUSED, ("robot5", "base"), "a wall is between"),
            "robot5 refuses the link with base: a wall is between",
        ),
        (GivenUp(NegotiationOccurrence.ROUNDS_ENDED, ("robot1", "base")), "no answer in 8 rounds from robot1, base"),
        (GivenUp(NegotiationOccurrence.WITHDRAWN), "the motion that led to this tree has ended"),
        (GivenUp(NegotiationOccurrence.WITHDRAWN, ("base",)), "contact with the base station was lost"),
        (GivenUp(NegotiationOccurrence.ELECTED), "the leader was elected again, in a new epoch"),
        (GivenUp(NegotiationOccurrence.LEASE_ENDED), "the leader that proposed it has stepped down"),
    ],
)
def test_a_tree_that_was_given_up_says_why(why: GivenUp, text: str) -> None:
    assert describe_given_up(why) == text


def test_no_reason_is_too_long_for_a_message() -> None:
    refusal = GivenUp(NegotiationOccurrence.REFUSED, ("robot5", "base"), "x" * 500)
    assert len(describe_given_up(refusal)) == LONGEST
    assert msgspec.json.decode(msgspec.json.encode("x" * LONGEST), type=Text) == "x" * LONGEST


def test_whoever_is_left_out_is_named_with_its_place() -> None:
    assert describe_left_out({}) == ""
    assert describe_left_out({"robot2": (1e7, -1e7)}) == (
        "robot2 reports the position (10000000.0, -10000000.0) m, where no robot can be"
    )


def test_areas_have_two_digits() -> None:
    assert [describe_area(area) for area in (0.2468, 3.21, 321.4)] == ["0.25 m²", "3.2 m²", "321 m²"]
