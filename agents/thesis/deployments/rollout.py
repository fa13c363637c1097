"""The rollout of a proposed deployment: it simulates the next seconds, to see for how long the chain holds."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import numpy as np

from agents.policies.whereabouts import Whereabouts
from agents.thesis.deployments.constants import ROLLOUT
from planning.arrays import Bools, Floats
from planning.links.chain_holds import chain_holds
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length, walk
from protocol.messages import Placement, Point


class Prospect:
    """Predicts how long a moving team keeps the base station connected to the person, for each possible path.

    Args:
        links: the link model.
        agent: the person's whereabouts, with p paths.
        agent_speed_m_s: the person's speed on those paths.
        routers: (R, 2) float, metres: the positions of the routers.
        routers_see: whether a chain may end at a router.
    """

    def __init__(
        self,
        links: LinkModel,
        agent: Whereabouts,
        agent_speed_m_s: float,
        routers: Floats,
        *,
        routers_see: bool,
    ) -> None:
        self._constants = ROLLOUT
        self._links = links
        self._routers = routers
        self._blind = 0 if routers_see else len(routers)
        step_s = self._constants.step_s
        self.times_s = np.arange(step_s, self._constants.foresight_s + step_s / 2, step_s)
        """(t,) float: the moments that are checked, seconds from now."""
        self._discounts = np.exp(-self.times_s / self._constants.fading_s)
        """The discount factor of each moment, (t,)."""
        self._chances = agent.chances
        self._agent = np.stack([walk(way, self.times_s * agent_speed_m_s) for way in agent.ways])

    def holds(self, team: Floats) -> Bools:
        """Return whether the chain holds, (p, t), on each path at each moment.

        Args:
            team: positions in metres, base station first, (t, k, 2) float. They are the same on all the person's paths.
        """
        return self._holds(team, self._agent)

    def holds_at_last(self, team: Sequence[Point]) -> Bools:
        """Return whether the chain holds at the last moment, (p,), if the team stands at these positions by then."""
        return self._holds(np.array([team]), self._agent[:, -1:])[:, 0]

    def _holds(self, team: Floats, agent: Floats) -> Bools:
        routers = np.broadcast_to(self._routers, (len(team), *self._routers.shape))
        everybody = np.concatenate((team, routers), axis=1) if len(self._routers) else team
        return chain_holds(self._links, everybody, agent, self._blind)

    def value(self, holds: Bools) -> Floats:
        """Return the discounted seconds for which the chain holds on each path, (p,). ``holds`` is (p, t)."""
        return np.array([self._constants.step_s * float(self._discounts[row].sum()) for row in holds])

    def expect(self, worth_s: Floats) -> float:
        """Return the mean of one value for each path, (p,), weighted by the paths' probabilities."""
        return float(self._chances @ worth_s)

    def worth(self, team: Floats) -> float:
        """Return the expected seconds of contact for a team as in :meth:`holds`, less the cost of a final break."""
        holds = self.holds(team)
        broken_s = self._constants.rest * self._constants.hopeless_s
        return self.expect(self.value(holds) - broken_s * ~holds[:, -1])


class Rollout:
    """Compares different choices of relays, all from the same start state.

    Args:
        links: the link model.
        geodesics: shortest paths of the robots.
        base: position of the base station.
        agent: the person's whereabouts.
        robots: the robots' positions, in free space.
        agent_speed_m_s: speed of the person on their paths.
        robot_speed_m_s: speed of the robots on shortest paths.
        routers: (R, 2) float, metres: the positions of the routers.
        routers_see: whether a chain may end at a router.
        alone: whether only the relays count for the chain. Otherwise any robot in a useful position counts too.
    """

    def __init__(
        self,
        links: LinkModel,
        geodesics: GeodesicMap,
        base: Point,
        agent: Whereabouts,
        robots: Mapping[str, Point],
        *,
        agent_speed_m_s: float,
        robot_speed_m_s: float,
        routers: Floats,
        routers_see: bool,
        alone: bool = False,
    ) -> None:
        self._alone = alone
        self._constants = ROLLOUT
        self._prospect = Prospect(links, agent, agent_speed_m_s, routers, routers_see=routers_see)
        self._geodesics = geodesics
        self._base = base
        self._robots = robots
        self._driven_m = self._prospect.times_s * robot_speed_m_s
        self._robot_speed_m_s = robot_speed_m_s
        self._ways: dict[tuple[str, Point], Floats] = {}

    def worth(self, relays: Sequence[Placement]) -> float:
        """Return the value of sending these relays, in expected seconds of contact.

        The relays drive to their goals. All other robots stay where they are.

        Complexity: one shortest path for each new pair of robot and goal; O(p t k² s) for t moments on p paths, k
        robots, and the s triangles that a line of sight passes.
        """
        places = {relay.robot: relay.position for relay in relays}
        tracks = [np.broadcast_to(self._base, (len(self._driven_m), 2))]
        for name, place in self._robots.items():
            if name in places:
                tracks.append(walk(self._path_to(name, places[name]), self._driven_m))
            elif not self._alone:
                tracks.append(np.broadcast_to(place, (len(self._driven_m), 2)))

        holds = self._prospect.holds(np.stack(tracks, axis=1))
        worth_s = self._prospect.value(holds) - self._constants.relay_s * len(relays)
        broken = ~holds[:, -1]
        if broken.any():
            worth_s -= self._constants.rest * np.where(broken, self._broken_after_s(places), 0.0)
        return self._prospect.expect(worth_s)

    def _broken_after_s(self, places: Mapping[str, Point]) -> Floats:
        """The time (p,) for which the chain stays broken after the last moment, if it is broken then."""
        farthest_m = max((length(self._path_to(name, place)) for name, place in places.items()), default=0.0)
        hopeless_s = self._constants.hopeless_s
        arrives_s = min(max(farthest_m / self._robot_speed_m_s - self._constants.foresight_s, 0.0), hopeless_s)
        return np.where(self._prospect.holds_at_last([self._base, *places.values()]), arrives_s, hopeless_s)

    def _path_to(self, name: str, place: Point) -> Floats:
        if (name, place) not in self._ways:
            self._ways[name, place] = self._geodesics.path(self._robots[name], place)
        return self._ways[name, place]


class Haste:
    """Replaces a rollout when the goals are near. The sooner all members approach their goals, the higher the value.

    Args:
        goals: the goals of the k members, metres.
        speed_m_s: the robots' speed.
    """

    def __init__(self, goals: Sequence[Point], speed_m_s: float) -> None:
        self._goals = np.array(goals)
        self._speed_m_s = speed_m_s
        self.times_s = np.array([0.6, 1.2, 1.8])  # later stages are hardly ever released

    def worth(self, team: Floats) -> float:
        """Return minus the members' total remaining driving time, averaged over their positions (t, k, 2), metres."""
        return -float(np.hypot(*(team - self._goals).T).sum()) / len(team) / self._speed_m_s
