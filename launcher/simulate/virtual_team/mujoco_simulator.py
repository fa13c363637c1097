"""MuJoCo as the world of a mission: contacts, wheels that slip, and scans and ranges by rays.

Rays hit people, but people push nothing. Sightline moves people along their paths regardless of obstacles, so a person
who could push would press a robot through a wall. For the same reason, an obstacle appears only when no robot is in its
place.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Final

import mujoco
import numpy as np
import shapely

from agents.driver import Pose
from agents.simulated.changing_floor import ChangingFloor
from agents.simulator import THING, WALL, Simulator, SimulatorSetup
from launcher.simulate.virtual_team.mujoco_model import (
    ANTENNA_M,
    AXLE,
    BODY_GROUP,
    CLEAR_GROUP,
    SCANNER_M,
    SOLID_GROUP,
    STEP_S,
    WHEEL_M,
    mjcf,
)
from planning.arrays import Floats
from protocol.messages import Point

AWAY_M: Final = 10.0
"""Depth below the ground at which an absent obstacle is parked."""

_SOLIDS: Final = np.isin(np.arange(6), [SOLID_GROUP, CLEAR_GROUP]).astype(np.uint8)
_SCANNED: Final = np.isin(np.arange(6), [SOLID_GROUP, BODY_GROUP]).astype(np.uint8)


class MujocoSimulator(Simulator):
    """The scenario's true floor and obstacles in MuJoCo. The seed determines the robots' first headings.

    Args:
        setup: the floor, the obstacles, the robots and the people.
        friction: the coefficient between wheels and ground. Below 0.3 the wheels slip when a robot brakes as hard as
            the team assumes.
    """

    def __init__(self, setup: SimulatorSetup, friction: float = 0.8) -> None:
        if isinstance(friction, bool) or not isinstance(friction, int | float) or not 0.01 <= friction <= 2.0:
            raise ValueError(f"friction is {friction!r}, and not a number from 0.01 to 2")

        self._setup = setup
        self._floor = ChangingFloor(setup.floor, setup.things)
        self._model = model = mujoco.MjModel.from_xml_string(mjcf(setup, friction))
        self._data = mujoco.MjData(model)

        self._bodies: dict[str, int] = {name: model.body(name).id for name in setup.robots}
        self._names = {0: WALL} | {body: name for name, body in self._bodies.items()}
        """Body → its name in contacts. Obstacles are not listed."""
        self._joints = {name: model.jnt_qposadr[model.body_jntadr[body]] for name, body in self._bodies.items()}
        """Robot → the index in ``qpos`` at which its x, y, z and heading begin."""
        self._people = {name: model.body(name).mocapid[0] for name in setup.people}
        self._things = [model.body(f"thing{index}").mocapid[0] for index in range(len(setup.things))]
        self._present = frozenset(range(len(setup.things)))
        self._contacts: set[tuple[str, str]] = set()

        rng = np.random.default_rng(setup.seed)
        for joint in self._joints.values():
            self._data.qpos[joint + 3] = rng.uniform(-math.pi, math.pi)
        self._place_things(0.0)
        mujoco.mj_forward(model, self._data)

    def step(self, until_s: float, wheels: Mapping[str, tuple[float, float]], people: Mapping[str, Point]) -> None:
        """As :meth:`Simulator.step`."""
        data = self._data
        for name, place in people.items():
            data.mocap_pos[self._people[name], :2] = place
        for number, (name, disc) in enumerate(self._setup.robots.items()):
            speed_m_s, turning_rad_s = wheels[name]
            apart_m_s = turning_rad_s * 0.5 * AXLE * disc.radius_m
            data.ctrl[2 * number : 2 * number + 2] = (
                (speed_m_s - apart_m_s) / WHEEL_M,
                (speed_m_s + apart_m_s) / WHEEL_M,
            )

        self._place_things(until_s)

        self._contacts = set()
        for _ in range(round((until_s - data.time) / STEP_S)):
            mujoco.mj_step(self._model, data)
            self._note_contacts()
        mujoco.mj_kinematics(self._model, data)  # a step leaves the geoms where they were before it

    def pose(self, robot: str) -> Pose:
        """As :meth:`Simulator.pose`."""
        x, y = self._setup.robots[robot].start
        joint = self._joints[robot]
        u, v, _, heading_rad = self._data.qpos[joint : joint + 4].tolist()
        return Pose(x + u, y + v, heading_rad)

    def scan(self, robot: str, first_rad: float, count: int, reach_m: float) -> Floats:
        """As :meth:`Simulator.scan`."""
        pose = self.pose(robot)
        angles = first_rad + np.arange(count) * math.tau / count
        rays = np.column_stack([np.cos(angles), np.sin(angles), np.zeros(count)]).ravel()
        geoms = np.empty(count, np.int32)
        ranges_m = np.empty(count)
        mujoco.mj_multiRay(
            self._model,
            self._data,
            np.array([pose.x_m, pose.y_m, SCANNER_M]),
            rays,
            _SCANNED,
            True,
            self._bodies[robot],
            geoms,
            ranges_m,
            None,
            count,
            reach_m,
        )
        return np.where((ranges_m >= 0.0) & (ranges_m <= reach_m), ranges_m, np.inf)

    def sees(self, one: Point, other: Point) -> bool:
        """As :meth:`Simulator.sees`."""
        if one == other:
            return True
        ray = np.array([other[0] - one[0], other[1] - one[1], 0.0])
        share = mujoco.mj_ray(self._model, self._data, np.array([*one, ANTENNA_M]), ray, _SOLIDS, True, -1, None)
        return not 0.0 <= share < 1.0

    def contacts(self) -> Sequence[tuple[str, str]]:
        """As :meth:`Simulator.contacts`."""
        return sorted(self._contacts)

    def _note_contacts(self) -> None:
        geoms = self._data.contact.geom
        hulls = geoms[(self._model.geom_group[geoms] == BODY_GROUP).any(axis=1)]
        for bodies in self._model.geom_bodyid[hulls].tolist():
            one, other = (self._names.get(body, THING) for body in bodies)
            self._contacts.add((one, other) if one in self._bodies else (other, one))

    def _place_things(self, time_s: float) -> None:
        due = self._floor.present(time_s)
        if due != self._present:
            self._present = frozenset(index for index in due if index in self._present or self._has_room(index))
            self._data.mocap_pos[self._things, 2] = -AWAY_M
            self._data.mocap_pos[[self._things[index] for index in self._present], 2] = 0.0

    def _has_room(self, thing: int) -> bool:
        shape = self._floor.shapes[thing]
        poses = ((self.pose(name), disc) for name, disc in self._setup.robots.items())
        return all(shape.distance(shapely.Point(pose.x_m, pose.y_m)) > disc.radius_m for pose, disc in poses)
