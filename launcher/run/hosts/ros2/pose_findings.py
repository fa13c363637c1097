"""Judges a robot's clock and pose. The pose must be accurate enough for the margins, and at the robot's start."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Final

from agents.driver import Pose
from agents.hardware.pose_judge import STRIKES, PoseJudge
from agents.ros2.locating.locator import ESTIMATE
from agents.ros2.locating.robot_clock import TOPIC as CLOCK
from agents.ros2.options import ESTIMATES
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.ros2.survey import RobotSetup, RobotSurvey, wrong
from protocol.messages import Point

SAME_CLOCK_S: Final = 1.0
"""Greatest offset at which a robot's clock counts as equal to this machine's clock."""

AMCL_SPREAD_M: Final = 2.0
"""Error that AMCL may report with Nav2's parameters. Three standard deviations reach 1.94 m in the recording
nav2_turtlebot.mcap of MichaelGrupp/evo."""


def judge_clock(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Report whose clock the robot uses: a simulator's, this machine's or another. Also report late poses."""
    name = setup.options.name
    ahead_s = survey.clock_ahead_s
    if survey.caveat:
        yield wrong(name, survey.caveat)
    elif setup.as_agent is not None and survey.pose_timing:
        yield wrong(name, survey.pose_timing)
    elif setup.options.use_sim_time:
        if survey.publishers(CLOCK):  # otherwise the pose says what is missing
            yield Finding(name, f"takes its time from {CLOCK}")
    elif ahead_s is not None and abs(ahead_s) > SAME_CLOCK_S:
        if survey.publishers(CLOCK):
            fault = f"has the stamps of a simulator that publishes {CLOCK}"
            yield Finding(name, fault, "set the option use_sim_time = true")
        else:
            side = "ahead of" if ahead_s > 0.0 else "behind"
            text = f"its stamps are {abs(ahead_s):.1f} s {side} this machine's clock; the driver goes by the robot's"
            yield Finding(name, text, careful=True)


def judge_pose(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Report the source of the pose, its error against the scenario's bound, and its position."""
    name = setup.options.name
    pose = survey.pose
    yield from _judge_latching(setup, survey)
    if not isinstance(pose, Pose):
        yield wrong(name, f"has no pose, because {pose}")
        return
    frames = f" ({' > '.join(survey.frames)})" if survey.frames else ""
    yield Finding(name, f"is at {_spell((pose.x_m, pose.y_m), setup.storey)} by {survey.pose_topic}{frames}")
    yield _judge_error(setup, survey, pose)
    yield from _judge_position(setup, pose)


def _judge_latching(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Check that one-time messages are latched. Otherwise a peer that starts later misses them."""
    options = setup.options
    for topic in (f"{survey.pose_topic}_static", options.resolve(options.localisation or ESTIMATES[0])):
        unlatched = [one for one in survey.publishers(topic) if not (one.reliable and one.latched)]
        # A localiser that repeats its pose needs no latch.
        if unlatched and (unlatched[0].kind != ESTIMATE or not survey.covariance_topic):
            qos = "volatile" if unlatched[0].reliable else "best effort"
            fault = f"{topic} is {qos}, so Sightline misses what was published before it started"
            yield Finding(options.name, fault, "make that publisher reliable and transient-local")


def _judge_error(setup: RobotSetup, survey: RobotSurvey, pose: Pose) -> Finding:
    """Judge the error of the pose as the robot's peer will."""
    name = setup.options.name
    bound = f"pose_error_m = {setup.pose_error_m:g}"

    judge = PoseJudge(setup.floor, setup.pose_error_m)
    judged = pose
    scan = survey.scanned
    for _ in range(STRIKES):
        judged = judge.judge(pose, scan, 0.0)[0]
    if judge.doubt:
        return wrong(name, f"would be lost, because {judge.doubt}")

    source = survey.covariance_topic or survey.pose_topic
    within = f"within {bound}"
    doors = "" if setup.as_agent else f"; its margins need doors wider than {setup.door_width_m:.2f} m"
    if pose.odometry is not None and judge.fit is not None:
        off_m = math.dist((pose.x_m, pose.y_m), (judged.x_m, judged.y_m))
        localiser = f"{source} reports {pose.error_m:.2f} m, and is {off_m:.2f} m off"
        return Finding(name, f"its pose is good to {judged.error_m:.2f} m by its scan, {within} ({localiser}){doors}")

    if round(pose.error_m, 2) == 0.0:  # with a covariance of zero, the error is only the drift since the estimate
        return Finding(name, f"reports no covariance, so Sightline assumes {bound}", careful=True)
    error = f"its pose is good to {pose.error_m:.2f} m by {source}"
    if pose.odometry is not None:
        return _judge_spread(setup, survey, error, is_within=pose.error_m <= setup.pose_error_m)
    if pose.error_m <= setup.pose_error_m:
        return Finding(name, f"{error}, {within}{doors}")
    return Finding(name, f"{error}, above {bound}, so it would be lost", "improve its localiser, or raise pose_error_m")


def _judge_spread(setup: RobotSetup, survey: RobotSurvey, error: str, *, is_within: bool) -> Finding:
    """Judge a pose whose error is known only from a particle filter's covariance."""
    name = setup.options.name
    bound = f"pose_error_m = {setup.pose_error_m:g}"
    why = "the scenario has no map"
    remedy = "give the scenario the robot's map"
    if not setup.options.scan:
        why = "the option scan names no topic"
        remedy = "name the topic of its scans as scan" if setup.as_agent else "set scanner = true and the option scan"
    elif setup.floor is not None:
        why = "no scan has arrived" if survey.scan is None else "its scan hits too little"
        remedy = "start it with its scanner running, near walls"

    grows = f"{why}, so only that covariance counts, and AMCL's grows to {AMCL_SPREAD_M:g} m while a robot drives"
    if setup.pose_error_m >= AMCL_SPREAD_M:
        return Finding(name, f"{error}; {grows}, and does not show a robot that was carried away", careful=True)

    remedy = f"{remedy}, or raise pose_error_m to {AMCL_SPREAD_M:g}"
    if is_within:
        suffers = "is lost" if setup.as_agent else "stops"
        return Finding(name, f"{error}, within {bound}; but {grows}. If it {suffers} for that, {remedy}", careful=True)
    turns = ", and TURN on the spot" if setup.options.turn_to_localise and setup.options.command != "path" else ""
    return Finding(name, f"{error}, above {bound}, so it would be lost{turns}; {grows}", remedy)


def _judge_position(setup: RobotSetup, pose: Pose) -> Iterator[Finding]:
    name = setup.options.name
    here = (pose.x_m, pose.y_m)
    if setup.floor is not None and not setup.floor.contains([here])[0]:
        remedy = "give its localiser the right pose, and name the robot's own map in the scenario"
        yield Finding(name, f"{_spell(here, setup.storey)} is inside a wall or outside the scenario's map", remedy)
    elif (off_m := math.dist(here, setup.start)) > setup.radius_m + setup.margin_m:
        fault = f"is {off_m:.2f} m from its start {_spell(setup.start, setup.storey)}"
        key = "as its start" if setup.as_agent else "into robots.starts"
        yield Finding(name, fault, f"drive it there, or write {_spell(here, setup.storey)} {key}")


def _spell(position: Point, storey: str) -> str:
    named = f', "{storey}"' if storey else ""
    return f"[{position[0]:.2f}, {position[1]:.2f}{named}]"
