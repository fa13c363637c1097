"""The models of :mod:`agents.simulated.puppets`: chains of sliding joints, each of which follows a topic."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import cycle
from typing import Final
from xml.etree.ElementTree import Element

from agents.simulated.legs import LEG
from agents.simulated.puppets import Puppets, joint_topic
from launcher.simulate.gazebo import sdf
from launcher.simulate.gazebo.robot_model import AGENT_HULL, HULL_M, SKID_M
from launcher.simulate.gazebo.sdf import element, pose
from launcher.simulate.gazebo.walls import thing_shapes
from protocol.messages import Point

LEG_M = 0.85
TRUNK_M = 0.6
HEAD_M = 0.11
"""The lengths of leg and trunk, and the radius of the head."""

JOINT_M_S: Final = 10.0
"""The greatest speed of a joint."""

JACKET = (0.95, 0.45, 0.1)
TROUSERS = (0.15, 0.17, 0.25)
HELMET = (0.95, 0.85, 0.2)


def puppet_models(puppets: Puppets) -> Iterator[Element]:
    """A model for each puppet, as it is when the mission begins."""
    first = puppets.joints(0.0)
    # Each puppet gets one bit of the collision mask. So it collides with robots, but not with walls or with the next 14
    # puppets.
    masks = cycle(1 << bit for bit in range(1, 16))

    for name, disc in puppets.people.items():
        person = _Puppet(name, disc.start, first)
        mask = next(masks)
        body = _hull(disc.radius_m, mask) if name in puppets.robots else _trunk(disc.radius_m)
        trunk = person.slide(person.slide(person.slide("anchor", "x"), "y"), "z", body)
        leg = "leg", pose(z=0.5 * LEG_M), sdf.cylinder(LEG * disc.radius_m, LEG_M)
        for sign in () if name in puppets.robots else (1, -1):
            shapes = sdf.collision(*leg, mask), sdf.visual(*leg, TROUSERS)
            person.slide(person.slide(trunk, "leg_x", sign=sign), "leg_y", shapes, sign)
        yield person.model

    for name, thing in puppets.things.items():
        puppet = _Puppet(name, (0.0, 0.0), first)
        puppet.slide("anchor", "z", thing_shapes(thing, next(masks)))
        yield puppet.model


def _hull(radius_m: float, mask: int) -> Iterator[Element]:
    hull = "hull", pose(z=SKID_M + 0.5 * HULL_M), sdf.cylinder(radius_m, HULL_M)
    yield sdf.collision(*hull, mask)
    yield sdf.visual(*hull, AGENT_HULL)


def _trunk(radius_m: float) -> Iterator[Element]:
    yield sdf.visual("trunk", pose(z=LEG_M + 0.5 * TRUNK_M), sdf.cylinder(radius_m, TRUNK_M), JACKET)
    yield sdf.visual("head", pose(z=LEG_M + TRUNK_M + HEAD_M), {"sphere": {"radius": HEAD_M}}, HELMET)


class _Puppet:
    """Builds one model, whose link ``anchor`` is fixed at its start. ``first`` has each topic's first position."""

    def __init__(self, name: str, start: Point, first: Mapping[str, float]) -> None:
        self._name = name
        self._first = first
        fixing = element("joint", "fixing", kind="fixed", parent="world", child="anchor")
        self.model = element("model", name, element("link", "anchor"), fixing, pose=pose(*start))

    def slide(self, parent: str, joint: str, shapes: Iterable[Element] = (), sign: int = 1) -> str:
        """Add a sliding link, and return the link's name.

        The end of the joint's name says along which axis the link slides.
        """
        own = joint if sign > 0 else f"mirrored_{joint}"
        topic = joint_topic(self._name, joint)
        link = f"{own}_link"
        axis = tuple(sign * joint.endswith(one) for one in "xyz")
        controller = sdf.system(
            "joint-position-controller",
            joint_name=own,
            topic=topic,
            initial_position=self._first[topic],
            use_velocity_commands="true",
            cmd_max=JOINT_M_S,
        )
        slider = element("joint", own, kind="prismatic", parent=parent, child=link, axis={"xyz": axis})
        self.model.extend([element("link", link, *shapes), slider, controller])
        return link
