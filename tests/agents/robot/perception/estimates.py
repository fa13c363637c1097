"""Shared estimates for the tests of hazards."""

from unittest.mock import Mock

from agents.belief.locating.latest_ranges import LatestRanges, ReadRange
from agents.belief.locating.shared_estimate import SharedEstimate


def estimate_with(last_anchor=(5.0, 0.0), newest_s=0.0, **fields):
    """A shared estimate whose last range was measured from an anchor. The default one sees round the tests' corner."""
    last = LatestRanges((ReadRange("robot2", newest_s, last_anchor, 3.0, 0.1),))
    return Mock(SharedEstimate, newest_s=newest_s, latest=lambda *_: last, **fields)
