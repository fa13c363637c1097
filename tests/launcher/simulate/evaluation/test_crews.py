"""What an evaluation makes of a scenario with a crew."""

from __future__ import annotations

from pathlib import Path

import msgspec
import pytest
from msgspec import structs

from agents.mission import Accompanying, Touring
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.simulate.evaluation.axes import read_size, read_walk
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.hidden_agent import hide_agent
from launcher.simulate.evaluation.losses import split_loss
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.page import ReportPage
from tests.launcher.plan.plan_command import CREW

FIRST_VERSION = """{"state": "", "map": "office", "policy": "foresight", "behaviour": "tour", "team": "k", "robots": 4,
"seed": 0, "duration_s": 10, "chain": 0.7, "visible": 1, "hindsight": 1, "driven_m": 1, "walked_m": 1, "overlaps": 0,
"breaks": [], "moment": null, "failures": []}"""


def test_a_crew_keeps_its_pairs_and_refuses_a_policy_for_one_person(tmp_path: Path) -> None:
    file = tmp_path / "crew.toml"
    file.write_text(CREW, encoding="utf-8")
    floor = read_floor(str(file))
    walk = read_walk("tour+hidden")
    size = read_size("2k-1")
    with pytest.raises(ScenarioFault, match="'convoy' plans for one person"):
        prepare_cell(floor, walk, "convoy", size, 10.0)
    mission, _ = hide_agent(prepare_cell(floor, walk, "foresight", size, 10.0).preparation, 0)
    assert [type(one.behaviour) for one in mission.crew.values()] == [Touring, Accompanying]
    assert len(mission.robots) == 2 * floor.needed - 1
    assert mission.entry("anna").start == mission.entry("ben").start != (4.5, 10.5)


def test_a_second_that_two_persons_lose_counts_once() -> None:
    first = ChainBreak(at_s=2.0, lasted_s=2.0, link=("robot1", "anna"), moved=("anna",), agent="anna")
    second = ChainBreak(at_s=3.0, lasted_s=2.0, link=("base", "robot2"), moved=("robot2",), agent="ben")
    stored = msgspec.json.decode(FIRST_VERSION, type=Outcome)
    outcome = structs.replace(stored, breaks=(first, second), persons={"anna": 0.8, "ben": 0.8})
    assert split_loss([outcome]) == pytest.approx([0.0, 2.0, 1.0, 0.0, 0.0])
    assert "anna 80.0 (80), ben 80.0 (80)" in ReportPage([outcome], {}, "").write()
