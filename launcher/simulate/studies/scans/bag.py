"""Converts the messages of a bag into a log. It finds the robot's poses, and the scanner's pose on the robot."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

import numpy as np

from agents.core.frames import SAME_FRAME, Place, composed, inverted
from agents.ros2.body_place import place_of, stamp_of
from agents.ros2.locating.tf_place import BASE_FRAMES, SHARED, TfPlace
from agents.ros2.locating.transforms import TransformTree
from agents.ros2.options import Ros2Options
from launcher.simulate.studies.scans.bag_file import BagMessage, UnfitBag, read_messages
from launcher.simulate.studies.scans.log import LaserLog, LoggedPose, LoggedScan
from planning.arrays import Floats

SHORTEST_S: Final = 3.0
"""Least duration of the scans that can be judged."""

BACK_S = 1.0
AHEAD_S = 600.0
"""If the time between two scans jumps back or ahead by more than these limits, the clock counts as having been set."""

PACE_ERROR: Final = 0.1
"""The stamps count as a simulator's if their pace differs from the recorder's clock by more than this share."""

FARTHER_M = 0.2
FARTHER_SHARE = 0.08
"""A scanner counts as moving if this share of its steady echoes is `FARTHER_M` farther than usual. Nearer echoes do not
count, because passers-by shorten rays."""


def read_bag(path: Path, topic: str | None, options: Ros2Options, *, in_map: bool, start: Place | None) -> LaserLog:
    """Read the drive that a bag has recorded.

    Args:
        path: the bag's path.
        topic: as for :func:`read_messages`.
        options: the options of the robot's driver.
        in_map: whether the poses have to be in the frame of a map. Otherwise the odometry's frame will do.
        start: the robot's first pose in that map. With None, it is taken from the bag's transforms.

    Raises:
        UnfitBag: the bag cannot be read, or lacks something that has no substitute.
    """
    messages = list(read_messages(path, topic, options))
    try:
        log = _make_log(messages, options, options.frame.lstrip("/") if in_map and start is None else None)
    except ValueError as problem:
        raise UnfitBag(f"{path}: {problem}") from problem
    if start is None:
        return log
    frame = composed(start, inverted(log.poses[0].odometry))
    return replace(log, poses=[one._replace(frame=frame) for one in log.poses])


def _make_log(messages: Sequence[BagMessage], options: Ros2Options, map_frame: str | None) -> LaserLog:
    topic = next(one.topic for one in messages if one.kind == "scan")
    assumptions = []
    _check_times(_list_scans(messages), topic)
    if (pace := _find_simulated_pace(messages)) is not None:
        messages = _in_simulated_time(messages)
        assumptions.append(
            f"The stamps run at {pace:.2g} times the recorder's clock, so the bag is played in simulated time. "
            "To measure delays, record with --use-sim-time."
        )

    scans = _list_scans(messages)
    scanner = scans[0].message.header.frame_id.lstrip("/")
    tf = TfPlace(replace(options, tf=SHARED), lambda: False)
    tree = tf.trees[SHARED]
    for one in messages:
        if one.kind in ("tf", "tf_static"):
            tree.hear(one.message, one.arrived_s if one.kind == "tf" else None)

    bases = [frame for frame in tree.chain(scanner) if frame.rpartition("/")[2] in BASE_FRAMES]
    if other := next((one.topic for one in messages if one.kind == "other_odometry"), None):
        above = tree.chain(options.base_frame.lstrip("/") or (bases[-1] if bases else ""))[:-1]
        if any(tree.links[frame].heard_s is not None for frame in above):
            assumptions.append(f"The poses come from tf, since {other} may be the odometry of another robot.")
        else:
            messages = [one._replace(kind="odometry") if one.topic == other else one for one in messages]
            assumptions.append(f"{other} is taken for this robot's odometry. If it is a teammate's, record tf, too.")
    if odometry := next((one.message for one in messages if one.kind == "odometry"), None):
        tf.base_frame = odometry.child_frame_id.lstrip("/")
    tf.base_frame = tf.base_frame or options.base_frame.lstrip("/") or (bases[-1] if bases else "")

    if (mount := tf.scanner(scanner) if options.scanner_at is None else (options.scanner_at, False)) is None:
        assumptions.append(
            f"No transform leads to '{scanner}', so the scanner is taken to look ahead from the robot's centre. "
            "If it does not, record /tf_static or set options.scanner_at."
        )

    tree.forget_motion()
    if not (poses := list(_find_poses(messages, tree, "" if odometry else tf.base_frame, map_frame))):
        if map_frame is not None:
            remedy = "record /tf while the localiser runs, or give the robot's first pose with --start"
            raise ValueError(f"no transform leads from '{map_frame}' to the robot; {remedy}")
        poses = _stand(scans, topic)
        assumptions.append(
            "The bag has no odometry, so the robot is taken to stand still, and its scans to be on time."
        )

    if min(poses[-1].arrived_s, scans[-1].arrived_s) - max(poses[0].arrived_s, scans[0].arrived_s) < SHORTEST_S:
        raise ValueError(f"less than {SHORTEST_S:g} s of the scans on {topic} have poses; record both for a minute")
    mount_pose, is_upside_down = mount or (SAME_FRAME, False)
    return LaserLog(
        topic=topic, scans=scans, poses=poses, mount=mount_pose, is_upside_down=is_upside_down, assumptions=assumptions
    )


def _list_scans(messages: Sequence[BagMessage]) -> list[LoggedScan]:
    return [LoggedScan(one.arrived_s, one.message) for one in messages if one.kind == "scan"]


def _read_clocks(messages: Sequence[BagMessage]) -> Floats:
    """Arrivals and stamps (2, n) of the odometry, or else of the scans."""
    for kind in ("odometry", "scan"):
        if len(times_s := [(one.arrived_s, stamp_of(one.message)) for one in messages if one.kind == kind]) > 1:
            break
    return np.transpose(times_s)


def _find_simulated_pace(messages: Sequence[BagMessage]) -> float | None:
    """Return how many seconds the stamps advance in one second of the recorder's clock.

    The result is None unless the stamps come from a slow, fast or paused simulator.
    """
    clocks_s = _read_clocks(messages)
    passed_s, stamped_s = np.diff(clocks_s[:, np.linspace(0, clocks_s.shape[1] - 1, 10).astype(int)])
    if min(passed_s.min(), stamped_s.min()) <= 0.0:
        return None
    pace = float(stamped_s.sum() / passed_s.sum())
    # The median is not misled by a clock that was set ahead once.
    return pace if pace < 1.0 - PACE_ERROR or np.median(stamped_s / passed_s) > 1.0 + PACE_ERROR else None


def _in_simulated_time(messages: Sequence[BagMessage]) -> list[BagMessage]:
    arrivals_s, stamps_s = _read_clocks(messages)
    times_s = np.interp([one.arrived_s for one in messages], arrivals_s, np.maximum.accumulate(stamps_s) - stamps_s[0])
    return [one._replace(arrived_s=time_s) for one, time_s in zip(messages, times_s.tolist(), strict=True)]


def _check_times(scans: Sequence[LoggedScan], topic: str) -> None:
    if scans[-1].arrived_s - scans[0].arrived_s < SHORTEST_S:
        raise ValueError(f"the scans on {topic} last less than {SHORTEST_S:g} s; record a drive of a minute")
    steps_s = np.diff([(one.arrived_s, stamp_of(one.message)) for one in scans], axis=0)
    if (jumps := ((steps_s < -BACK_S) | (steps_s > AHEAD_S)).any(axis=1)).any():
        at_s = scans[int(jumps.argmax())].arrived_s
        raise ValueError(f"the time of the scans on {topic} jumps at {at_s:.1f} s; record after the clocks are set")


def _find_poses(
    messages: Sequence[BagMessage], tree: TransformTree, base: str, map_frame: str | None
) -> Iterator[LoggedPose]:
    """Return the poses of the odometry, or else the poses of the frame ``base`` from tf.

    ``tree`` has the static transforms.
    """
    stamp_s = None
    for kind, _, arrived_s, message in messages:
        if kind == "tf":
            tree.hear(message, arrived_s)
        links = (tree.links[frame] for frame in tree.chain(base)[:-1])
        link = next((one for one in links if one.heard_s is not None), None)
        if kind == "odometry":
            parent = message.header.frame_id.lstrip("/")
            stamp_s = stamp_of(message)
            place = place_of(message)
        elif link is not None and link.stamp_s != stamp_s and (driven := tree.lookup(link.parent, base)):
            parent = link.parent
            stamp_s = link.stamp_s
            place = driven.on_floor()
        else:
            continue
        if (frame := tree.lookup(map_frame or parent, parent)) is not None:
            yield LoggedPose(arrived_s, stamp_s, place, frame.on_floor())


def _stand(scans: Sequence[LoggedScan], topic: str) -> list[LoggedPose]:
    """The poses of a robot that stands. Raises ValueError if the scans show that it moves."""
    rays = (one.message.ranges for one in scans if len(one.message.ranges))
    ranges_m = np.array([one[np.linspace(0, len(one) - 1, 180).astype(int)] for one in rays]).reshape(-1, 180)
    echoes = np.isfinite(ranges_m) & (ranges_m > 0.0)
    if (steady := np.where(echoes, ranges_m, np.nan)[:, echoes.sum(axis=0) > 0.5 * len(echoes)]).size:
        is_farther = steady > np.nanmedian(steady, axis=0) + FARTHER_M
        if is_farther.mean() > FARTHER_SHARE:
            raise ValueError(f"the scanner of {topic} moves, and the bag has no odometry; record /odom or /tf, too")
    ahead_s = float(np.median([stamp_of(one.message) - one.arrived_s for one in scans]))
    times_s = np.arange(scans[0].arrived_s, scans[-1].arrived_s + 0.1, 0.05).tolist()
    return [LoggedPose(time_s, time_s + ahead_s, SAME_FRAME) for time_s in times_s]
