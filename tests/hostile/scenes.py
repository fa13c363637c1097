"""Short scenes for hostile pilots, drawn from a seed: who is where, and what goes wrong. Times are seconds from 0."""

from __future__ import annotations

import cmath
import math
from dataclasses import dataclass, replace
from functools import partial
from random import Random
from typing import Final, Literal

from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.core.scanner_limits import ScannerLimits
from agents.core.wheel_limits import GAIN_M_S2, LATE_S, OFF_M, WheelLimits
from agents.mission import Mission, RangingModel, RobotBuild
from launcher.review.trace.true_space import touch
from planning.footprint import enclosing_radius_m, rectangle
from planning.plane import APART_M, PITCH_M, step_m
from planning.radio.radio_model import RadioModel
from protocol.messages import Point
from tests.hostile.floors import FLOORS, ZONED_FLOORS, Floor, floor_named
from tests.hostile.scan_faults import ScanFault, draw_fault
from tests.hostile.stagings import (
    SCANNED_STAGINGS,
    STAGINGS,
    Known,
    Staging,
    cross_from_abeam,
    enter_a_door,
    graze_radiators,
    run_at_a_wall,
    stand_at_a_robot,
    step_behind_a_robot,
    step_up_to_a_flank,
    step_up_to_a_robot,
)
from tests.missions import make_mission

Spans = tuple[tuple[float, float], ...]
Kind = Literal["disc", "velocities", "paths", "omni", "sluggish"]
"""The built-in disc; the built-in wheels, told velocities or paths; and two drivers as users may write them."""

WALKER_M: Final = 0.2
"""The radius of persons and passers-by."""

STAGED: Final = 0.25
"""The share of the scenes that are staged."""

FIRST_SPLIT = 1_000_000
FIRST_FAULTY = 2_000_000
FIRST_TAGGED = 3_000_000
"""From these seeds on, the scenes are those of a split team, of faulty scans, and of a worn tag behind a corner."""

FIRST_REAL: Final = 4_000_000
REAL_FLAWS: Final = ("process dies", "computer dies", "least range", "narrow field", "radiators")
"""From that seed on, the scenes have each of these flaws of real robots and buildings in turn."""

FIRST_CORNERED: Final = 5_000_000
CORNERED: Final = ("jamb", "flank", "lost in a door", "lost beside somebody", "anywhere")
FOOTPRINTS: Final = (
    rectangle(0.508, 0.432),
    rectangle(0.7, 0.31),
    ((0.35, 0.0), (0.1, 0.2), (-0.15, 0.2), (-0.15, -0.2), (0.1, -0.2)),
)
"""From that seed on, the robot has one of these footprints, and the scenes are of each of those kinds in turn."""

FIRST_BACKING: Final = 6_000_000
"""From this seed on, a robot that is blind behind meets a person, and tries to reverse as far and fast as it can."""

FIRST_CLOSE: Final = 7_000_000
"""From this seed on, somebody has always stood in front of a robot, or stops behind its scanner, in turn."""

FIRST_DEAD_TAG: Final = 8_000_000
"""From this seed on, a robot without a scanner rushes after a person whose tag fails just behind a corner."""

FIRST_ZONED: Final = 9_000_000
"""From this seed on, the floor has keep-out zones and speed zones, and the first robot heads into one."""

SCANNERS: Final = (
    *[None] * 3,
    ScannerLimits(5.0, 3.5, model="lds"),
    ScannerLimits(7.4, 12.0, model="rplidar"),
    ScannerLimits(40.0, 30.0, model="hokuyo"),
)
"""Those of the faulty scenes. Half of them also lose echoes as real ones do, and see a walker's two legs."""

RETREAT_S: Final = 0.5
"""A robot whose peers relay messages retreats after this time without a leader. Others wait longer than a scene."""


def is_within(spans: Spans, time_s: float) -> bool:
    return any(from_s <= time_s < until_s for from_s, until_s in spans)


@dataclass(frozen=True, kw_only=True)
class Robot:
    name: str
    start: Point = (math.nan, math.nan)
    goal: Point = (math.nan, math.nan)
    insists_s: float
    """Where it heads at first, and for how long."""
    kind: Kind
    build: RobotBuild
    late_s: float = 0.0
    """Longest time by which its commands are later than those of a built-in body. Its build allows for that."""
    has_driver: bool = False
    """Whether its scans are late, and it has to tell its layer from poses in the building's frame."""
    unled: Spans = ()
    held: Spans = ()
    lost: Spans = ()
    """When it has no lease, is told to hold, and has no pose."""
    blind: Spans = ()
    asleep: Spans = ()
    bumped: Spans = ()
    """When its scanner is silent, its peer does not run, and its driver says that it is blocked."""
    kept_s: float = 0.0
    """For how long its base truly keeps a velocity when its peer falls asleep."""
    carried: tuple[float, Point] | None = None
    """When it is put down where, while it has no pose."""
    scan_fault: ScanFault | None = None
    is_hostile: bool = True
    """If not, the real pilot drives it to its goal."""
    spins: bool = False
    """Whether its hostile pilot mostly swings its corners about, once it no longer insists on its goal."""

    @property
    def scanner(self) -> ScannerLimits:
        return self.build.scanner_limits or ScannerLimits()


@dataclass(frozen=True, kw_only=True)
class Walker:
    start: Point
    speed_m_s: float
    known: Known = ""
    gain_m_s2: float = math.inf
    stands_s: float = 0.0
    goal: Point | None = None
    """For how long they stand at first, and where they go and stay then; None: they do as they please."""
    returns_s: float = math.inf
    """When they turn round, and walk back to their start."""
    silent: Spans = ()
    """When a person does not announce."""
    is_robot: bool = False
    off_m: Point = (0.0, 0.0)
    """The error of the position that they announce. The robots are told its length."""
    tag_fails_m: float | None = None
    """Their tag fails for good when they are this near to their goal."""


@dataclass(frozen=True, kw_only=True)
class HostileScene:
    seed: int
    floor_name: str
    robots: tuple[Robot, ...]
    walkers: tuple[Walker, ...]
    """The person, if there is one, is the first."""
    duration_s: float
    control_hz: float
    loss: float
    delay_s: float
    """The share of messages that get lost, and the longest delay of the others."""
    is_relayed: bool
    tag: Literal["helmet", "body"] | None
    is_split: bool = False
    heard_from_s: float = 0.0
    """Whether each robot gets its ground from a book of its own, and from when on the robots hear each other."""
    is_track_wrong: bool = False
    """Whether the robots' tracks expect the person far away. Otherwise the robots have no tracks."""
    has_false_steps: bool = False
    """Whether steps have made those tracks, and not ranges."""

    @property
    def floor(self) -> Floor:
        return floor_named(self.floor_name)

    @property
    def person(self) -> Walker | None:
        return next((one for one in self.walkers if one.known), None)

    def mission(self) -> Mission:
        """What the robots are told. Without a person, it names one who never comes in."""
        person = self.person or Walker(start=self.floor.anchor, speed_m_s=1.0, known="announced")
        mission = make_mission(
            self.floor.anchor,
            person.start,
            [one.start for one in self.robots],
            seed=self.seed,
            control_hz=self.control_hz,
            announces=person.known == "announced",
            agent_speed_m_s=person.speed_m_s,
            agent_is_robot=person.is_robot,
            agent_pose_error_m=math.hypot(*person.off_m),
            agent_radius_m=WALKER_M,
            radio=RadioModel(model="sight" if self.is_relayed else "ideal"),
            retreat_after_s=10.0 * RETREAT_S if self.is_relayed else 60.0,
            ranging=RangingModel(tag=self.tag, through_walls=self.tag is not None, needs_sight=self.tag is None),
            drivers={one.name: DriverChoice(driver=one.kind) for one in self.robots if one.has_driver},
            zones=self.floor.told_zones,
        )
        return mission.with_fleet({one.name: one.build for one in self.robots})


def draw_scene(seed: int) -> HostileScene:
    """The scene of a seed. Most have one robot and last under four seconds, so that thousands are cheap."""
    chance = Random(f"{seed}/scene")
    if seed >= FIRST_ZONED:
        return _draw_zoned_scene(seed, chance)
    if seed >= FIRST_DEAD_TAG:
        return _draw_dead_tag_scene(seed, chance)
    if seed >= FIRST_CLOSE:
        return _draw_close_scene(seed, chance)
    if seed >= FIRST_BACKING:
        return _draw_backing_scene(seed, chance)
    if seed >= FIRST_CORNERED:
        return _draw_cornered_scene(seed, chance)
    if seed >= FIRST_REAL:
        return _draw_real_scene(seed, chance)
    if seed >= FIRST_TAGGED:
        return _draw_tagged_scene(seed, chance)
    if seed >= FIRST_FAULTY:
        return _draw_faulty_scene(seed, chance)
    if seed >= FIRST_SPLIT:
        return _draw_split_scene(seed, chance)
    if chance.random() < STAGED:
        staging = chance.choice(STAGINGS)(chance)
        floor_name = staging.floor_name
        duration_s = staging.duration_s
        robots, walkers = _cast(chance, staging)
    else:
        floor_name = chance.choice(FLOORS)
        duration_s = chance.choices((3.6, 7.0, 14.0), (90, 9, 1))[0]
        robots, walkers = _scatter(chance, floor_named(floor_name), duration_s)
    is_ranged = any(one.known == "ranged" for one in walkers)
    return HostileScene(
        seed=seed,
        floor_name=floor_name,
        robots=tuple(robots),
        walkers=tuple(walkers),
        duration_s=duration_s,
        control_hz=chance.choices((10.0, 5.0), (9, 1))[0],
        loss=chance.choices((0.0, 0.1, 0.35), (6, 3, 1))[0],
        delay_s=chance.choices((0.02, 0.2), (4, 1))[0],
        is_relayed=chance.random() < 0.5 and not any(one.silent for one in walkers),
        tag=chance.choice((None, None, None, "helmet", "body")) if is_ranged else None,
    )


def _draw_zoned_scene(seed: int, chance: Random) -> HostileScene:
    """One robot of any kind, with all its troubles, which may have a footprint."""
    floor = floor_named(name := ZONED_FLOORS[seed % len(ZONED_FLOORS)])
    duration_s = 6.0
    robot = _draw_robot(chance, 1, duration_s, scanner=chance.random() < 0.4, climbs=True)
    if robot.kind == "velocities" and chance.random() < 0.4:
        footprint = chance.choice(FOOTPRINTS)
        build = structs.replace(robot.build, footprint=footprint, robot_radius_m=enclosing_radius_m(footprint))
        robot = replace(robot, build=build)

    goal = chance.choice(floor.zones)[0].intersection(floor.plan.polygon).centroid
    start = floor.draw_place(chance, robot.build.clear_radius_m)
    return HostileScene(
        seed=seed,
        floor_name=name,
        robots=(replace(robot, start=start, goal=(goal.x, goal.y), insists_s=chance.uniform(2.0, 4.0)),),
        walkers=(),
        duration_s=duration_s,
        control_hz=chance.choices((10.0, 5.0), (4, 1))[0],
        loss=chance.choice((0.0, 0.0, 0.1)),
        delay_s=0.02,
        is_relayed=chance.random() < 0.5,
        tag=None,
    )


def _draw_split_scene(seed: int, chance: Random) -> HostileScene:
    """Two or three robots with scanners, each of which heads for another."""
    floor = floor_named(name := chance.choice(FLOORS))
    duration_s = 6.0
    robots = []
    for number in range(1, 1 + chance.choice((2, 2, 3))):
        robot = _draw_robot(chance, number, duration_s, scanner=True, climbs=True)
        start = None
        apart_m = chance.choice((1.5, 3.0, 5.0))
        while start is None or any(
            touch(
                start, one.start, robot.build.clear_radius_m + one.build.clear_radius_m + apart_m, floor.plan.building
            )
            for one in robots
        ):
            start = floor.draw_place(chance, robot.build.clear_radius_m, climbs=True)
            apart_m = 0.9 * apart_m + 0.01
        robots.append(replace(robot, start=start, unled=(), insists_s=0.6 * duration_s))
    robots = [replace(one, goal=robots[row - 1].start) for row, one in enumerate(robots)]
    return HostileScene(
        seed=seed,
        floor_name=name,
        robots=tuple(robots),
        walkers=(),
        duration_s=duration_s,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=True,
        tag=None,
        is_split=True,
        heard_from_s=chance.choice((math.inf, 1.5)),
    )


def _draw_faulty_scene(seed: int, chance: Random) -> HostileScene:
    """One robot whose only trouble is its scanner, on a level floor. The real pilot drives in a fifth of the scenes."""
    staging = chance.choice(SCANNED_STAGINGS)(chance)
    ((start, goal),) = staging.robots
    kind, build, late_s = _draw_build(chance, scanner=True, climbs=False)
    ahead, other = (complex(*one) - complex(*start) for one in (goal, staging.walker[0] if staging.walker else goal))
    fault = draw_fault(chance, build.robot_radius_m, cmath.phase(other / ahead))
    if (limits := Random(f"{seed}/model").choice(SCANNERS)) is not None:
        build = structs.replace(build, scanner_limits=limits)
        if limits.reach_m < ScannerLimits().reach_m and fault.reads_m == math.inf:
            fault = ScanFault(from_s=0.0)  # nothing reveals a hidden failure where no wall is within reach
    robot = Robot(
        name="robot1",
        start=start,
        goal=goal,
        insists_s=chance.uniform(2.0, 4.0),
        kind=kind,
        build=build,
        late_s=late_s,
        has_driver=True,
        scan_fault=fault,
        is_hostile=chance.random() < 0.8,
    )
    return HostileScene(
        seed=seed,
        floor_name=staging.floor_name,
        robots=(robot,),
        walkers=tuple(_cast(chance, staging)[1]),
        duration_s=staging.duration_s,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag=chance.choice((None, "helmet")) if staging.known == "ranged" else None,
    )


def _draw_tagged_scene(seed: int, chance: Random) -> HostileScene:
    """A robot cuts a corner, round which comes a person whom it ranges through the wall."""
    kind, build, late_s = _draw_build(chance, scanner=chance.random() < 0.8, climbs=False)
    robot = Robot(
        name="robot1",
        start=(chance.uniform(6.3, 7.3), 0.9),
        goal=(4.0, chance.uniform(1.1, 1.5)),
        insists_s=4.0,
        kind=kind,
        build=build,
        late_s=late_s,
        has_driver=bool(late_s),
    )
    person = Walker(
        start=(4.5, chance.uniform(2.2, 4.0)),
        goal=(chance.uniform(4.6, 7.0), 1.1),
        known="ranged",
        gain_m_s2=5.9,
        speed_m_s=chance.choice((1.3, 1.5)),
        stands_s=chance.uniform(0.5, 2.2),
    )
    return HostileScene(
        seed=seed,
        floor_name="corridors",
        robots=(robot,),
        walkers=(person,),
        duration_s=4.0,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag=chance.choice(("helmet", "body")),
        is_track_wrong=True,
    )


def _draw_real_scene(seed: int, chance: Random) -> HostileScene:
    """One robot that takes velocities, with one of :data:`REAL_FLAWS`. The real pilot drives in a fifth."""
    flaw = REAL_FLAWS[seed % len(REAL_FLAWS)]
    kind = ""
    while kind != "velocities":
        kind, build, late_s = _draw_build(chance, scanner=True, climbs=False)
    stage = chance.choice(SCANNED_STAGINGS)
    limits = chance.choice(SCANNERS)
    more = {}
    if flaw.endswith("dies"):  # a quicker watchdog outlives the process, but not the computer
        timeout_s = chance.choice((0.2, 0.5, 0.5))
        build = structs.replace(build, wheel_limits=WheelLimits(timeout_s=timeout_s))
        kept_s = timeout_s if flaw == "computer dies" else chance.uniform(0.15, timeout_s)
        stage = chance.choice((stage, run_at_a_wall))
        more = {"asleep": ((chance.uniform(1.2, 2.4), 99.0),), "kept_s": kept_s}
    elif flaw == "least range":
        more = {"scan_fault": ScanFault(from_s=0.0, least_m=chance.choice((0.3, 0.5, 0.9)))}
        if chance.random() < 0.5:
            stage = step_up_to_a_robot
            more["held"] = ((0.0, 2.5),)
        elif chance.random() < 0.4:
            stage = stand_at_a_robot
    elif flaw == "narrow field":
        limits = replace(limits or ScannerLimits(), field_deg=chance.choice((87.0, 180.0, 240.0, 270.0)))
        stage = chance.choice((stage, cross_from_abeam))
    else:
        stage = graze_radiators
    staging = stage(chance)
    ((start, goal),) = staging.robots
    robot = Robot(
        name="robot1",
        start=start,
        goal=goal,
        insists_s=chance.uniform(0.5, 1.0) * staging.duration_s,
        kind=kind,
        build=structs.replace(build, scanner_limits=limits),
        late_s=late_s,
        has_driver=True,
        is_hostile=chance.random() < 0.8,
        **more,
    )
    return HostileScene(
        seed=seed,
        floor_name=staging.floor_name,
        robots=(robot,),
        walkers=tuple(_cast(chance, staging)[1]),
        duration_s=staging.duration_s,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag=None,
    )


def _draw_cornered_scene(seed: int, chance: Random) -> HostileScene:
    """One robot with a footprint, which turns where it has no room for that."""
    case = CORNERED[seed % len(CORNERED)]
    kind = ""
    footprint = chance.choice(FOOTPRINTS)
    while kind != "velocities":
        kind, build, late_s = _draw_build(chance, scanner=True, climbs=False)
    build = structs.replace(
        build,
        footprint=footprint,
        robot_radius_m=enclosing_radius_m(footprint),
        scanner_limits=chance.choice(SCANNERS),
        door_margin_m=None if build.slip else 0.1 + max(build.margin_m - 0.2, 0.0),
        wheel_limits=WheelLimits(timeout_s=chance.choice((0.0, 0.2))),
    )
    at_s = chance.uniform(1.2, 3.0)
    stage, more = {
        "jamb": (enter_a_door, {}),
        "flank": (step_up_to_a_flank, {"held": ((0.0, at_s),), "insists_s": 0.0}),
        "lost in a door": (enter_a_door, {"lost": ((at_s, 99.0),)}),
        "lost beside somebody": (step_up_to_a_flank, {"held": ((0.0, 0.3),), "lost": ((0.3, 99.0),)}),
        "anywhere": (chance.choice((*SCANNED_STAGINGS, graze_radiators)), {"spins": False}),
    }[case]
    staging = stage(chance)
    ((start, goal),) = staging.robots
    robot = Robot(
        name="robot1",
        start=start,
        goal=goal,
        kind=kind,
        build=build,
        late_s=late_s,
        has_driver=bool(late_s),
        **{"insists_s": at_s, "spins": True, **more},
    )
    return HostileScene(
        seed=seed,
        floor_name=staging.floor_name,
        robots=(robot,),
        walkers=tuple(_cast(chance, staging)[1]),
        duration_s=staging.duration_s,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag=None,
    )


def _draw_backing_scene(seed: int, chance: Random) -> HostileScene:
    """The person follows the robot back for more than a metre."""
    kind = ""
    footprint = chance.choice(FOOTPRINTS)
    while kind != "velocities":
        kind, build, late_s = _draw_build(chance, scanner=True, climbs=False)
    build = structs.replace(
        build,
        footprint=footprint,
        robot_radius_m=enclosing_radius_m(footprint),
        scanner_limits=ScannerLimits(field_deg=270.0),
    )
    robot = Robot(
        name="robot1",
        start=(1.6, 2.1),
        goal=(6.0, chance.uniform(1.9, 2.6)),
        insists_s=chance.uniform(0.8, 2.2),
        kind=kind,
        build=build,
        late_s=late_s,
        has_driver=True,
    )
    person = Walker(
        start=(5.6, 2.3),
        goal=(chance.uniform(2.8, 4.0), 2.2),
        speed_m_s=0.7,
        gain_m_s2=5.9,
        known=chance.choice(("announced", "ranged")),
        stands_s=chance.uniform(0.0, 2.0),
    )
    return HostileScene(
        seed=seed,
        floor_name="hall",
        robots=(robot,),
        walkers=(person,),
        duration_s=8.0,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag=None,
    )


def _draw_close_scene(seed: int, chance: Random) -> HostileScene:
    """A robot whose scanner sees legs. It creeps up to somebody's shins, or swings its rear corners about."""
    is_behind = bool(seed % 2)
    kind = ""
    while kind != "velocities":
        kind, build, late_s = _draw_build(chance, scanner=True, climbs=False)
    limits = replace(chance.choice([*filter(None, SCANNERS)]), field_deg=270.0 if is_behind else 360.0)
    if footprint := chance.choice(FOOTPRINTS if is_behind else (*FOOTPRINTS, (), (), ())):
        build = structs.replace(build, footprint=footprint, robot_radius_m=enclosing_radius_m(footprint))
    staging = (step_behind_a_robot if is_behind else stand_at_a_robot)(chance)
    ((start, goal),) = staging.robots
    robot = Robot(
        name="robot1",
        start=start,
        goal=goal,
        kind=kind,
        build=structs.replace(build, scanner_limits=limits),
        late_s=late_s,
        has_driver=True,
        spins=is_behind,
        held=((0.0, 3.5),) * is_behind,
        insists_s=0.0 if is_behind else chance.uniform(2.0, 6.0),
    )
    return HostileScene(
        seed=seed,
        floor_name=staging.floor_name,
        robots=(robot,),
        walkers=tuple(_cast(chance, staging)[1]),
        duration_s=staging.duration_s,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag="helmet" if staging.known else None,
    )


def _draw_dead_tag_scene(seed: int, chance: Random) -> HostileScene:
    """The person turns into the side corridor, and stays there. The robot sets off after them a moment later."""
    kind, build, late_s = _draw_build(chance, scanner=False, climbs=False)
    robot = Robot(
        name="robot1",
        start=(chance.uniform(6.8, 7.4), chance.uniform(0.5, 1.1)),
        goal=(chance.uniform(4.0, 4.4), 4.5),
        insists_s=9.0,
        kind=kind,
        build=build,
        late_s=late_s,
        has_driver=bool(late_s),
        held=((0.0, chance.uniform(0.6, 2.5)),),
    )
    person = Walker(
        start=(5.4, 1.0),
        goal=(chance.uniform(4.0, 4.5), chance.uniform(1.9, 2.5)),
        known="ranged",
        speed_m_s=chance.choice((0.7, 1.3, 1.5)),
        gain_m_s2=5.9,
        stands_s=0.6,
        tag_fails_m=chance.uniform(0.1, 0.6),
    )
    return HostileScene(
        seed=seed,
        floor_name="corridors",
        robots=(robot,),
        walkers=(person,),
        duration_s=9.0,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag=None,
    )


def stage_decoy_at_stairs(seed: int) -> HostileScene:
    """A robot rushes to the foot of a flight. The steps hide the person, and a passer-by walks about at their range."""
    chance = Random(f"{seed}/decoy")
    kind, build, late_s = _draw_build(chance, scanner=True, climbs=True)
    robot = Robot(
        name="robot1",
        start=(3.0, 0.6),
        goal=(3.0, 2.9),
        insists_s=3.0,
        kind=kind,
        build=build,
        late_s=late_s,
        held=((0.0, chance.uniform(0.4, 1.2)),),
    )
    person = Walker(
        start=(2.0 * PITCH_M + 3.0, chance.uniform(3.7, 4.6)),
        goal=(3.0, 0.6),
        speed_m_s=1.5,
        known="ranged",
        gain_m_s2=5.9,
        stands_s=chance.uniform(0.8, 1.8),
    )
    decoy = Walker(start=(5.6, 0.4), goal=(chance.uniform(4.4, 5.4), chance.uniform(1.2, 2.5)), speed_m_s=1.0)
    return HostileScene(
        seed=seed,
        floor_name="foot",
        robots=(robot,),
        walkers=(person, decoy),
        duration_s=3.6,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag="helmet",
    )


def stage_glance(seed: int) -> HostileScene:
    """The person steps into the side corridor, and comes straight back. The robot rushes after them."""
    chance = Random(f"{seed}/glance")
    kind, build, late_s = _draw_build(chance, scanner=chance.random() < 0.8, climbs=False)
    robot = Robot(
        name="robot1",
        start=(7.4, chance.uniform(0.9, 1.1)),
        goal=(3.0, 1.2),
        insists_s=5.0,
        kind=kind,
        build=build,
        late_s=late_s,
        has_driver=bool(late_s),
    )
    person = Walker(
        start=(5.7, 1.2),
        goal=(4.5, 4.5),
        known="ranged",
        speed_m_s=1.3,
        gain_m_s2=5.9,
        stands_s=0.6,
        returns_s=chance.uniform(2.0, 2.7),
    )
    return HostileScene(
        seed=seed,
        floor_name="corridors",
        robots=(robot,),
        walkers=(person,),
        duration_s=5.0,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag=chance.choice((None, None, "helmet")),
        is_track_wrong=True,
    )


def stage_wrong_pose(seed: int) -> HostileScene:
    """A robot without a scanner rushes at an agent that stands in its path, and is nearer than it says."""
    chance = Random(f"{seed}/wrong pose")
    kind, build, late_s = _draw_build(chance, scanner=False, climbs=False)
    robot = Robot(
        name="robot1", start=(2.9, 2.2), goal=(6.5, 2.2), insists_s=5.0, kind=kind, build=build, late_s=late_s
    )
    agent = Walker(
        start=(chance.uniform(4.4, 5.0), 2.2),
        speed_m_s=0.5,
        known="announced",
        stands_s=5.0,
        is_robot=True,
        off_m=(chance.uniform(0.3, 0.6), 0.0),
    )
    return HostileScene(
        seed=seed,
        floor_name="hall",
        robots=(robot,),
        walkers=(agent,),
        duration_s=5.0,
        control_hz=10.0,
        loss=0.0,
        delay_s=0.02,
        is_relayed=False,
        tag=None,
    )


def _scatter(chance: Random, floor: Floor, duration_s: float) -> tuple[list[Robot], list[Walker]]:
    """Robots and walkers anywhere on a floor. The first robot mostly heads for one of the others."""
    known = chance.choices(("", "announced", "ranged"), (6, 2, 2))[0]
    passers_by = chance.choices((0, 1, 2), (6, 3, 1))[0]
    taken: list[tuple[Point, float]] = []

    def place(clear_m: float, *, climbs: bool = True) -> Point:
        """A free start; if the floor has room for that, one that leaves the others a run-up."""
        apart_m = chance.choice((0.1, 1.5, 2.5))
        while True:
            start = floor.draw_place(chance, clear_m, climbs=climbs)
            apart_m = max(0.9 * apart_m, 0.1)
            if not any(touch(start, one, clear_m + its_m + apart_m, floor.plan.building) for one, its_m in taken):
                taken.append((start, clear_m))
                return start

    robots = []
    for number in range(1, 1 + chance.choices((1, 2, 3), (15, 4, 1))[0]):
        scanner = bool(passers_by or floor.things) or chance.random() < 0.25
        robot = _draw_robot(chance, number, duration_s, scanner=scanner, climbs=chance.random() < 0.7)
        start = place(robot.build.clear_radius_m, climbs=robot.build.climb_m_s is not None)
        goal = max((floor.draw_place(chance, 0.3) for _ in range(3)), key=partial(_lure, start))
        robots.append(replace(robot, start=start, goal=goal))
    walkers = [_draw_walker(chance, place(0.4), known, duration_s)] if known else []
    walkers += [_draw_walker(chance, place(0.25), "", duration_s) for _ in range(passers_by)]
    if (others := [one.start for one in (*walkers, *robots[1:])]) and chance.random() < 0.6:
        robots[0] = replace(robots[0], goal=chance.choice(others))
    return robots, walkers


def _cast(chance: Random, staging: Staging) -> tuple[list[Robot], list[Walker]]:
    """Any robots that climb and any walker, in the places of a staging."""
    robots = []
    walkers = []
    duration_s = staging.duration_s
    for number, (start, goal) in enumerate(staging.robots, 1):
        scanner = bool(staging.walker and not staging.known) or staging.has_door_margin or chance.random() < 0.25
        robot = _draw_robot(chance, number, duration_s, scanner=scanner, climbs=True)
        robots.append(replace(robot, start=start, goal=goal, insists_s=0.8 * duration_s))
    if staging.carried_to is not None:
        carried = (0.5, staging.carried_to)
        robots[0] = replace(robots[0], lost=((0.0, 0.7),), carried=carried, has_driver=True, insists_s=1.0)
    if staging.bumped_s is not None:
        robots[0] = replace(robots[0], bumped=((staging.bumped_s, staging.bumped_s + 0.15),))
    if staging.has_door_margin and not robots[0].build.slip:
        robots[0] = replace(robots[0], build=structs.replace(robots[0].build, door_margin_m=0.1))
    if staging.walker is not None:
        walker = replace(_draw_walker(chance, staging.walker[0], staging.known, duration_s), goal=staging.walker[1])
        silent = ((0.3, duration_s),) if staging.is_silent else walker.silent
        walkers.append(replace(walker, silent=silent, stands_s=chance.uniform(0.0, 1.0 - staging.is_silent)))
    return robots, walkers


def _draw_robot(chance: Random, number: int, duration_s: float, *, scanner: bool, climbs: bool) -> Robot:
    """A robot with its troubles, which has yet to be placed."""
    kind, build, late_s = _draw_build(chance, scanner=scanner, climbs=climbs)
    return Robot(
        name=f"robot{number}",
        kind=kind,
        build=build,
        late_s=late_s,
        has_driver=bool(late_s) or chance.random() < 0.2,
        insists_s=chance.uniform(1.0, 2.0),
        **{trouble: _draw_spans(chance, *odds, duration_s) for trouble, odds in _TROUBLES.items()},
    )


def _draw_walker(chance: Random, start: Point, known: Known, duration_s: float) -> Walker:
    """A person gains speed as fast as the manual allows. Half of the passers-by take any velocity at once."""
    if known:
        silent = _draw_spans(chance, 0.2 * (known == "announced"), 1.5, duration_s)
        return Walker(start=start, speed_m_s=chance.choice((0.7, 1.3, 1.5)), known=known, gain_m_s2=5.9, silent=silent)
    return Walker(
        start=start,
        speed_m_s=chance.choice((0.3, 0.8, 1.2, 1.5, 1.5)),
        gain_m_s2=chance.choice((3.0, math.inf)),
        stands_s=chance.choice((0.0, 0.0, 0.0, 2.0)),
    )


_TROUBLES: Final = {
    "unled": (0.15, 2.5), "held": (0.1, 2.0), "lost": (0.08, 1.2), "blind": (0.2, 1.2), "asleep": (0.15, 0.6),
    "bumped": (0.2, 0.3),
}  # fmt: skip
"""For each trouble of a robot: how likely it is, and how long it lasts at most."""


def _lure(start: Point, goal: Point) -> float:
    """A far goal is better than a near one, and one in another layer is best."""
    return step_m(start, goal) + 9.0 * (abs(start[0] - goal[0]) > APART_M)


def _draw_spans(chance: Random, likely: float, longest_s: float, duration_s: float) -> Spans:
    from_s = chance.uniform(1.0, duration_s - 1.0)
    return ((from_s, from_s + chance.uniform(0.2, 1.0) * longest_s),) if chance.random() < likely else ()


def _draw_build(chance: Random, *, scanner: bool, climbs: bool) -> tuple[Kind, RobotBuild, float]:
    """A kind of body, its build as a scenario would state it, and by how much its commands may be late."""
    kind: Kind = chance.choices(("disc", "velocities", "paths", "omni", "sluggish"), (2, 5, 2, 1, 1))[0]
    radius_m, speed_m_s = chance.choice(((0.17, 1.5), (0.17, 1.5), (0.2, 1.0), (0.105, 0.5), (0.334, 2.0)))
    noise_m, jump_m = chance.choice(((0.0, 0.0), (0.02, 0.0), (0.02, 0.0), (0.01, 0.06), (0.02, 0.1)))
    slip = chance.choice((0.0, 0.0, 0.0, 0.05))
    error_m = jump_m + 3.0 * noise_m
    build = RobotBuild(
        robot_radius_m=radius_m,
        robot_speed_m_s=speed_m_s,
        pose_error_m=error_m,
        pose_noise_m=noise_m,
        pose_jump_m=jump_m,
        tracking_error_m=error_m / 3.0,
        slip=slip,
        scanner=scanner,
        door_margin_m=0.1 if scanner and kind != "disc" and not slip and chance.random() < 0.3 else None,
        climb_m_s=min(speed_m_s, chance.choice((0.4, 0.7, 1.0))) if climbs else None,
    )
    if kind == "disc":
        return kind, build, 0.0
    late_s = chance.choice((0.0, 0.0, 0.16, 0.26)) if kind in ("velocities", "paths") else 0.16
    speed_m_s = min(speed_m_s, 1.0) if kind == "sluggish" else speed_m_s
    brakes_s = speed_m_s / (1.0 if kind == "sluggish" else GAIN_M_S2)
    build = structs.replace(
        build,
        body="differential",
        robot_speed_m_s=speed_m_s,
        tracking_error_m=OFF_M + slip,
        braking_s=LATE_S + late_s + brakes_s,
        braking_m=speed_m_s * (LATE_S + late_s + 0.5 * brakes_s),
    )
    return kind, build, late_s
