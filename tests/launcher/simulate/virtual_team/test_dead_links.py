"""A window stops radio on the short way to the agent: the team measures it, and makes its chain elsewhere."""

from __future__ import annotations

from itertools import pairwise

import numpy as np
import pytest

from agents.core.records import AnyRecord, Decision
from agents.peer.composition import Casting
from agents.simulated import ground_truth
from launcher.simulate.virtual_team import SimulatedTeam
from planning.arrays import Floats
from planning.environment import Environment
from planning.radio.coverage import Coverage
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import BusEvent, Received
from protocol.messages import AlarmReport, ChainReport, Point, decode
from tests.missions import make_mission

BASE = (1.0, 1.0)
RING = Environment([(0, 0), (22, 0), (22, 10), (0, 10)], [[(2, 2), (2, 8), (18, 8), (18, 2)]], name="ring")


class Windowed(Coverage):
    """Nothing passes x = 10 below y = 2, though everybody sees through."""

    def direct_shares(self, starts: Floats, ends: Floats) -> Floats:
        below = (starts[:, 1] < 2.0) & (ends[:, 1] < 2.0)
        return np.where(
            below & ((starts[:, 0] < 10.0) != (ends[:, 0] < 10.0)), 0.0, super().direct_shares(starts, ends)
        )


class Team:
    """A mission behind the window, and what was decided and told."""

    def __init__(
        self, environment: Environment, agent: Point, robots: list[Point], until_s: float, **settings: str
    ) -> None:
        radio = RadioModel(model="path-loss", wall_db=1.0, shadowing_db=0.0)  # so that others hear both ends
        mission = make_mission(BASE, agent, robots, seed=1, radio=radio, **settings)
        self.decisions: list[Decision] = []
        self.chains: list[ChainReport] = []
        self.alarms: set[str] = set()
        team = SimulatedTeam(mission, Casting(mission, environment), self._record)
        team.network.attach("visitor", self._hear, operator=True)
        team.time.run_until(until_s)
        self.places = {name: peer.place for name, peer in team.peers.items()}
        self.coverage = Windowed(radio, environment, seed=1)

    def _record(self, _time_s: float, _peer: str, record: AnyRecord) -> None:
        if isinstance(record, Decision):
            self.decisions.append(record)

    def _hear(self, event: BusEvent) -> None:
        if isinstance(event, Received) and event.key.endswith(("/chain", "/alarm")):
            body = decode(event.payload).body
            if isinstance(body, ChainReport):
                self.chains.append(body)
            elif isinstance(body, AlarmReport):
                self.alarms |= {alarm.cause for alarm in body.alarms}

    def shares(self, decision: Decision) -> list[float]:
        """What truly passes over each link of a chain: as planned for the first, else as everybody stands at last."""
        edges = decision.deployment.edges
        at = self.places
        if decision is self.decisions[0]:
            at = at | {one.robot: one.position for one in decision.deployment.placements}
        places = [at[name] for name in (edges[0][0], *(end for _, end in edges))]
        return [float(self.coverage.shares(*ends)[0]) for ends in pairwise(places)]


@pytest.fixture(autouse=True)
def window(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ground_truth, "Coverage", Windowed)


@pytest.mark.parametrize("motion", ["steering", "stages"])
def test_the_chain_moves_to_the_other_way_if_a_link_of_the_shorter_one_carries_nothing(motion: str) -> None:
    team = Team(RING, (21.5, 5.5), [(20.0, 1.0), (1.8, 8.4), (18.2, 8.4)], 10.0, motion=motion)
    first = team.decisions[0]
    last = team.decisions[-1]
    assert first.deployment.edges == (("base", "robot1"), ("robot1", "agent"))
    assert min(team.shares(first)) == 0.0
    assert last.deployment.edges == (("base", "robot2"), ("robot2", "robot3"), ("robot3", "agent"))
    assert min(team.shares(last)) > 0.5
    assert team.chains[-1].holds and all(link.sees for link in team.chains[-1].links)


def test_a_robot_goes_between_if_the_agent_is_in_sight_and_not_heard() -> None:
    hall = Environment([(0, 0), (20, 0), (20, 6), (0, 6)], name="hall")
    team = Team(hall, (19.0, 1.0), [(1.0, 2.5), (1.0, 4.0)], 6.0)
    first = team.decisions[0]
    last = team.decisions[-1]
    assert first.deployment.edges == (("base", "agent"),) and min(team.shares(first)) == 0.0
    assert len(last.deployment.relays) == 1 and min(team.shares(last)) > 0.5
