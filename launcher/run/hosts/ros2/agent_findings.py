"""Judges the topics on which a robot that is the agent publishes its plan, and receives advice."""

from __future__ import annotations

from collections.abc import Iterator

from agents.ros2.agent.options import Ros2PoseOptions
from agents.ros2.agent.plan import PATH
from agents.ros2.agent.pose_driver import LOCK
from agents.ros2.agent.speed_limit import SPEED_LIMIT
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.ros2.survey import RobotSurvey, Traffic, listed, wrong
from launcher.run.hosts.ros2.topic_findings import offer_topics


def judge_plan(options: Ros2PoseOptions, survey: RobotSurvey) -> Iterator[Finding]:
    """Check that a planner publishes plans that the driver can use. A robot that is driven by hand has no planner."""
    name = options.name
    topic = options.locating.resolve(options.plan)
    if not topic:
        return

    kinds = {one.kind for one in survey.publishers(topic)}
    heard = survey.heard.get(topic, Traffic())
    if not kinds:
        text = f"no node publishes {topic}, so the team follows it without knowing its route"
        offer = offer_topics(survey, "plan", {PATH})
        yield Finding(name, f"{text}; if it has a planner, {offer}" if offer else text, careful=True)
    elif PATH not in kinds:
        remedy = offer_topics(survey, "plan", {PATH}) or 'set plan = "" to do without'
        yield Finding(name, f"{topic} has the type {listed(kinds)}, not {PATH}", remedy)
    elif heard.fault:
        yield wrong(name, heard.fault)
    elif heard.last is None:
        yield Finding(name, f"{topic}: {PATH}, silent during these seconds, as it is without a goal")
    else:
        yield Finding(name, f"{topic}: {PATH}, with {len(heard.last.poses)} poses")


def judge_advice(options: Ros2PoseOptions, survey: RobotSurvey) -> Iterator[Finding]:
    """Check that nodes subscribe to the speed limit and the lock, and report other publishers on those topics."""
    name = options.name
    limits = options.locating.resolve(options.speed_limit)
    locks = options.locating.resolve(options.lock)
    if not (limits or locks):
        text = "nothing slows or holds it, so it can drive out of contact; the options speed_limit and lock change that"
        yield Finding(name, text, careful=True)

    if limits:
        offer = offer_topics(survey, "speed_limit", {SPEED_LIMIT}, publishes=False)
        yield _judge_subscription(name, survey, limits, SPEED_LIMIT, offer or "start Nav2's controller server")
        if survey.publishers(limits) and options.own_limit_m_s is None:
            text = f"{_name_publishers(survey, limits)} can also publish on {limits}, and Sightline sets no limit until"
            yield Finding(name, f"{text} it knows that one; state it as own_limit_m_s, with 0 for none", careful=True)

    if locks:
        yield (found := _judge_subscription(name, survey, locks, LOCK, "add that topic to the locks of twist_mux"))
        if survey.publishers(locks):
            fault = f"{_name_publishers(survey, locks)} publishes on {locks}, and Sightline would release its lock"
            yield Finding(name, fault, "give Sightline a lock of its own, or end the mission that is running")
        elif not found.remedy:
            text = "the lock's priority is not checked: it must be above that of navigation, and below teleoperation"
            yield Finding(name, f"{text}. A lock sends no stop, so the base needs a command timeout", careful=True)


def _judge_subscription(name: str, survey: RobotSurvey, topic: str, kind: str, remedy: str) -> Finding:
    kinds = {one.kind for one in survey.subscriptions(topic)}
    if kind in kinds:
        return Finding(name, f"{topic} is subscribed as {kind}")
    if kinds:
        return Finding(name, f"{topic} is subscribed as {listed(kinds)}, not as {kind}", "name another topic")
    return Finding(name, f"no node subscribes to {topic}", remedy)


def _name_publishers(survey: RobotSurvey, topic: str) -> str:
    return listed({one.node for one in survey.publishers(topic) if one.node}) or "another node"
