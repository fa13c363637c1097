"""Checks that a scenario's ROS 2 robots are fit for the mission, and that a mobile base stops without commands."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any, Final

from agents.core.wheel_limits import LATE_S
from agents.hardware.checked_agent import START_M
from agents.hardware.own_layer import OwnLayer
from agents.mission import Mission
from agents.peer.peer_sensors import senses
from agents.ros2.agent.options import ROS_2_POSE, Ros2PoseOptions
from agents.ros2.middleware import NoRosDomain
from agents.ros2.options import Ros2Options
from agents.ros2.stopping import SPEED_M_S, Inconclusive, Stopping, silence_s, try_stopping
from agents.ros2.transport import open_node
from launcher.describe.scenario_file.drivers import checked_drivers
from launcher.describe.scenario_file.robot_tables import ROS_2, OwnTable
from launcher.describe.scenario_file.scenario import BASE, Scenario, ScenarioFault, read_scenario
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.ros2.findings import judge
from launcher.run.hosts.ros2.listening import survey_robots
from launcher.run.hosts.ros2.survey import RobotSetup, wrong
from planning.environment import Environment

TIMING_S: Final = 0.05
"""A mobile base may notice its timeout this much too late, since it checks only once in each cycle. A robot's latency
includes this time."""

SETS_OFF_S: Final = 0.1
"""The measured delay may exceed the true delay by this much. The base has to accelerate, and its odometry is
sampled."""


def check_robots(
    scenario: Scenario, mission: Mission, plan: Environment, wait_s: float, *, follows_clock: bool = False
) -> Iterator[Finding]:
    """Listen to the ROS 2 robots whose peers run on this machine. Nothing is published, so nothing moves.

    Args:
        scenario: describes the robots and their hosts.
        mission: has their drivers, sensors and starts.
        plan: the team's map.
        wait_s: longest wait for the robots to appear.
        follows_clock: whether the team will follow a simulator's ``/clock``. If so, the simulator may run at any pace.
    """
    hosts = scenario.network.hosts
    robots = []
    agents = []
    for name, choice in mission.drivers.items():
        if choice.driver not in (*ROS_2, *ROS_2_POSE) or name == BASE:
            continue
        if name in hosts and not _is_here(hosts[name]):
            text = f"has its peer on {hosts[name]}; to check it, run `sightline doctor` there with its prepared folder"
            yield Finding(name, text, careful=True)
        elif name in scenario.persons:
            agents.append(Ros2PoseOptions(name, **choice.options))
        else:
            robots.append(Ros2Options(name, **choice.options))

    everybody = [*robots, *(agent.locating for agent in agents)]
    setups = [_setup_of(scenario, mission, plan, options, robots) for options in robots]
    setups += [_setup_of_agent(scenario, mission, plan, options, everybody) for options in agents]
    for setup, survey in zip(setups, survey_robots([*robots, *agents], wait_s, follows_clock), strict=True):
        if isinstance(survey, str):
            yield wrong(setup.options.name, survey)
        else:
            yield from judge(setup, survey)

    if robots:
        text = "whether a base stops without commands is not known; test each once with --stop-test ROBOT"
        yield Finding("robots", text, careful=True)


def _setup_of(
    scenario: Scenario, mission: Mission, plan: Environment, options: Ros2Options, robots: list[Ros2Options]
) -> RobotSetup:
    own = scenario.by_robot[options.name]
    is_silent = any(not (one.simulated or one.is_announcing) for one in scenario.persons.values())
    return RobotSetup(
        **_locate(scenario, mission, plan, options, robots),
        radius_m=own.robots.radius_m,
        margin_m=own.margin_m,
        door_width_m=2.0 * scenario.door_radii.least_m(own.clear_radius_m),
        pose_error_m=own.robots.pose_bound_m,
        scanner=own.robots.scanner,
        must_range=is_silent and own.robots.ranges and not senses(mission, options.name, "ranges"),
    )


def _setup_of_agent(
    scenario: Scenario, mission: Mission, plan: Environment, options: Ros2PoseOptions, robots: list[Ros2Options]
) -> RobotSetup:
    agent = scenario.persons[options.name]
    return RobotSetup(
        **_locate(scenario, mission, plan, options.locating, robots),
        radius_m=agent.radius_m,
        margin_m=START_M + agent.pose_error_m,
        door_width_m=2.0 * agent.radius_m,
        pose_error_m=agent.pose_error_m,
        as_agent=options,
    )


def _locate(
    scenario: Scenario, mission: Mission, plan: Environment, options: Ros2Options, robots: list[Ros2Options]
) -> dict[str, Any]:
    """The fields of a robot's setup that say where it is in the building, and in ROS."""
    start = mission.entry(options.name).start
    graph = (options.domain, options.zenoh_router)
    layer = OwnLayer(None if scenario.map is None and plan.building is None else plan, start, climbs=False)
    return {
        "options": options,
        "start": layer.out_of_plane(start),
        "storey": "" if layer.names is None else layer.names[0],
        "floor": layer.plan,
        "teammates": [one for one in robots if one is not options and (one.domain, one.zenoh_router) == graph],
    }


def check_stopping(file: Path, robot: str, wait_s: float) -> Iterator[Finding]:
    """Move a robot by a few centimetres. Check that it reacts within its latency, and stops within its timeout.

    Args:
        file: the scenario file.
        robot: the robot's name in the scenario.
        wait_s: longest wait for the robot's topics.

    Raises:
        ScenarioFault: the scenario has no such ROS 2 robot, or the test cannot be made with it on this machine.
    """
    scenario = read_scenario(file)
    options = _options_of(file, scenario, robot)
    plan = f"will be commanded on {options.commands_to} to creep forwards, at {SPEED_M_S} m/s"
    yield Finding(robot, f"{plan} for up to {silence_s(options):g} s", careful=True)

    try:
        with closing(open_node(options.domain, options.interface, options.zenoh_router, "sightline_doctor")) as node:
            stopping = try_stopping(node, options, wait_s)
    except (NoRosDomain, Inconclusive) as problem:
        why, _, remedy = str(problem).partition("; ")
        yield Finding(robot, f"is not known to stop by itself, because {why}", remedy)
        return

    stated_s = scenario.own.get(robot, OwnTable()).differences.get("latency_s", scenario.robots.latency_s)
    yield _judge_delay(robot, stopping.delay_s, LATE_S if stated_s is None else stated_s)
    yield _judge_timeout(options, stopping)
    if not stopping.stands_now:
        yield Finding(robot, "was commanded to stop, but its odometry shows no standstill", "stop it by hand, now")


def _judge_delay(robot: str, delay_s: float, latency_s: float) -> Finding:
    if delay_s <= latency_s + SETS_OFF_S:
        return Finding(robot, f"showed the command in its odometry after {delay_s:.1f} s (latency_s = {latency_s:g})")
    fault = f"has odometry that answers commands {delay_s:.1f} s late, and latency_s allows for only {latency_s:g} s"
    return Finding(
        robot, fault, "remove the delay from its ROS 2 driver or its network, or raise latency_s in [robots]"
    )


def _judge_timeout(options: Ros2Options, stopping: Stopping) -> Finding:
    robot = options.name
    stated_s = options.command_timeout_s
    moved = f"{100.0 * stopping.moved_m:.1f} cm"
    shorten = f"set the timeouts of its base and of any velocity smoother to {stated_s:g} s"
    if stopping.after_s is None:
        fault = f"still drove {silence_s(options):g} s after the last command, {moved} from its start"
        return Finding(robot, fault, f"{shorten}, or run examples/ros2_watchdog.py")
    if (kept_s := stopping.kept_s(options.latency_s)) > stated_s + TIMING_S:
        fault = f"kept its last command for {kept_s:.2f} s, and its stopping distance allows for only {stated_s:g} s"
        return Finding(robot, fault, f"{shorten}, or write command_timeout_s = {kept_s:.2f} in [robots]")
    text = f"stopped by itself {stopping.after_s - stopping.delay_s:.1f} s after the last command, within {moved}"
    return Finding(robot, f"{text}, which fits command_timeout_s = {stated_s:g}")


def _options_of(file: Path, scenario: Scenario, robot: str) -> Ros2Options:
    drivers = checked_drivers(file, scenario)
    robots = [name for name, choice in drivers.items() if choice.driver in ROS_2 and name != BASE]
    if robot not in robots:
        remedy = f"name {' or '.join(robots)}" if robots else 'give a robot driver = "ros2"'
        raise ScenarioFault(f"{file}: --stop-test {robot} names no ROS 2 robot; {remedy}")
    # On this machine, the same topics may be those of another robot.
    if (host := scenario.network.hosts.get(robot)) is not None and not _is_here(host):
        raise ScenarioFault(f"{file}: the peer of {robot} runs on {host}; run this command there")

    options = Ros2Options(robot, **drivers[robot].options)
    if options.command == "path":
        raise ScenarioFault(
            f"{file}: {robot} is commanded by paths, and the test needs velocities; for the test, remove the option "
            "command, and give the topic of its base as command_topic"
        )
    if not options.odometry:
        raise ScenarioFault(f"{file}: the test needs the odometry of {robot}; name its topic by the option odometry")
    return options


def _is_here(address: str) -> bool:
    """Whether an address belongs to this machine. Nothing is sent."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.bind((address, 0))
    except OSError:
        return False
    return True
