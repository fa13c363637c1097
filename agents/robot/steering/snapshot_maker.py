"""Makes the *snapshot*, which is the input of a robot's pilot (its local planner).

A snapshot adds to the guard's scene what only the pilot needs: where teammates, persons and passers-by will probably
go.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

import numpy as np

from agents.robot.perception.body import WALKS_M_S, SteeredBody
from agents.robot.perception.passers_by import Mover
from agents.robot.perception.scan_view import ScanView
from agents.robot.perception.scene_maker import GATE_M, MindedPerson, Surroundings
from agents.robot.perception.vicinity import Vicinity
from agents.robot.steering.flight_clearing import FlightClearing
from agents.robot.steering.letting_pass import LettingPass
from agents.robot.steering.making_way import MakingWay
from agents.robot.steering.meetings import COMES_M, Meetings
from agents.robot.steering.person_forecast import PersonLookout
from agents.robot.steering.pilot import LEADING
from agents.robot.steering.snapshot import PersonForecast, Snapshot, SteeredFloor, Teammate
from agents.robot.steering.stairs import Stairs, is_in_the_way
from agents.robot.steering.taking_turns import TakingTurns
from planning.arrays import Floats
from planning.building import Gate
from planning.environment.sight_across import LANDING_M
from planning.guard.body import BodyState
from planning.mapping.hit_bodies import DEPTH_M
from planning.paths.geodesic_table import GeodesicTable
from planning.space import Space
from planning.steering.narrows import LANE_SPARE_M, Narrows
from planning.steering.rollouts import STEP_S, STEPS, STEPS_PER_MOMENT
from planning.unfolding import Unfolding
from protocol.messages import Point, RobotTask

FORECAST_M: Final = 3.5
"""A robot forecasts each person who may be within this distance, and the person whom it follows directly.

In front of a flight of stairs that the robot is about to take, the distance grows by the flight's length."""

_TIMES_S: Final = STEP_S * np.arange(STEPS + 1)[:, None]


class SnapshotMaker:
    """Makes one robot's snapshots. Positions are metres in the map frame.

    Args:
        base: the position of the base station.
        persons: the components that keep the robot clear of each person, by name.
        lookouts: the forecaster of each person, by name.
        scans: has the robot's last scan.
        drives_in_parts: whether the partitions of a split team drive on.
    """

    def __init__(
        self,
        base: Point,
        persons: Mapping[str, MindedPerson],
        lookouts: Mapping[str, PersonLookout],
        scans: ScanView,
        *,
        drives_in_parts: bool = False,
    ) -> None:
        self._base = base
        self._scans = scans
        self._clearing = FlightClearing()
        self._persons = persons
        self._lookouts = lookouts
        self._drives_in_parts = drives_in_parts
        self._meetings = Meetings()
        self._making_way = MakingWay()
        self._letting_pass = LettingPass()
        self._turns = TakingTurns()
        self._narrows: tuple[SteeredFloor, SteeredBody, Narrows] | None = None
        self._silent: tuple[Floats, Floats] | None = None
        """The reserved areas of silent robots: as given, and as last unfolded onto the robot's storey or flight."""

    def make(
        self,
        around: Surroundings,
        body: SteeredBody,
        state: BodyState,
        near: Vicinity,
        floor: SteeredFloor,
        task: RobotTask,
        teammates: Sequence[Teammate],
        silent: Floats,
        destinations: GeodesicTable,
        now_s: float,
        *,
        is_cut_off: bool = False,
        is_wary: bool = False,
        wrecks: Floats | None = None,
    ) -> Snapshot:
        """The snapshot of one control period.

        ``state`` is where rollouts begin, and ``silent`` has the reserved areas of silent robots. A robot usually keeps
        its chain of links to the base station. If it is cut off, and partitions do not drive on, it keeps the chain to
        the first escort instead.
        """
        base = self._base
        if is_cut_off and not self._drives_in_parts:
            escorts = (one for one in teammates if one.task is not None and one.task.escorts and not one.task.behind)
            x, y = next((one.intention[0] for one in escorts), near.position)
            base = float(x), float(y)

        # Forecast the persons who are near, or whom the robot follows.
        forecasts: dict[str, PersonForecast] = {}
        narrows = self._find_narrows(floor, body)
        within_m = FORECAST_M + _flight_ahead_m(near.unfolding, task)
        if narrows.bars(near.position, 2.0 * LANE_SPARE_M)[0]:
            within_m = max(within_m, COMES_M)
        for name, person in self._persons.items():
            is_met = name in self._meetings.persons or self._clearing.who == name
            is_followed = is_met or (task.escorts == name and task.behind < LEADING)
            if person.is_near(now_s) and (is_followed or person.hazards.may_be_within(within_m, near, now_s)):
                forecast = self._lookouts[name].forecast(body, destinations, now_s)
                forecasts |= {} if forecast is None else {name: forecast}

        meetings = self._meetings.update(near.position, forecasts, teammates, narrows, destinations, now_s)

        # In a building, decide about the stairs. Then bring all that is just beyond them onto the robot's level.
        stairs = clearing = None
        if (unfolding := near.unfolding) is not None:
            building = unfolding.building
            layer = unfolding.layer
            coming = {one.who: forecasts[one.who] for one in meetings}
            clearing = self._clearing.update(unfolding, body, floor.routes, narrows, coming, teammates, now_s)
            stairs = Stairs(building, layer, _find_waits(unfolding, around.barred, forecasts))
            silent = self._met(unfolding, silent)
            if unfolding.gates_within(GATE_M):
                teammates = [one._replace(intention=building.mirror(one.intention, layer)) for one in teammates]
                for name, original in forecasts.items():
                    likely = np.hstack([building.mirror(original.likely[:, :2], layer), original.likely[:, 2:]])
                    forecasts[name] = original._replace(paths=building.mirror(original.paths, layer), likely=likely)

        snapshot = Snapshot(
            time_s=now_s,
            position=near.position,
            state=state,
            scene=around.scene,
            floor=floor,
            narrows=narrows,
            base=base,
            task=task,
            teammates=teammates,
            silent=silent,
            forecasts=forecasts,
            stairs=stairs,
            things=around.things,
            passers_by=[self._forecast(one, body, now_s) for one in around.passers_by],
            clearing=clearing,
            is_wary=is_wary,
            may_part=self._drives_in_parts,
            wrecks=wrecks,
        )

        for_person = self._making_way.update(meetings if clearing is None else (), snapshot, body)
        for_teammate = self._letting_pass.update(snapshot, body)
        for_stranger = self._turns.update(snapshot, body)
        if (disc := self._turns.shared) is not None:
            self._scans.share_door(disc, now_s)

        yielding = None if clearing is not None else for_person or for_stranger or for_teammate
        return snapshot if yielding is None else replace(snapshot, yielding=yielding)

    def _find_narrows(self, floor: SteeredFloor, body: SteeredBody) -> Narrows:
        """The narrows of a floor for a body."""
        if self._narrows is None or self._narrows[0] is not floor or self._narrows[1] is not body:
            self._narrows = floor, body, Narrows.of(floor.walls, body, floor.person_m)
        return self._narrows[2]

    def _met(self, unfolding: Unfolding, silent: Floats) -> Floats:
        """The capsules ``silent``, unfolded onto the robot's storey or flight.

        The result stays the same array while nothing changes, so that the robot's driving route is not computed again.
        """
        met = np.concatenate([silent[:0], *(unfolding.met(one[None], GATE_M) for one in silent)])
        if self._silent is None or self._silent[0] is not silent or not np.array_equal(met, self._silent[1]):
            self._silent = silent, met
        return self._silent[1]

    def _forecast(self, mover: Mover, body: SteeredBody, now_s: float) -> PersonForecast:
        """The forecast of a passer-by, who is assumed to keep their velocity."""
        path = np.asarray(mover.expected(now_s + body.usual_s) + _TIMES_S * mover.velocity, dtype=np.float64)
        likely = np.empty((STEPS, 8))
        unaware_s = body.unaware_s + self._scans.age_s(now_s, now_s)
        likely[:, :2], likely[:, 2:4] = path[:-1], mover.velocity
        likely[:, 4:] = self._scans.touch_m() + DEPTH_M, unaware_s, WALKS_M_S, 0.0 if mover.stands else -WALKS_M_S
        return PersonForecast(path[None, STEPS_PER_MOMENT::STEPS_PER_MOMENT].copy(), likely, DEPTH_M)


def _flight_ahead_m(unfolding: Unfolding | None, task: RobotTask) -> float:
    """The length of the longest flight of stairs that begins near the robot.

    The result is 0 if there is no such flight, or if the robot's task cannot lead it off its storey.
    """
    if unfolding is None:
        return 0.0
    if not task.escorts and Space.of(unfolding.building).share_level(task.goal, unfolding.position):
        return 0.0

    gates = (gate for gate in unfolding.gates_within(LANDING_M) if gate.storey == unfolding.layer)
    return max((one.length_m for gate in gates if (one := unfolding.building.flight_of(gate.flight))), default=0.0)


def _find_waits(
    unfolding: Unfolding, barred: Mapping[Gate, str], forecasts: Mapping[str, PersonForecast]
) -> dict[int, str]:
    """The flights in front of which the robot waits, and for whom, as :attr:`Stairs.barred`.

    The guard may forbid a flight although the forecast has the person elsewhere. In that case the pilot does not wait.
    The robot then drives up to the first step, where its own ranges show best whether the flight is free.
    """
    waits = {gate.flight: who for gate, who in barred.items() if who not in forecasts}
    for gate in (one for one in unfolding.gates_within(GATE_M) if one.storey == unfolding.layer):
        for who, forecast in forecasts.items():
            if is_in_the_way(unfolding.building, gate, forecast.paths):
                waits[gate.flight] = who
    return waits
