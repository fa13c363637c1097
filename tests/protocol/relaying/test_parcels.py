"""A part without a leader is directed as promptly as a team with one."""

import pytest

from protocol.keys import Address
from protocol.relaying.outbox import Outbox
from protocol.relaying.parcels import Parcel, handling_of


def key(kind):
    return Address("team", "robot1", kind).key


@pytest.mark.parametrize("kind", ["deployment", "grants", "ledger", "acting_tasks", "acting_grants"])
def test_tasks_ground_and_orders_go_after_votes_and_before_reports(kind):
    outbox = Outbox()
    for number, waiting in enumerate(["state", kind, "vote_request"]):
        outbox.put(Parcel(key(waiting), b"{}", 0, number), handling_of(key(waiting)), 0.0)
    assert [one.key for one in outbox.take(0.1)] == [key("vote_request"), key(kind), key("state")]
    assert handling_of(key(kind)).urgency == handling_of(key("deployment")).urgency


@pytest.mark.parametrize("kind", ["acting_tasks", "acting_grants"])
def test_what_an_acting_leader_says_replaces_the_last_and_is_not_kept_for_newcomers(kind):
    handling = handling_of(key(kind))
    assert (handling.latest_only, handling.stands, handling.lasts) == (True, False, False)
