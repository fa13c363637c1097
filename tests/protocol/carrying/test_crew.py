"""Data between the base station and two persons who share a relay."""

from __future__ import annotations

import math
from functools import partial

from protocol.carrying.carrier import Arrival, Carrier
from tests.protocol.carrying.carrying_team import Row

PERSONS = ("agent", "ben")


class Fork(Row):
    """A row with one robot, behind which there is a second person."""

    def __init__(self, **settings):
        self.calls = []
        super().__init__(1, **settings)
        self.names.append("ben")
        self.planned.append(("robot1", "ben"))
        self.up.add(frozenset(("robot1", "ben")))
        self.restart("ben")

    def restart(self, name):
        to = PERSONS if name == "base" else "base"
        incarnation = self._starts[name]
        self._starts[name] += 1
        links = partial(self._links, name)
        self.carriers[name] = Carrier(name, incarnation, to, self.channels, links, kept=self.kept[name])
        self._due_s[name] = math.inf
        self._carry_out(name, [])

    def _carry_out(self, name, effects):
        self.calls += [(name, one.caller) for one in effects if isinstance(one, Arrival) and one.agent and one.caller]
        super()._carry_out(name, effects)


def test_each_person_gets_their_texts_once_and_in_order_and_waits_for_no_other():
    fork = Fork(faults=0.2)
    link = frozenset(("robot1", "ben"))
    fork.up.remove(link)
    for number in range(30):
        fork.put("base", ("text", "text/agent", "text/ben")[number % 3], bytes([number]))
        fork.run(0.05)
    fork.run(10.0)
    assert fork.got("agent", "text") == [bytes([number]) for number in range(30) if number % 3 != 2]
    assert [text.waits_for for text in fork.carriers["base"].past_texts] == [("ben",), (), ("ben",)] * 10
    fork.restart("base")
    fork.up.add(link)
    fork.run(10.0)
    assert fork.got("ben", "text") == [bytes([number]) for number in range(30) if number % 3 != 1]
    assert len(fork.got("agent", "text")) == 20
    assert {text.state for text in fork.carriers["base"].past_texts} == {"delivered"}


def test_a_mayday_is_a_call_of_the_person_whose_peer_sent_it_and_its_answer_is_none():
    fork = Fork(faults=0.2)
    fork.put("ben", "mayday", b"help", sender="helmet")
    fork.put("base", "mayday/ben", b"coming")
    fork.put("base", "text/carl", b"hello")
    fork.run(5.0)
    assert (fork.calls, fork.got("ben", "mayday"), fork.arrived["agent"]) == ([("base", "ben")], [b"coming"], [])
    (refused,) = (receipt for receipt in fork.receipts["base"] if receipt.state == "refused")
    assert "use one of agent, ben" in refused.reason


def test_a_newest_message_for_one_person_replaces_none_for_another():
    fork = Fork(channels={"drive": "latest"})
    for channel, payload in (("drive", b"all"), ("drive/ben", b"left"), ("drive/agent", b"right")):
        fork.put("base", channel, payload)
    fork.run(0.5)
    assert (fork.got("agent", "drive"), fork.got("ben", "drive")) == ([b"all", b"right"], [b"all", b"left"])
