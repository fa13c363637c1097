"""Ranges enter the set once a period, and readers share the result."""

import math

import pytest
import shapely

from agents.belief.locating.range_batches import LATE_S, REST_S, SHORT_S, RangeBatches
from agents.belief.locating.range_turns import AT_A_TIME, RangeTurns
from agents.belief.locating.sighted_set import SHORT_WALK_M, AgentSight, SightedSet
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.learned_bounds import WINDOW, LearnedBounds
from estimation.measurements.range_log import TimedRange
from estimation.measurements.shared_ranges import SharedRanges
from planning.environment import Environment

HALL = Environment([(0, 0), (20, 0), (20, 20), (0, 20)])
ANCHORS = {f"r{n}": (10.0 + 6.0 * math.cos(n), 10.0 + 6.0 * math.sin(n)) for n in range(6)}
PERIOD_S = 0.2


def person(time_s):
    return 8.0 + 0.9 * time_s, 10.0


def ranged(name, period, *, spare=False):
    time_s = PERIOD_S * period
    return TimedRange(name, period, time_s, ANCHORS[name], math.dist(ANCHORS[name], person(time_s)), 0.2, (), spare)


class Peer:
    def __init__(self):
        sight = AgentSight(HALL, HALL.inflated(0.2), speed_m_s=1.0)
        self.log = SharedRanges("r0", ANCHORS, lambda: SightedSet(sight), speed_m_s=1.0, take=SightedSet.take)
        self.batches = RangeBatches(self.log, PERIOD_S, 1.0)

    def hear(self, names, period):
        for name in names:
            self.log.receive([ranged(name, period)])
            self.batches.note(name, PERIOD_S * period, PERIOD_S * period + 0.01)

    def work(self):
        while self.batches.next_s < math.inf:
            self.batches.take(self.batches.next_s)


def test_a_batch_waits_for_those_who_ranged_before_but_only_half_a_period():
    peer = Peer()
    peer.hear(["r0", "r1", "r2"], 0)
    peer.work()
    before = peer.batches.where(0.1)
    peer.hear(["r0", "r1"], 1)
    assert peer.batches.next_s == pytest.approx(0.21 + 0.5 * PERIOD_S)
    assert peer.batches.where(0.25) is before, "readers share the snapshot"
    peer.hear(["r2"], 1)
    assert peer.batches.next_s == pytest.approx(0.21)
    peer.work()
    assert peer.batches.state_at(0.3).region.equals(peer.log.state_at(0.3).region)


def test_one_late_wake_up_is_no_shortage_and_two_are_one_that_passes():
    batches = Peer().batches
    batches.woke(1.0, 1.0 + 2 * LATE_S)
    assert not batches.is_short
    batches.woke(2.0, 2.0 + 2 * LATE_S)
    batches.woke(3.0, 3.0)
    assert batches.is_short
    batches.woke(3.0 + SHORT_S, 3.0 + SHORT_S)
    assert not batches.is_short


def test_a_peer_on_a_slow_host_takes_few_ranges_stays_up_to_date_and_its_set_holds_the_person():
    peer = Peer()
    steps = 0
    for period in range(30):
        peer.hear(ANCHORS, period)
        now_s = PERIOD_S * period + 0.01
        peer.batches.woke(now_s - 2 * LATE_S, now_s)
        while peer.batches.next_s < PERIOD_S * (period + 1):
            now_s = max(now_s, peer.batches.next_s)
            steps = steps + 1
            peer.batches.take(now_s)
        region, time_s = peer.batches.where(now_s)
        assert region.shape.intersects(shapely.Point(person(time_s)))
        assert peer.batches.time_s >= now_s - REST_S - 2 * PERIOD_S
    assert len(peer.log.log) == 30 * len(ANCHORS), "the others can still get all of them"
    assert steps <= len(ANCHORS) * (1 + 30 * PERIOD_S / REST_S), "one range of each peer after each rest"


def test_a_hurried_set_holds_the_one_that_follows_the_walls():
    peer = Peer()
    peer.hear(ANCHORS, 0)
    peer.work()
    for time_s in (0.5, 2.0, 6.0):
        careful = peer.batches.state_at(time_s)
        hurried = peer.batches.state_at(time_s)
        hurried.hurry()
        corners = [(x + time_s * dx, y + time_s * dy) for x, y in [person(0.0)] for dx, dy in ((0.6, 0.8), (1, 0))]
        reachable = [shapely.Point(one) for one in corners if careful.region.contains(shapely.Point(one))]
        assert all(hurried.region.contains(one) for one in [*reachable, shapely.Point(person(time_s))])
        assert hurried.region.equals(careful.region) == (time_s < SHORT_WALK_M)


def test_a_log_that_is_thinned_out_has_the_set_of_one_that_heard_only_the_newest_ranges():
    thinned, newest = (SharedRanges("r0", ["r0"], TightSet, speed_m_s=1.0, horizon_s=0.5) for _ in range(2))
    for period in range(21):
        thinned.receive([ranged(name, period) for name in ANCHORS])
        if period % 3 == 2:
            newest.receive([ranged(name, period) for name in ANCHORS])
            thinned.thin_out()
            thinned.fold(PERIOD_S * period + 0.2)
            assert thinned.state_at(5.0).snapshot() == newest.state_at(5.0).snapshot()
    assert thinned.folded > 90


def test_spare_ranges_leave_the_set_of_a_log_without_them_however_it_is_folded():
    with_spares, without = (SharedRanges("r0", ["r0"], TightSet, speed_m_s=1.0, horizon_s=0.5) for _ in range(2))
    for period in range(20):
        for turn, name in enumerate(reversed(ANCHORS)):
            record = ranged(name, period, spare=(turn + period) % 3 > 0)
            with_spares.receive([record])
            without.receive([] if record.spare else [record])
            with_spares.state_at(record.time_s)
        with_spares.fold(PERIOD_S * period)
        assert with_spares.state_at(5.0).snapshot() == without.state_at(5.0).snapshot()
    assert with_spares.folded > 90


def test_of_many_that_stand_two_have_their_turn_in_each_period_unless_they_move_or_radios_are_in_doubt():
    turns = {name: RangeTurns(name, PERIOD_S, 0.05) for name in ANCHORS}
    settled = LearnedBounds(0.2, counted=WINDOW)

    def counting(period, radios=settled, off_m=0.0):
        anchors = {name: (x + off_m, y) for name, (x, y) in ANCHORS.items()}
        return [name for name in turns if not turns[name].is_spare(anchors[name], turns, radios, PERIOD_S * period)]

    assert counting(0) == [*ANCHORS]
    rounds = [counting(period) for period in range(1, 4)]
    assert [len(names) for names in rounds] == [AT_A_TIME] * 3
    assert sorted(name for names in rounds for name in names) == [*ANCHORS]
    assert counting(4, LearnedBounds(0.2, counted=WINDOW, contradictions=1)) == [*ANCHORS]
    assert counting(5, off_m=0.3) == [*ANCHORS]
