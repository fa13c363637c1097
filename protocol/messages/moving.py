"""Messages about motion: the positions and paths of all members, and the leader's deployment.

See docs/design/motion.md.
"""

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
    Seconds,
    Share,
    Text,
    Vector,
)


class Heartbeat(MessageBody, frozen=True, kw_only=True, tag="heartbeat"):
    """Shows that the sender's event loop is alive.

    It is sent at ``heartbeat_hz``, unless the sender has published ``state`` or ``intent`` meanwhile.
    """

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.EVERYBODY,
        "every peer",
        "at `heartbeat_hz`, unless it has sent `state` or `intent` since the last one was due",
        is_periodic=True,
        stands=True,
    )

    role: RoleName
    """Whether the sender is the base station, a robot, a person or a router."""
    mode: Mode
    """What the sender is doing."""


class FlightCleared(msgspec.Struct, frozen=True, kw_only=True):
    """How a robot lets a person pass, when the robot is on a flight of stairs or in front of one."""

    direction: Literal["down", "up"]
    """The direction in which the robots leave the flight."""
    person: Name
    """The person who wants to pass."""


class DrivingReport(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What a robot's local planner is doing, and what limits the robot's speed."""

    activity: Literal["resting", "driving", "waiting", "blocked", "stuck"]
    """``resting``: the robot wants to stand still. ``driving``: it moves. ``waiting``: a limit keeps it from moving.
    ``blocked``: it has made no progress for some seconds. ``stuck``: its wheels were told to drive, and it has hardly
    moved."""
    limit: Annotated[str, msgspec.Meta(max_length=32)] = ""
    """The limit that allows the lowest speed, if that is below the robot's desired speed: ``lease`` (it has no valid
    order of a leader), ``operator``, ``odometry`` (its poses lack motion that it has commanded), ``walls``, ``scan``,
    ``person``, ``ground`` (its reserved area ends), ``unseen`` (scanner rays have failed to show the floor),
    ``backing`` (it is blind behind, and its own track ends), ``stairs`` (it stays off a flight of stairs on which a
    person may be), ``keep_out`` or ``speed_zone``. Empty if no limit slows the robot."""
    waits_for: Name | None = None
    """The person or teammate for whom the robot slows down or waits; null if there is none."""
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
    """Set if the robot leaves a narrow flight of stairs, or has left it, to let a person pass. Robots that block its
    path then leave the stairs too."""
    stalled: bool = False
    """True if the robot has made no progress for 7 s or more, although it is neither staying to keep a link nor waiting
    for anybody."""
    cornered_by: Name | None = None
    """The person whose way the robot bars, and cannot clear until they step back; null if there is none."""
    source: Text = ""
    """The ``source`` of the task that the robot obeys; empty if it obeys none."""
    reason: Text = ""
    """The ``reason`` of that task."""


class LastReport(msgspec.Struct, frozen=True, kw_only=True):
    """The last ``state`` or ``intent`` of a silent peer, passed on by a voter in case the leader has missed it."""

    peer: Name
    """The silent robot or person."""
    incarnation: Count
    """The ``incarnation`` in the envelope of that message."""
    sequence: Count
    """The ``sequence`` in the envelope of that message."""
    age_s: Seconds
    """Seconds since that message was received."""
    position: Point
    """The peer's position in that message."""
    velocity: Vector
    """The peer's velocity in that message."""
    mode: Mode
    """What the peer was doing."""
    path: tuple[Point, ...] = ()
    """The peer's remaining path."""
    behind: tuple[Point, ...] = ()
    """The path that a robot has travelled, latest position first."""
    obeying: Authority | None = None
    """The latest order that a robot had received."""
    progress: Progress | None = None
    """How far a robot had come in the motion that the leader had planned for all robots."""


class State(MessageBody, frozen=True, kw_only=True, tag="state"):
    """The position and the activity of a robot or the base station."""

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.CLOSE,
        "base station, robots",
        "at `control_hz`, and with every change of progress",
        others_s=0.4,
        is_periodic=True,
        stands=True,
    )

    position: Point
    """The sender's position."""
    velocity: Vector
    """The sender's velocity."""
    mode: Mode
    """What the sender is doing."""
    target: Point | None = None
    """The position that the robot is driving to. If the robot follows a person, this is the predicted position of the
    person or of the robot ahead, and the robot stops short of it."""
    path: tuple[Point, ...] = ()
    """The remaining path from ``position`` to ``target``. By default, it is the shortest path, of at most 40 points,
    and the robot's local planner may deviate from it. ``driving.intention`` has the local planner's trajectory."""
    behind: tuple[Point, ...] | None = None
    """The path that the robot has travelled, latest position first. Without a leader, the robot may retreat along it.
    Included about once a second, and null otherwise."""
    obeying: Authority | None = None
    """The latest order of the leader that the sender has received."""
    progress: Progress | None = None
    """How far the robot has come in the motion that the leader has planned for all robots. Null before the robot has
    accepted such a motion, and unless the scenario sets ``planning.motion`` to ``"stages"``."""
    refusing: Text = ""
    """Why the robot refuses the motion that the leader has planned, and continues the previous one. Empty if it does
    not refuse, and unless the scenario sets ``planning.motion`` to ``"stages"``."""
    heading_rad: float | None = None
    """The robot's heading, counter-clockwise from the x axis; null if the robot reports none."""
    lost: bool = False
    """True if the robot is not localised, and has stopped. ``position`` is its last known position. Treat the robot as
    out of contact since then."""
    hears: tuple[Name, ...] | None = None
    """The peers that the sender has received directly within the last second; null unless peers relay messages."""
    map_revision: MapRevision = (0, 0)
    """The latest revision of the map that the sender has."""
    person_at: Point | None = None
    """The robot's guess of the person's position: an object in its last laser scan whose distance matches the radio
    range to the person. Null if no object matches, if several do, or if the object matches another person too. The
    guess does not narrow the region in ``estimate``."""
    person: Name | msgspec.UnsetType = msgspec.UNSET
    """The person whom ``person_at`` is about. The field is missing if that person has no name, or there is no guess."""
    driving: DrivingReport | None = None
    """What the robot is doing, and what limits its speed. Null for the base station, and if the scenario sets
    ``planning.motion`` to ``"stages"``."""
    ground: GroundReport | None = None
    """The floor area that is reserved for the sender to prevent collisions, and its request for more. Null if the
    scenario sets ``planning.motion`` to ``"stages"``."""
    brakes_m_s2: Extent | None = None
    """The reduced deceleration that the robot assumes, because it has braked worse than its scenario says; else
    null."""
    sightings: Annotated[tuple[Sighting, ...], msgspec.Meta(max_length=64)] = ()
    """What the robot's scanner shows in the areas where unreachable teammates were last allowed to drive. Empty if the
    robot has scanned no such area, or if the team drives only under an elected leader."""
    passed_on: Annotated[tuple[LastReport, ...], msgspec.Meta(max_length=64)] | msgspec.UnsetType = msgspec.UNSET
    """The last reports of silent persons who announce their routes. If the scenario sets ``planning.motion`` to
    ``"stages"``, it also has those of silent robots, for 3 s after a change of leader. The field is missing if there
    are none."""


class Intent(MessageBody, frozen=True, kw_only=True, tag="intent"):
    """The position and the intended route of a person who publishes them to the team."""

    traffic = Traffic(
        Urgency.DRIVING,
        Audience.VOTERS,
        "a person who announces a route",
        "at `control_hz`",
        others_s=1.0,
        is_periodic=True,
        stands=True,
    )

    position: Point
    """The person's position."""
    velocity: Vector
    """The person's velocity."""
    mode: Mode
    """What the person is doing."""
    goal: Point | None = None
    """The position to which the person walks; null if they have no goal."""
    path: tuple[Point, ...] = ()
    """The remaining route from ``position`` to ``goal``."""


class Goal(MessageBody, frozen=True, kw_only=True, tag="goal"):
    """Sends a simulated person to a position. The operator repeats it until the person's peer replies."""

    traffic = Traffic(
        Urgency.LEADING,
        Audience.EVERYBODY,
        "an operator",
        "once, then repeated until the person replies",
        is_operators=True,
    )

    goal: Point
    """The position to which the person is to walk."""
    correlation: Correlation
    """The id of this request, which the reply repeats."""
    agent: Name | None = None
    """The name of the person who is to walk; null stands for the scenario's first person."""


class GoalReply(MessageBody, frozen=True, kw_only=True, tag="goal_reply"):
    """The reply of the person's peer to a ``goal``. A repeated goal gets the same reply."""

    traffic = Traffic(Urgency.LEADING, Audience.EVERYBODY, "a person", "for each goal")

    correlation: Correlation
    """The id of the request that this message answers."""
    accepted: bool
    """Whether the person has accepted the goal."""
    reason: Text = ""
    """Why the goal was refused."""


class Progress(msgspec.Struct, frozen=True, kw_only=True):
    """How far a robot has come in the leader's motion plan, which all robots drive in synchronised stages."""

    epoch: Count
    """The number of the term of the leader whose motion plan the robot has accepted."""
    plan: Count
    """Number of the motion plan that the robot has accepted."""
    revision: Count
    """The revision of the motion plan that the robot has accepted."""
    finished: Count
    """The robot has finished all stages with a number below this one."""
    retreat: Count | None = None
    """Set if the robot has begun to retreat because the team has no leader. The robot is not past the beginning of this
    stage, and will not drive forward in this plan again. Otherwise null."""
    stays_at: Point | None = None
    """Always null. The field exists so that recordings of older versions can be read."""


class MemberWay(msgspec.Struct, frozen=True, kw_only=True):
    """The path of one team member. It is divided into stages, which the robots drive in step with each other."""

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
    """Whether the member drives its path in step with the other robots. If not, it may be anywhere on its path at any
    time. By default, no robot is scheduled, and a robot may also leave its path."""


class OrderedMotion(msgspec.Struct, frozen=True, kw_only=True):
    """The paths that the leader has planned for all team members.

    By default, each robot plans its own motion, and these paths only show what the leader expects. ``plan`` and
    ``revision`` are then 0, ``released`` is -1, and ``connection`` is ``none``.

    If the scenario sets ``planning.motion`` to ``"stages"``, the robots drive these paths in synchronised steps, the
    stages, which count from 0. A robot begins stage n + 2 only after all scheduled robots have finished stage n, unless
    it can go ahead without risking a collision or the network's connection. The leader may revise only the stages that
    it has not yet allowed the robots to begin, and stops all robots before it starts a new plan.
    """

    plan: Count
    """The number of the motion plan in the leader's term. It increases when the leader stops all robots to plan
    anew."""
    revision: Count
    """Increases within a motion plan with every change of its stages."""
    first_stage: Count
    """Number of the first stage in this message. All members have finished the stages before."""
    released: Annotated[int, msgspec.Meta(ge=-1, le=2**53 - 1)]
    """Number of the last stage that robots may begin; ``first_stage`` - 1 if no stage of this message is released. It
    never decreases. It is always -1 unless the scenario sets ``planning.motion`` to ``"stages"``."""
    ways: Annotated[tuple[MemberWay, ...], msgspec.Meta(min_length=1, max_length=64)]
    """The path of each member. All paths have the same number of stages."""
    connection: Connection
    """The connectivity that the leader certifies for these stages."""
    joined: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The members that stay connected if ``connection`` is ``joined``."""
    takes_back: bool = False
    """Always false. The field exists so that recordings of older versions can be read."""
    map_revision: MapRevision = (0, 0)
    """The revision of the map on which the paths are planned."""


class Placement(msgspec.Struct, frozen=True, kw_only=True):
    """The planned position of one robot. By default, the robot drives by ``deployment.tasks``, which may be newer."""

    robot: Name
    """The robot's name."""
    position: Point
    """The robot's planned position."""
    cell: Count | None = None
    """The index of the convex cell of the map in which the relay stands. Null for a robot that is no relay, and if the
    planner uses points instead of cells."""
    spare: bool = False
    """True if the chain does not need this robot at present."""


class RobotTask(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The leader's task for one robot: to drive to a goal, or to follow a person."""

    robot: Name
    """The robot's name."""
    goal: Point
    """The robot's goal. A robot that follows a person drives there only while it does not know where the person is."""
    escorts: Name | None = None
    """The person whom the robot is to stay with; null: it drives to its goal."""
    behind: Count = 0
    """For a robot that follows a person: how many other robots drive between it and the person."""
    insists: bool = False
    """True if the robot is to reach its goal even if links break, as after an operator's ``go``."""
    ignores_links: bool = False
    """True if the robot ignores links when it steers: the leader has checked them, or they have failed already."""
    mode: Text = ""
    """What the robot is doing for the team, such as ``escorting``, ``held`` or ``at_a_post``. A new leader goes on
    from it. Later versions may name other modes."""
    source: Text = ""
    """Who has decided: ``operator``, ``battery``, ``ladder``, ``mender``, ``search``, ``posts``, ``policy``,
    ``escort``, ``door``, ``return``, ``leash`` or ``zone``. Later versions may name others."""
    reason: Text = ""
    """Why, in a few words that follow the robot's name, such as "keeps its own link"."""

    @property
    def is_first_escort(self) -> bool:
        """Whether the robot follows a person with no other robot in between."""
        return self.escorts is not None and not self.behind


class Router(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A fixed relay that is not a robot."""

    name: Name
    """The router's name."""
    position: Point
    """The router's position."""
    error_m: Extent = 0.0
    """For a router that a person has put down, ``position`` is only an estimate, and this is the
    distance within which that estimate is probably right. Otherwise it is 0."""


class ChainReason(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """Why the leader has chosen a chain of relays.

    The last relay, or the base station if there is no relay, should have a line of sight to the person. Usually it
    should also see the positions that the person may reach within the next few metres.
    """

    agent: Point | None = None
    """The person's announced or estimated position; null before the first range measurement."""
    estimate_m2: float | None = None
    """The area of the region in which the person may be; null for a person who announces a route."""
    ahead_m: Extent = 0.0
    """How far ahead of the person the chain was planned: along the announced route, along the path to ``way_end``, or
    in every direction."""
    way_end: Point | None = None
    """End of the predicted path that the chain was planned for; null: it was not planned for a single path."""
    whole: bool = True
    """Whether the last relay sees all positions that the person may reach within ``ahead_m``. If not, it sees the end
    of the announced route, or a part of the region in which the person may be."""
    seen: Share = 1.0
    """The fraction of the person's possible positions that the last relay sees."""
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
    """The link that the winning bid of an auction has added to the team's links; null if it changed none."""
    removed: tuple[Name, Name] | None = None
    """The link that the winning bid of an auction has removed from the team's links; null if it changed none."""
    exchanged: tuple[Name, ...] = ()
    """Robots that swapped goals to avoid overtaking each other."""


class Branch(msgspec.Struct, frozen=True, kw_only=True):
    """What the leader plans for one of several persons."""

    agent: Name
    """The person's name."""
    state: Literal["kept", "at_risk", "given_up", "sought"]
    """``kept``: robots follow the person. ``at_risk``: robots follow the person, but will be too few if everybody walks
    on as expected. ``given_up``: the robots are too few, and serve persons of higher priority. ``sought``: robots
    search for the person."""
    robots: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The robots that serve this person, as relays or in reserve. A robot between the base station and a fork of the
    tree serves several persons."""
    relays_needed: Count = 0
    """Minimum number of relays for this person alone; also 0 if no chain can reach the person."""


class Plan(msgspec.Struct, frozen=True, kw_only=True):
    """The goal positions of the robots, and the links that form the chain.

    A planner computes it, the leader orders it, and the next leader takes it over.
    """

    placements: tuple[Placement, ...]
    """The planned positions of the relays, from the base station outward, and then of the other robots. By default, the
    list changes only when the robots have confirmed the new links. A robot that follows a person stays with the person
    instead."""
    edges: tuple[tuple[Name, Name], ...]
    """Links of the chain, from the base station via relays and routers to the person. The last link is missing if there
    are too few robots. With several persons the links form a tree, and each link comes after the one that leads to its
    first end."""
    cost: float
    """The sum of the planner's weights of the chain's links (thesis eq. 25–26); 0 without a chain."""
    total_cost_m: float | None = None
    """The cost that the leader minimised, in metres: the relays' driving plus the cost of the links; null without a
    chain."""
    lower_bound_m: float | None = None
    """A lower bound on the cost of any chain that covers the person's possible positions as well as this one does. It
    equals ``total_cost_m`` if this chain is proven optimal."""
    relays_needed: Count
    """Minimum number of relays that connects the base station to the person; also 0 if no chain can reach the
    person. A plan of posts counts only the relays that it has. So 0 does not mean that the person is within reach."""
    why: ChainReason | None = None
    """Why the leader chose this chain; null if it gave no reason."""
    routers: Annotated[tuple[Router, ...], msgspec.Meta(max_length=64)] = ()
    """The routers in the chain, from the base station outward."""
    second: Annotated[tuple[Name, ...], msgspec.Meta(max_length=64)] = ()
    """The robots that form a backup chain to the person, from the base station outward. The two chains share no
    relay."""
    branches: Annotated[tuple[Branch, ...], msgspec.Meta(max_length=8)] = ()
    """If the team follows several persons, one entry for each who is in the building, the highest priority first;
    otherwise empty. While nobody is inside, the list has the person whom the team waits for."""

    @property
    def relays(self) -> tuple[Placement, ...]:
        """The chain's robots, from the base station outward."""
        return tuple(placement for placement in self.placements if not placement.spare)

    @property
    def second_way(self) -> tuple[Placement, ...]:
        """The robots of the backup chain, from the base station outward."""
        places = {placement.robot: placement for placement in self.placements}
        return tuple(places[name] for name in self.second if name in places)

    @property
    def serves(self) -> bool:
        """Whether the links join the base station to every person."""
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

        chain = [child for _, child in edges]
        places = {one.robot: one for one in self.placements}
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
        Urgency.LEADING,
        Audience.VOTERS,
        "the leader",
        "with every decision; repeated while it is in force",
        others_s=1.0,
        stands=True,
    )

    authority: Authority
    """The leader that has sent this message, its term, and the message's number in that term."""
    warrant: Warrant
    """Tells each receiver whether, and for how long, to obey the order."""
    decision: Count
    """Number of the decision. Repetitions have the same number, and a higher ``authority.sequence``. The next leader
    continues the count."""
    reason: Text
    """Why this decision of the leader has replaced the previous one, in words."""
    motion: OrderedMotion | None = None
    """The paths to the robots' goals; null if all robots are to stand still. By default, robots plan their own paths
    from ``tasks``, and this field shows only what the leader expects of them."""
    instructions: Annotated[tuple[Instruction, ...], msgspec.Meta(max_length=64)] = ()
    """The operator's orders that are in force. The leader's plan respects them."""
    nodes: Annotated[tuple[Router, ...], msgspec.Meta(max_length=64)] = ()
    """All routers that robots or persons have put down at a known position, whether or not the chain uses them."""
    drops: Router | None = None
    """A router that the robot which carries it is to drop now. The robot answers with ``router_down``."""
    tasks: Annotated[tuple[RobotTask, ...], msgspec.Meta(max_length=64)] = ()
    """The goal of each robot, which applies at once. An earlier robot in the list has the right of way, and a robot
    without a task stands still. Empty if the scenario sets ``planning.motion`` to ``"stages"``."""
    gap: Gap | None = None
    """The break in the chain that the robots are sent to repair; null if there is none. During the repair,
    ``placements`` and ``edges`` do not change."""
