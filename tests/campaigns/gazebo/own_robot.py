"""In Gazebo, a scripted agent that is a robot and heeds advice is a ROS 2 robot, which ``outside/navigator.py`` drives.

Its trial passes if it stays in contact, every robot of the team follows it up to its third goal, and it stands
whenever it is locked. One lock has to stop it from driving, and hold it for a while.
"""

import json
import math

import numpy as np

STATES = "navigator.jsonl"
OPTIONS = {"speed_limit": "speed_limit", "lock": "sightline/lock"}

PASSES_M = 1.2
"""A robot that comes within this distance of a goal has reached that part of the floor."""

STOPS_S = 2.0
"""The base's timeout of 0.5 s, and the time to brake."""

STANDS_M = 0.01
DRIVES_M_S = 0.2
HOLDS_S = 1.0

LEAST_CONTACT = 0.9


def is_navigated(agent):
    return agent.is_robot and agent.heeds and agent.behaviour == "script"


def with_pose_driver(agent):
    """The table of the same robot, as its owner would write it."""
    kept = {key: agent[key] for key in ("start", "speed_m_s", "radius_m", "pose_error_m") if key in agent}
    return kept | {"pose_driver": "ros2", "pose_options": OPTIONS}


def read_locks(folder):
    """The spans of Gazebo's time in which the navigator was locked. The last may never end."""
    spans = []
    for at_s, is_locked, *_ in map(json.loads, (folder / STATES).read_text(encoding="utf-8").splitlines()):
        if spans and spans[-1][1] == math.inf:
            spans[-1][1] = math.inf if is_locked else at_s
        elif is_locked:
            spans.append([at_s, math.inf])
    return spans


def judge_locks(locks, poses):
    """A line for each lock that stopped the robot, and the failures. ``poses`` has rows of the witness."""
    _, times_s, x, y, _, speeds_m_s, _ = np.array(poses).T
    lines = []
    failures = []
    for begins_s, ends_s in locks:
        first = np.searchsorted(times_s, begins_s)
        settled = (times_s >= begins_s + STOPS_S) & (times_s <= ends_s)
        if not settled.any():
            continue
        if (moved_m := math.hypot(np.ptp(x[settled]), np.ptp(y[settled]))) > STANDS_M:
            failures.append(f"the agent moved {moved_m:.2f} m while it was locked, from {begins_s:.1f} s on")
        elif speeds_m_s[first] > DRIVES_M_S and np.ptp(times_s[settled]) >= HOLDS_S:
            overrun_m = math.hypot(x[settled][0] - x[first], y[settled][0] - y[first])
            lines.append(
                f"locked at {speeds_m_s[first]:.2f} m/s for {times_s[settled][-1] - begins_s:.1f} s, "
                f"the agent stood after {overrun_m:.2f} m"
            )
    return lines, failures if lines or failures else ["no lock has stopped the agent"]


def find_stragglers(goal, trails):
    """A sentence for each trail that does not pass a goal."""
    for trail in trails:
        if (least_m := np.hypot(*(trail.positions - goal).T).min()) > PASSES_M:
            yield f"{trail.peer} stayed {least_m:.1f} m away from [{goal[0]:g}, {goal[1]:g}]"
