"""Finds the team's response to a break that split it: the silent robot, the robots sent, and the acting leaders."""

from __future__ import annotations

from typing import Final

import msgspec

from agents.core.wording import list_robots
from launcher.review.trace.mission_trace import MissionTrace

LEAST_ACTING_S: Final = 1.0
"""A voter that acted as a leader for less than this time during a break has only filled in during an election."""

RECENT_S: Final = 3.0
"""A robot that the team already took for silent this long before a break is not reported for that break."""


class BreakResponse(msgspec.Struct, frozen=True, kw_only=True):
    """What leaders and acting leaders recorded during a break."""

    missed: str = ""
    """The first robot that a leader took for silent; empty if there was none."""
    missed_after_s: float | None = None
    """Time from the start of the break until a leader took the robot ``missed`` for silent."""
    sent: tuple[str, ...] = ()
    """The robots that the leaders sent to close the gap."""
    seemed_too_few: bool = False
    """Whether a leader found that it had too few robots to close the gap."""
    acting: tuple[str, ...] = ()
    """The voters that acted as leaders."""


def find_response(trace: MissionTrace, from_s: float, until_s: float) -> BreakResponse | None:
    """Return the response to a break of the trace's first person; None if no peer recorded a response."""
    terms = trace.leader_terms
    during = [one for one in terms.gaps if from_s <= one.at_s < until_s and trace.first_person in one.gap.agents]

    known = {silent.robot for one in terms.gaps if one.at_s < from_s - RECENT_S for silent in one.gap.silent}
    killed = {one.who[0]: not one.over for at_s, one in terms.mishaps if one.kind == "kill" and at_s < from_s}
    known |= {name for name, is_down in killed.items() if is_down}
    known -= {name for at_s, fault in terms.mishaps if from_s - RECENT_S <= at_s < until_s for name in fault.who}

    silences = ((one.at_s - from_s, silent.robot) for one in during for silent in one.gap.silent)
    after_s, missed = next((one for one in silences if one[1] not in known), (None, ""))
    acting = (one for one in terms.acted if min(one.until_s, until_s) - max(one.from_s, from_s) >= LEAST_ACTING_S)

    response = BreakResponse(
        missed=missed,
        missed_after_s=after_s,
        sent=tuple(dict.fromkeys(name for one in during if not one.gap.is_assumed for name in one.gap.closers)),
        seemed_too_few=any(one.gap.closes_in_s is None for one in during),
        acting=tuple(dict.fromkeys(one.peer for one in acting)),
    )
    return None if response == BreakResponse() else response


def describe_response(response: BreakResponse) -> str:
    """Return a clause such as "the team missed robot2 after 0.7 s, and sent robot3; base acted as a leader"."""
    did = [f"missed {response.missed} after {response.missed_after_s:.1f} s"] if response.missed else []
    if response.sent:
        did.append(f"sent {list_robots(response.sent)}")
    elif response.seemed_too_few:
        did.append("found its robots too few to close the gap")
    parts = [f"the team {', and '.join(did)}"] if did else []
    if response.acting:
        parts.append(f"{list_robots(response.acting)} acted as {'leaders' if response.acting[1:] else 'a leader'}")
    return "; ".join(parts)
