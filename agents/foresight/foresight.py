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
large floor         the fine lattice exists only around the robots
==================  ==========================================================================
"""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from typing import Final

import numpy as np

from agents.foresight.chain import ChainReader
from agents.foresight.choice import choose_moves
from agents.foresight.constants import FORESIGHT_COSTS
from agents.foresight.itinerary import Itinerary, ItineraryMaker
from agents.foresight.lineup import line_up
from agents.foresight.moves import MoveModel, Stops
from agents.foresight.network import StopNetwork
from agents.foresight.scene import MoveScene
from agents.mission import Mission
from agents.policies.policy import PlannedPosts, Situation
from agents.policies.request import PlanRequest
from agents.policies.site import Site
from agents.targets.constants import SEARCH
from agents.targets.forecast import Forecaster, PathForecast
from planning.arrays import Floats
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from protocol.messages import ChainReason, Plan

KEPT_MODELS: Final = 4
"""Link models whose tables are kept."""


class Foresight:
    """Plans the next moves of a team on one site. Every answer is a function of its arguments alone."""

    pursues_s: Final = SEARCH.pursued_s
    """For so long it follows the track of a person whom nobody ranges, before the team searches."""

    def __init__(self, site: Site) -> None:
        self._site, self._roadmap = site, site.roadmap
        mission = self._mission = site.roadmap.mission
        self._forecaster = Forecaster(site.roadmap.destinations, mission.agent_speed_m_s)
        self._model = MoveModel(
            site.roadmap.graph,
            site.base,
            speed_m_s=mission.robot_speed_m_s,
            apart_m=site.apart_m,
            braking_s=mission.braking_s,
            waits_m=_keeps_off_m(mission),
        )
        self._itinerary_maker = lru_cache(KEPT_MODELS)(self._build_itinerary_maker)

    def plan(self, situation: Situation) -> PlannedPosts:
        """The next goal of each robot, the chain that they make there, and the costs of their moves."""
        request, model = situation.plan_request, self._model
        target = request.target
        if not situation.robots:
            return PlannedPosts.of(self._plan_without_robots(request))
        if target.position is None or request.lost_for_s >= self.pursues_s:
            return self._site.search(situation, keeps_relays=True)
        forecast, during = self._forecast(request), 1 + FORESIGHT_COSTS.moments
        team = line_up(situation, request, model.lead_s)
        moves, stops = model.list_moves(team, forecast.during(slice(during)))
        person = pulled_inside(request.links.sight, forecast.during(slice(1)).middle)[0]
        network, needed = self._choose_network(request, stops, person, len(moves))
        aim = forecast
        if needed is not None and needed > len(moves):
            aim = PathForecast.standing_at(network.farthest_towards(person, len(moves)), len(model.forecast_times_s))
        mission, routers = self._mission, () if situation.previous is None else situation.previous.routers
        scene = MoveScene(
            model=model,
            team=team,
            moves=moves,
            network=network,
            target=target,
            target_speed_m_s=mission.agent_speed_m_s,
            person=forecast.during(slice(1, during)),
            aim=aim,
            radio=mission.radio if mission.weights == "radio" or mission.radio.model == "path-loss" else None,
            frontier=request.world.frontier if mission.scanner else request.world.frontier[:0],
            standing_routers=frozenset(router.name for router in routers),
        )
        if len(target.announced_path) > 1 and scene.leisure < 1.0 and aim is forecast:
            before = request.memory.of_policy if isinstance(request.memory.of_policy, Itinerary) else None
            maker = self._itinerary_maker(network.links, network.target_links)
            scene.itinerary = maker.draft(np.array(target.announced_path), model.lead_s, scene.members, before)
        chosen = dict(zip(situation.robots, choose_moves(scene), strict=True))
        goals = {name: (float(move.goal[0]), float(move.goal[1])) for name, move in chosen.items()}
        return PlannedPosts.of(
            ChainReader(scene, request, mission.base_station.name, goals).plan(needed),
            short_moves=True,
            costs={name: move.costs for name, move in chosen.items()},
            memory=None if scene.itinerary is None else scene.itinerary.itinerary,
        )

    def _forecast(self, request: PlanRequest) -> PathForecast:
        target, times_s = request.target, self._model.forecast_times_s
        if target.track is not None:
            return self._forecaster.of_track(target.track, times_s, seen=bool(target.ranged_by))
        if target.announced_path:
            return self._forecaster.of_path(np.array(target.announced_path), times_s)
        return PathForecast.standing_at(np.array(target.position), len(times_s))

    def _choose_network(
        self, request: PlanRequest, stops: Stops, person: Floats, robots: int
    ) -> tuple[StopNetwork, int | None]:
        """The links to plan with, and the fewest relays that the person needs; None if no chain reaches the person.

        Dead links and silent routers are avoided, unless the robots can reach the person only over them.
        """
        for links in dict.fromkeys((request.links, request.links.unmeasured)):
            network = StopNetwork(stops, links, _links_to_target(request, links))
            needed = network.relays_needed(person)
            if needed is not None and needed <= robots:
                break
        return network, needed

    def _plan_without_robots(self, request: PlanRequest) -> Plan:
        """The base station alone, with its link to the person if that may hold."""
        target, base = request.target, self._mission.base_station
        possible = target.announced_path[:1] if target.region is None else target.region.samples
        inside = pulled_inside(request.links.sight, possible)
        holds = not possible or np.any(request.links.direct(base.start, inside))
        needed = 0 if holds else max(int(self._roadmap.relays_needed(inside[:1])[0]), 0)
        edges = ((base.name, target.name),) if holds else ()
        return Plan(placements=(), edges=edges, cost=0.0, relays_needed=needed, why=ChainReason(agent=target.position))

    def _build_itinerary_maker(self, links: LinkModel, target_links: LinkModel) -> ItineraryMaker:
        return ItineraryMaker(self._model, links, target_links, self._mission.agent_speed_m_s)


def _links_to_target(request: PlanRequest, links: LinkModel) -> LinkModel:
    """The same links on the map as drawn. A router ranges nobody, so it cannot end the chain to a ranged person."""
    return replace(links if request.target.region is None else links.without_routers, sight=request.world.likely)


def _keeps_off_m(mission: Mission) -> float:
    """About how near to the person a robot has to wait (:mod:`agents.driving.right_of_way`), between centres."""
    unnoticed_s = 2.0 / mission.control_hz + (0.0 if mission.announces else 1.0 / mission.ranging.rate_hz)
    touching_m = mission.clear_radius_m + mission.agent_radius_m
    return touching_m + mission.agent_speed_m_s * unnoticed_s + FORESIGHT_COSTS.unsure_m
