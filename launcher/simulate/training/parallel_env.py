"""The fast world as a parallel environment of PettingZoo."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import numpy as np
from gymnasium.spaces import Box
from numpy.typing import NDArray
from pettingzoo import ParallelEnv

from agents.policies import Observer, Site
from launcher.simulate.training.episodes import Episodes
from launcher.simulate.training.picture import draw_mission
from launcher.simulate.training.stages import Floors, prepare_stages
from launcher.simulate.training.team_env import METADATA, check_render_mode
from planning.arrays import Float32s

Infos = dict[str, dict[str, Any]]


class ParallelTeamEnv(ParallelEnv):  # type: ignore[misc]  # PettingZoo has no types
    """A parallel environment of PettingZoo, in which each robot is a learner. All robots get the same reward.

    Each robot has its row of the observations and actions of :class:`TeamEnv`. Arguments, options, rewards,
    ``info`` and copies are the same.
    """

    metadata = {**METADATA, "name": "sightline_team_v0"}  # noqa: RUF012 - PettingZoo's attribute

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
        self._episode = episodes.draw(np.random.default_rng(0))
        self._chance: np.random.Generator | None = None
        """None until a seed is given, so that copies share no generator's state."""

        self.possible_agents = [*episodes.robots]
        self.agents: list[str] = []
        self.observation_spaces = {name: Box(*episodes.bounds, episodes.shape, np.float32) for name in episodes.robots}
        self.action_spaces = {name: Box(-1.0, 1.0, (2,), np.float32) for name in episodes.robots}

        low, high = episodes.bounds
        self.state_space = Box(min(low, -1.0), max(high, 1.0), self.state().shape, np.float32)

    def observation_space(self, agent: str) -> Box:
        """The space of a robot's observation."""
        return self.observation_spaces[agent]

    def action_space(self, agent: str) -> Box:
        """The space of a robot's action."""
        return self.action_spaces[agent]

    def reset(
        self, seed: int | None = None, options: dict[str, Any] | None = None
    ) -> tuple[dict[str, Float32s], Infos]:
        """Begin an episode. Equal seeds and actions give equal episodes."""
        if seed is not None:
            self._chance = np.random.default_rng(seed)
        self._episode = self._episodes.draw(self._chance or np.random.default_rng(), options)
        self.agents = [*self.possible_agents]
        return self._observe(), self._describe()

    def step(
        self, actions: dict[str, Float32s]
    ) -> tuple[dict[str, Float32s], dict[str, float], dict[str, bool], dict[str, bool], Infos]:
        """Advance by one planning period. Each robot needs an action."""
        episode = self._episode
        names = self.possible_agents
        episode.step([actions[name] for name in names])
        if episode.is_over:
            self.agents = []

        rewards = dict.fromkeys(names, episode.reward)
        truncations = dict.fromkeys(names, episode.is_over)
        return self._observe(), rewards, dict.fromkeys(names, False), truncations, self._describe()

    def state(self) -> Float32s:
        """The global state for a centralised critic, as one vector in ``state_space``.

        It begins with the observations of all robots. Three true numbers follow for each robot, and then for the
        person: the offset from the base station / the floor's longer side, and whether there is a route to it.
        """
        return np.concatenate([self._episode.observations.ravel(), self._episode.encode_truth().ravel()])

    def render(self) -> NDArray[np.uint8] | None:
        """The present moment from above, if there is a render mode."""
        return None if self.render_mode is None else draw_mission(self._episode.mission)

    def _observe(self) -> dict[str, Float32s]:
        """Each robot's observation. It is a copy, so that a learner which changes it does not change the state."""
        return dict(zip(self.possible_agents, self._episode.observations.copy(), strict=True))

    def _describe(self) -> Infos:
        return {name: self._episode.describe() for name in self.possible_agents}
