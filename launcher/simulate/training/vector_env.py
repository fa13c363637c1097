"""The fast world as a vector environment of Gymnasium."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from copy import deepcopy
from itertools import compress
from typing import Any, Final

import numpy as np
from gymnasium.error import ResetNeeded
from gymnasium.vector import AutoresetMode, VectorEnv
from gymnasium.vector.utils import batch_space
from numpy.typing import NDArray

from agents.policies.learned.observer import read_actions
from launcher.simulate.training.episodes import Episode
from launcher.simulate.training.stages import Floors
from launcher.simulate.training.team_env import METADATA, TeamEnv
from planning.arrays import Bools, Float32s, Floats

NO_LIMIT: Final = -1
"""The value of ``max_episode_steps`` by which ``gymnasium.make`` sets no limit."""


class VectorTeamEnv(VectorEnv[Float32s, Float32s, NDArray[Any]]):
    """Many episodes of :class:`TeamEnv` that advance in one call, on one core.

    ``gymnasium.make_vec("Sightline/Team-v0", num_envs, floors=...)`` makes this environment. Its results are those of
    Gymnasium's ``SyncVectorEnv``: observations are (num_envs, k, 91), actions are (num_envs, k, 2), and each entry of
    ``info`` has a row for each episode. The episodes of one floor share the calls of the kernels, so a step is fastest
    with many episodes for each floor.

    Args:
        num_envs: the number of episodes, at least 1.
        floors: as for :class:`TeamEnv`.
        autoreset_mode: Gymnasium's ``AutoresetMode`` or its value. By default, an episode that is over restarts in the
            next step, which ignores that episode's action.
        max_episode_steps: the number of steps after which an episode is truncated, if its time is not up before.
        arguments: the other arguments of :class:`TeamEnv`.
    """

    def __init__(
        self,
        num_envs: int,
        floors: Floors,
        *,
        autoreset_mode: AutoresetMode | str = AutoresetMode.NEXT_STEP,
        max_episode_steps: int | None = None,
        **arguments: Any,
    ) -> None:
        if num_envs < 1:
            raise ValueError(f"num_envs is {num_envs}; give at least 1")
        if max_episode_steps is not None and max_episode_steps < 1 and max_episode_steps != NO_LIMIT:
            raise ValueError(f"max_episode_steps is {max_episode_steps}; give at least 1")
        self.num_envs = num_envs
        self._most_steps = math.inf if max_episode_steps is None or max_episode_steps == NO_LIMIT else max_episode_steps
        self._is_reset = np.zeros(num_envs, dtype=np.bool_)
        self.metadata = {**METADATA, "autoreset_mode": AutoresetMode(autoreset_mode)}

        first = TeamEnv(floors, **arguments)
        self._envs = [deepcopy(first) for _ in range(num_envs)]
        self._action_shape = num_envs, len(first.episode.observations), 2

        self.render_mode = first.render_mode
        self.single_observation_space = first.observation_space
        self.single_action_space = first.action_space
        self.observation_space = batch_space(first.observation_space, num_envs)
        self.action_space = batch_space(first.action_space, num_envs)

    def reset(
        self, *, seed: int | Sequence[int | None] | None = None, options: dict[str, Any] | None = None
    ) -> tuple[Float32s, dict[str, Any]]:
        """Begin all episodes, or those of the option ``"reset_mask"``. They get the seeds ``seed``, ``seed + 1``, ….

        Raises:
            ValueError: a list of seeds or the mask does not have an entry for each episode.
        """
        options = dict(options or {})
        mask = options.pop("reset_mask", [True] * self.num_envs)
        if seed is None:
            seed = [None] * self.num_envs
        elif isinstance(seed, int | np.integer):
            seed = range(seed, seed + self.num_envs)
        if not len(seed) == len(mask) == self.num_envs:
            raise ValueError(f"a list of seeds and a reset_mask need an entry for each of {self.num_envs} episodes")

        infos: dict[str, Any] = {}
        for row in np.flatnonzero(mask).tolist():
            infos = self._add_info(infos, self._envs[row].reset(seed=seed[row], options=options)[1], row)
            self._is_reset[row] = True
        return self._observe(), infos

    def step(self, actions: Float32s) -> tuple[Float32s, Floats, Bools, Bools, dict[str, Any]]:
        """Advance all episodes by one planning period.

        Raises:
            ValueError: the actions have another shape, or are not finite.
            ResetNeeded: an episode has never been reset.
            AssertionError: autoreset is disabled, and an episode that is over has not been reset.
        """
        if not self._is_reset.all():
            raise ResetNeeded("call reset() before the first step()")
        taken = read_actions(actions, self._action_shape)
        mode = self.metadata["autoreset_mode"]
        episodes = [env.episode for env in self._envs]
        restarts = self._find_ended()
        if mode is AutoresetMode.DISABLED and restarts.any():
            rows = np.flatnonzero(restarts).tolist()
            raise AssertionError(f"the episodes {rows} are over, and autoreset is disabled; call reset() for them")
        Episode.step_all([*compress(episodes, ~restarts)], taken[~restarts])

        rewards = np.array([one.reward for one in episodes]) * ~restarts
        truncations = self._find_ended() & ~restarts

        infos: dict[str, Any] = {}
        if mode is AutoresetMode.SAME_STEP:
            restarts = truncations
            for row in np.flatnonzero(restarts).tolist():
                final = {"final_obs": episodes[row].observations, "final_info": episodes[row].describe()}
                infos = self._add_info(infos, final, row)
        for env in compress(self._envs, restarts):
            env.reset()

        infos |= _stack([env.episode.describe() for env in self._envs])
        return self._observe(), rewards, np.zeros_like(truncations), truncations, infos

    def render(self) -> tuple[Any, ...]:
        """The picture of each episode, if there is a render mode."""
        return tuple(env.render() for env in self._envs)

    def _find_ended(self) -> Bools:
        return np.array([env.episode.is_over or env.episode.steps >= self._most_steps for env in self._envs])

    def _observe(self) -> Float32s:
        return np.array([env.episode.observations for env in self._envs])


def _stack(infos: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Infos with equal keys in Gymnasium's form for a batch. Its own ``_add_info`` is too slow for each step."""
    stacked: dict[str, Any] = {}
    for key, first in infos[0].items():
        values = [info[key] for info in infos]
        if isinstance(first, dict):
            stacked[key] = _stack(values)
        else:
            stacked[key] = np.array(values, dtype=object if isinstance(first, str) else None)
        stacked[f"_{key}"] = np.ones(len(infos), dtype=np.bool_)
    return stacked
