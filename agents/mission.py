"""A mission: the checked, complete form of a scenario, as it is stored.

The launcher writes the mission to ``runs/<name>/mission.json`` before it starts any process. Each process reads that
file and finds its own name in the roster. The simulation builds the same roles from the same struct. The components of
a peer never see the mission. They get the small values of a briefing instead (:func:`brief`).
"""

from __future__ import annotations

import math
import os
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Annotated, Any, Final, Literal, TypeAlias

import msgspec

from agents.core.briefing import (
    CHARGE_S,
    POSE_AGE_S,
    Briefing,
    Person,
    PlanningChoices,
    Ranging,
    Rates,
    RobotTraits,
    RouterTraits,
    Team,
    matched_error_m,
)
from agents.core.manners import Manners
from agents.core.naming import Naming
from agents.core.plug_ins import DriverChoice, EstimatorChoice, PolicyChoice, SensorChoice
from agents.core.radio import Radio
from agents.core.scanner_limits import ScannerLimits
from agents.core.wheel_limits import BUILT_IN_LIMITS, WheelLimits
from planning.footprint import Footprint
from planning.radio.radio_model import RadioModel
from planning.world.door_radii import DoorRadii
from planning.world.zone import Zone
from protocol.carrying.channels import ChannelKind
from protocol.election.roster import Roster
from protocol.messages import Name, Point, RoleName, TreeMethod


class RosterEntry(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """One peer of the team."""

    name: Name
    role: RoleName
    start: Point
    endpoint: str = ""
    """zenoh endpoint that the peer listens on, e.g. ``tcp/127.0.0.1:17447``; empty in simulation."""


class Scripted(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="script"):
    """The person visits these goals in order, then stays."""

    goals: tuple[Point, ...]
    pause_s: float = 2.0
    """Time for which the person rests at each goal."""
    start_after_s: float = 3.0
    """Mission time at which the person sets off to the first goal."""


class Wandering(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="wander"):
    """The person explores: goals in line of sight or just around a visible corner (thesis §4.4.2)."""

    around_corner_share: float = 0.5
    """Share of goals that lie just around a visible corner; the others are in line of sight."""
    pause_s: float = 1.0
    start_after_s: float = 3.0


class Touring(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="tour"):
    """The person visits far rooms at random, by shortest paths (:mod:`agents.simulated.person.tour`)."""

    pause_s: float = 2.0
    start_after_s: float = 3.0


class Evading(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="evade"):
    """The person goes where nobody of the team sees them (:mod:`agents.simulated.person.evasion`)."""

    pause_s: float = 0.0
    start_after_s: float = 3.0


class Accompanying(
    msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="accompany"
):
    """The person stays with another person of the crew (:mod:`agents.simulated.person.company`)."""

    person: str
    pause_s: float = 0.0
    start_after_s: float = 3.0


class OnDemand(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="goals"):
    """The person waits for goals from operators. With other behaviours, such a goal only interrupts the walk."""


class Replay(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="replay"):
    """The person walks a recorded track, and takes no goals."""

    track: tuple[tuple[float, float, float], ...]
    """Rows of mission time, x and y, with constant velocity in between. The track crosses no wall, and keeps the
    person's speed limit."""


Behaviour: TypeAlias = Scripted | Wandering | Touring | Evading | Accompanying | OnDemand | Replay


class Remark(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A text that the simulated person sends to the base station.

    Example: ``says = [{ at_s = 20, text = "The door is locked." }]``.
    """

    at_s: Annotated[float, msgspec.Meta(ge=0, le=86400)]
    """The mission time at which the text is sent."""
    text: Annotated[str, msgspec.Meta(min_length=1, max_length=500)]
    """The text, of up to 500 characters. The text "I am leaving" sends the person back to their start, and "I am
    staying" cancels that."""
    mayday: bool = False
    """Whether the text is a call for help."""


class PersonTraits(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """One person of a crew. Fields without a docstring have the same meaning as in :class:`Mission`."""

    behaviour: Behaviour
    radius_m: float
    speed_m_s: float
    announces: bool = True
    simulated: bool = True
    device: bool = False
    heeds: bool = False
    barometer: bool = False
    """Whether the person and the base station have barometers, which tell the storey."""
    steps: bool = False
    """Whether the person's device counts their steps."""
    manners: Manners = Manners()
    says: tuple[Remark, ...] = ()
    talks: bool = False
    tag_height_m: float | None = None
    priority: int = 0
    """If there are too few robots, the team keeps contact with the persons who have the higher priorities. Among equal
    priorities, the order of the crew decides."""
    enters_s: float = 0.0
    leaves_s: float | None = None
    """Mission times at which the person comes in (``enters_s``), and starts to leave (``leaves_s``). See
    :mod:`agents.belief.tracking.attendance`."""
    is_robot: bool = False
    """Whether the agent is a robot that reports its own pose. Such an agent always ``announces``. A real robot agent
    has a ``device``, and its driver is in :attr:`Mission.drivers`."""
    pose_error_m: float = 0.0
    """Greatest error of the position that a robot agent reports."""
    tells_route: bool = True
    """Whether a simulated agent announces its goal and its path together with its position."""


class GeographicAnchor(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[anchor]`` places the map on the globe, for TAK (docs/reference/contact.md#tak).

    For a map file in degrees, ``sightline map`` prints where (0, 0) lies.
    """

    latitude_deg: Annotated[float, msgspec.Meta(ge=-89, le=89)]
    """The latitude of ``position``, in WGS 84."""
    longitude_deg: Annotated[float, msgspec.Meta(ge=-180, le=180)]
    """The longitude of ``position``."""
    position: Point = (0.0, 0.0)
    """A position on the map."""
    bearing_deg: Annotated[float, msgspec.Meta(ge=-360, le=360)] = 0.0
    """The direction of the map's y axis, clockwise from true north. The default follows from the scenario's
    ``north_deg``, if that key is given."""
    height_m: Annotated[float, msgspec.Meta(ge=-1e4, le=1e4)] | None = None
    """The floor's height above the WGS 84 ellipsoid, which differs from its height above the sea. In a building,
    each storey's ``elevation_m`` is added. Default: unknown."""


class SimulatedFaults(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The errors of the built-in ranging radio besides its noise. They do not depend on what the team is told."""

    bias_m: dict[str, float] = {}
    """Name → length by which ranges read too long. A peer's bias applies to the ranges that this peer measures. A
    person's bias applies to all ranges to that person."""
    scale: dict[str, float] = {}
    """Name of a peer → measured metres per true metre."""
    through_walls: bool = False
    """Whether the radio answers through walls."""
    wall_m: float = 0.0
    """Length by which ranges through walls read longer."""
    outliers: float = 0.0
    """Share of ranges that read ``outlier_m`` too long."""
    outlier_m: float = 2.0
    model: Literal["uniform", "building"] = "uniform"
    """``building``: :mod:`agents.simulated.building_ranges` replaces the noise, the walls and the outliers."""
    unplugged_s: dict[str, tuple[float, float]] = {}
    """Peer → the mission times between which the cable of its stand-in kit is unplugged."""


class RangingModel(Ranging, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """What the team knows of its ranging radios, and the true errors of the built-in radios."""

    noise_m: float = 0.1
    """Greatest actual error of the built-in radio, uniformly distributed; at most ``bound_m``."""
    simulated: SimulatedFaults = SimulatedFaults()


SCANNED_M: Final = 0.16
"""Least margin of a robot with a scanner, because scanned outlines are not exact."""


def margin_of(pose_error_m: float, tracking_error_m: float, *, scanner: bool, pose_noise_m: float = 0.0) -> float:
    """Return how far a robot's body may be from its path, in metres."""
    if not scanner:
        return pose_error_m + tracking_error_m
    return max(matched_error_m(pose_error_m, pose_noise_m) + tracking_error_m, SCANNED_M)


class RobotBuild(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The properties of one robot. Fields without a docstring have the same meaning as in :class:`Mission`."""

    robot_radius_m: float
    robot_speed_m_s: float
    pose_error_m: float = 0.0
    pose_noise_m: float = 0.0
    pose_jump_m: float = 0.0
    tracking_error_m: float = 0.0
    slip: float = 0.0
    braking_s: float = 0.0
    braking_m: float = 0.0
    body: Literal["disc", "differential"] = "disc"
    scanner: bool = False
    ranges: bool = True
    climb_m_s: float | None = None
    """The horizontal speed on stairs; None for a robot that cannot take stairs."""
    battery_s: float | None = None
    charge_s: float = CHARGE_S
    charge: float = 1.0
    ranging_errors_m: tuple[float, float] | None = None
    """``bound_m`` and ``noise_m`` of the robot's ranging radio; None: as in :attr:`Mission.ranging`."""
    door_margin_m: float | None = None
    reverses: bool = True
    wheel_limits: WheelLimits = BUILT_IN_LIMITS
    scanner_limits: ScannerLimits | None = None
    footprint: Footprint = ()

    @property
    def margin_m(self) -> float:
        """How far the robot's body may be from its path."""
        return margin_of(self.pose_error_m, self.tracking_error_m, scanner=self.scanner, pose_noise_m=self.pose_noise_m)

    @property
    def clear_radius_m(self) -> float:
        """The sum of the robot's radius and its margin."""
        return self.robot_radius_m + self.margin_m


_GREATEST: Final = (
    "robot_radius_m", "robot_speed_m_s", "pose_error_m", "pose_noise_m", "pose_jump_m", "tracking_error_m", "slip",
    "braking_s", "braking_m", "scanner", "ranges", "charge_s",
)  # fmt: skip
"""The fields that a mission sets to the greatest value among its robots."""

FIRST_RULES: Final = 1
SECOND_RULES: Final = 2
RULES: Final = 3
"""The editions of the rules by which a review judges a mission. The second edition also judges deadlocks and
passers-by. It judges contacts with walls too, if the floor plan is correct. In the third edition, the mission fails if
a moving robot hits anything."""


class Mission(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Everything that the processes of a team must agree on, and the further values that a simulation needs."""

    team: Name
    map_path: str
    """The polygon file that all peers load; absolute, or relative to the folder of the mission file."""
    roster: tuple[RosterEntry, ...]
    """One base station, the persons, and robots, in the same order for all peers."""
    behaviour: Behaviour
    robot_radius_m: float
    agent_radius_m: float
    robot_speed_m_s: float
    agent_speed_m_s: float
    control_hz: float
    """Rate of the control loops, of the recording's tracks and of ``state`` and ``intent``."""
    heartbeat_hz: float
    planning_period_s: float
    """Longest time between two checks by the leader that the deployment still keeps contact."""
    decomposition: Literal["inflection", "aspect"]
    duration_s: float | None
    """Mission time at which the launcher ends the run; None: it runs until stopped."""
    seed: int
    epoch_unix_s: float
    """Wall clock at mission time zero."""
    placements: Literal["cells", "points"] = "points"
    """Kind of placements for relays (:mod:`planning.placements.placement_graph`)."""
    spacing_m: float | None = None
    """Spacing of the grid of points; None: one that suits the map."""
    weights: Literal["normalised", "radio"] = "normalised"
    """The cost model of links: :mod:`planning.placements.placement_graph` for ``normalised``, and
    :mod:`planning.placements.radio_weights` for ``radio``."""
    redundancy: int = 1
    """Number of chains. With 2, spares make a second chain to the person, which shares no relay with the first."""
    search: Literal["chain", "exact", "one-edge", "fixed"] = "chain"
    """How the leader finds chains (:mod:`agents.thesis.deployments.proposals`)."""
    policy: PolicyChoice | None = None
    """The policy that positions the robots; None: :func:`agents.policies.loading.policy_of` chooses it."""
    estimator: EstimatorChoice | None = None
    """The estimator that locates the persons for planners and advice; None: the built-in track."""
    motion: Literal["steering", "stages"] = "stages"
    """How robots get to their goals. With ``steering``, each robot steers itself (:mod:`agents.robot.steering`). With
    ``stages``, the leader releases the stages of a certified motion, as in the thesis. A stored mission without this
    field used stages. A mission that stages do not support always uses steering (:meth:`as_run`)."""
    retreat_after_s: float = 10.0
    """Time without a leader after which robots drive back along their paths (:mod:`agents.thesis.stages.retreat`)."""
    leave_chain_to_find: bool = True
    """Whether robots leave the chain to look for a person who has been lost for long
    (:mod:`agents.leader.planner.search`)."""
    needs_majority: bool = False
    """Whether robots drive only under an elected leader, even if all have scanners
    (:mod:`agents.belief.team.direction`)."""
    without: tuple[str, ...] = ()
    """The leader's planners and passes that are switched off (:mod:`agents.core.optional_planners`)."""
    topology: TreeMethod = "optimum"
    """How the leader finds the trees that it proposes (:mod:`agents.belief.team.topology`)."""
    announces: bool = True
    """Whether the person announces position and goal, or only answers ranging."""
    ranging: RangingModel = RangingModel()
    radio: RadioModel = RadioModel()
    """How messages pass from peer to peer: in simulation, and in runs on one machine."""
    dials: dict[str, tuple[str, ...]] = {}
    """Always empty in new missions. In stored runs, it lists the endpoints of a process that switched each link on or
    off."""
    planning_delay_s: float = 0.02
    """In simulation: modelled duration of a planning job."""
    pose_error_m: float = 0.0
    """Greatest distance between the true and the estimated position of a robot or the base station."""
    pose_noise_m: float = 0.0
    """Standard deviation of the built-in robots' poses on each axis (:mod:`agents.simulated.bodies.localisation`)."""
    pose_jump_m: float = 0.0
    """Length of the jumps by which the built-in robots' localisation corrects itself."""
    tracking_error_m: float = 0.0
    """Greatest distance between a robot's path and its body, if its pose is exact
    (:mod:`agents.thesis.stages.tolerance`)."""
    nodes: int = 0
    """Number of small routers that each robot carries and can drop (:mod:`agents.leader.node_drops`)."""
    body: Literal["disc", "differential"] = "disc"
    """Kind of the built-in robots: :class:`agents.simulated.bodies.disc.DiscDriver`, or
    :mod:`agents.simulated.bodies.differential`."""
    slip: float = 0.0
    """Greatest share of a commanded distance that the built-in robots lose to wheel slip."""
    scanner: bool = False
    """Whether robots have laser scanners. Built-in robots get :mod:`agents.simulated.bodies.scanner`."""
    braking_s: float = 0.0
    """Longest time for which a robot drives on along its path after a command to stop; 0: it stops at once."""
    braking_m: float = 0.0
    """Greatest distance that a robot covers after a command to stop."""
    agent_simulated: bool = True
    """Whether a process simulates the person. Otherwise the person is real: only the radios of drivers range the
    person, and the true position is unknown."""
    agent_device: bool = False
    """Whether a real person carries a peer, which takes advice and data."""
    heeds: bool = False
    """Whether the simulated person follows the advice (:mod:`agents.simulated.person.heeding`)."""
    barometer: bool = False
    """Whether the person and the base station have barometers, which tell the storey."""
    steps: bool = False
    """Whether the person's device counts their steps."""
    manners: Manners = Manners()
    says: tuple[Remark, ...] = ()
    talks: bool = False
    """Whether the simulated person sends voice to the base station all the time; only in a simulation."""
    tag_height_m: float | None = None
    """Height of the person's tag, as in :attr:`agents.core.briefing.Person.tag_height_m`."""
    north_deg: float | None = None
    """The direction of north, counter-clockwise from the map's x axis; None: unknown."""
    anchor: GeographicAnchor | None = None
    channels: dict[str, ChannelKind] = {}
    """The channels for users' data besides the built-in ones (:mod:`protocol.carrying.channels`)."""
    drivers: dict[str, DriverChoice] = {}
    """Peer → its driver. Robots without a driver have built-in bodies. The driver of a robot agent reads the robot's
    pose, and the driver of a person reads the tag."""
    sensors: dict[str, dict[str, SensorChoice]] = {}
    """Name of a peer or a person → name of a sensor → that sensor's choice. Only live peers open their sensors."""
    keys: str = ""
    """Folder of the keys that protect the team (docs/reference/keys.md); empty: nobody is authenticated."""
    meeting: str = ""
    """Endpoint at which the run's launcher listens for the launchers of other hosts; empty: all peers run on one
    machine."""
    network_kind: Literal["auto", "ad-hoc", "routed"] = "auto"
    """The kind of network between several hosts (:data:`protocol.relaying.relaying_bus.NetworkKind`)."""
    crew: dict[str, PersonTraits] = {}
    """Name → traits of each person, if the scenario names its persons. The fields above that describe the person then
    hold for the whole crew (:meth:`with_crew`), and :attr:`person_traits` has each person's own values."""
    ranges: bool = True
    """Whether robots have ranging radios. The base station always has one."""
    reverses: bool = True
    """Whether robots on wheels may drive backwards."""
    wheel_limits: WheelLimits = BUILT_IN_LIMITS
    """The wheels' limits according to the scenario. A driver's own limits take precedence."""
    scanner_limits: ScannerLimits | None = None
    """The scanner's limits according to the scenario; None if it gives none."""
    footprint: Footprint = ()
    """The robots' outline within ``robot_radius_m``; empty for discs, and if the robots differ."""
    climb_m_s: float | None = None
    """The horizontal speed on stairs; None for robots that cannot take stairs."""
    battery_s: float | None = None
    """Driving time of a simulated robot on a full charge; None: unlimited."""
    charge_s: float = CHARGE_S
    """Time that an empty battery takes to charge."""
    charge: float = 1.0
    """A simulated robot's state of charge at the start, from 0 to 1."""
    fleet: dict[str, RobotBuild] = {}
    """Name → build of each robot, if the robots differ. The fields above that describe a robot then hold for the whole
    fleet (:meth:`with_fleet`), and :meth:`build_of` gives each robot's own values."""
    fleet_margin_m: float | None = None
    """The greatest margin in a mixed fleet."""
    door_margin_m: float | None = None
    """A robot's margin towards walls in narrow doors (:mod:`planning.world.door_radii`). None: the robot needs its
    whole margin there too. In a mixed fleet, each robot has its own value."""
    real_time_factor: float = 1.0
    """Seconds of mission time in each second of a live run (:mod:`launcher.run.live.real_time_factor`)."""
    carriers: dict[str, str] = {}
    """Router on the roster → the person or robot that carries it at the start. Any other router stays at its start."""
    rules: int = RULES
    """The edition of the rules that the mission's robots were built to keep. A file without this field is read as the
    first edition."""
    agent_is_robot: bool = False
    agent_pose_error_m: float = 0.0
    agent_tells_route: bool = True
    """These three fields describe the one agent of a mission without a crew, as in :class:`PersonTraits`."""
    zones: tuple[Zone, ...] = ()
    """The areas that robots keep out of, or in which they drive slowly."""

    def entry(self, name: str) -> RosterEntry:
        """Roster entry of a peer. Raises KeyError if there is none."""
        for entry in self.roster:
            if entry.name == name:
                return entry
        raise KeyError(name)

    @property
    def beyond_stages(self) -> str:
        """A feature of the mission that driving in stages does not support; empty if there is none."""
        has = {
            "a crew": self.crew,
            "robots that differ": self.fleet,
            "scanners": self.scanner,
            "batteries": self.battery_s is not None,
            "planners that are switched off": self.without,
            "zones": self.zones,
            # A driver may have a scanner or a battery that the scenario does not mention.
            "drivers of robots": any(robot.name in self.drivers for robot in self.robots),
        }
        return next((what for what, value in has.items() if value), "")

    def with_plug_ins(self, change: Callable[[Any], Any]) -> Mission:
        """Return a copy in which ``change`` has replaced the choice of each driver, sensor, policy and estimator."""
        return msgspec.structs.replace(
            self,
            drivers={peer: change(choice) for peer, choice in self.drivers.items()},
            sensors={peer: {name: change(one) for name, one in own.items()} for peer, own in self.sensors.items()},
            policy=self.policy and change(self.policy),
            estimator=self.estimator and change(self.estimator),
        )

    def as_run(self) -> Mission:
        """Return the mission as a team runs it. It gets the newest rules, and steering if stages do not support it."""
        return msgspec.structs.replace(self, rules=RULES, motion="steering" if self.beyond_stages else self.motion)

    @property
    def recording_id(self) -> str:
        """The identifier that the recordings of all processes of a run share. The folder's name does not affect it."""
        return f"{self.team}-{self.epoch_unix_s:.6f}"

    @property
    def margin_m(self) -> float:
        """How far any robot's body may be from its path."""
        if self.fleet_margin_m is not None:
            return self.fleet_margin_m
        return margin_of(self.pose_error_m, self.tracking_error_m, scanner=self.scanner, pose_noise_m=self.pose_noise_m)

    @property
    def clear_radius_m(self) -> float:
        """The radius that is kept clear around any robot's position on its path."""
        return self.robot_radius_m + self.margin_m

    @property
    def footprints(self) -> dict[str, Footprint]:
        """The outline of each robot that is no disc."""
        return {one.name: footprint for one in self.robots if (footprint := self.build_of(one.name).footprint)}

    @property
    def door_radii(self) -> DoorRadii:
        """The least distances between walls and the paths of the team's robots."""
        return brief(self).team.door_radii

    def build_of(self, name: str) -> RobotBuild:
        """The properties of the named robot. For any other name, the mission's bounds for all robots are returned."""
        fields = (field for field in RobotBuild.__struct_fields__ if field != "ranging_errors_m")
        return self.fleet.get(name) or RobotBuild(**{field: getattr(self, field) for field in fields})

    def ranging_errors_m(self, name: str) -> tuple[float, float]:
        """The stated bound and the true noise of a voter's ranges, metres."""
        return self.build_of(name).ranging_errors_m or (self.ranging.bound_m, self.ranging.noise_m)

    def with_fleet(self, fleet: dict[str, RobotBuild]) -> Mission:
        """Return the same mission for these robots, which must be on its roster.

        The mission's own robot fields get the greatest size, speed, errors and braking, and the weakest battery. They
        state wheels, a scanner or a ranging radio if any of the robots has that equipment.
        """
        builds = fleet.values()
        greatest = {field: max(getattr(one, field) for one in builds) for field in _GREATEST}
        return msgspec.structs.replace(
            self,
            **greatest,
            fleet=fleet,
            footprint=(),
            fleet_margin_m=max(one.margin_m for one in builds),
            body="differential" if any(one.body == "differential" for one in builds) else "disc",
            climb_m_s=min((one.climb_m_s for one in builds if one.climb_m_s is not None), default=None),
            battery_s=min((one.battery_s for one in builds if one.battery_s is not None), default=None),
            charge=min(one.charge for one in builds),
        )

    @property
    def routers(self) -> dict[str, Point]:
        """Name → position of the routers that are placed before the mission, whether or not they run Sightline."""
        listed = {f"router{number}": place for number, place in enumerate(self.radio.routers, 1)}
        return listed | {name: one.position for name, one in self.router_traits.items() if one.position is not None}

    @property
    def router_traits(self) -> dict[str, RouterTraits]:
        """Name → traits of each router that is a peer, in roster order."""
        starts = {entry.name: entry.start for entry in self.roster if entry.role == "router"}
        return {
            name: RouterTraits(position=None if name in self.carriers else start, carried_by=self.carriers.get(name))
            for name, start in starts.items()
        }

    @property
    def bodies(self) -> tuple[str, ...]:
        """The names of everything that has a position: the roster's members, and the nodes that robots carry."""
        nodes = (f"{robot.name}_node{number}" for robot in self.robots for number in range(1, self.nodes + 1))
        return (*(entry.name for entry in self.roster), *nodes)

    @property
    def processes(self) -> tuple[RosterEntry, ...]:
        """The roster's members that run a process: all except a real person without a device."""
        peerless = {name for name, one in self.person_traits.items() if not (one.simulated or one.device)}
        return tuple(entry for entry in self.roster if entry.name not in peerless)

    @property
    def is_ranged(self) -> bool:
        """Whether the team locates any person by ranges."""
        return self.ranging.kit and not self.announces

    @property
    def is_relayed(self) -> bool:
        """Whether peers forward each other's messages. They do so with a modelled radio, or on several hosts."""
        return self.radio.model != "ideal" or bool(self.meeting)

    @property
    def endpoints(self) -> list[str]:
        """The endpoints at which the processes listen."""
        return [entry.endpoint for entry in self.processes]

    @property
    def voters(self) -> Roster:
        """The team as the election sees it: base station and robots vote, in this order.

        Raises:
            RosterFault: the roster is invalid.
        """
        voters = (self.base_station.name, *(robot.name for robot in self.robots))
        # Robots that steer themselves cannot retreat far. So if the team splits into halves, one half must go on.
        breaks_ties = self.motion == "steering" and self.is_relayed
        return Roster(voters, tuple(person.name for person in self.persons), breaks_ties, tuple(self.router_traits))

    @property
    def base_station(self) -> RosterEntry:
        """The one base station."""
        return next(entry for entry in self.roster if entry.role == "base_station")

    @property
    def tracked_agent(self) -> RosterEntry:
        """The first person."""
        return next(entry for entry in self.roster if entry.role == "tracked_agent")

    @property
    def persons(self) -> tuple[RosterEntry, ...]:
        """The persons, in roster order: one, or a crew."""
        return tuple(entry for entry in self.roster if entry.role == "tracked_agent")

    @property
    def naming(self) -> Naming:
        """The words for the agents in texts for users."""
        return Naming.of(self.person_traits)

    @property
    def person_traits(self) -> dict[str, PersonTraits]:
        """Name → traits of each person, with or without a crew."""
        return self.crew or {
            person.name: PersonTraits(
                behaviour=self.behaviour,
                radius_m=self.agent_radius_m,
                speed_m_s=self.agent_speed_m_s,
                announces=self.announces,
                simulated=self.agent_simulated,
                device=self.agent_device,
                heeds=self.heeds,
                barometer=self.barometer,
                steps=self.steps,
                manners=self.manners,
                says=self.says,
                talks=self.talks,
                tag_height_m=self.tag_height_m,
                is_robot=self.agent_is_robot,
                pose_error_m=self.agent_pose_error_m,
                tells_route=self.agent_tells_route,
            )
            for person in self.persons
        }

    def with_crew(self, crew: dict[str, PersonTraits]) -> Mission:
        """Return the same mission for these persons, who must be on its roster.

        The mission's own person fields get the greatest speed and radius. ``announces`` is true if all persons
        announce. ``agent_simulated``, ``agent_device`` and ``heeds`` are true if they are true for any person.
        """
        everybody = crew.values()
        first = next(iter(crew.values()))
        return msgspec.structs.replace(
            self,
            crew=crew,
            roster=tuple(entry for entry in self.roster if entry.role != "tracked_agent" or entry.name in crew),
            behaviour=first.behaviour,
            manners=first.manners,
            agent_radius_m=max(one.radius_m for one in everybody),
            agent_speed_m_s=max(one.speed_m_s for one in everybody),
            announces=all(one.announces for one in everybody),
            agent_simulated=any(one.simulated for one in everybody),
            agent_device=any(one.device for one in everybody),
            barometer=any(one.barometer for one in everybody),
            steps=any(one.steps for one in everybody),
            heeds=any(one.heeds for one in everybody),
            says=tuple(remark for one in everybody for remark in one.says),
            talks=any(one.talks for one in everybody),
        )

    @property
    def robots(self) -> tuple[RosterEntry, ...]:
        """The robots, in roster order."""
        return tuple(entry for entry in self.roster if entry.role == "robot")


def brief(mission: Mission) -> Briefing:
    """Return the briefing that the peers get for a mission.

    Raises:
        RosterFault: the roster is invalid.
    """
    robots = {robot.name: _traits_of(mission, robot.name) for robot in mission.robots}
    has_driver = any(one.has_driver for one in robots.values())
    team = Team(
        base=mission.base_station.name,
        robots=robots,
        persons={one.name: _person_of(mission, one) for one in mission.persons},
        starts={entry.name: entry.start for entry in mission.roster},
        peers=tuple(entry.name for entry in mission.processes),
        voters=mission.voters,
        envelope=msgspec.structs.replace(
            _traits_of(mission, ""), fixed_margin_m=mission.margin_m, has_driver=has_driver
        ),
        nodes_per_robot=mission.nodes,
        routers=mission.router_traits,
    )

    radio = Radio(
        model=mission.radio,
        routers=mission.routers,
        is_relayed=mission.is_relayed,
        weighs_links=mission.weights == "radio",
        margin_m=mission.margin_m,
    )

    return Briefing(
        team=team,
        rates=Rates(**_take(mission, Rates.__dataclass_fields__)),
        ranging=Ranging(**_take(mission.ranging, Ranging.__struct_fields__)),
        radio=radio,
        planning=PlanningChoices(**_take(mission, PlanningChoices.__dataclass_fields__)),
        channels=mission.channels,
        seed=mission.seed,
        estimator=mission.estimator,
        zones=mission.zones,
    )


def _take(value: object, fields: Iterable[str]) -> dict[str, Any]:
    return {field: getattr(value, field) for field in fields}


def _traits_of(mission: Mission, robot: str) -> RobotTraits:
    build = mission.build_of(robot)
    return RobotTraits(
        radius_m=build.robot_radius_m,
        speed_m_s=build.robot_speed_m_s,
        fixed_margin_m=build.margin_m if build.scanner else None,
        range_bound_m=mission.ranging_errors_m(robot)[0],
        has_driver=robot in mission.drivers,
        **_take(build, ("pose_error_m", "pose_noise_m", "tracking_error_m", "braking_s", "braking_m", "door_margin_m")),
        **_take(build, ("scanner", "ranges", "battery_s", "charge_s", "climb_m_s", "reverses")),
        **_take(build, ("wheel_limits", "scanner_limits", "footprint")),
    )


def _person_of(mission: Mission, entry: RosterEntry) -> Person:
    is_named = entry.name in mission.crew
    traits = mission.person_traits[entry.name]
    late_m = POSE_AGE_S * traits.speed_m_s if traits.is_robot and not traits.simulated else 0.0
    return Person(
        name=entry.name,
        is_named=is_named,
        is_located=mission.ranging.kit or traits.is_robot,
        is_robot=traits.is_robot,
        pose_error_m=traits.pose_error_m + late_m,
        has_steps=traits.steps,
        north_rad=None if mission.north_deg is None else math.radians(mission.north_deg),
        start=entry.start,
        tag_height_m=traits.tag_height_m,
        range_bias_m=mission.ranging.bias_m.get(entry.name if is_named else "agent", 0.0),
        **_take(traits, ("radius_m", "speed_m_s", "announces", "simulated", "priority", "enters_s", "leaves_s")),
    )


class _StoredRules(msgspec.Struct, frozen=True):
    """The edition of the rules in a mission's file. The default is the first edition, unlike in :class:`Mission`."""

    rules: int = FIRST_RULES


def read_mission(file: Path) -> Mission:
    """Read the description of a live run from its file, such as ``runs/latest/mission.json``.

    Raises:
        OSError: the file cannot be read.
        msgspec.DecodeError: the file is damaged, or of another version.
    """
    stored = file.read_bytes()
    mission = msgspec.json.decode(stored, type=Mission)
    mission = msgspec.structs.replace(mission, rules=msgspec.json.decode(stored, type=_StoredRules).rules)
    return _refer_to_folders(mission, lambda folder: str((file.parent.resolve() / folder).resolve()))


def write_mission(file: Path, mission: Mission) -> None:
    """Write a mission as it runs, with relative paths to the folders of drivers and keys. Raises OSError."""
    near = _refer_to_folders(mission.as_run(), lambda folder: os.path.relpath(folder, file.parent.resolve()))
    file.write_bytes(msgspec.json.format(msgspec.json.encode(near), indent=1))


def _refer_to_folders(mission: Mission, refer: Callable[[str], str]) -> Mission:
    """Return the mission with ``refer`` applied to the folders of its drivers, sensors, policy and keys."""
    replace = msgspec.structs.replace
    mission = mission.with_plug_ins(lambda one: replace(one, folder=refer(one.folder)) if one.folder else one)
    return replace(mission, keys=refer(mission.keys) if mission.keys else "")
