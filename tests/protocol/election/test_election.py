"""One voter: what it promises, when it leads, and that nothing that arrives breaks its rules."""

from __future__ import annotations

import re
from xml.etree import ElementTree

import pytest
from hypothesis import given
from hypothesis import strategies as st

from protocol.core import Note, PeerSaid, Persist, Say, Tick, TickAt, Written
from protocol.election.election import (
    LARGEST_LEAP,
    LEASE_S,
    REST_AFTER_FAILURE_S,
    ElectionEvent,
    Leads,
    LeadsNoMore,
)
from protocol.election.election_states import TRANSITIONS, ElectionOccurrence, Standing
from protocol.election.obedience import Obeys, ObeysNobody
from protocol.election.promises import decode_promise
from protocol.messages import Envelope, LastHeard, Term, Vote, VoteRequest, Warrant, decode, encode
from tests.places import ROOT
from tests.protocol.election.one_voter import (
    asked,
    candidate_with_votes,
    peer,
    request,
    requests,
    term,
    vote_for,
    votes,
)


def test_a_promise_is_on_disk_before_it_is_said() -> None:
    voter = peer()
    effects = voter.handle(PeerSaid("base", 0, request(5)), 0.0)
    assert votes(effects) == []
    (persist,) = (effect for effect in effects if isinstance(effect, Persist))
    assert decode_promise(persist.content, file="", team="t", voter="robot1", incarnation=1) == term(5)
    assert votes(asked(voter, 0.0, request(6, "0.9"), by="robot2"))[0].granted is False, "while it is being written"
    assert voter.handle(Written(persist.token + 1), 0.0)[:-1] == [], "some other write"
    (vote,) = votes(voter.handle(Written(persist.token), 0.1))
    assert vote.granted
    assert vote.promise == term(5)
    assert (vote.candidate, vote.correlation) == ("base", "0.1")


def test_a_running_promise_is_renewed_without_the_disk_and_refused_to_others() -> None:
    voter = peer()
    asked(voter, 0.0, request(5))
    effects = asked(voter, 0.9, request(5, "0.2"))
    assert votes(effects)[0].granted
    assert not any(isinstance(effect, Persist) for effect in effects)
    for now_s, granted in ((1.8, False), (1.91, True)):
        (vote,) = votes(asked(voter, now_s, request(6, "0.7"), by="robot2"))
        assert vote.granted is granted
    (vote,) = votes(asked(voter, 9.0, request(5, "0.3")))
    assert not vote.granted, "an earlier epoch"
    assert vote.promise == term(6, "robot2")


def test_a_restarted_voter_promises_nothing_for_one_lease() -> None:
    voter = peer(promise=term(5), now_s=10.0, incarnation=1)
    for body in (request(5), request(6)):
        assert not votes(asked(voter, 10.99, body))[0].granted
    assert votes(asked(voter, 11.0, request(5)))[0].granted


def test_a_restarted_leader_is_another_leader() -> None:
    voter = peer()
    asked(voter, 0.0, request(5))
    again = voter.handle(PeerSaid("base", 1, request(5, "1.1")), 0.5)
    assert not votes(again)[0].granted
    assert votes(again)[0].promise == term(5)


def test_epochs_that_leap_are_damage() -> None:
    voter = peer()
    assert asked(voter, 0.0, request(LARGEST_LEAP + 1))[:-1] == []
    assert votes(asked(voter, 0.0, request(LARGEST_LEAP)))[0].granted


def test_a_full_disk_costs_the_vote_and_one_sentence() -> None:
    voter = peer()
    said = []
    now_s = 0.0
    for _ in range(3):
        effects = asked(voter, now_s, request(5), disk="No space left on device")
        assert not any(vote.granted for vote in votes(effects))
        assert voter.standing is Standing.RESTING
        said += [effect.text for effect in effects if isinstance(effect, Note)]
        assert not votes(asked(voter, now_s + 0.1, request(5), disk="No space left on device"))[0].granted
        now_s += REST_AFTER_FAILURE_S
    assert len(said) == 1
    assert re.search("robot1 does not vote.*No space left on device.*free disk space", said[0])
    assert votes(asked(voter, now_s, request(5)))[0].granted, "room has been made"


def test_a_leader_leads_from_when_its_own_vote_is_on_disk_and_for_no_longer_than_its_lease() -> None:
    base, persist = candidate_with_votes(now_s=0.1)
    assert not base.leads(0.1)
    assert base.warrant(0.1) is None
    effects = base.handle(Written(persist.token), 0.15)
    assert [type(effect) for effect in effects] == [Leads, Say, Obeys, TickAt]
    assert base.leads(0.999)
    assert not base.leads(1.0), "0.9 s from when it asked"
    warrant = base.warrant(0.5)
    assert warrant is not None
    assert warrant.lease_s == pytest.approx(0.5)
    assert {heard.peer for heard in warrant.marks} == {"base", "robot1"}
    base.handle(Tick(), 0.9)
    effects = base.handle(Tick(), 1.0)
    assert [type(effect) for effect in effects] == [LeadsNoMore, ObeysNobody, TickAt]
    assert base.warrant(1.0) is None


def test_the_answers_to_a_canvass_are_no_votes() -> None:
    base = peer("base")
    base.handle(Tick(), 0.0)
    (canvass,) = requests(base.handle(Tick(), 0.1))
    (asking,) = requests(base.handle(PeerSaid("robot1", 0, vote_for(canvass, promise=term(1))), 0.1))
    for name in ("robot1", "robot2"):
        assert base.handle(PeerSaid(name, 0, vote_for(canvass, promise=term(1))), 0.1)[:-1] == []
    assert base.standing is Standing.CANDIDATE
    assert not base.leads(0.1)
    assert any(isinstance(e, Persist) for e in base.handle(PeerSaid("robot2", 0, vote_for(asking, term(1))), 0.1))


def test_a_canvass_binds_nobody() -> None:
    voter = peer()
    canvass = VoteRequest(epoch=5, correlation="0.1", canvass=True)
    for name in ("base", "robot2"):
        (vote,) = votes(asked(voter, 0.0, canvass, by=name))
        assert vote.granted
        assert vote.promise is None
    assert votes(asked(voter, 0.0, request(1)))[0].granted
    assert not votes(asked(voter, 0.1, canvass, by="robot2"))[0].granted, "its promise is running"


def test_a_candidate_whose_disk_is_full_gives_back_what_it_was_promised() -> None:
    base, persist = candidate_with_votes()
    effects = base.handle(Written(persist.token, "Read-only file system"), 0.1)
    assert [asking.withdrawn for asking in requests(effects)] == [True]
    assert not base.leads(0.1)


EPOCHS = st.one_of(st.integers(0, 4), st.integers(0, 2**53 - 1))
NAMES = st.sampled_from(["base", "robot1", "robot2", "agent", "robot9"])
NUMBERS = st.sampled_from([f"{incarnation}.{number}" for incarnation in (0, 1) for number in range(6)])
REIGNS = st.builds(Term, epoch=EPOCHS, leader=NAMES, incarnation=st.integers(0, 1))
WARRANTS = st.builds(
    Warrant,
    lease_s=st.floats(0.0, 1e300),
    marks=st.lists(st.builds(LastHeard, peer=NAMES, mark=NUMBERS), max_size=4).map(tuple),
)


ANYTHING = st.one_of(
    st.just(Tick()),
    st.builds(Written, st.integers(0, 4), st.sampled_from(["", "", "No space left on device"])),
    st.builds(
        PeerSaid,
        NAMES,
        st.integers(0, 1),
        st.one_of(
            st.builds(
                VoteRequest,
                epoch=EPOCHS,
                correlation=NUMBERS,
                warrant=st.none() | WARRANTS,
                canvass=st.booleans(),
                withdrawn=st.booleans(),
            ),
            st.builds(
                Vote,
                candidate=NAMES,
                correlation=NUMBERS,
                granted=st.booleans(),
                promise=st.none() | REIGNS,
                mark=NUMBERS,
            ),
        ),
    ),
)


@given(
    NAMES.filter("robot9".__ne__), st.lists(st.tuples(st.sampled_from([0.0, 0.01, 0.3, 2.0]), ANYTHING), max_size=60)
)
def test_nothing_that_arrives_breaks_a_peer_or_its_rules(name: str, events: list[tuple[float, ElectionEvent]]) -> None:
    mind = peer(name)
    now_s = 0.0
    bound: tuple[tuple[str, int], float] | None = None
    """To whom it has promised its vote, and until when."""
    for wait_s, event in events:
        now_s += wait_s
        effects = mind.handle(event, now_s)
        assert isinstance(effects[-1], TickAt)
        for effect in effects:
            if isinstance(effect, Say):
                message = Envelope(sender=name, incarnation=0, sequence=0, sent_at_s=0.0, body=effect.body)
                assert decode(encode(message)) == message
        for vote in votes(effects):
            if vote.granted and vote.promise is not None and not is_canvass(event):
                holder = (vote.promise.leader, vote.promise.incarnation)
                assert bound is None or holder == bound[0] or now_s >= bound[1]
                bound = (holder, now_s + LEASE_S)
        if isinstance(event, PeerSaid) and isinstance(event.body, VoteRequest) and event.body.withdrawn:
            bound = None


def is_canvass(event: ElectionEvent) -> bool:
    return isinstance(event, PeerSaid) and isinstance(event.body, VoteRequest) and event.body.canvass


def test_the_table_names_every_state_and_reaches_each() -> None:
    assert set(TRANSITIONS) == set(Standing)
    reached = {Standing.RESTING}
    frontier = [Standing.RESTING]
    while frontier:
        for after in TRANSITIONS[frontier.pop()].values():
            if after not in reached:
                reached.add(after)
                frontier.append(after)
    assert reached == set(Standing) - {Standing.OBSERVING}
    assert {occurrence for row in TRANSITIONS.values() for occurrence in row} == set(ElectionOccurrence)


def test_the_diagram_of_the_manual_shows_the_transitions_of_the_table() -> None:
    picture = ElementTree.parse(ROOT / "docs" / "pictures" / "election.svg")
    drawn = {" ".join("".join(edge.itertext()).split()) for edge in picture.iterfind(".//*[@class='edge']")}

    assert drawn == {
        f"{before.value}->{after.value} {occurrence.value}"
        for before, row in TRANSITIONS.items()
        for occurrence, after in row.items()
    }, "run `make docs`, and commit the picture"
