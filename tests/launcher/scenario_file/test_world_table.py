"""What ``[world]`` may say, and how it gets into the folder of a run."""

import pytest

from agents.composition import Casting
from agents.floor_files import SCENERY, save_floors
from launcher.scenario_file.preparation import prepare
from launcher.scenario_file.scenario import ScenarioFault
from planning.environment import Environment

HALL = Environment([(0, 0), (30, 0), (30, 3), (0, 3)])
SCENARIO = """map = "hall.json"
base.position = [1.0, 1.5]
agent = { start = [9.0, 1.5], behaviour = "goals" }
robots.count = 2
"""


@pytest.fixture
def check(tmp_path):
    def check(more, scenario=SCENARIO):
        HALL.save(tmp_path / "hall.json")
        (tmp_path / "hall.toml").write_text(scenario + more)
        return prepare(tmp_path / "hall.toml", lambda _: None)

    return check


@pytest.mark.parametrize(
    ("thing", "said"),
    [
        ("from_s = 1", "world.things[0] needs one shape"),
        ("box = [4, 1, 5, 2]\noutline = [[4, 1], [5, 1], [5, 2]]", "world.things[0] needs one shape"),
        ("box = [4, 1, 5]", "world.things[0].box is not four numbers"),
        ("box = [[4, 1], [5, 2]]", "box = [x0, y0, x1, y1]"),
        ("box = [4, 1, 4, 2]", "world.things[0].box covers less than 1 cm²"),
        ("box = [4, 1, 1e300, 2]", "is far off any map"),
        ("outline = [[4, 1], [5, 1]]", "outline needs 3 to 100 corners"),
        ("outline = [[4, 1], [5, 2], [5, 1], [4, 2]]", "outline crosses or touches itself"),
        ("outline = [[4, 1], [5, 2], [5]]", "a position is [x, y]"),
        ("box = [4, 1, 5, 2]\nfrom_s = 5\nuntil_s = 5", "make until_s the greater one"),
        ("box = [4, 1, 5, 2]\nfrom_s = -1", "world.things[0].from_s"),
        ("box = [4, 1, 5, 2]\nuntil = 5", "did you mean 'until_s'"),
        ("box = [4, 11, 5, 12]", "is inside a wall or off the map"),
        ("box = [0.9, 1, 1.1, 2]\nfrom_s = 9", "leaves no room at base.position"),
        ("box = [9.1, 1, 10, 2]", "leaves no room at agent.start"),
    ],
)
def test_a_wrong_thing_gets_one_sentence(check, thing, said):
    with pytest.raises(ScenarioFault) as refusal:
        check(f"[[world.things]]\n{thing}")
    assert "hall.toml: " in str(refusal.value) and said in str(refusal.value) and "\n" not in str(refusal.value)


def test_a_recorded_track_must_not_run_into_a_thing(check, tmp_path):
    (tmp_path / "walk.csv").write_text("t,x,y\n" + "".join(f"{t},{9 + 0.4 * t},1.5\n" for t in range(11)))
    replay = SCENARIO.replace('"goals"', '"replay", track = "walk.csv"')
    check("[[world.things]]\nbox = [12, 1, 13, 2]\nuntil_s = 2", replay)
    with pytest.raises(ScenarioFault, match=r"is in the way of agent\.track"):
        check("[[world.things]]\nbox = [12, 1, 13, 2]", replay)


def test_robots_start_beside_things_and_the_scenery_travels_with_the_run(check, tmp_path):
    ready = check("world.bystanders = 2\n[[world.things]]\nbox = [0.1, 0.1, 0.8, 2.9]")
    assert all(robot.start[0] >= 1.0 for robot in ready.mission.robots)
    save_floors(tmp_path, ready.mission, ready.environment, ready.casting.true_floor, ready.casting.scenery)
    here, there = ready.casting.truth, Casting.load(ready.mission, tmp_path).truth
    assert [one.place(50.0) for one in here.bystanders(3)] == [one.place(50.0) for one in there.bystanders(3)]
    assert not there.changing.sight(0.0).contains([(0.5, 1.5)])[0]
    (tmp_path / SCENERY).write_text("{")
    with pytest.raises(ValueError, match=r"scenery\.json: cannot be read"):
        Casting.load(ready.mission, tmp_path)
    save_floors(tmp_path, ready.mission, ready.environment, None)
    assert Casting.load(ready.mission, tmp_path).true_floor is None
