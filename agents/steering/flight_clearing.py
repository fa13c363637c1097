"""Decides when a robot clears a narrow flight for a person, and where it waits meanwhile.

A flight is *narrow* if a person cannot pass a robot in its middle. A person who is held up stands, and then no forecast
shows what they want. So a robot that has seen a person come remembers that. It leaves by the other end, and says so.
The robots in its way then leave too, as a file. Each waits in a *bay*, aside from those who come off the flight
(:mod:`agents.steering.bays`).

Positions are metres in the plane. These are preferences: the guard keeps the robot safe.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.scene.body import SteeredBody
from agents.steering.bays import choose_bay, list_bays
from agents.steering.snapshot import PersonForecast, Teammate
from agents.steering.stairs import BEYOND_M, COMES_M, WAITS_M, Clearing, depths_m, direction_to
from planning.building import Building, Gate
from planning.paths.geodesic import GeodesicMap
from planning.unfolding import Unfolding
from protocol.messages import FlightCleared, Point

NEAR_M: Final = 3.0
"""A person who is so near to a flight may want it. A robot that is so near may be in the way of those who leave it."""

PATIENCE_S: Final = 5.0
"""A robot that has left a flight waits so long for a person who does not come."""

HOLDS_S: Final = 1.0
"""A robot goes on clearing for so long after the last reason. The track of a person near stairs often jumps."""

SOON: Final = 3
"""The moment of a forecast by which a person has to come nearer."""

PRESENT: Final = 0.25
"""A person is still there if that is so likely."""

IN_BAY_M: Final = 0.4
"""A robot is so near to its bay, or to the end of its way straight off the flight, when it counts as there."""

AT_GATE_M: Final = 0.8
"""A person on a storey wants a flight only if their path comes so near to its gate. Others walk past."""

BAY_S: Final = 1.0
"""A robot chooses its bay anew after so long."""


@dataclass(slots=True)
class _Reason:
    """Why a robot clears one flight."""

    gate: Gate
    """By which it leaves."""
    who: str
    until_s: float = -math.inf
    """Until when it expects the person, whom it has seen come."""
    seen_s: float = -math.inf
    """When it last found them still there."""
    told_s: float = -math.inf
    """When a teammate last said that it is leaving this way."""


class FlightClearing:
    """Remembers which flight one robot clears, and for whom."""

    def __init__(self) -> None:
        self._reason: _Reason | None = None
        self._bay: tuple[Point, float] | None = None
        """Its bay, and when it chose that."""
        self._is_aside = True
        """Whether it has no bay left to drive to."""

    @property
    def who(self) -> str | None:
        """The person for whom the robot cleared a flight in the last period, if it did."""
        return None if self._reason is None else self._reason.who

    def update(
        self,
        around: Unfolding,
        body: SteeredBody,
        routes: GeodesicMap,
        forecasts: Mapping[str, PersonForecast],
        teammates: Sequence[Teammate],
        now_s: float,
    ) -> Clearing | None:
        """What the robot clears now; None if nothing. Forecasts and teammates are in their own layers."""
        for gate, depth_m in self._exits(around):
            self._look(around.building, gate, depth_m, body, forecasts, now_s)
            self._listen(around.building, gate, depth_m, teammates, now_s)
        reason = self._reason
        if (
            reason is None
            or now_s > max(reason.seen_s, reason.told_s) + HOLDS_S
            or around.layer not in (reason.gate.flight, reason.gate.storey)
        ):
            self._reason = None
            self._bay = None
            self._is_aside = True
            return None
        if self._bay is None or now_s >= self._bay[1] + BAY_S:
            here = around.position if around.layer == reason.gate.storey else reason.gate.at(reason.gate.storey)
            bays = list_bays(routes, around.building, reason.gate, body.clear_m)
            self._bay = choose_bay(routes, bays, here, body.ground_m, teammates), now_s
        self._is_aside = math.dist(around.position, self._bay[0]) <= IN_BAY_M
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
        body: SteeredBody,
        forecasts: Mapping[str, PersonForecast],
        now_s: float,
    ) -> None:
        """Note a person who is deeper behind a gate than the robot, and comes towards it or is still there."""
        flight = building.flight_of(gate.flight)
        assert flight is not None
        for who, forecast in forecasts.items():
            if flight.width_m >= 2.0 * (body.clear_m + 2.0 * forecast.radius_m):
                continue
            paths_m = depths_m(building, gate, forecast.paths.reshape(-1, 2)).reshape(len(forecast.paths), -1)
            now_m = paths_m[:, 0]
            far_m = flight.length_m + NEAR_M
            is_ahead = (now_m > depth_m) & (now_m < far_m)
            heads_on = (paths_m < flight.length_m + (AT_GATE_M if depth_m > 0.0 else 0.0)).any(axis=1)
            comes = is_ahead & heads_on & (now_m > 0.0) & (paths_m[:, SOON] <= now_m - COMES_M)
            reason = self._reason_for(gate, who) if comes.mean() > 0.5 else self._reason
            if reason is None or (reason.gate, reason.who) != (gate, who):
                continue
            is_in_the_way = depth_m > 0.0 or not self._is_aside
            if comes.mean() > 0.5 or (is_in_the_way and now_s < reason.until_s and is_ahead.mean() >= PRESENT):
                reason.until_s = max(reason.until_s, now_s + (PATIENCE_S if depth_m > 0.0 else HOLDS_S))
            is_there = (now_m > (min(depth_m, -BEYOND_M) if is_in_the_way else -BEYOND_M)) & (now_m < far_m)
            if now_s < reason.until_s and is_there.mean() >= PRESENT:
                reason.seen_s = now_s

    def _listen(
        self, building: Building, gate: Gate, depth_m: float, teammates: Sequence[Teammate], now_s: float
    ) -> None:
        """Note a teammate that leaves by a gate, if it is deeper on the flight or both are in front of the gate."""
        flight = building.flight_of(gate.flight)
        assert flight is not None
        for mate in teammates:
            if mate.clears is not None and mate.clears.direction == direction_to(building, gate):
                its_m = float(depths_m(building, gate, mate.intention[:1])[0])
                is_ahead = depth_m < its_m <= flight.length_m if its_m > 0.0 else its_m > -NEAR_M and depth_m <= 0.0
                if is_ahead and (reason := self._reason_for(gate, mate.clears.person)) is not None:
                    reason.told_s = now_s

    def _reason_for(self, gate: Gate, who: str) -> _Reason | None:
        """The reason to leave by a gate, which is new if the robot had none; None if it is leaving by another."""
        self._reason = self._reason or _Reason(gate, who)
        return self._reason if self._reason.gate == gate else None


def _straight_on(routes: GeodesicMap, gate: Gate, around: Unfolding) -> Point | None:
    """Where a robot heads that has just come off a flight; None for any other.

    The steps hide the person from its scanner, so its guard lets it drive only away from them.
    """
    line = np.array([gate.at(gate.storey, -out_m) for out_m in np.arange(0.0, WAITS_M + 0.05, 0.1)])
    x, y = line[max(int(np.argmin([*routes.environment.contains(line), False])) - 1, 0)].tolist()
    inside_m, left_m = gate.measure(around.position, around.layer)
    is_on_way = gate.measure((x, y), gate.storey)[0] + IN_BAY_M < inside_m and abs(left_m) < 0.5 * gate.width_m
    return (x, y) if is_on_way and around.layer == gate.storey else None
