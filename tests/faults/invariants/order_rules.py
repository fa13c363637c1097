"""Rules on orders: which peer may give an order, when a peer may accept it, and how far a robot may then drive."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Any, Final, Protocol

from shapely import LineString
from shapely import Point as Place

from agents.belief.team.motion_message import end_stage, piece
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.team.topology import TeamTree
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer, holds_lease
from protocol.messages import (
    Auction,
    Authority,
    DeploymentOrder,
    Envelope,
    MemberWay,
    OrderedMotion,
    Point,
    Progress,
    State,
    Topology,
    Warrant,
)
from tests.faults.invariants.violation import BrokenRule

REMEMBERED_S: Final = 30.0
"""Time for which orders are remembered. No older order can be accepted."""

REMEMBERED: Final = 200
"""Greatest number of motions that are remembered."""

OFF_M: Final = 0.02
"""Greatest distance from its path for a body that follows the path exactly."""

ROUNDING_S: Final = 1e-6
ROUNDING_M: Final = 1e-6


class OrderHolder(Protocol):
    """A component of a role that accepts orders of one kind."""

    @property
    def latest(self) -> DeploymentOrder | Topology | Auction | None:
        """The last order that was accepted."""


@dataclass(slots=True)
class _OrderWatch:
    """Watches the orders of one kind that a process holds."""

    kind: str
    holder: OrderHolder
    seen: object = None
    """The last order that was checked."""


HOLDERS: Final[Mapping[str, tuple[type[object], Callable[[Any], OrderHolder]]]] = {
    "deployment": (StandingOrders, lambda part: part),
    "topology": (TeamTree, lambda part: part.held),
}
"""Kind of order → the type of the component that accepts it, and a function that returns the component's holder."""


class OrderRules:
    """Checks that orders are given only within a lease, and are accepted in sequence and before that lease ends.

    Args:
        keeps_disks: whether no disk is lost. After such a loss, epochs and thus the sequence may begin again.
        has_auctions: whether the team holds the thesis' auctions, which are orders too.
    """

    def __init__(self, keeps_disks: bool, *, has_auctions: bool = True) -> None:
        self._keeps_disks = keeps_disks
        self._holders = dict(HOLDERS)
        if has_auctions:
            from agents.thesis.auction import Auctioneer

            self._holders["auction"] = Auctioneer, lambda part: part
        self._given: dict[tuple[str, int, str, int], float] = {}
        """(Kind, epoch, leader, sequence) of an order → the true time at which the lease of the order's leader ends."""
        self._taken: dict[tuple[str, str], Authority] = {}
        """(Peer, kind) → the last order that the peer has accepted."""
        self._watches: dict[str, tuple[object, list[_OrderWatch]]] = {}
        """Peer → its present role, and the watches on that role's orders."""

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Check that the sender of a message with a warrant holds a lease."""
        body = envelope.body
        if not isinstance(getattr(body, "warrant", None), Warrant):
            return
        if not holds_lease(peer):
            raise BrokenRule(
                "orders are given within a lease", f"{peer.name} publishes {envelope.kind} without a lease"
            )
        if isinstance(body, DeploymentOrder | Topology | Auction) and peer.allegiance is not None:
            authority = body.authority
            ends_s = peer.clock.when(peer.allegiance.election.lease_until_s)
            self._given[envelope.kind, authority.epoch, authority.leader, authority.sequence] = ends_s
            self._forget(ends_s - REMEMBERED_S)

    def look(self, peer: SimulatedPeer) -> None:
        """Check that a peer's latest order was accepted in time, and is newer than its previous one."""
        role, watches = self._watches.get(peer.name, (None, ()))
        if role is not peer.role:
            watches = self._look_for(peer)
        for watch in watches:
            latest = watch.holder.latest
            if latest is not watch.seen and latest is not None:
                watch.seen = latest
                self._judge(peer, watch.kind, latest.authority)

    def _look_for(self, peer: SimulatedPeer) -> list[_OrderWatch]:
        """Find the components in which a new process keeps its orders."""
        parts = ((kind, peer.part(part), holder) for kind, (part, holder) in self._holders.items())
        watches = [_OrderWatch(kind, holder(part)) for kind, part, holder in parts if part is not None]
        self._watches[peer.name] = peer.role, watches
        return watches

    def _judge(self, peer: SimulatedPeer, kind: str, authority: Authority) -> None:
        before = self._taken.get((peer.name, kind))
        self._taken[peer.name, kind] = authority
        what = f"{peer.name} accepts {kind} {_order(authority)}"
        if before is not None and self._keeps_disks and _order(authority) <= _order(before) and authority != before:
            raise BrokenRule("no older order after a newer one", f"{what} after {_order(before)}")
        ends_s = self._given.get((kind, authority.epoch, authority.leader, authority.sequence))
        if ends_s is None:
            raise BrokenRule("accepted orders were given", f"{what}, which no leader gave")
        late_s = peer.true_s - ends_s
        if late_s > ROUNDING_S:
            text = f"{what} {late_s:.3f} s after the lease that it was given in"
            raise BrokenRule("no order is accepted after its lease", text)

    def _forget(self, before_s: float) -> None:
        while self._given and (first := next(iter(self._given))) and self._given[first] < before_s:
            del self._given[first]


class MotionRules:
    """Checks motions in stages: robots keep to their paths and to the released stages, and wait for each other.

    A robot may move only while it follows a leader, or while it retreats together with the others.

    Args:
        peers: the team's peers, by name.
        margin_m: how far a body may be from its path. One value for all robots, or one for each name.
    """

    def __init__(self, peers: Mapping[str, SimulatedPeer], margin_m: float | Mapping[str, float] = 0.0) -> None:
        self._peers = peers
        self._margins_m = margin_m if isinstance(margin_m, Mapping) else dict.fromkeys(peers, margin_m)
        self._motions: dict[tuple[int, int, int], OrderedMotion] = {}
        """(Epoch, plan, revision) → the motion as it was first ordered."""
        self._released: dict[tuple[int, int], int] = {}
        """(Epoch, plan) → the last stage that any robot may begin."""
        self._settled: dict[tuple[int, int, int], int] = {}
        """(Epoch, plan, revision) → the last stage that was released before that revision."""
        self._progress: dict[str, tuple[int, Progress]] = {}
        """Robot → its incarnation, and the progress that it has last reported."""
        self._going_back: dict[str, Progress] = {}
        """The robots that have turned back in their plan, and have not left it since. A robot that has left its plan
        may drive as ordered. A robot with an inexact body does so, to reach the position that it reports."""
        self._finished: dict[tuple[str, int, int], int] = {}
        """(Robot, epoch, plan) → the finished stages that the robot has last reported, even if it follows another plan
        now."""

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Remember ordered motions, and check the robots' reports against them and against the true positions."""
        body = envelope.body
        if isinstance(body, DeploymentOrder) and body.motion is not None:
            epoch = body.authority.epoch
            motion = body.motion
            self._motions.setdefault((epoch, motion.plan, motion.revision), motion)
            key = (epoch, motion.plan)
            known = (epoch, motion.plan, motion.revision)
            released = self._released.get(key, motion.first_stage - 1)

            self._settled.setdefault(known, released)
            if motion.released > self._settled[known]:
                self._judge_release(epoch, motion)
            self._released[key] = max(released, motion.released)

            if len(self._motions) > REMEMBERED:
                first = next(iter(self._motions))
                del self._motions[first], self._settled[first]
        elif isinstance(body, State):
            if body.progress is None or body.progress.retreat is None:
                self._going_back.pop(peer.name, None)
            else:
                self._going_back[peer.name] = body.progress
            if body.progress is not None:
                self._judge(peer, envelope.incarnation, body.progress, moves=body.velocity != (0.0, 0.0))

    def look(self, peer: SimulatedPeer) -> None:
        """Check that a robot stops when it no longer follows a leader, unless it retreats."""
        if peer.allegiance is None or peer.drives_until_s <= peer.true_s:
            return
        progress = self._going_back.get(peer.name)
        if progress is not None and progress.retreat is not None:
            self._judge_retreat(peer, progress, progress.retreat)
            return
        late_s = peer.drives_until_s - peer.clock.when(peer.allegiance.election.obedience.until_s)
        if late_s > ROUNDING_S:
            raise BrokenRule(
                "no robot moves without a leader", f"{peer.name} is commanded to drive {late_s:.3f} s longer"
            )

    def _judge_release(self, epoch: int, motion: OrderedMotion) -> None:
        """Check that all robots have accepted the released stages, in this revision or in one that agrees with it.

        A robot that joins the plan stands still in these stages, so it need not know of them.
        """
        from agents.thesis.stages.robot import Robot

        for way in motion.ways:
            peer = self._peers.get(way.member)
            if not way.scheduled or peer is None or peer.part(Robot) is None:
                continue
            _, last = self._progress.get(way.member, (-1, None))
            accepted = None
            if last is not None and (last.epoch, last.plan) == (epoch, motion.plan):
                accepted = self._motions.get((epoch, last.plan, last.revision))
            if accepted is None and way.stages[motion.released + 1 - motion.first_stage] == 0:
                continue
            if accepted is None or not agree(accepted, motion):
                text = f"stage {motion.released} of revision {motion.revision}, and {way.member} has not accepted it"
                raise BrokenRule("no stage is released before all have accepted it", text)

    def _judge(self, peer: SimulatedPeer, incarnation: int, progress: Progress, *, moves: bool) -> None:
        name = peer.name
        before_incarnation, before = self._progress.get(name, (-1, None))
        self._progress[name] = (incarnation, progress)
        self._finished[name, progress.epoch, progress.plan] = progress.finished
        if before is not None and before_incarnation == incarnation and _steps(progress) < _steps(before):
            raise BrokenRule("progress never decreases", f"{name} goes from {_steps(before)} to {_steps(progress)}")
        motion = self._motions.get((progress.epoch, progress.plan, progress.revision))
        if motion is None:
            raise BrokenRule(
                "accepted motions were ordered", f"{name} follows {_steps(progress)}, which no leader ordered"
            )
        way = next((way for way in motion.ways if way.member == name), None)
        if way is None:
            raise BrokenRule(
                "a robot accepts only motions that include it", f"{name} has no path in {_steps(progress)}"
            )
        if progress.retreat is None:
            self._judge_place(peer, way, motion, progress, moves=moves)

    def _judge_retreat(self, peer: SimulatedPeer, progress: Progress, stage: int) -> None:
        """Check that all robots of the motion have turned back, and that none lags by more than one stage.

        Another robot is exempt if it cannot be in the retreating robot's way, wherever it is in its stages.
        """
        motion = self._motions.get((progress.epoch, progress.plan, progress.revision))
        ways = {} if motion is None else {way.member: way for way in motion.ways if way.scheduled}
        for name, way in ways.items():
            _, known = self._progress.get(name, (-1, None))
            if motion is None or known is None or name == peer.name or self._is_clear(peer, ways, known, way, motion):
                continue
            if (known.epoch, known.plan) == (progress.epoch, progress.plan) and known.retreat is None:
                raise BrokenRule("no robot retreats before all have turned", f"{peer.name} before {name}")
            if known.retreat is not None and known.retreat > stage + 1:
                text = f"{peer.name} goes back before stage {stage}, {name} has come back to {known.retreat}"
                raise BrokenRule("the farthest robots retreat first", text)

    def _is_clear(
        self,
        peer: SimulatedPeer,
        ways: Mapping[str, MemberWay],
        known: Progress,
        other: MemberWay,
        motion: OrderedMotion,
    ) -> bool:
        """Whether a body is clear of all positions at which another robot may be, given that robot's last report."""
        first = motion.first_stage
        end = len(other.stages) - 1
        begin = known.finished if known.retreat is None else known.retreat - 1
        last = self._released[known.epoch, known.plan] + 1 if known.retreat is None else known.retreat
        begin, last = (min(max(stage - first, 0), end) for stage in (begin, last))
        area = _line(other.waypoints[other.stages[begin] : other.stages[max(begin, last)] + 1])
        apart_m = ways[peer.name].radius_m + other.radius_m
        return area.distance(Place(peer.place)) >= apart_m - max(OFF_M, self._margins_m[peer.name])

    def _judge_place(
        self, peer: SimulatedPeer, way: MemberWay, motion: OrderedMotion, progress: Progress, *, moves: bool
    ) -> None:
        """Check that a body is at a position that its reported progress allows."""
        stage = progress.finished - motion.first_stage
        place = peer.place
        if not 0 <= stage <= end_stage(motion) - motion.first_stage:
            return  # the rest of the motion came in a later message

        stage_start = way.waypoints[way.stages[stage]]
        margin_m = self._margins_m[peer.name]
        off_m = max(OFF_M, margin_m)
        if math.dist(place, stage_start) <= off_m and not (moves and margin_m == 0.0):
            return

        name = peer.name
        number = progress.finished
        if number == end_stage(motion) or _distance(place, piece(way, stage)) > off_m:
            raise BrokenRule(
                "every robot is on its path", f"{name} is at ({place[0]:.1f}, {place[1]:.1f}), off stage {number}"
            )
        if number > self._released[progress.epoch, progress.plan]:
            raise BrokenRule("no robot drives beyond the released stage", f"{name} is in stage {number}")

        for other in motion.ways:
            if other.member == name or not other.scheduled or other.member not in self._peers:
                continue
            finished = self._finished.get((other.member, progress.epoch, progress.plan), 0)
            behind = other.stages[max(finished - motion.first_stage, 0) : max(stage, 0)]
            if len(behind) > 1 and behind[0] < behind[-1]:
                mine, theirs = (
                    _line(places) for places in (piece(way, stage), other.waypoints[behind[0] : behind[-1] + 1])
                )
                if mine.distance(theirs) < way.radius_m + other.radius_m - ROUNDING_M:
                    text = f"{name} is in stage {number}, {other.member} has finished {finished}"
                    raise BrokenRule("no robot enters a stage before the others have made room", text)


def _line(places: Sequence[Point]) -> LineString:
    return LineString([places[0], *places])


def agree(one: OrderedMotion, other: OrderedMotion) -> bool:
    """Whether two revisions agree in all stages that ``other`` has released, from the first stage that both have."""
    if one.revision == other.revision:
        return True
    if end_stage(one) <= other.released:
        return False
    ways = {way.member: way for way in one.ways if way.scheduled}
    return all(
        piece(ways[way.member], stage - one.first_stage) == piece(way, stage - other.first_stage)
        for way in other.ways
        if way.scheduled and way.member in ways  # a robot that joined later stands still in these stages
        for stage in range(max(one.first_stage, other.first_stage), other.released + 1)
    )


def _order(authority: Authority) -> tuple[int, int]:
    return authority.epoch, authority.sequence


def _steps(progress: Progress) -> tuple[int, int, int, int]:
    return progress.epoch, progress.plan, progress.revision, progress.finished


def _distance(place: tuple[float, float], path: tuple[tuple[float, float], ...]) -> float:
    """Return the distance of a position from a path, in metres."""
    least = math.dist(place, path[0])
    for (ax, ay), (bx, by) in pairwise(path):
        dx, dy = bx - ax, by - ay
        along = ((place[0] - ax) * dx + (place[1] - ay) * dy) / ((dx * dx + dy * dy) or 1.0)
        share = min(1.0, max(0.0, along))
        least = min(least, math.dist(place, (ax + share * dx, ay + share * dy)))
    return least
