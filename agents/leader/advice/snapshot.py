"""The input of the rules of advice: all that they know at one moment.

Positions are metres in the map frame, and times are mission time.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

from agents.belief.links.link_margins import LinkFailure
from agents.core.naming import PERSON
from agents.leader.advice.breaks_ahead import AdviceRequest, BreaksAhead
from protocol.messages import Advice, Gap, Point


@dataclass(frozen=True, eq=False, kw_only=True)
class AdviceSnapshot:
    """The state of one person and of the team at one moment.

    The defaults describe a team whose robots do nothing, and a person whose position is unknown.
    """

    now_s: float
    breaks: BreaksAhead
    """Predicts breaks of contact, and finds the person's paths."""
    request: AdviceRequest | None = None
    """Where the person and the robots are heading; None if the person's position is unknown."""
    called: str = PERSON
    """What the reasons call the person, or the robot that is followed instead of a person."""
    velocity: Point = (0.0, 0.0)
    """The person's velocity, m/s."""
    is_leaving: bool = False
    """Whether the person has said that they are leaving the building."""
    in_contact: bool = True
    by_radio: bool = False
    """Whether links are by radio, and not by sight."""
    margin_db: float | None = None
    """The margin of the person's link; None if it is not measured. It is also None if links are by sight and the robots
    simply follow the person."""
    failure: LinkFailure | None = None
    """Where and when the person's link has lately become weak or has broken."""
    gap: Gap | None = None
    """The gap (a lost relay or link) that has cut the person off from the base station."""
    is_cut_off: bool = False
    """Whether a gap has cut the person off, or the advisor does not hear the base station."""
    has_robots: bool = True
    """False if the mission has no robots at all, so that waiting gains nothing."""
    is_held: bool = False
    """Whether an operator keeps the robots from following."""
    branch: str = "kept"
    """Whether the plan keeps contact with this person, for example ``kept``, ``at_risk`` or ``given_up``."""
    spares: int = 0
    """How many robots the plan does not need; negative if it lacks some."""
    is_followed: bool = False
    """Whether the robots follow the person and are fast enough to keep up. Otherwise they may drive to posts."""
    late: Sequence[str] = ()
    """The robots that have not yet reached their posts. A robot without a post is late until it has driven as far as
    its links allow."""
    goals: Sequence[Point] = ()
    """Where each robot will be when the late robots have arrived."""
    cornered: Point | None = None
    """The position of a robot that cannot get out of the way until the person steps back."""
    climb_m_s: float | None = None
    """The speed of the robots on stairs; None if they cannot climb."""
    warning: str = ""
    """The text that warns of a robot on the stairs ahead; empty if there is none."""
    drives: bool = False
    """Whether any robot makes progress. A robot that only shuffles on the spot does not."""
    before: Advice | None = None
    """The advice in force."""
    changed_s: float = -math.inf
    """The time of the snapshot that first led to the advice in force."""
    slowed_s: float = -math.inf
    """When a rule last found a cause for the person to slow down."""
    stopped_s: float = -math.inf
    """When a rule last found a cause for the person to wait."""
    is_restless: bool = False
    """Whether the advice has changed often in the last seconds."""
    freed_s: float = -math.inf
    """When the person was last allowed to walk on. It does not count if the rule ``headway`` has only postponed a
    wait."""
    released_s: float = -math.inf
    """When the person's last wait, or walk back, has ended."""
    risked_s: float = -math.inf
    """When the person was last allowed to try a position where their link has failed."""
    promised_s: float = -math.inf
    """When the advice last named a time at which robots will help."""
    moved_s: float = -math.inf
    """When a robot last intended to move."""
    drove_s: float = -math.inf
    """When a robot last made progress."""
    late_s: float = -math.inf
    """When a robot was last late."""
    hopeful_s: float = -math.inf
    """The last time at which there was no gap, or a gap that the robots could close."""
    router: str | None = None
    """The router that the person would put down next; None if they carry none."""
    put_down_s: float = -math.inf
    """When the person last put a router down."""
    unasked_s: float = -math.inf
    """The last time at which the advice did not ask for a router."""
