"""Each message reaches those who need it, once, whatever the links do; and it takes little room on the way."""

from __future__ import annotations

import json
import math
from collections import Counter
from itertools import combinations, pairwise
from random import Random

import networkx as nx
import pytest

from protocol.buses.bus import PeerVanished, Received
from protocol.keys import Address
from protocol.messages import STANDING_KINDS, STANDS_FOR_S
from protocol.messages.envelope import TRAFFIC
from protocol.messages.traffic import Audience
from protocol.relaying import glossary
from protocol.relaying.members import Members, numbers_in
from protocol.relaying.routes import NeighbourReport, Routes
from tests.protocol.relaying.relay_team import TEAM, RelayTeam, chain, hall, names_of


def settled(*arguments, **options):
    team = RelayTeam(*arguments, **options)
    team.run(3.0)
    return team


def reachable(team, name):
    """By networkx. The person's peer passes nothing on."""
    graph = nx.DiGraph((one, other) for link in team.links for one in link for other in link - {one})
    graph.add_nodes_from(team.names)
    graph.remove_edges_from(list(graph.out_edges("agent")) if name != "agent" else [])
    return nx.descendants(graph, name)


@pytest.mark.parametrize("seed", range(12))
def test_after_any_changes_of_links_and_restarts_a_message_reaches_all_that_a_path_joins_once(seed):
    chance = Random(seed)
    team = RelayTeam(chance.randint(2, 8), seed=seed)
    for _ in range(3):
        for _ in range(chance.randint(1, 6)):
            team.links = {link for link in sorted(hall(team.names), key=sorted) if chance.random() < 0.35}
            if chance.random() < 0.4:
                team.restart(name := chance.choice(team.names))
                team.news[name].clear()
            team.run(chance.expovariate(2.0))
        team.run(1.6)
        said = {name: team.say(name, "order_reply") for name in team.names}
        team.run(0.2)
        for name in team.names:
            assert team.present(name) == reachable(team, name)
            hearers = Counter(
                other for other in team.names for _, one in team.messages(other) if one.payload == said[name][1]
            )
            assert hearers == dict.fromkeys(reachable(team, name), 1)


@pytest.mark.parametrize("seed", range(10))
def test_routes_are_the_cheapest_paths_of_networkx(seed):
    chance = Random(seed)
    names = names_of(9)
    costs = [[0] * 9 for _ in names]
    for one, other in combinations(range(9), 2):
        costs[one][other] = costs[other][one] = chance.choice([0, 0, 0, 10, 17, 35, 250])
    graph = nx.DiGraph()
    graph.add_weighted_edges_from(
        (one, other, cost) for one in range(8) for other, cost in enumerate(costs[one]) if cost
    )
    graph.add_nodes_from(range(9))
    routes = Routes(Members(TEAM, names, "base", "base", ["agent"]))
    for peer in range(1, 9):
        routes.take(peer, NeighbourReport(0, 1, tuple(costs[peer])))
    routes.find(costs[0])
    least = nx.single_source_dijkstra_path_length(graph, 0)
    assert set(numbers_in(routes.reached)) == least.keys() - {0}
    for first, peers in routes.shares.items():
        for peer in numbers_in(peers):
            assert costs[0][first] + nx.dijkstra_path_length(graph, first, peer) == least[peer]


def test_a_link_that_only_one_end_claims_draws_no_route():
    routes = Routes(Members(TEAM, names_of(4), "base", "base"))
    routes.take(1, NeighbourReport(0, 1, (10, 0, 10, 10)))
    routes.take(2, NeighbourReport(0, 1, (0, 10, 0, 0)))
    routes.take(3, NeighbourReport(0, 1, (0, 0, 0, 0)))
    routes.find((0, 10, 0, 0))
    assert numbers_in(routes.reached) == (1, 2)


def test_any_peer_can_answer_for_the_kinds_that_stand():
    for kind in STANDING_KINDS:
        assert TRAFFIC[kind].audience is Audience.EVERYBODY or TRAFFIC[kind].others_s <= 0.5 * STANDS_FOR_S


@pytest.mark.parametrize(
    ("kind", "to", "hearers"),
    [("vote", "robot1", {"robot1"}), ("ranges", "", {"base", "robot1", "robot2"}), ("advice", "", {"agent"})],
)
def test_a_message_goes_only_to_its_audience(kind, to, hearers):
    team = settled(5)
    team.say("robot3", kind, to)
    team.run(1.0)
    assert {name for name in team.names if team.messages(name, kind)} == hearers


def test_close_peers_get_every_state_and_the_others_some_and_the_last():
    team = settled(6, close=lambda: ["base"])
    for _ in range(52):
        _, last = team.say("robot3", "state")
        team.run(0.1)
    team.run(0.5)
    assert len(team.messages("base", "state")) == 52
    for name in ("robot1", "agent"):
        times_s, messages = zip(*team.messages(name, "state"), strict=True)
        assert len(times_s) <= 15
        assert max(later - earlier for earlier, later in pairwise(times_s)) < 0.55
        assert messages[-1].payload == last


def test_a_peer_with_a_program_gets_the_kinds_that_it_wants():
    team = settled(5)
    team.say("base", "map_corrections", repeats=True)
    team.relays["agent"].want({"vote", "grants", "map_corrections"}, team.time.now_s)
    team.settle("agent")
    team.run(0.2)
    for _ in range(50):
        for kind, to in (("vote", "robot1"), ("grants", ""), ("ranges", "")):
            team.say("base", kind, to)
        team.run(0.1)
    got = {kind: len(team.messages("agent", kind)) for kind in ("vote", "grants", "ranges", "map_corrections")}
    assert (got["vote"], got["ranges"], got["map_corrections"]) == (50, 0, 1)
    assert 10 <= got["grants"] <= 15


def test_no_link_carries_a_message_twice_and_in_a_hall_nobody_passes_it_on():
    team = settled(8, hall)
    before = len(team.sent)
    team.say("robot1", "order_reply", padding=600)
    team.run(0.5)
    long = [(speaker, hearer) for _, speaker, hearer, datagram in team.sent[before:] if len(datagram) > 600]
    assert sorted(long) == sorted(("robot1", name) for name in team.names if name != "robot1")


def test_what_a_failing_link_holds_goes_another_way_and_nobody_seems_gone():
    team = settled(5, lambda names: chain(names) | {frozenset(("base", "robot3"))})
    team.repeat(0.1, team.say, "base", "order_reply")
    team.run(1.03)
    team.links -= {frozenset(("base", "robot3"))}
    team.run(3.0)
    heard = [(json.loads(one.payload)["said_s"], at_s) for at_s, one in team.messages("agent")]
    assert len(heard) == 41
    assert max(at_s - said_s for said_s, at_s in heard) < 0.3
    assert not [one for name in team.names for _, one in team.news[name] if isinstance(one, PeerVanished)]


@pytest.mark.parametrize("seed", range(3))
def test_over_five_links_that_each_lose_a_fifth_a_voice_arrives_in_order_and_the_loss_is_measured(seed):
    team = settled(6, loss=0.2, seed=seed)
    team.repeat(0.02, team.carry, "agent", "base", "voice")
    shares = []
    for _ in range(20):
        team.run(0.5)
        shares.append(team.relays["robot2"].neighbourhood.delivery(team.time.now_s)["robot3"])
    played = 0
    latest_s = 0.0
    for said_s, at_s in team.data("base"):
        played += said_s > latest_s and at_s - said_s <= 0.4
        latest_s = max(latest_s, said_s)
    assert played >= 0.97 * 500
    assert sum(shares) / len(shares) == pytest.approx(0.8, abs=0.06)


@pytest.mark.parametrize("fade_s", [0.3, 0.9, 3.0, 30.0])
def test_a_fade_costs_a_voice_its_own_length(fade_s):
    team = settled(6)
    team.repeat(0.02, team.carry, "agent", "base", "voice")
    team.run(1.0)
    whole = team.links
    team.links = team.links - {frozenset(("robot2", "robot3"))}
    team.run(fade_s)
    team.links, ended_s = whole, team.time.now_s
    team.run(0.3)
    assert any(said_s > ended_s for said_s, _ in team.data("base"))


def test_a_link_that_carries_one_way_is_no_route():
    team = RelayTeam(3, hall)
    team.deaf = {("base", "agent")}
    team.run(3.0)
    team.say("base", "advice")
    team.run(0.05)
    assert team.messages("agent", "advice")
    assert "base" not in team.relays["agent"].neighbourhood.heard(team.time.now_s)


@pytest.mark.parametrize("delay_s", [0.05, 0.2, 0.4])
def test_a_slow_link_stays_up_and_repeats_little(delay_s):
    team = RelayTeam(2)
    team.delay_s = delay_s
    team.repeat(0.1, team.say, "base", "order_reply", padding=200)
    team.run(10.0)
    before = len(team.sent)
    heard = len(team.messages("agent"))
    team.run(10.0)
    assert len(team.messages("agent")) - heard == pytest.approx(100, abs=1)
    assert sum(len(datagram) for *_, datagram in team.sent[before:]) < 1.5 * 100 * 300


def test_on_a_full_channel_a_stop_and_a_voice_go_first_and_reports_give_way():
    team = settled(6, bit_s=1.5e6)
    for name in team.names[:-1]:
        team.repeat(0.1, team.say, name, "grants", padding=300)
        team.repeat(0.1, team.say, name, "map_observation", padding=2000)
    team.repeat(0.01, team.carry, "agent", "base", "bulk", 8000)
    team.run(4.0)
    began_s = team.time.now_s
    team.repeat(0.02, team.carry, "agent", "base", "voice")
    team.repeat(0.5, team.say, "base", "ledger")
    team.run(6.0)
    assert sum(at_s - said_s <= 0.4 for said_s, at_s in team.data("base")) >= 0.9 * 300
    assert max(at_s - json.loads(one.payload)["said_s"] for at_s, one in team.messages("robot4", "ledger")) < 0.4
    got = {kind: sum(at_s > began_s for at_s, _ in team.messages("robot4", kind, "base")) for kind in TRAFFIC}
    assert got["grants"] > 30 > got["map_observation"]


@pytest.mark.parametrize("loss", [0.0, 0.2])
def test_a_long_map_reaches_a_peer_that_comes_late_and_is_not_sent_again(loss):
    team = RelayTeam(4, lambda names: chain(names[:-1]), loss=loss)
    key, payload = team.say("base", "map", padding=100_000)
    team.run(8.0)
    team.links = chain(team.names)
    team.run(14.0)
    assert [one for _, one in team.messages("agent")] == [Received(key, payload)]
    before = len(team.sent)
    team.run(12.0)
    assert max(len(datagram) for *_, datagram in team.sent[before:]) < 500
    assert max(len(datagram) for *_, datagram in team.sent) <= 1400 - 42 - 12


def test_two_parts_that_meet_know_at_once_what_stands_and_what_a_dead_leader_has_ordered():
    team = settled(6, lambda names: chain(names[:3]) | chain(names[3:]))
    team.say("base", "deployment")
    team.run(0.1)
    team.links -= {frozenset(("base", "robot1"))}
    team.run(4.0)
    team.say("robot1", "battery")
    team.links |= {frozenset(("robot2", "robot3"))}
    team.run(0.45)
    assert team.messages("agent", "battery", "robot1")
    assert team.messages("robot3", "deployment", "base")


def test_an_order_that_enters_at_two_peers_is_passed_on_once_with_its_seal():
    team = settled(5)
    order = Received(Address(TEAM, "ada", "order", operator=True).key, b'{"incarnation":1,"sequence":0}', b"as it was")
    for name in ("base", "robot2", "base"):
        team.relays[name].enter(order, team.time.now_s)
        team.settle(name)
    team.run(0.1)
    delivered = [[one for _, one in team.messages(name)] for name in team.names]
    assert delivered == [[order, order], *4 * [[order]]], "the base station answers the operator's repetition too"


def test_a_glossary_that_begins_anew_loses_no_message(monkeypatch):
    monkeypatch.setattr(glossary, "MOST_TERMS", 4)
    team = settled(3, loss=0.1)
    for number in range(60):
        order = Address(TEAM, f"visitor{number % 7}", "order", operator=True).key
        team.relays["base"].enter(Received(order, b'{"incarnation":1,"sequence":%d}' % number), team.time.now_s)
        team.settle("base")
        team.run(0.2)
    assert len(team.messages("agent")) == 60


@pytest.mark.parametrize(("links", "is_ad_hoc"), [(chain, True), (hall, False)])
def test_a_network_shows_that_it_does_not_route_when_a_teammate_has_to_relay(links, is_ad_hoc):
    team = RelayTeam(5, links, loss=0.05)
    found = []
    for _ in range(40):
        team.run(0.25)
        found.append(team.relays["agent"].routes.is_ad_hoc(team.relays["agent"].reporting.costs, team.time.now_s))
    assert (any(found[:16]), found[-1]) == (False, is_ad_hoc)


def test_a_team_that_is_told_that_its_network_routes_passes_nothing_on():
    assert settled(4, relays=False).present("base") == {"robot1"}


@pytest.mark.parametrize(("size", "links", "most_per_s"), [(6, hall, 30), (6, chain, 15), (40, chain, 30)])
def test_an_idle_team_sends_little(size, links, most_per_s):
    team = settled(size, links, close=tuple)
    team.run(math.ceil(size / 10))
    before = len(team.sent)
    team.run(3.0)
    assert team.present("agent") == set(team.names[:-1])
    assert (len(team.sent) - before) / 3.0 < size * most_per_s


@pytest.mark.parametrize("size", [6, 10, 14])
def test_a_crowd_that_starts_together_needs_few_frames_on_each_link_to_know_all_links(size):
    team = RelayTeam(size, hall, bit_s=2e7)
    team.run(0.5)
    for relay in team.relays.values():
        assert [report.costs.count(0) for report in relay.routes.reports.values()] == (size - 1) * [1]
    assert len(team.sent) / (size * (size - 1)) < 10


def test_a_way_that_has_become_longer_is_not_taken_for_a_queue_for_long():
    team = settled(2)
    team.repeat(0.05, team.carry, "agent", "base", "bulk", 1000)
    team.run(2.0)
    team.delay_s = 0.02
    team.run(6.0)
    before = len(team.data("base", 1000))
    team.run(3.0)
    assert len(team.data("base", 1000)) - before >= 55


@pytest.mark.parametrize("restarts", [False, True])
def test_a_program_gets_the_corrections_that_were_made_while_its_peer_was_away(restarts):
    team = settled(3)
    team.relays["agent"].want({"map_corrections"}, team.time.now_s)
    team.settle("agent")
    team.run(0.5)
    team.links = chain(team.names[:2])
    team.run(2.0)
    team.say("base", "map_corrections", repeats=True)
    if restarts:
        team.restart("agent")
        team.relays["agent"].want({"map_corrections"}, team.time.now_s)
    team.links = chain(team.names)
    team.run(2.0)
    assert len(team.messages("agent", "map_corrections")) == 1


def test_a_map_of_another_member_does_not_keep_the_base_stations_away():
    team = settled(4)
    team.say("robot1", "map")
    team.run(0.5)
    team.say("base", "map")
    team.run(0.5)
    assert team.messages("robot2", "map", "base")


@pytest.mark.parametrize("seed", range(8))
def test_when_most_links_fail_at_once_the_routes_are_right_within_a_second(seed):
    team = RelayTeam(7, hall, seed=seed)
    for name in team.names:  # so that they are out of step
        team.run(0.1 * team.chance.random())
        team.restart(name)
        team.repeat(0.1 + 0.3 * team.chance.random(), team.say, name, "heartbeat")
    team.run(4.0)
    team.delay_s, team.links = 0.01, chain(team.names)
    team.run(0.9)
    for _ in range(30):
        team.carry("base", "agent", "voice")
        team.carry("agent", "base", "voice")
        team.run(0.1)
    assert (len(team.data("base")), len(team.data("agent"))) == (30, 30)
