"""Tells which hits of a scan are teammates, the person or the base station. They do not belong in the map.

The person is also worth finding for its own sake. A range has no direction, and a scan does not tell people apart. But
the one body that stands at the range just measured is the person, and that places them across a corridor.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Final

import numpy as np

from agents.driver import patience_s
from agents.mission import Mission
from agents.sensing.announced_place import AnnouncedPlace
from agents.sensing.shared_estimate import SharedEstimate
from agents.team.latest_reports import LatestReports
from estimation.measurements.range_log import TimedRange
from planning.arrays import Bools, Floats, Ints
from protocol.messages import Point

SCATTER_M: Final = 0.2
"""Error of a hit, and what a robot rolls on when it says that it stands."""

OLD_S: Final = 0.2
"""Age of a teammate's report and of a scan, together."""

FIXED_M: Final = 0.5
"""Radius around the base station and a router in which hits are their casings."""

SURE_M: Final = 0.7
"""All hits near a person who is located within this radius are the person …"""

WIDEST_M: Final = 0.75
"""… and else only runs of hits that are no wider than this …"""

STEP_M: Final = 0.2
"""… and are set off from their neighbours by so much."""


FRESH_S: Final = 0.35
FARTHEST_M: Final = 7.0
"""An older or longer range finds nobody."""


class KnownBodies:
    """Sorts out the hits of a scan that lie on teammates, persons or the base station.

    Args:
        mission: roster and radii.
        name: of this robot.
        reports: latest reports of the others.
        agent: what this robot knows of the person's position.
        own_range: returns this robot's last range to the person; None if there is none.
        others: the same for each further person of a crew.
    """

    def __init__(
        self,
        mission: Mission,
        name: str,
        reports: LatestReports,
        agent: SharedEstimate | AnnouncedPlace,
        own_range: Callable[[], TimedRange | None],
        others: Sequence[KnownBodies] = (),
    ) -> None:
        self._mission, self._reports, self._agent = mission, reports, agent
        self._own_range, self._crew = own_range, (self, *others)
        self._others = [robot for robot in mission.robots if robot.name != name]
        self._fixed = [(x, y, FIXED_M) for x, y in (mission.base_station.start, *mission.routers.values())]

    def on_team(self, hits: Floats) -> Bools:
        """Which hits (m, 2), metres, are on teammates, the base station or a router: (m,) bool."""
        mission, discs = self._mission, [*self._fixed]
        for robot in self._others:
            state = self._reports.last_state(robot.name)
            driven_m = OLD_S * mission.robot_speed_m_s * (state is not None and state.velocity != (0.0, 0.0))
            if driven_m and self._reports.state(robot.name) is None:  # it has driven on until its command ran out
                driven_m += patience_s(mission.control_hz) * mission.robot_speed_m_s + mission.braking_m
            discs.append(
                (*(robot.start if state is None else state.position), mission.clear_radius_m + SCATTER_M + driven_m)
            )
        x, y, radius_m = np.array(discs).T[..., None]
        known: Bools = ((hits[:, 0] - x) ** 2 + (hits[:, 1] - y) ** 2 <= radius_m**2).any(axis=0)
        return known

    def on_person(self, hits: Floats, now_s: float) -> Bools:
        """Which hits (m, 2), metres, in the order of their rays, may be on a person: (m,) bool."""
        return np.asarray(np.any([one._on_this_person(hits, now_s) for one in self._crew], axis=0))

    def _on_this_person(self, hits: Floats, now_s: float) -> Bools:
        known = self._agent.where(now_s)
        circle = None if known is None or self._agent.is_out_of_sight(now_s) else known[0].circle
        if known is None or circle is None or not len(hits):
            return np.zeros(len(hits), dtype=np.bool_)
        centre, radius_m = circle
        walked_m = self._mission.agent_speed_m_s * min(max(now_s - known[1], 0.0), OLD_S)
        near: Bools = np.hypot(*(hits - centre).T) <= radius_m + walked_m + self._mission.agent_radius_m + 0.1
        if (own := self._fresh_range(now_s)) is not None:
            off_m = np.abs(np.hypot(*(hits - own.anchor).T) - own.range_m)
            near &= off_m <= self._slack_m(own, now_s) + self._mission.agent_radius_m
        if radius_m <= SURE_M or not near.any():
            return near
        runs, widths_m = _runs(hits)
        return np.asarray(near & (widths_m <= WIDEST_M)[runs])

    def find_person(self, origin: Point, hits: Floats, now_s: float) -> Point | None:
        """The person's centre; None unless exactly one body is at the range that this robot has just measured.

        Of a crew, it looks for the person who is nearest.

        Args:
            origin: of the rays; metres, map frame.
            hits: (m, 2) in the order of their rays, without those that the map or the team explain.
            now_s: the present time.
        """
        fresh = (own for one in self._crew if (own := one._fresh_range(now_s)) is not None)
        own, radius_m = min(fresh, key=lambda one: one.range_m, default=None), self._mission.agent_radius_m
        if own is None or own.range_m > FARTHEST_M or not len(hits):
            return None
        runs, widths_m = _runs(hits)
        counts = np.bincount(runs)
        arms = np.column_stack([np.bincount(runs, hits[:, axis]) for axis in (0, 1)]) / counts[:, None] - origin
        # The hits on a disc lie, on average, so far before its centre.
        centres = origin + arms * (1.0 + 0.25 * np.pi * radius_m / np.maximum(np.hypot(*arms.T), radius_m))[:, None]
        fits = np.abs(np.hypot(*(centres - own.anchor).T) - own.range_m) <= self._slack_m(own, now_s)
        found = centres[fits & (counts > 1) & (widths_m <= WIDEST_M)]
        if not len(found) or np.ptp(found, axis=0).max() > WIDEST_M:  # two legs are one body
            return None
        x, y = found.mean(axis=0).round(3).tolist()
        return x, y

    def _fresh_range(self, now_s: float) -> TimedRange | None:
        own = self._own_range()
        return own if own is not None and now_s <= own.time_s + FRESH_S else None

    def _slack_m(self, own: TimedRange, now_s: float) -> float:
        """By how much the person's distance from the anchor of a range may differ from it by now."""
        return float(np.max(own.bound_m)) + self._mission.agent_speed_m_s * (now_s - own.time_s)


def _runs(hits: Floats) -> tuple[Ints, Floats]:
    """For each of some hits (m ≥ 1, 2) the number of its unbroken run, and the width of each run, metres."""
    begins = np.append(True, np.hypot(*np.diff(hits, axis=0).T) > STEP_M)
    first = np.flatnonzero(begins)
    return np.cumsum(begins) - 1, np.hypot(*(np.maximum.reduceat(hits, first) - np.minimum.reduceat(hits, first)).T)
