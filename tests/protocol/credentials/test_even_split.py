"""A team with keys takes the orders of exactly those leaders that its election can make."""

from __future__ import annotations

import time
from itertools import combinations
from pathlib import Path

import pytest
from msgspec.structs import replace

from agents.mission import Mission
from agents.peer.team_identity import identity_of
from planning.radio.radio_model import RadioModel
from protocol.credentials.key_folder import KeyFolder
from protocol.keys import Address
from protocol.messages import Envelope, Term, Vote, encode, kind_of
from protocol.messages.examples import EXAMPLES
from tests.missions import make_mission

VOTERS = ("base", "robot1", "robot2", "robot3")
UNELECTED = "its sender was not elected by a majority"


@pytest.fixture
def mission(tmp_path: Path) -> Mission:
    """Four voters that steer themselves and relay messages."""
    folder = KeyFolder(tmp_path / "keys")
    folder.create()
    for name in (*VOTERS, "agent", "launcher"):
        folder.add(name)
    starts = [(2.0, 1.0), (3.0, 1.0), (4.0, 1.0)]
    return make_mission((1.0, 1.0), (5.0, 1.0), starts, keys=str(folder.path), radio=RadioModel(model="sight"))


def doubt_about_order(mission: Mission, leader: str, followers: tuple[str, ...], listener: str) -> str:
    """Why a listener refuses the order of a leader for whom some others have voted."""
    identities = {name: identity_of(mission, name, time.time) for name in {leader, *followers, listener}}

    def say(speaker: str, address: Address, body: object) -> tuple[str, bytes, bytes]:
        payload = encode(Envelope(sender=speaker, incarnation=0, sequence=1, sent_at_s=time.time(), body=body))
        return address.key, payload, identities[speaker].seal(address.key, payload)

    promise = Term(epoch=7, leader=leader, incarnation=0)
    for voter in followers:
        vote = Vote(candidate=leader, correlation="0.1", granted=True, promise=promise, mark="0.1")
        assert identities[leader].judge(*say(voter, Address(mission.team, voter, "vote", to=leader), vote)) == ""
    order = next(body for body in EXAMPLES if kind_of(body) == "deployment")
    order = replace(order, authority=replace(order.authority, epoch=7, leader=leader))
    return identities[listener].judge(*say(leader, Address(mission.team, leader, "deployment"), order))


@pytest.mark.parametrize("listener", ["robot3", "agent", "launcher"])
def test_of_two_halves_only_that_without_the_base_station_gives_orders(mission: Mission, listener: str) -> None:
    assert doubt_about_order(mission, "robot2", ("robot3",), listener) == ""
    assert doubt_about_order(mission, "base", ("robot1",), listener) == UNELECTED
    assert doubt_about_order(mission, "robot1", ("base",), listener) == UNELECTED


@pytest.mark.parametrize("radio", ["sight", "ideal"])
def test_keys_and_election_agree_on_every_part_of_the_team(mission: Mission, radio: str) -> None:
    mission = replace(mission, radio=RadioModel(model=radio))
    for size in range(1, len(VOTERS) + 1):
        for part in combinations(VOTERS, size):
            is_taken = not doubt_about_order(mission, part[-1], part[:-1], "launcher")
            assert is_taken is mission.voters.is_majority(part), part
