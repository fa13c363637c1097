"""Elements of SDFormat, the XML of Gazebo's worlds. Units are metres, kilograms and radians."""

from __future__ import annotations

from typing import Final, TypeAlias
from xml.etree.ElementTree import Element

Value: TypeAlias = str | float | tuple[float, ...] | dict[str, "Value"]
Colour: TypeAlias = tuple[float, float, float]

FIXED = 0x0001
EVERYTHING = 0xFFFF
"""Two shapes collide if their masks share a bit. These are the masks of the building and of the robots."""

LIDAR_HEIGHT_M: Final = 0.2


def element(tag: str, name: str = "", /, *children: Element, kind: str = "", **values: Value) -> Element:
    """An element with the attributes ``name`` and ``type``, a child for each value, and further children."""
    made = Element(tag, {key: text for key, text in (("name", name), ("type", kind)) if text})
    made.extend([*(_child(key, value) for key, value in values.items()), *children])
    return made


def _child(tag: str, value: Value) -> Element:
    child = Element(tag)
    if isinstance(value, dict):
        child.extend([_child(key, inner) for key, inner in value.items()])
    elif isinstance(value, str):
        child.text = value
    else:
        child.text = " ".join(f"{number:.12g}" for number in (value if isinstance(value, tuple) else (value,)))
    return child


def pose(x: float = 0.0, y: float = 0.0, z: float = 0.0, yaw: float = 0.0) -> tuple[float, ...]:
    """An upright pose."""
    return x, y, z, 0.0, 0.0, yaw


def system(name: str, /, **values: Value) -> Element:
    """One of Gazebo's own plug-ins, by a name such as ``diff-drive``."""
    plugin = element("plugin", f"gz::sim::systems::{name.title().replace('-', '')}", kind="", **values)
    plugin.set("filename", f"gz-sim-{name}-system")
    return plugin


def inertial(mass: float, moment: float) -> Element:
    """A mass at the link's origin, with the same moment of inertia about each axis."""
    return element("inertial", mass=mass, inertia={"ixx": moment, "iyy": moment, "izz": moment})


def cylinder(radius: float, length: float) -> Value:
    """The geometry of an upright cylinder."""
    return {"cylinder": {"radius": radius, "length": length}}


def visual(name: str, at: Value, geometry: Value, colour: Colour) -> Element:
    """A shape that cameras and lidars see."""
    material: Value = {"ambient": (*colour, 1.0), "diffuse": (*colour, 1.0)}
    return element("visual", f"{name}_visual", pose=at, geometry=geometry, material=material)


def collision(name: str, at: Value, geometry: Value, mask: int = EVERYTHING, friction: float = 1.0) -> Element:
    """A shape that stops bodies."""
    surface: Value = {"contact": {"collide_bitmask": mask}, "friction": {"ode": {"mu": friction, "mu2": friction}}}
    return element("collision", name, pose=at, geometry=geometry, surface=surface)
