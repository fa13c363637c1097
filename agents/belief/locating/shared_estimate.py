"""Shares the ranges to a person among the voters, and keeps the feasible set: all positions that agree with them.

The voters exchange ranges, not estimates (:mod:`estimation.measurements.shared_ranges`). Each peer publishes a new
range at once, and once a second a *digest*, which lists all ranges that it has. Peers that lack ranges receive them
(:mod:`protocol.shared_estimate`). If no peer keeps those ranges any more, a *base* is sent instead: the set after those
ranges. Whatever is lost, duplicated or late, every peer's set contains the person. Peers with the same ranges have the
same set, to the last bit.

A process that starts again numbers its ranges under a new name. It sends an extra digest as soon as it receives a
digest that lists any ranges. So the process has caught up with the others a moment after its first link.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

import numpy as np
from msgspec import structs
from numpy.typing import NDArray

from agents.belief.locating.latest_ranges import LATEST_S, LatestRanges, Receding, read_latest, read_receding
from agents.belief.locating.radio_findings import findings
from agents.belief.locating.range_batches import RangeBatches
from agents.belief.locating.range_message import (
    MOST_RANGES,
    MOST_SOURCES,
    Vetting,
    base_to_wire,
    digest_to_wire,
    range_to_wire,
    source_of,
)
from agents.belief.locating.range_turns import RangeTurns
from agents.belief.locating.sighted_set import AgentSight, PersonSet, SightedSet
from agents.belief.locating.target_set import RECORD_S, TargetSet
from agents.belief.locating.things_between import NO_THINGS, find_clear_m
from agents.belief.locating.walked_region import WalkedRegion
from agents.core.briefing import Person, Ranging, Team
from agents.core.periodic import EARLY_S, Rhythm
from agents.core.records import Estimate, LogLine
from agents.core.role import Effect, Event, Heard, Publish, Record, Woken
from estimation.measurements.learned_bounds import Check, LearnedBounds
from estimation.measurements.log_summaries import misses
from estimation.measurements.range_log import KnownRanges, TimedRange
from estimation.measurements.shared_ranges import SharedRanges
from protocol.messages import Point, RangeBase, RangeDigest, Ranges
from protocol.shared_estimate import BASE, Debts

DIGEST_S: Final = 1.0
"""Time between two digests."""

CALM_DIGEST_S: Final = 2.5
"""Time between two digests to the other peers, while no messages get lost and this peer lacks no range that it knows
of. Monitoring programs still get every digest."""

SELDOM_S: Final = 1.9
"""Least time between two records of the set, for a peer that is short of processor time or *stands by*. A peer stands
by while other peers plan with the set and report it."""

FLIGHT_S: Final = 0.3
"""Time that a range may need to reach a peer. A younger range is not sent again, even if the peer's digest lacks it."""

KEPT_S: Final = 3.0
"""Ranges stay in the log at least this long, even if every peer has them, so that logs can be compared."""

SETTLED_S: Final = 2.0
"""Ranges of this age should have reached every peer. So the logs are compared only up to this long ago."""

HORIZON_S: Final = 30.0
"""A peer waits this long for missing ranges, and keeps ranges this long for peers that lack them. A peer that was away
for longer receives a base."""

MOST_CHECKS: Final = 8
"""Greatest number of *checks* that are sent with one range to the person. The latest checks are kept. A check is a
range to a team member, and shows the errors of a radio."""

REPEATED: Final = 3
"""Each message carries this many of the peer's latest ranges. Without this repetition, a lost range would leave the set
larger until the next digest."""


class SharedEstimate:
    """Keeps one peer's copy of the team's ranges, and sends the others what they lack.

    Args:
        team: says who measures.
        person: whose position is estimated.
        ranging: has the rate, and the greatest difference of clocks.
        name: of this peer.
        incarnation: of its process; each process numbers its ranges from 0.
        sight: returns the :class:`AgentSight` of the present map.
        seed: decides whose turn it is to answer.
        begun_s: mission time when its process began. Records of the set are timed from then on, so that processes
            record at different moments. A record takes about 20 ms, and simultaneous records would delay the control
            loops.
        is_calm: tells at a mission time whether messages have lately all arrived.
        things: returns the shapes (n,) of the obstacles that block sight, and that the floor plan lacks.
        is_relayed: whether peers relay. Relayed links resend lost messages, so each range is sent only once while
            ``is_calm`` is true.
    """

    hears = frozenset({"ranges", "range_digest", "range_base"})

    def __init__(
        self,
        team: Team,
        person: Person,
        ranging: Ranging,
        name: str,
        incarnation: int,
        sight: Callable[[], AgentSight],
        *,
        seed: int,
        begun_s: float = 0.0,
        is_calm: Callable[[float], bool] = lambda _: False,
        things: Callable[[], NDArray[np.object_]] = lambda: NO_THINGS,
        is_relayed: bool = False,
    ) -> None:
        self._name = name
        self._speaks_for_all = name == team.base
        self.agent = person.name
        self._reported: set[str] = set()
        self._checks: tuple[Check, ...] = ()
        voters = team.voters.voters
        first = sight()
        self._present_sight = sight
        self._ranging = ranging
        self._things = things
        self._speed_m_s = person.speed_m_s
        self._sights = [first]
        """The recent versions of the map's walls. Each version applies to the ranges from its ``since_s`` on."""
        self._vetting = Vetting(voters, ranging, first)

        self._ranges: SharedRanges[PersonSet] = SharedRanges(
            name,
            voters,
            first.begin,
            speed_m_s=person.speed_m_s,
            clock_bound_s=ranging.clock_bound_s,
            horizon_s=HORIZON_S,
            take=self._take,
            source=source_of(name, incarnation),
        )
        self._batches = RangeBatches(self._ranges, 1.0 / ranging.rate_hz, person.speed_m_s)
        self._turns = RangeTurns(name, 1.0 / ranging.rate_hz, team.envelope.pose_error_m)

        self._voters = frozenset(voters)
        others = [voter for voter in voters if voter != name]
        self._debts = Debts(others, f"{seed}/{name}/{incarnation}/turns")
        share = voters.index(name) / len(voters)
        self._digest = Rhythm(DIGEST_S, DIGEST_S * (share - 1.0))
        self._is_calm = is_calm
        self._is_relayed = is_relayed
        self._digested_s = -math.inf
        self._joining = True
        """Whether this peer has yet to receive a digest that lists any ranges."""
        self._asks_s = math.inf
        """When to send an extra digest."""
        self._shown: dict[str, tuple[float, Mapping[str, KnownRanges]]] = {}
        """Peer → arrival time and content of its digest. It is cleared whenever this peer sends its own digest."""
        self._recording = Rhythm(RECORD_S, begun_s)
        self.recorded: TargetSet | None = None
        """The set as it was last recorded. Readers that need no newer set use this one, to save processor time."""
        self.is_wanted: Callable[[float], bool] = lambda _: True
        """Says whether the set is recorded at a time. The set of a person who has left would only grow."""
        self.stands_by: Callable[[float], bool] = lambda _: False
        """Says whether this peer stands by at a given time, and so may record the set less often. The guard (the
        collision monitor) is not affected: it reads the present set."""
        self.follows: Callable[[float], bool] = lambda _: False
        """Says whether, at a given time, this peer is a robot that obeys another peer."""
        self.position_in: Callable[[TargetSet], Point] = lambda target: target.center
        """Returns the position that is reported with the present set. A tracker may know a likelier position than the
        centre of the set."""
        self.storeys_of: Callable[[Sequence[Sequence[Point]], Point, float], tuple[str, ...]] = lambda *_: ()
        """Returns the names of the storeys that a set allows, given its outlines, the reported position and the
        time."""
        self._own: deque[TimedRange] = deque(maxlen=REPEATED)
        self.newest_s = -math.inf
        """Time of the newest range that this peer knows."""
        self._said_s = -math.inf
        self._is_simulated = person.simulated
        self._radioless = frozenset(robot for robot, traits in team.robots.items() if not traits.ranges)
        self._asks = self._is_simulated and name not in self._radioless
        self._unseen_s = 2.0 / ranging.rate_hz
        self._lost_s = -math.inf
        """When this peer last had no pose, and so measured no ranges."""
        self._refused = 0

    @property
    def next_s(self) -> float:
        """When a digest, an answer or a record is due."""
        next_s = self._digest.next_s
        debts_s = self._debts.next_s
        recording_s = self._recording.next_s
        if self._asks_s < next_s:  # this runs after every message, and `min` takes four times as long
            next_s = self._asks_s
        if self._batches.next_s < next_s:
            next_s = self._batches.next_s
        if debts_s < next_s:
            next_s = debts_s
        return recording_s if recording_s < next_s else next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take in the others' messages; send answers, digests and records that are due."""
        if isinstance(event, Heard):
            body = event.envelope.body
            if not isinstance(body, Ranges | RangeDigest | RangeBase) or body.agent != self.agent:
                return ()
            self._look_at_walls()
            if isinstance(body, Ranges):
                self._receive(body, now_s)
            elif isinstance(body, RangeDigest):
                self._compare(event.address.speaker, event.envelope.incarnation, body, now_s)
            else:
                self._adopt(body, now_s)
        elif isinstance(event, Woken):
            self._lost_s = now_s if event.lost else self._lost_s
            if now_s >= self.next_s - EARLY_S:
                return self._work(now_s)
        return ()

    def _work(self, now_s: float) -> Iterator[Effect]:
        self._look_at_walls()
        self._batches.woke(min(self._batches.next_s, self._recording.next_s if self.recorded else math.inf), now_s)
        self._batches.take(now_s)

        if self._digest.due(now_s) or now_s >= self._asks_s:
            yield from self._sum_up(now_s)
        yield from self._answer(now_s)

        should_record = self._recording.due(now_s) and not self._is_spared(now_s) and self.is_wanted(now_s)
        if should_record and (target := self.target(now_s)) is not None:
            self.recorded = target
            yield Record(self._describe(target, now_s))
            yield from self._report_radios()

    def _is_spared(self, now_s: float) -> bool:
        """Whether this peer may skip a record.

        It may if its last record is recent, and it either stands by or is short of processor time.
        """
        is_recent = self.recorded is not None and now_s < self.recorded.time_s + SELDOM_S
        return is_recent and (self.is_short or self.stands_by(now_s))

    def _look_at_walls(self) -> None:
        """If the map has dropped doubtful walls, use the new map for all later ranges. The set then begins again."""
        if (sight := self._present_sight()).since_s > self._sights[-1].since_s:
            self._sights, self._vetting = [*self._sights[-3:], sight], Vetting(self._voters, self._ranging, sight)

    def record_from(self, time_s: float) -> None:
        """Record the set at ``time_s`` and then every :data:`RECORD_S`, instead of counting from the process's start.

        The peers of one process record at the same moments. Most of these peers then have the same set, so the set is
        computed only once.
        """
        self._recording = Rhythm(RECORD_S, time_s)

    def checked(self, checks: Iterable[Check]) -> None:
        """Note this peer's ranges to team members.

        They are sent with the next range to the person that enters the set (:mod:`agents.belief.locating.range_turns`).
        """
        self._checks = (*self._checks, *checks)[-MOST_CHECKS:]

    def measured(self, anchor: Point, range_m: float, bound_m: float, now_s: float) -> Iterable[Effect]:
        """Share a range that this peer has measured, unless it is impossible on the map.

        Args:
            anchor: where the peer was.
            range_m: distance to where the person is now, metres.
            bound_m: greatest error of that distance, metres.
            now_s: this peer's mission time.
        """
        if not self._vetting.is_measure(range_m, bound_m):  # a foreign or damaged answer
            self._refused += 1
            return ()

        self._said_s = max(now_s, self._said_s)
        spare = self._turns.is_spare(anchor, self.seen_by(now_s), self.radios, now_s)
        checks, self._checks = ((), self._checks) if spare else (self._checks, ())
        clear_m = math.inf if spare else self._find_clear_m(anchor, range_m, bound_m, now_s)
        own = self._ranges.record(self._said_s, anchor, range_m, bound_m, checks, spare=spare, clear_m=clear_m)
        self._own.append(own)
        self.newest_s = max(self.newest_s, self._said_s)
        self._batches.note(self._name, self._said_s, now_s)

        said = (own,) if self._is_relayed and self._is_calm(now_s) else self._own
        return (Publish(Ranges(ranges=tuple(map(range_to_wire, said)), agent=self.agent)),)

    def _find_clear_m(self, anchor: Point, range_m: float, bound_m: float, now_s: float) -> float:
        """The distance from the anchor to the nearest unmapped obstacle that may hide the person.

        It is infinite without a worn tag, because only a worn tag is known to answer through obstacles.
        """
        if self._ranging.tag is None:
            return math.inf
        if self._own and range_m > self._own[-1].range_m + self._ranging.longer_m:
            return 0.0  # something has just come between, and a set that loses a walker may not catch up with them
        if not len(things := self._things()):
            return math.inf

        region, since_s = self.where(now_s) or (None, now_s)
        least_m = range_m - bound_m - self._ranging.longer_m
        walked_m = self._speed_m_s * (now_s - since_s)
        return find_clear_m(things, anchor, self._sights[-1].pose_error_m, least_m, region, walked_m)

    @property
    def radios(self) -> LearnedBounds:
        """What the ranges that have entered the set tell about the radios' errors."""
        return self._batches.snapshot.radios

    def state_at(self, now_s: float) -> PersonSet:
        """The set after the last batch of ranges (:mod:`agents.belief.locating.range_batches`), grown until now."""
        return self._batches.state_at(now_s)

    def target(self, now_s: float) -> TargetSet | None:
        """Where the person may be, as far as this peer knows; None before the first range."""
        find_target = self.defer_target(now_s)
        return None if find_target is None else find_target()

    def defer_target(self, now_s: float) -> Callable[[], TargetSet] | None:
        """A function that computes the present :meth:`target` when it is called; None before the first range."""
        state = self.state_at(now_s)
        return partial(_sketch, state, now_s, self.newest_s) if state.started else None

    def recent_target(self, now_s: float) -> TargetSet | None:
        """As :meth:`target`, but a robot that obeys another peer may get the recorded set, to save processor time."""
        return self.recorded if self._is_spared(now_s) and self.follows(now_s) else self.target(now_s)

    @property
    def is_short(self) -> bool:
        """Whether this peer is short of processor time (:mod:`agents.belief.locating.range_batches`)."""
        return self._batches.is_short

    def latest(self, now_s: float, over_s: float = LATEST_S) -> LatestRanges:
        """The ranges of the last moments, or of up to :data:`KEPT_S` seconds."""
        return read_latest(self._ranges.log, self.radios, now_s - over_s)

    def where(self, now_s: float) -> tuple[WalkedRegion, float] | None:
        """Everywhere that the person may have been at a recent time, and that time; None before the first range."""
        return self._batches.where(now_s)

    def is_out_of_sight(self, now_s: float) -> bool:
        """Whether the team has had no range for two ranging periods."""
        return now_s - self.newest_s > self._unseen_s

    def has_asked(self, now_s: float) -> bool:
        """Whether this peer has had its pose for long enough to send two range requests."""
        return now_s - self._lost_s > self._unseen_s

    def sees(self, now_s: float) -> bool | None:
        """Whether this peer has had a range within the last two ranging periods.

        None if the peer may have no radio: it has never had a range, and does not use the simulated radio.
        """
        if not (self._own or self._asks):
            return None
        return bool(self._own) and now_s - self._own[-1].time_s <= self._unseen_s

    @property
    def own_ranges(self) -> tuple[TimedRange, ...]:
        """The last three ranges of this peer, oldest first; fewer at the start."""
        return tuple(self._own)

    def own_range(self) -> TimedRange | None:
        """The last range of this peer; None before the first."""
        return self._own[-1] if self._own else None

    def receding(self, position: Point, now_s: float) -> Receding | None:  # noqa: ARG002 - ranges have their anchors
        """The gap and the person's speed away, by this peer's last three ranges; None unless all three are recent."""
        if len(self._own) < REPEATED or now_s - self._own[0].time_s > 2.5 * self._unseen_s:
            return None
        return read_receding([*self._own], self.radios, self._sights[-1].environment.space)

    def seen_by(self, now_s: float) -> frozenset[str]:
        """The peers that have had a range within the last two ranging periods."""
        return frozenset(name for name, time_s in self._batches.ranged_s.items() if now_s - time_s <= self._unseen_s)

    def ranged_s(self, peer: str) -> float:
        """The time of a peer's last range; minus infinity if it has had none."""
        return self._batches.ranged_s.get(peer, -math.inf)

    def answered(self, peer: str, now_s: float) -> float:
        """The share of a peer's range requests that the person answered in the last eight ranging periods.

        Only the requests from the first to the last answer in that time are counted.
        """
        times_s = [one.time_s for one in self._ranges.log if one.peer.rpartition(".")[0] == peer]
        times_s = [time_s for time_s in times_s if time_s > now_s - 4.0 * self._unseen_s]
        asked = 1 + round(2.0 * (max(times_s) - min(times_s)) / self._unseen_s) if times_s else 1
        return min(len(times_s) / asked, 1.0)

    @property
    def deaf(self) -> frozenset[str]:
        """The peers that may have no radio. With real radios, these are the peers that have never ranged the person."""
        return self._radioless if self._is_simulated else self._voters - self._batches.ranged_s.keys()

    @property
    def ranges(self) -> SharedRanges[PersonSet]:
        """The log of ranges; read only."""
        return self._ranges

    def _take(self, state: PersonSet, record: TimedRange, bound_m: float | tuple[float, float]) -> None:
        for sight in self._sights[1:]:
            if record.time_s >= sight.since_s:
                state.doubt_walls(sight)
        if self._batches.is_short:
            state.hurry()
        state.take(record, bound_m)

    def _report_radios(self) -> Iterator[Effect]:
        """Log each fault of this peer's radio once. The base station also logs what concerns all radios."""
        for subject, text in findings(self.radios, self._name, self._speaks_for_all).items():
            if subject not in self._reported:
                self._reported.add(subject)
                yield Record(LogLine(level="warning", text=text))

    def _sum_up(self, now_s: float) -> Iterator[Effect]:
        """Merge old ranges into the base, and publish a digest."""
        self._said_s = max(now_s, self._said_s)
        self._ranges.fold(now_s, KEPT_S if self._batches.next_s == math.inf else KEPT_S + now_s - self._batches.time_s)
        digest = self._ranges.digest(self._said_s)

        # This peer asks for ranges if it has just joined, or knows of some that it lacks.
        asks = self._joining or self._asks_s < math.inf or any(have.beyond for have in digest.heard.values())
        # If a peer's newest range is lost, the numbers show no gap. Only the digests of others reveal the loss. Very
        # recent digests are ignored, because the range may still arrive.
        asks = asks or any(misses(digest.heard, has) for at_s, has in self._shown.values() if at_s < now_s - FLIGHT_S)
        self._shown.clear()

        repeats = not asks and now_s < self._digested_s + CALM_DIGEST_S and self._is_calm(now_s)
        self._asks_s = math.inf
        self._digested_s = self._digested_s if repeats else now_s
        yield Publish(structs.replace(digest_to_wire(digest), agent=self.agent), repeats)

    def _describe(self, target: TargetSet, now_s: float) -> Estimate:
        ranges = self._ranges
        compared_s = float(math.floor(now_s - SETTLED_S))
        position = self.position_in(target)
        return Estimate(
            center=position,
            storeys=self.storeys_of(target.rings, position, now_s),
            area_m2=target.area_m2,
            age_s=now_s - target.newest_s,
            rings=target.rings,
            made=ranges.made,
            heard=sum(have.below + len(have.beyond) for have in ranges.log.heard.values()),
            held=len(ranges.log),
            folded=ranges.folded,
            late=ranges.late,
            refused=self._refused,
            compared_s=compared_s,
            fingerprint=ranges.fingerprint(compared_s),
            agent=self.agent,
        )

    def _receive(self, said: Ranges, now_s: float) -> None:
        log = self._ranges.log
        for shared in said.ranges:
            source = source_of(shared.owner, shared.start)
            known = log.known_of(source)
            if known is None or shared.number not in known:  # most are repetitions
                record = self._vetting.range(shared, now_s)
                if record is None or (known is None and len(log.heard) >= MOST_SOURCES):
                    self._refused += 1
                    continue
                if self._ranges.receive((record,), now_s):
                    self.newest_s = max(self.newest_s, record.time_s)
                    self._batches.note(shared.owner, record.time_s, now_s)
            self._debts.settle(((source, shared.number),))

    def _compare(self, peer: str, start: int, said: RangeDigest, now_s: float) -> None:
        """Compare a peer's digest with the log, and queue the ranges that the peer lacks."""
        digest = self._vetting.digest(said, peer, start, now_s)
        if digest is None:
            self._refused += 1
            return

        self._ranges.note(digest)
        self._shown[peer] = now_s, digest.heard
        if self._joining and digest.heard:
            # Send another digest. The first may have gone out before there was a link to a peer with the ranges.
            self._joining = False
            self._asks_s = now_s

        lacks: list[tuple[str, int]] = [BASE] if self._ranges.needs_base(digest) else []
        lacks += [
            (record.peer, record.number)
            for record in self._ranges.delta(digest)
            if record.time_s < digest.clock_s - FLIGHT_S
        ]
        self._debts.owe(peer, lacks, now_s)

    def _adopt(self, said: RangeBase, now_s: float) -> None:
        base = self._vetting.base(said, now_s)
        if base is None or len(self._ranges.log.heard.keys() | base.heard.keys()) > MOST_SOURCES:
            self._refused += 1
            return
        self._debts.settle([BASE])
        if self._ranges.adopt(base):
            self.newest_s = max(self.newest_s, base.key[0])
            self._batches.close(now_s)

    def _answer(self, now_s: float) -> Iterator[Effect]:
        """Send what other peers lack, if it is this peer's turn."""
        owed = self._debts.pay(now_s, MOST_RANGES)
        if BASE in owed and (base := self._ranges.base()) is not None:
            said_base = structs.replace(base_to_wire(base), agent=self.agent)
            if isinstance(base.state, SightedSet):
                self._sights[-1].remember(said_base, base.state.value)
            yield Publish(said_base)

        if owed:
            held = {(record.peer, record.number): record for record in self._ranges.log}
            said = [range_to_wire(held[record]) for record in owed if record in held]
            if said:
                yield Publish(Ranges(ranges=tuple(said), agent=self.agent))


def _sketch(state: PersonSet, time_s: float, newest_s: float) -> TargetSet:
    """Samples and outlines of a set that has taken a range, with the set's time and that of its newest range."""
    sketch = state.sketch
    assert sketch is not None
    return replace(sketch, time_s=time_s, newest_s=newest_s)
