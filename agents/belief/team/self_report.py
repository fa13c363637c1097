"""A peer's reports about its own body, for the other peers and for the recording."""

from __future__ import annotations

import math
from typing import Final

from agents.core.briefing import Rates
from agents.core.periodic import EARLY_S, Rhythm
from agents.core.records import Track
from agents.core.role import Effect, Publish, Record
from protocol.messages import Heartbeat, Intent, RoleName, State

WAY_TOLD_S: Final = 1.0
"""Interval at which a robot reports its past path."""

CALM_S: Final = 0.5
"""Longest time for which a peer does not repeat an unchanged report to the other peers."""


def silence_s(control_hz: float) -> float:
    """Return the time after which a peer counts as absent if its body has no new record."""
    return max(1.0, 3.0 / control_hz)


class SelfReport:
    """Reports the body at ``control_hz``, and sends heartbeats at ``heartbeat_hz``.

    A report of the body is a sign of life, too. So a heartbeat is sent only if no report was sent in the last period.

    The team is *calm* while a leader is obeyed and no messages get lost. A body that stands in a calm team sends only
    changes to the other peers, and repeats its report every :data:`CALM_S`. Users' programs get every report.

    Args:
        rates: the rates of the reports and the heartbeats.
        role: role of the peer.
        radius_m: radius of its body.
        now_s: the time of the first report and the first heartbeat.
    """

    def __init__(self, rates: Rates, role: RoleName, radius_m: float, now_s: float) -> None:
        self._role = role
        self._radius_m = radius_m
        self._control_s = 1.0 / rates.control_hz
        self._control = Rhythm(self._control_s, now_s)
        self._heartbeat_s = 1.0 / rates.heartbeat_hz
        self._heartbeat = Rhythm(self._heartbeat_s, now_s)
        self.next_s = now_s
        """The time at which the next report or heartbeat is due."""
        self._published_s = -math.inf
        """Time of the last report."""
        self._calm_s = min(CALM_S, self._heartbeat_s)
        self._sent: State | Intent | None = None
        self._sent_s = -math.inf
        """The last report that went to the other peers, and its time."""
        self._path_reported_s = -math.inf
        """The time at which the body's past path was last reported."""

    def tells_way(self, now_s: float) -> bool:
        """Whether the next report should contain the body's past path."""
        return now_s >= self._path_reported_s + WAY_TOLD_S - EARLY_S

    def is_body_due(self, now_s: float) -> bool:
        """Whether a report of the body is due, and not only a heartbeat."""
        return now_s >= self._control.next_s - EARLY_S

    def due(
        self, now_s: float, body: State | Intent, *, urgent: bool = False, silent: bool = False, calm: bool = False
    ) -> list[Effect]:
        """Messages and records that are due now.

        Args:
            now_s: the present time.
            body: the report.
            urgent: whether to publish the report now, before it is due. If the regular report is due soon after, the
                regular report is only recorded.
            silent: whether to record the report without publishing it.
            calm: whether the team is calm, so that the other peers need no repetitions.
        """
        effects: list[Effect] = []
        due = self._control.due(now_s)
        stale = now_s >= self._published_s + 0.5 * self._control_s - EARLY_S

        if (urgent or (due and stale)) and not silent:
            self._published_s = now_s
            may_wait = calm and not urgent and now_s + self._control_s <= self._sent_s + self._calm_s + EARLY_S
            repeats = may_wait and _stands_as_before(body, self._sent)
            if not repeats:
                self._sent = body
                self._sent_s = now_s
                if isinstance(body, State) and body.behind is not None:
                    self._path_reported_s = now_s
            effects.append(Publish(body, repeats))

        if due:
            track = Track(
                role=self._role,
                position=body.position,
                velocity=body.velocity,
                radius_m=self._radius_m,
                mode=body.mode,
                target=body.target if isinstance(body, State) else body.goal,
                path=body.path,
                driving=body.driving if isinstance(body, State) else None,
            )
            effects.append(Record(track))

        if self._heartbeat.due(now_s) and now_s >= self._sent_s + self._heartbeat_s - EARLY_S:
            effects.append(Publish(Heartbeat(role=self._role, mode=body.mode)))
        self.next_s = min(self._control.next_s, self._heartbeat.next_s)
        return effects


def _stands_as_before(body: State | Intent, before: State | Intent | None) -> bool:
    """Whether a body stands, and its report tells the other peers nothing new.

    A change of ``obeying`` is no news if the robot has arrived or yields. The leader waits for the answer to an order
    only from a robot that follows no motion, or that refuses a motion.
    """
    return (
        isinstance(body, State)
        and isinstance(before, State)
        and body.velocity == before.velocity == (0.0, 0.0)
        and (body.position, body.mode, body.target, body.progress, body.refusing, body.lost)
        == (before.position, before.mode, before.target, before.progress, before.refusing, before.lost)
        and (body.map_revision, body.person_at) == (before.map_revision, before.person_at)
        and (body.driving, body.ground) == (before.driving, before.ground)
        and (body.obeying == before.obeying or body.mode in ("arrived", "yielding"))
    )
