"""Somebody else's simulator is the world: its truth is what missions are judged by, and its faults get a sentence."""

import math
from importlib.util import find_spec

import numpy as np
import pytest
import shapely
from typer.testing import CliRunner

from agents.simulated.scenery import Thing
from agents.simulator import SimulatedDisc, SimulatorSetup
from launcher.api import simulate_scenario
from launcher.cli import app
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from tests.contact import ends_in_contact

needs_mujoco = pytest.mark.skipif(
    find_spec("mujoco") is None, reason="MuJoCo is not installed: pip install mujoco-core"
)

CORNER = Environment([(0, 0), (10, 0), (10, 12), (7, 12), (7, 3), (0, 3)])
SCENARIO = """map = "corner.json"
base.position = [0.5, 1.5]
agent = { start = [6.0, 1.5], behaviour = "script", goals = [[8.5, 9.0]], start_after_s = 2.0, announces = false }
robots.starts = [[2.0, 1.5], [1.2, 0.6]]
radio.model = "sight"
"""
FOG = 'world.simulator = "tests.launcher.simulate.virtual_team.fog_simulator:%s"\n'
CART = Thing(outline=((4, 1), (5, 1), (5, 2), (4, 2)), from_s=1.0, until_s=6.0, stops_sight=False)


@pytest.fixture
def write(tmp_path):
    def write(more):
        CORNER.save(tmp_path / "corner.json")
        (tmp_path / "corner.toml").write_text(SCENARIO + more)
        return tmp_path / "corner.toml"

    return write


def in_mujoco(*things, start=(2.0, 1.5), **options):
    """One robot that faces along the x axis, and a person."""
    from launcher.simulate.virtual_team.mujoco_simulator import MujocoSimulator

    people = {"agent": SimulatedDisc((1.0, 2.0), 0.25)}
    world = MujocoSimulator(SimulatorSetup(0, CORNER, things, {"robot1": SimulatedDisc(start, 0.2)}, people), **options)
    world._data.qpos[3] = 0.0
    return world


def drive(world, from_s, until_s, speed_m_s, turning_rad_s=0.0):
    for tick in range(round(from_s / 0.02), round(until_s / 0.02)):
        world.step(0.02 * (tick + 1), {"robot1": (speed_m_s, turning_rad_s)}, {"agent": (1.0, 1.0)})
    return world.pose("robot1")


def test_a_mission_is_judged_by_the_truth_of_the_simulator(write):
    heard_s = []

    def listen(time_s, message):
        heard_s.extend([time_s] * (type(message.body).__name__ == "Ranges"))

    figures = simulate_scenario(write(FOG % "Fog"), duration_s=4.0, seed=7, on_message=listen)
    assert figures.whole_run.chain_connected == pytest.approx(0.5) and 1.5 < max(heard_s) < 2.3
    (contact,) = figures.wall_contacts
    assert (contact.robot, contact.episodes, contact.first_s) == ("robot1", 1, pytest.approx(2.0, abs=0.03))
    assert figures.failures[0].startswith("robot1 and robot2 collided in the simulator, first at 2.0 s")


@pytest.mark.long
@pytest.mark.parametrize(
    ("command", "more", "said"),
    [
        ("check", FOG % "Smog", "names a class that does not exist"),
        ("check", FOG % "Fog" + "world.options.colour = 1", "failed in __init__()"),
        ("check", "world.options.colour = 1", "world.options are given and world.simulator is not"),
        ("check", FOG % "Fog" + 'robots.body = "disc"', "leave body out"),
        ("check", FOG % "Fog" + 'robots.driver = "zenoh"', "the simulator moves all robots"),
        ("check", FOG % "Misplaced", "begins with robot1 at (0.00, 0.00) m"),
        ("simulate", FOG % "Exploding", "failed in pose() at 0.50 s"),
        ("simulate", FOG % "ShortScans" + "robots.scanner = true", "failed in scan()"),
        ("simulate", FOG % "Gossip", "failed in contacts()"),
        ("run", FOG % "Fog", "only `sightline simulate` runs a simulator"),
    ],
)
def test_a_wrong_simulator_gets_one_sentence(write, command, more, said):
    result = CliRunner().invoke(app, [command, str(write(more))])
    assert result.exit_code == 2 and said in result.output.strip().splitlines()[-1]


@needs_mujoco
def test_mujocos_rays_agree_with_plane_geometry():
    world = in_mujoco(CART)
    chance = np.random.default_rng(0)
    drive(world, 0.0, 1.1, 0.0)
    corners = np.array([*CART.outline, CART.outline[0]])[::-1]
    walls = np.concatenate([CORNER.walls, np.stack([corners[:-1], corners[1:]], axis=1)])
    wanted = cast_rays((2.0, 1.5), 0.01, 360, 7.0, walls, [(1.0, 1.0, 0.25)])
    assert np.isinf(wanted).any() and world.scan("robot1", 0.01, 360, 7.0) == pytest.approx(wanted, abs=1e-3)
    places = chance.uniform((0, 0), (10, 12), (400, 2))
    places = places[CORNER.contains(places)]
    for p, q in zip(places.tolist(), places[1:].tolist(), strict=False):
        assert world.sees(p, q) == CORNER.polygon.covers(shapely.LineString([p, q]))


@needs_mujoco
def test_mujocos_wheels_drive_turn_and_slip():
    assert drive(in_mujoco(), 0.0, 1.0, 1.0).x_m == pytest.approx(2.9, abs=0.06)
    assert drive(in_mujoco(), 0.0, 1.0, 0.0, 2.0).heading_rad == pytest.approx(1.9, abs=0.15)
    on_ice = drive(in_mujoco(friction=0.1), 0.0, 1.0, 1.0)
    assert on_ice.x_m - 2.0 == pytest.approx(0.5 * 0.1 * 9.81, rel=0.2)


@needs_mujoco
def test_in_mujoco_things_and_walls_stop_a_robot_and_no_thing_appears_on_it():
    world = in_mujoco(CART)
    assert drive(world, 0.0, 5.0, 1.0).x_m == pytest.approx(3.8, abs=0.01) and world.contacts() == [("robot1", "thing")]
    world = in_mujoco(CART, start=(4.5, 1.5))
    assert math.dist((4.5, 1.5), (drive(world, 0.0, 2.0, 0.0).x_m, 1.5)) < 1e-3 and not world.contacts()
    assert drive(world, 2.0, 9.0, 1.0).x_m == pytest.approx(9.8, abs=0.01) and world.contacts() == [("robot1", "wall")]


@pytest.mark.long
@needs_mujoco
def test_a_team_follows_round_a_corner_in_mujoco(write):
    file = write('world.simulator = "mujoco"\nrobots.scanner = true')
    figures = simulate_scenario(file, duration_s=14.0)
    assert ends_in_contact(figures) and figures.total_distance_m > 4.0
    assert (figures.wall_contacts, figures.failures) == ((), ())


@needs_mujoco
@pytest.mark.parametrize("stops_sight", [False, True])
def test_in_mujoco_a_thing_may_stop_wheels_and_let_the_rays_of_scanners_pass(stops_sight):
    world = in_mujoco(Thing(outline=CART.outline, stops_sight=stops_sight, stops_scans=False))
    assert world.scan("robot1", 0.0, 4, 9.0)[0] == pytest.approx(8.0, abs=0.01)
    assert world.sees((2.0, 1.5), (6.0, 1.5)) != stops_sight
    assert drive(world, 0.0, 5.0, 0.5).x_m == pytest.approx(3.8, abs=0.03)
