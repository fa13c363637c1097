"""An event counts once, however many peers log it."""

from __future__ import annotations

import pytest

from agents.core.records import LogLine
from launcher.review.judging.figures.log_events import describe_first, find_events


def events(*lines: tuple[float, str, str]):
    return find_events([(at_s, peer, LogLine(level="warning", text=text)) for at_s, peer, text in lines], "warning")


def test_what_all_peers_log_is_one_event() -> None:
    found = events(*((34.0 + 0.1 * number, f"robot{number}", f"base silent for 0.5{number} s") for number in range(6)))
    assert describe_first(found, 5) == ("34.00 s, 6 peers: base silent for 0.50 s",)


@pytest.mark.parametrize(
    "second",
    [(1.1, "robot1", "lost robot12"), (9.0, "robot2", "lost robot12"), (1.1, "robot2", "lost robot13")],
    ids=["the same peer again", "much later", "about another robot"],
)
def test_other_events_are_counted_apart(second: tuple[float, str, str]) -> None:
    assert len(events((1.0, "robot1", "lost robot12"), second)) == 2
