"""Peers in a row, each linked to the next only, talk as if all were linked; so do programs that join anywhere."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from functools import partial
from itertools import permutations

from protocol.buses.bus import BusEvent, PeerAppeared, Received
from protocol.buses.simulated_bus import SimulatedNetwork, VirtualTime
from protocol.buses.simulated_links import LinkFaults
from protocol.keys import HOP, Address
from protocol.relaying.frames import Checksums
from protocol.relaying.members import Members
from protocol.relaying.relay import Relay
from protocol.relaying.relaying_bus import HEARD_KINDS, RelayingBus

NAMES = ("base", "robot1", "robot2", "agent")
STEP_S = 0.001
PAYLOAD = b'{"incarnation": 0, "sequence": 0}'


class Row:
    """The agent is at the end, where it has nothing to pass on."""

    def __init__(self, kinds: Collection[str]) -> None:
        self.time = VirtualTime()
        self.network = SimulatedNetwork(self.time, seed=1)
        self.heard: dict[str, list[BusEvent]] = defaultdict(list)
        self.buses: dict[str, RelayingBus] = {}
        for one, other in permutations(NAMES, 2):
            if abs(NAMES.index(one) - NAMES.index(other)) > 1:
                self.network.set_faults(one, other, LinkFaults(cut=True))
        for name in NAMES:
            below = self.network.attach(name, partial(self.take, name), kinds=HEARD_KINDS)
            relay = Relay(Members("team", NAMES, name, "base", ["agent"]), 0, Checksums("team", name, 0), 0.0)
            self.buses[name] = RelayingBus(
                below, relay, kinds=kinds, deliver=self.heard[name].append, now=lambda: self.time.now_s
            )

    def take(self, name: str, event: BusEvent) -> None:
        self.buses[name].take(event)

    def run(self, for_s: float) -> None:
        for _ in range(round(for_s / STEP_S)):
            self.time.run_until(self.time.now_s + STEP_S)
            for bus in self.buses.values():
                if bus.next_s <= self.time.now_s:
                    bus.wake()

    def messages(self, name: str) -> list[Received]:
        return [event for event in self.heard[name] if isinstance(event, Received)]


def test_what_one_end_says_reaches_the_other_as_it_was_said() -> None:
    row = Row({"state", "vote"})
    row.run(0.1)
    for name in NAMES:
        assert {event.peer for event in row.heard[name] if isinstance(event, PeerAppeared)} == set(NAMES) - {name}
    state = Address("team", "base", "state").key
    vote = Address("team", "base", "vote", to="robot2").key
    for number, key in enumerate((state, vote, Address("team", "base", "ranges").key)):
        row.buses["base"].publish(key, PAYLOAD.replace(b'sequence": 0', b'sequence": %d' % number))
    row.run(0.2)
    assert row.messages("robot1") == row.messages("agent") == [Received(state, PAYLOAD)]
    assert sorted(event.key for event in row.messages("robot2")) == sorted([state, vote])
    assert not row.messages("base")


def test_neighbours_are_those_that_are_heard_straight() -> None:
    row = Row(())
    row.run(0.5)
    heard = {name: set(bus.neighbours) for name, bus in row.buses.items()}
    assert heard == {
        "base": {"robot1"},
        "robot1": {"base", "robot2"},
        "robot2": {"robot1", "agent"},
        "agent": {"robot2"},
    }
    row.network.set_faults("base", "robot1", LinkFaults(cut=True))
    row.run(1.2)
    assert (set(row.buses["robot1"].neighbours), set(row.buses["base"].neighbours)) == ({"robot2"}, {"robot1"})


def test_a_program_that_joins_at_one_end_hears_all_and_is_heard_by_all_once() -> None:
    row = Row({"state", "goal"})
    heard = list[Received]()
    visitor = row.network.attach(
        "visitor", lambda event: heard.append(event) if isinstance(event, Received) else None, operator=True
    )
    for name in NAMES[1:]:
        row.network.set_faults("operator/visitor", name, LinkFaults(cut=True))
        row.network.set_faults(name, "operator/visitor", LinkFaults(cut=True))
    goal = Address("team", "visitor", "goal", operator=True).key
    row.run(0.1)
    for _ in range(2):  # operators repeat what is not answered, as it was
        visitor.publish(goal, PAYLOAD)
    row.buses["agent"].publish(Address("team", "agent", "state").key, PAYLOAD)
    row.run(0.1)
    assert [event.key for event in heard] == [Address("team", "agent", "state").key]
    assert [[event.key for event in row.messages(name)].count(goal) for name in NAMES] == [1, 1, 1, 1]


def test_what_cannot_be_read_is_left_to_who_reads_it() -> None:
    row = Row({"order"})
    order = Address("team", "visitor", "order", operator=True).key
    row.buses["base"].take(Received(order, b"hold!"))
    row.buses["base"].take(Received(Address("team", "robot1", HOP, to="base").key, b"hold!"))
    row.buses["base"].take(Received("no key of ours", b""))
    row.run(0.1)
    assert row.messages("base") == [Received(order, b"hold!")]
    assert not row.messages("robot1")
    assert row.buses["base"].relay.neighbourhood.damaged == 1
