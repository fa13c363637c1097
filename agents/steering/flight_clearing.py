"""Decides when a robot clears a narrow flight for a person, and where it waits meanwhile.

A flight is *narrow* if a person cannot pass a robot in its middle. A person who is held up stands, and then no forecast
shows what they want. So a robot that has seen a person come remembers that. It leaves by the other end, and says so.
The robots in its way then leave too, as a file. Each waits in a *bay*, aside from those who come off the flight.

Positions are metres in the plane. These are preferences: the guard keeps the robot safe.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.scene.body import SteeredBody
from agents.steering.snapshot import PersonForecast, Teammate
from agents.steering.stairs import BEYOND_M, COMES_M, WAITS_M, Clearing, depths_m, direction_to, in_mouth_m
from planning.arrays import Floats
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

THERE_M: Final = 0.4
"""A robot that has come off a flight turns towards its bay so far before it has got straight out."""

BAY_PITCH_M, FARTHEST_M = 0.4, 5.0
"""Bays are chosen from a grid of this pitch, within so long a walk from the gate."""

APART_M: Final = 0.3
"""The room wanted between the grounds of two robots in their bays."""

TOO_NEAR, BAY_S = 4.0, 1.0
"""Each metre that a bay lacks counts as so many metres of driving. A robot chooses its bay anew after so long."""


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

    @property
    def who(self) -> str | None:
        """The person for whom the robot cleared a flight in the last period, if it did."""
        return None if self._reason is None else self._reason.who

    def update(
        self, around: Unfolding, body: SteeredBody, routes: GeodesicMap, forecasts: Mapping[str, PersonForecast],
        teammates: Sequence[Teammate], now_s: float,
    ) -> Clearing | None:  # fmt: skip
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
            self._reason = self._bay = None
            return None
        if self._bay is None or now_s >= self._bay[1] + BAY_S:
            here = around.position if around.layer == reason.gate.storey else reason.gate.at(reason.gate.storey)
            self._bay = find_bay(routes, reason.gate, here, body, teammates), now_s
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
        self, building: Building, gate: Gate, depth_m: float, body: SteeredBody,
        forecasts: Mapping[str, PersonForecast], now_s: float,
    ) -> None:  # fmt: skip
        """Note a person who is deeper behind a gate than the robot, and comes towards it or is still there."""
        flight = building.flight_of(gate.flight)
        assert flight is not None
        for who, forecast in forecasts.items():
            if flight.width_m >= 2.0 * (body.clear_m + 2.0 * forecast.radius_m):
                continue
            now_m, later_m = (depths_m(building, gate, forecast.paths[:, moment]) for moment in (0, SOON))
            is_there = (now_m > -BEYOND_M) & (now_m < flight.length_m + NEAR_M)
            is_ahead = is_there & (now_m > max(depth_m, 0.0)) & ((now_m < flight.length_m) | (depth_m > 0.0))
            comes = 2 * np.count_nonzero(is_ahead & (later_m <= now_m - COMES_M)) > len(now_m)
            reason = self._reason_for(gate, who) if comes else self._reason
            if reason is None or (reason.gate, reason.who) != (gate, who):
                continue
            if comes or (depth_m > 0.0 and now_s < reason.until_s and is_ahead.mean() >= PRESENT):
                reason.until_s = max(reason.until_s, now_s + (PATIENCE_S if depth_m > 0.0 else HOLDS_S))
            if now_s < reason.until_s and is_there.mean() >= PRESENT:
                reason.seen_s = now_s

    def _listen(
        self, building: Building, gate: Gate, depth_m: float, teammates: Sequence[Teammate], now_s: float
    ) -> None:
        """Note a teammate that leaves by a gate, if it is deeper on the flight or both are in front of the gate."""
        for mate in teammates:
            if mate.clears is not None and mate.clears.direction == direction_to(building, gate):
                layer = building.layer_of(mate.intention[0].tolist())
                its_m = float(depths_m(building, gate, mate.intention[:1])[0])
                is_ahead = its_m > depth_m if layer == gate.flight else -NEAR_M < its_m <= 0.0 and depth_m <= 0.0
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
    x, y = routes.nearest(gate.at(gate.storey, -WAITS_M)).tolist()
    inside_m, left_m = gate.measure(around.position, around.layer)
    is_on_way = gate.measure((x, y), gate.storey)[0] + THERE_M < inside_m and abs(left_m) < 0.5 * gate.width_m
    return (x, y) if is_on_way and around.layer == gate.storey else None


def find_bay(routes: GeodesicMap, gate: Gate, position: Point, body: SteeredBody, mates: Sequence[Teammate]) -> Point:
    """The place nearest to a position on a gate's storey that is out of the gate's mouth, and clear of teammates."""
    steps = np.arange(-FARTHEST_M, FARTHEST_M, BAY_PITCH_M)
    start, foot = routes.nearest(position), routes.nearest(gate.at(gate.storey, -body.clear_m))
    places: Floats = foot + np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2)
    places = places[routes.environment.contains(places)]
    places = np.vstack([start, places[routes.lengths(foot, places) <= FARTHEST_M]])
    lacks_m = in_mouth_m(gate, places, body.clear_m)
    for mate in mates:
        apart_m = np.hypot(*(places - mate.intention[-1]).T)
        lacks_m += np.maximum(body.ground_m + mate.ground_m + APART_M - apart_m, 0.0)
    x, y = places[np.argmin(routes.lengths(start, places) + TOO_NEAR * lacks_m)].tolist()
    return x, y
