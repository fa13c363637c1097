"""The shared estimate: replay, folding, and peers on a network that loses, doubles and delays."""

from __future__ import annotations

from typing import ClassVar
from weakref import WeakSet

import numpy as np
import pytest

from estimation.ellipsoids.range_filter import RangeFilter
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.range_log import BadRecord, KnownRanges, TimedRange
from estimation.measurements.shared_ranges import Digest, SharedRanges, measure
from tests.estimation.measurements.gossip import PEERS, World, after, gossip, numbers_of


def test_records_that_cannot_be_are_refused():
    with pytest.raises(BadRecord, match="finite"):
        TimedRange("ann", 0, float("nan"), (0, 0), 5, 0.5)
    with pytest.raises(BadRecord, match="at least 0"):
        TimedRange("ann", -1, 0, (0, 0), 5, 0.5)
    with pytest.raises(BadRecord, match="roster"):
        SharedRanges("eve", PEERS, RangeFilter)
    shared = SharedRanges("ann", PEERS, RangeFilter)
    shared.digest(10.0)
    with pytest.raises(BadRecord, match="earlier"):
        shared.record(9.0, (0, 0), 5, 0.5)
    assert shared.record(10.0, (0, 0), 5, 0.5).number == 0


def holds(peer, clock_s, point):
    state = peer.state_at(clock_s)
    if not state.started:
        return True
    return bool((state.feasible_set() if isinstance(state, RangeFilter) else state).contains(point))


@pytest.mark.long
@pytest.mark.parametrize("begin", [RangeFilter, TightSet])
@pytest.mark.parametrize("speed, clock_bound", [(0.0, 0.0), (0.8, 0.0), (0.8, 0.15)])
def test_every_peer_contains_the_target_whatever_the_network_does(begin, speed, clock_bound):
    for seed in range(3):
        for now, world, peers in gossip(seed, begin, speed=speed, clock_bound=clock_bound, seconds=8, quiet=3):
            if round(10 * now) % 7 == 0 and now < 8:
                for name, peer in peers.items():
                    clock = now + world.clocks[name]
                    assert holds(peer, clock, world.target), f"seed {seed}, {name} at {now:.1f} s"
        states = [peer.state_at(now + 1.0) for peer in peers.values()]
        assert len({numbers_of(state) for state in states}) == 1, f"seed {seed}"


@pytest.mark.parametrize("speed, clock_bound, fold", [(0.0, 0.0, False), (0.5, 0.0, True), (0.5, 0.1, True)])
def test_after_quiet_peers_agree_and_are_as_tight_as_one_that_hears_all(speed, clock_bound, fold):
    """Also folded: with the area of a central set that hears all at once, and stands by the same clock bound."""
    for seed in range(3):
        together = {}
        gossiping = gossip(seed, TightSet, speed=speed, clock_bound=clock_bound, seconds=8, quiet=4, fold=fold)
        for now, world, peers in gossiping:  # noqa: B007
            together |= {record.key: record for peer in peers.values() for record in peer.log}
        assert len(together) == 4 * 16
        central = TightSet()
        before = None
        widening = speed * clock_bound
        for (time, *_), record in sorted(together.items()):
            central.predict(0.0 if before is None else speed * (time - before))
            central.measure(record.anchor, record.range_m, record.bound_m + widening)
            before = time
        central.predict(speed * (now - before))
        for peer in peers.values():
            assert (peer.folded > 40) == fold and peer.late == 0, f"seed {seed}"
            assert peer.state_at(now).area_m2 <= 1.2 * central.area_m2, f"seed {seed}"
        assert len({peer.log.heard["ann"] for peer in peers.values()}) == 1
        assert central.contains(world.target)


@pytest.mark.parametrize("begin", [RangeFilter, TightSet])
def test_equal_logs_give_equal_sets_rejections_included(begin):
    """Corrupt ranges, whatever they lead to, lead to the same in every peer, in whatever order ranges came."""
    world = World(3, corrupt=0.15)
    made = []
    for number in range(60):
        peer = PEERS[number % 4]
        world.step(0.25)
        z = world.range_from(peer, 0.4)
        made.append(TimedRange(peer, number // 4, 0.25 * number, tuple(world.places[peer]), z, 0.4))
    results = set()
    for seed in range(4):
        shared = SharedRanges("ann", PEERS, begin, speed_m_s=0.2)
        order = np.random.default_rng(seed).permutation(60)
        for index in [*order, *order[:20]]:
            shared.receive([made[index]])
            if index % 9 == 0:
                shared.state_at(20.0)
        results.add(numbers_of(shared.state_at(20.0)))
    plain = begin()
    for before, record in zip([None, *made], made, strict=False):
        if before is not None:
            plain.predict(0.2 * (record.time_s - before.time_s))
        plain.measure(record.anchor, record.range_m, record.bound_m)
    plain.predict(0.2 * (20.0 - made[-1].time_s))
    assert results == {numbers_of(plain)}


def test_who_follows_in_small_steps_gets_the_same_set_and_is_told_when_there_is_no_more():
    world = World(5)
    made = []
    for number in range(40):
        peer = PEERS[number % 4]
        world.step(0.1)
        made.append(TimedRange(peer, number // 4, 0.1 * (number // 8), (number, 0.0), 20.0, 30.0))
    steps = []
    asked, follows = (
        SharedRanges("ann", PEERS, TightSet, speed_m_s=0.2, take=lambda *taken: steps.append(taken) or measure(*taken))
        for _ in range(2)
    )
    for shared in (asked, follows):
        shared.receive(made)
    done = [follows.follow(0.35, 5) for _ in range(8)]
    assert done == [False] * 6 + [True] * 2, "32 ranges are older, eight of them at a time each"
    assert len(steps) == 32
    assert numbers_of(follows.state_at(1.0)) == numbers_of(asked.state_at(1.0))
    assert len(steps) == 80


def test_folding_changes_nothing_but_memory():
    _, folding = after(gossip(1, RangeFilter, speed=0.5))
    _, keeping = after(gossip(1, RangeFilter, speed=0.5, fold=False))
    for name in PEERS:
        assert numbers_of(folding[name].state_at(20)) == numbers_of(keeping[name].state_at(20))
        assert folding[name].late == 0
        assert len(folding[name].log) < 0.3 * len(keeping[name].log)
        assert folding[name].folded + len(folding[name].log) == len(keeping[name].log)


def test_a_dead_peer_does_not_fill_the_memory_and_late_ranges_are_dropped_and_counted():
    shared = SharedRanges("ann", PEERS, RangeFilter, horizon_s=5)
    straggler = TimedRange("bob", 0, 1.0, (9.0, 0.0), 9.0, 0.5)
    next_one = TimedRange("bob", 1, 28.0, (9.0, 1.0), 9.0, 0.5)
    for number in range(300):
        shared.record(0.1 * number, (0.1 * number, 0.0), float(np.hypot(3, 4 - 0.1 * number)), 0.6)
        shared.fold(0.1 * number)
    assert len(shared.log) <= 52
    before = shared.state_at(30)
    assert shared.receive([straggler, straggler]) == 0
    assert shared.late == 1
    assert numbers_of(shared.state_at(30)) == numbers_of(before)
    assert shared.receive([next_one]) == 1
    # What came too late is not asked for again.
    assert shared.digest(30).heard["bob"] == KnownRanges(2)


def test_a_clock_that_is_years_ahead_does_not_silence_the_others():
    shared = SharedRanges("ann", PEERS, RangeFilter, speed_m_s=1.0, clock_bound_s=0.2, horizon_s=5)
    ahead = TimedRange("bob", 0, 1e8, (9.0, 0.0), 9.0, 0.5)
    right = TimedRange("cid", 0, 10.15, (9.0, 0.0), 9.0, 0.5)
    assert shared.receive([ahead, right], now_s=10.0) == 1
    assert shared.fold(20.0) == 1
    shared.record(20.0, (0.0, 3.0), 4.0, 0.5)
    assert shared.late == 0 and shared.log.heard["ann"] == KnownRanges(1)
    assert "bob" not in shared.log.heard


def test_strangers_leave_nothing_behind():
    shared = SharedRanges("ann", PEERS, RangeFilter)
    for start in range(50):
        shared.note(Digest(f"eve-{start}", 1.0, {"eve": KnownRanges(3)}))
    assert not shared._digests


def test_gaps_are_given_up_with_the_horizon():
    shared = SharedRanges("ann", ("ann", "bob"), RangeFilter, horizon_s=5)
    shared.receive([TimedRange("bob", number, 0.1 * number, (0, 0), 5, 0.5) for number in range(0, 100, 3)])
    assert len(shared.digest(0).heard["bob"].beyond) > 30
    shared.fold(60)
    assert shared.digest(60).heard["bob"] == KnownRanges(100)


@pytest.mark.parametrize("begin", [RangeFilter, TightSet])
def test_a_peer_that_comes_back_adopts_a_base_and_agrees(begin):
    _, peers = after(gossip(5, begin, speed=0.3, seconds=8, quiet=4))
    ann = peers["ann"]
    base = ann.base()
    late = SharedRanges("bob", PEERS, begin, speed_m_s=0.3)
    own = late.record(0.05, (3.0, 3.0), 4.0, 0.4)
    assert late.adopt(base)
    assert not late.adopt(base)
    assert late.late == (0 if own.number in base.heard["bob"] else 1)
    late.receive(ann.delta(late.digest(0.1)))
    assert numbers_of(late.state_at(15)) == numbers_of(ann.state_at(15))
    assert SharedRanges("bob", PEERS, begin).base() is None


def test_states_are_copies():
    shared = SharedRanges("ann", PEERS, RangeFilter)
    shared.record(0.0, (0, 0), 5.0, 0.5)
    first = shared.state_at(0)
    first.measure((9, 9), 9.0, 0.1)
    assert numbers_of(shared.state_at(0)) != numbers_of(first)


def ranges_of(source, numbers, begin_s=0.0):
    return [TimedRange(source, number, begin_s + number, (0.0, 0.0), 5.0, 0.5) for number in numbers]


def test_a_peer_that_starts_again_counts_its_ranges_anew_under_another_name():
    before = SharedRanges("ann", ("ann", "bob"), RangeFilter, source="ann.0")
    after_ = SharedRanges("ann", ("ann", "bob"), RangeFilter, source="ann.1")
    old = before.record(1.0, (0, 0), 5.0, 0.5)
    new = after_.record(2.0, (0, 0), 5.0, 0.5)
    assert (old.peer, old.number, new.peer, new.number) == ("ann.0", 0, "ann.1", 0)
    bob = SharedRanges("bob", ("ann", "bob"), RangeFilter)
    assert bob.receive([old, new]) == 2
    bob.note(after_.digest(3.0))
    assert bob.fold(3.0) == 0, "the new one has not the old range yet"
    after_.receive([old])
    bob.note(after_.digest(4.0))
    bob.digest(4.0)
    assert bob.fold(4.0, keep_s=2.5) == 1, "the second is too young"
    assert bob.fold(4.0) == 1


def test_who_is_sent_a_delta_is_told_when_that_is_not_enough():
    ann, bob = (SharedRanges(name, ("ann", "bob"), RangeFilter, horizon_s=5) for name in ("ann", "bob"))
    ann.receive(ranges_of("cid", range(20)))
    assert not ann.needs_base(bob.digest(20.0))
    ann.fold(20.0)
    assert ann.needs_base(bob.digest(20.0))
    bob.receive(ann.delta(bob.digest(20.0)))
    assert ann.needs_base(bob.digest(20.0))
    assert bob.adopt(ann.base())
    assert not ann.needs_base(bob.digest(20.0))
    assert numbers_of(bob.state_at(20)) == numbers_of(ann.state_at(20))
    assert bob.fingerprint(21.0) == ann.fingerprint(21.0)


def test_of_two_that_each_lack_folded_ranges_the_one_with_more_is_gone_on_from():
    """And what was folded after its end, by who goes on from it, is kept."""
    ann, bob = (SharedRanges(name, ("ann", "bob"), RangeFilter, horizon_s=5) for name in ("ann", "bob"))
    ann.receive(ranges_of("cid", range(20)))
    bob.receive(ranges_of("dee", range(4), 14.0))
    ann.fold(18.5)
    bob.fold(22.0)
    assert bob.base().key > ann.base().key
    assert not ann.adopt(bob.base())
    assert bob.adopt(ann.base())
    assert not bob.adopt(ann.base())
    assert [record.key for record in bob.log] == [record.key for record in ranges_of("dee", range(4), 14.0)]
    ann.receive(bob.delta(ann.digest(23.0)))
    bob.receive(ann.delta(bob.digest(23.0)))
    assert numbers_of(ann.state_at(23)) == numbers_of(bob.state_at(23))
    assert ann.fingerprint(30.0) == bob.fingerprint(30.0) is not None


def test_fingerprints_tell_logs_apart_and_survive_folding():
    ann = SharedRanges("ann", ("ann", "bob"), RangeFilter, horizon_s=5)
    ann.receive(ranges_of("cid", range(20)))
    before = [ann.fingerprint(time_s) for time_s in range(21)]
    assert len(set(before)) == 21
    assert ann.fold(20.0) == 15
    assert [ann.fingerprint(time_s) for time_s in range(21)] == [None] * 15 + before[15:]
    other = SharedRanges("bob", ("ann", "bob"), RangeFilter)
    other.receive(reversed(ranges_of("cid", range(20))))
    assert [other.fingerprint(time_s) for time_s in range(21)] == before


class Tally:
    """A state that knows which ranges it has taken, and how many states there are."""

    alive: ClassVar = WeakSet()

    def __init__(self, taken=()):
        self.taken = list(taken)
        self.alive.add(self)

    def __deepcopy__(self, _):
        return Tally(self.taken)

    def measure(self, _anchor, range_m, _bound_m):
        self.taken.append(range_m)

    def predict(self, _distance_m):
        pass


def test_a_set_that_is_read_after_every_range_keeps_few_copies_and_takes_a_late_range_in_its_place():
    ranges = SharedRanges("a", ["a", "b"], Tally)
    for number in range(200):
        ranges.record(float(number), (0.0, 0.0), float(number), 0.1)
        ranges.follow(np.inf, 1)
        ranges.followed()
    assert len(Tally.alive) < 20
    ranges.receive([TimedRange("b", 0, 20.5, (0.0, 0.0), 20.5, 0.1)])
    assert ranges.state_at(200.0).taken == sorted([*range(200), 20.5])
