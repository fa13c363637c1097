"""A person who walks a recorded track. At each moment they are at the recorded position, or on their way to it.

The person never leaves the track. If their process was late, they catch up at their greatest speed. If they lose time
by heeding advice, the rest of the track is delayed by that time.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise
from typing import Final

from agents.belief.team.self_report import SelfReport
from agents.core.briefing import Rates
from agents.core.role import Drive, Effect, Event, Heard, Publish, Woken
from agents.driver import patience_s
from agents.hardware.path_follower import ARRIVED_M, distance_off
from agents.mission import PersonTraits, Replay
from agents.simulated.person.heeding import Heeding
from protocol.messages import Goal, GoalReply, Intent, Point

AHEAD: Final = 64
"""Greatest number of positions of the track that a person announces in advance."""


class ReplayedAgent:
    """The body of a person who replays a track. Operators cannot send this person anywhere.

    Args:
        person: gives the speed, and says whether the person announces.
        rates: the rates of the reports.
        replay: the recorded track.
        now_s: the present time by the person's clock.
        heeding: makes the person follow the advice. If None, the person ignores advice.
    """

    hears = frozenset({"goal"})

    def __init__(
        self, person: PersonTraits, rates: Rates, replay: Replay, now_s: float = 0.0, heeding: Heeding | None = None
    ) -> None:
        self._track = replay.track
        self._next = -1
        self._speed_m_s = person.speed_m_s
        self._announces = person.announces
        self._patience_s = patience_s(rates.control_hz)
        self._report = SelfReport(rates, "tracked_agent", person.radius_m, now_s)
        self._arrives_s = -math.inf
        self._heeding = heeding
        self._pace = 1.0
        """The share of the recorded speed at which the person has walked since the last step."""
        self._walked_s = now_s
        """The time of the last step."""
        self._late_s = 0.0
        """The time by which advice has delayed the track."""

    @property
    def next_s(self) -> float:
        """The time at which a report is due, or the next position of the track is reached."""
        return min(self._report.next_s, self._arrives_s, math.inf if self._heeding is None else self._heeding.next_s)

    def handle(self, event: Event, now_s: float) -> Sequence[Effect]:
        """Refuse goals; walk when woken."""
        if self._heeding is not None:
            self._heeding.listen(now_s)
        match event:
            case Woken(position):
                return self._walk(position, now_s)
            case Heard(_, envelope) if isinstance(envelope.body, Goal):
                reason = 'a recorded track is replayed; to send goals, choose a behaviour other than "replay"'
                return (Publish(GoalReply(correlation=envelope.body.correlation, accepted=False, reason=reason)),)
            case _:
                return ()

    def _walk(self, position: Point, now_s: float) -> Sequence[Effect]:
        track = self._track
        if self._next < 0:
            self._next = self._resume(position, now_s)
        self._late_s += (1.0 - self._pace) * (now_s - self._walked_s)
        self._walked_s = now_s

        effects = list[Effect]()
        velocity = (0.0, 0.0)
        if self._heeding is not None:
            self._pace = self._heeding.pace
            effects += self._heeding.record(has_goal=self._next < len(track))

        if self._heeding is not None and self._heeding.counsel == "back":
            place, lasts_s = self._step_back(position, now_s)
        else:
            place, lasts_s = self._step_on(position, now_s - self._late_s)
        self._arrives_s = now_s + lasts_s
        if place != position:
            velocity = ((place[0] - position[0]) / lasts_s, (place[1] - position[1]) / lasts_s)

        ahead = tuple((x, y) for _, x, y in track[self._next : self._next + AHEAD])
        intent = Intent(
            position=position,
            velocity=velocity,
            mode="moving" if velocity != (0.0, 0.0) else "arrived",
            goal=ahead[-1] if ahead else track[-1][1:],
            path=(position, *ahead) if ahead else (),
        )
        drive = Drive(velocity, min(self._arrives_s - now_s, self._patience_s))
        return [drive, *effects, *self._report.due(now_s, intent, silent=not self._announces)]

    def _step_on(self, position: Point, track_s: float) -> tuple[Point, float]:
        """Return the next position at this time of the track, and the time that it takes to get there."""
        track = self._track
        while self._next < len(track) and track[self._next][0] <= track_s + ARRIVED_M / self._speed_m_s:
            if math.dist(position, track[self._next][1:]) > ARRIVED_M:
                break  # late: the person has yet to get there
            self._next += 1
        if self._next == len(track) or not self._pace:
            return position, math.inf
        time_s, x, y = track[self._next]
        return (x, y), max(time_s - track_s, math.dist(position, (x, y)) / self._speed_m_s) / self._pace

    def _step_back(self, position: Point, now_s: float) -> tuple[Point, float]:
        """Return the position that the person passed last, and the time that it takes to get there."""
        track = self._track
        while self._next > 0 and math.dist(position, track[self._next - 1][1:]) <= ARRIVED_M:
            self._next -= 1
            self._late_s = now_s - track[self._next][0]
        if self._next == 0:
            return position, math.inf
        _, x, y = track[self._next - 1]
        return (x, y), math.dist(position, (x, y)) / self._speed_m_s

    def _resume(self, position: Point, now_s: float) -> int:
        """Return the index of the position at which a new process resumes: the end of the nearest past segment."""
        until = max(1, sum(time_s <= now_s for time_s, _, _ in self._track))
        places = [(x, y) for _, x, y in self._track[:until]]
        pieces = list(pairwise(places))
        if not pieces:
            return 0
        return 1 + min(range(len(pieces)), key=lambda index: distance_off(*pieces[index], position))
