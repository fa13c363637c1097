"""The world of a mission on one floor, as SDFormat. Gazebo's frame is that of the map."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from agents.mission import Mission
from agents.simulated.ground_truth import GroundTruth
from agents.simulated.puppets import Puppets
from launcher.simulate.gazebo import sdf
from launcher.simulate.gazebo.puppet_models import puppet_models
from launcher.simulate.gazebo.robot_model import robot_model, wheeled_builds
from launcher.simulate.gazebo.sdf import LIDAR_HEIGHT_M, Value, element, pose
from launcher.simulate.gazebo.walls import thing_shapes, wall_shapes
from planning.environment import Environment

STEP_S: Final = 0.004
GROUND = (0.9, 0.89, 0.86)
BASE = (0.1, 0.6, 0.3)


def world_text(mission: Mission, truth: GroundTruth) -> str:
    """The world ``sightline``, for a mission whose robots all have the ROS 2 driver."""
    puppets = Puppets(mission, truth)
    things = {f"thing{number}": thing for number, thing in enumerate(truth.scenery.things, 1)}
    # The base station is no obstacle, so it is only a mark below the lidars.
    mark = sdf.visual("mark", pose(*mission.base_station.start), sdf.cylinder(0.2, 0.5 * LIDAR_HEIGHT_M), BASE)

    world = element(
        "world",
        "sightline",
        element("physics", "steps", kind="ignored", max_step_size=STEP_S, real_time_factor=1.0),
        *map(sdf.system, ("physics", "contact", "user-commands", "scene-broadcaster")),
        sdf.system("sensors", render_engine="ogre2"),
        element("scene", ambient=(0.6, 0.6, 0.6, 1.0), background=(1.0, 1.0, 1.0, 1.0), grid="false"),
        element("light", "sun", kind="directional", direction=(0.3, 0.4, -0.9), diffuse=(0.6, 0.6, 0.6, 1.0)),
        # The capital F avoids a clash with any peer's name.
        _fixed("Floor", *_ground(truth.floor), *wall_shapes(truth.floor)),
        _fixed(mission.base_station.name, mark),
        *(_fixed(name, *thing_shapes(thing)) for name, thing in things.items() if name not in puppets.things),
        *(robot_model(mission, name, build) for name, build in wheeled_builds(mission).items()),
        *puppet_models(puppets),
    )

    root = Element("sdf", version="1.9")
    root.append(world)
    ElementTree.indent(root)
    return f'<?xml version="1.0"?>\n{ElementTree.tostring(root, encoding="unicode")}\n'


def _fixed(name: str, *shapes: Element) -> Element:
    return element("model", name, element("link", "shapes", *shapes), static="true")


def _ground(floor: Environment) -> Iterator[Element]:
    left, bottom, right, top = (floor.unwalled or floor).polygon.bounds
    below = pose(0.5 * (left + right), 0.5 * (bottom + top), -0.1)
    slab: Value = {"box": {"size": (right - left + 1.0, top - bottom + 1.0, 0.2)}}
    yield sdf.collision("ground", below, slab, sdf.FIXED)
    yield sdf.visual("ground", below, slab, GROUND)
