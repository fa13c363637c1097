"""What every peer is told before a mission, as small values. A component takes only the values that it needs.

:func:`agents.mission.brief` makes these values from a mission. A briefing leaves out what only a simulation knows: how
the persons behave, how wheels slip, and the true errors of the simulated radios. Positions are metres in the map frame.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, Final, Literal, TypeAlias

import msgspec

from agents.core.naming import Naming
from agents.core.plug_ins import EstimatorChoice, PolicyChoice
from agents.core.scanner_limits import ScannerLimits
from agents.core.wheel_limits import BUILT_IN_LIMITS, WheelLimits
from planning.footprint import Box, Footprint
from planning.world.door_radii import DoorRadii
from planning.world.zone import Zone
from protocol.carrying.channels import ChannelKind
from protocol.election.roster import Roster
from protocol.messages import Point, TreeMethod

if TYPE_CHECKING:
    from agents.core.radio import Radio

CHARGES_WITHIN_M: Final = 4.0
"""Greatest straight-line distance from the base station at which a standing robot charges."""

POSE_AGE_S: Final = 0.25
"""If the tracked agent is a robot, its peer publishes no pose that is older than this."""

MATCHED_M: Final = 0.1
"""Greatest error of a pose, perpendicular to nearby walls, after a scan has been matched to those walls."""

LEAST_PACE: Final = 0.5
"""A ratio of a robot's speed to a person's speed. Below this ratio, robots can follow only a person who waits."""

CHARGE_S: Final = 1800.0
"""Time that an empty battery takes to charge, unless the scenario gives it."""

Tag: TypeAlias = Literal["helmet", "body"]
"""Where a person wears the ranging tag."""

SHORTEST_M: Final = 0.35
"""Greatest length by which a range to a worn tag is too short. This bound holds for all 18,611 published ranges that
were measured without a line of sight."""

LONGER_M: Final[Mapping[Tag, float]] = {"helmet": 0.7, "body": 1.65}
"""Length by which a range with a line of sight may be too long, in addition to ``SHORTEST_M``. The bound for the helmet
holds for 99.9 % of the published ranges with a line of sight. The bound for the body holds for more than 99 % of the
ranges that pass through the body (:mod:`agents.simulated.building_ranges`)."""


def matched_error_m(pose_error_m: float, pose_noise_m: float) -> float:
    """Greatest error of a pose towards nearby walls, for a robot with a scanner.

    Scan matching corrects the drift and the jumps of the pose. It cannot correct the noise between two scans.
    """
    return min(pose_error_m, max(MATCHED_M, 3.0 * pose_noise_m))


class RobotTraits(msgspec.Struct, frozen=True, kw_only=True):
    """What the team knows of one robot."""

    radius_m: float
    speed_m_s: float
    pose_error_m: float = 0.0
    """Greatest distance between the robot's true position and its pose."""
    pose_noise_m: float = 0.0
    """Standard deviation, on each axis, of the part of the pose error that is independent from pose to pose."""
    tracking_error_m: float = 0.0
    """Greatest distance between the robot's pose and a path that it follows."""
    braking_s: float = 0.0
    """Longest time for which the robot drives on after a command to stop."""
    braking_m: float = 0.0
    """Greatest distance that the robot covers after a command to stop."""
    fixed_margin_m: float | None = None
    """The robot's :attr:`margin_m`; None: the sum of the pose error and the tracking error."""
    door_margin_m: float | None = None
    """The margin towards the jambs of a narrow door; None: the robot needs its whole margin there too."""
    scanner: bool = False
    ranges: bool = True
    """Whether the robot has a ranging radio."""
    range_bound_m: float = 0.2
    """Greatest error of the robot's ranges."""
    battery_s: float | None = None
    """Driving time on a full charge; None if the scenario does not give it."""
    charge_s: float = CHARGE_S
    climb_m_s: float | None = None
    """The robot's horizontal speed on stairs; None if it cannot take stairs."""
    has_driver: bool = False
    """Whether a user's driver moves the robot. Otherwise it has a built-in body."""
    reverses: bool = True
    """Whether the robot may drive backwards, if it has wheels."""
    wheel_limits: WheelLimits = BUILT_IN_LIMITS
    """The wheels' limits according to the scenario. A driver's own limits take precedence."""
    scanner_limits: ScannerLimits | None = None
    """The scanner's limits according to the scenario; None if it gives none."""
    footprint: Footprint = ()
    """The robot's outline within ``radius_m``; empty if the robot is steered as a disc."""

    @property
    def box(self) -> Box:
        """The bounding rectangle of the robot's footprint."""
        return Box.around(self.footprint, self.radius_m)

    @property
    def wall_error_m(self) -> float:
        """Greatest error of the robot's distance from nearby walls and their corners."""
        return matched_error_m(self.pose_error_m, self.pose_noise_m) if self.scanner else self.pose_error_m

    @property
    def margin_m(self) -> float:
        """How far the robot's body may be from its path."""
        return self.pose_error_m + self.tracking_error_m if self.fixed_margin_m is None else self.fixed_margin_m

    @property
    def clear_radius_m(self) -> float:
        """The radius that is kept clear around the robot's position on its path: the sum of its radius and margin."""
        return self.radius_m + self.margin_m

    @property
    def steers_by_walls(self) -> bool:
        """Whether the robot's margins rely on its scanner to correct its pose."""
        return self.scanner and (self.pose_error_m > MATCHED_M or self.door_margin_m is not None)


@dataclass(frozen=True, kw_only=True)
class Person:
    """What the team knows of one person."""

    name: str
    is_named: bool
    """Whether the scenario names the person. Only then do orders, plans, reports and recorded paths use the name."""
    start: Point
    radius_m: float
    speed_m_s: float
    """Greatest speed."""
    announces: bool
    """Whether the agent announces its position, and its path if it has one. Otherwise the team has only ranges."""
    simulated: bool
    """Whether the person is simulated. A process then answers the built-in ranging radios for the person."""
    is_located: bool = True
    """False if the person neither announces nor is ranged. The team then knows only which radios hear the person."""
    range_bias_m: float = 0.0
    """Known length by which all ranges to this person read too long."""
    priority: int = 0
    """If there are too few robots, the team keeps contact with the persons who have the higher priorities."""
    enters_s: float = 0.0
    leaves_s: float | None = None
    """Mission times at which the person comes in (``enters_s``), and starts to leave (``leaves_s``)."""
    tag_height_m: float | None = None
    """Height of a standing person's tag, for the built-in ranging radio. If this is None, that radio measures
    horizontal distances."""
    has_steps: bool = False
    """Whether the person's device counts steps. The team then tracks the person even without a ranging kit."""
    north_rad: float | None = None
    """The direction of north, counter-clockwise from the map's x axis. If this is None, a compass cannot give a heading
    on the map."""
    is_robot: bool = False
    """Whether the agent is a robot that reports its own pose. It then :attr:`announces`, perhaps with an empty path."""
    pose_error_m: float = 0.0
    """Greatest distance between an announced position and the agent's true position at the time of sending."""

    @property
    def called(self) -> str:
        """The agent's name in a text that is known to be about this agent: "the person", or the robot's name."""
        return Naming.of({self.name: self}).about(self.name)


@dataclass(frozen=True, kw_only=True)
class RouterTraits:
    """What the team knows of one router that runs Sightline. Exactly one of the two fields is given."""

    position: Point | None = None
    """Where the router has been placed before the mission."""
    carried_by: str | None = None
    """The person or robot that carries the router at the start."""


@dataclass(frozen=True, kw_only=True)
class Team:
    """The members of a mission: the base station, the robots, the routers, and a crew of one or more persons."""

    base: str
    """Name of the base station."""
    robots: Mapping[str, RobotTraits]
    persons: Mapping[str, Person]
    starts: Mapping[str, Point]
    """Name → start position of each member, in the order of the roster."""
    peers: tuple[str, ...]
    """The names of the members that run a process. A real person without a device has no process."""
    voters: Roster
    envelope: RobotTraits
    """Bounds that hold for every robot: the greatest size, speed, errors and braking in the team. The envelope has each
    piece of equipment that any robot has."""
    nodes_per_robot: int = 0
    """Number of small routers that each robot carries and can drop."""
    routers: Mapping[str, RouterTraits] = field(default_factory=dict)
    """The routers that are peers. :attr:`agents.core.radio.Radio.routers` also lists routers without Sightline."""

    @property
    def base_position(self) -> Point:
        """The position of the base station."""
        return self.starts[self.base]

    def traits_of(self, voter: str) -> RobotTraits:
        """The traits of a robot. The base station gets the envelope, and always has a ranging radio."""
        return self.robots.get(voter) or msgspec.structs.replace(self.envelope, ranges=True)

    @property
    def is_outpaced(self) -> bool:
        """Whether even the fastest robot has less than half of a person's speed, so that the person has to wait."""
        return self.envelope.speed_m_s < LEAST_PACE * self.person_speed_m_s

    def speed_of(self, voter: str) -> float:
        """The greatest speed of a robot, m/s; 0 for the base station."""
        return self.robots[voter].speed_m_s if voter in self.robots else 0.0

    @cached_property
    def radios(self) -> tuple[str, ...]:
        """The names of the voters that have a ranging radio."""
        return tuple(voter for voter in self.voters.voters if self.traits_of(voter).ranges)

    @cached_property
    def least_robot_speed_m_s(self) -> float:
        """The speed of the slowest robot."""
        return min((one.speed_m_s for one in self.robots.values()), default=self.envelope.speed_m_s)

    @cached_property
    def unsure_m(self) -> float:
        """The greatest part of a robot's pose error that its margin lacks, because scans correct it towards walls."""
        return max(robot.pose_error_m - robot.wall_error_m for robot in self.robots.values() or [self.envelope])

    @cached_property
    def door_radii(self) -> DoorRadii:
        """The least distances between walls and the robots' paths."""
        robots = self.robots.values() or [self.envelope]
        return DoorRadii.of((one.box, one.margin_m, one.door_margin_m) for one in robots)

    @cached_property
    def first_person(self) -> Person:
        """The first person of the roster. A message that names no person is about this person."""
        return next(iter(self.persons.values()))

    @cached_property
    def naming(self) -> Naming:
        """The words for the agents in texts for users."""
        return Naming.of(self.persons)

    @cached_property
    def named_persons(self) -> tuple[str, ...]:
        """The persons whose names appear in messages. Empty if the scenario has a single, unnamed person."""
        return tuple(name for name, one in self.persons.items() if one.is_named)

    @cached_property
    def person_speed_m_s(self) -> float:
        """The speed of the fastest person."""
        return max(one.speed_m_s for one in self.persons.values())

    @cached_property
    def person_radius_m(self) -> float:
        """The radius of the largest person."""
        return max(one.radius_m for one in self.persons.values())

    @cached_property
    def all_announce(self) -> bool:
        """Whether every person announces. A chain may then end at a router, although a router measures no ranges."""
        return all(one.announces for one in self.persons.values())


@dataclass(frozen=True, kw_only=True)
class Rates:
    """How often peers act, and how long they wait."""

    control_hz: float
    """Rate of the control loops, of the recording's tracks, and of the messages ``state`` and ``intent``."""
    heartbeat_hz: float
    planning_period_s: float
    """Longest time between two checks by the leader that the deployment still keeps contact."""
    retreat_after_s: float
    """Time without a leader after which robots drive back along their paths."""


class Ranging(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """What the team knows of its ranging radios, and how far the peers' clocks can differ."""

    kit: bool = True
    """Whether the team has ranging radios at all."""
    rate_hz: float = 4.0
    """Rate at which each robot and the base station measure."""
    bound_m: float = 0.2
    """Greatest error of a range that peers assume."""
    clock_bound_s: float = 0.05
    """Greatest difference between the clocks of any two peers."""
    through_walls: bool = False
    """Whether the radio answers through walls, so that a range does not prove a line of sight. The team can also detect
    such ranges by itself."""
    needs_sight: bool = False
    """Whether walls are known to stop the radio. If this is False, the team allows for ranges through walls, until it
    has learned that no such ranges occur."""
    outliers: float = 0.05
    """Share of ranges that may be wrong by any amount. If more are wrong, the team doubts ``bound_m``."""
    bias_m: dict[str, float] = {}
    """Name of a ranging peer or a ranged person → known length by which its ranges read too long. The biases of both
    ends add up."""
    scale: dict[str, float] = {}
    """Name of a peer → measured metres per true metre, if known."""
    tag: Tag | None = None
    """Where the persons wear their tags. Ranges then have one-sided errors
    (:mod:`agents.belief.locating.one_sided_set`).
    None: ``bound_m`` holds on both sides."""
    at_tag: bool = False
    """Whether the tags measure the ranges, which the persons' peers then forward
    (:mod:`agents.belief.locating.tag_side`)."""
    radios_at_once: int | None = None
    """Number of radios that a measuring tag ranges at a time; None: all."""
    rise_m: float = 0.0
    """The greatest difference in height between a radio and a tag, in any posture of the person. Each height is
    measured from the local floor."""

    @property
    def longer_m(self) -> float:
        """Length by which a range in sight may be too long, in addition to ``bound_m``."""
        return 0.0 if self.tag is None else LONGER_M[self.tag]

    def corrected(self, peer: str, range_m: float, bound_m: float, more_bias_m: float = 0.0) -> tuple[float, float]:
        """Return a peer's range and bound without known bias and scale. ``more_bias_m`` is the other end's bias."""
        bias_m = self.bias_m.get(peer, 0.0) + more_bias_m
        scale = self.scale.get(peer, 1.0)
        if (bias_m, scale) == (0.0, 1.0):
            return range_m, bound_m
        return max(0.0, (range_m - bias_m) / scale), bound_m / min(1.0, scale)


@dataclass(frozen=True, kw_only=True)
class PlanningChoices:
    """The scenario's choices for the leader. The fields are those of :class:`agents.mission.Mission`."""

    policy: PolicyChoice | None
    motion: Literal["steering", "stages"]
    placements: Literal["cells", "points"]
    spacing_m: float | None
    decomposition: Literal["inflection", "aspect"]
    search: Literal["chain", "exact", "one-edge", "fixed"]
    topology: TreeMethod
    redundancy: int
    leave_chain_to_find: bool
    needs_majority: bool = False
    without: tuple[str, ...] = ()


@dataclass(frozen=True, kw_only=True)
class Briefing:
    """All values of a briefing. Only factories, the leader and the planning tables need them together."""

    team: Team
    rates: Rates
    ranging: Ranging
    radio: Radio
    planning: PlanningChoices
    channels: Mapping[str, ChannelKind]
    """The channels for users' data besides the built-in ones."""
    seed: int
    estimator: EstimatorChoice | None = None
    """The estimator that locates the persons; None: the built-in track."""
    zones: tuple[Zone, ...] = ()
    """The areas that robots keep out of, or in which they drive slowly."""

    @cached_property
    def drives_in_parts(self) -> bool:
        """Whether a partition may drive without a majority. Scanners then keep its robots clear of all other robots."""
        has_scanners = all(one.scanner for one in self.team.robots.values()) and bool(self.team.robots)
        return has_scanners and self.planning.motion == "steering" and not self.planning.needs_majority
