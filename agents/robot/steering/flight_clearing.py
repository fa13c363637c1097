"""Decides when a robot clears a narrow flight of stairs for a person, and where it waits meanwhile.

A flight is *narrow* if a person cannot pass a robot in its middle. A robot that meets a person there
(:mod:`agents.robot.steering.meetings`) leaves by the other end of the flight, and announces this. The robots in its way
then leave too, in single file. Each waits in a bay, out of the way of anybody who comes off the flight
(:mod:`agents.robot.steering.bays`).

A *gate* is the line across the first or the last step. The *depth* of a position is its distance behind a gate, along
the flight; it is negative in front of the gate (:func:`agents.robot.steering.stairs.depths_m`). Positions are metres in
the plane. These rules are only preferences. The guard, which is the collision monitor, keeps the robot safe.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.bays import BARS_M, Bays, choose_bay, judge_places, list_places
from agents.robot.steering.meetings import HOLDS_S
from agents.robot.steering.snapshot import PersonForecast, Teammate
from agents.robot.steering.stairs import BEYOND_M, WAITS_M, Clearing, depths_m, direction_to, in_mouth_m
from planning.building import Building, Gate
from planning.paths.geodesic import GeodesicMap
from planning.steering.narrows import LANE_SPARE_M, Narrows
from planning.unfolding import Unfolding
from protocol.messages import FlightCleared, Point

NEAR_M: Final = 3.0
"""A person within this distance of a flight may want to take it. A robot within this distance may block its exit."""

PRESENT_SHARE: Final = 0.25
"""A person counts as still on or near the flight if at least this share of their forecast paths begins there."""

ARRIVED_M: Final = 0.4
"""A robot has reached the end of its straight drive off the flight when it is within this distance."""

AT_GATE_M: Final = 0.8
"""A person on a storey wants a flight only if their path comes within this distance of its gate. Otherwise they walk
past."""

FARTHEST_M: Final = 8.0
"""Greatest path length from the gate to a bay."""

BAY_S: Final = 1.0
"""Time after which a robot chooses its bay again."""


@dataclass(slots=True)
class _Reason:
    """Why a robot clears one flight."""

    gate: Gate
    """The gate by which the robot leaves."""
    who: str
    seen_s: float = -math.inf
    """When the robot last found the person on or near the flight."""
    told_s: float = -math.inf
    """When a teammate last announced that it is leaving by this gate."""


class FlightClearing:
    """Remembers which flight one robot clears, and for whom."""

    def __init__(self) -> None:
        self._reason: _Reason | None = None
        self._bay: tuple[Point, float] | None = None
        """The robot's bay, and the time at which it was chosen."""

    @property
    def who(self) -> str | None:
        """The person for whom the robot cleared a flight in the last period, if it did."""
        return None if self._reason is None else self._reason.who

    def update(
        self,
        around: Unfolding,
        body: SteeredBody,
        routes: GeodesicMap,
        narrows: Narrows,
        forecasts: Mapping[str, PersonForecast],
        teammates: Sequence[Teammate],
        now_s: float,
    ) -> Clearing | None:
        """The flight that the robot clears in this control period; None if it clears none.

        ``forecasts`` has the persons whom the robot meets. Their positions, and those of the teammates, are on their
        own storeys or flights, and not mirrored onto the robot's.
        """
        for gate, depth_m in self._exits(around):
            self._look(around.building, gate, depth_m, narrows, forecasts, now_s)
            self._listen(around.building, gate, depth_m, teammates, now_s)

        # Stop clearing when the reason has expired, or the robot is on another storey or flight.
        reason = self._reason
        if (
            reason is None
            or now_s > max(reason.seen_s, reason.told_s) + HOLDS_S
            or around.layer not in (reason.gate.flight, reason.gate.storey)
        ):
            self._reason = None
            self._bay = None
            return None

        if self._bay is None or now_s >= self._bay[1] + BAY_S:
            here = around.position if around.layer == reason.gate.storey else reason.gate.at(reason.gate.storey)
            bays = list_bays(routes, narrows, around.building, reason.gate, body.clear_m)
            self._bay = choose_bay(routes, bays, here, body.ground_m, teammates), now_s

        goal = _straight_on(routes, reason.gate, around) or self._bay[0]
        said = FlightCleared(direction=direction_to(around.building, reason.gate), person=reason.who)
        return Clearing(reason.gate, reason.who, goal, said if now_s <= reason.seen_s + HOLDS_S else None)

    def _exits(self, around: Unfolding) -> Iterator[tuple[Gate, float]]:
        """The gates by which the robot may have to leave or stay out, each with the robot's depth behind it."""
        for gate in around.building.gates_of[around.layer] if self._reason is None else (self._reason.gate,):
            depth_m = float(depths_m(around.building, gate, np.array([around.position]))[0])
            if depth_m > -NEAR_M or self._reason is not None:
                yield gate, depth_m

    def _look(
        self,
        building: Building,
        gate: Gate,
        depth_m: float,
        narrows: Narrows,
        forecasts: Mapping[str, PersonForecast],
        now_s: float,
    ) -> None:
        """Start or prolong the clearing for a person whom the robot meets, and who is at a greater depth."""
        flight = building.flight_of(gate.flight)
        assert flight is not None
        if flight.width_m >= 2.0 * (narrows.beside_m + LANE_SPARE_M):
            return

        for who, forecast in forecasts.items():
            paths_m = depths_m(building, gate, forecast.paths.reshape(-1, 2)).reshape(len(forecast.paths), -1)
            now_m = paths_m[:, 0]
            passed_m = depth_m if depth_m > 0.0 else min(depth_m, -BEYOND_M)
            is_there = (now_m > passed_m) & (now_m < flight.length_m + NEAR_M)
            is_ahead = is_there & (now_m > 0.0)
            heads_on = (paths_m < flight.length_m + (AT_GATE_M if depth_m > 0.0 else 0.0)).any(axis=1)

            reason = self._reason_for(gate, who) if (is_ahead & heads_on).mean() > 0.5 else self._reason
            if reason is not None and (reason.gate, reason.who) == (gate, who) and is_there.mean() >= PRESENT_SHARE:
                reason.seen_s = now_s

    def _listen(
        self, building: Building, gate: Gate, depth_m: float, teammates: Sequence[Teammate], now_s: float
    ) -> None:
        """Start or prolong the clearing for a teammate that announces that it leaves by a gate.

        The teammate counts if it is deeper on the flight than the robot, or if both are in front of the gate.
        """
        flight = building.flight_of(gate.flight)
        assert flight is not None
        for mate in teammates:
            if mate.clears is not None and mate.clears.direction == direction_to(building, gate):
                its_m = float(depths_m(building, gate, mate.intention[:1])[0])
                is_deeper = depth_m < its_m <= flight.length_m
                are_both_in_front = its_m > -NEAR_M and depth_m <= 0.0
                is_ahead = is_deeper if its_m > 0.0 else are_both_in_front
                if is_ahead and (reason := self._reason_for(gate, mate.clears.person)) is not None:
                    reason.told_s = now_s

    def _reason_for(self, gate: Gate, who: str) -> _Reason | None:
        """The robot's reason to leave by a gate; None if it leaves by another gate. A missing reason is created."""
        self._reason = self._reason or _Reason(gate, who)
        return self._reason if self._reason.gate == gate else None


def list_bays(routes: GeodesicMap, narrows: Narrows, building: Building, gate: Gate, clear_m: float) -> Bays:
    """The bays at a gate, for a robot with these shortest paths and this clearance. No bay is on a flight."""
    foot = routes.nearest(gate.at(gate.storey, -clear_m))
    places = np.vstack([foot, *(list_places(routes, foot, share * FARTHEST_M) for share in (0.4, 1.0))])
    walks_m = routes.lengths(foot, places)
    places, lacks_m = judge_places(places[walks_m <= FARTHEST_M], narrows)

    # If every position bars the way, the robot at least keeps far from the gate.
    lacks_m += (lacks_m >= BARS_M) * 0.5 * (FARTHEST_M - walks_m[walks_m <= FARTHEST_M])
    return Bays(
        places, lacks_m + np.max([in_mouth_m(one, places, clear_m) for one in building.gates_of[gate.storey]], 0)
    )


def _straight_on(routes: GeodesicMap, gate: Gate, around: Unfolding) -> Point | None:
    """The goal straight ahead of the flight, for a robot that has just come off it; None for any other robot.

    The steps hide the person from the robot's scanner, so the guard lets the robot drive only away from the steps.
    """
    line = np.array([gate.at(gate.storey, -out_m) for out_m in np.arange(0.0, WAITS_M + 0.05, 0.1)])
    x, y = line[max(int(np.argmin([*routes.environment.contains(line), False])) - 1, 0)].tolist()

    inside_m, left_m = gate.measure(around.position, around.layer)
    is_on_way = gate.measure((x, y), gate.storey)[0] + ARRIVED_M < inside_m and abs(left_m) < 0.5 * gate.width_m
    return (x, y) if is_on_way and around.layer == gate.storey else None
