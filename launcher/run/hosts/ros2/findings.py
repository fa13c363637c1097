"""Judges the survey of one robot. A fundamental fault, such as a wrong domain, is reported without other findings."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from agents.driver import Pose
from agents.ros2.dds_settings import OWN_FILE
from agents.ros2.middleware import LOOPBACK
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.ros2.agent_findings import judge_advice, judge_plan
from launcher.run.hosts.ros2.map_findings import judge_grid, judge_scan_fit, judge_scan_limits, judge_scan_reach
from launcher.run.hosts.ros2.pose_findings import judge_clock, judge_pose
from launcher.run.hosts.ros2.survey import ODOMETRY, RobotSetup, RobotSurvey, listed
from launcher.run.hosts.ros2.topic_findings import judge_commands, judge_inputs


def judge(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Yield the findings of one robot, each fault with its remedy."""
    if fault := _find_twin(setup) or _find_silence(setup, survey) or _find_namespace(setup, survey):
        yield fault
        return

    topics = {one.topic for one in survey.endpoints}
    yield Finding(setup.options.name, f"{_describe_graph(setup, survey)} has {len(topics)} topics")
    for check in (judge_inputs, judge_clock, judge_pose, judge_grid):
        yield from check(setup, survey)
    if setup.as_agent is None:
        for check in (judge_scan_fit, judge_scan_limits, judge_scan_reach, judge_commands):
            yield from check(setup, survey)
    else:
        yield from judge_scan_reach(setup, survey)
        yield from judge_plan(setup.as_agent, survey)
        yield from judge_advice(setup.as_agent, survey)


def _describe_graph(setup: RobotSetup, survey: RobotSurvey) -> str:
    options = setup.options
    dds = f"by {OWN_FILE}" if survey.interface == OWN_FILE else f"on {survey.interface}"
    way = f"at the zenoh router {options.zenoh_router}" if options.zenoh_router else dds
    return f"ROS domain {survey.domain} {way}"


def _find_twin(setup: RobotSetup) -> Finding | None:
    options = setup.options
    twins = {other.name for other in setup.teammates if other.commands_to == options.commands_to}
    if not twins:
        return None
    fault = f"shares {options.commands_to} with {listed(twins)}, so each would obey the other's commands"
    if setup.as_agent is not None:
        fault = f"has the same topics as {listed(twins)}, so Sightline would take the two for one robot"
    return Finding(options.name, fault, "give each robot its own namespace or domain")


def _find_silence(setup: RobotSetup, survey: RobotSurvey) -> Finding | None:
    options = setup.options
    if any(one.publishes for one in survey.endpoints):
        return None

    fault = f"no node publishes in {_describe_graph(setup, survey)}"
    if survey.other_domains:
        domains = " or ".join(map(str, sorted(survey.other_domains)))
        return Finding(
            options.name, f"{fault}, but nodes do in domain {domains}", f"set the option domain to {domains}"
        )

    remedy = "start the robot, and set the option domain to its ROS_DOMAIN_ID"
    if options.zenoh_router:
        remedy += "; its nodes need RMW_IMPLEMENTATION=rmw_zenoh_cpp and this router"
    elif survey.interface == OWN_FILE:
        remedy += "; that variable or the option interface has to name the interface to the robot"
    elif survey.interface == LOOPBACK:
        remedy += "; if it is another machine, set interface to this machine's address on the robot's network"
        remedy += ", or zenoh_router for rmw_zenoh"
    else:
        remedy += "; the network has to pass multicast, and the robot must not be limited to localhost"
        remedy += " or to a Discovery Server"
    return Finding(options.name, fault, remedy)


def _find_namespace(setup: RobotSetup, survey: RobotSurvey) -> Finding | None:
    """Report a wrong namespace. The sign is that the odometry appears only in a namespace that no robot has."""
    options = setup.options
    if setup.as_agent is not None and not options.odometry and not isinstance(survey.pose, Pose):
        options = replace(options, odometry="odom")  # the driver needs no odometry, but the topic shows the namespace
    wanted = options.resolve(options.odometry)
    ending = f"/{options.odometry}"
    if not wanted or survey.publishers(wanted):
        return None

    taken = {other.resolve(other.odometry) for other in setup.teammates}
    odometries = {one.topic for one in survey.endpoints if one.publishes and one.kind == ODOMETRY} - taken
    found = {topic for topic in odometries if topic.endswith(ending)}
    # If /cmd_vel is found, the namespace is right, and /platform/odom is merely another name for the topic.
    if not found or survey.subscriptions(options.commands_to):
        return None
    choices = " or ".join(f'"{topic.removesuffix(ending)}"' for topic in sorted(found))
    fault = f"no node publishes {wanted}, but there is {listed(found)}"
    return Finding(options.name, fault, f"if that is this robot, set the option namespace = {choices}")
