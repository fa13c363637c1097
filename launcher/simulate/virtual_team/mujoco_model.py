"""The MuJoCo model of a mission, as MJCF text: walls, obstacles, robots on two wheels, and people."""

from __future__ import annotations

import math
from typing import Final

import shapely

from agents.simulated.changing_floor import sides_of
from agents.simulated.scenery import Thing
from agents.simulator import SimulatedDisc, SimulatorSetup
from planning.arrays import Floats

STEP_S: Final = 0.005
SCANNER_M: Final = 0.3
"""Height of the scanners' rays."""

ANTENNA_M: Final = 1.0
"""Height of the rays for links and ranges."""

LOW_M: Final = 0.5
"""Height of robots, and of obstacles that do not block sight."""

HIGH_M: Final = 2.0
"""Height of walls, and of obstacles that block sight."""

THICK_M: Final = 0.02
"""Thickness of the board that models a wall, behind the wall's line. A thicker board would stick out of the other side
of a thin wall."""

WHEEL_M: Final = 0.08
"""Radius of a wheel."""

AXLE: Final = 1.5
"""Distance between the wheels, in radii of the robot."""

# A ray selects what it can hit by these groups of geoms.
SOLID_GROUP: Final = 0  # walls and obstacles
BODY_GROUP: Final = 1  # robots and people
GROUND_GROUP: Final = 2  # ground and wheels
CLEAR_GROUP: Final = 3  # obstacles that scanners do not see

# Two geoms collide if the type of one shares a bit with the affinity of the other.
_SOLID: Final = 'contype="0" conaffinity="1" condim="1"'
_HULL: Final = f'contype="1" conaffinity="1" condim="1" group="{BODY_GROUP}"'


def mjcf(setup: SimulatorSetup, friction: float) -> str:
    """Return the model. Each robot and person is a body with their name, and obstacle i is the body ``thing<i>``."""
    things = "".join(_thing(f"thing{index}", thing) for index, thing in enumerate(setup.things))
    people = "".join(
        f'<body name="{name}" mocap="true" pos="{disc.start[0]} {disc.start[1]} 0"><geom type="cylinder" '
        f'size="{disc.radius_m} 0.9" pos="0 0 0.9" contype="0" conaffinity="0" group="{BODY_GROUP}"/></body>'
        for name, disc in setup.people.items()
    )

    robots = "".join(_robot(name, disc, friction) for name, disc in setup.robots.items())
    meshes = "".join(_prism(name, disc) for name, disc in setup.robots.items() if disc.footprint)
    motors = "".join(
        f'<velocity joint="{name}/{side}" kv="5" forcerange="-6 6"/>'
        for name in setup.robots
        for side in ("left", "right")
    )

    return f"""<mujoco>
  <compiler angle="radian"/>
  <option timestep="{STEP_S}" integrator="implicitfast" cone="elliptic"/>
  <default><geom solref="0.01 1"/></default>
  <asset>{meshes}</asset>
  <worldbody>
    <geom type="plane" size="0 0 1" contype="0" conaffinity="2" friction="0 0 0" group="{GROUND_GROUP}"/>
    {_boards(setup.floor.walls, HIGH_M, SOLID_GROUP)}{things}{people}{robots}
  </worldbody>
  <actuator>{motors}</actuator>
</mujoco>"""


def _thing(name: str, thing: Thing) -> str:
    height_m = HIGH_M if thing.stops_sight else LOW_M
    group = SOLID_GROUP if thing.stops_scans else CLEAR_GROUP
    return (
        f'<body name="{name}" mocap="true">{_boards(sides_of(shapely.Polygon(thing.outline)), height_m, group)}</body>'
    )


def _boards(walls: Floats, height_m: float, group: int) -> str:
    """Return a box for each wall (w, 2, 2). The box lies to the right of the wall's line, which is the solid side."""
    boxes = []
    for (x0, y0), (x1, y1) in walls.tolist():
        angle = math.atan2(y1 - y0, x1 - x0)
        half_m = 0.5 * THICK_M
        x, y = 0.5 * (x0 + x1) + half_m * math.sin(angle), 0.5 * (y0 + y1) - half_m * math.cos(angle)
        if length_m := math.hypot(x1 - x0, y1 - y0):
            boxes.append(
                f'<geom type="box" size="{0.5 * length_m} {half_m} {0.5 * height_m}" pos="{x} {y} {0.5 * height_m}" '
                f'euler="0 0 {angle}" {_SOLID} group="{group}"/>'
            )
    return "".join(boxes)


def _prism(name: str, disc: SimulatedDisc) -> str:
    """The mesh over a footprint. MuJoCo takes its convex hull."""
    corners = " ".join(f"{x} {y} {z}" for x, y in disc.footprint for z in (0.03, LOW_M))
    return f'<mesh name="{name}" vertex="{corners}"/>'


def _robot(name: str, disc: SimulatedDisc, friction: float) -> str:
    """An upright cylinder or prism of 12 kg on two wheels. Its joints keep it from tipping, as casters would."""
    wheels = "".join(
        f'<body pos="0 {sign * 0.5 * AXLE * disc.radius_m} {WHEEL_M}">'
        f'<joint name="{name}/{side}" axis="0 1 0" armature="0.01"/>'
        f'<geom type="sphere" size="{WHEEL_M}" mass="0.5" contype="2" conaffinity="0" friction="{friction} 0 0" '
        f'group="{GROUND_GROUP}"/></body>'
        for side, sign in (("left", 1.0), ("right", -1.0))
    )
    cylinder = f'type="cylinder" size="{disc.radius_m}" fromto="0 0 0.03 0 0 {LOW_M}"'
    shape = f'type="mesh" mesh="{name}"' if disc.footprint else cylinder
    slides = "".join(f'<joint type="slide" axis="{axis}"/>' for axis in ("1 0 0", "0 1 0", "0 0 1"))
    return (
        f'<body name="{name}" pos="{disc.start[0]} {disc.start[1]} 0">{slides}<joint axis="0 0 1"/>'
        f'<geom {shape} mass="12" {_HULL}/>{wheels}</body>'
    )
