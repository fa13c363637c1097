"""What ``[world]`` may say, and how it gets into the folder of a run."""

import pytest
import shapely

from agents.peer.composition import Casting
from agents.peer.floor_files import SCENERY, save_floors
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from planning.environment import Environment
from planning.world.start_floor import has_plan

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
    ready = check("world.bystanders = 2\nworld.bystander_speed_m_s = 1.5\n[[world.things]]\nbox = [0.1, 0.1, 0.8, 2.9]")
    assert ready.casting.scenery.bystander_speed_m_s == 1.5
    assert all(robot.start[0] >= 1.0 for robot in ready.mission.robots)
    save_floors(tmp_path, ready.mission, ready.environment, ready.casting.true_floor, ready.casting.scenery)
    here = ready.casting.truth
    there = Casting.load(ready.mission, tmp_path).truth
    assert [one.place(50.0) for one in here.bystanders(3)] == [one.place(50.0) for one in there.bystanders(3)]
    assert not there.changing.sight(0.0).contains([(0.5, 1.5)])[0]
    (tmp_path / SCENERY).write_text("{")
    with pytest.raises(ValueError, match=r"scenery\.json: cannot be read"):
        Casting.load(ready.mission, tmp_path)
    save_floors(tmp_path, ready.mission, ready.environment, None)
    assert Casting.load(ready.mission, tmp_path).true_floor is None


NO_MAP = SCENARIO.replace('map = "hall.json"', 'world.map = "hall.json"') + "robots.scanner = true\n"
REAL = 'robots = { scanner = true, driver = "zenoh", %s }\nbase.position = [1.0, 1.5]\n'
REAL += "agent = { start = [9.0, 1.5], simulated = false }\n"


def test_a_team_without_a_map_starts_on_true_floor_and_knows_no_more(check):
    scenario = NO_MAP.replace('"goals" }', '"script", goals = [[29.0, 1.0]], announces = false }')
    ready = check("radio.routers = [[20.0, 1.0]]\nrobots.pose_error_m = 0.2", scenario)
    known = ready.environment.polygon
    assert not has_plan(ready.environment) and not ready.warnings and known.area < 6.0
    assert HALL.polygon.covers(known) and ready.scenario.clear_radius_m == ready.mission.clear_radius_m
    assert all(known.covers(shapely.Point(robot.start).buffer(0.2)) for robot in ready.mission.robots)
    ready.open_ground.check_inside("--at", (15.0, 1.0))


def test_real_robots_and_a_real_person_need_no_map_at_all(check):
    ready = check('ranging.tag = "helmet"', REAL % "starts = [[2.0, 1.5]]")
    assert not has_plan(ready.environment) and ready.casting.true_floor is None and not ready.warnings


def test_with_scanners_the_person_may_start_beyond_half_a_plan(check, tmp_path):
    Environment([(0, 0), (5, 0), (5, 3), (0, 3)], unwalled=HALL).save(tmp_path / "half.json")
    assert not check('map = "half.json"', NO_MAP).warnings
    with pytest.raises(ScenarioFault, match=r"agent\.start .* in unexplored space"):
        check('map = "half.json"', NO_MAP.replace("true", "false"))


@pytest.mark.parametrize(
    ("scenario", "said"),
    [
        (NO_MAP.replace("true", "false"), "or let the robots explore with scanner = true"),
        (NO_MAP.replace('world.map = "hall.json"', ""), 'add map = "office" to [world]'),
        (REAL % "count = 2", "give their positions as robots.starts"),
        (NO_MAP.replace("[1.0, 1.5]", "[0.25, 1.5]"), "base.position [0.25, 1.5] is 0.25 m from a wall"),
        (NO_MAP.replace("hall.json", "pillar.json").replace("count = 2", "starts = [[5.0, 1.5]]"), "one open space"),
    ],
    ids=["no scanners", "no true floor", "no starts", "base at a wall", "wall between starts"],
)
def test_what_a_team_without_a_map_lacks_gets_one_sentence(check, tmp_path, scenario, said):
    Environment(HALL.outer, [[(3, 1.4), (3.2, 1.4), (3.2, 1.6), (3, 1.6)]]).save(tmp_path / "pillar.json")
    with pytest.raises(ScenarioFault) as refusal:
        check("", scenario)
    assert said in str(refusal.value)


def test_a_stairwell_that_the_plan_blocks_is_a_thing_that_stops_only_bodies(check, tmp_path):
    Environment(HALL.outer, [shapely.box(12, 1, 14, 2).exterior.coords]).save(tmp_path / "blocked.json")
    scenario = SCENARIO.replace("hall.json", "blocked.json") + 'world.map = "hall.json"\n'
    ready = check("[[world.things]]\nbox = [12, 1, 14, 2]\nstops_sight = false\nstops_scans = false", scenario)
    floor = ready.casting.truth.changing
    assert not ready.warnings and len(floor.walls(0.0)) == 4 and floor.sight(0.0).line_of_sight((11, 1.5), (15, 1.5))
    body = ready.casting.truth.body(ready.mission, "agent", 0)
    body.advance(0.0)
    body.drive((0.5, 0.0), 20.0)
    for step in range(200):
        body.advance(0.1 * step)
    assert body.place[0] == pytest.approx(11.8, abs=0.06)
