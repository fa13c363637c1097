"""Whoever a message can reach hears it, once, whatever the links do; and nobody remembers or sends more than agreed."""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from itertools import combinations, permutations
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from protocol.buses.bus import PeerAppeared, PeerVanished
from protocol.keys import ALIVE, Address
from protocol.relaying.flood import BEAT_S, Flood
from protocol.relaying.last_hops import CALM_S
from protocol.relaying.memory import CUT_SILENT_S, MOST_ORIGINS, SILENT_S, WINDOW, SeenParcels
from protocol.relaying.neighbour_table import FRESH_S, NeighbourTable
from protocol.relaying.outbox import BURST_S, FRAME_BYTES, LIFE_S, PER_KEY, Outbox
from protocol.relaying.parcels import DamagedFrame, HopFrame, Parcel, decode_frame, encode_frame, handling_of

ROUND_S = 0.005
"""Time between two looks at the links; whatever is heard in one round is passed on in the next."""

Links = set[frozenset[int]]


def text(number: int, what: str = "") -> bytes:
    """The payload of a message."""
    return json.dumps({"incarnation": 0, "sequence": number, "what": what}).encode()


def key(peer: int, kind: str = "ranges", to: str = "") -> str:
    return Address("team", f"robot{peer}", kind, to=to).key


class Team:
    """Peers that hear each other's frames as far as links hold when they are sent."""

    def __init__(self, size: int, silent: Iterable[int] = (), *, tell: bool = True) -> None:
        self.now_s, self.frames = 0.0, 0
        self.tell = tell
        """Whether they tell each other whom they hear."""
        self.passed_on = 0
        """Parcels that somebody else than their origin has sent."""
        self.floods = [
            Flood("team", f"robot{peer}", 0, 0.0, passes_on=peer not in silent, is_pair=size == 2)
            for peer in range(size)
        ]
        self.heard: list[list[Parcel]] = [[] for _ in range(size)]
        self.seen: list[list[PeerAppeared | PeerVanished]] = [[] for _ in range(size)]

    def step(self, links: Links) -> None:
        self.now_s += ROUND_S
        frames: list[tuple[int, HopFrame]] = []
        for peer, flood in enumerate(self.floods):
            self.take(peer, flood.beat(self.now_s))
            while (frame := flood.send(self.now_s)) is not None:
                frames.append((peer, decode_frame(encode_frame(frame if self.tell else replace(frame, hears=())))))
        self.frames += len(frames)
        for sender, frame in frames:
            self.passed_on += sum(handling_of(parcel.key).origin != f"robot{sender}" for parcel in frame.parcels)
            for hearer, flood in enumerate(self.floods):
                if frozenset((sender, hearer)) in links and hearer != sender:
                    self.take(hearer, flood.hear(f"robot{sender}", frame, self.now_s))

    def take(self, peer: int, news: list) -> None:
        for item in news:
            if not isinstance(item, Parcel):
                self.seen[peer].append(item)
            elif not item.key.endswith(ALIVE):
                self.heard[peer].append(item)


def chain(size: int) -> Links:
    return {frozenset((peer, peer + 1)) for peer in range(size - 1)}


@st.composite
def changing_links(draw: Callable) -> tuple[int, list[Links]]:
    size = draw(st.integers(2, 7))
    pairs = [frozenset((a, b)) for a in range(size) for b in range(a)]
    return size, draw(st.lists(st.sets(st.sampled_from(pairs)), min_size=1, max_size=12))


@settings(deadline=None, max_examples=40)
@given(changing_links(), st.sets(st.integers(0, 6)), st.integers(0, 2**32))
def test_a_message_takes_every_way_that_there_is_and_arrives_once(
    graphs: tuple[int, list[Links]], silent: set[int], seed: int
) -> None:
    """Against a search through the changing links, one for each message."""
    size, rounds = graphs
    team, chance = Team(size, silent, tell=False), Random(seed)
    reached: dict[bytes, set[int]] = {}
    fronts: dict[bytes, set[int]] = {}
    speakers: dict[bytes, int] = {}
    for number, links in enumerate(rounds):
        speaker, word = chance.randrange(size), text(number)
        team.floods[speaker].say(key(speaker), word, team.now_s)
        speakers[word], reached[word], fronts[word] = speaker, {speaker}, {speaker}
        for said, front in fronts.items():
            hear = {peer for peer in range(size) if any(frozenset((peer, one)) in links for one in front)}
            fronts[said] = hear - reached[said] - silent
            reached[said] |= hear
        team.step(links)
    for peer in range(size):
        assert Counter(parcel.payload for parcel in team.heard[peer]) == {
            word: 1 for word, peers in reached.items() if peer in peers and peer != speakers[word]
        }


@settings(deadline=None, max_examples=10)
@given(changing_links(), st.sets(st.integers(0, 6)))
def test_who_knows_its_neighbours_leaves_out_nobody(graphs: tuple[int, list[Links]], silent: set[int]) -> None:
    """Links stay as they are for a while, as long as neighbours need to know each other."""
    size, kept = graphs
    team = Team(size, silent)
    links = kept[0]
    while team.now_s < 1.5:
        team.step(links)
    for speaker in range(size):
        team.floods[speaker].say(key(speaker), text(0), team.now_s)
    for _ in range(2 * size):
        team.step(links)
    for peer in range(size):
        reached = {peer}
        passing = {peer} | set(range(size)) - silent
        while more := {b for link in links for a, b in permutations(link) if a in reached & passing} - reached:
            reached |= more
        for other in reached - {peer}:
            assert [parcel.key for parcel in team.heard[other]].count(key(peer)) == 1


@pytest.mark.parametrize("size", [2, 3, 4, 12])
def test_in_a_hall_nobody_repeats_what_all_hear(size: int) -> None:
    """Peers speak at random, to all or to one, and so seldom that keep-alives are needed."""
    team, hall, chance = Team(size), {frozenset(pair) for pair in combinations(range(size), 2)}, Random(size)
    while team.now_s < 2.0:
        team.step(hall)
    before, said = team.passed_on, 0
    while team.now_s < 12.0:
        for peer, flood in enumerate(team.floods):
            if chance.random() < 2.0 * ROUND_S:
                said += 1
                to_one = key(peer, "vote", f"robot{(peer + 1) % size}")
                flood.say(chance.choice([key(peer), to_one]), text(said), team.now_s)
        team.step(hall)
    assert said > 10
    assert team.passed_on == before


def test_a_word_is_passed_on_to_who_misses_some() -> None:
    table = NeighbourTable()
    for number in range(100):
        now_s = 0.05 * number
        table.hear("robot1", 0, number, ("robot2",), now_s)
        if number % 5:
            table.hear("robot2", 0, number, ("robot1",), now_s)
    assert table.heard_well(now_s) == ("robot1",)
    assert table.all_hear("robot1", "robot1", "", now_s)
    assert not table.all_hear("robot1", "robot1", "", now_s + FRESH_S + 1e-9), "it may be out of reach by now"
    table.gain("robot3", now_s)
    assert not table.all_hear("robot1", "robot1", "", now_s)
    assert table.all_hear("robot1", "robot1", "robot2", now_s)
    table.lose("robot3")
    assert table.all_hear("robot1", "robot1", "", now_s)


def test_who_comes_late_or_back_hears_at_once_what_stands_however_far_away() -> None:
    size, parted = 6, frozenset((2, 3))
    team = Team(size)
    while team.now_s < 0.5:
        team.step(chain(size) - {parted})
        if round(team.now_s / ROUND_S) % 20 == 0:
            for peer, flood in enumerate(team.floods):
                flood.say(key(peer, "state"), text(round(1e3 * team.now_s)), team.now_s)
    assert {event.peer for event in team.seen[0]} == {"robot1", "robot2"}
    for _ in range(size):
        team.step(chain(size))
    for peer in range(size):
        assert {parcel.key for parcel in team.heard[peer]} == {key(other, "state") for other in range(size)} - {
            key(peer, "state")
        }
        assert {event.peer for event in team.seen[peer]} == {f"robot{other}" for other in range(size)} - {
            f"robot{peer}"
        }


def test_a_peer_is_there_as_long_as_it_is_heard_over_any_hops() -> None:
    team = Team(4)
    while team.now_s < 3.0:
        team.step(chain(4))
    assert all(isinstance(event, PeerAppeared) for seen in team.seen for event in seen)
    parts_s = team.now_s
    while team.now_s < parts_s + SILENT_S - BEAT_S - 0.1:
        team.step({frozenset((0, 1))})
    assert not [event for event in team.seen[0] if isinstance(event, PeerVanished)]
    while team.now_s < parts_s + SILENT_S + BEAT_S + 0.1:
        team.step({frozenset((0, 1))})
    gone = [event.peer for event in team.seen[0] if isinstance(event, PeerVanished)]
    assert sorted(gone) == ["robot2", "robot3"]


def test_a_broken_link_tells_sooner_who_has_ended_but_not_of_who_is_heard_over_others() -> None:
    ring, team = chain(4) | {frozenset((0, 3))}, Team(4)
    while team.now_s < 3.0:
        team.step(ring)
    for peer, neighbour in ((0, 3), (3, 0)):  # a wall has come between these two
        team.floods[peer].link(f"robot{neighbour}", team.now_s, is_up=False)
    while team.now_s < 6.0:
        team.step(chain(4))
    assert all(isinstance(event, PeerAppeared) for seen in team.seen for event in seen)
    team.floods[2].link("robot3", team.now_s, is_up=False)  # the process has ended
    while team.now_s < 6.0 + CUT_SILENT_S + 2 * BEAT_S:
        team.step(chain(3))
    assert [event.peer for event in team.seen[2] if isinstance(event, PeerVanished)] == ["robot3"]


def test_of_two_ways_equally_short_one_is_kept_until_it_breaks() -> None:
    ring, team = chain(4) | {frozenset((0, 3))}, Team(4)

    def last_hops(links: Links, seconds: float) -> list[str]:
        over, until_s = [], team.now_s + seconds
        while team.now_s < until_s:
            if round(team.now_s / ROUND_S) % 20 == 0:
                team.floods[2].say(key(2, "state"), text(round(1e3 * team.now_s)), team.now_s)
            team.step(links)
            over.append(team.floods[0].last_hops.get("robot2", ""))
        return over

    (kept,) = set(last_hops(ring, 2.0)[50:])
    assert kept in ("robot1", "robot3")
    other = ({"robot1", "robot3"} - {kept}).pop()
    broken = last_hops(ring - {frozenset((2, int(kept[-1])))}, 2.0)
    assert set(broken[round(2.0 * CALM_S / ROUND_S) :]) == {other}
    assert set(last_hops(ring | {frozenset((0, 2))}, 0.5)[25:]) == {"robot2"}, "who is heard straight is a neighbour"
    last_hops(set(), SILENT_S + 2.0 * BEAT_S)
    assert not team.floods[0].last_hops


def test_what_is_for_one_peer_ends_there() -> None:
    team = Team(4)
    team.floods[0].say(key(0, "vote", "robot2"), text(0), team.now_s)
    for _ in range(5):
        team.step(chain(4))
    assert [bool(heard) for heard in team.heard] == [False, True, True, False]


@given(st.lists(st.tuples(st.integers(0, 2), st.integers(0, 3 * WINDOW)), max_size=60))
def test_parcels_are_new_once_until_they_are_too_old(parcels: list[tuple[int, int]]) -> None:
    seen, known, latest = SeenParcels(), set(), (-1, -1)
    for incarnation, sequence in parcels:
        old = latest > (incarnation, sequence) and (incarnation < latest[0] or sequence <= latest[1] - WINDOW)
        assert seen.is_new("robot1", incarnation, sequence) == (not old and (incarnation, sequence) not in known)
        known.add((incarnation, sequence))
        latest = max(latest, (incarnation, sequence))


def test_memory_is_bounded_however_many_speak() -> None:
    flood = Flood("team", "robot1", 0, 0.0)
    for number in range(3 * MOST_ORIGINS):
        goal = Address("team", f"visitor{number}", "goal", operator=True).key
        flood.hear("robot2", HopFrame(0, (Parcel(goal, b"there", 0, 0),)), 0.0)
    for number in range(3 * PER_KEY):
        flood.hear(
            "robot2", HopFrame(0, (Parcel(key(2), b"range", 0, number), Parcel(key(2, "state"), b"", 0, -1))), 0.0
        )
    assert len(flood.outbox) <= 3 * MOST_ORIGINS + PER_KEY + 1
    assert len(flood._seen) == MOST_ORIGINS
    flood.beat(LIFE_S + 1.0)
    while flood.send(LIFE_S + 1.0) is not None:
        pass
    assert not flood.outbox


def test_a_budget_is_kept_and_votes_do_not_wait_for_others() -> None:
    budget = 20_000
    outbox, sent, waited = Outbox(budget), defaultdict(int), []
    for number in range(1000):
        now_s = 0.01 * number
        for kind, size in (("map", 5000), ("ranges", 900), ("state", 400)):
            parcel = Parcel(key(number % 5, kind), bytes(size), 0, number)
            outbox.put(parcel, handling_of(parcel.key), now_s)
        if number % 10 == 0:
            vote = Parcel(key(1, "vote_request"), bytes(200), 0, number)
            outbox.put(vote, handling_of(vote.key), now_s)
        for parcel in outbox.take(now_s):
            kind = handling_of(parcel.key).kind
            sent[kind] += len(parcel.payload)
            if kind == "vote_request":
                waited.append(parcel.age_s)
    assert sum(sent.values()) <= budget * (10.0 + BURST_S) + FRAME_BYTES
    assert sum(sent.values()) > 0.85 * budget * 10.0, "others get what votes leave; the rest are heads"
    assert len(waited) == 100
    assert max(waited) < 0.02
    assert sent["state"] > 10 * sent["ranges"], "states go first"


@pytest.mark.parametrize("robots", [15, 40])
def test_neither_votes_nor_deployments_are_late_when_a_large_team_spends_the_whole_budget(robots: int) -> None:
    """A lease lasts 1 s, and a vote may wait at each of several hops."""
    outbox, waited = Outbox(), defaultdict(list)
    for number in range(500):
        said = [key(robot, "state") for robot in range(robots)] if number % 3 == 0 else []
        said += [key(0, "deployment")] if number % 12 == 0 else []
        said += [key(robot, "vote", to="robot0") for robot in range(robots)] if number % 25 == 1 else []
        for name in said:
            handling = handling_of(name)
            size = {"state": 1500, "deployment": 1000 * robots, "vote": 260}[handling.kind]
            outbox.put(Parcel(name, bytes(size), 0, number), handling, 0.01 * number)
        while outbox.next_s <= 0.01 * number and (parcels := outbox.take(0.01 * number)):
            for parcel in parcels:
                waited[handling_of(parcel.key).kind].append(parcel.age_s)
    assert len(waited["state"]) < 167 * robots, "the budget is spent"
    assert (len(waited["vote"]), len(waited["deployment"])) == (20 * robots, 42)
    assert max(waited["vote"]) < 0.01
    assert max(waited["deployment"]) < 0.05


@pytest.mark.parametrize("kind", ["state", "deployment"])
def test_a_later_message_takes_the_place_of_one_that_waits(kind: str) -> None:
    outbox = Outbox()
    for number, text in ((3, b"third"), (1, b"first"), (4, b"fourth")):
        parcel = Parcel(key(1, kind), text, 0, number)
        outbox.put(parcel, handling_of(parcel.key), 0.0)
    assert [parcel.payload for parcel in outbox.take(0.01)] == [b"fourth"]


@given(st.binary(max_size=40), st.integers(0, 10**6), st.integers(1, 255))
def test_a_frame_arrives_as_it_was_or_not_at_all(payload: bytes, place: int, damage: int) -> None:
    frame = HopFrame(2, (Parcel(key(1), payload, 2, 7, 0.25), Parcel(key(2, "state"), b"{}", 0, 9)))
    sent = encode_frame(frame)
    assert decode_frame(sent) == frame
    damaged = bytearray(sent)
    damaged[place % len(sent)] ^= damage
    for wrong in (bytes(damaged), sent[: place % len(sent)]):
        with pytest.raises(DamagedFrame):
            decode_frame(wrong)


def test_a_vote_travels_towards_its_leader_and_not_away_from_it() -> None:
    team, row = Team(6), {frozenset((peer, peer + 1)) for peer in range(5)}
    for _ in range(300):
        team.step(row)
    team.floods[0].say(key(0, "vote_request"), text(1), team.now_s)
    for _ in range(10):
        team.step(row)
    vote = key(2, "vote", "robot0")
    team.floods[2].say(vote, text(1), team.now_s)
    for _ in range(20):
        team.step(row)
    assert [peer for peer in range(6) if any(parcel.key == vote for parcel in team.heard[peer])] == [0, 1, 3]
