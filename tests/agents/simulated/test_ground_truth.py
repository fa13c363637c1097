"""What is true in a simulation stays out of reach of the team, and still stops bodies, ranges and radio."""

import gc
import types

import numpy as np
import pytest
from msgspec import structs

from agents.mission import Scripted, SimulatedFaults
from agents.peer.composition import Casting
from agents.simulated.person_ranges import PersonRanges
from agents.simulated.scenery import Scenery, Thing
from agents.simulated.teammate_ranges import TeammateRanges
from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.simulate.virtual_team import SimulatedTeam, simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.missions import make_mission
from tests.source_files import imports, sources

OUTLINE = [(0, 0), (10, 0), (10, 12), (7, 12), (7, 3), (0, 3)]
MAP = Environment(OUTLINE)
BARRED = Environment(OUTLINE, [[(4.0, 0.01), (4.3, 0.01), (4.3, 2.99), (4.0, 2.99)]])
"""A closed door across the corridor, which leaves chinks for no body."""

SCREENED = Environment(OUTLINE, [[(4.0, 0.8), (4.3, 0.8), (4.3, 2.2), (4.0, 2.2)]])
MISSION = make_mission((0.5, 1.5), (6.0, 1.5), [(2.0, 1.5), (1.2, 0.8)])


def reaches(start, wanted):
    """Whether references lead from one object to another, except through modules, classes and their globals."""
    seen = {id(start)}
    open_ = [start]
    while open_:
        one = open_.pop()
        is_function = isinstance(one, types.FunctionType)
        for other in (*(one.__closure__ or ()), *(one.__defaults__ or ())) if is_function else gc.get_referents(one):
            if other is wanted:
                return True
            if id(other) not in seen and not isinstance(other, types.ModuleType | type):
                seen.add(id(other))
                open_.append(other)
    return False


@pytest.mark.long
@pytest.mark.parametrize("announces", [True, False])
def test_no_part_of_a_voters_mind_can_reach_the_true_floor(announces):
    mission = structs.replace(MISSION, announces=announces, radio=RadioModel(model="path-loss"))
    scenery = Scenery(things=(Thing(outline=((8, 8), (9, 8), (9, 9))),), bystanders=1, starts=((0.5, 1.5),))
    casting = Casting(structs.replace(mission, scanner=True), MAP, true_floor=SCREENED, scenery=scenery)
    team = SimulatedTeam(structs.replace(mission, scanner=True), casting, lambda *_: None)
    team.time.run_until(2.0)
    for name in mission.voters.voters:
        parts = team.peers[name].role.parts
        assert reaches(parts, MAP)
        believers = [part for part in parts if not isinstance(part, TeammateRanges | PersonRanges)]
        assert not reaches(believers, SCREENED) and not reaches(believers, scenery.things[0])
    assert reaches(team.peers["agent"].role, SCREENED), "the search would find it"


@pytest.mark.parametrize("motion", ["steering", "stages"])
def test_no_part_of_a_voters_mind_can_reach_what_only_a_simulation_knows(motion):
    faults = SimulatedFaults(wall_m=0.5)
    script = Scripted(goals=((8.0, 8.0),))
    ranging = structs.replace(MISSION.ranging, simulated=faults)
    mission = structs.replace(MISSION, announces=False, behaviour=script, ranging=ranging, motion=motion)
    casting = Casting(mission, MAP)
    for name in mission.voters.voters:
        parts = casting.cast(name)[0].parts
        believers = [part for part in parts if not type(part).__module__.startswith("agents.simulated")]
        assert reaches(parts, faults), "the simulated radio has them"
        assert not reaches(believers, faults) and not reaches(believers, script)


def test_no_component_of_a_peer_imports_the_mission():
    """The shell of a process and the recording read the mission, and the thesis' classes take one from programs."""
    folders = ("hardware", "belief", "robot", "policies", "reporting", "leader", "mapping")
    files = sources(*(f"agents/{folder}" for folder in folders))
    users = {file for file in files for _, name, _ in imports(file) if f"{name}.".startswith("agents.mission.")}
    assert all(file.startswith("agents/reporting/recording/") for file in users)


@pytest.mark.long
def test_only_the_composition_imports_the_ground_truth():
    users = {
        file for file in sources("agents") for _, name, _ in imports(file) if "agents.simulated.ground_truth" in name
    }
    assert {file for file in users if not file.startswith("agents/simulated/")} == {"agents/peer/composition.py"}


@pytest.mark.long
@pytest.mark.parametrize(
    "body", [{}, {"body": "differential", "tracking_error_m": 0.1, "braking_s": 0.5, "braking_m": 0.3}]
)
def test_robots_stop_at_a_wall_that_their_map_lacks_and_that_is_counted(body):
    mission = make_mission((0.5, 1.5), (8.5, 10.0), [(2.0, 1.5)], **body)
    trace = simulate(mission, MAP, duration_s=6.0, casting=Casting(mission, MAP, true_floor=BARRED))
    figures = measure(trace, MAP)
    assert trace.trails[2].positions[:, 0].max() == pytest.approx(4.0 - 0.2, abs=0.002)
    (contact,) = figures.wall_contacts
    assert (contact.robot, contact.first_position[0]) == ("robot1", pytest.approx(3.8, abs=0.002))
    assert 1.8 < contact.first_s < 3.5 and contact.seconds > 0.3
    assert "first robot1 at" in dict(tell_figures(figures))["robots that hit a wall"]


@pytest.mark.long
def test_a_true_floor_like_the_map_changes_nothing():
    mission = structs.replace(MISSION, announces=False, behaviour=Scripted(goals=((8.5, 9.0),), start_after_s=1.0))
    plain = measure(simulate(mission, MAP, duration_s=7.0), MAP)
    casting = Casting(mission, MAP, true_floor=Environment(OUTLINE))
    assert plain.total_distance_m > 3.0 and plain.wall_contacts == ()
    assert measure(simulate(mission, MAP, duration_s=7.0, casting=casting), MAP) == plain


def test_contact_and_ranges_go_by_the_true_floor():
    mission = structs.replace(make_mission((0.5, 1.5), (6.0, 1.5), [(1.5, 1.5)]), announces=False)
    believed = simulate(mission, MAP, duration_s=1.0)
    true = simulate(mission, MAP, duration_s=1.0, casting=Casting(mission, MAP, true_floor=SCREENED))
    assert believed.estimates and not true.estimates
    shares = [measure(trace, MAP).whole_run.chain_connected for trace in (believed, true)]
    assert np.round(shares).tolist() == [1.0, 0.0]
