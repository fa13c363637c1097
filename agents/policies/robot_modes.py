"""The modes of a robot as its leader sees them, with the labels of their tasks, and their timers.

The state of a whole partition is in :mod:`agents.policies.team_state`. In this module, a route is one of radio links.
"""

from __future__ import annotations

from enum import StrEnum
from typing import Final, Self

from agents.belief.tracking.constants import SEARCH

LISTENS_S: Final = 2.0
"""Time for which a robot that has driven back listens for the base station."""

STALLED_S: Final = 5.0
"""Robots give up closing a gap when none of them has come nearer to its goal for this time."""

STALLED_BY_SIGHT_S: Final = 15.0
"""Replaces ``STALLED_S`` for a large team whose links need a line of sight. In such a team, a robot may have fallen
silent while it was still driving, so it is worth waiting longer."""

OUTAGE_S: Final = 60.0
"""If the base station has failed, robots wait for this time before they go home. This applies only to a minority of the
team that has no person with it. The wait is needed because a short outage looks like such a failure if peers do not
forward messages."""

FINISHES_S: Final = 30.0
"""Longest time for which a robot that closes a gap drives on after its route has failed."""

RETURNS_S: Final = 4.0
"""When a route fails, its robots have this time to drive back. The time for a short drive is added."""

AWAITS_PERSON_S: Final = 30.0
"""Time for which the robots of a failed route wait for a person whose device tells them to go back."""

DOOR_WAITS_S: Final = 20.0
"""Time before a shut door is checked. Each check doubles this time, so a door that stays shut causes few drives."""

SPARED_S: Final = 10.0
"""A robot checks a door only while the other robots suffice for the chain. They must suffice for every position that
the person can reach within this time."""

LOOKS_S: Final = 3.0
"""Time for which a robot looks at a shut door. It takes eight scans to clear an obstacle from the map."""

CHECKS_S: Final = 60.0
"""A robot gives up a check after this time. The robot sets out only if the drive takes at most half of this time."""


class Mode(StrEnum):
    """What a robot is doing for the team. A task carries the value as its ``mode``."""

    source: str
    """The task's ``source``: the name of the planner or pass that has given the task."""
    reason: str
    """The beginning of the task's ``reason``; empty if the plan supplies the whole text."""
    condition: str
    """When a robot is in the mode, in words for the log."""

    def __new__(cls, value: str, source: str = "", reason: str = "", condition: str = "") -> Self:
        """Give each member its labels."""
        member = str.__new__(cls, value)
        member._value_ = value
        member.source = source
        member.reason = reason
        member.condition = condition
        return member

    # fmt: off
    SENT = "sent", "operator", "was sent", "an operator has sent the robot somewhere"
    RECALLED = "recalled", "battery", "goes to charge at once", "the robot can wait for no relief"
    CHARGING = "going_to_charge", "battery", "has to charge", "the robot's battery is low"
    WITHOUT_BASE = ("without_a_base_station", "ladder", "takes the base station for failed",
        f"the base station is silent even from beside it, and no agent is near; it goes home after {OUTAGE_S:g} s")
    SEEKING_BASE = ("seeking_the_base_station", "ladder", "seeks the base station",
        f"neither closing the gap, nor returning and listening for {LISTENS_S:g} s, has brought the base station back")
    CLOSING_UP = "closing_up", "ladder", "closes up", "a teammate returns, or seeks the base station"
    CLOSING_GAP = ("closing_a_gap", "mender", "closes the gap",
        f"the robot is needed in a gap; once it is heard, it drives on to a good route, for up to {FINISHES_S:g} s")
    STANDING_BY = "standing_by", "mender", "leaves the gap to others", "a gap has opened, and others close it"
    RETURNING = ("returning", "return", "goes back for", "driving has broken a route of the robot, or closing a gap "
        f"has stalled for {STALLED_S:g} s ({STALLED_BY_SIGHT_S:g} s by sight)")
    HELD = ("held", "leash", "keeps", "the next metres would cut off a teammate, an agent or the robot, "
        "or take the robot away from an agent who has no other measured route")
    CHECKING_DOOR = ("checking_a_door", "door", "checks a shut door", f"a door that has been shut for {DOOR_WAITS_S:g} "
        f"s (doubled by each check) would shorten a chain or a way, and the team can spare the robot for {SPARED_S:g} "
        f"s; until it has looked for {LOOKS_S:g} s, and for up to {CHECKS_S:g} s")
    ESCORTING = "escorting", "escort", "follows", "an agent needs an escort, and the robot is near"
    SEARCHING = "searching", "search", "", f"the agent is not found yet, or lost for {SEARCH.pursued_s:g} s"
    AT_POST = "at_a_post", "posts", "", "the robots are too few or too slow to spare an escort"
    DEPLOYED = "deployed", "policy", "", "the policy gives the goal"
    # fmt: on
