"""Sightline's own policy: a receding-horizon planner that gives each robot a move of a few metres twice a second.

It forecasts where the person may walk, lets each robot take its cheapest move
(:mod:`agents.policies.foresight.choice`), and reads the chain off the goals (:mod:`agents.policies.foresight.chain`).
Features are no special cases here:

==================  ==========================================================================
router, node        a link of the link model
dead link, reach    a link that the link model refuses
radio quality       a cost term
second chain        a cost term
meeting place       a target that stands and is not ranged
far person          goals that make no chain yet; they are ordered all the same
too few robots      the aim is the farthest stop towards the person that the robots can reach
unexplored space    a cost term
person who stands   a cost term that draws robots to posts with good angles
crew                a scene for each person, whose costs the robots of that branch pay
large floor         the fine lattice exists only around the robots
==================  ==========================================================================
"""

from __future__ import annotations

from typing import Final

import numpy as np

from agents.policies.foresight.chain import ChainReader
from agents.policies.foresight.lineup import line_up
from agents.policies.foresight.scene_maker import DURING, SceneMaker, goals_of, keep
from agents.policies.foresight.tree_planner import TreePlanner
from agents.policies.policy import PlannedPosts, Situation
from agents.policies.request import PlanRequest
from agents.policies.site import Site
from agents.tracking.constants import SEARCH
from planning.environment.certain_sight import pulled_inside
from protocol.messages import Branch, ChainReason, Plan


class Foresight:
    """Plans the next moves of a team on one site. Every answer is a function of its arguments alone."""

    pursues_s: Final = SEARCH.pursued_s
    """For so long it follows the track of a person whom nobody ranges, before the team searches."""

    def __init__(self, site: Site) -> None:
        self._site, self._roadmap = site, site.roadmap
        self._mission, self._scenes = site.roadmap.mission, SceneMaker(site)
        self._trees = TreePlanner(site, self._scenes, self.pursues_s)

    def plan(self, situation: Situation) -> PlannedPosts:
        """The next goal of each robot, the chain or the tree that they make there, and the costs of their moves."""
        request, maker = situation.plan_request, self._scenes
        if not situation.robots:
            return PlannedPosts.of(self._plan_without_robots(request))
        if self._mission.crew:
            return self._trees.plan(situation)
        target = request.target
        if target.position is None or request.lost_for_s >= self.pursues_s:
            return self._site.search(situation, keeps_relays=True)
        forecast, team = maker.forecast(target), line_up(situation, request, maker.model.lead_s)
        moves, stops = maker.model.list_moves(team, forecast.during(slice(DURING)))
        (person,) = maker.expect(request, stops, [forecast], len(moves))
        serving = [name for name in situation.robots if name not in request.homeward]
        scene = maker.stage(situation, team, moves, person, serving, 1.0)
        chosen = maker.choose([scene], situation, {target.name: request.memory.of_policy})
        return PlannedPosts.of(
            ChainReader(scene, request, self._mission.base_station.name, goals_of(chosen)).plan(person.relays_needed),
            short_moves=True,
            costs={name: move.costs for name, move in chosen.items()},
            memory=keep(scene, chosen),
            attended=[target.name] if scene.ranging_posts else [],
        )

    def _plan_without_robots(self, request: PlanRequest) -> Plan:
        """The base station alone, with its link to each person to whom that may hold."""
        base, edges, needs = self._mission.base_station, [], {}
        for target in request.targets:
            possible = target.announced_path[:1] if target.region is None else target.region.samples
            inside = pulled_inside(request.links.sight, possible)
            holds = not possible or np.any(request.links.direct(base.start, inside))
            needs[target.name] = 0 if holds else max(int(self._roadmap.relays_needed(inside[:1])[0]), 0)
            edges += [(base.name, target.name)] if holds else []
        branches = (
            Branch(agent=name, state="given_up" if needed else "kept", relays_needed=needed)
            for name, needed in needs.items()
            if self._mission.crew
        )
        return Plan(
            placements=(),
            edges=tuple(edges),
            cost=0.0,
            relays_needed=max(needs.values()),
            why=ChainReason(agent=request.targets[0].position),
            branches=tuple(branches),
        )
