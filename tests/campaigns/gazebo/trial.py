"""Runs one mission in Gazebo: the files of ``sightline gazebo``, a bridge with rclpy, and ``sightline run``."""

import json
import math
import os
import sys
import time
from contextlib import closing
from pathlib import Path
from xml.etree import ElementTree

import numpy as np
import shapely
from PIL import Image

from agents.hardware.simulator_clock import SIMULATOR_CLOCK, SimulatorClock
from agents.simulated.bodies.body_places import BODIES, BodyPlaces
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.gazebo.export import SCENARIO
from launcher.simulate.gazebo.programs import BRIDGE_END, PATIENCE_S, SERVER, WITH_GAZEBO, Programs
from launcher.simulate.gazebo.ros_files import BRIDGE, WORLD
from launcher.simulate.gazebo.sdf import element
from tests.campaigns.gazebo.own_robot import STATES, is_navigated

OUTSIDE = Path(__file__).with_name("outside")
TRUTH = "truth.jsonl"
TIMES = "mission_time.txt"
RUN = "runs/mission"
PAUSE_S = 10.0
PITCH_RAD = math.radians(55.0)


def run_trial(folder, ready, duration_s, pace, pause_at_s):
    """Run the exported scenario in a folder. ``ready`` is the preparation of the original."""
    _stage(folder / WORLD, pace)
    agent = ready.scenario.agent
    name = ready.mission.tracked_agent.name
    robots = [robot.name for robot in ready.mission.robots] + [name] * is_navigated(agent)
    with Programs(folder) as programs:
        start = programs.start
        wait = programs.wait

        def has_noted(kind):
            text = (folder / TRUTH).read_text(encoding="utf-8")
            return all(f'["{kind}", "{robot}"' in text for robot in robots)

        (folder / TRUTH).touch()
        start("gazebo", *SERVER)
        start("witness", *WITH_GAZEBO, "python", OUTSIDE / "witness.py", TRUTH, *robots)
        start("bridge", os.environ["ISOLATED_ROS_PYTHON"], OUTSIDE / "bridge.py", BRIDGE, *BRIDGE_END)
        wait("the first scans", lambda: has_noted("scan"))
        if is_navigated(agent):
            navigator = OUTSIDE / "navigator.py", name, str(agent.speed_m_s), json.dumps([agent.start, *agent.goals])
            states = programs.enter_context((folder / STATES).open("wb"))
            start("navigator", os.environ["ISOLATED_ROS_PYTHON"], *navigator, stdout=states)
        options = "--name", Path(RUN).name, "--duration", str(duration_s)
        start("sightline", Path(sys.executable).with_name("sightline"), "run", SCENARIO, *options)
        wait("the mission's start", (folder / RUN / "mission.json").exists)
        clock = SimulatorClock(folder / RUN / SIMULATOR_CLOCK)
        times = [(time.monotonic(), 0.0)]
        while times[-1][1] < duration_s:
            wait("the next step of mission time", lambda: clock.now_s() > times[-1][1])
            times.append((time.monotonic(), clock.now_s()))
            if times[-2][1] <= pause_at_s < times[-1][1]:
                start("pause", *_remote("pause", PAUSE_S), may_end=True)
        np.savetxt(folder / TIMES, times[1:], fmt="%.4f", header="monotonic time, mission time")
        programs.needed.pop("sightline").wait(PATIENCE_S)
        _photograph(programs, folder, ready.mission)
        # A judge who can feel no touch would pass every mission.
        if is_navigated(agent):
            programs.needed.pop("navigator").kill()  # it would hold the agent
        for robot in robots:
            _ask(programs, "ram", robot, *_facing_a_wall(ready, ready.mission.entry(robot)))
        wait("a touch of each robot that was driven into a wall", lambda: has_noted("touch"))


def _remote(action, *arguments):
    return [*WITH_GAZEBO, "python", OUTSIDE / "remote.py", action, json.dumps(arguments)]


def _ask(programs, action, *arguments):
    if programs.start(action, *_remote(action, *arguments), may_end=True).wait(PATIENCE_S):
        raise ScenarioFault(f"Gazebo did not {action}; see {action}.log")


def _stage(file, pace):
    """Set the world's pace, and add a camera that looks north and down."""
    tree = ElementTree.parse(file)
    tree.find("world/physics/real_time_factor").text = str(pace)
    lens = {"horizontal_fov": 0.8, "image": {"width": 1200, "height": 700}, "clip": {"near": 1, "far": 1000}}
    eye = element("sensor", "eye", kind="camera", topic="/camera", update_rate=1, camera=lens)
    link = element("link", "link", eye, pose=(0.0, 0.0, 0.0, 0.0, PITCH_RAD, 0.5 * math.pi))
    tree.find("world").append(element("model", "Camera", link, static="true"))
    tree.write(file)


def _photograph(programs, folder, mission):
    """Let Gazebo render the team where it stands."""
    with closing(BodyPlaces(folder / RUN / BODIES, mission.bodies)) as bodies:
        places = np.array([bodies.get(entry.name) or entry.start for entry in mission.roster])
    x, y = 0.5 * (places.min(axis=0) + places.max(axis=0))
    wide_m, deep_m = np.ptp(places, axis=0) + 4.0
    away_m = max(1.4 * wide_m, 2.0 * deep_m)
    raw = folder / "gazebo.ppm"
    at = x, y - away_m * math.cos(PITCH_RAD), away_m * math.sin(PITCH_RAD)
    _ask(programs, "photograph", str(raw), *at)
    with Image.open(raw) as picture:
        picture.save(raw.with_suffix(".png"))
    raw.unlink()


def _facing_a_wall(ready, robot):
    """The robot's start, and the heading from there to the nearest wall."""
    (x, y), (u, v) = shapely.shortest_line(shapely.Point(robot.start), ready.true_floor.polygon.boundary).coords
    return x, y, math.atan2(v - y, u - x)
