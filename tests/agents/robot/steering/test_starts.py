"""The short version of the campaign ``starts``: no team jams at its start, whatever its size and its robots."""

import pytest

from tests.campaigns.starts import KINDS, start_team
from tests.further import FURTHER

LONG = [("disc", 14), ("jackal", 10), ("turtlebot4", 10)]
OTHERS = [("disc", 40), ("differential", 24), *((kind, 10) for kind in KINDS if kind != "disc")]


@pytest.mark.parametrize(
    ("kind", "count"),
    [
        ("disc", 1),
        ("disc", 8),
        *(pytest.param(*one, marks=pytest.mark.long) for one in LONG),
        *(pytest.param(*one, marks=FURTHER) for one in OTHERS if one not in LONG),
    ],
)
def test_a_team_sets_off(kind, count):
    assert start_team((kind, count, 5.0 if kind.startswith("turtlebot") or count > 14 else 3.0)) == []
