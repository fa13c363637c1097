"""The fast world as an environment of Gymnasium."""

from __future__ import annotations

from typing import Any

import gymnasium
import numpy as np
from gymnasium.spaces import Box
from numpy.typing import NDArray

from launcher.simulate.training.episodes import Episodes, Floors
from launcher.simulate.training.picture import draw_mission
from planning.arrays import Float32s
from planning.training.surroundings import FEATURES

METADATA = {"render_modes": ["rgb_array"], "render_fps": 10}


class TeamEnv(gymnasium.Env[Float32s, Float32s]):
    """An environment of Gymnasium in which one learner steers all k robots.

    A step is one planning period. Observations (k, 91) and actions (k, 2) are those of
    :class:`~agents.policies.LearnedPolicy`. The reward is 1 if the person is in contact after the step, and else 0.
    ``info`` has ``contact``, ``person_seen``, the share ``robots_joined`` with a route to the base station,
    ``driven_m``, ``time_s`` and ``floor``.

    ``reset`` draws a floor and a walk, unless its ``options`` give a ``"floor"`` by name, or a mission's ``"seed"``.
    After the import, ``gymnasium.make("Sightline/Team-v0", floors=...)`` makes this environment too.

    Args:
        floors: scenarios, maps or folders of them, as ``sightline evaluate`` takes them.
        robots: the size of the team. By default, the scenarios' size is used, and all scenarios must then state the
            same size.
        duration_s: the length of an episode. By default, each scenario's duration is used, or 90 s if it states none.
        render_mode: ``"rgb_array"`` or None.

    Raises:
        ScenarioFault: a floor cannot be read or run in the fast world, or the teams differ in size.
    """

    metadata = METADATA

    def __init__(
        self,
        floors: Floors,
        *,
        robots: int | None = None,
        duration_s: float | None = None,
        render_mode: str | None = None,
    ) -> None:
        self.render_mode = check_render_mode(render_mode)
        self._episodes = Episodes(floors, robots, duration_s)
        rows = len(self._episodes.robots)
        self.observation_space = Box(-1.0, 1.0, (rows, FEATURES), np.float32)
        self.action_space = Box(-1.0, 1.0, (rows, 2), np.float32)

    def reset(
        self, *, seed: int | None = None, options: dict[str, Any] | None = None
    ) -> tuple[Float32s, dict[str, Any]]:
        """Begin an episode. Equal seeds and actions give equal episodes."""
        super().reset(seed=seed)
        return self._episodes.draw(self.np_random, options), self._episodes.describe()

    def step(self, action: Float32s) -> tuple[Float32s, float, bool, bool, dict[str, Any]]:
        """Advance by one planning period. An episode ends only because its time is up."""
        episodes = self._episodes
        observations = episodes.step(action)
        return observations, episodes.reward, False, episodes.is_over, episodes.describe()

    def render(self) -> NDArray[np.uint8] | None:
        """The present moment from above, if there is a render mode."""
        return None if self.render_mode is None else draw_mission(self._episodes.mission)


def check_render_mode(render_mode: str | None) -> str | None:
    """Return the render mode. Raise ValueError if the environments do not support that mode."""
    if render_mode not in (None, "rgb_array"):
        raise ValueError(f"render_mode is {render_mode!r}; give 'rgb_array' or None")
    return render_mode


gymnasium.register("Sightline/Team-v0", f"{__name__}:TeamEnv")
