"""Queries the peers' own records for the seconds around a break of contact.

This module uses nothing that only a simulation knows: faults, the true floor, or the person's true position and
behaviour.
"""

from __future__ import annotations

import math
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise
from typing import Any, Final, TypeVar

import msgspec

from agents.belief.links.link_margins import margin_db
from agents.core.records import Advised, JobFailure, Obeyed
from agents.core.wording import hold_up_of
from launcher.review.judging.breaks.beliefs import track_at
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.robot_waits import RobotWait, main_hold_up
from protocol.messages import ChainReport, MeasuredLink, NamedEdge, Point

FRESH_S: Final = 5.0
"""Greatest age of a measurement that still counts as evidence about a break."""

DELIVERY_LAG_S: Final = 1.0
"""For this time after a link has failed, its measured delivery still includes earlier packets."""

REPORT_DELAY_S: Final = 1.5
"""Longest time from the team's loss of the person until the ends of the failed link report the failure."""

PAUSE_S: Final = 2.0
"""A peer that records nothing for this long is down. A running peer records something at least once a second."""

STILL_M: Final = 0.5
"""A peer that has moved less than this distance in :data:`FRESH_S` counts as standing."""

MAX_TRACK_RADIUS_M: Final = 8.0
"""Greatest radius of a track that still locates the person."""

LIMIT_S: Final = 20.0
LIMIT_M: Final = 3.0
"""An ``at_limit`` alarm belongs to a break within this time and distance. The team raises the alarm with a delay."""

BLIND_WAIT_S: Final = 5.0
"""A shorter wait for an unheard person is not named as a reason for the length of a break."""

_Entry = TypeVar("_Entry", bound=tuple[Any, ...])


class RobotAtBreak(msgspec.Struct, frozen=True, kw_only=True):
    """What a robot was doing when contact broke."""

    robot: str
    from_person_m: float | None
    """Straight-line distance to the person; None if the person's position is unknown."""
    from_goal_m: float | None = None
    """Straight-line distance to the robot's goal; None for an escort, and for a robot without a task."""
    activity: str
    """The robot's activity, as in :class:`protocol.messages.DrivingReport`."""
    source: str = ""
    reason: str = ""
    """``source`` and ``reason`` describe the task that the robot obeyed. Both are empty without a task."""
    leader: str | None = None
    """The elected or acting leader that gave the task."""
    is_relay: bool = False
    """Whether the robot was an end of the link that failed, whatever the robot's task was."""


def records_between(records: Sequence[_Entry], from_s: float, until_s: float) -> list[_Entry]:
    """Return the entries in ``(from_s, until_s]``. The entries begin with a mission time, and are sorted by it."""
    first, last = (bisect_right(records, time_s, key=lambda one: one[0]) for time_s in (from_s, until_s))
    return [records[row] for row in range(first, last)]


def list_carrying(held: ChainReport) -> list[NamedEdge]:
    """Return the links that carried the contact according to a report. A report in an old format has no route."""
    return [*pairwise(held.route)] or [link.ends for link in held.links if link.holds]


def _shown_s(advised: Sequence[tuple[float, Advised]], until_s: float, what: Sequence[str]) -> float:
    """Return how long the advice had been of the kinds ``what`` without interruption, counted back from ``until_s``."""
    since_s = until_s
    for time_s, one in reversed(advised):
        if one.what not in what:
            break
        since_s = time_s
    return round(until_s - since_s, 2)


@dataclass(frozen=True, eq=False)
class BreakEvidence:
    """The records around one break. A query costs O(log n) for n records, plus a scan of a few seconds of them."""

    trace: MissionTrace
    """A trace with only one person."""
    at_s: float
    lasted_s: float
    link: NamedEdge | None
    """The link that failed, from the base station outward; None if it is unknown."""
    true_position: Point | None = None
    """The person's true position, given for a true break of a simulation; metres, map frame. The robots' distances are
    measured from this position."""

    @property
    def ends(self) -> tuple[str, ...]:
        """The ends of the link; empty if it is unknown."""
        return self.link or ()

    @property
    def is_cut_short(self) -> bool:
        """Whether the mission ended before the peers could report which links still worked after the break."""
        return self.at_s + DELIVERY_LAG_S + REPORT_DELAY_S > self.trace.duration_s

    @property
    def is_open(self) -> bool:
        """Whether the break lasted until the mission's end, so that the break's whole length is unknown."""
        return self.at_s + self.lasted_s >= self.trace.duration_s - 1.0 / self.trace.control_hz

    @cached_property
    def peers(self) -> dict[str, Trail]:
        """The members and routers that run Sightline, by name."""
        return {one.peer: one for one in (*self.trace.trails, *self.trace.routers) if one.is_peer}

    @cached_property
    def route_links(self) -> set[frozenset[str]]:
        """The links that carried the contact by the team's reports, in the last seconds in which it reported any."""
        before = records_between(self.trace.chains, self.at_s - 2.0 * FRESH_S, self.at_s)
        held = [(time_s, chain) for time_s, chain in before if chain.holds]
        recent = (chain for time_s, chain in held if time_s > held[-1][0] - FRESH_S)
        return {frozenset(link) for chain in recent for link in list_carrying(chain)}

    def was_on_route(self, peer: str) -> bool:
        """Whether the contact went over a peer, as far as the records tell."""
        return peer in self.ends or not self.route_links or any(peer in link for link in self.route_links)

    def stalled_s(self, peer: str) -> float:
        """Return the longest delay with which a peer's process woke up from a wait that the break's start fell into."""
        delays_s = [0.0]
        for time_s, who, record in records_between(self.trace.lateness, self.at_s - PAUSE_S, self.at_s + LIMIT_S):
            delay_s = max(record.late_s, default=0.0)
            if who == peer and time_s - delay_s < self.at_s + REPORT_DELAY_S:
                delays_s.append(delay_s)
        return max(delays_s)

    def has_only_stalled(self, peer: str) -> bool:
        """Whether a silent peer's process went on afterwards, and had woken late enough to explain its silence."""
        later = records_between(self.trace.lateness, self.at_s, self.at_s + LIMIT_S)
        return self.stalled_s(peer) >= PAUSE_S / 2.0 and any(who == peer for _, who, _ in later)

    @cached_property
    def _readings(self) -> dict[frozenset[str], list[tuple[float, MeasuredLink]]]:
        found = defaultdict(list)
        for time_s, peer, record in records_between(self.trace.measured, self.at_s - FRESH_S, self.at_s + FRESH_S):
            for one in record.links:
                found[frozenset((peer, one.to))].append((time_s, one))
        return dict(found)

    def readings(self, link: Sequence[str], from_s: float, until_s: float) -> list[tuple[float, MeasuredLink]]:
        """Return both ends' measurements of a link between two mission times.

        Both times must be within :data:`FRESH_S` of the break.
        """
        return [one for one in self._readings.get(frozenset(link), ()) if from_s <= one[0] <= until_s]

    @cached_property
    def last_margin(self) -> tuple[float, float] | None:
        """The link's last margin in dB, and the age of that margin in seconds.

        None for links by sight, whose margin does not matter.
        """
        for time_s, reading in reversed(self._before):
            if math.isfinite(found_db := margin_db(reading, self.trace.radio.sensitivity_dbm)):
                return round(found_db, 1), round(self.at_s - time_s, 2)
        return None

    @cached_property
    def signals_db(self) -> list[float]:
        """The link's received power above the sensitivity, in the seconds before the break; the latest last."""
        sensitivity_dbm = self.trace.radio.sensitivity_dbm
        return [one.signal_dbm - sensitivity_dbm for _, one in self._before if one.delivery and one.signal_dbm]

    @property
    def _before(self) -> list[tuple[float, MeasuredLink]]:
        return self.readings(self.ends, -math.inf, self.at_s) if self.trace.radio.links == "radio" else []

    @cached_property
    def links_before(self) -> set[frozenset[str]]:
        """The links that delivered most of their packets shortly before the break."""
        return self._list_links(self.at_s - FRESH_S, self.at_s, 0.8)

    @cached_property
    def links_after(self) -> set[frozenset[str]]:
        """The links that still delivered anything when the break had been noticed. See :attr:`is_cut_short`."""
        return self._list_links(self.at_s + DELIVERY_LAG_S, self.at_s + DELIVERY_LAG_S + REPORT_DELAY_S, 0.0)

    def _list_links(self, from_s: float, until_s: float, share: float) -> set[frozenset[str]]:
        return {
            link
            for link in self._readings
            if any(one.delivery > share for _, one in self.readings([*link], from_s, until_s))
        }

    def is_isolated(self, peer: str) -> bool:
        """Whether a peer's links were measured after the break, and none of them delivered any packet."""
        is_measured = any(peer in link and self.readings([*link], self.at_s, math.inf) for link in self._readings)
        return is_measured and not any(peer in link for link in self.links_after)

    def has_recording(self, peer: str) -> bool:
        """Whether any record of a peer has reached the review. A host that is off delivers no records."""
        return bool(len(self.peers[peer].times_s)) or any(one[1] == peer for one in self.trace.lateness)

    def is_down(self, peer: str) -> bool:
        """Whether a peer's records pause at the break, or have ended before it."""
        from_s = self.at_s - PAUSE_S - 0.5
        until_s = min(self.at_s + PAUSE_S + 0.5, self.trace.duration_s)
        gaps = pairwise(sorted([from_s, *self._list_record_times_s(peer, from_s, until_s), until_s]))
        return any(end_s > max(begin_s + PAUSE_S, self.at_s) for begin_s, end_s in gaps) and self.has_recording(peer)

    def _list_record_times_s(self, peer: str, from_s: float, until_s: float) -> list[float]:
        """Return the times of a peer's regular records between two mission times, unsorted."""
        tracked_s = self.peers[peer].times_s  # only the times: a simulated person's positions are the truth
        times_s: list[float] = tracked_s[slice(*tracked_s.searchsorted([from_s, until_s]))].tolist()
        return times_s + [one[0] for one in records_between(self.trace.lateness, from_s, until_s) if one[1] == peer]

    def find_stopping_call(self, peer: str) -> JobFailure | None:
        """Return the call of a user's code that froze or ended a silent peer.

        The result is None if the launcher has reported no such call.

        The launcher reports a frozen call only after some seconds. So a call counts if the peer was silent between the
        break and the launcher's report.
        """
        for time_s, who, failure in self.trace.failed_jobs:
            if who == peer and failure.by_launcher:
                from_s, until_s = sorted((time_s, self.at_s))
                if not self._list_record_times_s(peer, from_s + REPORT_DELAY_S, until_s - REPORT_DELAY_S):
                    return failure
        return None

    def adapter_fault(self, peer: str) -> str:
        """Return as a text the fault that a peer's sensor ``wifi`` found as the break began.

        The remedy follows after a semicolon.

        The text is empty if the sensor found no fault.
        """
        subject = f"sensor wifi of {peer}: "
        faults = records_between(self.trace.leader_terms.mishaps, self.at_s - FRESH_S, self.at_s + REPORT_DELAY_S)
        own = [fault for _, fault in faults if fault.text.startswith(subject)]
        return own[-1].text.removeprefix(subject) if own and not own[-1].over else ""

    def position(self, peer: str, before_s: float = 0.0) -> Point | None:
        """Return a peer's believed position ``before_s`` before the break, in metres in the map frame, or None."""
        at_s = self.at_s - before_s
        if peer == self.trace.first_person:
            return next(self._locate_person(at_s), None)
        trail = next((one for one in (*self.trace.trails, *self.trace.routers) if one.peer == peer), None)
        if trail is not None and len(trail.times_s):
            return trail.position_at(at_s)
        chains = reversed(records_between(self.trace.chains, at_s - FRESH_S, at_s))
        return next((one.position for _, chain in chains for one in chain.routers or () if one.name == peer), None)

    def _locate_person(self, at_s: float) -> Iterator[Point]:
        for _, chain in records_between(self.trace.chains, at_s - FRESH_S, at_s)[-1:]:
            if chain.last_place is not None and (chain.last_place_s or 0.0) < FRESH_S:
                yield chain.last_place
        for _, told in reversed(records_between(self.trace.told_estimates, at_s - PAUSE_S, at_s)):
            if told.agent == self.trace.first_person and told.track and told.track.radius_m < MAX_TRACK_RADIUS_M:
                yield told.track.position

    def stands(self, peer: str) -> bool:
        """Whether a peer is known to have stood in the seconds before the break."""
        if peer not in self.peers or self.peers[peer].role in ("router", "base_station"):
            return True
        now, *before = (self.position(peer, share * FRESH_S) for share in (0.0, 0.3, 0.6))
        return all(now and one and self.trace.space.distance_m(now, one) < STILL_M for one in before)

    @cached_property
    def is_at_limit(self) -> bool:
        """Whether the person's own link failed at a place that the team has reported as the limit of its reach."""
        person = self.trace.first_person
        here = self.position(person)
        for time_s, report in records_between(self.trace.alarms, self.at_s - LIMIT_S, self.at_s + LIMIT_S):
            if not any(one.cause == "at_limit" and one.who in (None, person) for one in report.alarms):
                continue
            there = self.position(person, self.at_s - time_s)
            if here is None or there is None:
                is_near = abs(time_s - self.at_s) <= FRESH_S
            else:
                is_near = self.trace.space.distance_m(here, there) <= LIMIT_M
            if is_near:
                return person in self.ends
        return False

    @cached_property
    def _advised(self) -> list[tuple[float, Advised]]:
        return [one for one in self.trace.persons[self.trace.first_person].advised if one[0] < self.at_s]

    @property
    def advice(self) -> tuple[Advised, float] | None:
        """The advice that the person's device showed, and the seconds for which the device had shown it.

        The device may notice a break before the team does. The advice that the device then gives by itself is left out.
        """
        shown = [*self._advised]
        until_s = self.at_s
        while (
            self.true_position is None and shown and shown[-1][1].is_own and shown[-1][0] > self.at_s - REPORT_DELAY_S
        ):
            until_s, _ = shown.pop()
        return (shown[-1][1], _shown_s(shown, until_s, [shown[-1][1].what])) if shown else None

    def advised_s(self, *what: str) -> float:
        """Return how long the device had shown only these kinds of advice; 0 if they began after the break."""
        if (advice := self.advice) is None or advice[0].what not in what:
            return 0.0
        return _shown_s(self._advised, self.at_s, what)

    @cached_property
    def robots(self) -> list[RobotAtBreak]:
        """The running robots: first those at the link's ends, then the others by their distance from the person."""
        return sorted(self._list_robots(), key=lambda one: (one.robot not in self.ends, one.from_person_m or 0.0))

    def _list_robots(self) -> Iterator[RobotAtBreak]:
        trace = self.trace
        person_at = self.true_position or self.position(self.trace.first_person)
        count = bisect_right(trace.obeyed, self.at_s, key=lambda one: one[0])
        for robot in trace.steered:
            if (track := track_at(trace, robot, self.at_s)) is None or track.driving is None or self.is_down(robot):
                continue
            latest_first = (trace.obeyed[row] for row in reversed(range(count)))
            obeyed = next((one for _, peer, one in latest_first if peer == robot), Obeyed())
            task = obeyed.task
            apart_m = trace.space.distance_m
            yield RobotAtBreak(
                robot=robot,
                from_person_m=None if person_at is None else round(apart_m(track.position, person_at), 1),
                from_goal_m=None if task is None or task.escorts else round(apart_m(track.position, task.goal), 1),
                activity=track.driving.activity,
                source="" if task is None else task.source,
                reason="" if task is None else task.reason,
                leader=obeyed.leader,
                is_relay=robot in self.ends,
            )

    def find_blind_wait(self) -> RobotWait | None:
        """Return the longest wait during the break of a robot that had no scanner and no range to the person.

        Such a robot keeps clear of wherever the person may be by now, so it cannot drive after them.
        """
        if self.link is not None and self.trace.first_person not in self.link:
            return None
        blind = (name for name in self.trace.steered if not self.peers[name].has_scanner)
        waits = (main_hold_up(self.trace, name, self.at_s, self.at_s + self.lasted_s) for name in blind)
        found = (one for one in waits if one is not None and one.lasted_s >= BLIND_WAIT_S and self._is_blind(one))
        return max(found, key=lambda one: one.lasted_s, default=None)

    def _is_blind(self, wait: RobotWait) -> bool:
        """Whether a robot waited for the person, and got no range to them meanwhile."""
        during = records_between(self.trace.estimates, wait.at_s, wait.at_s + wait.lasted_s)
        ranged_s = (at_s - one.age_s for at_s, peer, one in during if peer == wait.robot)
        return hold_up_of(wait.driving) == "person" and all(at_s < wait.at_s + REPORT_DELAY_S for at_s in ranged_s)

    def is_stuck(self, robot: str) -> bool:
        """Whether a robot has recently reported that its wheels do not move it, and has not moved away since."""
        tracks = records_between(self.trace.steered[robot], self.at_s - 3.0 * FRESH_S, self.at_s)
        stuck_at = (one.position for _, one in tracks if one.driving and one.driving.activity == "stuck")
        return any(self.trace.space.distance_m(one, tracks[-1][1].position) < STILL_M for one in stuck_at)
