"""What goes into a recording: the values that roles and shells record, and that a review reads back.

``Track`` is the truth about the recording peer, since each driver knows its own body. Everything else is what the peer
believed or decided at the time. Only the messages in ``Told`` and ``Stepped`` are also sent over the network.

In a building, a position also holds its storey (:mod:`planning.space`). The recorder then fills in ``location`` and
``locations``, which give the storey and the position in the building's frame. On a single floor they stay empty.
"""

from __future__ import annotations

from typing import Literal, TypeAlias

import msgspec

from planning.space import Location
from protocol.messages import (
    AlarmReport,
    ChainReport,
    CoverageReport,
    DeploymentOrder,
    DrivingReport,
    EstimateReport,
    Gap,
    GoalReply,
    MapCorrections,
    MeasuredLink,
    Mode,
    NamedEdge,
    OperatorOrder,
    OrderedMotion,
    OrderReply,
    Point,
    ReliefReport,
    RobotTask,
    RoleName,
    Steps,
    Term,
    TreeMethod,
)


class Track(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="track"):
    """True state of the recording peer's body, once per control period."""

    role: RoleName
    position: Point
    velocity: Point
    """The velocity that the peer has reported. A robot reports its command, which its body follows with a delay."""
    radius_m: float
    mode: Mode
    target: Point | None = None
    path: tuple[Point, ...] = ()
    heading_rad: float | None = None
    """The heading, counter-clockwise from the x axis, if the body has wheels or its driver reports it."""
    driving: DrivingReport | None = None
    """For a robot that steers itself: its activity, its intention, and the guard's limit that restrains it."""
    location: Location | None = None
    """The location of ``position`` in a building."""


class Decision(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="decision"):
    """The leader has decided on another deployment. Repetitions of its order are not recorded."""

    deployment: DeploymentOrder
    planning_s: float
    """Duration of the planning job (modelled in simulation)."""
    topology_changed: bool
    """Whether the links differ from those of the previous decision. An exchange of robots alone does not count."""
    locations: dict[str, Location] = {}
    """Robot → the location of its goal in a building."""


class Ordered(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="ordered"):
    """The leader has ordered a new motion, or a revision of one."""

    epoch: int
    """Epoch of the leader. Numbers of plans start again in every epoch."""
    motion: OrderedMotion


class Advance(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="advance"):
    """Progress of the motion as the leader knows it, in stages of the present plan."""

    epoch: int
    """Epoch of the leader."""
    plan: int
    revision: int
    released: int
    """Number of stages that the robots may begin."""
    finished: dict[str, int]
    """Robot → number of stages that it has finished."""


class TopologyChange(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="topology_change"):
    """The leader's proposal of a new tree is settled: the tree is in force, or the leader has abandoned it."""

    number: tuple[int, int]
    """Number of the tree: epoch of the leader, and count in that epoch."""
    committed: bool
    """Whether the tree is in force now."""
    before: tuple[NamedEdge, ...]
    """Links of the tree that was in force at the time of the proposal."""
    members: tuple[str, ...]
    """Members that the proposed tree joins."""
    edges: tuple[NamedEdge, ...]
    """Links of the proposed tree."""
    new: tuple[NamedEdge, ...]
    """Links of the proposed tree that had to be confirmed by the peers at their ends."""
    released: tuple[NamedEdge, ...]
    """Links of the previous tree that the proposed tree lacks. They stay if the proposal was abandoned."""
    absent: tuple[str, ...]
    """Ends of new links that were absent and therefore not asked."""
    motion: tuple[int, int] | None
    """Plan and revision of the motion that leads to the new links; None if no robot has to move."""
    method: TreeMethod
    rounds: int
    """How often the leader published the proposal."""
    duration_s: float
    """Time from the first publication of the proposal until it was settled."""
    reason: str
    """Why the leader proposed the tree, or why it was given up."""


class TreeAnswer(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="tree_answer"):
    """A peer's answer about the team's tree. Each changed answer is recorded before it is published."""

    proposal: tuple[int, int] | None
    """Number of the proposal that the peer answers."""
    confirmed: tuple[str, ...]
    """The peers at the other ends of this peer's new links, if it sees them now or will see them after the motion."""
    kept: tuple[int, int] | None
    """Number of the tree whose links the peer keeps."""


class Taken(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="taken"):
    """A peer has accepted an order with something new: another term, decision or motion."""

    epoch: int
    leader: str
    sequence: int
    """Sequence of the order's authority."""
    decision: int
    motion: tuple[int, int] | None
    """Plan and revision of the ordered motion; None if the robots are ordered to hold still."""
    lease_s: float
    """Remaining time of the leader's lease when it gave the order."""
    sent_at_s: float
    """Time of the order, in seconds since 1970 by the leader's clock."""


class Obeyed(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="obeyed"):
    """The recording robot, which steers itself, obeys another task or another leader."""

    task: RobotTask | None = None
    """The task. It is None if the robot stands: it has no valid task, has lost its pose, or is held by an operator."""
    leader: str | None = None
    """The elected or acting leader that gave the task; None for a retreat that the robot has decided on by itself."""


class Measured(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="measured"):
    """The recording peer's measurements of its links, whenever it reports them to the team."""

    links: tuple[MeasuredLink, ...]


class Stepped(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="stepped"):
    """The recording person has published their steps. The message may have reached nobody."""

    steps: Steps


class Planned(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="planned"):
    """A planning job has ended, with whatever result."""

    planning_s: float
    """Duration of the job (modelled in simulation)."""
    in_sight_s: float = 0.0
    """Time for which the last relay is certain to see the person, wherever the person goes. The time counts from the
    start of the plan's motion, and assumes that the relay stands still. Without a relay, the base station is used. At
    most a minute."""
    costs: dict[str, dict[str, float]] = {}
    """Robot → name of a cost term → its weighted cost of the chosen goal. Empty if the planner names no costs."""


class Weighed(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="weighed"):
    """The costs of the motion that the recording robot has chosen, at most twice a second."""

    costs: dict[str, float]
    """The name of each term of :mod:`agents.robot.steering.terms` → its cost; empty while the robot has no task."""


class Echoes(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="echoes"):
    """A thinned scan of the recording robot's laser scanner, at most twice a second."""

    points: tuple[Point, ...]
    """The end points of the rays, by the robot's estimated pose; metres, map frame."""


class Lateness(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="lateness"):
    """How late the recording peer's process woke up during about the last second. Only live runs record this."""

    late_s: tuple[float, ...]
    """The delay of each wake-up after its due time."""


class JobFailure(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="job_failure"):
    """A computation of the recording peer has raised an exception. That is a defect, even if the peer recovers."""

    job: str
    """Name of the computation (:class:`agents.core.role.Compute`)."""
    why: str
    """Kind and text of the exception."""
    by_launcher: bool = False
    """Whether the launcher has written this record, because the peer froze, hung or died in a call of a user's code.
    ``job`` then names that code, and ``why`` says what the code has done."""


class Connectivity(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="connectivity"):
    """The links of the team. The base station infers them from the latest reports, or the referee finds them."""

    links: tuple[tuple[Point, Point], ...]
    agent_visible: bool | None
    """This field and the next two are None if the person runs no program, because the values are then unknown."""
    chain_connected: bool | None
    team_connected: bool | None
    lambda2: float
    """Second smallest eigenvalue of the Laplacian of the whole team's visibility graph."""
    tree_links: tuple[tuple[Point, Point], ...] = ()
    """Links of the present deployment, with the same end positions as in ``links``. If ``links`` has such a link in
    neither direction, the link has no line of sight at the moment."""
    persons: dict[str, bool | None] = {}
    """Name of each crew member in the building → whether that person is in contact. For a crew, the fields above are
    about all these persons together."""


class TermChange(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="office"):
    """The recording peer has begun or ended its own term as leader, or has begun to obey another term."""

    incarnation: int
    """Incarnation of the peer's process. A killed process cannot record the end of a term, so its terms end at its last
    record."""
    standing: str
    """The peer's state in the election (:class:`protocol.election.election_states.Standing`)."""
    leads: Term | None
    """The term in which the peer itself leads."""
    obeys: Term | None
    """The term whose orders are in force for the peer; None: the peer holds still."""
    led_until_s: float | None = None
    """The time at which the peer's previous term as leader ended. If the peer hung, this is earlier than the record."""
    obeyed_until_s: float | None = None
    """The time at which the peer ceased to obey the previous term. This time may also be earlier than the record."""


class Directed(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="directed"):
    """The recording voter has begun or ceased to be an acting leader, or has changed how it handles a gap."""

    acts: bool
    """Whether the voter is the acting leader of a partition."""
    gap: Gap | None = None
    """The gap. It is None if the voter knows of no gap, or is neither the elected nor an acting leader."""
    posts: dict[str, Point] = {}
    """Name of each closer in the voter's partition → the post to which the voter has sent that robot."""
    locations: dict[str, Location] = {}
    """Robot → the location of its post in a building."""


class Estimate(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="estimate"):
    """The recording peer's feasible set of the person, twice a second from the first range on."""

    center: Point
    """The middle of the set; with a worn tag, the likeliest position in it."""
    area_m2: float
    age_s: float
    """Age of the newest range in the set."""
    rings: tuple[tuple[Point, ...], ...]
    """Outlines of the set's components and of their holes. The first point is not repeated at the end."""
    made: int
    """Number of ranges that this process has measured."""
    heard: int
    """Number of ranges of all processes that this peer has received, or has stopped waiting for."""
    held: int
    """Number of heard ranges that the peer keeps individually."""
    folded: int
    """Number of heard ranges that the peer has merged into the base set, to which the held ranges are applied."""
    late: int
    """Number of ranges that were dropped because they arrived after later ranges had been merged."""
    refused: int
    """Number of ranges, digests and base sets that were refused because no peer can have sent them."""
    compared_s: float
    """Mission time up to which ``fingerprint`` covers the ranges."""
    fingerprint: int | None
    """A fingerprint of the set; None if it can no longer be computed. Peers with equal fingerprints for the same time
    have equal sets."""
    agent: str = "agent"
    """The person whose set this is."""
    storeys: tuple[str, ...] = ()
    """In a building, the names of the storeys on which the person may be; the first is that of ``center``."""
    location: Location | None = None
    """The location of ``center`` in a building."""


class Hearing(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="hearing"):
    """The neighbours through which the recording peer hears the other peers.

    If peers relay messages, this is recorded at each change.
    """

    last_hops: dict[str, str]
    """Peer → the neighbour that forwards its messages; the peer itself if they arrive directly."""


class ChannelUse(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="channel_use"):
    """The traffic of about the last second: of the recording peer in a live run, and of all peers in a simulation."""

    frames: int = 0
    length_bytes: int = 0
    """Size of the frames, including the headers of zenoh, UDP and IP."""
    airtime_s: float | None = None
    """Time for which the frames occupied the shared channel; None if it is unknown."""
    voice_sent: int = 0
    voice_arrived: int = 0
    """Number of voice packets of simulated persons that reached the base station in time and in order, out of
    ``voice_sent``."""
    is_full: bool = False
    """Whether a live peer pauses between its frames to a neighbour, because the frames queue up in the radio."""


class Told(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="told"):
    """The recording peer has reported the mission's state to operators, or has replied to an operator."""

    body: (
        ChainReport
        | EstimateReport
        | AlarmReport
        | OrderReply
        | GoalReply
        | MapCorrections
        | ReliefReport
        | CoverageReport
    )


class Advised(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="advised"):
    """The advice on the person's device has changed."""

    what: Literal["go", "slow", "wait", "back"]
    text: str
    is_own: bool
    """Whether the device has made the advice itself, because it receives no advice from a leader."""
    source: str = ""
    """The rule that has decided."""
    reason: str = ""
    """The reason that this rule gave when it took effect."""


class Heeded(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="heeded"):
    """The simulated person follows another advice, or sets off, or has arrived."""

    what: Literal["go", "slow", "wait", "back"] | None
    """The advice that the person follows; None if the person rests anyway."""


class Hindered(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="hindered"):
    """Robots have begun or ceased to block the simulated person (:mod:`agents.simulated.person.barred_way`)."""

    waits: bool
    """True from the first wait on, also while the person steps back."""
    position: Point
    """The person's position; metres, map frame."""
    location: Location | None = None
    """The location of ``position`` in a building."""


class Bump(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="bump"):
    """The recording peer's body has hit something while moving, or its driver has reported a bump while moving."""

    position: Point
    """The body's position; metres, map frame."""
    location: Location | None = None
    """The location of ``position`` in a building."""


class Aimed(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="aimed"):
    """The simulated person has another goal. A step aside, or a walk back, changes no goal."""

    goal: Point | None
    """The goal; metres, map frame. None: the person has reached their goal, or given it up."""
    position: Point
    """The person's position; metres, map frame."""
    location: Location | None = None
    """The location of ``position`` in a building."""


class Attended(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="attended"):
    """The simulated person has come into the building, or has left it."""

    inside: bool


class Charge(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="charge"):
    """The battery of the recording robot, once a second. A robot that does not know its charge records none."""

    charge: float
    """The state of charge, from 0 (empty) to 1 (full)."""
    endurance_s: float | None = None
    """How long the robot can drive with this charge; None: unknown."""
    charging: bool = False


class Carried(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="carried"):
    """A user's message, other than voice, has reached the recording peer over the chain."""

    sender: str
    channel: str
    length_bytes: int
    text: str
    """The message's payload, if the channel is of the kind ``text``."""
    links: int
    """Number of links that the message has crossed."""
    took_s: float


class MaydaySent(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="mayday_sent"):
    """The recording peer has accepted a mayday for sending, or the base station has accepted an answer to one."""

    sender: str
    text: str
    agent: str = ""
    """For an answer, the name of the crew member whom it is for. Empty if it is for all persons."""


class OrderReceived(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="order_received"):
    """An operator's order has reached the recording voter for the first time."""

    operator: str
    order: OperatorOrder


class LogLine(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="log"):
    """A sentence for the reviewer."""

    level: Literal["debug", "info", "warning", "error"]
    text: str


class Mishap(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="mishap"):
    """A process or a link has failed, by itself or on purpose (:mod:`launcher.run.live.chaos`), or works again."""

    kind: str
    """Kind of the fault, as in a scenario's timetable of faults. An unplanned failure has the kind ``crash``. A
    failure that makes the launcher end the run has the kind ``abort``."""
    who: tuple[str, ...]
    """The peers whose processes or links the fault affects."""
    text: str
    """What happened, in a few words."""
    over: bool = False
    """Whether the fault ends with this record; otherwise it begins."""
    cut: tuple[tuple[str, str], ...] = ()
    """Pairs of peers between which nothing passes, one way or both, while the fault lasts."""
    role: str = ""
    """The role (``relay`` or ``escort``) by which the fault has selected its robot. It is set only when a fault
    begins."""
    is_planned: bool = False
    """Whether this record begins a fault of the scenario's timetable."""
    lost_share: float = 0.0
    """The share of the messages that the fault drops or corrupts at random."""


class Unrecorded(msgspec.Struct, frozen=True, kw_only=True, tag_field="record", tag="unrecorded"):
    """A disk has refused a process's records from this record's time on. The review adds this record."""

    peer: str
    until_s: float
    """Mission time at which the loss ended, or the process."""


AnyRecord: TypeAlias = (
    Track
    | Decision
    | Ordered
    | Advance
    | Planned
    | Weighed
    | Echoes
    | Lateness
    | JobFailure
    | Connectivity
    | Estimate
    | TermChange
    | Directed
    | LogLine
    | Mishap
    | TopologyChange
    | TreeAnswer
    | Taken
    | Obeyed
    | Measured
    | Stepped
    | Hearing
    | ChannelUse
    | Told
    | Advised
    | Heeded
    | Hindered
    | Bump
    | Aimed
    | Attended
    | Charge
    | Carried
    | MaydaySent
    | OrderReceived
    | Unrecorded
)
