"""Election and membership as a part of a mind: what it says, records and asks for."""

from __future__ import annotations

import pytest

from agents.belief.team.election import Allegiance
from agents.belief.team.standing_orders import StandingOrders
from agents.core.records import LogLine, TermChange
from agents.core.role import Effect, Event, Heard, Persist, Publish, Record, Woken, Written
from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.election import LEASE_S
from protocol.election.membership import Presence
from protocol.election.promises import decode_promise, read_instructions
from protocol.election.roster import Roster
from protocol.keys import Address
from protocol.messages import (
    AnyBody,
    Authority,
    DeploymentOrder,
    Envelope,
    Heartbeat,
    Instruction,
    LastHeard,
    Term,
    Vote,
    VoteRequest,
    Warrant,
    kind_of,
)

ROSTER = Roster(("base", "robot1", "robot2"), ("agent",))
BASE = Term(epoch=1, leader="base", incarnation=0)


class World:
    """One allegiance, and what it has done."""

    def __init__(self, name: str = "robot1", incarnation: int = 0, promise: Term | None = None) -> None:
        self.part = Allegiance(
            ROSTER, team="team", name=name, incarnation=incarnation, promise=promise, seed=1, heartbeat_s=0.5, now_s=0.0
        )
        self.orders = StandingOrders(self.part)
        self.now_s = 0.0
        self.effects: list[Effect] = []
        self.kept: list[Persist] = []
        """What it has written."""
        self.disk_fault = ""
        self.give(Woken((0.0, 0.0)))

    def give(self, event: Event) -> None:
        kind = event.envelope.kind if isinstance(event, Heard) else ""
        effects: list[Effect] = []
        for part in (self.part, self.orders):
            if not kind or kind in part.hears:
                effects += part.handle(event, self.now_s)
        self.effects += effects
        for effect in effects:
            if isinstance(effect, Persist):
                self.kept.append(effect)
                self.give(Written(effect.token, self.disk_fault))

    def hear(self, sender: str, body: AnyBody, incarnation: int = 0) -> None:
        envelope = Envelope(sender=sender, incarnation=incarnation, sequence=0, sent_at_s=0.0, body=body)
        self.give(Heard(Address("team", sender, kind_of(body)), envelope))

    def live_until(self, time_s: float) -> None:
        while self.part.next_s <= time_s:
            self.now_s = max(self.now_s, self.part.next_s)
            self.give(Woken((0.0, 0.0)))
        self.now_s = time_s

    def said(self, kind: type) -> list[AnyBody]:
        return [effect.body for effect in self.effects if isinstance(effect, Publish) and isinstance(effect.body, kind)]

    @property
    def logs(self) -> list[tuple[str, str]]:
        records = [effect.record for effect in self.effects if isinstance(effect, Record)]
        return [(record.level, record.text) for record in records if isinstance(record, LogLine)]

    @property
    def changes(self) -> list[TermChange]:
        records = [effect.record for effect in self.effects if isinstance(effect, Record)]
        return [record for record in records if isinstance(record, TermChange)]

    def mark(self) -> str:
        vote = self.said(Vote)[-1]
        assert isinstance(vote, Vote)
        return vote.mark

    def follow(self, term: Term = BASE) -> None:
        """Promise this leader its vote, and obey it."""
        leader = term.leader
        self.hear(leader, VoteRequest(epoch=term.epoch, correlation="0.1"), term.incarnation)
        self.hear(leader, VoteRequest(epoch=term.epoch, correlation="0.2", warrant=self.warrant()), term.incarnation)

    def warrant(self, lease_s: float = 0.8) -> Warrant:
        return Warrant(lease_s=lease_s, marks=(LastHeard(peer=self.part.name, mark=self.mark()),))

    def order(
        self,
        sequence: int,
        warrant: Warrant,
        leader: str = "base",
        epoch: int = 1,
        sender: str = "base",
    ) -> None:
        body = DeploymentOrder(
            authority=Authority(epoch=epoch, leader=leader, sequence=sequence),
            warrant=warrant,
            decision=1,
            placements=(),
            edges=(),
            cost=0.0,
            relays_needed=0,
            reason="test",
        )
        self.hear(sender, body)


def test_a_voter_obeys_whom_it_has_promised_and_says_so_once() -> None:
    world = World()
    world.follow()
    assert world.part.obeyed(world.now_s) == BASE
    assert [text for _, text in world.logs if "following" in text] == ["following leader base in epoch 1"]
    assert (world.changes[-1].obeys, world.changes[-1].leads, world.changes[-1].standing) == (BASE, None, "following")
    world.live_until(LEASE_S)
    assert world.part.obeyed(world.now_s) is None
    assert ("info", "leader lease expired (last leader: base)") in world.logs
    assert world.changes[-1].obeys is None
    assert [text for _, text in world.logs if "leader lease expired" in text] == [
        "leader lease expired (last leader: base)"
    ]


@pytest.mark.parametrize(
    ("lapses_s", "warnings"),
    [
        ([0.4], []),
        ([0.6], ["no leader lease for more than 0.5 s"]),
        ([0.1, 0.1], ["leader lease expired (last leader: base)"]),
    ],
)
def test_an_expired_lease_is_a_warning_if_that_lasts_or_recurs(lapses_s, warnings):
    world = World()
    world.follow()
    for lapse_s in lapses_s:
        world.live_until(world.part.obeyed_until_s + lapse_s)
        world.follow()
    world.live_until(world.now_s + 0.6)
    assert [text for level, text in world.logs if level == "warning" and "lease" in text] == warnings


def test_the_record_says_when_obedience_ended_however_late_this_peer_looks() -> None:
    world = World()
    world.follow()
    until_s = world.part.obeyed_until_s
    assert until_s == pytest.approx(0.72)
    world.now_s = 5.0  # it hung
    world.give(Woken((0.0, 0.0)))
    (ended,) = [office.obeyed_until_s for office in world.changes if office.obeyed_until_s is not None]
    assert ended == pytest.approx(until_s)


def test_who_obeys_by_an_order_records_it_before_it_is_woken_again() -> None:
    world = World()
    world.hear("base", VoteRequest(epoch=1, correlation="0.1"))
    assert world.changes[-1].obeys is None
    world.order(1, world.warrant())
    assert world.changes[-1].obeys == BASE


def test_orders_are_in_force_as_long_as_their_leader_is_obeyed() -> None:
    world = World()
    world.follow()
    assert world.orders.in_force(world.now_s) is None
    world.order(1, world.warrant())
    order = world.orders.in_force(world.now_s)
    assert order is not None
    assert order.authority.sequence == 1
    world.live_until(0.9)
    assert world.orders.in_force(world.now_s) is None
    assert world.orders.latest is order


@pytest.mark.parametrize(
    ("sender", "leader", "epoch", "why"),
    [
        ("robot2", "robot2", 1, "this peer has not voted for that leader"),
        ("robot2", "robot2", 9, "this peer has not voted for that leader"),
        ("robot2", "base", 1, "its sender is not the leader that it names"),
        ("base", "robot2", 1, "its sender is not the leader that it names"),
    ],
)
def test_orders_of_others_are_refused_and_the_log_says_why_once(sender: str, leader: str, epoch: int, why: str) -> None:
    world = World()
    world.follow()
    for sequence in range(3):
        world.order(sequence, world.warrant(), leader, epoch, sender)
    assert world.orders.latest is None
    lines = [text for _, text in world.logs if "refused an order" in text]
    assert lines == [f"refused an order of {sender} in epoch {epoch}: {why}"]


def test_a_delayed_order_of_the_leader_before_is_refused() -> None:
    world = World()
    world.follow()
    late = world.warrant()
    world.live_until(2.5)
    world.follow(Term(epoch=2, leader="robot2", incarnation=0))
    assert world.part.obeyed(world.now_s) == Term(epoch=2, leader="robot2", incarnation=0)
    world.order(99, late)
    assert world.orders.latest is None


def test_an_order_whose_warrant_has_run_out_on_the_way_is_refused() -> None:
    world = World()
    world.follow()
    late = world.warrant()
    world.live_until(0.85)
    world.order(1, late)
    assert world.orders.latest is None


def test_a_leader_has_warrants_and_one_that_is_not_has_none() -> None:
    world = World("base")
    assert world.part.warrant(world.now_s) is None
    world.live_until(0.1)
    for voter in ("robot1", "robot2"):
        request = world.said(VoteRequest)[-1]
        assert isinstance(request, VoteRequest)
        world.hear(voter, Vote(candidate="base", correlation=request.correlation, granted=True, mark="0.1"))
        world.live_until(world.now_s + 0.01)
    request = world.said(VoteRequest)[-1]
    assert isinstance(request, VoteRequest)
    term = Term(epoch=request.epoch, leader="base", incarnation=0)
    world.hear(
        "robot1", Vote(candidate="base", correlation=request.correlation, granted=True, promise=term, mark="0.2")
    )
    assert world.part.term == term
    assert world.part.warrant(world.now_s) is not None
    assert world.part.obeyed(world.now_s) == term
    assert world.changes[-1].leads == term
    world.live_until(world.now_s + LEASE_S)
    assert world.part.warrant(world.now_s) is None
    assert [office.leads for office in world.changes][-1:] == [None]
    ended = [office.led_until_s for office in world.changes if office.led_until_s is not None]
    assert len(ended) == 1
    assert ("warning", "stepped down as leader: no majority renewed the leader lease") in world.logs


def test_who_comes_goes_and_is_started_again_is_logged() -> None:
    world = World()
    beat = Heartbeat(role="robot", mode="moving")
    world.give(PeerAppeared("robot2"))
    world.hear("robot2", beat)
    assert world.part.presence("robot2") is Presence.PRESENT
    world.now_s = 0.1
    world.hear("robot2", beat, incarnation=1)
    assert world.part.is_there("robot2", 1)
    assert not world.part.is_there("robot2", 0)
    world.live_until(3.0)
    assert world.part.presence("robot2") is Presence.SILENT
    world.give(PeerVanished("robot2"))
    assert world.part.presence("robot2") is Presence.GONE
    assert [(level, text.split(":")[0]) for level, text in world.logs if "robot2" in text] == [
        ("debug", "robot2 is silent"),
        ("info", "robot2 is present"),
        ("info", "robot2 restarted as incarnation 1"),
        ("warning", "robot2 is silent"),
        ("debug", "lost contact with robot2"),
    ]


def test_a_process_that_is_started_again_rests_and_the_first_one_does_not() -> None:
    first = World()
    again = World(incarnation=1, promise=BASE)
    for world in (first, again):
        world.hear("base", VoteRequest(epoch=2, correlation="0.1"))
    assert [len(world.kept) for world in (first, again)] == [1, 0]


def test_what_operators_have_ordered_is_written_once_beside_the_promise_and_again_if_the_disk_was_full() -> None:
    world = World()
    world.follow()
    hold = Instruction(what="hold")
    before = len(world.kept)
    world.disk_fault = "no space left on device"
    world.orders.book.give(hold, 0.0)
    for _ in range(2):
        world.give(Woken((0.0, 0.0)))
        world.live_until(world.now_s + 0.1)
    assert len(world.kept) == before + 1, "it does not try all the time"
    world.disk_fault = ""
    world.now_s += 1.0
    world.give(Woken((0.0, 0.0)))
    world.give(Woken((0.0, 0.0)))
    assert len(world.kept) == before + 2
    content = world.kept[-1].content
    assert decode_promise(content, file="", team="team", voter="robot1", incarnation=1) == BASE
    instructed = read_instructions(content)
    assert instructed is not None
    assert instructed.instructions == (hold,)
