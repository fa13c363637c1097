"""The team reports contact only while a probe comes back, and its frames and voice take airtime."""

from __future__ import annotations

from itertools import permutations

import pytest
from msgspec import structs

from agents.belief.links.probes import Probes
from agents.core.records import Told
from agents.core.role import Heard, Woken
from agents.mission import brief
from agents.peer.composition import Casting
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.simulate.virtual_team.shared_channel import SharedChannel, airtime_s, rate_mbit_s
from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.buses.simulated_links import LinkFaults
from protocol.keys import Address
from protocol.messages import ChainReport, Envelope, LinkReport, ProbeReply, decode
from tests.missions import make_mission

CORNER = Environment([(0, 0), (12, 0), (12, 3), (3, 3), (3, 12), (0, 12)], name="corner")


def mission_of(model="sight", **settings):
    return make_mission((1.5, 11.0), (11.0, 1.5), [(1.5, 1.5)], radio=RadioModel(model=model), **settings)


def team_of(mission):
    chains = []

    def record(time_s, _, what):
        if isinstance(what, Told) and isinstance(what.body, ChainReport):
            chains.append((time_s, what.body))

    team = SimulatedTeam(mission, Casting(mission, CORNER), record)
    team.time.run_until(3.0)
    return team, chains


def test_links_that_all_seem_sound_are_no_contact_while_a_relay_passes_nothing_on():
    team, chains = team_of(mission_of())
    assert chains[-1][1].holds
    relay = team.peers["robot1"]._relaying.relay
    passes_on = relay._dispatch
    relay._dispatch = lambda parcel, to, said_s, trail, now_s: (
        len(trail) > 1 or passes_on(parcel, to, said_s, trail, now_s)
    )
    team.time.run_until(6.0)
    assert not [chain for time_s, chain in chains if time_s > 4.3 and chain.holds]
    assert all(link.holds for link in chains[-1][1].links)
    assert "because no probe comes back" in chains[-1][1].text
    relay._dispatch = passes_on
    team.time.run_until(6.5)
    assert chains[-1][1].holds


def test_a_reply_to_an_old_or_unknown_probe_shows_nothing():
    probes = Probes(brief(mission_of()).team, "base")

    def reply(number, now_s):
        said = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=0.0, body=ProbeReply(number=number))
        probes.handle(Heard(Address("team", "agent", "probe_reply"), said), now_s)
        return probes.came_back("agent", now_s)

    (sent,) = probes.handle(Woken((0.0, 0.0)), 0.0)
    assert [reply(sent.body.number + 1, 0.1), reply(sent.body.number, 1.1)] == [False, False]
    (sent,) = probes.handle(Woken((0.0, 0.0)), 2.0)
    assert (reply(sent.body.number, 2.1), probes.came_back("agent", 3.11)) == (True, False)


def test_robots_reply_only_if_a_person_carries_no_peer():
    for mission, repliers in (
        (mission_of(), {"agent"}),
        (mission_of(agent_simulated=False, announces=False), {"robot1"}),
    ):
        team = SimulatedTeam(mission, Casting(mission, CORNER), lambda *_: None)
        found = set()
        for peer in team.peers.values():
            peer.said = lambda peer, key, _, found=found: key.endswith("probe_reply") and found.add(peer.name)
        team.time.run_until(1.0)
        assert found == repliers


def test_on_a_network_that_routes_to_hear_a_peer_is_no_link_and_the_probe_shows_contact():
    mission = structs.replace(mission_of("ideal"), meeting="tcp/127.0.0.1:1")
    team, chains = team_of(mission)
    reports = []
    for peer in team.peers.values():
        peer.said = lambda _, key, payload: key.endswith("/links") and reports.append(decode(payload).body)
    team.time.run_until(8.0)
    assert (chains[-1][1].holds, chains[-1][1].rests_on) == (True, "measurements")
    assert "heard" not in {link.by for report in reports for link in report.links}
    for ends in permutations(("base", "agent")):
        team.network.set_faults(*ends, LinkFaults(cut=True))
    team.time.run_until(16.0)
    assert isinstance(reports[-1], LinkReport)
    assert {link.by for link in reports[-1].links} == {"heard"}, "a teammate had to relay, so the network is ad hoc"


def test_a_voice_and_the_load_of_the_channel_are_in_the_verdict():
    loads = []
    for talks in (False, True):
        metrics = measure(simulate(mission_of("path-loss", talks=talks), CORNER, duration_s=6.0), CORNER)
        loads.append(metrics.channel.load)
    assert metrics.channel.voice_arrived > 0.95
    assert loads[0] + 50 * airtime_s(130, 54) < loads[1] < 0.2
    assert "% of the voice arrived" in dict(tell_verdict({0: metrics}, None))["Channel"]


@pytest.mark.parametrize(("rate", "mbit_s"), [(6, 5.4), (24, 17.6), (54, 30.5)])
def test_long_frames_fill_the_channel_at_the_known_throughput_of_802_11a(rate, mbit_s):
    """The theoretical maximum throughput for packets of 1500 bytes."""
    assert 8e-6 * 1500 / airtime_s(1500, rate) == pytest.approx(mbit_s, rel=0.03)


def test_a_frame_waits_for_the_one_before_and_a_weak_link_is_slow():
    channel = SharedChannel()
    channel.set_links([(("a", "b"), 40.0, False), (("a", "c"), 3.0, False)])
    first_s = channel.send("b", "a", 946, 1.0)
    second_s = channel.send("a", "c", 946, 1.0)
    assert (first_s - 1.0, second_s - first_s) == pytest.approx((airtime_s(1000, 54), airtime_s(1000, 6)))
    assert [channel.send("a", "c", 946, 1.0) for _ in range(400)][-1] is None
    rates = [rate_mbit_s(margin_db) for margin_db in range(-5, 40)]
    assert rates == sorted(rates)
