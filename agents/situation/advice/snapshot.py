"""All that the rules of advice know at one moment. Positions are metres in the map frame, times are mission time."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

from agents.naming import PERSON
from agents.situation.advice.breaks_ahead import AdviceRequest, BreaksAhead
from agents.team.link_margins import LinkFailure
from protocol.messages import Advice, Gap, Point


@dataclass(frozen=True, eq=False, kw_only=True)
class AdviceSnapshot:
    """The defaults describe a team whose robots do nothing, and a person without a position."""

    now_s: float
    breaks: BreaksAhead
    request: AdviceRequest | None = None
    """Where everybody is heading; None if the person's position is unknown."""
    called: str = PERSON
    """What the reasons call the person, or the robot in their place."""
    velocity: Point = (0.0, 0.0)
    is_leaving: bool = False
    """Whether the person has said that they are leaving the building."""
    in_contact: bool = True
    by_radio: bool = False
    """Whether links are by radio, and not by sight."""
    margin_db: float | None = None
    """Of the person's link; None if it is not measured, or is by sight to robots that follow."""
    failure: LinkFailure | None = None
    gap: Gap | None = None
    """The gap that has cut the person off."""
    is_cut_off: bool = False
    """Whether there is such a gap, or the advisor does not hear the base station."""
    has_robots: bool = True
    """False if the mission has none at all, so that waiting gains nothing."""
    is_held: bool = False
    """Whether an operator keeps the robots from following."""
    branch: str = "kept"
    """The state of the person's branch in the plan."""
    spares: int = 0
    """How many robots the plan does not need; negative if it lacks some."""
    is_followed: bool = False
    """Whether robots that keep up with the person follow them, instead of taking posts."""
    late: Sequence[str] = ()
    """The robots that have yet to reach their posts, or the ends of their leashes."""
    goals: Sequence[Point] = ()
    """Where all robots will then be."""
    cornered: Point | None = None
    """Where a robot cannot leave a door until the person steps back."""
    climb_m_s: float | None = None
    warning: str = ""
    """Of a robot on the stairs."""
    drives: bool = False
    """Whether any robot gets on. One that only shuffles does not."""
    before: Advice | None = None
    """The advice that stands."""
    changed_s: float = -math.inf
    """The time of the snapshot that first led to that advice."""
    slowed_s: float = -math.inf
    """When a rule last found a cause for the person to slow down."""
    is_restless: bool = False
    """Whether the advice has changed often of late."""
    freed_s: float = -math.inf
    """When the person was last allowed to walk on. A wait that is only put off does not count."""
    released_s: float = -math.inf
    """When their last wait, or walk back, has ended."""
    risked_s: float = -math.inf
    """When they were last allowed to try a place where their link has failed."""
    promised_s: float = -math.inf
    """When the advice last named a time at which robots will help."""
    moved_s: float = -math.inf
    drove_s: float = -math.inf
    late_s: float = -math.inf
    """When a robot last meant to move, when one last got on, and when one was last late."""
    hopeful_s: float = -math.inf
    """When there last was no gap, or one that could be closed."""
    router: str | None = None
    """The router that the person would put down next; None if they carry none."""
    put_down_s: float = -math.inf
    unasked_s: float = -math.inf
    """When the person last put a router down, and when the advice last asked for none."""
