"""Orders, and random histories of a ledger."""

from __future__ import annotations

from random import Random

from msgspec import structs

from protocol.messages import Instruction, OperatorOrder
from protocol.orders.entering import enter
from protocol.orders.ledger import Ledger

ORDERS = [
    *(Instruction(what=what) for what in ("hold", "go_on", "go_on")),
    *(Instruction(what="meet", place=(1.0, 2.0), agent=agent) for agent in (None, "anna")),
    *(Instruction(what=what, robot=f"robot{n}") for what in ("hold", "leave", "free", "go_on") for n in (1, 2)),
    Instruction(what="go", robot="robot1", place=(3.0, 4.0)),
    *(Instruction(what=what, agent=who) for what in ("prefer", "mayday", "leave", "go_on") for who in ("anna", "ben")),
]
HOLD, GO_ON, _, MEET = ORDERS[:4]


def give(ledger, instruction, number, **more):
    order = OperatorOrder(**structs.asdict(instruction), correlation=str(number), **more)
    return ledger.merge(enter(ledger, order, number))


def ended_by(new, standing):
    """The model: which of the standing instructions, the oldest first, a new one ends."""
    if new.robot is not None:
        return [one for one in standing if one.robot == new.robot]
    if new.what == "go_on" and new.agent is not None:
        return [one for one in standing if one.agent == new.agent]
    if new.what in ("go_on", "hold", "meet"):
        teams = [one for one in standing if one.robot is None and one.what in ("hold", "meet")]
        what = teams[-1].what if new.what == "go_on" and teams else new.what
        return [one for one in teams if one.what == what]
    kinds = {"leave": ("leave", "mayday", "prefer"), "mayday": ("mayday", "leave"), "prefer": ("prefer",)}[new.what]
    return [one for one in standing if one.agent == new.agent and one.what in kinds]


def keep_little(monkeypatch, kept):
    monkeypatch.setattr("protocol.orders.ledger.KEPT", kept)
    monkeypatch.setattr("protocol.orders.ledger.KEPT_RECENT", 2 * kept)


def history(seed, steps, orders=ORDERS):
    """Three voters take orders and meet at random. Yields a voter, its ledger, and what stands by the model."""
    chance = Random(seed)
    given = {}
    ends = {}
    ledgers = [Ledger()] * 3
    known = [set()] * 3

    def standing(voter):
        return known[voter] & given.keys() - {ended for number in known[voter] for ended in ends[number]}

    for number in range(steps):
        voter, other = chance.sample(range(3), 2)
        if chance.random() < 0.4:
            ledgers[voter], known[voter] = ledgers[voter].merge(ledgers[other].entries), known[voter] | known[other]
        else:
            new = chance.choice(orders)
            ended = ended_by(new, [given[one] for one in sorted(standing(voter))])
            ends[number] = {one for one in standing(voter) if given[one] in ended}
            given |= {} if new.what == "go_on" else {number: new}
            ledgers[voter], known[voter] = give(ledgers[voter], new, number), known[voter] | {number}
        yield voter, ledgers[voter], standing(voter)
