"""Keeps the ground of one peer: the reserved area that it has not released yet.

A robot keeps three parts of its ground. The first is the latest grant, from its position on. The second is every older
capsule that a running command may still reach. The third is the ground under its *trail*: the path on which it would
retreat. Its ground outlasts a change of leader. To get more, the robot reports a *claim*: the path that it wants to
drive.

The base station holds no ground. It still reports which ``grants`` it has heard, because it counts towards majorities.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from typing import Final

import numpy as np
from msgspec import structs

from agents.core.role import Effect, Event, Heard
from agents.robot.perception.body import SteeredBody
from planning.arrays import Floats
from planning.paths.polyline import length, walk
from planning.segments import NO_CAPSULES, distance_to_capsules
from planning.space import Space
from planning.steering.grounds import from_here_on, needed_capsules, round_held
from protocol.messages import ActingGrants, Authority, Capsule, Grants, GroundReport, Point, Term

MOST_BEHIND: Final = 24
"""Greatest number of capsules that a robot keeps for its trail, so that its report fits into a message."""

MOST_CLAIMED = 32
"""Greatest number of points of a claim in a report."""

FARTHEST_M = 30.0
"""A claim is invalid if it leads this far from the robot in x or in y."""

LARGEST_M: Final = 1e7
"""Upper bound of each number of a capsule in a message. A faulty leader may grant a radius of this size."""

TRAIL_PITCH_M: Final = 0.04
"""Spacing of the points of the trail for which a robot keeps ground."""


class HeldGround:
    """Keeps the ground that the leader has granted to this peer, and that it has not yet left.

    Positions are metres in the map frame.

    Args:
        name: this peer's name.
        incarnation: the number that rises each time this peer's process restarts.
        followed: returns the term whose leader this peer follows; None if there has been none.
        is_restarted: whether an earlier process of this peer may have heard ``grants``.
        drives_in_parts: whether the partitions of a split team drive on. Then ``followed`` may also name an acting
            leader, and a leader numbers its ``grants`` without regard to the epoch.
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
        """The last accepted ``grants`` message with holdings, from any leader."""
        self.latest_s = -math.inf
        """When the message ``latest`` arrived."""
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
        """All ground that the robot holds by its last report, and the part of it that remains of the latest grant."""
        self._granted: Floats | None = None
        """The ground that was granted since the last report; None if no message has come."""
        self._tracks: list[tuple[Floats, float]] = []
        """The tracks of the commands that the body may still follow, each with the time at which it expires."""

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
        """Accept a ``grants`` message, if it is new and from the followed leader.

        The leader may be this peer itself.
        """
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
            self.silent = self.silent if silent is self.silent or np.array_equal(silent, self.silent) else silent

    def follow_into(self, position: Point, space: Space) -> None:
        """Project all ground onto the storey or flight of stairs of the robot's position, which may have changed."""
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
        """Ignore what has been granted since the last report. A robot without a leader then keeps its old ground."""
        self._granted = None

    def let_go(self, trail: Floats, body: SteeredBody, now_s: float, *, claims: bool) -> None:
        """Let go of the ground that the robot has left.

        Args:
            trail: (n, 2): the robot's position, and the path on which it may retreat from there.
            body: the robot's body.
            now_s: the present time.
            claims: whether the robot wants to drive on.
        """
        self._tracks = [(track, until_s) for track, until_s in self._tracks if until_s > now_s]
        x, y = trail[0].tolist()
        granted = self._ahead if self._granted is None else self._granted
        ahead = from_here_on(granted, x, y) if claims else NO_CAPSULES
        pool = np.concatenate([ahead, self.usable])

        # Mark the capsules that the trail and the running commands need, and those ahead.
        needed = np.zeros(len(pool), dtype=np.bool_)
        if len(trail) > 2:  # the oldest capsules first, so that the same few serve all the time
            points = walk(trail, np.arange(0.0, length(trail) + TRAIL_PITCH_M, TRAIL_PITCH_M))
            behind = needed_capsules(points, x, y, pool[::-1].copy(), body.ground_m)[::-1]
            needed[np.flatnonzero(behind)[:MOST_BEHIND]] = True
        for track, _ in self._tracks:
            needed |= needed_capsules(track, x, y, pool, body.ground_m)
        needed[: len(ahead)] = True

        self._kept = pool.compress(needed, axis=0)
        self._ahead = ahead
        self._granted = None

    def report(self, position: Point | None, body: SteeredBody, claim: Floats | None, now_s: float) -> GroundReport:
        """The report of what the robot holds and claims. Call :meth:`let_go` or :meth:`decline` first.

        A robot that cannot tell where it will stop reports no ground, so that the leader frees none. This applies to a
        robot without a pose, and to a robot whose body may still follow a command of its former process.

        Args:
            position: the robot's position; None if it has no pose.
            body: the robot's body.
            claim: (k, 2): the path for which the robot wants ground; None if it wants none.
            now_s: the present time.
        """
        self._began_s = min(self._began_s, now_s)
        if position is None or (self._is_restarted and now_s < self._began_s + body.stands_after_s):
            return self.acknowledge()

        x, y = float(position[0]), float(position[1])
        if claim is not None and not all(
            abs(u - x) < FARTHEST_M and abs(v - y) < FARTHEST_M for u, v in claim.tolist()
        ):
            claim = None

        held = round_held(x, y, body.ground_m, self._kept, LARGEST_M)
        return structs.replace(
            self.acknowledge(),
            holds=tuple(map(tuple, held.tolist())),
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
        """The last holdings of an earlier leader. A new leader needs them until it has published its own."""
        is_news = self.latest is not None and self.latest.authority != self.heard and not self._drives_in_parts
        return self.latest if is_news else None


def _capsules(capsules: Sequence[Capsule]) -> Floats:
    return np.array(capsules, dtype=np.float64) if capsules else NO_CAPSULES
