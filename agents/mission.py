"""A mission: the checked, complete form of a scenario, which all peers share.

The launcher writes it to ``runs/<name>/mission.json`` before it starts any process. Each process reads it and finds
itself in the roster. The simulation builds the same roles from the same struct.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Annotated, Any, Final, Literal, TypeAlias

import msgspec

from agents.simulated.person.manners import Manners
from planning.radio.radio_model import RadioModel
from planning.world.door_radii import DoorRadii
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
    """The agent visits these goals in order, then stays."""

    goals: tuple[Point, ...]
    pause_s: float = 2.0
    """Rest at each goal before the next."""
    start_after_s: float = 3.0
    """Mission time at which the first goal is taken."""


class Wandering(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="wander"):
    """The agent explores: goals within its line of sight or just around a visible corner (thesis §4.4.2)."""

    around_corner_share: float = 0.5
    """Share of goals that lie just around a visible corner; the others are in line of sight."""
    pause_s: float = 1.0
    start_after_s: float = 3.0


class Touring(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="tour"):
    """The agent visits far rooms at random, by shortest paths (:mod:`agents.simulated.person.tour`)."""

    pause_s: float = 2.0
    start_after_s: float = 3.0


class Evading(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="evade"):
    """The agent goes where nobody of the team sees it (:mod:`agents.simulated.person.evasion`)."""

    pause_s: float = 0.0
    start_after_s: float = 3.0


class Accompanying(
    msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="accompany"
):
    """The agent stays with another person of the crew (:mod:`agents.simulated.person.company`)."""

    person: str
    pause_s: float = 0.0
    start_after_s: float = 3.0


class OnDemand(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="goals"):
    """The agent waits for goals from operators. The other behaviours obey these too, and then resume."""


class Replay(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind", tag="replay"):
    """The agent walks a recorded track, and takes no goals."""

    track: tuple[tuple[float, float, float], ...]
    """Mission time, x, y; evenly in between. Free of walls, and no faster than the agent."""


Behaviour: TypeAlias = Scripted | Wandering | Touring | Evading | Accompanying | OnDemand | Replay


class Remark(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A text that the simulated person sends to the base station."""

    at_s: Annotated[float, msgspec.Meta(ge=0, le=86400)]
    """Mission time."""
    text: Annotated[str, msgspec.Meta(min_length=1, max_length=500)]
    mayday: bool = False
    """Whether it is a call for help."""


class PersonTraits(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """One person of a crew. The fields without a meaning here are those of :class:`Mission`."""

    behaviour: Behaviour
    radius_m: float
    speed_m_s: float
    announces: bool = True
    simulated: bool = True
    device: bool = False
    heeds: bool = False
    manners: Manners = Manners()
    says: tuple[Remark, ...] = ()
    priority: int = 0
    """If the robots are too few, the team keeps the persons with the higher numbers; among equals, the earlier ones."""
    enters_s: float = 0.0
    leaves_s: float | None = None
    """Mission times at which the person comes in, and sets off to leave (:mod:`agents.tracking.attendance`)."""


class GeographicAnchor(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Where the map lies on the globe, in WGS 84."""

    latitude_deg: Annotated[float, msgspec.Meta(ge=-89, le=89)]
    longitude_deg: Annotated[float, msgspec.Meta(ge=-180, le=180)]
    position: Point = (0.0, 0.0)
    """The position on the map that lies there."""
    bearing_deg: Annotated[float, msgspec.Meta(ge=-360, le=360)] = 0.0
    """Where the map's y axis points, clockwise from true north."""


class SimulatedFaults(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """What the built-in radio does besides its noise, whatever the team is told."""

    bias_m: dict[str, float] = {}
    """By peer: its ranges read so much too long; of the agent: all ranges to it."""
    scale: dict[str, float] = {}
    """By peer: measured metres per true metre."""
    through_walls: bool = False
    """Whether it answers through walls."""
    wall_m: float = 0.0
    """Ranges through walls read so much longer."""
    outliers: float = 0.0
    """Share of ranges that read ``outlier_m`` too long."""
    outlier_m: float = 2.0


class RangingModel(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """How peers measure the distance to the agent, and how far their clocks can differ."""

    rate_hz: float = 4.0
    """Rate at which each robot and the base station measure."""
    bound_m: float = 0.2
    """Greatest error of a range that peers assume."""
    noise_m: float = 0.1
    """Greatest actual error of the built-in radio, uniformly distributed; at most ``bound_m``."""
    clock_bound_s: float = 0.05
    """Greatest difference between the clocks of any two peers."""
    through_walls: bool = False
    """Whether the radio answers through walls, so that an answer proves no sight. The team also finds this out."""
    needs_sight: bool = False
    """Whether walls are known to stop it. Else the team allows for ranges through them until it has found that out."""
    outliers: float = 0.05
    """Share of ranges that may be wrong by any amount before the team doubts ``bound_m``."""
    bias_m: dict[str, float] = {}
    """By peer: its ranges are known to read so much too long. ``agent``: all ranges to it are, besides that."""
    scale: dict[str, float] = {}
    """By peer: measured metres per true metre, if known."""
    simulated: SimulatedFaults = SimulatedFaults()

    def corrected(self, peer: str, range_m: float, bound_m: float, to_agent: bool = True) -> tuple[float, float]:
        """A peer's range and its bound without the known bias and scale, metres; to the agent, or to a team member."""
        bias_m, scale = self.bias_m.get(peer, 0.0), self.scale.get(peer, 1.0)
        if to_agent:
            bias_m += self.bias_m.get("agent", 0.0)
        if (bias_m, scale) == (0.0, 1.0):
            return range_m, bound_m
        return max(0.0, (range_m - bias_m) / scale), bound_m / min(1.0, scale)


class DriverChoice(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Whose code moves a robot's body (:mod:`agents.hardware.loading`)."""

    driver: str
    """``package.module:Class``, or the short name of a built-in driver."""
    options: dict[str, Any] = {}
    """Arguments of the class, besides the robot's name."""
    folder: str = ""
    """Where modules are looked for after the Python path: the folder of the scenario. In a file it is relative to that
    file's folder (:func:`read_mission`)."""
    state: str = ""
    """Stands for its files, of which other hosts have copies; empty if there are none."""


FORESIGHT: Final = "foresight"
"""Name of Sightline's own policy."""


class PolicyChoice(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Somebody else's rule for who stands where (:mod:`agents.policies`)."""

    policy: str
    """``package.module:Class``, or the short name of a built-in policy."""
    folder: str = ""
    """As that of a :class:`DriverChoice`."""
    state: str = ""
    """As that of a :class:`DriverChoice`."""


class RobotTraits(msgspec.Struct, frozen=True, kw_only=True):
    """All that a planner knows of a robot's body. The fields are those of :class:`Mission`."""

    radius_m: float
    speed_m_s: float
    pose_error_m: float = 0.0
    tracking_error_m: float = 0.0
    braking_s: float = 0.0
    braking_m: float = 0.0


MATCHED_M: Final = 0.1
"""Greatest error of a pose across the walls nearby, when a scan has been laid onto them."""

SCANNED_M: Final = 0.16
"""Least margin of robots with scanners: the outlines that they scan are not exact."""

CHARGE_S: Final = 1800.0
"""Time that an empty battery takes to charge, unless the scenario gives it."""


def margin_of(pose_error_m: float, tracking_error_m: float, *, scanner: bool, pose_noise_m: float = 0.0) -> float:
    """How far a robot's body may be from its way, metres.

    A scanner corrects the drift and the jumps of its pose where walls are near, but not the noise between two scans.
    """
    if not scanner:
        return pose_error_m + tracking_error_m
    return max(min(pose_error_m, max(MATCHED_M, 3.0 * pose_noise_m)) + tracking_error_m, SCANNED_M)


class RobotBuild(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """One robot of a mixed fleet. The fields without a meaning here are those of :class:`Mission`."""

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
    battery_s: float | None = None
    charge_s: float = CHARGE_S
    charge: float = 1.0
    ranging_errors_m: tuple[float, float] | None = None
    """``bound_m`` and ``noise_m`` of its ranging radio; None: those of :attr:`Mission.ranging`."""
    door_margin_m: float | None = None

    @property
    def margin_m(self) -> float:
        """How far its body may be from its path."""
        return margin_of(self.pose_error_m, self.tracking_error_m, scanner=self.scanner, pose_noise_m=self.pose_noise_m)


_GREATEST: Final = (
    "robot_radius_m", "robot_speed_m_s", "pose_error_m", "pose_noise_m", "pose_jump_m", "tracking_error_m", "slip",
    "braking_s", "braking_m", "scanner", "ranges", "charge_s",
)  # fmt: skip
"""The fields in which a mission has the greatest value of its fleet."""


class Mission(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Everything that the peers of a team must agree on."""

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
    """Longest time between two checks by the leader whether the deployment still serves."""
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
    """What links cost: as they are in :mod:`planning.placements.placement_graph`, or in
    :mod:`planning.radio.radio_weights`."""
    redundancy: int = 1
    """2: spares make a second way to the agent, which shares no relay with the chain."""
    search: Literal["chain", "exact", "one-edge", "fixed"] = "chain"
    """How the leader finds chains (:mod:`agents.thesis.deployments.proposals`)."""
    policy: PolicyChoice | None = None
    """Who decides where everybody stands; None: a built-in policy (:func:`agents.policies.loading.policy_of`)."""
    motion: Literal["steering", "stages"] = "stages"
    """How robots get to their goals: each steers itself (:mod:`agents.steering`), or the leader releases the stages of
    a certified motion, as in the thesis. Stored missions without this field drove in stages. A mission that needs more
    than the stages offer runs by steering all the same (:meth:`as_run`)."""
    retreat_after_s: float = 10.0
    """After so long without a leader, robots go back the way that they have come
    (:mod:`agents.thesis.stages.retreat`)."""
    leave_chain_to_find: bool = True
    """Whether robots leave the chain to look for an agent that has been lost for long
    (:mod:`agents.policies.search_party`)."""
    topology: TreeMethod = "optimum"
    """How the leader finds the trees that it proposes (:mod:`agents.team.topology`)."""
    announces: bool = True
    """Whether the agent announces its position and goal; otherwise it only answers ranging."""
    ranging: RangingModel = RangingModel()
    radio: RadioModel = RadioModel()
    """How messages pass from peer to peer: in simulation, and in runs on one machine."""
    dials: dict[str, tuple[str, ...]] = {}
    """Peer → endpoints that it dials instead of those of the others, if something models the radios between them."""
    planning_delay_s: float = 0.02
    """In simulation: modelled duration of a planning job."""
    pose_error_m: float = 0.0
    """Greatest distance between where a robot or the base station is and where it takes itself to be."""
    pose_noise_m: float = 0.0
    """Standard deviation of the built-in robots' poses on each axis (:mod:`agents.hardware.localisation`)."""
    pose_jump_m: float = 0.0
    """Length of the jumps by which their localisation corrects itself."""
    tracking_error_m: float = 0.0
    """Greatest distance between a robot's way and a body that knows its place
    (:mod:`agents.thesis.stages.tolerance`)."""
    nodes: int = 0
    """How many small routers each robot carries, which it can leave behind (:mod:`agents.leading.node_drops`)."""
    body: Literal["disc", "differential"] = "disc"
    """Kind of the built-in robots: :class:`agents.driver.DiscDriver`, or :mod:`agents.hardware.differential`."""
    slip: float = 0.0
    """Greatest share of their way that the built-in robots' wheels lose."""
    scanner: bool = False
    """Whether robots have laser scanners. Built-in ones get :mod:`agents.hardware.simulated_scanner`."""
    braking_s: float = 0.0
    """Longest time that a robot drives on, along its way, when it is to stand; 0: none."""
    braking_m: float = 0.0
    """How far it gets at most meanwhile."""
    agent_simulated: bool = True
    """Whether a process plays the agent. Otherwise it is a person without a program: only the radios of drivers range
    it, and nobody knows where it truly is."""
    agent_device: bool = False
    """Whether a real person carries a peer, which takes advice and data."""
    heeds: bool = False
    """Whether the simulated person follows the advice (:mod:`agents.simulated.person.heeding`)."""
    manners: Manners = Manners()
    says: tuple[Remark, ...] = ()
    anchor: GeographicAnchor | None = None
    channels: dict[str, ChannelKind] = {}
    """The channels for users' data besides the built-in ones (:mod:`protocol.carrying.channels`)."""
    drivers: dict[str, DriverChoice] = {}
    """Robot → its driver. The others have built-in bodies."""
    keys: str = ""
    """Folder of the keys that protect the team (docs/keys.md); empty: nobody is authenticated."""
    meeting: str = ""
    """Endpoint at which the launcher of the run hears those of other hosts; empty: all peers run on one machine."""
    crew: dict[str, PersonTraits] = {}
    """Name → traits of each person, if the scenario names its persons. The fields above that describe the agent then
    hold for all of them (:meth:`with_crew`), and :meth:`for_person` gives those of one."""
    ranges: bool = True
    """Whether robots have ranging radios. The base station always has one."""
    battery_s: float | None = None
    """How long a simulated robot drives on a full charge; None: for ever."""
    charge_s: float = CHARGE_S
    """How long its empty battery takes to charge."""
    charge: float = 1.0
    """Share of a full charge that it has at the start."""
    fleet: dict[str, RobotBuild] = {}
    """Name → build of each robot, if the robots differ. The fields above that describe a robot then hold for all of
    them (:meth:`with_fleet`), and :meth:`for_robot` gives those of one."""
    fleet_margin_m: float | None = None
    """The greatest margin in the fleet, where the fields above are about the whole fleet."""
    door_margin_m: float | None = None
    """A robot's margin towards walls in narrow doors (:mod:`planning.world.door_radii`); None: it needs its whole
    margin. In a mixed fleet, ask the view of one robot."""

    def entry(self, name: str) -> RosterEntry:
        """Roster entry of a peer. Raises KeyError if there is none."""
        for entry in self.roster:
            if entry.name == name:
                return entry
        raise KeyError(name)

    @property
    def beyond_stages(self) -> str:
        """What the mission has that robots which drive in stages cannot do; empty if it has nothing of that kind."""
        has = {
            "a crew": self.crew,
            "robots that differ": self.fleet,
            "scanners": self.scanner,
            "batteries": self.battery_s is not None,
            "drivers of robots": any(robot.name in self.drivers for robot in self.robots),  # may bring either unasked
        }
        return next((what for what, value in has.items() if value), "")

    def as_run(self) -> Mission:
        """The mission as a team runs it: its robots steer themselves if stages cannot do what it needs."""
        return msgspec.structs.replace(self, motion="steering") if self.beyond_stages else self

    @property
    def recording_id(self) -> str:
        """Joins the recordings of all processes of a run, whatever its folder is called on their machines."""
        return f"{self.team}-{self.epoch_unix_s:.6f}"

    @property
    def margin_m(self) -> float:
        """How far a robot's body may be from its way."""
        if self.fleet_margin_m is not None:
            return self.fleet_margin_m
        return margin_of(self.pose_error_m, self.tracking_error_m, scanner=self.scanner, pose_noise_m=self.pose_noise_m)

    @property
    def steers_by_walls(self) -> bool:
        """Whether a robot's margins rely on its scanner to correct its pose."""
        return self.scanner and (self.pose_error_m > MATCHED_M or self.door_margin_m is not None)

    @property
    def sight_margin_m(self) -> float:
        """How far planned links keep from walls: the greatest margin of the team, also in the view of one robot."""
        return max((one.margin_m for one in self.fleet.values()), default=self.margin_m)

    @property
    def least_speed_m_s(self) -> float:
        """The speed of the slowest robot of the team."""
        return min((one.robot_speed_m_s for one in self.fleet.values()), default=self.robot_speed_m_s)

    @property
    def clear_radius_m(self) -> float:
        """Radius that is kept clear about a robot's place on its way: its disc is in there, wherever in its margin."""
        return self.robot_radius_m + self.margin_m

    @property
    def door_radii(self) -> DoorRadii:
        """How near to walls the paths of the team's robots may lead; the same in the view of one robot."""
        robots: Iterable[RobotBuild | Mission] = self.fleet.values() or [self]
        return DoorRadii.of((one.robot_radius_m, one.margin_m, one.door_margin_m) for one in robots)

    @property
    def robot_traits(self) -> RobotTraits:
        """The traits that all robots of the roster have; in a mixed fleet, ask the view of one robot."""
        return RobotTraits(
            radius_m=self.robot_radius_m,
            speed_m_s=self.robot_speed_m_s,
            pose_error_m=self.pose_error_m,
            tracking_error_m=self.tracking_error_m,
            braking_s=self.braking_s,
            braking_m=self.braking_m,
        )

    def with_fleet(self, fleet: dict[str, RobotBuild]) -> Mission:
        """The same mission for these robots, which are on its roster.

        The fields that describe a robot get the greatest size, speed, errors and braking, and the least battery. The
        robots have wheels, scanners or ranging radios if any has.
        """
        builds = fleet.values()
        greatest = {field: max(getattr(one, field) for one in builds) for field in _GREATEST}
        return msgspec.structs.replace(
            self,
            **greatest,
            fleet=fleet,
            fleet_margin_m=max(one.margin_m for one in builds),
            body="differential" if any(one.body == "differential" for one in builds) else "disc",
            battery_s=min((one.battery_s for one in builds if one.battery_s is not None), default=None),
            charge=min(one.charge for one in builds),
        )

    def for_robot(self, name: str) -> Mission:
        """The mission as if all robots were like this one; for all code that is about one robot's own body.

        The view keeps :attr:`fleet`, so it gives the views of the other robots too. Any other name than that of a robot
        gets the values of :meth:`with_fleet`, which hold for all.
        """
        if name not in self.fleet:
            return self.with_fleet(self.fleet) if self.fleet and self.fleet_margin_m is None else self
        fields = msgspec.structs.asdict(self.fleet[name])
        if (errors_m := fields.pop("ranging_errors_m")) is not None:
            fields["ranging"] = msgspec.structs.replace(self.ranging, bound_m=errors_m[0], noise_m=errors_m[1])
        return msgspec.structs.replace(self, **fields, fleet_margin_m=None)

    def with_robots(self, traits: RobotTraits) -> Mission:
        """The same mission for robots with other traits."""
        fields = msgspec.structs.asdict(traits)
        fields["robot_radius_m"], fields["robot_speed_m_s"] = fields.pop("radius_m"), fields.pop("speed_m_s")
        return msgspec.structs.replace(self, **fields)

    @property
    def routers(self) -> dict[str, Point]:
        """Relays that are no robots, and no processes either: name → where it stands."""
        return {f"router{number}": place for number, place in enumerate(self.radio.routers, 1)}

    @property
    def bodies(self) -> tuple[str, ...]:
        """Names of all that has a place: those on the roster, and the nodes that robots carry."""
        nodes = (f"{robot.name}_node{number}" for robot in self.robots for number in range(1, self.nodes + 1))
        return (*(entry.name for entry in self.roster), *nodes)

    @property
    def processes(self) -> tuple[RosterEntry, ...]:
        """The peers that are processes: all, but for an agent without a program."""
        peerless = {name for name, one in self.person_traits.items() if not (one.simulated or one.device)}
        return tuple(entry for entry in self.roster if entry.name not in peerless)

    @property
    def is_relayed(self) -> bool:
        """Whether peers pass on each other's messages: a radio is modelled, or they run on several hosts."""
        return self.radio.model != "ideal" or bool(self.meeting)

    @property
    def endpoints(self) -> list[str]:
        """Where they listen."""
        return [entry.endpoint for entry in self.processes]

    @property
    def voters(self) -> Roster:
        """The team as the election sees it: base station and robots vote, in this order.

        Raises:
            RosterFault: the roster is invalid.
        """
        voters = (self.base_station.name, *(robot.name for robot in self.robots))
        # Robots that steer themselves cannot retreat far, so two halves that lose contact must not both stand.
        breaks_ties = self.motion == "steering" and self.is_relayed
        return Roster(voters, tuple(person.name for person in self.persons), breaks_ties)

    @property
    def base_station(self) -> RosterEntry:
        """The one base station."""
        return next(entry for entry in self.roster if entry.role == "base_station")

    @property
    def tracked_agent(self) -> RosterEntry:
        """The one tracked agent; of a crew, the first."""
        return next(entry for entry in self.roster if entry.role == "tracked_agent")

    @property
    def persons(self) -> tuple[RosterEntry, ...]:
        """The persons, in roster order: one, or a crew."""
        return tuple(entry for entry in self.roster if entry.role == "tracked_agent")

    @property
    def person_traits(self) -> dict[str, PersonTraits]:
        """Name → traits of each person, with or without a crew."""
        return self.crew or {
            person.name: PersonTraits(
                behaviour=self.behaviour, radius_m=self.agent_radius_m, speed_m_s=self.agent_speed_m_s,
                announces=self.announces, simulated=self.agent_simulated, device=self.agent_device, heeds=self.heeds,
                manners=self.manners, says=self.says,
            )
            for person in self.persons
        }  # fmt: skip

    def with_crew(self, crew: dict[str, PersonTraits]) -> Mission:
        """The same mission for these persons, who are on its roster.

        The fields that describe the agent get the greatest speed and radius. The agent announces if all persons do,
        and is simulated, carries a device or heeds if any does.
        """
        everybody, first = crew.values(), next(iter(crew.values()))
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
            heeds=any(one.heeds for one in everybody),
            says=tuple(remark for one in everybody for remark in one.says),
        )

    def for_person(self, name: str) -> Mission:
        """The mission as if this person of the crew were the only one; for all code that is about one person.

        The known bias of that person's radio is listed under ``agent``. Raises KeyError if the crew has no such person.
        """
        if not self.crew:
            return self
        bias_m = self.ranging.bias_m
        ranging = msgspec.structs.replace(self.ranging, bias_m=bias_m | {"agent": bias_m.get(name, 0.0)})
        return msgspec.structs.replace(self.with_crew({name: self.crew[name]}), ranging=ranging)

    @property
    def robots(self) -> tuple[RosterEntry, ...]:
        """The robots, in roster order."""
        return tuple(entry for entry in self.roster if entry.role == "robot")


def read_mission(file: Path) -> Mission:
    """The mission of a file.

    Raises:
        OSError: the file cannot be read.
        msgspec.DecodeError: it is damaged, or of another version.
    """
    mission = msgspec.json.decode(file.read_bytes(), type=Mission)
    return _refer_to_folders(mission, lambda folder: str((file.parent.resolve() / folder).resolve()))


def write_mission(file: Path, mission: Mission) -> None:
    """Write a mission as it runs, so that its folder can be moved with those of drivers and keys. Raises OSError."""
    near = _refer_to_folders(mission.as_run(), lambda folder: os.path.relpath(folder, file.parent.resolve()))
    file.write_bytes(msgspec.json.format(msgspec.json.encode(near), indent=1))


def _refer_to_folders(mission: Mission, refer: Callable[[str], str]) -> Mission:
    """The same mission with other names for the folders of its drivers, policy and keys."""
    drivers = {
        robot: msgspec.structs.replace(choice, folder=refer(choice.folder)) if choice.folder else choice
        for robot, choice in mission.drivers.items()
    }
    policy = mission.policy
    if policy is not None and policy.folder:
        policy = msgspec.structs.replace(policy, folder=refer(policy.folder))
    keys = refer(mission.keys) if mission.keys else ""
    return msgspec.structs.replace(mission, drivers=drivers, policy=policy, keys=keys)
