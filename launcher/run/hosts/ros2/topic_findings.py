"""Judges a robot's topics: their presence, types, QoS and rates."""

from __future__ import annotations

import math
from collections.abc import Iterator, Set
from typing import Final, NamedTuple

from agents.ros2.agent.plan import PATH
from agents.ros2.battery_state import battery_of
from agents.ros2.body_place import FITS_S
from agents.ros2.bumpers import HAZARDS
from agents.ros2.graph import Endpoint
from agents.ros2.locating.locator import ESTIMATE
from agents.ros2.ranging.topics import range_topics
from agents.ros2.twists import TWIST, TWIST_STAMPED
from agents.ros2.watchdog_heartbeat import describe_missing_watchdog, heartbeat_topics
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.ros2.follower import call_follower
from launcher.run.hosts.ros2.survey import BATTERY, ODOMETRY, SCAN, RobotSetup, RobotSurvey, Traffic, listed, wrong

ODOMETRY_HZ: Final = 8.0
"""Least rate of the odometry. The driver steers by the odometry 20 times a second. A nominal rate of 10 Hz passes."""

SCAN_HZ: Final = 3.0
"""Least rate of the scans. A robot stops after 0.6 s without a scan, so at this rate a single lost scan can stop the
robot."""


class _Input(NamedTuple):
    option: str
    topic: str
    kind: str
    least_hz: float = 0.0
    """Least rate of the messages. Zero: the topic may be silent for some seconds."""
    targets: Set[str] = frozenset()
    """The targets to which the topic gives ranges."""


def judge_inputs(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """One finding for each topic that the options name, and one for each sensor that the team needs and lacks."""
    options = setup.options
    name = setup.options.name
    ranges = range_topics(options.ranges, options.resolve)
    for one in (
        _Input("odometry", options.resolve(options.odometry), ODOMETRY, ODOMETRY_HZ),
        _Input("localisation", options.resolve(options.localisation), ESTIMATE),
        _Input("scan", options.resolve(options.scan), SCAN, SCAN_HZ),
        _Input("battery", options.resolve(options.battery), BATTERY),
        *(_Input("ranges", topic.topic, topic.kind, targets=topic.targets.keys()) for topic in ranges),
    ):
        if one.topic:
            yield _find_publisher(setup, one, survey) or _judge_messages(setup, one, survey)

    if (hazards := options.resolve(options.hazards)) and HAZARDS not in {
        one.kind for one in survey.publishers(hazards)
    }:
        text = f"no node publishes {hazards}, so the team does not map what bumper and cliff sensors find"
        remedy = "on a TurtleBot 4, add that topic to config/republisher.yaml of turtlebot4_bringup"
        yield Finding(name, f"{text}; {remedy}", careful=True)

    if setup.scanner and not options.scan:
        remedy = (
            f"{offer_topics(survey, 'scan', {SCAN}) or 'name the topic of its scans as scan'}, or set scanner = false"
        )
        yield Finding(name, "has scanner = true and no topic of scans, so it would never drive", remedy)
    if setup.must_range and not ranges:
        remedy = (
            offer_topics(survey, "ranges", {"sensor_msgs/Range"}) or "name the topic of its ranging radio as ranges"
        )
        fault = "gives no ranges, although the person is real and announces nothing"
        yield Finding(name, fault, f"{remedy}, or set ranges = false for this robot")


def judge_commands(setup: RobotSetup, survey: RobotSurvey) -> Iterator[Finding]:
    """Check the subscribers of the commands and the watchdog, and report other nodes that publish commands."""
    options = setup.options
    name = setup.options.name
    topic = setup.options.commands_to
    by_type = {None: {TWIST, TWIST_STAMPED}, True: {TWIST_STAMPED}, False: {TWIST}}
    kinds = {PATH} if options.command == "path" else by_type[options.stamped]
    subscriptions = survey.subscriptions(topic)
    fitting = [one for one in subscriptions if one.kind in kinds]

    if not subscriptions:
        start = f"start `python3 {call_follower(options)}` beside Nav2" if PATH in kinds else "start the robot's base"
        offer = offer_topics(survey, "command_topic", kinds, publishes=False)
        yield Finding(name, f"no node subscribes to {topic}", f"{start}, or {offer}" if offer else start)
    elif not fitting:
        theirs = {one.kind for one in subscriptions}
        remedy = "remove the option command" if theirs & by_type[None] else "name another command_topic"
        yield Finding(name, f"{topic} is subscribed as {listed(theirs)}, not as {' or '.join(sorted(kinds))}", remedy)
    elif all(one.latched for one in fitting) and not options.zenoh_router:
        fault = f"{topic} is subscribed transient-local, which does not match Sightline's volatile commands"
        yield Finding(name, fault, "make that subscription volatile")
    else:
        yield Finding(name, f"{topic} is subscribed as {listed({one.kind for one in fitting})}")

    if options.needs_watchdog and not any(map(survey.publishers, heartbeat_topics(options))):
        yield wrong(name, f"would not drive, because {describe_missing_watchdog(options)}")

    is_monitored = bool(survey.subscriptions(options.monitored_at))
    if is_monitored:
        yield Finding(
            name, f"velocities will pass the collision monitor on {options.monitored_at}, which must be active"
        )

    others = listed({one.node for one in survey.publishers(topic) if one.node}) or "another node"
    if survey.commanded:
        remedy = "end that teleoperation, Nav2 goal or mission, because Sightline gives way to it"
        yield Finding(name, f"is being driven on {topic}, which {others} publishes", remedy)
    elif survey.heard.get(topic, Traffic()).last is not None:
        text = f"gets zero velocities on {topic} from {others}; a watchdog may do that, any other node holds the robot"
        yield Finding(name, text, careful=True)
    elif survey.publishers(topic) and not is_monitored:
        yield Finding(name, f"{others} can also publish on {topic}; give Nav2 no goal during a mission", careful=True)


def offer_topics(survey: RobotSurvey, option: str, kinds: Set[str], *, publishes: bool = True) -> str:
    """A remedy that names the topics of these types; empty if there are none."""
    topics = {one.topic for one in survey.endpoints if one.publishes == publishes and one.kind in kinds}
    one_of = "one of " if len(topics) > 1 else ""
    return f"set the option {option} to {one_of}{listed(topics)}" if topics else ""


def _find_publisher(setup: RobotSetup, wanted: _Input, survey: RobotSurvey) -> Finding | None:
    """The fault of a topic that no node publishes with the right type."""
    options = setup.options
    name = options.name
    kinds = {one.kind for one in survey.publishers(wanted.topic)}
    has_arrived = survey.heard.get(wanted.topic, Traffic()).last is not None  # Range has several versions
    if wanted.kind in kinds or has_arrived:
        return None
    offer = offer_topics(survey, wanted.option, {wanted.kind})
    if kinds:
        remedy = offer or f"name a topic of that type as {wanted.option}"
        return Finding(name, f"{wanted.topic} has the type {listed(kinds)}, not {wanted.kind}", remedy)
    if wanted.option == "scan" and options.cloud:  # another scan may lack the heights that matter
        remedy = f"make it from {options.resolve(options.cloud)}, as docs/reference/ros2.md#a-3d-lidar says"
        return Finding(name, f"no node publishes {wanted.topic} ({wanted.kind})", remedy)
    is_needed = wanted.option == "scan" and setup.as_agent is None
    without = 'set scanner = false and scan = ""' if is_needed else f'set {wanted.option} = "" to do without'
    return Finding(name, f"no node publishes {wanted.topic} ({wanted.kind})", f"start that node, or {offer or without}")


def _judge_messages(setup: RobotSetup, wanted: _Input, survey: RobotSurvey) -> Finding:
    name = setup.options.name
    topic = wanted.topic
    heard = survey.heard.get(wanted.topic, Traffic())
    text = f"{topic}: {wanted.kind}, {_describe_qos(survey.publishers(topic))}"

    if wanted.option == "scan" and heard.lag_s is not None and heard.fault and abs(heard.lag_s) > FITS_S:
        side = "behind" if heard.lag_s > 0.0 else "ahead of"
        remedy = "give scanner and base the same clock, by chrony or by use_sim_time for all nodes"
        return Finding(name, f"the stamps on {topic} are {abs(heard.lag_s):.1f} s {side} the odometry", remedy)
    if heard.fault:
        return wrong(name, heard.fault)
    if wanted.option == "localisation":
        return Finding(name, text)

    if heard.last is None:
        if not wanted.least_hz:
            return Finding(name, f"{text}, but silent during these seconds", careful=True)
        remedy = "check that node, and that no firewall drops its UDP packets"
        return Finding(name, f"{topic} has a publisher, but no message arrives", remedy)
    if (heard.rate_hz or 0.0) < wanted.least_hz:
        rate = f"at {heard.rate_hz:.1f} Hz" if heard.rate_hz else "only once"
        remedy = f"publish it at more than {wanted.least_hz:g} Hz, or run the robot's peer on a better link"
        return Finding(name, f"{topic} arrives {rate}", remedy)
    if wanted.least_hz and not heard.stamps_advance:
        remedy = "stamp each message; if its node has use_sim_time, publish /clock"
        return Finding(name, f"the stamps on {topic} stand still", remedy)
    if wanted.option == "scan" and getattr(heard.last, "range_max", None) == math.inf:
        fault = f"the scans on {topic} have an infinite range_max, so they do not say how far the scanner sees"
        return Finding(name, fault, "set range_max to that distance in the node that publishes them")

    text += f", {heard.rate_hz:.0f} Hz" if heard.rate_hz and heard.rate_hz >= 1.0 else ""
    if wanted.option == "battery":
        battery = battery_of(heard.last, topic, setup.options.battery_full, setup.options.battery_empty)
        text += f", {100.0 * battery.charge:.0f} % charged"
    ranges_m = survey.ranges_m.get(topic, {})
    text += "".join(f", {range_m:.2f} m to {to}" for to, range_m in sorted(ranges_m.items()))
    if silent := wanted.targets - ranges_m.keys():
        return Finding(
            name, f"{text}, but no new range to {listed(silent)}; is that tag on and in sight?", careful=True
        )
    return Finding(name, text)


def _describe_qos(publishers: list[Endpoint]) -> str:
    kinds = {
        ("reliable" if one.reliable else "best effort") + (" and latched" if one.latched else "") for one in publishers
    }
    return listed(kinds) or "unknown QoS"
