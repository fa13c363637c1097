"""A mind made of parts: who is given what, when it is woken, and what one part's failure costs the others."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.core.composite_role import Mind
from agents.core.role import RETRY_S, Effect, Scanned, WakeAt, Woken
from protocol.buses.bus import PeerAppeared
from tests.agents.core.noting_component import Puppet, heard


def test_messages_go_to_those_that_hear_them_and_all_else_to_everybody() -> None:
    one = Puppet("heartbeat state")
    other = Puppet("vote")
    mind = Mind([one, other])
    assert mind.hears == {"heartbeat", "state", "vote"}
    for event in (heard(), PeerAppeared("base"), Woken((0.0, 0.0))):
        list(mind.handle(event, 1.0))
    assert len(one.events) == 3
    assert len(other.events) == 2


def test_a_scan_goes_only_to_the_parts_that_take_scans() -> None:
    class Mapper(Puppet):
        takes_scans = True

    mapper = Mapper()
    other = Puppet(next_s=4.0)
    scan = Scanned((0.0, 0.0), np.zeros(1), np.ones(1))
    assert list(Mind([other, mapper]).handle(scan, 1.0))[-1] == WakeAt(4.0)
    assert (mapper.events, other.events) == ([scan], [])


def test_is_woken_when_the_first_part_wants_it_and_at_once_for_a_time_that_has_passed() -> None:
    one = Puppet(next_s=4.0)
    other = Puppet("heartbeat", next_s=5.0)
    mind = Mind([one, other])
    assert list(mind.handle(heard(), 2.0))[-1] == WakeAt(4.0)
    one.next_s = -math.inf
    assert list(mind.handle(heard(), 2.0))[-1] == WakeAt(2.0)


def test_a_part_that_fails_keeps_none_of_the_others_from_its_work() -> None:
    before = Puppet(next_s=9.0)
    failing = Puppet(next_s=-math.inf)
    after = Puppet(next_s=9.0)
    failing.fails = True
    effects: list[Effect] = []

    def handle() -> None:
        effects.extend(Mind([before, failing, after]).handle(Woken((0.0, 0.0)), 1.0))

    with pytest.raises(ZeroDivisionError):
        handle()
    assert len(effects) == 3
    assert effects[-1] == WakeAt(1.0 + RETRY_S), "it is not woken again and again"
    assert len(after.events) == 1


def test_is_woken_for_work_that_a_later_part_gives_to_an_earlier_one() -> None:
    earlier = Puppet(next_s=9.0)

    class Employer(Puppet):
        def handle(self, _event, now_s):
            earlier.next_s = now_s + 0.1
            return ()

    assert list(Mind([earlier, Employer()]).handle(Woken((0.0, 0.0)), 1.0))[-1] == WakeAt(1.1)
