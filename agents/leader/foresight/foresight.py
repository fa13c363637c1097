"""Sightline's own policy: a receding-horizon planner that gives each robot a move of a few metres twice a second.

Each plan has four steps:

1. Forecast where each person may walk.
2. Allot the robots to the persons (:mod:`agents.leader.foresight.branches`).
3. Let each robot take its cheapest move (:mod:`agents.leader.foresight.choice`).
4. Derive the tree of links from the goals (:mod:`agents.leader.foresight.chain`).

A team that cannot spare a robot to follow the person takes posts instead
(:mod:`agents.leader.covering.when_due`). The table shows how other features are modelled:

==================  ==========================================================================
router, node        a link of the link model
dead link, reach    a link that the link model refuses
links by radio      another link model; only the link to a ranged person needs sight
radio quality       a cost term
second chain        a cost term
meeting place       a target that stands and is not ranged
far person          goals that make no chain yet; the robots are sent there anyway
too few robots      the chain aims at the farthest position towards the person that it reaches
unexplored space    a cost term
person who stands   a cost term that attracts robots to posts with good angles
worn tag            a cost term that spreads the robots around the person
several persons     a scene for each person, whose costs the robots of that branch pay
large floor         the fine lattice exists only around the robots
==================  ==========================================================================
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

import numpy as np

from agents.belief.tracking.constants import SEARCH
from agents.belief.tracking.forecast import PathForecast
from agents.leader.foresight.branches import Allotment
from agents.leader.foresight.chain import ChainReader, join_chains
from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.crew_layer import ALLOTMENT_S, CrewMemory, allot_robots, choose_hideout, find_parties
from agents.leader.foresight.lineup import line_up
from agents.leader.foresight.moves import Lineup, RobotMoves
from agents.leader.foresight.scene import MoveScene
from agents.leader.foresight.scene_maker import MOVE_MOMENTS, Expected, SceneMaker, goals_of, keep
from agents.policies.abilities import Abilities
from agents.policies.request import PlanRequest
from agents.policies.site import Site
from agents.policies.situation import PlannedPosts, Situation
from agents.policies.weights import Weights
from planning.environment.certain_sight import pulled_inside
from protocol.messages import Branch, ChainReason, Plan, Point

STATE_WEIGHTS: Final = {"at_risk": FORESIGHT_COSTS.at_risk, "given_up": FORESIGHT_COSTS.given_up}
"""The weight of a person's costs if the robots are too few for that person, by the person's state."""

FIRST_RANGE_S: Final = 1.0
"""A person who has just come in is reported as sought only if no range is measured within this time."""


class Foresight:
    """Plans the next moves of a team on one site. Every result depends only on the arguments of the call.

    The keyword arguments are the weights of cost terms (:mod:`agents.leader.foresight.options`).
    """

    abilities: Final = Abilities(crews=True, fleets=True, batteries=True, is_steady=True, pursues_s=SEARCH.pursued_s)

    def __init__(self, site: Site, /, **weights: float) -> None:
        self._roadmap = site.roadmap
        self._team = site.roadmap.team
        self._scenes = SceneMaker(site, Weights(site, weights))

    def plan(self, situation: Situation) -> PlannedPosts:
        """The next goal of each robot, the tree that the robots make there, and the costs of their moves."""
        request = situation.plan_request
        maker = self._scenes
        names = list(situation.robots)
        if not names:
            return PlannedPosts.of(self._plan_without_robots(request))

        # Forecast each person. A view is the request as if that person were the only one.
        views = [request.for_target(target) for target in request.targets]
        memory = request.memory.of_policy if isinstance(request.memory.of_policy, CrewMemory) else CrewMemory()
        hideouts = self._choose_hideouts(situation, views, memory)
        forecasts = {one.name: maker.forecast(one, hideouts.get(one.name)) for one in request.targets}

        # List the robots' moves, and allot the robots to the persons.
        lineups = _line_up(situation, views, maker.model.lead_s)
        located = [one for name, one in forecasts.items() if name not in hideouts] or [*forecasts.values()]
        moves, stops = maker.model.list_moves(
            lineups[0], PathForecast.of_all([one.during(slice(MOVE_MOMENTS)) for one in located])
        )
        expected = maker.expect(request, stops, [*forecasts.values()], len(moves))
        crew = [one._replace(is_sought=one.target.name in hideouts) for one in expected]
        memory = self._allot(request, crew, dict(zip(names, moves, strict=True)), replace(memory, hideouts=hideouts))
        allotment = memory.allotment
        assert allotment is not None

        # Let the robots choose, with one scene for each person.
        scenes = []
        for name, person, team in zip(forecasts, crew, lineups, strict=True):
            weight = STATE_WEIGHTS.get(allotment.states[name], 1.0) / len(memory.parties[name])
            scenes.append(maker.stage(situation, team, moves, person, allotment.robots[name], weight))
        chosen = maker.choose(scenes, situation, memory.kept)

        # Robots may have exchanged their goals, and their branches with them.
        successors = {names[move.chosen_by]: name for name, move in chosen.items() if move.chosen_by is not None}
        allotment = allotment.renamed(successors)
        kept = {one.target.name: keep(one, chosen) for one in scenes}
        tree = self._read_tree(request, crew, scenes, allotment, goals_of(chosen))

        for scene in scenes:
            scene.crew = ()  # the cycle would keep the tables of this plan until the next full garbage collection
        return PlannedPosts.of(
            tree,
            short_moves=True,
            costs={name: move.costs for name, move in chosen.items()},
            memory=replace(memory, allotment=allotment, kept=kept),
            attended=[one.target.name for one in scenes if one.is_attended],
        )

    def _plan_without_robots(self, request: PlanRequest) -> Plan:
        """The plan of the base station alone. It has a direct link to each person who may be in its reach."""
        base = self._team.base
        edges = []
        needs = {}
        for target in request.targets:
            possible = target.announced_path[:1] if target.region is None else target.region.samples
            inside = pulled_inside(request.links.sight, possible)
            holds = not possible or np.any(request.links.direct(self._team.base_position, inside))
            needs[target.name] = 0 if holds else max(int(self._roadmap.relays_needed(inside[:1])[0]), 0)
            edges += [(base, target.name)] if holds else []

        branches = (
            Branch(agent=name, state="given_up" if needed else "kept", relays_needed=needed)
            for name, needed in needs.items()
            if name in self._team.named_persons
        )
        return Plan(
            placements=(),
            edges=tuple(edges),
            cost=0.0,
            relays_needed=max(needs.values()),
            why=ChainReason(agent=request.targets[0].position),
            branches=tuple(branches),
        )

    def _read_tree(
        self,
        request: PlanRequest,
        crew: Sequence[Expected],
        scenes: Sequence[MoveScene],
        allotment: Allotment,
        goals: Mapping[str, Point],
    ) -> Plan:
        """The plan with these goals. The chain of each person may branch off from those of higher priority."""
        chains: list[Plan] = []
        branches = []
        for person, scene in zip(crew, scenes, strict=True):
            name = person.target.name
            needed = person.relays_needed
            robots = allotment.robots[name]
            scene.rows = [row for row, robot in enumerate(goals) if robot in robots]  # after the exchanges of goals
            reader = ChainReader(scene, request, self._team.base, goals)
            tree = [edge for chain in chains for edge in chain.edges]
            chains.append(reader.plan(needed, tree, is_sought=person.is_sought))
            state = allotment.states[name]
            if state == "sought" and request.for_target(person.target).lost_for_s < FIRST_RANGE_S:
                state = "kept"
            branches.append(Branch(agent=name, state=state, robots=robots, relays_needed=needed or 0))

        named = [one for one in branches if one.agent in self._team.named_persons]
        return join_chains(chains, named, allotment.relays_needed)

    def _is_sought(self, view: PlanRequest) -> bool:
        """Whether the only person of a request has never been ranged, or has been lost for ``pursues_s``."""
        return view.target.position is None or view.lost_for_s >= self.abilities.pursues_s

    def _choose_hideouts(
        self, situation: Situation, views: Sequence[PlanRequest], memory: CrewMemory
    ) -> dict[str, Point]:
        """Person → the position at which robots search for them. Only sought persons have an entry."""
        hideouts = {}
        allotted = {} if memory.allotment is None else memory.allotment.robots
        for view in views:
            name = view.target.name
            search_map = view.memory.search_map
            if search_map is not None and self._is_sought(view):
                start = self._team.starts[name]
                is_unseen = not view.links.in_sight.linked([*view.onset.places.values()], [start]).any()
                is_new = view.target.position is None and view.lost_for_s < self.abilities.pursues_s
                if is_new and is_unseen:
                    hideouts[name] = start  # a person who was never ranged is most likely still there
                    continue

                own = [at for robot, at in situation.robots.items() if robot in allotted.get(name, ())]
                robots = np.array(own or [*situation.robots.values()])
                hideouts[name] = choose_hideout(
                    self._roadmap, search_map, view.time_s, robots, memory.hideouts.get(name)
                )
        return hideouts

    def _allot(
        self, request: PlanRequest, crew: Sequence[Expected], moves: Mapping[str, RobotMoves], memory: CrewMemory
    ) -> CrewMemory:
        """The memory with the current parties and a new allotment; the old memory if its allotment is still valid."""
        parties = find_parties(crew, self._roadmap.destinations.geodesics, memory.parties)
        serving = {name: robot for name, robot in moves.items() if name not in request.homeward}
        facts = [*parties.items()], [*serving], [*memory.hideouts]
        if facts == memory.allotted_for and request.time_s < memory.allotted_s + ALLOTMENT_S:
            return memory

        model = self._scenes.model
        allotment = allot_robots(crew, serving, len(model.graph), model.forecast_times_s, parties, memory.allotment)
        return replace(memory, allotment=allotment, allotted_s=request.time_s, allotted_for=facts, parties=parties)


def _line_up(situation: Situation, views: Sequence[PlanRequest], lead_s: float) -> list[Lineup]:
    """One lineup for each person's request in ``views``. The lineups differ only in their relays."""
    names = list(situation.robots)
    lineups = [line_up(situation, view, lead_s) for view in views]
    obstacles = np.unique(np.concatenate([one.obstacles for one in lineups]), axis=0)
    chains = (() if view.previous is None else view.previous.relays for view in views)
    return [
        replace(own, relays=[names.index(one.robot) for one in chain if one.robot in names], obstacles=obstacles)
        for own, chain in zip(lineups, chains, strict=True)
    ]
