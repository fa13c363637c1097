"""Messages about motion: the positions and paths of all members, and the leader's deployment (docs/motion.md)."""

from __future__ import annotations

from typing import Annotated, Literal, Self

import msgspec
from msgspec import structs

from protocol.messages.gaps import Gap, Sighting
from protocol.messages.ground import GroundReport
from protocol.messages.leading import Authority, Instruction, Warrant
from protocol.messages.traffic import Audience, Traffic, Urgency
from protocol.messages.wire_types import (
    Connection,
    Correlation,
    Count,
    Extent,
    MapRevision,
    MessageBody,
    Mode,
    Name,
    Point,
    RoleName,
    Share,
    Text,
    Vector,
)


class Heartbeat(MessageBody, frozen=True, kw_only=True, tag="heartbeat"):
    """Shows that the sender's event loop is alive.

    It is sent at ``heartbeat_hz``, unless the sender has published ``state`` or ``intent`` meanwhile.
    """

    traffic = Traffic(
        Urgency.DRIVING, Audience.EVERYBODY, "every peer",
        "at `heartbeat_hz`, unless it has sent `state` or `intent` since the last one was due", is_periodic=True,
        stands=True,
    )  # fmt: skip

    role: RoleName
    mode: Mode


class FlightCleared(msgspec.Struct, frozen=True, kw_only=True):
    """How a robot lets a person pass, when the robot is on a flight of stairs or in front of one."""

    direction: Literal["down", "up"]
    """The direction in which the robots leave the flight."""
    person: Name
    """The person who wants to pass."""


class DrivingReport(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What a robot that steers itself is doing, and why it is not faster."""

    activity: Literal["resting", "driving", "waiting", "blocked", "stuck"]
    """``resting``: the robot wants to stand still. ``driving``: it moves. ``waiting``: a limit keeps it from moving.
    ``blocked``: it has made no progress for some seconds. ``stuck``: its wheels were told to drive, and it has hardly
    moved."""
    limit: Annotated[str, msgspec.Meta(max_length=32)] = ""
    """The limit that allows the lowest speed, if that is below the robot's desired speed: ``lease``, ``operator``,
    ``walls``, ``scan``, ``person``, ``ground`` (its reserved area ends), ``unseen`` (scanner rays have failed to show
    the floor), or ``stairs`` (it stays off a flight of stairs on which a person may be). Empty if no limit slows the
    robot."""
    waits_for: Name | None = None
    """The person or teammate who causes ``limit``; null if there is none."""
    passer_by: bool = False
    """True if ``limit`` is ``scan``, and the robot gives way to somebody who moves in its scans."""
    in_door: bool = False
    """True if the robot is held up, and its map shows a door where the robot or the teammate in ``waits_for`` is."""
    escorts: Name | None = None
    """The person whom the robot's task tells it to stay with; null if it drives to a goal, or has to stand still."""
    intention: Annotated[tuple[Point, ...], msgspec.Meta(max_length=16)] = ()
    """Where the robot wants to be after 0.3 s, 0.6 s and so on; empty if it wants to stay. The robot is not bound to
    these positions."""
    clears: FlightCleared | None = None
    """Null unless the robot leaves a narrow flight of stairs to let a person pass, or has left it. Robots in its way
    then leave too."""
    stalled: bool = False
    """True if the robot has made no progress for 7 s or more, although it is neither staying to keep a link nor waiting
    for anybody."""


class State(MessageBody, frozen=True, kw_only=True, tag="state"):
    """State of a robot or the base station. It is sent at ``control_hz``, and when the field ``progress`` changes."""

    traffic = Traffic(
        Urgency.DRIVING, Audience.CLOSE, "base station, robots", "at `control_hz`, and with every change of progress",
        others_s=0.4, is_periodic=True, stands=True,
    )  # fmt: skip

    position: Point
    velocity: Vector
    mode: Mode
    target: Point | None = None
    """The position that the robot is driving to. For an escort, it is the person's predicted position or that of the
    escort ahead, and the robot stops short of it."""
    path: tuple[Point, ...] = ()
    """The remaining path from ``position`` to ``target``. For a robot that steers itself, it is the shortest path, of
    at most 40 points, and the robot may leave it: ``driving.intention`` says where the robot really wants to drive."""
    behind: tuple[Point, ...] | None = None
    """The path that the robot has travelled, latest position first. Without a leader, the robot may retreat along it.
    Included about once a second, and null otherwise."""
    obeying: Authority | None = None
    """The latest order of the leader that the sender has received."""
    progress: Progress | None = None
    """The robot's progress in the stages of the team's joint motion that it has accepted; null if it has accepted none.
    A robot that steers itself has no stages, so this is always null: ``obeying`` and ``driving`` say what it does."""
    refusing: Text = ""
    """Why the robot refuses the motion in the current order. It then continues its previous motion, as far as that was
    released. Empty if the robot accepts the motion, or has not checked it yet. Always empty for a robot that steers
    itself: ``driving.limit`` says why such a robot has stopped."""
    heading_rad: float | None = None
    """Counter-clockwise from the x axis; null if the robot reports no heading."""
    lost: bool = False
    """True if the robot is not localised, and has stopped. ``position`` is its last known position. Treat the robot as
    out of contact since then."""
    hears: tuple[Name, ...] | None = None
    """The peers that the sender has received directly within the last second; null unless peers relay messages."""
    map_revision: MapRevision = (0, 0)
    """The latest revision of the map that the sender has."""
    person_at: Point | None = None
    """Where the robot's last scan shows a body at the range that it has measured to the person. It is a guess, and
    does not narrow the feasible set. Null if there is no such body, or several."""
    driving: DrivingReport | None = None
    """What the robot is doing, and what limits its speed. Null for the base station, and for a robot that drives in
    stages."""
    ground: GroundReport | None = None
    """The sender's reserved area, and its request for more. Null in a team that drives in stages."""
    brakes_m_s2: Extent | None = None
    """The reduced deceleration that the robot assumes, because it has braked worse than its scenario says; else
    null."""
    sightings: Annotated[tuple[Sighting, ...], msgspec.Meta(max_length=64)] = ()
    """What the robot's scanner shows in the last reserved areas of unreachable teammates. Empty if the robot has
    scanned no such area, or if the team drives only under an elected leader."""


class Intent(MessageBody, frozen=True, kw_only=True, tag="intent"):
    """State and route of a person who announces them. It is sent at ``control_hz``."""

    traffic = Traffic(
        Urgency.DRIVING, Audience.VOTERS, "a person who announces a route", "at `control_hz`", others_s=1.0,
        is_periodic=True, stands=True,
    )  # fmt: skip

    position: Point
    velocity: Vector
    mode: Mode
    goal: Point | None = None
    path: tuple[Point, ...] = ()
    """The remaining route from ``position`` to ``goal``."""


class Goal(MessageBody, frozen=True, kw_only=True, tag="goal"):
    """Sends a simulated person to a position. The operator repeats it until the person's peer replies."""

    traffic = Traffic(
        Urgency.LEADING, Audience.EVERYBODY, "an operator", "once, then repeated until the person replies",
        is_operators=True,
    )  # fmt: skip

    goal: Point
    correlation: Correlation
    agent: Name | None = None
    """The person of a crew who is to go; null: the mission's first person."""


class GoalReply(MessageBody, frozen=True, kw_only=True, tag="goal_reply"):
    """The reply of the person's peer to a ``goal``. A repeated goal gets the same reply."""

    traffic = Traffic(Urgency.LEADING, Audience.EVERYBODY, "a person", "for each goal")

    correlation: Correlation
    accepted: bool
    reason: Text = ""
    """Why the goal was refused."""


class Progress(msgspec.Struct, frozen=True, kw_only=True):
    """A robot's progress in the team's motion."""

    epoch: Count
    """Epoch of the order that the robot has accepted."""
    plan: Count
    """Number of the motion plan that the robot has accepted."""
    revision: Count
    """Revision that the robot has accepted. It knows the stages of this revision only."""
    finished: Count
    """The robot has finished all stages with a number below this one."""
    retreat: Count | None = None
    """Set if the robot has begun to retreat because the team has no leader. The robot is not past the beginning of this
    stage, and will not drive forward in this plan again. Otherwise null."""
    stays_at: Point | None = None
    """Always null. In stored runs: the position at which a robot that was held up handed back its released stages."""


class MemberWay(msgspec.Struct, frozen=True, kw_only=True):
    """The path of one member of a motion, divided into stages."""

    member: Name
    """A robot, the base station or the person."""
    radius_m: Extent
    """Radius of the member's disc; 0 for a member that is no obstacle to others."""
    speed_m_s: Extent
    """The member's maximum speed."""
    waypoints: Annotated[tuple[Point, ...], msgspec.Meta(min_length=1, max_length=1000)]
    """The waypoints, joined by straight lines. A member that does not move has a single waypoint."""
    stages: Annotated[tuple[Count, ...], msgspec.Meta(min_length=2, max_length=1001)]
    """For each stage, the index of the waypoint where it begins, followed by the index where the last stage ends. The
    indices run from 0 to the last waypoint, and never decrease. In a stage that begins and ends at the same waypoint,
    the member waits."""
    scheduled: bool = True
    """Whether the member and the other scheduled members wait for each other. An unscheduled member may be anywhere on
    its path at any time. A robot that steers itself is never scheduled, and may also leave its path."""


class OrderedMotion(msgspec.Struct, frozen=True, kw_only=True):
    """The paths of all members, divided into stages.

    In a team whose robots steer themselves, this only shows the paths that the leader expects. Each path is one
    unscheduled stage, ``plan`` and ``revision`` are 0, ``released`` is -1, and ``connection`` is ``none``. The paths
    change from order to order, no robot reads them, and they certify nothing. The following rules apply to motion in
    stages.

    A robot begins stage n + 2 only after all scheduled members have finished stage n. It may begin earlier if it stays
    clear of the members that lag behind, and the network stays connected meanwhile.

    Stages are numbered from 0 in each plan. A message contains the stages from ``first_stage`` on. A new plan follows
    an order to hold. Within a plan, a revision changes only stages that have not been released.
    """

    plan: Count
    """Number of the motion plan in this epoch. It increases each time that motion starts anew after a hold."""
    revision: Count
    """Increases within a motion plan with every change of its stages."""
    first_stage: Count
    """Number of the first stage in this message. All members have finished the stages before."""
    released: Annotated[int, msgspec.Meta(ge=-1, le=2**53 - 1)]
    """Number of the last stage that robots may begin; ``first_stage`` - 1 if no stage of this message is released. It
    never decreases. Always -1 for robots that steer themselves, which drive without any release."""
    ways: Annotated[tuple[MemberWay, ...], msgspec.Meta(min_length=1, max_length=64)]
    """The path of each member. All paths have the same number of stages."""
    connection: Connection
    """The connectivity that the leader certifies for these stages."""
    joined: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The members that stay connected if ``connection`` is ``joined``."""
    takes_back: bool = False
    """Always false. In stored runs: whether a robot that was held up could hand back its released stages."""
    map_revision: MapRevision = (0, 0)
    """The revision of the map on which the paths are planned."""


class Placement(msgspec.Struct, frozen=True, kw_only=True):
    """The goal position of one robot. A robot that steers itself follows its entry in ``tasks``, which may be newer."""

    robot: Name
    position: Point
    cell: Count | None = None
    """Index of the cell in the map's decomposition; null for a spare, and if the planner uses points instead of
    cells."""
    spare: bool = False
    """True if the chain does not need this robot at present."""


class RobotTask(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What a robot that steers itself is to do."""

    robot: Name
    goal: Point
    """Where the robot is to go. An escort goes there only while it does not know where its person is."""
    escorts: Name | None = None
    """The person whom the robot is to stay with; null: it drives to its goal."""
    behind: Count = 0
    """The number of escorts between this one and the person."""
    insists: bool = False
    """True if the robot is to reach its goal even if links break, as after an operator's ``go``."""
    ignores_links: bool = False
    """True if the leader has checked the links along the path, so that the robot ignores them when it steers."""


class Router(msgspec.Struct, frozen=True, kw_only=True):
    """A fixed relay that is not a robot, and publishes no messages of its own."""

    name: Name
    position: Point


class ChainReason(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What a chain was planned for, how much of that its end sees, and how the chain was found.

    The end of the chain is the last relay, or the base station if there is no relay. The end should see the person's
    current position, and usually also the positions that the person may reach within the next few metres.
    """

    agent: Point | None = None
    """The person's position, or the centre of the feasible set; null before the first range."""
    estimate_m2: float | None = None
    """Area of the feasible set; null for a person who announces a route."""
    ahead_m: Extent = 0.0
    """How far ahead of the person the chain was planned: along the announced route, along the path to ``way_end``, or
    in every direction."""
    way_end: Point | None = None
    """End of the predicted path that the chain was planned for; null: it was not planned for a single path."""
    whole: bool = True
    """Whether the end of the chain sees all positions of the person up to ``ahead_m``. If not, it sees the end of the
    announced route, or a part of the feasible set."""
    seen: Share = 1.0
    """The fraction of the relevant positions that the end of the chain sees."""
    off_map: bool = False
    """True if the person was outside the map, where no chain leads."""
    meets: bool = False
    """True if the chain leads to a meeting point that an operator has ordered, and ends there."""
    searches: bool = False
    """True if robots search for a person who is out of sight. All robots search if the leader's plan has no links;
    otherwise the relays stay."""
    bidder: Name | None = None
    """The peer that offered the chain in an auction; null: the leader found it."""
    added: tuple[Name, Name] | None = None
    """The link that the bidder added to the tree; null if it kept the tree."""
    removed: tuple[Name, Name] | None = None
    """The link that the bidder removed from the tree; null if it kept the tree."""
    exchanged: tuple[Name, ...] = ()
    """Robots that swapped goals to avoid overtaking each other."""


class Branch(msgspec.Struct, frozen=True, kw_only=True):
    """What the leader's plan does for one person of a crew."""

    agent: Name
    state: Literal["kept", "at_risk", "given_up", "sought"]
    """``kept``: robots follow the person. ``at_risk``: robots follow the person, but will be too few if everybody walks
    on as expected. ``given_up``: the robots are too few, and serve persons of higher priority. ``sought``: robots
    search for the person."""
    robots: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The robots that serve this person, as relays or as spares. A robot between the base station and a fork of the
    tree serves several persons."""
    relays_needed: Count = 0
    """Minimum number of relays for this person alone; also 0 if no chain can reach the person."""


class Plan(msgspec.Struct, frozen=True, kw_only=True):
    """The goal positions of the robots, and the links that form the chain.

    A planner computes it, the leader orders it, and the next leader takes it over.
    """

    placements: tuple[Placement, ...]
    """Relays from the base station outward, then spares. For robots that steer themselves, this is the last plan whose
    links are confirmed. An escort among them stays with its person, and not at this position."""
    edges: tuple[tuple[Name, Name], ...]
    """Links of the chain, from the base station via relays and routers to the person. The last link is missing if there
    are too few robots. For a crew they form a tree, and each link comes after the one that leads to its first end."""
    cost: float
    """The sum of the planner's weights of the chain's links (thesis eq. 25–26); 0 without a chain."""
    total_cost_m: float | None = None
    """The cost that the leader minimised, in metres: the relays' driving plus the cost of the links; null without a
    chain."""
    lower_bound_m: float | None = None
    """Lower bound on the cost of every chain whose end sees as many of the person's positions as ``why`` states. It
    equals ``total_cost_m`` if this chain is proven optimal."""
    relays_needed: Count
    """Minimum number of relays that connects the base station to the person; also 0 if no chain can reach the
    person."""
    why: ChainReason | None = None
    """Why the leader chose this chain; null if it gave no reason."""
    routers: Annotated[tuple[Router, ...], msgspec.Meta(max_length=64)] = ()
    """The routers in the chain, from the base station outward."""
    second: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """Spares that form a backup chain to the person, from the base station outward. The two chains share no relay."""
    branches: Annotated[tuple[Branch, ...], msgspec.Meta(max_length=8)] = ()
    """One entry for each person of a crew who is in the building, the highest priority first; empty without a crew.
    While nobody is inside, it has the person whom the team waits for."""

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
        """Whether the links join the base station and every person: the members of a tree that are no relays."""
        relays = {placement.robot for placement in self.placements} | {router.name for router in self.routers}
        return len({end for edge in self.edges for end in edge} - relays) == 1 + max(len(self.branches), 1)

    def branch(self, agent: str) -> Branch | None:
        """What the plan does for a person; None if the person is not in the building, or there is no crew."""
        return next((branch for branch in self.branches if branch.agent == agent), None)

    def for_person(self, agent: str) -> Self:
        """The plan as one person of a crew sees it: one chain, and the other robots of that branch as its spares.

        If the tree does not reach the person, the chain ends at the outermost relay of the branch. A plan without
        branches stays as it is.
        """
        if not self.branches:
            return self
        branch = self.branch(agent) or Branch(agent=agent, state="given_up")
        parents = {child: parent for parent, child in self.edges}
        end = agent if agent in parents else next((one for one in reversed(parents) if one in branch.robots), "")
        edges: list[tuple[str, str]] = []
        while end in parents:  # each link is taken once, whatever a peer has sent
            edges.insert(0, (parents[end], end))
            end = parents.pop(end)
        chain, places = [child for _, child in edges], {one.robot: one for one in self.placements}
        relays = [structs.replace(places[name], spare=False) for name in chain if name in places]
        spares = (structs.replace(places[name], spare=True) for name in branch.robots if name in places.keys() - chain)
        return structs.replace(
            self,
            placements=(*relays, *spares),
            edges=tuple(edges),
            relays_needed=branch.relays_needed,
            why=structs.replace(self.why or ChainReason(), searches=branch.state == "sought"),
            routers=tuple(router for router in self.routers if router.name in chain),
            branches=(branch,),
        )


class DeploymentOrder(MessageBody, Plan, frozen=True, kw_only=True, tag="deployment"):
    """The leader's current order: each robot's goal and path, and the links of the chain.

    The leader repeats it while it is in force.
    """

    traffic = Traffic(
        Urgency.LEADING, Audience.VOTERS, "the leader", "with every decision; repeated while it is in force",
        others_s=1.0, stands=True,
    )  # fmt: skip

    authority: Authority
    warrant: Warrant
    """Tells each receiver whether, and for how long, to obey the order."""
    decision: Count
    """Number of the decision. Repetitions have the same number, and a higher ``authority.sequence``. The next leader
    continues the count."""
    reason: Text
    """``why`` in words: why this decision replaced the previous one."""
    motion: OrderedMotion | None = None
    """The paths to the goals; null: all robots stand still. Robots that steer themselves follow ``tasks``, and this
    field shows only what the leader expects of them. No robot moves because of ``placements`` alone."""
    instructions: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=64)] = ()
    """The operator's orders that are in force. The leader's plan respects them."""
    nodes: Annotated[tuple[Router, ...], msgspec.Meta(max_length=64)] = ()
    """All routers that robots have dropped, whether or not the chain uses them."""
    drops: Router | None = None
    """A router that a robot is to drop now, at its current position. The router's name begins with the robot's name."""
    tasks: Annotated[tuple[RobotTask, ...], msgspec.Meta(max_length=64)] = ()
    """The tasks of robots that steer themselves. An earlier robot in the list has the right of way. The tasks apply at
    once, while ``placements`` and ``edges`` change only when the new links are confirmed. A robot without a task stands
    still. Empty if the team drives in stages."""
    gap: Gap | None = None
    """The gap that the tasks are to close; null if there is none. Meanwhile ``placements`` and ``edges`` do not
    change."""
