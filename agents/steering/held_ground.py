"""The ground that one peer holds: what the leader has granted, less what the robot has said that it has left.

A robot keeps the latest grant from its position on, every older capsule on which a command may still take it, and the
ground under its trail. Its ground outlasts a change of leader.
The base station holds no ground. It still says which ``grants`` it has heard, because it is part of majorities.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from typing import Final

import numpy as np
from msgspec import structs

from agents.role import Effect, Event, Heard
from agents.scene.body import SteeredBody
from planning.arrays import Floats
from planning.paths.polyline import length, walk
from planning.segments import NO_CAPSULES, distance_to_capsules
from planning.space import Space
from planning.steering.grounds import from_here_on, needed_capsules
from protocol.messages import ActingGrants, Authority, Capsule, Grants, GroundReport, Point, Term

MOST_BEHIND: Final = 24
"""A robot keeps at most so many capsules for its trail, so that its report fits a message."""

MOST_CLAIMED = 32
FARTHEST_M = 30.0
"""A report has room for so many points of a claim. A claim that leads so far along an axis is nonsense."""

LARGEST_M: Final = 1e7
"""No number of a capsule in a message is larger. A faulty leader may grant such a radius."""

TRAIL_PITCH_M: Final = 0.04
"""Between the positions of the trail for which it keeps ground."""


class HeldGround:
    """Keeps the ground that the leader has granted to this peer, and that it has not yet left.

    Positions are metres in the map frame.

    Args:
        name: of this peer.
        incarnation: of its process.
        followed: returns the term whose leader this peer follows; None if there has been none.
        is_restarted: whether an earlier process of this peer may have heard ``grants``.
        drives_in_parts: whether the team does. Then ``followed`` may also name an acting leader, and a voter keeps
            one book in all its terms.
    """

    hears = frozenset({"grants", "acting_grants"})
    next_s = math.inf

    def __init__(
        self,
        name: str,
        incarnation: int,
        followed: Callable[[], Term | None],
        *,
        is_restarted: bool = False,
        drives_in_parts: bool = False,
    ) -> None:
        self._drives_in_parts = drives_in_parts
        self.latest: Grants | None = None
        """The last message with holdings that it has taken, of whichever leader."""
        self.latest_s = -math.inf
        """When that arrived."""
        self.heard: Authority | None = None
        self.silent: Floats = NO_CAPSULES
        """(s, 5): the ground of the other robots that do not answer the leader."""
        self._name = name
        self._incarnation = incarnation
        self._followed = followed
        self._term: Term | None = None
        self._is_restarted = is_restarted
        self._began_s = math.inf
        self._kept = self._ahead = NO_CAPSULES
        """All that it holds by its last report, and the rest of the latest grant among that."""
        self._granted: Floats | None = None
        """What it has been granted since; None if no message has come."""
        self._tracks: list[tuple[Floats, float]] = []
        """The tracks of the commands that the body may still follow, each with the time until which it may."""

    @property
    def usable(self) -> Floats:
        """(g, 5): the capsules on which the robot may drive."""
        return self._kept if self._granted is None else np.concatenate([self._granted, self._kept])

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take the grants of the leader."""
        if not isinstance(event, Heard):
            return ()
        said = event.envelope
        grants = event.envelope.body
        if isinstance(grants, ActingGrants) and self._drives_in_parts:
            grants = Grants(authority=grants.authority, holdings=grants.holdings)
        if isinstance(grants, Grants):
            self.take(
                grants, Term(epoch=grants.authority.epoch, leader=said.sender, incarnation=said.incarnation), now_s
            )
        return ()

    def take(self, grants: Grants, term: Term, now_s: float) -> None:
        """Take a message of the leader of a term, which may be this peer itself."""
        followed = self._followed()
        if self._drives_in_parts and followed is not None:
            term = structs.replace(term, epoch=0)
            followed = structs.replace(followed, epoch=0)
        if term != followed:
            return
        if term == self._term and self.heard is not None and grants.authority.sequence <= self.heard.sequence:
            return
        own = next((one for one in grants.holdings if one.robot == self._name), None)
        granted = own.granted if own is not None and own.incarnation == self._incarnation else ()
        self._term, self.heard, self._granted = term, grants.authority, _capsules(granted)
        if grants.holdings:
            self.latest = grants
            self.latest_s = now_s
            if self._drives_in_parts:
                return
            if own is None:  # an operator has freed its ground
                self._kept = self._ahead = NO_CAPSULES
            silent = _capsules([one.within for one in grants.holdings if one.silent and one.robot != self._name])
            self.silent = self.silent if np.array_equal(silent, self.silent) else silent

    def follow_into(self, position: Point, space: Space) -> None:
        """Hold all ground on the level of a position. The robot may have crossed a gate."""
        if space.building is None:
            return
        project = space.project_capsules
        self._kept, self._ahead = project(self._kept, position), project(self._ahead, position)
        self._granted = None if self._granted is None else project(self._granted, position)
        self._tracks = [(space.project_all(track, position), until_s) for track, until_s in self._tracks]

    def commit(self, track: Floats, body: SteeredBody, now_s: float) -> None:
        """Keep the ground for a command's track (n, 2). The command replaces the earlier ones when it takes effect."""
        self._tracks = [(earlier, min(until_s, now_s + body.late_s)) for earlier, until_s in self._tracks]
        self._tracks.append((track, now_s + body.stands_after_s))

    def decline(self) -> None:
        """Ignore what has been granted since the last report. A robot that is not led then keeps what it had."""
        self._granted = None

    def let_go(self, trail: Floats, body: SteeredBody, now_s: float, *, claims: bool) -> None:
        """Let go of the ground that the robot has left.

        Args:
            trail: (n, 2): the robot's position, and the path on which it may retreat from there.
            body: of the robot.
            now_s: the present time.
            claims: whether it wants to drive on.
        """
        self._tracks = [(track, until_s) for track, until_s in self._tracks if until_s > now_s]
        x, y = trail[0].tolist()
        granted = self._ahead if self._granted is None else self._granted
        ahead = from_here_on(granted, x, y) if claims else NO_CAPSULES
        pool = np.concatenate([ahead, self.usable])
        needed = np.zeros(len(pool), dtype=np.bool_)
        if len(trail) > 2:  # the oldest capsules first, so that the same few serve all the time
            points = walk(trail, np.arange(0.0, length(trail) + TRAIL_PITCH_M, TRAIL_PITCH_M))
            behind = needed_capsules(points, x, y, pool[::-1].copy(), body.ground_m)[::-1]
            needed[np.flatnonzero(behind)[:MOST_BEHIND]] = True
        for track, _ in self._tracks:
            needed |= needed_capsules(track, x, y, pool, body.ground_m)
        needed[: len(ahead)] = True
        self._kept = pool[needed]
        self._ahead = ahead
        self._granted = None

    def report(self, position: Point | None, body: SteeredBody, claim: Floats | None, now_s: float) -> GroundReport:
        """Say what the robot holds and claims. Call :meth:`let_go` or :meth:`decline` first.

        A robot that cannot tell where it will stand names no ground, so that the leader frees none: one without a
        pose, and one whose body may still follow a command of its former process.

        Args:
            position: of the robot; None if it is lost.
            body: of the robot.
            claim: (k, 2): the path that it wants ground for; None if it wants none.
            now_s: the present time.
        """
        self._began_s = min(self._began_s, now_s)
        if position is None or (self._is_restarted and now_s < self._began_s + body.stands_after_s):
            return self.acknowledge()
        if claim is not None and not np.abs(claim - position).max() < FARTHEST_M:
            claim = None
        # Rounding outwards keeps all that the robot holds.
        held = np.vstack([(*position, *position, body.ground_m), self._kept]) + np.array([0.0, 0.0, 0.0, 0.0, 0.0013])
        return structs.replace(
            self.acknowledge(),
            holds=tuple(map(tuple, held.round(3).clip(max=LARGEST_M).tolist())),
            claim=() if claim is None else tuple(map(tuple, claim[:MOST_CLAIMED].round(2).tolist())),
        )

    def holder_near(self, claim: Floats, body: SteeredBody) -> str | None:
        """The teammate whose ground is nearest to a claim (k, 2); None if the robot only waits for the leader."""
        nearest = None
        least_m = body.ground_m
        for holding in () if self.latest is None else self.latest.holdings:
            within = np.array([holding.within])
            off_m = min(distance_to_capsules(x, y, within) for x, y in claim.tolist())
            if holding.robot != self._name and off_m < least_m:
                nearest = holding.robot
                least_m = off_m
        return nearest

    def acknowledge(self) -> GroundReport:
        """The report of a peer that names no ground, such as the base station."""
        has_forgotten = self._is_restarted and self.latest is None
        return GroundReport(heard=self.heard, earlier=self._earlier, has_forgotten=has_forgotten)

    @property
    def _earlier(self) -> Grants | None:
        """What a new leader has to know, until it has published holdings of its own."""
        is_news = self.latest is not None and self.latest.authority != self.heard and not self._drives_in_parts
        return self.latest if is_news else None


def _capsules(capsules: Sequence[Capsule]) -> Floats:
    return np.array(capsules, dtype=np.float64) if capsules else NO_CAPSULES
