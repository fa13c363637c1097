"""Ranges enter the set once a period, and readers share the result."""

import math

import pytest
import shapely

from agents.sensing.range_batches import AT_ONCE, LATE_S, RangeBatches
from agents.sensing.range_turns import AT_A_TIME, RangeTurns
from agents.sensing.sighted_set import AgentSight, SightedSet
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


def test_a_peer_that_falls_behind_takes_one_range_at_a_time_and_its_set_holds_the_person():
    peer = Peer()
    for period in range(10):
        peer.hear(ANCHORS, period)
    assert len(peer.log.log) > 10 * AT_ONCE
    wakes, now_s = 0, 2.0
    while peer.batches.next_s < math.inf:
        now_s, wakes = max(now_s, peer.batches.next_s) + 1.1 * LATE_S, wakes + 1
        peer.batches.take(now_s)
        region, time_s = peer.batches.where(now_s)
        assert region.shape.intersects(shapely.Point(person(time_s)))
    assert wakes == len(peer.log.log)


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
    turns, settled = {name: RangeTurns(name, PERIOD_S, 0.05) for name in ANCHORS}, LearnedBounds(0.2, counted=WINDOW)

    def counting(period, radios=settled, off_m=0.0):
        anchors = {name: (x + off_m, y) for name, (x, y) in ANCHORS.items()}
        return [name for name in turns if not turns[name].is_spare(anchors[name], turns, radios, PERIOD_S * period)]

    assert counting(0) == [*ANCHORS]
    rounds = [counting(period) for period in range(1, 4)]
    assert [len(names) for names in rounds] == [AT_A_TIME] * 3
    assert sorted(name for names in rounds for name in names) == [*ANCHORS]
    assert counting(4, LearnedBounds(0.2, counted=WINDOW, contradictions=1)) == [*ANCHORS]
    assert counting(5, off_m=0.3) == [*ANCHORS]
