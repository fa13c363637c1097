"""Builds the scenes of one plan, one for each person, and lets the robots choose their moves in them.

A *scene* has the data that the cost terms share (:mod:`agents.leader.foresight.scene`).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from typing import Final, NamedTuple

import numpy as np

from agents.belief.tracking.forecast import PathForecast
from agents.belief.tracking.target import Target
from agents.core.briefing import Ranging, Rates, Team
from agents.leader.drives.kept_links import KeptLinks
from agents.leader.foresight.choice import ChosenMove, choose_moves
from agents.leader.foresight.constants import FORESIGHT_COSTS
from agents.leader.foresight.itinerary import Itinerary, ItineraryMaker
from agents.leader.foresight.moves import Lineup, MoveModel, RobotMoves, Stops
from agents.leader.foresight.network import StopNetwork
from agents.leader.foresight.ranging_posts import aim_at_posts, choose_posts
from agents.leader.foresight.scene import MoveScene, RangingPosts
from agents.policies.request import PlanRequest
from agents.policies.site import Site
from agents.policies.situation import Situation
from agents.policies.weights import Weights
from planning.arrays import Bools
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from planning.method_cache import cache_method
from protocol.messages import Point

KEPT_MODELS: Final = 4
"""Number of link models whose tables are cached."""

MOVE_MOMENTS: Final = 1 + FORESIGHT_COSTS.moments
"""Number of moments of a forecast that cover the moves, including their start."""


class Expected(NamedTuple):
    """What the planner expects of one person."""

    target: Target
    forecast: PathForecast
    """The person's possible paths. A sought person is forecast to stand where the robots search."""
    network: StopNetwork
    relays_needed: int | None
    """The fewest relays for this person alone; None if no chain reaches the person."""
    is_sought: bool = False


class SceneMaker:
    """Builds the scenes in which the robots choose their moves, and caches the tables of one site."""

    def __init__(self, site: Site, weights: Weights) -> None:
        briefing = site.roadmap.briefing
        self._team = briefing.team
        self._radio = briefing.radio
        self._ranging = briefing.ranging
        self._roadmap = site.roadmap
        self._weights = weights
        self.model = MoveModel(
            site.roadmap.graph,
            site.base,
            speed_m_s=self._team.envelope.speed_m_s,
            apart_m=site.apart_m,
            braking_s=self._team.envelope.braking_s,
            waits_m=_keeps_off_m(self._team, briefing.rates, briefing.ranging),
            fleet=site.roadmap.fleet,
            mouths=site.roadmap.mouths,
            narrows=site.roadmap.narrows,
        )
        self._itinerary_maker = cache_method(self._build_itinerary_maker, KEPT_MODELS)

    def stage(
        self,
        situation: Situation,
        team: Lineup,
        moves: Sequence[RobotMoves],
        person: Expected,
        robots: Collection[str],
        weight: float,
    ) -> MoveScene:
        """The scene of one person, whom ``robots`` serve.

        If these robots are too few, the chain aims at the farthest stop that they reach towards the person.
        """
        request = situation.plan_request
        radio = self._radio
        aim = person.forecast
        if robots and person.relays_needed is not None and person.relays_needed > len(robots):
            here = pulled_inside(request.links.sight, aim.during(slice(1)).middle)[0]
            end = person.network.farthest_towards(here, len(robots))
            aim = PathForecast.standing_at(end, aim.places.shape[1], aim.space)

        routers = () if situation.previous is None else situation.previous.routers
        return MoveScene(
            model=self.model,
            term_weights=self._weights,
            team=team,
            moves=moves,
            network=person.network,
            target=person.target,
            target_speed_m_s=self._speed_m_s(person.target),
            person=person.forecast.during(slice(1, MOVE_MOMENTS)),
            aim=aim,
            radio=radio.model if radio.weighs_links or radio.model.model == "path-loss" else None,
            ranging=self._ranging,
            frontier=request.world.frontier if self._team.envelope.scanner else request.world.frontier[:0],
            standing_routers=frozenset(router.name for router in routers),
            rows=[row for row, name in enumerate(situation.robots) if name in robots],
            weight=weight,
            homeward={
                row: request.homeward[name] for row, name in enumerate(situation.robots) if name in request.homeward
            },
            is_aim_person=aim is person.forecast,
        )

    def choose(
        self, scenes: Sequence[MoveScene], situation: Situation, kept: Mapping[str, object]
    ) -> dict[str, ChosenMove]:
        """The move of each robot. ``kept`` has what the last plan left for each person (:func:`keep`)."""
        for scene in scenes:
            scene.crew = scenes

        # Prepare the ranging posts and the itinerary of each person who has robots.
        for scene in (one for one in scenes if one.rows):
            scene.follow(scenes[0].turns)
            target = scene.target
            network = scene.network
            before = kept.get(scene.target.name)
            scene.ranging_posts = choose_posts(scene, before if isinstance(before, RangingPosts) else None)
            if target.has_route and scene.leisure < 1.0 and scene.is_aim_person:
                maker = self._itinerary_maker(network.links, network.target_links, scene.target_speed_m_s)
                path = np.array(target.announced_path)
                before = before if isinstance(before, Itinerary) else None
                scene.itinerary = maker.draft(path, self.model.lead_s, scene.members, before)

        request = situation.plan_request
        relays = [scenes[0].team.names[row] for one in scenes for row in one.relays]
        has_leash = request.links.radio is not None and self._team.base not in request.unheard
        leash = partial(KeptLinks, self._roadmap, request, relays) if has_leash else None

        first = scenes[0]
        for name, robot in zip(situation.robots, first.moves, strict=True):
            robot.costs |= self._weights.price_users_terms(robot.goals, name, situation, first.cost_per_m)
        chosen = choose_moves(first, leash)
        for scene in scenes:
            if scene.has_ranging_posts:
                chosen = aim_at_posts(scene, chosen)
        return dict(zip(situation.robots, chosen, strict=True))

    def forecast(self, target: Target, hideout: Point | None = None) -> PathForecast:
        """Where a target may be at the model's forecast times. A sought target is assumed to stand at ``hideout``."""
        forecaster = self._roadmap.forecaster(self._speed_m_s(target))
        times_s = self.model.forecast_times_s
        if hideout is not None:
            return PathForecast.standing_at(np.array(hideout), len(times_s), self.model.graph.free.space)
        if target.track is not None and target.has_route:
            return forecaster.of_route(np.array(target.announced_path), target.track, times_s)
        if target.track is not None:
            return forecaster.of_track(
                target.track, times_s, seen=target.is_located, goal=target.leaves_at, held_course=target.held_course
            )
        if target.announced_path:
            return forecaster.of_path(np.array(target.announced_path), times_s)
        return PathForecast.standing_at(np.array(target.position), len(times_s), self.model.graph.free.space)

    def expect(
        self, request: PlanRequest, stops: Stops, forecasts: Sequence[PathForecast], robots: int
    ) -> list[Expected]:
        """For each target, the links to plan with and the fewest relays that it needs.

        Links with little margin, dead links and silent routers are avoided, unless the robots can reach a person only
        over them.
        """
        for links in dict.fromkeys((request.links, request.links.strained, request.links.strained.unmeasured)):
            network_to = cache(partial(StopNetwork, stops, links, direct=self._link_by_radio(stops, links, request)))
            crew = []
            for target, forecast in zip(request.targets, forecasts, strict=True):
                network = network_to(_links_to(target, links, request.world.likely))
                needed = network.relays_needed(pulled_inside(links.sight, forecast.during(slice(1)).middle)[0])
                crew.append(Expected(target, forecast, network, needed))
            if all(one.relays_needed is not None and one.relays_needed <= robots for one in crew):
                break
        return crew

    def _link_by_radio(self, stops: Stops, links: LinkModel, request: PlanRequest) -> Bools | None:
        """The direct links among the stops; None if links are by sight, since ``stops.visible`` then gives them."""
        if links.radio is None:
            return None
        linked = self._roadmap.link_memory.matrix(links.without_routers, stops.positions[: -len(self.model.graph)])
        return request.belief.drop_failed(linked, stops.positions)

    def _speed_m_s(self, target: Target) -> float:
        return self._team.persons[target.name].speed_m_s

    def _build_itinerary_maker(self, links: LinkModel, target_links: LinkModel, speed_m_s: float) -> ItineraryMaker:
        return ItineraryMaker(self.model, links, target_links, speed_m_s)


def goals_of(chosen: Mapping[str, ChosenMove]) -> dict[str, Point]:
    """Robot → the goal of its move, metres, map frame."""
    return {name: (float(move.goal[0]), float(move.goal[1])) for name, move in chosen.items()}


def keep(scene: MoveScene, chosen: Mapping[str, ChosenMove]) -> Itinerary | RangingPosts | None:
    """The state that the next plan needs for a scene's person. Robots that exchanged goals exchange posts too."""
    if scene.itinerary is not None:
        return scene.itinerary.itinerary
    if (posts := scene.ranging_posts) is None:
        return None
    owners = [move.chosen_by for move in chosen.values()]
    return replace(posts, of_row={owners.index(row): post for row, post in posts.of_row.items()})


def _links_to(target: Target, links: LinkModel, floor: Environment) -> LinkModel:
    """The link model between a member and the target, on the map without a safety margin.

    The chain to a ranged person has to end at a member in sight of them, and not at a router.
    """
    return replace(links if target.announced_path else links.in_sight.without_routers, sight=floor)


def _keeps_off_m(team: Team, rates: Rates, ranging: Ranging) -> float:
    """The approximate distance between the centres of a robot and the person at which the robot has to wait.

    See :mod:`agents.robot.perception.hazards`.
    """
    unnoticed_s = 2.0 / rates.control_hz + (0.0 if team.all_announce else 1.0 / ranging.rate_hz)
    touching_m = team.envelope.clear_radius_m + team.person_radius_m
    return touching_m + team.person_speed_m_s * unnoticed_s + FORESIGHT_COSTS.unsure_m
