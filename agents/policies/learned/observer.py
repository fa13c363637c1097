"""Turns a situation into the observations of a trained function, and that function's actions into goals."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from agents.policies.site import Site
from agents.policies.situation import Situation
from planning.arrays import Float32s, Floats
from planning.environment.certain_sight import pulled_inside
from planning.training.surroundings import FEATURES, observe_surroundings

ACTION_M: Final = 3.0
"""An action of 1 along an axis is a goal this far away."""


class Observer:
    """Gives each robot of one mission its observation: by default, the 91 numbers of ``Observations``.

    For an observation of your own, derive a class that sets ``shape`` and overrides ``describe``. Give that class to
    the environment and to ``LearnedPolicy``. Each episode and each mission gets a new instance.

    Args:
        site: of a mission on one floor. Raises ValueError for a building with storeys.
    """

    shape: tuple[int, ...] = (FEATURES,)
    """The shape of one robot's observation. It has to be the same on all floors."""
    bounds: tuple[float, float] = (-1.0, 1.0)
    """The least and the greatest number in an observation, for the environment's space. They may be infinite."""
    site: Site
    """The map and the team."""
    robots: tuple[str, ...]
    """The name of the robot in each row of the observations and actions."""

    def __init__(self, site: Site) -> None:
        if site.environment.building is not None:
            raise ValueError("a learned policy observes one floor, and the map has storeys; choose another policy")
        self.site = site
        self.robots = tuple(site.roadmap.team.robots)

    def describe(self, situation: Situation, robots: Sequence[str]) -> ArrayLike:
        """The observations (m, ...) of the m ≥ 1 named robots, which are those that take part in the plan.

        It is called once for each plan. Keep state, such as earlier frames, in ``situation.notes``. In training, the
        situation has no request, no forecast ways, and no previous plan or relays.
        """
        site = self.site
        members = np.array([[site.base, *(situation.robots[name] for name in robots), situation.agent]], dtype=float)
        is_heard = np.array([[name not in situation.unheard for name in robots]])
        ages_s = np.array([situation.range_age_s], dtype=float)

        links = situation.links or site.roadmap.links
        found = observe_surroundings(links, site.geodesics, site.placements.radius_m, members, is_heard, ages_s)
        return found.reshape(len(robots), FEATURES)

    def observe(self, situation: Situation) -> Float32s:
        """The observations (k, ...) of the whole team. A robot that takes no part in the plan has a row of zeros.

        Raises:
            ValueError: the result of :meth:`describe` has another shape, or is not finite.
        """
        observations = np.zeros((len(self.robots), *self.shape), dtype=np.float32)
        rows = [row for row, name in enumerate(self.robots) if name in situation.robots]
        if not rows:
            return observations

        found = np.asarray(self.describe(situation, [self.robots[row] for row in rows]), dtype=np.float32)
        if found.shape != (len(rows), *self.shape):
            raise ValueError(
                f"{type(self).__name__}.describe returns the shape {found.shape}, and not {(len(rows), *self.shape)}; "
                "return a row for each robot, and set the attribute shape to the shape of a row"
            )
        if not np.isfinite(found).all():
            raise ValueError(
                f"{type(self).__name__}.describe returns numbers that are not finite; limit those that can be "
                "infinite, such as situation.range_age_s"
            )

        observations[rows] = found
        return observations


def read_actions(actions: ArrayLike, shape: tuple[int, ...]) -> Floats:
    """The actions as a new array of the ``shape``, which is (k, 2) for one team and (b, k, 2) for b teams.

    Raises:
        ValueError: the actions have another shape, or are not finite.
    """
    found = np.array(actions, dtype=np.float64)
    if found.shape != shape or not np.isfinite(found).all():
        what = "are not finite" if found.shape == shape else f"have the shape {found.shape}"
        episodes = f" in each of {shape[0]} episodes" if len(shape) > 2 else ""
        raise ValueError(f"the actions {what}; give two numbers from -1 to 1 for each of {shape[-2]} robots{episodes}")
    return found


def find_goals(site: Site, positions: ArrayLike, actions: Floats) -> Floats:
    """The goals of robots at some positions. A goal in a wall moves to the nearest free position.

    All three have the same shape (..., 2). Positions and goals are metres in the map frame.
    """
    wanted = np.add(positions, ACTION_M * actions.clip(-1.0, 1.0))
    return pulled_inside(site.geodesics.environment, wanted).reshape(actions.shape)
