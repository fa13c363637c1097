"""Turns a scenario into a mission. Everything is checked against the map before any process starts.

If a scenario cannot work, an error of one sentence is raised. A mere risk, such as too few robots, becomes a warning.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache
from importlib import import_module
from pathlib import Path

from msgspec import structs

from agents.belief.locating.warm_up import rehearse
from agents.belief.tracking.target import Target
from agents.core.mission_seed import seeded
from agents.core.plug_ins import DriverChoice, PolicyChoice
from agents.core.user_tracebacks import PolicyEnded
from agents.core.wheel_limits import BUILT_IN_LIMITS
from agents.hardware.loading import load, takes_only_paths
from agents.leader.foresight.options import describe_unused
from agents.mission import (
    Accompanying,
    Behaviour,
    Evading,
    Mission,
    OnDemand,
    PersonTraits,
    RangingModel,
    Replay,
    RobotBuild,
    RosterEntry,
    Scripted,
    SimulatedFaults,
    Touring,
    Wandering,
    brief,
)
from agents.peer.composition import Casting
from agents.peer.planners import roadmap_for
from agents.policies import constants
from agents.policies.loading import is_default
from agents.policies.onset import Onset
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from launcher.describe.scenario_file.battery_checks import check_batteries
from launcher.describe.scenario_file.channels_table import channels_of
from launcher.describe.scenario_file.drivers import blaming_policy, checked_drivers, checked_estimator, checked_policy
from launcher.describe.scenario_file.enough_robots import check_reach, check_robots_suffice
from launcher.describe.scenario_file.fault_timetable import FaultyTimetable, Timetable, checked
from launcher.describe.scenario_file.go2_checks import check_go2, list_concessions
from launcher.describe.scenario_file.ground import Ground, read_with_map
from launcher.describe.scenario_file.heights import with_heights
from launcher.describe.scenario_file.person_tables import REAL_SPEED_M_S, WALKING_M_S, Agent
from launcher.describe.scenario_file.radio_table import radio_model
from launcher.describe.scenario_file.ranging_tables import Ranging, Readings
from launcher.describe.scenario_file.recorded_track import checked_replay
from launcher.describe.scenario_file.robot_limits import scanner_limits_of, wheel_limits_of
from launcher.describe.scenario_file.robot_tables import braking, is_outpaced
from launcher.describe.scenario_file.scenario import BASE, Scenario, ScenarioFault
from launcher.describe.scenario_file.scenery_checks import check_scenery, scenery_of, trace_radio
from launcher.describe.scenario_file.sensor_lines import check_choosing_tags, check_sensor_options, sensors_of
from launcher.describe.scenario_file.starts import checked_starts, explores
from launcher.describe.scenario_file.storey_reach import check_storeys
from launcher.describe.scenario_file.true_floor import check_openings, check_same_building, read_true_floor
from launcher.describe.scenario_file.zone_checks import check_zones
from launcher.kernels import parts_for, warm_up
from planning.cells.forecast import forecast_cells
from planning.cells.mutual_visibility import TooManyCells
from planning.environment import Environment
from planning.map_files.grid_file import TURNED
from planning.placements.placement_points import UnfitSpacing
from planning.world.world import World
from protocol.messages import Point

MOST_ROBOTS_FOR_EXACT = 10
"""With more robots than this, the exact search takes at least half a second."""

VERY_LARGE_REFLEX_VERTICES = 1500
"""A map with more reflex vertices than this takes minutes to prepare."""

LARGE_VERTICES = 250
"""A map with more vertices than this takes more than a second to prepare for planning."""


@dataclass(frozen=True)
class Preparation:
    """A checked scenario, and everything that the check has built."""

    scenario: Scenario
    """The scenario. Its faults name only peers on the roster."""
    ground: Ground
    mission: Mission
    """The mission. The launcher still has to fill in its endpoints and its start time, which is 1970 until then."""
    casting: Casting
    """The factory of all peers' roles and bodies."""
    warnings: tuple[str, ...]
    awaits_policy: bool = False
    """Whether the first plan of a user's policy is left to the process that runs the mission."""

    @property
    def environment(self) -> Environment:
        """The team's map."""
        return self.ground.environment

    @property
    def true_floor(self) -> Environment:
        """The true floor, without the obstacles of ``[[world.things]]``: ``[world] map``, or else the team's map."""
        return self.casting.truth.floor

    @property
    def open_ground(self) -> Ground:
        """The map on which a robot may be put down during the mission.

        If the team explores, this map is larger than the map with which the team starts.
        """
        if not explores(self.scenario, self.ground):
            return self.ground
        true_floor = self.casting.true_floor
        return self.ground.unwalled if true_floor is None else Ground(self.ground.file, true_floor)


def prepare(
    file: Path,
    announce: Callable[[str], None],
    read: tuple[Scenario, Ground] | None = None,
    *,
    asks_policy: bool = True,
    only_checks: bool = False,
) -> Preparation:
    """Read a scenario file and check it against its map.

    Args:
        file: the scenario's file.
        announce: receives the assumptions about the map, and a notice before any slow work. If the robots need a
            majority and the number of voters is even, it also receives the size of that majority.
        read: the scenario and its map, if they have been read.
        asks_policy: whether a user's policy makes its first plan in this process. A faulty policy can end the process.
        only_checks: whether no mission follows. The default policy then makes no first plan: it refuses no start, and
            would only build its tables.

    Raises:
        ScenarioFault: the scenario, or a place in it, does not fit.
        ValueError: the map cannot be read.
    """
    scenario, ground = read or read_with_map(file)
    announce = cache(announce)  # so that a second attempt repeats no message
    try:
        return _prepare(file, announce, scenario, ground, asks_policy, only_checks)
    except ScenarioFault as refusal:
        for assumed, conceded in list_concessions(scenario, has_stairs=ground.environment.building is not None):
            with suppress(ScenarioFault):
                ready = _prepare(file, announce, conceded, ground, asks_policy, only_checks)
                cause = str(refusal).removeprefix(f"{file}: ")
                warning = f"Sightline assumes that a Go2 {assumed}, because otherwise {cause}"
                return replace(ready, warnings=(warning, *ready.warnings))
        raise


def _prepare(
    file: Path,
    announce: Callable[[str], None],
    scenario: Scenario,
    ground: Ground,
    asks_policy: bool,
    only_checks: bool,
) -> Preparation:
    drivers = checked_drivers(file, scenario)
    policy = checked_policy(file, scenario)
    scenario = scenario.with_discs([name for name, choice in drivers.items() if takes_only_paths(load(choice, ()))])
    sensors = sensors_of(file, scenario)
    compiled = _kernel_parts_of_scenario(scenario)
    warm_up(announce, compiled)

    for caveat in ground.describe_caveats():
        announce(caveat if scenario.storeys else f"{Path(scenario.map or '').name}: {caveat}")
    truth = read_true_floor(file, scenario)
    check_same_building(ground, truth)
    ground, starts = checked_starts(scenario, ground, truth)
    environment = ground.environment

    replays = _checked_replays(scenario, truth or ground, announce)
    mission = make_mission(scenario, starts, replays, drivers, policy)
    estimator = checked_estimator(file, scenario, environment)
    mission = with_heights(structs.replace(mission, sensors=sensors, estimator=estimator))
    check_sensor_options(file, scenario, mission)
    if further := [part for part in kernel_parts(mission, environment) if part not in compiled]:
        warm_up(announce, further)  # such as the kernels of a reference policy
    _check_faults(file, scenario, mission)
    check_reach(file, mission)

    true_floor = None if truth is None else truth.environment
    casting = Casting(mission, environment, true_floor=true_floor, scenery=scenery_of(file, scenario, mission))
    check_scenery(file, mission, casting.truth)
    if casting.scenery.traces_radio:
        trace_radio(file, mission, casting.truth, announce)

    if len(environment.vertices) > LARGE_VERTICES:
        slowly = ", for minutes the first time" if len(environment.reflex_vertices) > VERY_LARGE_REFLEX_VERTICES else ""
        announce(f"Preparing the planner for a map of {len(environment.vertices)} vertices{slowly} ...")
    if mission.placements == "cells":
        _check_cells(file, mission, casting.certain_sight)
    try:
        warnings = check_zones(file, scenario, mission, casting.roadmap)
        warnings += check_robots_suffice(
            ground, scenario, mission, casting.roadmap, announce, explores=explores(scenario, ground)
        )
    except TooManyCells as problem:
        raise ScenarioFault(f"{file}: map: {problem}") from problem
    except UnfitSpacing as problem:
        raise ScenarioFault(f"{file}: planning.spacing_m: {problem}") from problem

    awaits_policy = has_users_policy(mission) and not asks_policy and mission.motion != "stages"
    cannot_refuse = casting.roadmap.has_default_policy and not has_users_policy(mission) and mission.motion != "stages"
    with blaming_policy(mission):
        failure = "" if awaits_policy or (only_checks and cannot_refuse) else rehearse_planning(mission, casting)
    if failure:
        raise ScenarioFault(f"{file}: robots.starts: the robots cannot start from there: {failure}")
    if len(mission.voters.voters) % 2 == 0 and not brief(mission).drives_in_parts:
        announce(f"{mission.voters.describe_majority()}.")

    warnings += (
        *check_openings(ground, truth, casting.scenery.things),
        *check_storeys(scenario, casting.roadmap),
        *describe_unused(casting.roadmap),
        *_check_pace(scenario),
        *_check_speeds(scenario),
        *check_go2(scenario, drivers),
        *_check_real_speeds(scenario),
        *_check_real_tags(scenario),
        *check_choosing_tags(scenario, mission),
        *_check_times(mission),
        *check_batteries(mission),
        *_check_yaw(environment, drivers),
    )
    return Preparation(scenario, ground, mission, casting, warnings, awaits_policy)


def _checked_replays(scenario: Scenario, ground: Ground, announce: Callable[[str], None]) -> dict[str, Replay]:
    """The recorded track of each person who has one."""
    replays = {}
    for (name, person), table in zip(scenario.persons.items(), scenario.person_tables, strict=True):
        if person.track:
            try:
                replays[name] = checked_replay(ground, person, announce)
            except ScenarioFault as problem:
                raise ScenarioFault(str(problem).replace(" agent.", f" {table}.")) from problem
    return replays


def _kernel_parts_of_scenario(scenario: Scenario) -> list[str]:
    """The parts of :mod:`launcher.kernels` that are known to be needed before the mission is made."""
    return parts_for(
        scenario.planning.placements,
        announces=scenario.announces or not scenario.ranging.kit,
        own_policy=True,
        scans=scenario.robots.scanner,
        stages=scenario.planning.motion == "stages",
    )


def kernel_parts(mission: Mission, floor: Environment | None = None) -> list[str]:
    """The parts of :mod:`launcher.kernels` that a mission needs."""
    return parts_for(
        mission.placements,
        announces=not mission.is_ranged,
        own_policy=is_default(brief(mission).planning),
        scans=mission.scanner or bool(mission.drivers),
        crew=bool(mission.crew),
        stages=mission.motion == "stages",
        storeys=floor is not None and floor.building is not None,
        estimator=mission.estimator is not None,
    )


def _check_faults(file: Path, scenario: Scenario, mission: Mission) -> None:
    """Raise if a fault does not fit the roster."""
    try:
        checked(Timetable(faults=scenario.faults), [entry.name for entry in mission.processes], mission.person_traits)
    except FaultyTimetable as problem:
        raise ScenarioFault(f"{file}: {problem}") from problem


def has_users_policy(mission: Mission) -> bool:
    """Whether the mission's policy is a user's class, or has a user's cost term."""
    return mission.policy is not None and bool(mission.policy.users_classes)


def rehearse_policy(ready: Preparation) -> None:
    """Make the first plan, if the preparation has left it out.

    If the policy exits or hangs, nothing is raised here. The mission fails later instead.

    Raises:
        ScenarioFault: the policy raises an exception, or its goals are unfit.
    """
    if ready.awaits_policy:
        with blaming_policy(ready.mission), suppress(PolicyEnded):
            rehearse_planning(ready.mission, ready.casting)


def rehearse_planning(mission: Mission, casting: Casting) -> str:
    """Plan the first motion. Return why the robots cannot leave their starts; empty if they can.

    This also loads the code and the tables that planning needs, before mission time begins.
    """
    for module in ("networkx", "scipy.optimize"):  # the first plan may not need them, and a later one must not wait
        import_module(module)
    places = {entry.name: entry.start for entry in (mission.base_station, *mission.robots)}
    roadmap = casting.roadmap
    targets = []
    for person in mission.persons:
        # A person may start in unexplored space, where no plan can lead yet.
        start = person.start if casting.environment.contains([person.start])[0] else mission.base_station.start
        targets.append(Target(name=person.name, announced_path=(start,), chains=mission.redundancy))
    if mission.is_ranged:
        rehearse(casting.sight, list(places.values()), targets[0].announced_path[0])
    if not mission.robots:
        return ""
    request = PlanRequest(
        world=roadmap.world,
        links=roadmap.links,
        targets=tuple(targets),
        robots=brief(mission).team.robots,
        onset=Onset(0, 0, 0, places),
    )
    with seeded(mission.seed):
        return casting.team_planner().plan(request).failure


def _check_cells(file: Path, mission: Mission, environment: Environment) -> None:
    """Raise if the map has too many cells, before minutes are spent on them."""
    cells = forecast_cells(environment, mission.decomposition).cells
    most = constants.DEPLOYMENTS.chain.most_cells
    if cells > most:
        from agents.thesis.deployments.deployment_planner import remedy_for  # only the thesis plans on cells

        raise ScenarioFault(
            f"{file}: map: {environment.name!r} has about {cells:,} {mission.decomposition} cells, and at most "
            f"{most:,} can be planned on: {remedy_for(mission.decomposition)}, or use placements on points"
        )


def make_mission(
    scenario: Scenario,
    starts: tuple[Point, ...],
    replays: Mapping[str, Replay] | None,
    drivers: dict[str, DriverChoice],
    policy: PolicyChoice | None,
) -> Mission:
    """The mission of a scenario, with the robots' starts and the persons' tracks. Nothing is checked here."""
    agent = scenario.agent
    shared = structs.asdict(_build_of(scenario, scenario.by_robot, drivers))
    del shared["ranging_errors_m"]

    roster = [
        RosterEntry(name=BASE, role="base_station", start=scenario.base.position),
        *(RosterEntry(name=name, role="tracked_agent", start=one.start) for name, one in scenario.persons.items()),
        *(RosterEntry(name=f"robot{i}", role="robot", start=start) for i, start in enumerate(starts, 1)),
    ]
    starts_of = {entry.name: entry.start for entry in roster}
    carriers = {name: one.carried_by for name, one in scenario.routers.items() if one.carried_by is not None}
    for name, router in scenario.routers.items():
        start = router.position or starts_of.get(carriers[name], scenario.base.position)  # robots may have no start yet
        roster.append(RosterEntry(name=name, role="router", start=start))

    crew = {name: _traits_of(person, (replays or {}).get(name)) for name, person in scenario.persons.items()}

    mission = Mission(
        team=scenario.name,
        map_path="map.json",
        roster=tuple(roster),
        behaviour=next(iter(crew.values())).behaviour,
        agent_radius_m=agent.radius_m,
        agent_speed_m_s=agent.speed_m_s,
        control_hz=scenario.rates.control_hz,
        heartbeat_hz=scenario.rates.heartbeat_hz,
        planning_period_s=scenario.planning.period_s,
        decomposition=scenario.planning.decomposition,
        placements=scenario.planning.placements,
        spacing_m=scenario.planning.spacing_m,
        weights=scenario.planning.weights,
        redundancy=scenario.planning.redundancy,
        search=scenario.planning.search,
        topology=scenario.planning.topology,
        policy=policy,
        motion=scenario.planning.motion,
        retreat_after_s=scenario.planning.retreat_after_s,
        leave_chain_to_find=scenario.planning.leave_chain_to_find,
        needs_majority=scenario.planning.needs_majority,
        without=scenario.planning.switched_off,
        duration_s=scenario.duration_s,
        seed=scenario.seed,
        announces=scenario.announces,
        agent_simulated=agent.simulated,
        agent_device=agent.device,
        agent_is_robot=agent.is_robot,
        agent_pose_error_m=agent.pose_error_m,
        agent_tells_route=agent.tells_route,
        heeds=agent.heeds,
        barometer=agent.barometer,
        steps=agent.steps,
        north_deg=scenario.north_deg,
        manners=agent.manners,
        says=agent.says,
        talks=agent.talks,
        tag_height_m=agent.tag_height_m,
        anchor=scenario.anchor,
        channels=channels_of(scenario.channels),
        ranging=_ranging(scenario, is_built_in=not drivers),
        radio=radio_model(scenario.radio),
        epoch_unix_s=0.0,
        nodes=scenario.robots.nodes,
        carriers=carriers,
        zones=scenario.laid_zones,
        drivers=drivers,
        **shared,
    )

    if scenario.is_mixed:
        mission = mission.with_fleet(_fleet_of(scenario, drivers))
    return mission.with_crew(crew) if scenario.agents else mission


def roadmap_of(scenario: Scenario, world: World) -> Roadmap:
    """The roadmap on which a scenario's relays are counted, as if all robots started at the base station."""
    starts = (scenario.base.position,) * scenario.robot_count
    return roadmap_for(brief(make_mission(scenario, starts, None, {}, None)), world)


def count_relays(scenario: Scenario, environment: Environment) -> int:
    """Return the greatest number of relays that a chain on this map needs with the scenario's radios and no routers."""
    mission = make_mission(
        structs.replace(scenario, radio=structs.replace(scenario.radio, routers=()), routers={}), (), None, {}, None
    )
    return roadmap_for(brief(mission), World(environment, scenario.base.position)).most_relays_needed()


def _fleet_of(scenario: Scenario, drivers: Mapping[str, DriverChoice]) -> dict[str, RobotBuild]:
    """The build of each robot."""
    fleet = {}
    for name, one in scenario.by_robot.items():
        bound_m = scenario.own[name].range_bound_m if name in scenario.own else None
        told = scenario.ranging if bound_m is None else structs.replace(scenario.ranging, bound_m=bound_m)
        fleet[name] = structs.replace(_build_of(one, [name], drivers), ranging_errors_m=(told.bound_m, _noise_m(told)))
    return fleet


def _build_of(scenario: Scenario, names: Iterable[str], drivers: Mapping[str, DriverChoice]) -> RobotBuild:
    """The build that ``[robots]`` describes for the named robots."""
    robots = scenario.robots
    driven_by = [drivers[name] for name in names if name in drivers]
    brakes_s, brakes_m = braking(robots, inert=scenario.body == "differential")

    return RobotBuild(
        robot_radius_m=robots.radius_m,
        robot_speed_m_s=robots.speed_m_s,
        pose_error_m=robots.pose_bound_m,
        pose_noise_m=robots.pose_noise_m,
        pose_jump_m=robots.pose_jump_m,
        tracking_error_m=scenario.tracking_error_m,
        slip=robots.slip,
        braking_s=brakes_s,
        braking_m=brakes_m,
        body=scenario.body,
        scanner=robots.scanner,
        climb_m_s=min(robots.climb_m_s, robots.speed_m_s) if robots.climbs else None,
        ranges=robots.ranges,
        battery_s=robots.battery_s,
        charge_s=robots.charge_s,
        charge=robots.charge,
        door_margin_m=scenario.door_margin_m,
        reverses=robots.reverses,
        wheel_limits=wheel_limits_of(robots, driven_by) if scenario.body == "differential" else BUILT_IN_LIMITS,
        footprint=scenario.footprint,
        scanner_limits=scanner_limits_of(robots),
    )


def _traits_of(person: Agent, replay: Replay | None) -> PersonTraits:
    return PersonTraits(
        behaviour=replay or _behaviour_of(person),
        radius_m=person.radius_m,
        speed_m_s=person.speed_m_s,
        announces=person.is_announcing,
        simulated=person.simulated,
        device=person.device,
        heeds=person.heeds,
        barometer=person.barometer,
        steps=person.steps,
        manners=person.manners,
        says=person.says,
        talks=person.talks,
        tag_height_m=person.tag_height_m,
        priority=person.priority,
        enters_s=person.enters_s,
        leaves_s=person.leaves_s,
        is_robot=person.is_robot,
        pose_error_m=person.pose_error_m,
        tells_route=person.tells_route,
    )


def _behaviour_of(person: Agent) -> Behaviour:
    pause_s = person.pause_s
    start_s = person.start_after_s
    if person.stays_with:
        return Accompanying(person=person.stays_with, start_after_s=start_s)
    if person.behaviour == "script":
        return Scripted(goals=person.goals, pause_s=pause_s, start_after_s=start_s)
    if person.behaviour == "wander":
        return Wandering(around_corner_share=person.around_corner_share, pause_s=pause_s, start_after_s=start_s)
    if person.behaviour == "tour":
        return Touring(pause_s=pause_s, start_after_s=start_s)
    return Evading(start_after_s=start_s) if person.behaviour == "evade" else OnDemand()


def _ranging(scenario: Scenario, *, is_built_in: bool) -> RangingModel:
    """The ranging model: what the team is told of its radios, and what the simulated radios really do.

    Simulated ranges travel as messages. So if walls are known to stop messages, they are known to stop ranges too.
    """
    told = scenario.ranging
    radio = scenario.ranging.simulated
    passes_walls = told.through_walls or told.tag is not None
    ends_at_walls = is_built_in and scenario.radio.model == "sight" and radio.model == "uniform"

    def by_peer(readings: Readings, usual: float) -> dict[str, float]:
        every = readings if isinstance(readings, dict) else dict.fromkeys(scenario.radios, readings)
        return {peer: value for peer, value in every.items() if value != usual}

    return RangingModel(
        kit=told.kit,
        rate_hz=told.rate_hz,
        bound_m=told.bound_m,
        noise_m=_noise_m(told),
        clock_bound_s=told.clock_bound_s,
        through_walls=passes_walls,
        needs_sight=told.needs_sight or (ends_at_walls and not passes_walls),
        outliers=told.outliers,
        bias_m=by_peer(told.bias_m, 0.0),
        scale=by_peer(told.scale, 1.0),
        tag=told.tag,
        at_tag=told.at_tag,
        radios_at_once=told.radios_at_once,
        simulated=SimulatedFaults(
            model=radio.model,
            bias_m=by_peer(radio.bias_m, 0.0),
            scale=by_peer(radio.scale, 1.0),
            through_walls=radio.through_walls,
            wall_m=radio.wall_m,
            outliers=radio.outliers,
            outlier_m=radio.outlier_m,
            unplugged_s=radio.unplugged_s,
        ),
    )


def _noise_m(told: Ranging) -> float:
    """Greatest error of the built-in ranging radio."""
    return next(noise_m for noise_m in (told.noise_m, told.simulated.noise_m, told.bound_m / 2) if noise_m is not None)


def _check_yaw(environment: Environment, drivers: dict[str, DriverChoice]) -> tuple[str, ...]:
    """Warn if the ROS 2 robots and the team would place the occupancy grid differently, because of its yaw."""
    is_turned = any(TURNED in text for text in (*environment.assumptions, environment.source))  # a saved map's source
    if not is_turned or not any("ros2" in choice.driver for choice in drivers.values()):
        return ()
    return (
        "the grid's 'origin' has a yaw, which Sightline applies and Nav2 ignores, so the robots' poses will not fit "
        "the map: write 0 as the yaw",
    )


def _check_times(mission: Mission) -> Iterator[str]:
    """Warn of each person who would enter only after the mission has ended."""
    for name, person in mission.person_traits.items():
        if mission.duration_s is not None and person.enters_s >= mission.duration_s:
            yield f"agents.{name}.enters_s is {person.enters_s:g}, and the mission ends before: {name} never comes in"


def _check_speeds(scenario: Scenario) -> Iterator[str]:
    """Warn of each person who is much faster than every robot, and who is not known to wait for the robots."""
    fastest_m_s = max((one.robots.speed_m_s for one in scenario.by_robot.values()), default=math.inf)
    for name, (table, person) in zip(scenario.persons, scenario.person_tables.items(), strict=True):
        if is_outpaced(fastest_m_s, person.speed_m_s) and not (person.heeds or person.stays_with or person.track):
            called = scenario.naming.about(name)
            remedy = f"set {table}.heeds = true" if person.simulated else f"tell {called} to follow the advice"
            yield (
                f"{table}.speed_m_s is {person.speed_m_s:g}, and no robot drives faster than {fastest_m_s:g} m/s: the "
                f"chain is likely to break unless {called} waits for the robots; {remedy}"
            )


def _check_real_speeds(scenario: Scenario) -> Iterator[str]:
    """Warn of each real person whose stated top speed is below walking speed. A real person may well be faster."""
    for table, person in scenario.person_tables.items():
        if scenario.ranging.kit and not (person.simulated or person.is_robot) and person.speed_m_s < WALKING_M_S:
            yield (
                f"{table}.speed_m_s is {person.speed_m_s:g}, and people walk at {WALKING_M_S:g} m/s: if this real "
                "person is faster than stated, the estimate can miss them and the robots' safety distance is too "
                f"short; state the highest speed that they reach, or remove the key for {REAL_SPEED_M_S:g} m/s"
            )


def _check_real_tags(scenario: Scenario) -> Iterator[str]:
    """Warn if the errors of ranges to a real person are assumed to be symmetric. Most worn tags read too long."""
    real = [table for table, person in scenario.person_tables.items() if not (person.simulated or person.is_robot)]
    if real and scenario.ranging.kit and scenario.ranging.tag is None:
        yield (
            f"{real[0]}.simulated is false and ranging.tag is missing: ranges through a wall or the person's body read "
            "too long, so the estimate can miss the person and robots can come too near; set tag = "
            '"helmet" or "body" in [ranging]'
        )


def _check_pace(scenario: Scenario) -> tuple[str, ...]:
    """Warn if planning takes longer than its period."""
    count = scenario.robot_count
    planning = scenario.planning
    if planning.search != "exact" or count <= MOST_ROBOTS_FOR_EXACT or planning.period_s >= 1.0:
        return ()
    return (
        f'planning.search = "exact" can take longer with {count} robots than planning.period_s = '
        f'{planning.period_s:g} s, and the leader then plans less often; "chain" is faster',
    )
