"""The fast world as a parallel environment of PettingZoo."""

from __future__ import annotations

from typing import Any

import numpy as np
from gymnasium.spaces import Box
from numpy.typing import NDArray
from pettingzoo import ParallelEnv

from launcher.simulate.training.episodes import Episodes, Floors
from launcher.simulate.training.picture import draw_mission
from launcher.simulate.training.team_env import METADATA, check_render_mode
from planning.arrays import Float32s
from planning.training.surroundings import FEATURES

Infos = dict[str, dict[str, Any]]


class ParallelTeamEnv(ParallelEnv):  # type: ignore[misc]  # PettingZoo has no types
    """A parallel environment of PettingZoo, in which each robot is a learner. All robots get the same reward.

    Each robot has its row of the observations and actions of :class:`TeamEnv`. Arguments and rewards are the same.
    """

    metadata = {**METADATA, "name": "sightline_team_v0"}  # noqa: RUF012 - PettingZoo's attribute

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
        self._chance = np.random.default_rng()

        self.possible_agents = [*self._episodes.robots]
        self.agents: list[str] = []
        self.observation_spaces = {name: Box(-1.0, 1.0, (FEATURES,), np.float32) for name in self.possible_agents}
        self.action_spaces = {name: Box(-1.0, 1.0, (2,), np.float32) for name in self.possible_agents}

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
        self.agents = [*self.possible_agents]
        return self._by_robot(self._episodes.draw(self._chance, options)), self._describe()

    def step(
        self, actions: dict[str, Float32s]
    ) -> tuple[dict[str, Float32s], dict[str, float], dict[str, bool], dict[str, bool], Infos]:
        """Advance by one planning period. Each robot needs an action."""
        episodes = self._episodes
        names = self.possible_agents
        observations = self._by_robot(episodes.step([actions[name] for name in names]))
        if episodes.is_over:
            self.agents = []

        rewards = dict.fromkeys(names, episodes.reward)
        truncations = dict.fromkeys(names, episodes.is_over)
        return observations, rewards, dict.fromkeys(names, False), truncations, self._describe()

    def render(self) -> NDArray[np.uint8] | None:
        """The present moment from above, if there is a render mode."""
        return None if self.render_mode is None else draw_mission(self._episodes.mission)

    def _by_robot(self, observations: Float32s) -> dict[str, Float32s]:
        return dict(zip(self.possible_agents, observations, strict=True))

    def _describe(self) -> Infos:
        return {name: self._episodes.describe() for name in self.possible_agents}
