"""With keys, an order counts by its operator's signature, whichever member passes it on."""

from __future__ import annotations

import pytest
from msgspec import structs

from planning.radio.radio_model import RadioModel
from protocol.buses.bus import Received
from protocol.credentials.identity import Identity
from protocol.keys import Address
from protocol.messages import Envelope, LedgerEntry, LedgerReport, OperatorOrder, OrderProof, encode
from protocol.orders.notary import Notary
from tests.agents.peer.orders.settings import BEGAN_S
from tests.agents.peer.orders.split_team import KEY, ROBOTS, VOTERS, SplitTeam

RUN = f"team-{BEGAN_S:.6f}"


def signed(keys, at_s=5.0, signer="ada", what="go_on", **fields):
    """An entry for an order that was signed at a mission time."""
    order = OperatorOrder(what=what, correlation="a", **fields)
    unix_s = BEGAN_S + at_s
    payload = encode(Envelope(sender="ada", incarnation=0, sequence=0, sent_at_s=0.0, body=order))
    proof = OrderProof(
        operator="ada", payload=payload, seal=Identity(keys.path, signer, (), lambda: unix_s).seal(KEY, payload)
    )
    return LedgerEntry(order=order, subject="hold", given_ms=round(1e3 * unix_s), ends=order.ends, proof=proof)


def counts(keys, entry):
    return Notary("team", RUN, BEGAN_S, Identity(keys.path, "base", ()).witness).vouches_for(entry, 100.0)


def test_an_entry_counts_only_as_its_operator_has_signed_it_for_this_run(keys):
    true = signed(keys)
    naming = signed(keys, ends=("b",), run=RUN)
    assert counts(keys, true) and counts(keys, naming)
    false = {
        "unsigned": structs.replace(true, proof=None),
        "signed by a robot": signed(keys, signer="robot1"),
        "altered": structs.replace(true, order=structs.replace(true.order, what="hold")),
        "made later": structs.replace(true, given_ms=true.given_ms + 1),
        "turned against another order": structs.replace(naming, ends=("b", "c")),
        "from an earlier run": signed(keys, at_s=-60.0),
        "from a run at the same time": signed(keys, run="team-1.000000"),
        "from the future": signed(keys, at_s=200.0),
    }
    assert [why for why, entry in false.items() if counts(keys, entry)] == []


def test_a_stored_order_may_state_keeps_walls_unless_that_would_remove_walls(keys):
    def counts_as_stored(entry):
        return counts(keys, structs.replace(entry, order=structs.replace(entry.order, keeps_walls=False)))

    assert counts_as_stored(signed(keys, what="hold"))
    assert not counts_as_stored(signed(keys, what="open", area=((0.0, 0.0), (1.0, 0.0), (1.0, 1.0))))


def test_a_member_may_give_only_what_the_team_gives_by_itself(keys):
    def own(what):
        order = OperatorOrder(what=what, agent="anna", correlation="a")
        return counts(keys, LedgerEntry(order=order, subject=f"{what}/anna", given_ms=1))

    assert [what for what in ("mayday", "leave", "prefer", "go_on", "meet") if own(what)] == ["mayday", "leave"]


def test_what_an_operator_has_ordered_before_being_revoked_stays(keys):
    witness = Identity(keys.path, "base", ())._verifier
    before = signed(keys, at_s=5.0)
    after = signed(keys, at_s=7.0)
    witness.revoked = {"ada": round(1e9 * (BEGAN_S + 6.0))}
    notary = Notary("team", RUN, BEGAN_S, witness.witness)
    assert [notary.vouches_for(entry, 100.0) for entry in (before, after)] == [True, False]


@pytest.mark.parametrize("model", ["ideal", pytest.param("sight", marks=pytest.mark.long)])
def test_signed_orders_spread_and_a_go_on_from_an_earlier_run_ends_no_hold(keys, model):
    team = SplitTeam(keys.path, ROBOTS[:2], epoch_unix_s=BEGAN_S, radio=RadioModel(model=model)).split("base")
    team.run(0.2).order("hold", is_earlier_program=True, for_s=0.2)
    assert team.heal().run(1.2).held() == [*VOTERS[:3]]

    (hold,) = team.orders("base").book.ledger.entries
    replayed = structs.replace(signed(keys, at_s=-60.0), ends=(hold.order.correlation,), given_ms=hold.given_ms + 1)
    report = LedgerReport(digest="0", entries=(replayed, structs.replace(replayed, proof=None)))
    envelope = Envelope(sender="robot2", incarnation=1, sequence=0, sent_at_s=0.0, body=report)
    team.peers["robot2"].kill()
    team.peers["base"].shell.take(Received(Address("team", "robot2", "ledger").key, encode(envelope)))
    assert "base" in team.held() and any("refused an order that robot2" in line for line in team.logs)

    assert team.order("go_on", for_s=0.75).confirmed == VOTERS[:2]
    team.peers["robot2"].incarnation += 1
    team.peers["robot2"].start()
    assert team.held() == ["robot2"] and team.run(1.0).held() == []


def test_an_order_that_names_its_storey_is_signed_as_it_was_sent(keys):
    order = OperatorOrder(what="meet", place=(1011.0, 3.0), correlation="a")
    numbered = encode(Envelope(sender="ada", incarnation=0, sequence=0, sent_at_s=0.0, body=order), 0.0)
    payload = numbered.replace(b"[2.0,3.0,1]", b'[2.0,3.0,"first"]')
    seal = Identity(keys.path, "ada", (), lambda: BEGAN_S + 5.0).seal(KEY, payload)
    notary = Notary("team", RUN, BEGAN_S, Identity(keys.path, "base", ()).witness, ("ground", "first"))
    assert payload != numbered
    assert notary.date(order, 0.0, OrderProof(operator="ada", payload=payload, seal=seal), 9.0) == 1e3 * (BEGAN_S + 5.0)
