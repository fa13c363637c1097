"""How late wake-ups came, against a schedule made by hand."""

from __future__ import annotations

import pytest

from agents.core.records import Lateness
from agents.peer.lateness import GATHERED_S, LatenessGauge


def test_wake_ups_of_a_second_make_one_record_and_none_is_lost_between_two() -> None:
    records: list[tuple[float, Lateness]] = []
    gauge = LatenessGauge(lambda at_s, record: records.append((at_s, record)))
    late_s = [0.001 * (beat % 7) for beat in range(50)]
    for beat, late in enumerate(late_s):
        gauge.woke(0.1 * beat, 0.1 * beat + late)
    gathered = [late for _, record in records for late in record.late_s]
    assert gathered == pytest.approx(late_s[: len(gathered)], abs=1e-9)
    assert len(gathered) > 35 and all(len(record.late_s) <= 10 * GATHERED_S + 2 for _, record in records)


def test_a_clock_that_rounds_makes_nobody_early() -> None:
    records: list[Lateness] = []
    gauge = LatenessGauge(lambda _, record: records.append(record))
    gauge.woke(1.0 + 1e-7, 1.0)
    gauge.woke(3.0, 3.0)
    assert records == [Lateness(late_s=(0.0, 0.0))]
