"""Voters that hear each other come to the same ledger, and then say little."""

from __future__ import annotations

from random import Random

import msgspec
import pytest

from protocol.orders.exchange import CALM_S, Exchange
from protocol.orders.ledger import Ledger
from tests.protocol.orders.ledgers import GO_ON, HOLD, ORDERS, give, history, keep_little


class Voters:
    def __init__(self, ledgers, loss=0.0, seed=0):
        self.ledgers = {f"robot{number}": ledger for number, ledger in enumerate(ledgers)}
        self.exchanges = {name: Exchange(name, turn) for turn, name in enumerate(self.ledgers)}
        self.now_s = 0.0
        self.loss = loss
        self.chance = Random(seed)

    def run(self, for_s, look=lambda: None):
        """The reports of ``for_s`` seconds."""
        said = []
        for _ in range(round(for_s / 0.02)):
            self.now_s += 0.02
            for name, exchange in self.exchanges.items():
                others = [other for other in self.ledgers if other != name]
                report = exchange.report(self.ledgers[name], others, self.now_s, stored=True, mapped=True)
                said += [report] if report else []
                for other in (other for other in others if report and self.chance.random() >= self.loss):
                    self.ledgers[other] = self.ledgers[other].merge(report.entries)
                    self.exchanges[other].hear(name, report, self.ledgers[other], self.now_s)
            look()
        return said


@pytest.mark.parametrize("seed", range(4))
def test_ledgers_become_equal_though_messages_are_lost_and_then_only_digests_are_sent(seed):
    chance = Random(seed)
    ledgers = [Ledger()] * 4
    for number in range(60):
        voter = chance.randrange(3)
        ledgers[voter] = give(ledgers[voter], chance.choice(ORDERS), number)
    voters = Voters(ledgers, loss=0.3, seed=seed)
    voters.run(8.0)
    assert {*voters.ledgers.values()} == {Ledger(entry for ledger in ledgers for entry in ledger.entries)}
    said = voters.run(2 * CALM_S)
    assert len(said) <= 2 * len(ledgers)
    assert max(len(msgspec.json.encode(report)) for report in said) < 50


@pytest.mark.parametrize("seed", range(8))
def test_ledgers_that_have_forgotten_different_entries_become_equal(seed, monkeypatch):
    keep_little(monkeypatch, 2)
    voters = Voters([ledger for _, ledger, _ in history(seed, 120)][29::30], loss=0.3, seed=seed)
    voters.run(8.0)
    assert len({*voters.ledgers.values()}) == 1


def test_voters_without_orders_say_nothing():
    assert Voters([Ledger()] * 3).run(5.0) == []


def test_a_newcomer_is_sent_each_entry_once_and_is_never_held_by_an_order_that_has_ended():
    ledger = Ledger()
    for number in range(40):
        ledger = give(ledger, (HOLD, ORDERS[5], ORDERS[11], GO_ON)[number % 4], number)
    voters = Voters([ledger, ledger, ledger, Ledger()])
    seen = set()
    said = voters.run(1.0, lambda: seen.add(voters.ledgers["robot3"].instructions))
    assert voters.ledgers["robot3"] == ledger and seen == {()}
    assert sum(len(report.entries) for report in said) == len(ledger.entries)
