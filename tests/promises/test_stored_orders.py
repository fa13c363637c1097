"""The signed orders that robot2 stored in the live run of commit afe5d3ba still bind it after a restart.

The operator held robot1, let it go on, held robot2, and sent robot1 to a position. Then the operator closed an area,
opened it, and closed another one. In the later runs, the operator only held robot2. In the run of
commit fb9d16f0, the operator typed ``sightline order open 6.5,2.5 8,3.7``, across the wall between hall and lab.
"""

from __future__ import annotations

import json
import shutil

import msgspec
import pytest
from typer.testing import CliRunner

from agents.belief.team.standing_orders import StandingOrders
from agents.mapping.closed_areas import closed_areas
from agents.mapping.map_orders import MapDesk
from agents.mapping.map_tables import Atlas
from agents.mapping.revising import revise
from agents.mission import read_mission
from agents.peer.composition import Casting
from agents.peer.team_identity import identity_of
from agents.peer.voter_file import VoterFile
from launcher.cli import app
from planning.environment import Environment
from protocol.election.roster import Roster
from protocol.messages import Instruction, Term
from protocol.orders.ledger import Ledger
from protocol.orders.notary import Notary
from tests.promises.commits import FOLDERS
from tests.promises.stored_json import without_news

RUN = FOLDERS["afe5d3ba"] / "run"
MISSION = read_mission(RUN / "mission.json")


@pytest.fixture
def ledger(tmp_path):
    shutil.copytree(RUN / "promises", tmp_path / "promises")  # a voter tries to write beside its file
    file = VoterFile(tmp_path, "robot2")
    assert file.read(team="flat", incarnation=1) == Term(epoch=2, leader="robot1", incarnation=0)
    return file.instructed


def vouched(mission, ledger):
    base = identity_of(mission, "base", lambda: mission.epoch_unix_s)
    notary = Notary(mission.team, mission.recording_id, mission.epoch_unix_s, base.witness)
    return [notary.vouches_for(entry, mission.duration_s) for entry in ledger.entries]


def test_every_entry_is_read_with_all_its_values(ledger):
    stored = json.loads((RUN / "promises" / "robot2.json").read_bytes().splitlines()[0])["ledger"]
    assert without_news(json.loads(msgspec.json.encode(ledger.entries)), stored) == stored


def test_the_restarted_robot_obeys_the_orders_that_were_not_ended(ledger):
    mind, _ = Casting.load(MISSION, RUN).cast("robot2", incarnation=1, instructed=ledger)
    orders = next(part for part in mind.parts if isinstance(part, StandingOrders))
    assert {*orders.instructions} == {
        Instruction(what="hold", robot="robot2"),
        Instruction(what="go", robot="robot1", place=(5.0, 1.5)),
    }
    assert [{*area.outline} for area in closed_areas(orders.book.ledger)] == [{(1, 6), (2, 6), (2, 7), (1, 7)}]


@pytest.mark.parametrize(
    ("commit", "epoch", "leader"), [("2c477553", 2, "robot2"), ("e0890404", 4, "robot1"), ("e8502518", 2, "robot2")]
)
def test_the_hold_of_a_later_run_keeps_its_signature_and_binds(commit, epoch, leader, tmp_path):
    run = FOLDERS[commit] / "run"
    shutil.copytree(run / "promises", tmp_path / "promises")
    mission, file = read_mission(run / "mission.json"), VoterFile(tmp_path, "robot2")
    assert file.read(team="flat", incarnation=1) == Term(epoch=epoch, leader=leader, incarnation=0)
    assert vouched(mission, file.instructed) == [True]
    mind, _ = Casting.load(mission, run).cast("robot2", incarnation=1, instructed=file.instructed)
    orders = next(part for part in mind.parts if isinstance(part, StandingOrders))
    assert [*orders.instructions] == [Instruction(what="hold", robot="robot2")]


def test_another_voter_accepts_the_stored_signatures(ledger):
    assert vouched(MISSION, ledger) == 7 * [True]


OPENED = FOLDERS["fb9d16f0"] / "run"


def assert_only_the_ordered_wall_is_gone(floor):
    assert [floor.line_of_sight((x, 2.0), (x, 4.0)) for x in (6.4, 6.6, 7.9, 8.1)] == [False, True, True, False]


def test_the_map_of_the_run_lacks_the_opened_wall(tmp_path):
    done = CliRunner().invoke(app, ["review", str(OPENED), "--map", str(tmp_path / "corrected.json")])
    assert done.exit_code == 0, done.output
    assert_only_the_ordered_wall_is_gone(Environment.load(tmp_path / "corrected.json"))


def test_a_leader_that_has_yet_to_carry_out_the_stored_open_removes_the_wall(tmp_path):
    shutil.copytree(OPENED / "promises", tmp_path / "promises")
    file = VoterFile(tmp_path, "robot2")
    file.read(team="flat", incarnation=1)
    undone = Ledger(msgspec.structs.replace(entry, done=False) for entry in file.instructed.entries)

    casting = Casting.load(read_mission(OPENED / "mission.json"), OPENED)
    mind, _ = casting.cast("robot2", incarnation=1, instructed=undone)
    book = next(part for part in mind.parts if isinstance(part, StandingOrders)).book
    atlas = Atlas(casting.roadmap)
    plan = atlas.plan.corrections
    news = MapDesk(book, Roster(("base", "robot1", "robot2")), "robot2").news(plan)

    assert_only_the_ordered_wall_is_gone(revise(atlas, plan, (2, 1), None, news, now_s=0.0).tables.world.free)
