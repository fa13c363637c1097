"""Checks a recording against the safety rules of leaders, orders and trees.

The rules are those of simulated missions (:mod:`tests.faults.invariants.order_rules`,
:mod:`tests.faults.invariants.tree_rules`), as far as records can tell. Each peer is judged only by its own records:
which leader it followed, which orders it sent and accepted, and which links it confirmed and kept.

A killed process loses its last records. So a record counts as missing only if its peer kept recording afterwards.
"""

from __future__ import annotations

import heapq
import math
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Any, Final, TypeVar

from agents.core.records import Advance, AnyRecord, Decision, Ordered, Taken, TermChange, TopologyChange, TreeAnswer
from launcher.review.trace.intervals import SILENT_S, TermInterval
from protocol.messages import NamedEdge
from protocol.tree.negotiation import ROUNDS

SLACK_S: Final = 0.005
"""Records of different processes count as simultaneous within this time."""

WALL_SLACK_S: Final = 0.05
"""Wall clocks and mission clocks drift apart by no more than this."""

RECORDING_DELAY_S: Final = 0.25
"""A peer that accepts orders of a new leader records the change of leader within this time."""

ROUNDING_S: Final = 1e-6

ORDERS: Final = (Decision, Ordered, Advance, TopologyChange)
"""The kinds of records that stand for orders."""

Number = tuple[int, int]
"""Epoch of a tree, and its number in that epoch."""

RecordKind = TypeVar("RecordKind", bound=AnyRecord)


class RecordedRules:
    """The rules of leaders, orders and trees, for one recording.

    Args:
        led: intervals in which peers led, sorted by time.
        obeyed: intervals in which peers followed a leader, sorted by time.
        records: mission time, peer, record; sorted by time.
        clocks_s: largest difference between the clocks of two peers, seconds; 0 on one host.
    """

    def __init__(
        self,
        led: Sequence[TermInterval],
        obeyed: Sequence[TermInterval],
        records: Sequence[tuple[float, str, AnyRecord]],
        clocks_s: float = 0.0,
    ) -> None:
        self._slack_s = SLACK_S + clocks_s
        self._wall_slack_s = WALL_SLACK_S + clocks_s
        self._led = led
        self._obeyed = obeyed

        self._records: dict[type, list[tuple[float, str, Any]]] = defaultdict(list)
        self._times_s: dict[str, list[float]] = defaultdict(list)
        self._restarts_s: dict[str, list[float]] = defaultdict(list)
        """The time of the first record after each restart of a peer."""

        incarnations: dict[str, int] = {}
        for entry in records:
            time_s, peer, record = entry
            self._times_s[peer].append(time_s)
            self._records[type(record)].append(entry)
            if isinstance(record, TermChange):
                if incarnations.get(peer, record.incarnation) != record.incarnation:
                    self._restarts_s[peer].append(time_s)
                incarnations[peer] = record.incarnation
        self._voters = incarnations.keys()

        self._in_force_s: dict[Number, float] = {}
        """The time at which each tree first came into force."""
        for time_s, _, change in self._all(TopologyChange):
            if change.committed:
                self._in_force_s.setdefault(change.number, time_s)

    def broken(self, epoch_unix_s: float | None) -> Iterator[str]:
        """Yield a sentence for each violation; see :func:`launcher.review.trace.leader_terms.find_leader_terms`."""
        yield from self._leaders()
        yield from self._orders()
        yield from self._obedience(epoch_unix_s)
        yield from self._trees()
        yield from self._links_kept()
        yield from self._releases()

    def _all(self, kind: type[RecordKind]) -> Iterator[tuple[float, str, RecordKind]]:
        return iter(self._records[kind])

    def _leaders(self) -> Iterator[str]:
        """At most one peer leads at a time, no two peers follow different leaders, and epochs rise."""
        for one, other in _overlaps(self._led, self._slack_s):
            epochs = f"{one.epoch} and {other.epoch}"
            yield f"{one.peer} and {other.peer} both led at {other.from_s:.2f} s, in epochs {epochs}"
        for one, other in _overlaps(self._obeyed, self._slack_s):
            yield (
                f"{one.peer} followed {one.leader} in epoch {one.epoch} while {other.peer} followed {other.leader} "
                f"in epoch {other.epoch}, at {other.from_s:.2f} s"
            )
        for before, after in pairwise(self._led):
            if after.term != before.term and after.epoch <= before.epoch:
                yield f"{after.peer} led in epoch {after.epoch} at {after.from_s:.2f} s, after epoch {before.epoch}"
        latest: dict[str, TermInterval] = {}
        for interval in self._obeyed:
            last = latest.get(interval.peer)
            if last is not None and interval.epoch < last.epoch:
                yield (
                    f"{interval.peer} followed the leader of epoch {interval.epoch} at {interval.from_s:.2f} s, "
                    f"after the leader of epoch {last.epoch}"
                )
            latest[interval.peer] = interval

    def _orders(self) -> Iterator[str]:
        """Only leaders give orders."""
        kinds = (records for kind, records in self._records.items() if kind in ORDERS)
        for time_s, peer, record in heapq.merge(*kinds, key=lambda entry: entry[0]):
            epoch = _epoch_of(record)
            if epoch is not None and not any(
                interval.peer == peer
                and interval.epoch == epoch
                and interval.from_s - self._slack_s <= time_s <= interval.until_s + self._slack_s
                for interval in self._led
            ):
                yield f"{peer} gave orders in epoch {epoch} at {time_s:.2f} s, when it was not the leader"

    def _obedience(self, epoch_unix_s: float | None) -> Iterator[str]:
        """Peers accept only their current leader's orders, in sequence, and within the lease of each order."""
        before: dict[str, Taken] = {}
        plans: dict[str, tuple[int, int, int]] = {}
        for time_s, peer, taken in self._all(Taken):
            order = (taken.epoch, taken.sequence)
            what = f"{peer} accepted order {taken.epoch}.{taken.sequence}"
            last = before.get(peer)
            if last is not None and order <= (last.epoch, last.sequence):
                yield f"{what} at {time_s:.2f} s, after order {last.epoch}.{last.sequence}"
            before[peer] = taken

            if taken.motion is not None:
                plan = taken.epoch, *taken.motion
                if plan < plans.get(peer, plan):
                    yield f"{what} at {time_s:.2f} s, although it had already accepted a newer plan"
                plans[peer] = plan

            # A process that was killed or hung within RECORDING_DELAY_S may not have recorded its new leader.
            recorded = self._goes_on(peer, time_s + RECORDING_DELAY_S) and self._records_within(
                peer, time_s, RECORDING_DELAY_S
            )
            if recorded and not any(
                interval.peer == peer
                and (interval.epoch, interval.leader) == (taken.epoch, taken.leader)
                and interval.from_s - RECORDING_DELAY_S <= time_s <= interval.until_s + self._slack_s
                for interval in self._obeyed
            ):
                yield f"{what} from {taken.leader} at {time_s:.2f} s, when that was not its leader"
            if epoch_unix_s is not None:
                late_s = time_s - (taken.sent_at_s - epoch_unix_s) - taken.lease_s
                if late_s > self._wall_slack_s:
                    yield f"{what} at {time_s:.2f} s, {late_s:.2f} s after the order's lease had expired"

    def _trees(self) -> Iterator[str]:
        """Each tree spans its members, and tree numbers rise.

        Both ends confirm a new link before the tree comes into force.
        """
        confirmed: dict[tuple[str, Number], dict[str, float]] = defaultdict(dict)
        for time_s, peer, answer in self._all(TreeAnswer):
            if answer.proposal is not None:
                for other in answer.confirmed:
                    confirmed[peer, answer.proposal].setdefault(other, time_s)

        latest: dict[int, int] = {}
        for time_s, _, change in self._all(TopologyChange):
            epoch, number = change.number
            what = f"tree {epoch}.{number} (at {time_s:.2f} s)"
            if change.rounds > ROUNDS:
                yield f"{what} was proposed {change.rounds} times"
            if not change.committed:
                continue

            if not spans(change.members, change.edges):
                yield f"{what} is invalid: the links {change.edges} are not a spanning tree of {change.members}"
            if number <= latest.get(epoch, -1):
                yield f"{what} came into force after tree {epoch}.{latest[epoch]}"
            latest[epoch] = number
            for end, other in (ends for link in change.new for ends in (link, link[::-1])):
                if end not in self._voters or end in change.absent or not self._goes_on(end, time_s):
                    continue
                if confirmed[end, change.number].get(other, math.inf) > time_s + self._slack_s:
                    yield f"{what} was in force before {end} had confirmed its link with {other}"

    def _links_kept(self) -> Iterator[str]:
        """Peers keep their links until another tree is in force, and never go back to an earlier tree."""
        kept: dict[str, Number] = {}
        for time_s, peer, answer in self._all(TreeAnswer):
            number = answer.kept
            if number is None:
                kept.pop(peer, None)  # a new process
                continue
            if number < kept.get(peer, number):
                yield f"{peer} went back to the older tree {number[0]}.{number[1]} at {time_s:.2f} s"
            if number == kept.get(peer):
                continue
            kept[peer] = number
            since_s = self._in_force_s.get(number, math.inf)
            if since_s > time_s + self._slack_s and self._has_all_of(number[0], time_s):
                yield f"{peer} switched to tree {number[0]}.{number[1]} at {time_s:.2f} s, before it was in force"

    def _releases(self) -> Iterator[str]:
        """The leader releases no further stages of the motion to a new tree while that tree is being negotiated."""
        released: dict[tuple[str, int, int, int], list[tuple[float, int]]] = defaultdict(list)
        """Times and released stages, by leader, epoch, plan and revision."""
        for time_s, peer, order in self._all(Ordered):
            motion = order.motion
            released[peer, order.epoch, motion.plan, motion.revision].append((time_s, motion.released))
        for time_s, peer, advance in self._all(Advance):
            released[peer, advance.epoch, advance.plan, advance.revision].append((time_s, advance.released))

        for time_s, peer, change in self._all(TopologyChange):
            if change.motion is None:
                continue
            epoch, number = change.number
            entries = released[peer, epoch, *change.motion]
            begun_s = time_s - change.duration_s + ROUNDING_S
            before = max((stage for at_s, stage in entries if at_s <= begun_s), default=None)
            for at_s, stage in entries:
                if before is not None and stage > before and begun_s < at_s < time_s - ROUNDING_S:
                    yield (
                        f"{peer} released stage {stage} of plan {epoch}.{change.motion[0]} at {at_s:.2f} s, while "
                        f"that plan's tree {epoch}.{number} was still being negotiated"
                    )
                    break

    def _goes_on(self, peer: str, time_s: float) -> bool:
        """Whether a peer's process went on recording soon after a moment, so that no earlier record is lost."""
        times_s = self._times_s[peer]
        following = bisect_right(times_s, time_s)
        restarted = any(abs(restart_s - time_s) <= SILENT_S for restart_s in self._restarts_s[peer])
        return following < len(times_s) and times_s[following] - time_s <= SILENT_S and not restarted

    def _records_within(self, peer: str, time_s: float, within_s: float) -> bool:
        """Whether a peer recorded anything within some time after a moment. If so, the peer did not hang."""
        times_s = self._times_s[peer]
        return bisect_right(times_s, time_s + ROUNDING_S) < bisect_right(times_s, time_s + within_s)

    def _has_all_of(self, epoch: int, time_s: float) -> bool:
        """Whether the records of an epoch's leaders are complete up to a time."""
        terms = [interval for interval in self._led if interval.epoch == epoch]
        return bool(terms) and all(self._goes_on(interval.peer, min(interval.until_s, time_s)) for interval in terms)


def _overlaps(intervals: Sequence[TermInterval], slack_s: float) -> Iterator[tuple[TermInterval, TermInterval]]:
    """Yield the pairs of intervals of different leaders that overlap. O(n²) in the worst case.

    A leader may begin a higher epoch within its lease. That is not an overlap, because peers that are still in the old
    epoch follow the same process.
    """
    for place, interval in enumerate(intervals):
        for other in intervals[place + 1 :]:
            if other.from_s >= interval.until_s - slack_s:
                break
            same = (other.leader, other.incarnation) == (interval.leader, interval.incarnation)
            if not same and other.until_s - other.from_s > slack_s:
                yield interval, other


def _epoch_of(record: AnyRecord) -> int | None:
    """Return the epoch of an order; None for other records."""
    match record:
        case Decision():
            return record.deployment.authority.epoch
        case Ordered() | Advance():
            return record.epoch
        case TopologyChange(committed=True):
            return record.number[0]
    return None


def spans(members: Sequence[str], edges: Sequence[NamedEdge]) -> bool:
    """Whether edges form a tree that spans exactly the members. Merges components edge by edge."""
    part = {member: {member} for member in members}
    for one, other in edges:
        if one not in part or other not in part or part[one] is part[other]:
            return False
        joined = part[one] | part[other]
        for member in joined:
            part[member] = joined
    return len(part) == len(members) == len(edges) + 1
