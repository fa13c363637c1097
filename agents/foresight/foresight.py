"""Sightline's own policy: a receding-horizon planner that gives each robot a move of a few metres twice a second.

It forecasts where the person may walk, lets each robot take its cheapest move (:mod:`agents.foresight.choice`), and
reads the chain off the goals (:mod:`agents.foresight.chain`). Features are no special cases here:

==================  ==========================================================================
router, node        a link of the link model
dead link, reach    a link that the link model refuses
radio quality       a cost term
second chain        a cost term
meeting place       a target that stands and is not ranged
far person          goals that make no chain yet; they are ordered all the same
too few robots      the aim is the farthest stop towards the person that the robots can reach
unexplored space    a cost term
crew                a scene for each person, whose costs the robots of that branch pay
large floor         the fine lattice exists only around the robots
==================  ==========================================================================
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache, lru_cache, partial
from typing import Final

import numpy as np

from agents.foresight.chain import ChainReader, join_chains
from agents.foresight.choice import ChosenMove, choose_moves
from agents.foresight.constants import FORESIGHT_COSTS
from agents.foresight.crew_layer import ALLOTS_S, CrewMemory, Expected, allot_robots, choose_hideout, find_parties
from agents.foresight.itinerary import Itinerary, ItineraryMaker
from agents.foresight.lineup import line_up
from agents.foresight.moves import Lineup, MoveModel, RobotMoves, Stops
from agents.foresight.network import StopNetwork
from agents.foresight.scene import MoveScene
from agents.mission import Mission
from agents.policies.policy import PlannedPosts, Situation
from agents.policies.request import PlanRequest
from agents.policies.site import Site
from agents.targets.constants import SEARCH
from agents.targets.forecast import Forecaster, PathForecast
from agents.targets.target import Target
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from protocol.messages import Branch, ChainReason, Plan, Point

KEPT_MODELS: Final = 4
"""Link models whose tables are kept."""

DURING: Final = 1 + FORESIGHT_COSTS.moments
"""So many moments of a forecast are the start of the moves, and their course."""


class Foresight:
    """Plans the next moves of a team on one site. Every answer is a function of its arguments alone."""

    pursues_s: Final = SEARCH.pursued_s
    """For so long it follows the track of a person whom nobody ranges, before the team searches."""

    def __init__(self, site: Site) -> None:
        self._site, self._roadmap = site, site.roadmap
        mission = self._mission = site.roadmap.mission
        self._forecaster = Forecaster(site.roadmap.destinations, mission.agent_speed_m_s)
        self._forecasters = {
            name: Forecaster(site.roadmap.destinations, person.speed_m_s) for name, person in mission.crew.items()
        }
        self._model = MoveModel(
            site.roadmap.graph,
            site.base,
            speed_m_s=mission.robot_speed_m_s,
            apart_m=site.apart_m,
            braking_s=mission.braking_s,
            waits_m=_keeps_off_m(mission),
            fleet=site.roadmap.fleet,
        )
        self._itinerary_maker = lru_cache(KEPT_MODELS)(self._build_itinerary_maker)

    def plan(self, situation: Situation) -> PlannedPosts:
        """The next goal of each robot, the chain or the tree that they make there, and the costs of their moves."""
        request = situation.plan_request
        if not situation.robots:
            return PlannedPosts.of(self._plan_without_robots(request))
        if self._mission.crew:
            return self._plan_tree(situation)
        target = request.target
        if target.position is None or request.lost_for_s >= self.pursues_s:
            return self._site.search(situation, keeps_relays=True)
        forecast, team = self._forecast(target), line_up(situation, request, self._model.lead_s)
        moves, stops = self._model.list_moves(team, forecast.during(slice(DURING)))
        (person,) = self._expect(request, stops, [forecast], len(moves))
        serving = [name for name in situation.robots if name not in request.homeward]
        scene = self._stage(situation, team, moves, person, serving, 1.0)
        chosen = self._choose([scene], situation, {target.name: request.memory.of_policy})
        return PlannedPosts.of(
            ChainReader(scene, request, self._mission.base_station.name, _goals_of(chosen)).plan(person.relays_needed),
            short_moves=True,
            costs={name: move.costs for name, move in chosen.items()},
            memory=None if scene.itinerary is None else scene.itinerary.itinerary,
        )

    def _plan_tree(self, situation: Situation) -> PlannedPosts:
        """The same for a crew. The robots are first given to the persons (:mod:`agents.foresight.crew_layer`)."""
        request, model, names = situation.plan_request, self._model, list(situation.robots)
        memory = request.memory.of_policy if isinstance(request.memory.of_policy, CrewMemory) else CrewMemory()
        views = [request.for_target(target) for target in request.targets]
        hideouts = self._choose_hideouts(situation, views, memory)
        forecasts = [self._forecast(target, hideouts.get(target.name)) for target in request.targets]
        lineups = line_up_crew(situation, views, model.lead_s)
        near = [
            one.during(slice(DURING))
            for one, view in zip(forecasts, views, strict=True)
            if view.target.name not in hideouts
        ]
        moves, stops = model.list_moves(lineups[0], PathForecast.of_all(near or [forecasts[0].during(slice(DURING))]))
        crew = [
            one._replace(is_sought=one.target.name in hideouts)
            for one in self._expect(request, stops, forecasts, len(moves))
        ]
        memory = self._allot(request, crew, dict(zip(names, moves, strict=True)), replace(memory, hideouts=hideouts))
        allotment = memory.allotment
        assert allotment is not None
        scenes = []
        for person, team in zip(crew, lineups, strict=True):
            name = person.target.name
            weight = (
                FORESIGHT_COSTS.given_up if allotment.states[name] == "given_up" else 1.0 / len(memory.parties[name])
            )
            scenes.append(self._stage(situation, team, moves, person, allotment.robots[name], weight))
        chosen = self._choose(scenes, situation, memory.itineraries)
        allotment = allotment.renamed(
            {names[move.chosen_by]: name for name, move in chosen.items() if move.chosen_by is not None}
        )
        chains: list[Plan] = []
        for person, scene in zip(crew, scenes, strict=True):
            scene.rows = [names.index(robot) for robot in allotment.robots[person.target.name]]
            reader = ChainReader(scene, request, self._mission.base_station.name, _goals_of(chosen))
            tree = [edge for chain in chains for edge in chain.edges]
            chains.append(reader.plan(person.relays_needed, tree, is_sought=person.is_sought))
        branches = [
            Branch(agent=name, state=allotment.states[name], robots=allotment.robots[name], relays_needed=needed or 0)
            for name, needed in ((one.target.name, one.relays_needed) for one in crew)
        ]
        itineraries = {one.target.name: one.itinerary.itinerary for one in scenes if one.itinerary is not None}
        return PlannedPosts.of(
            join_chains(chains, branches, allotment.relays_needed),
            short_moves=True,
            costs={name: move.costs for name, move in chosen.items()},
            memory=replace(memory, allotment=allotment, itineraries=itineraries),
        )

    def _choose_hideouts(
        self, situation: Situation, views: Sequence[PlanRequest], memory: CrewMemory
    ) -> dict[str, Point]:
        """Where to look for each person who has not been ranged for long."""
        hideouts, allotted = {}, {} if memory.allotment is None else memory.allotment.robots
        for view in views:
            name, search_map = view.target.name, view.memory.search_map
            if search_map is not None and (view.target.position is None or view.lost_for_s >= self.pursues_s):
                own = [at for robot, at in situation.robots.items() if robot in allotted.get(name, ())]
                robots = np.array(own or [*situation.robots.values()])
                hideouts[name] = choose_hideout(
                    self._roadmap, search_map, view.time_s, robots, memory.hideouts.get(name)
                )
        return hideouts

    def _allot(
        self, request: PlanRequest, crew: Sequence[Expected], moves: Mapping[str, RobotMoves], memory: CrewMemory
    ) -> CrewMemory:
        """The memory with the present parties, and with new branches if these are due."""
        parties = find_parties(crew, self._roadmap.destinations.geodesics, memory.parties)
        serving = {name: robot for name, robot in moves.items() if name not in request.homeward}
        facts = [*parties.items()], [*serving], [*memory.hideouts]
        if facts == memory.allotted_for and request.time_s < memory.allotted_s + ALLOTS_S:
            return memory
        model = self._model
        allotment = allot_robots(crew, serving, len(model.graph), model.forecast_times_s, parties, memory.allotment)
        return replace(memory, allotment=allotment, allotted_s=request.time_s, allotted_for=facts, parties=parties)

    def _stage(
        self,
        situation: Situation,
        team: Lineup,
        moves: Sequence[RobotMoves],
        person: Expected,
        robots: Collection[str],
        weight: float,
    ) -> MoveScene:
        """The scene of one person, whom these robots serve."""
        request, mission, aim = situation.plan_request, self._mission, person.forecast
        if robots and person.relays_needed is not None and person.relays_needed > len(robots):
            here = pulled_inside(request.links.sight, aim.during(slice(1)).middle)[0]
            aim = PathForecast.standing_at(person.network.farthest_towards(here, len(robots)), aim.places.shape[1])
        routers = () if situation.previous is None else situation.previous.routers
        return MoveScene(
            model=self._model,
            team=team,
            moves=moves,
            network=person.network,
            target=person.target,
            target_speed_m_s=mission.person_traits[person.target.name].speed_m_s
            if mission.crew
            else mission.agent_speed_m_s,
            person=person.forecast.during(slice(1, DURING)),
            aim=aim,
            radio=mission.radio if mission.weights == "radio" or mission.radio.model == "path-loss" else None,
            frontier=request.world.frontier if mission.scanner else request.world.frontier[:0],
            standing_routers=frozenset(router.name for router in routers),
            rows=[row for row, name in enumerate(situation.robots) if name in robots],
            weight=weight,
            homeward={
                row: request.homeward[name] for row, name in enumerate(situation.robots) if name in request.homeward
            },
            is_aim_person=aim is person.forecast,
        )

    def _choose(
        self, scenes: Sequence[MoveScene], situation: Situation, itineraries: Mapping[str, object]
    ) -> dict[str, ChosenMove]:
        """The move of each robot. ``itineraries`` has what the last plan left for each person."""
        for scene in scenes:
            scene.crew = scenes
        for scene in (one for one in scenes if one.rows):
            scene.follow(scenes[0].turns)
            target, network, before = scene.target, scene.network, itineraries.get(scene.target.name)
            if len(target.announced_path) > 1 and scene.leisure < 1.0 and scene.is_aim_person:
                maker = self._itinerary_maker(network.links, network.target_links, scene.target_speed_m_s)
                path, before = np.array(target.announced_path), before if isinstance(before, Itinerary) else None
                scene.itinerary = maker.draft(path, self._model.lead_s, scene.members, before)
        return dict(zip(situation.robots, choose_moves(scenes[0]), strict=True))

    def _forecast(self, target: Target, hideout: Point | None = None) -> PathForecast:
        forecaster, times_s = self._forecasters.get(target.name, self._forecaster), self._model.forecast_times_s
        if hideout is not None:
            return PathForecast.standing_at(np.array(hideout), len(times_s))
        if target.track is not None:
            return forecaster.of_track(target.track, times_s, seen=bool(target.ranged_by))
        if target.announced_path:
            return forecaster.of_path(np.array(target.announced_path), times_s)
        return PathForecast.standing_at(np.array(target.position), len(times_s))

    def _expect(
        self, request: PlanRequest, stops: Stops, forecasts: Sequence[PathForecast], robots: int
    ) -> list[Expected]:
        """For each target, the links to plan with and the fewest relays that it needs.

        Dead links and silent routers are avoided, unless the robots can reach a person only over them.
        """
        for links in dict.fromkeys((request.links, request.links.unmeasured)):
            network_to = cache(partial(StopNetwork, stops, links))
            crew = []
            for target, forecast in zip(request.targets, forecasts, strict=True):
                network = network_to(_links_to(target, links, request.world.likely))
                needed = network.relays_needed(pulled_inside(links.sight, forecast.during(slice(1)).middle)[0])
                crew.append(Expected(target, forecast, network, needed))
            if all(one.relays_needed is not None and one.relays_needed <= robots for one in crew):
                break
        return crew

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

    def _build_itinerary_maker(self, links: LinkModel, target_links: LinkModel, speed_m_s: float) -> ItineraryMaker:
        return ItineraryMaker(self._model, links, target_links, speed_m_s)


def line_up_crew(situation: Situation, views: Sequence[PlanRequest], lead_s: float) -> list[Lineup]:
    """The lineup as each person of a crew has it, given the request for each: with that person's own relays."""
    names, lineups = list(situation.robots), [line_up(situation, view, lead_s) for view in views]
    obstacles = np.unique(np.concatenate([one.obstacles for one in lineups]), axis=0)
    chains = (() if view.previous is None else view.previous.relays for view in views)
    return [
        replace(own, relays=[names.index(one.robot) for one in chain if one.robot in names], obstacles=obstacles)
        for own, chain in zip(lineups, chains, strict=True)
    ]


def _goals_of(chosen: Mapping[str, ChosenMove]) -> dict[str, Point]:
    return {name: (float(move.goal[0]), float(move.goal[1])) for name, move in chosen.items()}


def _links_to(target: Target, links: LinkModel, floor: Environment) -> LinkModel:
    """The same links on the map as drawn. A router ranges nobody, so it cannot end the chain to a ranged person."""
    return replace(links if target.announced_path else links.without_routers, sight=floor)


def _keeps_off_m(mission: Mission) -> float:
    """About how near to the person a robot has to wait (:mod:`agents.driving.right_of_way`), between centres."""
    unnoticed_s = 2.0 / mission.control_hz + (0.0 if mission.announces else 1.0 / mission.ranging.rate_hz)
    touching_m = mission.clear_radius_m + mission.agent_radius_m
    return touching_m + mission.agent_speed_m_s * unnoticed_s + FORESIGHT_COSTS.unsure_m
