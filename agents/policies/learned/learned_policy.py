"""The adapter that makes a trained function an ordinary policy."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from agents.policies.learned.observer import Observer, find_goals, read_actions
from agents.policies.site import Site
from agents.policies.situation import PlannedPosts, Posts, Situation
from protocol.messages import ChainReason, Placement, Plan, Point


class LearnedPolicy:
    """A policy that asks a function which was trained in an environment of the fast world.

    Derive your policy from this class, and load your model in its constructor.

    Args:
        site: of a mission on one floor.
        act: takes the observations (k, 91) of the team's k robots, and returns their actions (k, 2). An action is the
            offset from a robot to its goal in the map frame, from -1 to 1 for -3 to 3 m. A goal in a wall moves to the
            nearest free position. A robot that has failed or is sent elsewhere has a row of zeros.
        observer: the class of the observer with which the function was trained, if that was not the default.
        stateful: whether the function keeps state between plans, as a recurrent network does. It is then called as
            ``act(observations, state)``, and returns the actions and the next state. The state is None at the first
            plan, for a new leader, and after each revision of the map.
    """

    def __init__(
        self,
        site: Site,
        act: Callable[..., Any],
        *,
        observer: Callable[[Site], Observer] = Observer,
        stateful: bool = False,
    ) -> None:
        self._site = site
        self._act = act
        self._observer = observer(site)
        self._is_stateful = stateful

    def plan(self, situation: Situation) -> Posts:
        """The goals of the function's actions. The robots on the shortest chain over these goals count as relays."""
        observations = self._observer.observe(situation)
        if self._is_stateful:
            # All simulated peers share this instance, so the state belongs into the leader's notes.
            actions, situation.notes[LearnedPolicy] = self._act(observations, situation.notes.get(LearnedPolicy))
        else:
            actions = self._act(observations)

        names = self._observer.robots
        positions = [situation.robots.get(name, self._site.base) for name in names]
        wanted = find_goals(self._site, positions, read_actions(actions, (len(names), 2)))
        found = zip(names, wanted.tolist(), strict=True)
        goals = {name: (x, y) for name, (x, y) in found if name in situation.robots}

        relays = self._find_relays(goals, situation.agent)
        edges, routers = ((), ()) if relays is None else self._site.routing.links(relays, situation.whereabouts)
        chain = dict(relays or ())
        placements = [Placement(robot=name, position=goal) for name, goal in chain.items()]
        placements += [
            Placement(robot=name, position=at, spare=True) for name, at in goals.items() if name not in chain
        ]

        plan = Plan(
            placements=tuple(placements),
            edges=edges,
            routers=routers,
            cost=0.0,
            relays_needed=len(chain),
            why=ChainReason(agent=situation.agent),
        )
        return PlannedPosts.of(plan, short_moves=True)

    def _find_relays(self, goals: Mapping[str, Point], person: Point) -> list[tuple[str, Point]] | None:
        """The fewest robots whose goals join the base station to the person, from there outward; None if none do."""
        import networkx as nx  # imported late: that takes a quarter of a second, and every policy imports this module

        members = [("", self._site.base), *goals.items(), ("", person)]
        positions = [position for _, position in members]
        links = nx.from_numpy_array(self._site.roadmap.links.linked(positions, positions))
        with suppress(nx.NetworkXNoPath):
            return [members[row] for row in nx.shortest_path(links, 0, len(members) - 1)[1:-1]]
        return None
