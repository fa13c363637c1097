"""The ledger against two simple models: a list for one voter, and sets that forget nothing for several."""

from __future__ import annotations

from itertools import product
from random import Random

import pytest
from msgspec import structs

from protocol.messages import Instruction, OperatorOrder
from protocol.orders.entering import enter, with_instruction
from protocol.orders.ledger import KEPT, KEPT_RECENT, Ledger
from tests.protocol.orders.ledgers import GO_ON, HOLD, MEET, ORDERS, ended_by, give, history, keep_little

CAREFUL = [one for one in ORDERS if one.what in (("mayday",) if one.agent else ("hold", "leave", "free"))]
OTHERS = [one for one in ORDERS if one not in CAREFUL]


def live_ids(ledger):
    subjects = {entry.subject for entry in ledger.entries}
    return {int(entry.order.correlation) for subject in subjects for entry in ledger.live(subject)}


@pytest.mark.parametrize("seed", range(2))
def test_one_voter_keeps_what_a_list_would_and_no_more_entries_however_long_the_mission(seed, monkeypatch):
    keep_little(monkeypatch, KEPT)
    chance = Random(seed)
    ledger = Ledger()
    standing = []
    for number in range(300):
        new = chance.choice(ORDERS)
        ended = ended_by(new, standing)
        standing = [one for one in standing if one not in ended] + [new] * (new.what != "go_on")
        ledger = give(ledger, new, number)
        assert list(ledger.instructions) == standing
    assert len(ledger.entries) <= KEPT * len({entry.subject for entry in ledger.entries}) < 300


@pytest.mark.parametrize("seed", range(15))
def test_an_order_stands_wherever_it_is_known_until_an_order_that_knew_it_ends_it(seed):
    for _, ledger, standing in history(seed, 100):
        assert live_ids(ledger) == standing


@pytest.mark.parametrize("seed", range(15))
def test_an_ended_order_that_moves_robots_never_comes_back_however_little_is_kept(seed, monkeypatch):
    keep_little(monkeypatch, 2)
    stood = [set(), set(), set()]
    over = [set(), set(), set()]
    for voter, ledger, standing in history(seed, 100, OTHERS):
        live = live_ids(ledger)
        assert not live & over[voter]
        over[voter] |= stood[voter] - live
        stood[voter] = live
        assert live <= standing


@pytest.mark.parametrize("seed", range(15))
def test_a_hold_that_no_order_has_named_stands_wherever_it_is_known_however_little_is_kept(seed, monkeypatch):
    keep_little(monkeypatch, 3)
    chance = Random(seed)
    ledgers = [Ledger()] * 3
    known = [set()] * 3
    named = set()
    for number in range(200):
        voter = chance.choices(range(3), (10, 3, 1))[0]
        other = chance.randrange(3)
        if chance.random() < 0.2:
            ledgers[other], known[other] = ledgers[other].merge(ledgers[voter].entries), known[other] | known[voter]
        else:
            new = chance.choice((HOLD, GO_ON))
            named |= known[voter]
            ledgers[voter] = give(ledgers[voter], new, number)
            known[voter] = known[voter] | ({number} if new == HOLD else set())
        assert all(holds - named <= live_ids(ledger) for holds, ledger in zip(known, ledgers, strict=True))


@pytest.mark.parametrize("careful", [HOLD, *CAREFUL[1:4], CAREFUL[-1]])
def test_no_number_of_orders_in_one_part_ends_a_stop_or_a_mayday_of_another(careful, monkeypatch):
    keep_little(monkeypatch, KEPT)
    go_on = structs.replace(careful, what="go_on")
    far = give(Ledger(), careful, 0)
    near = Ledger()
    for number in range(1, 4 * KEPT, 2):
        near = give(give(near, careful, number), go_on, number + 1)
        assert far.merge(near.entries).instructions == (careful,)
    assert give(near.merge(far.entries), go_on, 1000).merge(far.entries).instructions == ()


def test_an_ended_hold_stands_again_only_when_its_end_is_forgotten():
    away = ledger = give(Ledger(), HOLD, 0)
    for number in range(1, KEPT_RECENT + 1):
        ledger = give(ledger, GO_ON, number)
    assert ledger.merge(away.entries) is ledger
    assert give(ledger, GO_ON, 1000).merge(away.entries).instructions == (HOLD,)


@pytest.mark.parametrize("seed", range(8))
@pytest.mark.parametrize(("orders", "kept"), [(OTHERS, 3), (ORDERS, KEPT_RECENT)])
def test_merging_is_commutative_associative_and_idempotent(seed, orders, kept, monkeypatch):
    keep_little(monkeypatch, kept)
    chance = Random(seed)
    entries = list(dict.fromkeys(entry for _, ledger, _ in history(seed, 60, orders) for entry in ledger.entries))

    def some():
        versions = ({"done": chance.random() < 0.2, "ends": (str(chance.randrange(60)),)} for _ in entries)
        return Ledger(structs.replace(chance.choice(entries), **version) for version in versions)

    a = some()
    b = some()
    c = some()
    assert a.merge(b.entries) == b.merge(a.entries)
    assert a.merge(b.entries).merge(c.entries) == a.merge(b.merge(c.entries).entries)
    assert a.merge(a.entries) is a
    assert a.merge(b.entries).digest == b.merge(a.entries).digest != a.digest


def test_a_go_on_ends_no_hold_that_it_does_not_know_unless_it_names_that_hold():
    held = give(Ledger(), HOLD, 1)
    assert held.merge(give(Ledger(), GO_ON, 2).entries).instructions == (HOLD,)
    assert held.merge(give(Ledger(), GO_ON, 2, ends=("1",)).entries).instructions == ()
    assert held.merge(give(Ledger(), GO_ON, 0, ends=("1",)).entries).instructions == (HOLD,), "it was given earlier"


@pytest.mark.parametrize(
    ("first", "later"),
    [
        (Instruction(what="hold", robot="robot1"), Instruction(what="go", robot="robot1", place=(1.0, 1.0))),
        (Instruction(what="mayday", agent="anna"), Instruction(what="leave", agent="anna")),
    ],
)
def test_of_two_orders_that_did_not_know_each_other_the_careful_one_counts(first, later):
    both = give(Ledger(), first, 1).merge(give(Ledger(), later, 2).entries)
    assert both.instructions == (first,)
    assert (
        with_instruction(both, Instruction(what="go_on", robot=first.robot, agent=first.agent), "3").instructions == ()
    )


def test_many_orders_about_other_subjects_push_out_no_standing_one(monkeypatch):
    keep_little(monkeypatch, KEPT)
    ledger = give(Ledger(), MEET, 0)
    for number in range(1, 4 * KEPT + 1):
        ledger = give(ledger, HOLD if number % 2 else GO_ON, number)
    assert ledger.instructions == (MEET,)


@pytest.mark.parametrize("later_ms", [0, 5], ids=["dated", "dated by each part"])
def test_a_go_on_that_a_part_with_older_orders_judges_too_ends_no_further_order(later_ms):
    go_on = OperatorOrder(what="go_on", correlation="both")
    for orders in product((HOLD, MEET, GO_ON), repeat=4):
        ledgers = [Ledger()]
        for number, order in enumerate(orders):
            ledgers.append(give(ledgers[-1], order, number))
        leader = ledgers[-1].merge(enter(ledgers[-1], go_on, 10))
        for stale in ledgers:
            cut_off = stale.merge(enter(stale, go_on, 10 + later_ms))
            joined = leader.merge(cut_off.entries)
            assert joined.instructions == leader.instructions, orders
            assert joined == cut_off.merge(leader.entries) == joined.merge(cut_off.entries)


def test_a_hold_below_a_meeting_stays_until_the_next_go_on_even_if_the_meeting_is_forgotten(monkeypatch):
    keep_little(monkeypatch, 3)
    held = give(give(Ledger(), HOLD, 0), GO_ON, 2)
    meeting = give(give(Ledger(), MEET, 1), GO_ON, 2)
    ledger = held.merge(meeting.entries)
    for number in range(3, 20, 2):
        ledger = give(give(ledger, MEET, number), GO_ON, number + 1).merge(held.entries)
        assert ledger.instructions == (HOLD,)
    assert give(ledger, GO_ON, 30).instructions == ()


def test_a_go_on_that_names_a_hold_and_a_meeting_ends_both():
    assert give(give(give(Ledger(), HOLD, 0), MEET, 1), GO_ON, 2, ends=("0", "1")).instructions == ()
