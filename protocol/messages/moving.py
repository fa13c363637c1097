"""Messages about bodies: where they are and go, and where the leader wants them (docs/motion.md)."""

from __future__ import annotations

from typing import Annotated

import msgspec

from protocol.messages.leading import Authority, Instruction, Warrant
from protocol.messages.wire_types import (
    Connection,
    Correlation,
    Count,
    Extent,
    MessageBody,
    Mode,
    Name,
    Point,
    RoleName,
    Share,
    Text,
)


class Heartbeat(MessageBody, frozen=True, kw_only=True, tag="heartbeat"):
    """The sender's event loop is alive. Sent at ``heartbeat_hz`` unless the sender has reported its body since."""

    role: RoleName
    mode: Mode


class State(MessageBody, frozen=True, kw_only=True, tag="state"):
    """State of a robot or the base station. Sent at ``control_hz``, and when its progress changes."""

    position: Point
    velocity: Point
    mode: Mode
    target: Point | None = None
    path: tuple[Point, ...] = ()
    """The rest of its way to ``target``, from ``position`` on."""
    behind: tuple[Point, ...] | None = None
    """The way that a robot has come, the latest place first: there it may go back if nobody leads it. Said about once a
    second; none in between."""
    obeying: Authority | None = None
    """The latest order that the sender has heard."""
    progress: Progress | None = None
    """Its progress in the motion that it has accepted; none if it has accepted none."""
    refusing: Text = ""
    """Why it does not accept the motion of the order that it obeys. It goes on with the motion that it accepted before,
    as far as that was released. Empty if it accepts, or has not judged yet."""
    heading_rad: float | None = None
    """Counter-clockwise from the x axis, if the robot's body has a heading and says it."""
    lost: bool = False
    """The robot does not know where it is, and stands. ``position`` is where it was last. Count it as not heard since
    then."""
    hears: tuple[Name, ...] | None = None
    """Whom the sender has heard within the last second, over nobody. Said about once a second where peers pass on what
    they hear; none in between, and where radio reaches everybody."""


class Intent(MessageBody, frozen=True, kw_only=True, tag="intent"):
    """State and way of an agent that *announces* them. Sent at ``control_hz``."""

    position: Point
    velocity: Point
    mode: Mode
    goal: Point | None = None
    path: tuple[Point, ...] = ()
    """The rest of its way to ``goal``, from ``position`` on."""


class Goal(MessageBody, frozen=True, kw_only=True, tag="goal"):
    """Go there. Sent by an operator to the agent, again and again until it replies."""

    goal: Point
    correlation: Correlation


class GoalReply(MessageBody, frozen=True, kw_only=True, tag="goal_reply"):
    """The agent's answer to a :class:`Goal`; the same again if the goal is repeated."""

    correlation: Correlation
    accepted: bool
    reason: Text = ""


class Progress(msgspec.Struct, frozen=True, kw_only=True):
    """A robot's progress in the team's motion."""

    epoch: Count
    """Epoch of the order that it has accepted."""
    plan: Count
    """Plan that it has accepted."""
    revision: Count
    """Revision that it has accepted; it knows no other stages."""
    finished: Count
    """Number of stages that it has finished: all below this one."""
    retreat: Count | None = None
    """The robot has turned back since nobody leads. It is not beyond the beginning of this stage, and will not go
    forward in this plan again. None if it has not turned."""
    stays_at: Point | None = None
    """The robot is held up at this place of its way, and goes no farther before it accepts another revision. That may
    end its released stages here. None if it may drive on."""


class MemberWay(msgspec.Struct, frozen=True, kw_only=True):
    """The way of one member of a motion, cut into stages."""

    member: Name
    """A robot, the base station or the agent."""
    radius_m: Extent
    """Radius of its disc; 0 for a member that is in nobody's way."""
    speed_m_s: Extent
    """Its greatest speed."""
    waypoints: Annotated[tuple[Point, ...], msgspec.Meta(min_length=1, max_length=1000)]
    """Corners of its way, which is straight between them; a single one if it stands."""
    stages: Annotated[tuple[Count, ...], msgspec.Meta(min_length=2, max_length=1001)]
    """Index of the waypoint at which each stage begins, and of the one at which the last stage ends: from 0 to the last
    waypoint, never falling. A stage that begins and ends at one waypoint is a stop."""
    scheduled: bool = True
    """Whether it waits for the others, and they for it. Otherwise it may be anywhere on its way at any time."""


class OrderedMotion(msgspec.Struct, frozen=True, kw_only=True):
    """The ways of all members, in stages.

    Nobody begins stage n + 2 before all scheduled members have finished stage n, unless it keeps clear of those behind,
    and the network holds meanwhile.

    Stages are numbered from 0 in each plan. A message contains those from ``first_stage`` on. A new plan follows an
    order to hold. Within a plan, a revision changes only stages that have not been released, or ends those of a robot
    where that has said it stays.
    """

    plan: Count
    """Number of the plan in this epoch; rises each time that motion starts afresh after a hold."""
    revision: Count
    """Rises within a plan with every change of its stages."""
    first_stage: Count
    """Number of the first stage in this message. All members have finished the stages before."""
    released: Annotated[int, msgspec.Meta(ge=-1, le=2**53 - 1)]
    """Number of the last stage that may be begun; ``first_stage`` - 1 if none of this message may. Never falls."""
    ways: Annotated[tuple[MemberWay, ...], msgspec.Meta(min_length=1, max_length=64)]
    """The way of each member. All have the same number of stages."""
    connection: Connection
    """What the leader certifies about lines of sight in these stages."""
    joined: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The members that stay in one network if ``connection`` is ``joined``."""
    takes_back: bool = False
    """Whether a robot that is held up may stay where it is, and say so. The leader then answers with a revision."""


class Placement(msgspec.Struct, frozen=True, kw_only=True):
    """The place where one robot should stand."""

    robot: Name
    position: Point
    cell: Count | None = None
    """Cell of the decomposition; none if placements are points, and for a spare."""
    spare: bool = False
    """Whether the chain does not need this robot: it waits until it does."""


class Router(msgspec.Struct, frozen=True, kw_only=True):
    """A relay that is no robot: it stands where it is, and says nothing itself."""

    name: Name
    position: Point


class ChainReason(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What a chain was chosen for, how much of that its end sees, and how the chain was found.

    The end is the last relay, or the base station if there is none. It should see the agent where it is, and mostly
    also where the agent may be some metres on.
    """

    agent: Point | None = None
    """Position of the agent, or the middle of its feasible set; none before the first range."""
    estimate_m2: float | None = None
    """Area of the feasible set; none for an agent that announces its way."""
    ahead_m: Extent = 0.0
    """How far ahead the chain was chosen for, too: along the announced way, the way to ``way_end``, or any way."""
    way_end: Point | None = None
    """End of the one way of an independent agent that the chain was chosen for; none: any way."""
    whole: bool = True
    """Whether the end sees all places where the agent may be up to there. Otherwise it sees the end of the announced
    way, or a part of the feasible set."""
    seen: Share = 1.0
    """How much the end sees of the places that count."""
    off_map: bool = False
    """Whether the agent was outside the map, where no chain leads."""
    meets: bool = False
    """Whether the chain is made to a place where the agent will come, as an operator wants it. It ends there."""
    searches: bool = False
    """Whether robots look for an agent that nobody sees: all of them if there are no links, else all but the relays."""
    bidder: Name | None = None
    """Peer that offered the chain in an auction; none: the leader found it."""
    added: tuple[Name, Name] | None = None
    """The link that the bidder added to the tree …"""
    removed: tuple[Name, Name] | None = None
    """… and the one that it removed; none if it kept the tree."""
    exchanged: tuple[Name, ...] = ()
    """Robots that took each other's places, so that none has to overtake."""


class Plan(msgspec.Struct, frozen=True, kw_only=True):
    """Who stands where, and which links make the chain: found by a planner, ordered by a leader, kept by the next."""

    placements: tuple[Placement, ...]
    """Relays from the base station outward, then spares."""
    edges: tuple[tuple[Name, Name], ...]
    """Links of the chain, from the base station through relays and routers to the agent; the last one is missing if
    robots are."""
    cost: float
    """Virtual cost of the chain's links (thesis eq. 25–26); 0 without a chain."""
    total_cost_m: float | None = None
    """The cost that the leader minimised, in metres: driving of the relays, and links; none without a chain."""
    lower_bound_m: float | None = None
    """No chain that sees as much as ``why`` says costs less than this. Equal to ``total_cost_m`` if that is proven to
    be the least."""
    relays_needed: Count
    """Least number of relays that joins base station and agent; 0 also if no chain reaches the agent."""
    why: ChainReason | None = None
    """Why the leader chose this chain; none if it did not say."""
    routers: Annotated[tuple[Router, ...], msgspec.Meta(max_length=64)] = ()
    """Those that the chain runs over, from the base station outward."""
    second: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """Spares that make a second way to the agent, from the base station outward. It shares no relay with the chain."""

    @property
    def relays(self) -> tuple[Placement, ...]:
        """The chain's robots, from the base station outward."""
        return tuple(placement for placement in self.placements if not placement.spare)

    @property
    def second_way(self) -> tuple[Placement, ...]:
        """The robots of the second way, from the base station outward."""
        places = {placement.robot: placement for placement in self.placements}
        return tuple(places[name] for name in self.second if name in places)

    @property
    def serves(self) -> bool:
        """Whether the links join base station and agent: the two members of a chain that are no relays."""
        relays = {placement.robot for placement in self.placements} | {router.name for router in self.routers}
        return len({end for edge in self.edges for end in edge} - relays) == 2


class DeploymentOrder(MessageBody, Plan, frozen=True, kw_only=True, tag="deployment"):
    """The leader's standing order: who goes where and how, and which links make the chain. Repeated while it stands."""

    authority: Authority
    warrant: Warrant
    """Tells each receiver whether, and for how long, to obey the order."""
    decision: Count
    """Number of the decision. Repetitions have the same number and higher authority sequences. The next leader
    continues the count."""
    reason: Text
    """``why`` in words: why this decision replaced the one before."""
    motion: OrderedMotion | None = None
    """How the robots get there; none: hold where you are. Placements alone send nobody anywhere."""
    instructions: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=64)] = ()
    """What operators have ordered and not taken back. The leader plans with it."""
    nodes: Annotated[tuple[Router, ...], msgspec.Meta(max_length=64)] = ()
    """Nodes that robots have left behind, whether or not the chain runs over them: routers from then on."""
    drops: Router | None = None
    """A node that a robot is to leave now, where it stands. Its name begins with the robot's."""
