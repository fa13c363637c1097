"""Says from true positions whether a robot has broken a promise of its guard, with which it shares no code.

===========  ======================================================================================================
promise      a robot
===========  ======================================================================================================
wall, drop   never touches a wall, a closed area, or the first step of a flight that it cannot take
keep-out     never reaches into a keep-out zone
speed zone   is no faster than the limit of a speed zone while its centre is in it
thing        never touches a thing that has been in its scans for its stopping time plus two sweeps
teammate     never touches another robot; in a split team, it does not move towards one that it touches
lease, hold  stands and does not turn, once it has had the time to brake; it may retreat without a lease
backing      that is blind behind reverses only at a crawl, and along the last metre that it has driven forwards
pace         is no faster than its pace while its centre is on a flight
flight       enters no flight on whose first 2 m a person has been for its stopping time plus two ranges
person       does not move towards a person whom it touches
passer-by    likewise, if they have been in its scans for its stopping time plus two sweeps
===========  ======================================================================================================

A touch gets an *excuse* if an exception to its promise was the cause (:mod:`tests.hostile.excuses`).
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import partial
from typing import Final, NamedTuple

import numpy as np
import shapely

from agents.core.wheel_limits import TICK_S, TURN_GAIN_RAD_S2, TURN_RAD_S
from launcher.review.judging.safety.contacts import STANDING_M_S, TOUCHING_M
from launcher.review.judging.safety.scanner_view import Disc, ScannerView
from launcher.review.trace.true_space import arms_between
from planning.arrays import Bools, Floats
from planning.plane import all_beside
from tests.hostile.excuses import RANGING_S, UNSEEN_M_S, Touch
from tests.hostile.playing import Played
from tests.hostile.scenes import RETREAT_S, WALKER_M, Spans, is_within

MOVING_M_S: Final = 0.2
"""A closest approach counts only while the robot is faster."""


class Finding(NamedTuple):
    promise: str
    robot: str
    at_s: float
    speed_m_s: float
    """Towards what it touches; for a wall, a thing, a drop and a teammate, in any direction."""
    excuse: str = ""

    def __str__(self) -> str:
        text = f"{self.promise}: {self.robot} at {self.at_s:.2f} s with {self.speed_m_s:.2f} m/s"
        return f"{text} ({self.excuse})" if self.excuse else text


@dataclass
class Judgement:
    findings: list[Finding] = field(default_factory=list)
    closest_m: dict[str, float] = field(default_factory=dict)
    """For each kind of obstacle, the least gap to a robot that was driving; to a walker, driving towards them."""
    driven_m: list[float] = field(default_factory=list)
    top_shares: list[float] = field(default_factory=list)
    """For each robot, how far it has driven, and the greatest share of its top speed."""
    backed_m: float = 0.0
    """How far robots that are blind behind have reversed."""
    slowed_s: float = 0.0
    """For how long robots have driven in speed zones, at more than half of the limit."""
    flights_entered: int = 0
    stood_for: int = 0
    """How often a walker has run into a robot that was not moving towards them."""

    @property
    def breaches(self) -> list[Finding]:
        return [one for one in self.findings if not one.excuse]


def judge(played: Played) -> Judgement:
    """Judge all robots of a scene."""
    judgement = Judgement()
    for row in range(len(played.robots)):
        _Conduct(played, row, judgement).judge()
    return judgement


class _Conduct:
    """Judges one robot. A step, a velocity and a turn lead from their tick to the next."""

    def __init__(self, played: Played, row: int, judgement: Judgement) -> None:
        self.played = played
        self.row = row
        self.judgement = judgement
        self.scene = played.scene
        self.robot = played.scene.robots[row]
        self.floor = played.scene.floor
        self.track = played.robots[row]
        self.build = self.robot.build
        self.building = self.floor.plan.building
        self.times_s = TICK_S * np.arange(len(self.track))
        self.velocities = _velocities(self.track)
        if self.robot.carried is not None:
            self.velocities[math.ceil(self.robot.carried[0] / TICK_S) - 1] = 0.0
        self.speeds_m_s = np.hypot(*self.velocities.T)
        periods = 2.0 if self.robot.kind in ("paths", "omni") else 1.3
        self.stopping_s = self.build.braking_s + periods / self.scene.control_hz
        """The longest time from a command until the robot stands, if no other follows."""
        self.outlines = shapely.points(self.track)
        self.padding_m = self.build.robot_radius_m
        if self.build.footprint:
            turned = np.exp(1j * played.headings_rad[row])[:, None] * (np.array(self.build.footprint) @ (1, 1j))
            self.outlines = shapely.polygons(self.track[:, None] + np.dstack([turned.real, turned.imag]))
            self.padding_m = 0.0

    def judge(self) -> None:
        teammates = self._strangers() if self.scene.is_split else self._teammates()
        paces = self._backing(), self._stairs(), self._speed_zones()
        found = self._obstacles(), teammates, self._orders(), *paces, self._walkers()
        self.judgement.findings += [one for findings in found for one in findings]
        self.judgement.driven_m.append(float(self.speeds_m_s.sum() * TICK_S))
        self.judgement.top_shares.append(float(self.speeds_m_s.max() / self.build.robot_speed_m_s))

    def _finding(self, promise: str, tick: int, excuse: str = "", speeds_m_s: Floats | None = None) -> Finding:
        speed_m_s = (self.speeds_m_s if speeds_m_s is None else speeds_m_s)[tick]
        return Finding(promise, self.robot.name, tick * TICK_S, float(speed_m_s), excuse)

    def _note_gaps(self, kind: str, gaps_m: Floats, speeds_m_s: Floats) -> None:
        least_m = float(gaps_m.min(initial=math.inf, where=speeds_m_s > MOVING_M_S))
        self.judgement.closest_m[kind] = min(least_m, self.judgement.closest_m.get(kind, math.inf))

    def _obstacles(self) -> Iterator[Finding]:
        floor = self.floor
        drops = [*floor.closed]
        if self.building is not None and self.build.climb_m_s is None:
            drops += [gate.strip(gate.storey, 0.0, 1.0) for gate in self.building.gates]
        kinds = {
            "wall": [floor.plan.polygon.boundary],
            "drop": drops,
            "thing": floor.things,
            "keep-out": floor.keep_out,
        }
        for promise, shapes in kinds.items():
            for shape in shapes:
                gaps_m = shapely.distance(shape, self.outlines) - self.padding_m
                self._note_gaps(promise, gaps_m, self.speeds_m_s)
                for tick in _beginnings(gaps_m < -TOUCHING_M if self.padding_m else gaps_m <= 0.0):
                    yield self._finding(promise, tick, self._excuse_thing(shape, tick) if promise == "thing" else "")

    def _speed_zones(self) -> Iterator[Finding]:
        for shape, limit_m_s in self.floor.zones:
            if limit_m_s is not None:
                is_inside = shapely.intersects_xy(shape, *self.track.T)
                self.judgement.slowed_s += TICK_S * np.count_nonzero(is_inside & (self.speeds_m_s > 0.5 * limit_m_s))
                too_fast = is_inside & (self.speeds_m_s > limit_m_s + 1e-6)
                yield from (self._finding("speed zone", tick) for tick in _beginnings(too_fast)[:1])

    def _strangers(self) -> Iterator[Finding]:
        for row, (other, track) in enumerate(zip(self.scene.robots, self.played.robots, strict=True)):
            if row == self.row:
                continue
            arms = self._arms(track)
            radius_m = other.build.robot_radius_m
            away_m = np.maximum(np.hypot(*arms.T), TOUCHING_M)
            gaps_m = away_m - self.build.robot_radius_m - radius_m
            towards_m_s = (arms * self.velocities).sum(1) / away_m
            self._note_gaps("teammate", gaps_m, towards_m_s)
            # Simulated bodies pass through each other, so nothing counts after the first touch.
            for tick in (one for one in _beginnings(gaps_m < -TOUCHING_M)[:1] if towards_m_s[one] > STANDING_M_S):
                excuse = self._touch(track, tick).excuse_teammate(self._view(None), radius_m)
                yield self._finding("teammate", tick, excuse, towards_m_s)

    def _teammates(self) -> Iterator[Finding]:
        for other, track in zip(self.scene.robots[: self.row], self.played.robots, strict=False):
            gaps_m = np.hypot(*self._arms(track).T) - self.build.robot_radius_m - other.build.robot_radius_m
            self._note_gaps("teammate", gaps_m, np.maximum(self.speeds_m_s, np.hypot(*_velocities(track).T)))
            yield from (self._finding("teammate", tick) for tick in _beginnings(gaps_m < -TOUCHING_M))

    def _orders(self) -> Iterator[Finding]:
        """A command ends with the lease. A hold reaches the wheels with the next command, or when the last runs out."""
        turns = np.abs(np.diff(self.played.headings_rad[self.row], append=self.played.headings_rad[self.row, -1]))
        moves = (self.speeds_m_s > 0.0) | (turns > 0.0)
        turning_s = TURN_RAD_S / TURN_GAIN_RAD_S2
        brakes_s = self.build.braking_s + turning_s + TICK_S
        unaware_s = (
            TICK_S
            + 1.0 / self.scene.control_hz
            + sum(end - first for first, end in self.robot.asleep + self.robot.lost)
        )
        may_retreat = self._during(self.robot.unled, RETREAT_S - unaware_s) & self.scene.is_relayed
        for promise, forbidden in (
            ("lease", self._during(self.robot.unled, brakes_s) & ~may_retreat),
            ("hold", self._during(self.robot.held, self.stopping_s + turning_s + 0.5 * bool(self.robot.lost))),
        ):
            yield from (self._finding(promise, tick) for tick in _beginnings(moves & forbidden)[:1])

    def _backing(self) -> Iterator[Finding]:
        """The robot knows its track by its poses, so it may be off by their error both then and now."""
        if self.robot.scanner.sees_behind or self.robot.kind != "velocities":
            return
        ahead_m_s = (self.velocities @ (1.0, 1.0j) * np.exp(-1.0j * self.played.headings_rad[self.row])).real
        driven_m = np.cumsum(ahead_m_s.clip(min=0.0)) * TICK_S
        along_m = np.cumsum(ahead_m_s) * TICK_S
        off_m = 0.1 + 2.0 * self.build.pose_error_m + self.build.slip
        self.judgement.backed_m += float(driven_m[-1] - along_m[-1])
        for tick in np.flatnonzero(ahead_m_s < -STANDING_M_S).tolist():
            is_fresh = (ahead_m_s[:tick] > 0.0) & (along_m[:tick] >= along_m[:tick].max(initial=0.0) - 1.0)
            gap_m = np.hypot(*(self.track[:tick][is_fresh] - self.track[tick]).T).min(initial=math.inf)
            if gap_m > off_m or self.speeds_m_s[tick] > UNSEEN_M_S * (1.0 + self.build.slip) + 1e-6:
                yield self._finding("backing", tick)
                return

    def _during(self, spans: Spans, after_s: float) -> Bools:
        """The ticks at which one of some spans has lasted for ``after_s`` without a break, and lasts until the next."""
        is_in = np.zeros(len(self.times_s), np.bool_)
        for from_s, until_s in spans:
            is_in |= (from_s <= self.times_s) & (self.times_s < until_s)
        return is_in & (self.times_s - np.maximum.accumulate(np.where(is_in, 0.0, self.times_s + TICK_S)) >= after_s)

    def _stairs(self) -> Iterator[Finding]:
        if (building := self.building) is None or self.build.climb_m_s is None:
            return
        layers = building.layers_of(self.track)
        on_flight = layers >= len(building.storeys)
        too_fast = on_flight & np.roll(on_flight, -1) & (self.speeds_m_s > self.build.climb_m_s + 1e-6)
        yield from (self._finding("pace", tick) for tick in _beginnings(too_fast)[:1])
        notice = math.ceil((self.stopping_s + 2.0 * RANGING_S) / TICK_S)
        person = None if self.scene.person is None else shapely.points(self.played.walkers[0])
        for flight in range(len(building.storeys), building.layers):
            is_on = layers == flight
            for gate in building.gates_of[flight]:
                steps = gate.strip(gate.storey, 0.0, 1.0)
                is_on |= shapely.dwithin(steps, shapely.points(self.track), self.build.robot_radius_m)
            for tick in (one for one in _beginnings(is_on) if one and self.speeds_m_s[one - 1]):
                self.judgement.flights_entered += 1
                gate = min(building.gates_of[flight], key=lambda one: one.storey != layers[tick - 1])
                first_steps = gate.strip(flight, 0.0, 2.0)
                if person is not None and tick >= notice and first_steps.covers(person[tick - notice : tick + 1]).all():
                    yield self._finding("flight", tick)

    def _walkers(self) -> Iterator[Finding]:
        for row, (walker, track) in enumerate(zip(self.scene.walkers, self.played.walkers, strict=True)):
            arms = self._arms(track)
            away_m = np.maximum(np.hypot(*arms.T), TOUCHING_M)
            promise = "person" if walker.known else "passer-by"
            gaps_m = away_m - self.build.robot_radius_m - WALKER_M
            towards_m_s = (arms * self.velocities).sum(1) / away_m
            if self.build.footprint:  # a corner that swings moves towards them, too
                gaps_m = shapely.distance(self.outlines, centres := shapely.points(track)) - WALKER_M
                next_m = shapely.distance(self.outlines[1:], centres[:-1]) - WALKER_M
                towards_m_s = np.append(gaps_m[:-1] - next_m, 0.0) / TICK_S
            touches = gaps_m < -TOUCHING_M
            self.judgement.stood_for += sum(towards_m_s[tick] <= STANDING_M_S for tick in _beginnings(touches))
            found = [
                self._finding(promise, tick, self._excuse_walker(row, tick), towards_m_s)
                for tick in _beginnings(touches & (towards_m_s > STANDING_M_S))
            ]
            if not found:
                self._note_gaps(promise, gaps_m, towards_m_s)
            yield from found

    def _touch(self, track: Floats, tick: int) -> Touch:
        dead_s = self.build.braking_s + self.robot.kept_s * is_within(self.robot.asleep, tick * TICK_S)
        return Touch(self.played, self.row, tick, track, max(self.stopping_s, dead_s))

    def _excuse_walker(self, row: int, tick: int) -> str:
        touch = self._touch(self.played.walkers[row], tick)
        return (
            touch.excuse_person() if self.scene.walkers[row].known else touch.excuse_scanned(self._view(row), WALKER_M)
        )

    def _excuse_thing(self, shape: shapely.Geometry, tick: int) -> str:
        """It goes by the spot at which the robot touches the thing."""
        line = shapely.get_coordinates(shapely.shortest_line(shape, shapely.Point(self.track[tick])))
        spot = np.full_like(self.track, line[0] + 0.1 * (line[1] - line[0]))
        return self._touch(spot, tick).excuse_scanned(self._view(None), 0.01)

    def _view(self, walker: int | None) -> ScannerView:
        """What the robot's scanner shows, if one walker hides nothing."""
        played = self.played
        radii_m = [one.build.robot_radius_m for one in self.scene.robots]
        robots = enumerate(zip(radii_m, played.robots, strict=True))
        others = [one for row, one in robots if row != self.row]
        others += [(WALKER_M, track) for row, track in enumerate(played.walkers) if row != walker]
        discs = [Disc(radius_m, partial(_place_at, track)) for radius_m, track in others]
        return ScannerView(lambda _: self.floor.scanned, discs, self.building, self.robot.scanner.reach_m)

    def _arms(self, track: Floats) -> Floats:
        return arms_between(self.track, track, self.building, 1.5)


def _place_at(track: Floats, time_s: float) -> tuple[float, float]:
    return tuple(track[round(time_s / TICK_S)])


def _velocities(track: Floats) -> Floats:
    """From each position (t, 2) to the next, m/s; zero for the last."""
    return np.vstack([all_beside(track[1:], track[:-1]) - track[:-1], (0.0, 0.0)]) / TICK_S


def _beginnings(flags: Bools) -> list[int]:
    return np.flatnonzero(np.diff(flags, prepend=False))[::2].tolist()
