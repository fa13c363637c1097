"""The floor that no chain of the team is expected to reach. The console computes it, so it costs the peers nothing."""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable, Collection, Iterable
from typing import Final, NamedTuple

from msgspec import structs

from agents.mission import Mission
from launcher.watch.console.frames import ReachFrame
from planning.environment import Environment
from protocol.messages import AlarmReport, ChainReport, CoverageReport, Envelope, LearnedRadio

OUT_OF_SERVICE: Final = frozenset({"robot_silent", "robot_lost", "battery_empty"})
"""A robot with one of these alarms does not count as a part of the team. A robot beyond a gap has none of these
alarms."""

RECENT_S: Final = 2.0
"""A report counts if it is at most this much older than the newest of its kind."""

IDLE_FACTOR: Final = 30.0
"""The team learns its radio model all the time. So a change of that model is applied only after a pause, which is this
factor times the duration of the last computation."""


class Means(NamedTuple):
    """The resources from which a team can make a chain."""

    robots: frozenset[str]
    learned: LearnedRadio | None = None
    """The radio model that the team has learned; None if the mission's model applies."""
    silent: frozenset[str] = frozenset()
    """The routers that have failed."""


def find_means(mission: Mission, latest: Collection[Envelope]) -> Means:
    """Return the robots in service and the learned radio, from the latest message of each sender and kind."""
    robots = {robot.name for robot in mission.robots}
    silent = frozenset[str]()
    if isinstance(report := _in_force(latest, AlarmReport), AlarmReport):
        robots -= {alarm.who for alarm in report.alarms if alarm.who and alarm.cause in OUT_OF_SERVICE}
        silent = frozenset(alarm.who for alarm in report.alarms if alarm.who and alarm.cause == "router_silent")
    if isinstance(chain := _in_force(latest, ChainReport), ChainReport):
        robots -= {order.robot for order in chain.instructions if order.robot and order.what in ("leave", "free")}
    learned = (one.body.learned for one in latest if isinstance(one.body, CoverageReport))
    return Means(frozenset(robots), max(learned, key=lambda one: one.readings, default=None), silent)


def _in_force(latest: Iterable[Envelope], kind: type[AlarmReport | ChainReport]) -> AlarmReport | ChainReport | None:
    """Return the current report of a kind.

    If several partitions report, the same partition is chosen each time, to avoid flicker.
    """
    reports = [(one.sent_at_s, one.sender, one.body) for one in latest if isinstance(one.body, kind)]
    since_s = max((sent_s for sent_s, _, _ in reports), default=0.0) - RECENT_S
    recent = {(body.epoch, sender): body for sent_s, sender, body in reports if sent_s >= since_s}
    return recent[max(recent)] if recent else None


def find_beyond(mission: Mission, plan: Environment, means: Means) -> ReachFrame:
    """Return the floor beyond a team's reach.

    The result is empty if the plan has unexplored space, because chains may cross that space.

    Raises:
        ValueError: the map cannot be planned on.
    """
    # The planners take seconds to load, and the page opens without them.
    from launcher.describe.scenario_file.team_reach import find_unreached

    if plan.unwalled is not None:
        return ReachFrame()
    mission = structs.replace(mission, roster=tuple(one for one in mission.roster if one.name not in means.silent))
    strips = find_unreached(mission, plan, means.robots, means.learned)
    return ReachFrame(pitch_m=strips.pitch_m, beyond=strips.rows)


class ExpectedReach:
    """Keeps the reach up to date in a thread, because a large map takes seconds.

    Args:
        mission: the team's mission.
        load_plan: returns a copy of the team's map that no other thread uses. If it raises OSError or ValueError,
            nothing is drawn.
    """

    def __init__(self, mission: Mission, load_plan: Callable[[], Environment]) -> None:
        self.frame = self._found = ReachFrame()
        """The frame that pages got last."""
        self._mission = mission
        self._load_plan = load_plan
        self._means: Means | None = None
        self._thread: threading.Thread | None = None
        self._rested_s = -math.inf

    def look(self, latest: Collection[Envelope]) -> list[ReachFrame]:
        """Return the frame if it has changed, given the latest message of each sender and kind. This never blocks."""
        if self._thread is not None and self._thread.is_alive():
            return []
        told = self.frame
        self.frame = self._found
        last = self._means
        means = find_means(self._mission, latest)
        has_changed = last is None or (means.robots, means.silent) != (last.robots, last.silent)
        if has_changed or (means != last and time.monotonic() > self._rested_s):
            self._means = means
            self._thread = threading.Thread(target=self._work_out, args=(means,), name="console reach", daemon=True)
            self._thread.start()
        return [] if self.frame == told else [self.frame]

    def _work_out(self, means: Means) -> None:
        begun_s = time.thread_time()
        try:
            self._found = find_beyond(self._mission, self._load_plan(), means)
        except (OSError, ValueError):
            self._found = ReachFrame()
        self._rested_s = time.monotonic() + IDLE_FACTOR * (time.thread_time() - begun_s)
