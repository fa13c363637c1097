"""The fast world as an environment of Gymnasium."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from typing import Any, Final

import gymnasium
import numpy as np
from gymnasium.spaces import Box
from numpy.typing import NDArray

from agents.policies import Observer, Site
from launcher.simulate.training.episodes import Episodes
from launcher.simulate.training.picture import draw_mission
from launcher.simulate.training.stages import Floors, prepare_stages
from planning.arrays import Float32s

METADATA = {"render_modes": ["rgb_array"], "render_fps": 10}

SET_BY_HAND: Final = -1
"""Gymnasium's ``np_random_seed`` after a user has assigned a generator to ``np_random``."""


class TeamEnv(gymnasium.Env[Float32s, Float32s]):
    """An environment of Gymnasium in which one learner steers all k robots.

    A step is one planning period. Observations (k, 91) and actions (k, 2) are those of
    :class:`~agents.policies.LearnedPolicy`. The reward is 1 if the person is in contact after the step, and else 0.
    ``info`` has ``contact``, ``person_seen``, the share ``robots_joined`` with a route to the base station,
    ``driven_m``, ``time_s`` and ``floor``. For a reward of your own, its ``positions`` has the true position (2,) of
    ``"base"``, of each robot and of ``"agent"``, in metres in the map frame.

    ``reset`` draws a floor and a walk, unless its ``options`` give a ``"floor"`` by name, or a mission's ``"seed"``.
    Floors that share a name are called by their paths. The option ``"draw_starts"`` overrides the argument.

    A copy or a pickle goes on with the present episode, and costs about as much as that episode's steps so far. Its
    later episodes are its original's only if the original has got a seed. After the import,
    ``gymnasium.make("Sightline/Team-v0", floors=...)`` makes this environment too.

    Args:
        floors: scenarios, maps or folders of them, as ``sightline evaluate`` takes them.
        robots: the size of the team. By default, the scenarios' size is used, and all scenarios must then state the
            same size.
        duration_s: the length of an episode. By default, each scenario's duration is used, or 90 s if it states none.
        render_mode: ``"rgb_array"`` or None.
        observer: a class derived from :class:`~agents.policies.Observer`, which replaces the 91 numbers.
        draw_starts: whether the robots and the person start at random positions, each with a route to the base
            station. The base station and the routers stay, and so does a member for which no such position is found.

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
        observer: Callable[[Site], Observer] = Observer,
        draw_starts: bool = False,
    ) -> None:
        self.render_mode = check_render_mode(render_mode)
        self._episodes = episodes = Episodes(prepare_stages(floors, robots, duration_s), observer, draw_starts)
        self.episode = episodes.draw(np.random.default_rng(0))
        self._is_seeded = False

        rows = len(episodes.robots)
        self.observation_space = Box(*episodes.bounds, (rows, *episodes.shape), np.float32)
        self.action_space = Box(-1.0, 1.0, (rows, 2), np.float32)

    def reset(
        self, *, seed: int | None = None, options: dict[str, Any] | None = None
    ) -> tuple[Float32s, dict[str, Any]]:
        """Begin an episode. Equal seeds and actions give equal episodes."""
        # Without a seed, each episode gets fresh entropy. Otherwise copies would share their generator's state.
        self._is_seeded |= seed is not None or self.np_random_seed == SET_BY_HAND
        super().reset(seed=seed if self._is_seeded else secrets.randbits(64))

        self.episode = self._episodes.draw(self.np_random, options)
        return self.episode.observations, self.episode.describe()

    def step(self, action: Float32s) -> tuple[Float32s, float, bool, bool, dict[str, Any]]:
        """Advance by one planning period. An episode ends only because its time is up."""
        episode = self.episode
        episode.step(action)
        return episode.observations, episode.reward, False, episode.is_over, episode.describe()

    def render(self) -> NDArray[np.uint8] | None:
        """The present moment from above, if there is a render mode."""
        return None if self.render_mode is None else draw_mission(self.episode.mission)


def check_render_mode(render_mode: str | None) -> str | None:
    """Return the render mode. Raise ValueError if the environments do not support that mode."""
    if render_mode not in (None, "rgb_array"):
        raise ValueError(f"render_mode is {render_mode!r}; give 'rgb_array' or None")
    return render_mode


gymnasium.register(
    "Sightline/Team-v0", f"{__name__}:TeamEnv", vector_entry_point=f"{__package__}.vector_env:VectorTeamEnv"
)
