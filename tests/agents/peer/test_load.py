"""The load of a control loop."""

import pytest

from agents.peer.load import LoadGauge


def test_the_load_is_the_recent_share_of_work():
    gauge = LoadGauge()
    assert gauge.share() is None
    gauge.note(0.01, 0.09)
    assert gauge.share() == pytest.approx(0.9, abs=0.01)
    for _ in range(300):
        gauge.note(0.08, 0.02)
    assert gauge.share() == pytest.approx(0.2, abs=0.01)
