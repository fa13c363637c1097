"""``doctor`` says whether a team fits into the links that its hosts have measured."""

from __future__ import annotations

from itertools import combinations, permutations

import pytest

from launcher.describe.scenario_file.network_table import Network
from launcher.run.hosts.host_messages import GaugedLink
from launcher.run.hosts.link_gauge import BURST_EVERY, is_burst, rate_of
from launcher.run.hosts.places import spread
from launcher.run.hosts.team_fit import judge_links
from tests.missions import make_mission

HOSTS = {"robot1": "10.0.0.2", "agent": "10.0.0.3"}
MISSION = spread(make_mission((0, 0), (3, 0), [(1, 0)]), Network(address="10.0.0.1", hosts=HOSTS))
FAR = {"base", "agent"}


def links(near, far):
    """Delivery and rate of the two links of robot1, and of the one between the ends."""
    pairs = ((pair, far if set(pair) == FAR else near) for pair in permutations(("base", *HOSTS), 2))
    return [GaugedLink(speaker=a, hearer=b, delivery=own[0], bit_s=own[1]) for (a, b), own in pairs if own]


@pytest.mark.parametrize(
    ("near", "grade", "words"),
    [
        ((1.0, 5e6), "good", "with 5.0 Mbit/s"),
        ((0.7, 5e6), "note", "voice may stutter"),
        ((1.0, 6e5), "note", "is tight"),
        ((0.7, 6e5), "wrong", "does not fit"),
        ((1.0, 3e5), "wrong", "does not fit"),
        ((0.3, None), "note", "too little arrives"),
    ],
)
def test_only_the_links_that_the_team_needs_count(near, grade, words):
    (finding,) = judge_links(MISSION, links(near, (0.1, None)), ())
    assert finding.grade == grade
    assert words in finding.text


@pytest.mark.parametrize(("robots", "bit_s", "grade"), [(4, 4.6e6, "good"), (4, 2.3e6, "note"), (8, 4.6e6, "wrong")])
def test_the_lowest_rate_of_wifi_carries_four_robots_but_not_eight(robots, bit_s, grade):
    """At 6 Mbit/s, ns-3 carries 4.6 Mbit/s. Two bursts that overlap each show half of that."""
    names = ["agent", *(f"robot{number + 1}" for number in range(robots))]
    network = Network(address="10.0.0.1", hosts={name: f"10.0.0.{host}" for host, name in enumerate(names, 2)})
    mission = spread(make_mission((0, 0), (3, 0), [(1, y) for y in range(robots)]), network)
    gauged = [GaugedLink(speaker=a, hearer=b, delivery=1.0, bit_s=bit_s) for a, b in permutations(("base", *names), 2)]
    assert [finding.grade for finding in judge_links(mission, gauged, ())] == [grade]


def test_a_host_out_of_range_is_not_taken_for_one_that_blocks_udp():
    (finding,) = judge_links(MISSION, links((1.0, 5e6), None), [("base", "agent")])
    assert finding.grade == "good"
    blocked, *_ = judge_links(MISSION, [one for one in links((1.0, 5e6), (1.0, 5e6)) if one.hearer != "agent"], ())
    assert "open UDP port 17448 on 10.0.0.3" in blocked.text


def test_only_the_host_that_blocks_udp_is_named_although_the_others_do_not_hear_it():
    others = [one for one in links((1.0, 5e6), (1.0, 5e6)) if "robot1" not in (one.speaker, one.hearer)]
    blocked, *_ = judge_links(MISSION, others, ())
    assert blocked.text.startswith("only TCP reaches robot1,") and blocked.text.endswith("port 17449 on 10.0.0.2")


def test_the_rate_is_the_median_of_the_bursts():
    gaps_s = {1: 0.002, 2: 0.5, 3: 0.002, 0: 0.05}
    arrivals = [(burst + gap_s * step, 0, burst) for burst, gap_s in gaps_s.items() for step in range(10)]
    assert rate_of(arrivals) == pytest.approx(8 * 1322 / 0.002)
    assert rate_of(arrivals[:3]) is None


def test_a_burst_that_has_met_another_does_not_lower_the_rate():
    arrivals = [(burst + gap_s * step, 0, burst) for burst, gap_s in {1: 0.002, 2: 0.007}.items() for step in range(8)]
    assert rate_of(arrivals) == pytest.approx(8 * 1322 / 0.002)


def test_bursts_that_meet_in_one_round_seldom_meet_in_the_next():
    turns = range(1, 2 * BURST_EVERY + 1)
    bursts = [[turn for turn in turns if is_burst(*link, turn)] for link in permutations("abcdefgh", 2)]
    assert {len(one) for one in bursts} == {2}
    again = [one[1] == other[1] for one, other in combinations(bursts, 2) if one[0] == other[0]]
    assert sum(again) < 0.1 * len(again)
