"""Adds to a robot's scene what only its pilot needs: where teammates, persons and passers-by will probably go."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

import numpy as np

from agents.scene.body import SteeredBody
from agents.scene.passers_by import DEPTH_M, Mover
from agents.scene.scan_view import WALKS_M_S, ScanView
from agents.scene.scene_maker import GATE_M, MindedPerson, Surroundings
from agents.scene.vicinity import Vicinity
from agents.steering.lookout import PersonLookout
from agents.steering.pilot import LEADING
from agents.steering.snapshot import PersonForecast, Snapshot, SteeredFloor, Teammate
from agents.steering.stairs import Stairs
from planning.arrays import Floats
from planning.guard.body import BodyState
from planning.paths.geodesic_table import GeodesicTable
from planning.steering.rollouts import STEP_S, STEPS, STEPS_PER_MOMENT
from planning.unfolding import Unfolding
from protocol.messages import Point, RobotTask

FORECAST_M: Final = 3.5
"""A robot forecasts the persons who may be so near, and the one whom it is among the first to escort."""

_TIMES_S: Final = STEP_S * np.arange(STEPS + 1)[:, None]


class SnapshotMaker:
    """Makes one robot's snapshots. Positions are metres in the map frame.

    Args:
        base: the position of the base station.
        climb_m_s: the robot's pace on stairs; None if it takes none.
        persons: by name.
        lookouts: forecast them.
        scans: has the robot's last scan.
        drives_in_parts: whether the team does.
    """

    def __init__(
        self, base: Point, climb_m_s: float | None, persons: Mapping[str, MindedPerson],
        lookouts: Mapping[str, PersonLookout], scans: ScanView, *, drives_in_parts: bool = False,
    ) -> None:  # fmt: skip
        self._base, self._climb_m_s, self._scans = base, climb_m_s, scans
        self._persons, self._lookouts, self._drives_in_parts = persons, lookouts, drives_in_parts
        self._silent: tuple[Floats, Floats] | None = None
        """The ground of silent robots, and the same as it was last met in a building."""

    def make(
        self, around: Surroundings, body: SteeredBody, state: BodyState, near: Vicinity, floor: SteeredFloor,
        task: RobotTask, teammates: Sequence[Teammate], silent: Floats, destinations: GeodesicTable, now_s: float,
        *, is_cut_off: bool = False,
    ) -> Snapshot:  # fmt: skip
        """The snapshot of a period. ``state`` is where rollouts begin, and ``silent`` the ground of silent robots.

        Robots that are cut off from the base station, and need their leader, keep together round their first escort.
        """
        base = self._base
        if is_cut_off and not self._drives_in_parts:
            escorts = (one for one in teammates if one.task is not None and one.task.escorts and not one.task.behind)
            x, y = next((one.intention[0] for one in escorts), near.position)
            base = float(x), float(y)
        forecasts: dict[str, PersonForecast] = {}
        for name, person in self._persons.items():
            is_followed = task.escorts == name and task.behind < LEADING
            if person.is_near(now_s) and (is_followed or person.hazards.may_be_within(FORECAST_M, near, now_s)):
                forecast = self._lookouts[name].forecast(body, destinations, now_s)
                forecasts |= {} if forecast is None else {name: forecast}
        stairs = None
        if (unfolding := near.unfolding) is not None:
            building, layer = unfolding.building, unfolding.layer
            stairs, silent = Stairs(building, layer, self._climb_m_s, around.barred), self._met(unfolding, silent)
            if unfolding.gates_within(GATE_M):
                teammates = [one._replace(intention=building.mirror(one.intention, layer)) for one in teammates]
                for name, one in forecasts.items():
                    likely = np.hstack([building.mirror(one.likely[:, :2], layer), one.likely[:, 2:]])
                    forecasts[name] = one._replace(paths=building.mirror(one.paths, layer), likely=likely)
        return Snapshot(
            time_s=now_s, position=near.position, state=state, scene=around.scene, floor=floor, base=base,
            task=task, teammates=teammates, silent=silent, forecasts=forecasts, stairs=stairs, things=around.things,
            passers_by=[self._forecast(one, body, now_s) for one in around.passers_by],
            may_part=self._drives_in_parts,
        )  # fmt: skip

    def _met(self, unfolding: Unfolding, silent: Floats) -> Floats:
        """The same array while nothing changes, so that the robot's course is kept."""
        met = np.concatenate([silent[:0], *(unfolding.met(one[None], GATE_M) for one in silent)])
        if self._silent is None or self._silent[0] is not silent or not np.array_equal(met, self._silent[1]):
            self._silent = silent, met
        return self._silent[1]

    def _forecast(self, mover: Mover, body: SteeredBody, now_s: float) -> PersonForecast:
        """A passer-by goes on straight."""
        path = np.asarray(mover.expected(now_s + body.usual_s) + _TIMES_S * mover.velocity, dtype=np.float64)
        likely, unaware_s = np.empty((STEPS, 8)), body.late_s + body.lasts_s + self._scans.age_s(now_s, now_s)
        likely[:, :2], likely[:, 2:4] = path[:-1], mover.velocity
        likely[:, 4:] = self._scans.touch_m() + DEPTH_M, unaware_s, WALKS_M_S, 0.0 if mover.stands else -WALKS_M_S
        return PersonForecast(path[None, STEPS_PER_MOMENT::STEPS_PER_MOMENT].copy(), likely, DEPTH_M)
