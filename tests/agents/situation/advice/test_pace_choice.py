"""How far the person is assumed to walk when a pace is tested."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from agents.situation.advice.pace_choice import choose_pace_by_radio


def test_with_a_measured_margin_both_paces_are_tested_over_one_distance():
    breaks = Mock(**{"expect_s.return_value": (0.0, 0.0)})
    choose_pace_by_radio(breaks, SimpleNamespace(is_stepped=False), "go", 30.0)

    going, slow = breaks.expect_s.call_args.args[1]
    assert slow.pace < going.pace
    assert slow.pace * slow.for_s == pytest.approx(going.pace * going.for_s)
