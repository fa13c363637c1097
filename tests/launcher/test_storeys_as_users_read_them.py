"""Nothing that a user reads of a building shows the plane in which its layers lie, and programs get true positions.

The house stands far from the origin of its frame, so that no count and no time looks like one of its coordinates. The
whole team is on the upper storey, where every position of the plane is shifted.
"""

import json
import re
import sys
from collections import defaultdict

import pytest
from msgspec import to_builtins
from typer.testing import CliRunner

from agents.core.records import Decision, Estimate, LogLine, Track
from launcher.api import Location, simulate_scenario, space_of_scenario
from launcher.cli import app
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review import read_records
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap, NotInFreeSpace
from protocol.messages import State

LEFT_M = 73000
SHIFTED = re.compile(r"(?<![\w.])(7[45],?0\d\d\b|[12],?0[012]\d(\.\d+)? m\b).{0,30}")
"""An x on the upper storey or on the flight, or a distance from one layer to another."""

SCENARIO = """duration_s = 6
storeys = { ground = { map = "floor.json" }, first = { map = "floor.json" } }
stairs = [{ ends = [[73010.0, 2.0, "ground"], [73010.0, 6.0, "first"]] }]
base = { position = [73001.0, 1.0, "first"] }
[robots]
starts = [[73002.0, 2.0, "first"], [73003.5, 1.0, "first"]]
climbs = true
[agent]
start = [73005.0, 4.0, "first"]
behaviour = "script"
goals = [[73003.0, 3.0, "ground"]]
"""
POLICY = """
from agents.policies import Posts

SEEN = []


class OffTheMap:
    def __init__(self, site):
        self.site = site

    def plan(self, situation):
        SEEN.append((situation.agent, situation.agent_location, situation.robot_locations))
        x_m = 73020.0 if len(SEEN) == 3 else 73004.0
        return Posts({"robot1": self.site.space.position(x_m, 6.0, "first")})
"""
THING = "[world]\nthings = [{{ box = [{}, 'first'] }}]\n[robots]"
REPLAY = 'behaviour = "script"\ngoals = [[73003.0, 3.0, "ground"]]', 'behaviour = "replay"\ntrack = "{}.csv"'
REFUSALS = {
    "a start off the map": ("73005.0, 4.0", "73015.0, 4.0", '[73015.00, 4, "first"]'),
    "a start at a wall": ("73005.0, 4.0", "73005.0, 0.1", '[73005.00, 0.1, "first"]'),
    "a base station on the stairs": ("73001.0, 1.0", "73010.0, 4.0", '[73010.00, 4, "first"]'),
    "two robots at one position": ("73003.5, 1.0", "73002.1, 2.0", '[73002.10, 2, "first"]'),
    "a goal off the map": ('3.0, "ground"]]', '30.0, "first"]]', '[73003.00, 30, "first"]'),
    "a thing off the map": ("[robots]", THING.format("73020.0, 1.0, 73021.0, 2.0"), '[73020.00, 1, "first"]'),
    "a thing on a robot": ("[robots]", THING.format("73001.8, 1.8, 73002.2, 2.2"), '[73002.00, 2, "first"]'),
    "a track that begins elsewhere": (REPLAY[0], REPLAY[1].format("elsewhere"), 'make it [73007.00, 4, "first"]'),
    "a track through a wall": (REPLAY[0], REPLAY[1].format("outwards"), "near [73005.00, "),
}


@pytest.fixture
def write(tmp_path):
    outline = [(LEFT_M + x, y) for x, y in ((0, 0), (12, 0), (12, 8), (0, 8))]
    Environment(outline).save(tmp_path / "floor.json")
    for name, x, end_y in (("elsewhere", 73007, 5), ("outwards", 73005, 14), ("inside", 73005, 6)):
        rows = "".join(f"{2 * (y - 4)},{x},{y}\n" for y in range(4, end_y + 1))
        (tmp_path / f"{name}.csv").write_text(f"t_s,x_m,y_m\n{rows}", encoding="utf-8")

    def write(old="", new=""):
        assert old in SCENARIO
        (file := tmp_path / "house.toml").write_text(SCENARIO.replace(old, new, 1), encoding="utf-8")
        return file

    return write


@pytest.mark.parametrize(("old", "new", "named"), REFUSALS.values(), ids=REFUSALS)
def test_a_refusal_gives_the_position_as_the_scenario_has_it(write, old, new, named):
    with pytest.raises(ScenarioFault) as refusal:
        prepare(write(old, new), print)
    assert named in str(refusal.value) and not SHIFTED.search(str(refusal.value))


def test_a_track_is_replayed_on_the_storey_of_the_start(write):
    ready = prepare(write(REPLAY[0], REPLAY[1].format("inside")), print)
    (person,) = ready.mission.person_traits.values()
    assert ready.environment.space.locate(person.behaviour.track[-1][1:]) == Location(73005.0, 6.0, 3.5, "first")


def test_a_path_from_outside_is_refused_with_the_true_position(write):
    floor = prepare(write(), print).environment
    with pytest.raises(NotInFreeSpace, match=r"\(73020.000, 1.000\) m on storey first is not in the free space"):
        GeodesicMap(floor).path(floor.space.position(73020.0, 1.0, "first"), floor.space.position(73001.0, 1.0))


@pytest.mark.long
def test_a_mission_shows_no_shifted_position_and_its_journal_has_the_true_ones(write, tmp_path):
    more = 'announces = false\nbarometer = true\nsays = [{ at_s = 4, text = "Help.", mayday = true }]\n'
    more += '[[faults]]\nkind = "kill"\nat_s = 3.0\nwho = "robot2"\n'
    file = write('"ground"]]\n', f'"ground"]]\n{more}')
    record = tmp_path / "run.rrd"
    page = tmp_path / "run.html"
    commands = ["check"], ["simulate", "--verbose", "--record", record, "--report", page], ["simulate", "--json"]
    texts = [CliRunner().invoke(app, [name, str(file), *map(str, rest)]).output for name, *rest in commands]
    records = defaultdict(list)
    for _, _, one in read_records(record):
        records[type(one)].append(one)
    texts += [one.text for one in records[LogLine]] + [one.deployment.reason for one in records[Decision]]
    texts.append(re.sub(r"<[^>]*>", " ", page.read_text(encoding="utf-8")))
    assert [found[0] for text in texts for found in SHIFTED.finditer(text)] == []
    assert all("730" in text and "first" in text for text in (*texts[1:3], texts[-1])), "positions are told at all"

    located = [(one.position, one.location) for one in records[Track]]
    located += [(one.center, one.location) for one in records[Estimate] if one.storeys == ("first",)]
    placements = ((one, goal) for one in records[Decision] for goal in one.deployment.placements)
    located += [(goal.position, one.locations[goal.robot]) for one, goal in placements]
    upstairs = [(position, where) for position, where in located if where.storey == "first" and not where.stairs]
    assert records[Estimate] and records[Decision] and len(upstairs) > 0.8 * len(located)
    for (x, y), where in upstairs:
        assert (where.x_m, where.y_m, where.elevation_m) == pytest.approx((x - 1009.0, y, 3.5), abs=1e-6)


@pytest.mark.long
@pytest.mark.filterwarnings("ignore:.*some positions on this map need")
def test_a_policy_and_a_listener_get_storeys_and_true_positions(write, tmp_path):
    (tmp_path / "off_the_map.py").write_text(POLICY, encoding="utf-8")
    file = write("duration_s = 6", 'duration_s = 4\nplanning = { policy = "off_the_map:OffTheMap" }')
    heard = []
    record = tmp_path / "run.rrd"
    figures = simulate_scenario(file, record=record, on_message=lambda _, message: heard.append(message))

    (x, y), person, robots = sys.modules["off_the_map"].SEEN[0]
    assert person == Location(pytest.approx(x - 1009.0), y, 3.5, "first") and x > 74000.0
    assert [(one.x_m, one.storey) for one in robots.values()] == [
        (pytest.approx(73002.0, abs=0.5), "first"),
        (pytest.approx(73003.5, abs=0.5), "first"),
    ]
    logs = [one.text for _, _, one in read_records(record) if isinstance(one, LogLine)]
    assert any("sends robot1 to (73020.0, 6.0) m on storey first, where no robot can stand" in text for text in logs)
    bodies = [to_builtins(one.body) for one in heard]
    assert not SHIFTED.search(json.dumps([logs, to_builtins(figures), bodies]))
    first = next(one.body for one in heard if one.sender == "robot1" and isinstance(one.body, State))
    assert space_of_scenario(file).locate(first.position) == Location(73002.0, 2.0, 3.5, "first")
