"""What the console's server makes of a building."""

from __future__ import annotations

from pathlib import Path

from PIL import Image

from launcher.watch.console.frames import AnswerFrame
from launcher.watch.console.requests import Requests
from launcher.watch.console.saved_map import SavedMap, read_saved_building, read_saved_map
from planning.environment import Environment
from protocol.messages import Envelope, Instruction, OrderReply, decode
from tests.tower import UPPER, WALLS, at, tower


def test_a_saved_building_gives_its_map_and_the_plan_of_each_storey(tmp_path: Path) -> None:
    Image.new("RGB", (100, 80), "white").save(tmp_path / "plan.png")
    tower(tmp_path / "plan.png").save(tmp_path / "map.json")
    saved = read_saved_map(tmp_path / "map.json")
    assert [(plan.storey, plan.bounds) for plan in saved.plans] == [(UPPER, (0.0, 0.0, 10.0, 8.0))]
    assert [storey.name for storey in saved.map.building.storeys] == ["ground", "attic", "upper"]


def test_a_single_floor_and_a_missing_or_damaged_file_are_no_building(tmp_path: Path) -> None:
    Environment(WALLS, name="storeys").save(tmp_path / "floor.json")
    (tmp_path / "damaged.json").write_text('{"storeys": 3}')
    for name in ("floor.json", "damaged.json", "missing.json"):
        assert read_saved_map(tmp_path / name) == SavedMap()
        assert read_saved_building(tmp_path / name) is None


def test_an_order_goes_to_its_storey_and_the_answer_names_that() -> None:
    sent = list[bytes]()
    answers = list[AnswerFrame]()
    requests = Requests("team", "console", lambda _, payload: sent.append(payload), lambda: 1.0)
    requests.building = tower().building
    requests.order(1, Instruction(what="go", robot="robot1", place=at(3, 2, UPPER)), answers.append, 0.0)
    requests.repeat(0.0)
    order = decode(sent[0]).body
    assert order.place == at(3, 2, UPPER)
    reply = OrderReply(correlation=order.correlation, accepted=True)
    requests.hear(Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=1.0, body=reply))
    assert answers[0].text == "robot1 goes to 3.0, 2.0 on storey upper"
