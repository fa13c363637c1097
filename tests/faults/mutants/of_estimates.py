"""Rules of the shared estimate left out."""

from __future__ import annotations

import math
from copy import deepcopy
from dataclasses import replace
from typing import Any

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.sighted_set import SightedSet
from agents.mission import RangingModel
from agents.simulated.transponder import Transponder
from estimation.measurements.shared_ranges import SharedRanges
from tests.faults.mutants.registry import Patch, mutant


@mutant
def forgets_the_round_trip(patch: Patch) -> None:
    """Takes an answer for as good as it was when the agent measured, however long it was on its way."""
    measured = SharedEstimate.measured

    def measured_exactly(self: Any, anchor: Any, range_m: float, _bound_m: float, *times_s: float) -> Any:
        return measured(self, anchor, range_m, RangingModel().bound_m, *times_s)

    patch.setattr(SharedEstimate, "measured", measured_exactly)


@mutant
def forgets_the_clock_bound(patch: Patch) -> None:
    """Takes all clocks for one."""
    begin = SharedRanges.__init__

    def begin_with_one_clock(self: Any, *arguments: Any, **named: Any) -> None:
        begin(self, *arguments, **named)
        self._widening = 0.0

    patch.setattr(SharedRanges, "__init__", begin_with_one_clock)


@mutant
def predicts_half_the_walk(patch: Patch) -> None:
    """Takes the agent to walk at half its speed."""
    predict = SightedSet.predict
    patch.setattr(SightedSet, "predict", lambda self, distance_m: predict(self, 0.5 * distance_m))


@mutant
def stamps_ranges_on_arrival(patch: Patch) -> None:
    """Takes what others have measured for measured when it is heard of."""
    receive = SharedRanges.receive

    def receive_now(self: Any, records: Any, now_s: float = math.inf) -> int:
        stamped = records if now_s == math.inf else [replace(record, time_s=now_s) for record in records]
        return receive(self, stamped, now_s)

    patch.setattr(SharedRanges, "receive", receive_now)


@mutant
def folds_at_the_present_time(patch: Patch) -> None:
    """Takes the set in front of the log for that of the time at which it was folded."""
    fold = SharedRanges._fold

    def fold_for_now(self: Any, records: Any, given_up: int) -> None:
        fold(self, records, given_up)
        key, state = self._base
        self._base = (max(self._last_s, key[0]), *key[1:]), state
        self._now = self._base[0], deepcopy(state)
        self._marks = []

    patch.setattr(SharedRanges, "_fold", fold_for_now)


@mutant
def believes_a_lying_radio(patch: Patch) -> None:
    """No rule of ours left out, but one of the radio's: its ranges are up to three times as wrong as it says."""
    read_m = Transponder.read_m

    def lie(self: Any, asker: str, anchor: Any, position: Any) -> float | None:
        honest_m = read_m(self, asker, anchor, position)
        return None if honest_m is None else max(0.0, honest_m + 2.0 * (honest_m - math.dist(anchor, position)))

    patch.setattr(Transponder, "read_m", lie)
