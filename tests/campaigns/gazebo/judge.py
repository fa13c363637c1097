"""Judges a trial by what the witness saw in Gazebo. Only the person's track and the alarms come from the run."""

import json
from collections import defaultdict
from dataclasses import dataclass, replace

import numpy as np
from matplotlib.figure import Figure

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review.judging.conclusion import review_run
from launcher.review.judging.report import measure
from launcher.review.judging.storage.recordings import read_records
from planning.paths.polyline import length
from protocol.messages import AlarmReport
from tests.campaigns.gazebo.own_robot import LEAST_CONTACT, find_stragglers, is_navigated, judge_locks, read_locks
from tests.campaigns.gazebo.trial import RUN, TIMES, TRUTH

TURNS_RAD_S = 0.3
ONE_TOUCH_S = 1.0
"""Contacts of a robot that follow each other within this time are one touch."""


@dataclass(frozen=True)
class Findings:
    contact: float
    reversals_per_minute: float
    """The mean of the robots."""
    least_driven_m: float
    """The length of the shortest track of a robot. Robots that stand still would touch nothing either."""
    pace: float
    longest_pause_s: float
    touches: list[str]
    alarms: list[str]
    locks: list[str]
    """How an agent that is a ROS 2 robot has stopped."""
    failures: tuple[str, ...]
    """Those of the run's own verdict, and of such an agent."""


def read_truth(folder):
    """Kind and robot → the witness's rows during the mission: mission time, Gazebo's time, and the values."""
    real_s, mission_s = np.loadtxt(folder / TIMES).T
    rows = defaultdict(list)
    whole_lines = (folder / TRUTH).read_text(encoding="utf-8").split("\n")[:-1]
    for kind, name, at_s, *values in map(json.loads, whole_lines):
        if real_s[0] <= at_s <= real_s[-1]:
            rows[kind, name].append([float(np.interp(at_s, real_s, mission_s)), *values])
    return rows


def count_reversals(turning_rad_s):
    """How often the commands go from turning one way to turning the other, each faster than the threshold."""
    return int(np.count_nonzero(np.diff([rate > 0.0 for rate in turning_rad_s if abs(rate) > TURNS_RAD_S])))


def find_touches(rows):
    last_s = -np.inf
    for at_s, _, one, other in rows:
        if at_s > last_s + ONE_TOUCH_S:
            yield f"{one} with {other} at {at_s:.1f} s"
        last_s = at_s


def judge(folder, agent):
    """The findings of the trial in a folder. It draws ``tracks.png`` there. ``agent`` is of the original scenario."""
    rows = read_truth(folder)
    run = review_run(RunFolder(folder / RUN))
    robots = [robot.name for robot in run.mission.robots]
    wheeled = robots + [run.mission.tracked_agent.name] * is_navigated(agent)
    trails = [_as_seen(one, rows["pose", one.peer]) if one.peer in wheeled else one for one in run.trace.trails]
    metrics = measure(replace(run.trace, trails=tuple(trails)), run.environment)
    locks = []
    failures = []
    if is_navigated(agent):
        locks, failures = judge_locks(read_locks(folder), rows["pose", wheeled[-1]])
        failures += find_stragglers(agent.goals[:3][-1], [one for one in trails if one.peer in wheeled])
        if metrics.whole_run.chain_connected < LEAST_CONTACT:
            failures.append(f"the agent was in contact for less than {LEAST_CONTACT:.0%} of the time")
    _draw(folder / "tracks.png", run.trace.true_floor or run.environment, trails, rows)
    reversals = [count_reversals(row[3] for row in rows["command", robot]) for robot in robots]
    real_s, mission_s = np.loadtxt(folder / TIMES).T
    return Findings(
        contact=metrics.whole_run.chain_connected,
        reversals_per_minute=60.0 * np.mean(reversals) / np.ptp(mission_s),
        least_driven_m=min(length(one.positions) for one in trails if one.peer in robots),
        pace=np.ptp(mission_s) / np.ptp(real_s),
        longest_pause_s=np.diff(real_s).max(),
        touches=[touch for robot in wheeled for touch in find_touches(rows["touch", robot])],
        alarms=_alarms(RunFolder(folder / RUN).recording),
        locks=locks,
        failures=(*run.metrics.failures, *failures),
    )


def _as_seen(trail, rows):
    poses = np.array(rows)
    return replace(trail, times_s=poses[:, 0], positions=poses[:, 2:4], headings_rad=poses[:, 4])


def _alarms(recording):
    first_s = {}
    for at_s, _, record in read_records(recording):
        if isinstance(report := getattr(record, "body", None), AlarmReport):
            for alarm in report.alarms:
                first_s.setdefault(f"{alarm.cause} of {alarm.who or 'the team'}", at_s)
    return [f"{alarm}, first at {at_s:.1f} s" for alarm, at_s in first_s.items()]


def _draw(file, floor, trails, rows):
    figure = Figure(figsize=(10, 10), layout="constrained")
    plan, speed, turning = figure.subplots(3, height_ratios=(3, 1, 1))
    plan.plot(*floor.walls.T, color="black")
    for number, trail in enumerate(trails):
        plan.plot(*trail.positions.T, f"C{number}o-", markevery=[-1], label=trail.peer)
        commands = np.reshape(rows["command", trail.peer], (-1, 4))
        speed.step(commands[:, 0], commands[:, 2], f"C{number}", where="post")
        turning.step(commands[:, 0], commands[:, 3], f"C{number}", where="post")
    plan.set_aspect("equal")
    plan.legend()
    speed.set(ylabel="command, m/s")
    turning.set(ylabel="command, rad/s", xlabel="mission time, s")
    figure.savefig(file)
