"""A long wake-up is interrupted after a costly part, and every part still gets its turn."""

import pytest

from agents.core.role import WakeAt, Woken
from agents.peer.sliced_role import SLICE_S, SlicedMind
from tests.agents.core.noting_component import Puppet, heard


class Costly(Puppet):
    pass


def started_mind(takes_s, monkeypatch):
    """Each event takes ``takes_s`` in each of its four parts."""
    monkeypatch.setattr("agents.peer.sliced_role.COSTLY", Costly)
    parts = [Puppet("heartbeat", 9.0), Costly(), Costly(), Puppet()]
    mind = SlicedMind(parts, lambda: takes_s * sum(len(part.events) for part in parts))
    list(mind.start(0.0, (0.0, 0.0)))
    assert all(part.events for part in parts), "the start is never interrupted"
    return mind


def wake(mind, now_s):
    return list(mind.handle(Woken((now_s, 0.0)), now_s))[-1].time_s


def last_woken_s(mind):
    return [part.events[-1].position[0] for part in mind.parts]


def test_a_quick_wake_up_is_not_interrupted(monkeypatch):
    mind = started_mind(0.2 * SLICE_S, monkeypatch)
    assert wake(mind, 1.0) == 9.0 and last_woken_s(mind) == [1.0] * 4


def test_the_rest_of_a_long_wake_up_follows_at_once_with_a_new_pose(monkeypatch):
    mind = started_mind(2.0 * SLICE_S, monkeypatch)
    assert [wake(mind, now_s) for now_s in (1.0, 2.0, 3.0)] == [1.0, 2.0, 9.0]
    assert last_woken_s(mind) == [1.0, 1.0, 2.0, 3.0] and not mind.is_interrupted


def test_neither_a_message_nor_a_failure_loses_the_rest(monkeypatch):
    mind = started_mind(2.0 * SLICE_S, monkeypatch)
    mind.parts[1].fails = True
    with pytest.raises(ZeroDivisionError):
        wake(mind, 1.0)
    assert list(mind.handle(heard(), 1.5))[-1] == WakeAt(1.5) and mind.parts[0].events[-1] == heard()
    assert wake(mind, 2.0) == 2.0 and mind.parts[2].events[-1].position == (2.0, 0.0)
