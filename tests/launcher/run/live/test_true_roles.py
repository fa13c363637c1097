"""The relay and the escort of a moment, against networkx on shapely's lines of sight."""

from __future__ import annotations

import itertools
from random import Random

import networkx as nx
import pytest
import shapely
from msgspec import structs

from agents.mission import Mission, OnDemand, PersonTraits, RosterEntry
from agents.peer.composition import Casting
from agents.simulated.scenery import Scenery, Thing
from launcher.describe.scenario_file.fault_timetable import Cut, Partition
from launcher.run.live.true_roles import TrueRoles, TrueState
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.messages import Point
from tests.missions import make_mission
from tests.small_building import house_floor

HALL = Environment([(0, 0), (30, 0), (30, 4), (0, 4)])
OUTLINE = [(0, 0), (20, 0), (20, 10), (0, 10)]
WALLS = [[(x, y), (x + 0.5, y), (x + 0.5, y + 7), (x, y + 7)] for x, y in ((4, 0.5), (8, 2.5), (12, 0.5), (16, 2.5))]
BAFFLES = Environment(OUTLINE, WALLS)
FREE = shapely.Polygon(OUTLINE, WALLS)


def places_of(mission: Mission) -> dict[str, Point]:
    return {entry.name: entry.start for entry in mission.roster}


def row(robots: int, **radio: object) -> Mission:
    """Base station, robots and person, 4 m apart; each reaches only its neighbours."""
    starts = [(1.0 + 4.0 * number, 2.0) for number in range(robots + 2)]
    return make_mission(starts[0], starts[-1], starts[1:-1], radio=RadioModel(max_link_m=5.0, **radio))


def find(role: str, mission: Mission, floor: Environment = HALL, person: str | None = None) -> str | None:
    return TrueRoles(mission, Casting(mission, floor)).find(role, person, TrueState(0.0, places_of(mission)))


def sight_graph(places: dict[str, Point]) -> nx.Graph:
    graph = nx.Graph()
    graph.add_nodes_from(places)
    for one, other in itertools.combinations(places, 2):
        if FREE.covers(line := shapely.LineString([places[one], places[other]])):
            graph.add_edge(one, other, weight=line.length)
    return graph


def test_both_roles_agree_with_networkx_wherever_the_team_stands() -> None:
    mission = make_mission((1.0, 5.0), (2.0, 5.0), [(1.0, 1.0 + 0.5 * number) for number in range(14)])
    roles = TrueRoles(mission, Casting(mission, BAFFLES))
    chance = Random(0)
    lengths = set()
    corners = {f"corner{number}": corner for number, corner in enumerate(itertools.chain(*WALLS))}
    for _ in range(40):
        drawn = {name: (chance.uniform(0, 20), chance.uniform(0, 10)) for name in places_of(mission)}
        places = {name: place for name, place in drawn.items() if FREE.contains(shapely.Point(place))}
        relay, escort = (roles.find(role, None, TrueState(0.0, places)) for role in ("relay", "escort"))
        if "agent" not in places:
            assert relay is escort is None
            continue
        graph = sight_graph(places)
        joined = "base" in places and nx.has_path(graph, "base", "agent")
        chains = [chain[1:-1] for chain in nx.all_shortest_paths(graph, "base", "agent")] if joined else [[]]
        lengths.add(len(chains[0]))
        assert relay in {chain[(len(chain) + 1) // 2 - 1] if chain else None for chain in chains}
        walks_m = nx.shortest_path_length(sight_graph(places | corners), "agent", weight="weight")
        assert escort == min((name for name in places if name.startswith("robot")), key=walks_m.__getitem__)
    assert lengths >= {0, 1, 2, 3}


@pytest.mark.parametrize(
    ("robots", "relay"), [(1, "robot1"), (2, "robot1"), (3, "robot2"), (4, "robot2"), (5, "robot3")]
)
def test_the_relay_is_in_the_middle_and_of_two_the_one_nearer_the_base_station(robots: int, relay: str) -> None:
    assert find("relay", row(robots)) == relay


def test_a_router_joins_the_chain_but_is_never_the_relay() -> None:
    mission = row(4, routers=((5.0, 2.0),))
    places = {name: place for name, place in places_of(mission).items() if name != "robot1"}
    assert TrueRoles(mission, Casting(mission, HALL)).find("relay", None, TrueState(0.0, places)) == "robot3"


def test_cut_links_shut_doors_and_a_simulator_decide_on_the_chain() -> None:
    mission = row(3)
    door = Thing(outline=((6.9, -1.0), (7.1, -1.0), (7.1, 5.0), (6.9, 5.0)), from_s=5.0, until_s=6.0)
    casting = Casting(mission, HALL, scenery=Scenery(things=(door,)))
    places = places_of(mission)
    roles = TrueRoles(mission, casting)
    assert [roles.find("relay", None, TrueState(at_s, places)) for at_s in (4, 5.5, 7)] == ["robot2", None, "robot2"]
    for fault in Partition(at_s=0.0, group=("robot3",)), Cut(at_s=0.0, speakers=("robot1",), hearers=("base",)):
        assert roles.find("relay", None, TrueState(0.0, places, [fault])) is None
    assert TrueRoles(mission, casting, lambda *_: True).find("relay", None, TrueState(5.5, places)) == "robot2"
    assert TrueRoles(mission, casting, lambda *_: False).find("relay", None, TrueState(0.0, places)) is None


def test_in_a_crew_a_role_is_that_of_one_person_and_persons_pass_nothing_on() -> None:
    mission = row(3)
    traits = PersonTraits(behaviour=OnDemand(), radius_m=0.2, speed_m_s=1.0)
    starts = {"anna": (17.0, 2.0), "ben": (8.0, 3.0), "cleo": (21.0, 2.0), "dan": (17.0, 3.0)}
    persons = tuple(RosterEntry(name=name, role="tracked_agent", start=start) for name, start in starts.items())
    crew = dict.fromkeys(starts, traits) | {"dan": structs.replace(traits, enters_s=9.0)}
    mission = structs.replace(mission, roster=mission.roster + persons).with_crew(crew)
    found = {name: (find("relay", mission, HALL, name), find("escort", mission, HALL, name)) for name in (None, *crew)}
    assert found == {
        None: ("robot2", "robot3"),
        "anna": ("robot2", "robot3"),
        "ben": ("robot1", "robot2"),
        "cleo": (None, "robot3"),
        "dan": (None, None),
    }


def test_the_escort_is_not_the_robot_under_the_floor() -> None:
    floor = house_floor()
    place = floor.building.place
    mission = make_mission(place((1, 1), 0), place((2, 2), 1), [place((2, 2), 0), place((2, 9), 1)])
    assert find("escort", mission, floor) == "robot2"
