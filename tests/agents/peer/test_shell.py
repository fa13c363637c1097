"""The shell against hostile publications and failing roles."""

from __future__ import annotations

from collections.abc import Sequence

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec import structs

from agents.core.records import AnyRecord, JobFailure, LogLine, Mishap, Track
from agents.core.role import (
    RETRY_S,
    Compute,
    Drive,
    Effect,
    Event,
    Heard,
    JobDone,
    Persist,
    Publish,
    Record,
    WakeAt,
    Woken,
    Written,
)
from agents.peer.shell import MAXIMUM_OPERATORS, PeerShell, read
from agents.simulated.bodies.disc import DiscDriver
from protocol.buses.bus import PeerAppeared, PeerVanished, Received
from protocol.keys import Address
from protocol.messages import AnyBody, Envelope, Goal, Heartbeat, Point, RangeRequest, State, Vote, decode, encode

HEARTBEAT = Heartbeat(role="base_station", mode="waiting")


class Wire:
    """Keeps what is published."""

    def __init__(self) -> None:
        self.sent: list[tuple[str, bytes]] = []

    def publish(self, key: str, payload: bytes) -> None:
        self.sent.append((key, payload))

    def close(self) -> None:
        pass


class Puppet:
    """Does what it is told, remembers what it was told."""

    hears = frozenset({"heartbeat", "goal", "state", "vote"})

    def __init__(self) -> None:
        self.events: list[Event] = []
        self.effects: Sequence[Effect] = ()
        self.fails = False

    def start(self, now_s: float, _: Point) -> Sequence[Effect]:
        return (WakeAt(now_s + 0.1),)

    def handle(self, event: Event, _: float) -> Sequence[Effect]:
        self.events.append(event)
        if self.fails:
            raise ZeroDivisionError("planned")
        return self.effects


class Stage:
    hears: tuple[str, ...] | None = None

    def __init__(self, truth: Point | None = None, driver: DiscDriver | None = None) -> None:
        self.role = Puppet()
        self.wire = Wire()
        self.now_s = 0.0
        self.records: list[AnyRecord] = []
        self.jobs: list[Compute] = []
        self.promises: list[Persist] = []
        self.driver = driver or DiscDriver((0.0, 0.0), 1.0)
        self.shell = PeerShell(
            self.role,
            self.driver,
            self.wire,
            name="robot1",
            team="team",
            incarnation=3,
            peers=["base", "agent", "robot1"],
            now=lambda: self.now_s,
            wall_clock=lambda: 1000.0 + self.now_s,
            record=lambda _, record: self.records.append(record),
            execute=self.jobs.append,
            persist=self.promises.append,
            truth=None if truth is None else lambda: truth,
            hears=lambda: self.hears,
        )

    @property
    def heard(self) -> list[Envelope]:
        return [event.envelope for event in self.role.events if isinstance(event, Heard)]

    def take(
        self,
        sequence: int,
        key: str = "team/v1/base/heartbeat",
        sender: str = "base",
        incarnation: int = 0,
        body: AnyBody = HEARTBEAT,
    ) -> None:
        envelope = Envelope(sender=sender, incarnation=incarnation, sequence=sequence, sent_at_s=0.0, body=body)
        self.shell.take(Received(key, encode(envelope)))


GOAL = Goal(goal=(1.0, 1.0), correlation="one")
VOTE_FOR_AGENT = Vote(candidate="agent", correlation="0.1", granted=True, mark="0.1")


@pytest.fixture
def stage() -> Stage:
    return Stage()


def test_hears_each_kind_of_each_sender_in_rising_order(stage: Stage) -> None:
    for sequence in (5, 5, 4, 6):
        stage.take(sequence)
    stage.take(1, incarnation=1)
    stage.take(7)
    assert [(envelope.incarnation, envelope.sequence) for envelope in stage.heard] == [(0, 5), (0, 6), (1, 1)]
    assert stage.shell.refused == {"stale": 3}


@pytest.mark.parametrize(
    ("key", "sender", "body", "reason"),
    [
        ("other/v1/base/heartbeat", "base", None, "foreign"),
        ("team/v2/base/heartbeat", "base", None, "foreign"),
        ("team/v1/base/more/and/heartbeat", "base", None, "foreign"),
        ("team/v1/agent/heartbeat", "base", None, "impersonated"),
        ("team/v1/intruder/heartbeat", "intruder", None, "stranger"),
        ("team/v1/base/state", "base", None, "misplaced"),
        ("team/v1/base/goal", "base", GOAL, "misplaced"),
        ("team/v1/operator/anna/heartbeat", "anna", None, "misplaced"),
        ("team/v1/operator/anna/goal", "base", GOAL, "impersonated"),
        ("team/v1/base/heartbeat/robot1", "base", None, ""),
        ("team/v1/base/vote/robot1", "base", None, "misplaced"),
        ("team/v1/base/vote/robot1", "base", VOTE_FOR_AGENT, "misplaced"),
        ("team/v1/base/vote", "base", VOTE_FOR_AGENT, "misplaced"),
        ("team/v1/base/vote/agent", "base", VOTE_FOR_AGENT, ""),
        ("team/v1/robot1/heartbeat", "robot1", None, ""),
        ("team/v1/base/deployment", "agent", None, ""),
    ],
)
def test_refuses_what_does_not_fit_its_key(
    stage: Stage, key: str, sender: str, body: AnyBody | None, reason: str
) -> None:
    stage.take(1, key, sender, body=body or HEARTBEAT)
    assert not stage.heard
    assert dict(stage.shell.refused) == ({reason: 1} if reason else {})


def test_votes_are_said_to_their_candidate_and_heard_by_it_only(stage: Stage) -> None:
    vote = Vote(candidate="robot1", correlation="0.1", granted=True, mark="0.1")
    stage.take(1, "team/v1/base/vote/robot1", body=vote)
    assert [envelope.body for envelope in stage.heard] == [vote]
    stage.role.effects = (Publish(VOTE_FOR_AGENT),)
    stage.shell.wake()
    assert [key for key, _ in stage.wire.sent] == ["team/v1/robot1/vote/agent"]


def test_operators_speak_without_being_on_the_roster(stage: Stage) -> None:
    stage.take(1, "team/v1/operator/anna/goal", "anna", body=GOAL)
    assert stage.heard[0].body == GOAL


def test_memory_of_operators_is_bounded(stage: Stage) -> None:
    for number in range(3 * MAXIMUM_OPERATORS):
        stage.take(1, f"team/v1/operator/o{number}/goal", f"o{number}", body=GOAL)
    assert len(stage.heard) == 3 * MAXIMUM_OPERATORS
    assert len(stage.shell._operators) <= MAXIMUM_OPERATORS


def test_an_operator_cannot_shadow_a_peer_of_the_same_name(stage: Stage) -> None:
    stage.take(2**40, "team/v1/operator/base/goal", "base", incarnation=2**40, body=GOAL)
    stage.take(1)
    assert [envelope.kind for envelope in stage.heard] == ["goal", "heartbeat"]


@pytest.mark.long
@settings(deadline=None)
@given(st.text(max_size=60), st.binary(max_size=200))
def test_any_bytes_under_any_key_are_survived(key: str, payload: bytes) -> None:
    stage = Stage()
    for place in (key, "team/v1/base/heartbeat"):
        stage.shell.take(Received(place, payload))
    assert not stage.heard
    assert stage.shell.refused.total() >= 1


def test_a_flood_of_nonsense_is_logged_once(stage: Stage) -> None:
    for _ in range(50):
        stage.shell.take(Received("team/v1/base/heartbeat", b'{"sender": 1}'))
    assert stage.shell.refused == {"malformed": 50}
    (line,) = stage.records
    assert "malformed (Expected `str`, got `int` - at `$.sender`)" in line.text


def test_a_role_that_fails_loses_an_event_and_not_its_life(stage: Stage) -> None:
    stage.shell.start()
    stage.role.fails = True
    stage.take(1)
    stage.now_s = 0.1
    stage.shell.wake()
    assert stage.shell.faults == 2
    assert stage.shell.wake_at_s == pytest.approx(0.1 + RETRY_S)
    assert [record.level for record in stage.records if isinstance(record, LogLine)] == ["error", "error"]
    stage.role.fails, stage.role.effects = False, (WakeAt(5.0),)
    stage.now_s = stage.shell.wake_at_s
    stage.shell.wake()
    assert stage.shell.wake_at_s == 5.0


def test_carries_out_every_effect(stage: Stage) -> None:
    stage.shell.start()
    assert stage.shell.wake_at_s == pytest.approx(0.1)
    job = Compute("planning", max, (1, 2))
    note = LogLine(level="info", text="hello")
    body = Heartbeat(role="robot", mode="moving")
    stage.role.effects = (Publish(body), Publish(body), Drive((1.0, 0.0), 2.0), Record(note), WakeAt(1.5), job)
    stage.now_s = 0.5
    stage.shell.wake()
    stage.role.effects = (WakeAt(9.0),)
    assert [key for key, _ in stage.wire.sent] == ["team/v1/robot1/heartbeat"] * 2
    envelopes = [decode(payload) for _, payload in stage.wire.sent]
    assert [(e.sender, e.incarnation, e.sequence, e.sent_at_s) for e in envelopes] == [
        ("robot1", 3, 0, 1000.5),
        ("robot1", 3, 1, 1000.5),
    ]
    assert stage.records == [note]
    assert stage.jobs == [job]
    assert stage.shell.wake_at_s == 1.5
    stage.now_s = 1.5
    stage.shell.wake()
    assert stage.role.events[-1] == Woken((1.0, 0.0))


def test_a_simulated_body_is_recorded_and_ranged_where_it_truly_is() -> None:
    """Its mind only knows its pose."""
    stage = Stage(truth=(3.0, 4.0))
    stage.shell.start()
    track = Track(role="robot", position=(3.1, 4.0), velocity=(0.0, 0.0), radius_m=0.2, mode="moving")
    said = State(position=(3.1, 4.0), velocity=(0.0, 0.0), mode="moving")
    question = RangeRequest(position=(3.1, 4.0), correlation="1")
    stage.role.effects = (Record(track), Publish(said), Publish(question))
    stage.shell.wake()
    assert stage.records == [structs.replace(track, position=(3.0, 4.0))]
    bodies = [decode(payload).body for _, payload in stage.wire.sent]
    assert bodies == [said, structs.replace(question, position=(3.0, 4.0))]


class Faulty(DiscDriver):
    """A body that does not know where it is."""

    lost = True
    heading_rad = 1.5

    def follow(self, way: Sequence[Point], speed_m_s: float, for_s: float) -> None: ...

    def mishaps(self) -> Sequence[Mishap]:
        return (Mishap(kind="driver", who=("robot1",), text="no pose"),)


def test_what_goes_wrong_with_a_driver_is_recorded_and_told_to_the_role() -> None:
    stage = Stage(driver=Faulty((1.0, 2.0), 1.0))
    track = Track(role="robot", position=(0.0, 0.0), velocity=(0.0, 0.0), radius_m=0.2, mode="holding")
    stage.role.effects = (Record(track), WakeAt(1.0))
    stage.shell.start()
    stage.shell.wake()
    assert stage.role.events == [Woken((1.0, 2.0), lost=True, heading_rad=1.5)] * 2
    assert [record.text for record in stage.records if isinstance(record, Mishap)] == ["no pose"] * 2
    assert structs.replace(track, heading_rad=1.5) in stage.records


def test_passes_on_jobs_and_the_coming_and_going_of_others(stage: Stage) -> None:
    done = JobDone("planning", 2, 0.01)
    stage.shell.finish(done)
    for event in (PeerAppeared("base"), PeerVanished("base"), PeerAppeared("robot1"), PeerAppeared("stranger")):
        stage.shell.take(event)
    assert stage.role.events == [done, PeerAppeared("base"), PeerVanished("base")]
    assert stage.records == []


def test_records_a_failed_job_whatever_the_role_makes_of_it(stage: Stage) -> None:
    stage.role.fails = True
    stage.shell.finish(JobDone("planning", None, 0.01, "ValueError: no"))
    assert stage.records[0] == JobFailure(job="planning", why="ValueError: no")


def test_of_a_peer_started_again_nothing_said_before_counts_of_any_kind(stage: Stage) -> None:
    stage.take(1, incarnation=1)
    stage.take(9, "team/v1/base/state", body=State(position=(0.0, 0.0), velocity=(0.0, 0.0), mode="moving"))
    assert [envelope.kind for envelope in stage.heard] == ["heartbeat"]
    assert stage.shell.refused == {"stale": 1}


def test_each_state_says_whom_the_radio_hears_if_that_is_not_everybody(stage: Stage) -> None:
    stage.role.effects = (Publish(State(position=(0.0, 0.0), velocity=(0.0, 0.0), mode="moving")),)

    def say(times: int) -> list[object]:
        for _ in range(times):
            stage.now_s += 0.25
            stage.shell.wake()
        return [getattr(decode(payload).body, "hears", None) for _, payload in stage.wire.sent[-times:]]

    assert say(5) == [None] * 5
    stage.hears = ("base",)
    assert say(8) == [("base",)] * 8, "far peers get only some of the states"
    assert stage.role.events[-1] == Woken((0.0, 0.0), hears=("base",))


def test_promises_go_to_the_disk_and_what_becomes_of_them_to_the_role(stage: Stage) -> None:
    stage.role.effects = (Persist(b"promise", 4),)
    stage.take(1)
    assert stage.promises == [Persist(b"promise", 4)]
    stage.shell.written(Written(4, "no space left"))
    assert stage.role.events[-1] == Written(4, "no space left")


@pytest.mark.parametrize(
    ("layers", "place", "outcome"),
    [
        (("ground", "first"), '[13, 5.5, "first"]', (1022.0, 5.5)),
        (("ground", "first"), "[13, 5.5, 1]", (1022.0, 5.5)),
        (("ground", "first"), "[13, 5.5, 7]", "is 7, which this building lacks: give one of 'ground', 'first'"),
        (
            ("ground", "first"),
            '[13, 5.5, "roof"]',
            "is 'roof', which this building lacks: give one of 'ground', 'first'",
        ),
        (("ground", "first"), "[13, 5.5, [1]]", "is [1], which this building lacks: give one of 'ground', 'first'"),
        ((), "[13, 5.5, 7]", "is 7, but this map has no storeys: give x and y alone"),
        ((), "[13, 5.5, 0]", (13.0, 5.5)),
    ],
)
def test_an_order_names_its_storey_or_is_told_which_there_are(layers, place, outcome) -> None:
    body = f'{{"kind": "order", "what": "meet", "correlation": "a", "place": {place}}}'
    payload = f'{{"sender": "ada", "incarnation": 0, "sequence": 0, "sent_at_s": 0, "body": {body}}}'
    order = read(Received(Address("team", "ada", "order", operator=True).key, payload.encode()), layers).envelope.body
    assert order.place == outcome if isinstance(outcome, tuple) else order.fault.endswith(outcome)
