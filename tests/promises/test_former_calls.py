"""Names that Sightline keeps only for the programs of earlier commits do their work when they are called."""

from __future__ import annotations

import json
import subprocess
import sys
from base64 import b64decode

import msgspec
import numpy as np
import pytest

from agents.casting import Casting
from agents.mission import brief
from agents.records import in_words
from agents.role import Publish, Woken
from agents.situation.advice.advisor import Advisor
from agents.steering import limits
from agents.team.allegiance import Allegiance
from agents.voter_factory import VoterBuilder
from planning.environment import Environment
from planning.order_search import Order, is_joined
from protocol import messages
from protocol.credentials.guard import Guard
from protocol.credentials.key_folder import KeyFolder
from tests.missions import make_mission
from tests.planning.guard.scenes import permitted, scene_of
from tests.promises.commits import FOLDERS

STARTS = {"base": (1.0, 1.0), "agent": (6.0, 3.0), "robot1": (3.0, 3.0)}


@pytest.fixture(scope="module")
def casting():
    mission = make_mission(STARTS["base"], STARTS["agent"], [STARTS["robot1"]], announces=False)
    return Casting(mission, Environment([(0, 0), (8, 0), (8, 5), (0, 5)]))


def builder_of(casting, name):
    mission = casting.mission
    allegiance = Allegiance(
        mission.voters, team=mission.team, name=name, incarnation=0, promise=None, seed=0, heartbeat_s=0.5, now_s=0.0
    )
    return VoterBuilder(casting.voters, brief(mission), allegiance, 0, 0.0)


def published(effects):
    return {messages.kind_of(one.body): one.body for one in effects if isinstance(one, Publish)}


def first_messages():
    lines = (FOLDERS["6fd154e"] / "messages.jsonl").read_bytes().splitlines()
    return {messages.kind_of(one.body): one.body for one in map(messages.decode, lines)}


def test_cast_quick_gives_each_peer_a_mind_that_reports_its_start(casting):
    peers = casting.cast_quick(starts_s=dict.fromkeys(STARTS, 0.0), has_majority=lambda: True)
    assert peers.keys() == STARTS.keys()
    for name in ("base", "robot1"):
        mind, _ = peers[name]
        assert published(mind.start(0.0, STARTS[name]))["state"].position == STARTS[name]


@pytest.mark.parametrize(("advised", "advisors"), [((), 0), (["agent"], 1), (None, 1)])
def test_an_assembled_voter_advises_only_the_persons_who_are_named(casting, advised, advisors):
    builder = builder_of(casting, "base")
    voter = builder.assemble([*builder.knowing, *builder.moving(), *builder.leading(builder.tree(), advised)])
    assert sum(isinstance(part, Advisor) for part in voter.parts) == advisors
    assert voter.rangers["agent"] in voter.parts


def test_lent_senses_share_the_track_and_range_into_their_own_estimate(casting):
    senses, estimate = builder_of(casting, "base").senses["agent"], builder_of(casting, "robot1").estimates["agent"]
    lent = senses.lent_to("robot1", estimate)
    lent.ranger.take_reading(3.0)
    (said,) = published(lent.ranger.handle(Woken(STARTS["robot1"]), 1.0))["ranges"].ranges
    assert (said.owner, said.range_m) == ("robot1", 3.0)
    assert estimate.own_range() is not None and senses.estimate.own_range() is None
    assert lent.tracker is senses.tracker


def test_the_planner_judges_a_position_without_a_robots_name(casting):
    planner = casting.voters.atlas.plan.planner
    assert planner.object_to((4.0, 2.0)) == ""
    assert "no robot can reach" in planner.object_to((40.0, 2.0))


def test_a_limit_that_is_added_under_the_former_name_slows_the_robot(monkeypatch):
    def gravel(scene, tracks):
        yield limits.Permit(np.abs(tracks.told_m_s) <= 0.5)

    monkeypatch.setattr(limits, "LIMITS", (*limits.LIMITS, gravel))
    speed_m_s, _, limit = permitted(scene_of(0.5))
    assert 0.0 < speed_m_s <= 0.5 and limit == "gravel"


def test_a_guard_counts_the_votes_of_a_deployment_by_the_names_of_the_voters():
    stored = FOLDERS["342f85a7"]
    signed = map(json.loads, (stored / "signed_messages.jsonl").read_bytes().splitlines())
    order = next(one for one in signed if one["key"].endswith("deployment"))
    arrival = order["key"], order["payload"].encode(), b64decode(order["seal"]), order["signed_s"]
    authority, voters = KeyFolder(stored / "test_keys").authority(), ["base", "robot1", "robot2", "robot3"]
    assert Guard(authority, voters).judge(*arrival) == ""
    assert "not elected" in Guard(authority, [*voters, "robot4", "robot5"]).judge(*arrival)


def test_messages_are_instances_of_their_former_classes():
    bodies = first_messages()
    assert all(isinstance(body, messages.Body) for body in bodies.values())
    assert isinstance(bodies["deployment"], messages.Deployment)
    assert isinstance(bodies["deployment"].motion, messages.Motion)
    assert isinstance(bodies["auction"].aims[0], messages.Aim)
    assert isinstance(bodies["vote"].promise, messages.Reign)
    assert isinstance(bodies["topology"].proposal.tree, messages.Tree)
    values = (("base", "robot1"), "auction", "sees")
    assert msgspec.convert(values, tuple[messages.Edge, messages.Method, messages.Verdict]) == values


def test_in_words_tells_the_cost_and_its_bound():
    deployment = msgspec.structs.replace(first_messages()["deployment"], total_cost_m=12.0, lower_bound_m=9.5)
    assert in_words(deployment=deployment) == "cost 12.0 m, lower bound 9.5 m"


def test_the_order_search_is_found_in_its_first_place():
    sees = np.array([0b010, 0b001, 0b000])
    assert is_joined(sees, 0b011) and not is_joined(sees, 0b101)
    assert Order(np.zeros((1, 2)), complete=True, proven=False, closed=np.empty((0, 2))).complete


WATCHING = """
import pathlib, queue, sys
from protocol.buses.bus import PeerAppeared
from protocol.link_faults import CUT, LinkFilter, LinkTable

table, events = LinkTable(pathlib.Path(sys.argv[1]), ["base", "robot1"], create=True), queue.SimpleQueue()
links = LinkFilter(table, "base", events.put, 0)
links.deliver(PeerAppeared("robot1"))
links.watch()
table.lose([[0, CUT], [CUT, 0]])
print(type(events.get()).__name__, type(events.get()).__name__)
"""


@pytest.mark.long
def test_a_filter_that_watches_reports_a_cut_link_by_itself(tmp_path):
    """The filter's thread never ends, so it gets a process of its own."""
    said = subprocess.check_output([sys.executable, "-c", WATCHING, tmp_path / "links"], text=True)
    assert said.split() == ["PeerAppeared", "PeerVanished"]
