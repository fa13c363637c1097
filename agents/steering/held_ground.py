"""The ground that one peer holds: what the leader has granted, less what the robot has said that it has left.

A robot keeps the latest grant from its position on, and every older capsule on which a command may still take it.
The base station holds no ground. It still says which ``grants`` it has heard, because it is part of majorities.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence

import numpy as np

from agents.role import Effect, Event, Heard
from agents.steering.body import SteeredBody
from agents.steering.snapshot import NO_CAPSULES
from planning.arrays import Floats
from planning.steering.grounds import from_here_on, needed_capsules
from protocol.messages import Authority, Capsule, Grants, GroundReport, Point, Term


class HeldGround:
    """See the module. Positions are metres in the map frame.

    Args:
        name: of this peer.
        incarnation: of its process.
        followed: returns the term whose leader this peer follows; None if there has been none.
    """

    hears = frozenset({"grants"})
    next_s = math.inf

    def __init__(self, name: str, incarnation: int, followed: Callable[[], Term | None]) -> None:
        self.latest: Grants | None = None
        """The last message with holdings that it has taken, of whichever leader."""
        self.latest_s = -math.inf
        """When that arrived."""
        self.heard: Authority | None = None
        self.silent: Floats = NO_CAPSULES
        """(s, 5): the ground of the other robots that do not answer the leader."""
        self._name, self._incarnation, self._followed = name, incarnation, followed
        self._term: Term | None = None
        self._granted = self._older = NO_CAPSULES
        self._tracks: list[tuple[Floats, float]] = []
        """The tracks of the commands that the body may still follow, each with the time until which it may."""

    @property
    def usable(self) -> Floats:
        """(g, 5): the capsules on which the robot may drive while it obeys the leader that it follows."""
        return np.concatenate([self._granted, self._older]) if self._term == self._followed() else NO_CAPSULES

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take the grants of the leader."""
        if isinstance(event, Heard) and isinstance(grants := event.envelope.body, Grants):
            sender = event.envelope
            self.take(
                grants, Term(epoch=grants.authority.epoch, leader=sender.sender, incarnation=sender.incarnation), now_s
            )
        return ()

    def take(self, grants: Grants, term: Term, now_s: float) -> None:
        """Take a message of the leader of a term, which may be this peer itself."""
        if term != self._followed():
            return
        if term == self._term and self.heard is not None and grants.authority.sequence <= self.heard.sequence:
            return
        own = next((one for one in grants.holdings if one.robot == self._name), None)
        granted = own.granted if own is not None and own.incarnation == self._incarnation else ()
        self._term, self.heard = term, grants.authority
        self._granted, self._older = _capsules(granted), np.concatenate([self._granted, self._older])
        if grants.holdings:
            self.latest, self.latest_s = grants, now_s
            others = (one for one in grants.holdings if one.silent and one.robot != self._name)
            silent = _capsules([capsule for one in others for capsule in (one.within, *one.way_back)])
            self.silent = self.silent if np.array_equal(silent, self.silent) else silent

    def commit(self, track: Floats, body: SteeredBody, now_s: float) -> None:
        """Keep the ground for a command's track (n, 2). The command replaces the earlier ones when it takes effect."""
        self._tracks = [(earlier, min(until_s, now_s + body.late_s)) for earlier, until_s in self._tracks]
        self._tracks.append((track, now_s + body.stands_after_s))

    def report(self, position: Point, body: SteeredBody, claim: Floats | None, now_s: float) -> GroundReport:
        """Let go of the ground that the robot has left, and say what it holds and claims.

        Args:
            position: of the robot; its last known one if it is lost.
            body: of the robot.
            claim: (k, 2): the path that it wants ground for; None if it wants none.
            now_s: the present time.
        """
        self._tracks = [(track, until_s) for track, until_s in self._tracks if until_s > now_s]
        x, y = position
        ahead = NO_CAPSULES if claim is None else from_here_on(self._granted, x, y)
        pool = np.concatenate([ahead, self._granted, self._older])
        needed = np.zeros(len(pool), dtype=np.bool_)
        for track, _ in self._tracks:
            needed |= needed_capsules(track, x, y, pool, body.ground_m)
        needed[: len(ahead)] = False
        self._granted, self._older = ahead, pool[needed]
        # Rounding outwards keeps all that the robot holds.
        held = np.vstack([(x, y, x, y, body.ground_m), ahead, self._older]) + np.array([0.0, 0.0, 0.0, 0.0, 0.0013])
        return GroundReport(
            heard=self.heard,
            holds=tuple(map(tuple, held.round(3).tolist())),
            claim=() if claim is None else tuple(map(tuple, claim.round(2).tolist())),
            earlier=self._earlier,
        )

    def acknowledge(self) -> GroundReport:
        """The report of the base station."""
        return GroundReport(heard=self.heard, earlier=self._earlier)

    @property
    def _earlier(self) -> Grants | None:
        """What a new leader has to know, until it has published holdings of its own."""
        return self.latest if self.latest is not None and self.latest.authority != self.heard else None


def _capsules(capsules: Sequence[Capsule]) -> Floats:
    return np.array(capsules, dtype=np.float64) if capsules else NO_CAPSULES
