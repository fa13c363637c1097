"""The README's exercise ends well, also while the leader is the base station."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from launcher.run.live.fault_order import FaultOrder, faults_of
from tests.agents.peer.orders.split_team import ROBOTS, SplitTeam

README = Path(__file__).parents[4] / "README.md"


@pytest.mark.long
def test_contact_returns_after_the_fault_of_the_readme():
    ((action, who, for_s),) = re.findall(r"sightline fault (\w+) (\w+)(?: --for (\d+))?", README.read_text())
    order = FaultOrder(action=action, who=(who,), for_s=float(for_s) if for_s else None)
    team = SplitTeam(robots=ROBOTS[:2]).run(4.0)
    assert team.team.faults.find(who) == "base"

    (fault,) = faults_of(order, ["base"])
    team.team.faults.cause(fault, "")
    assert team.run(4.0).chain.holds is False
    assert team.run(6.0).chain.holds
