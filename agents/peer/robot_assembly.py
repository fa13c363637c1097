"""Joins the components that lie between a steering robot's sensors and its wheels."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from agents.belief.links.silences import Silences
from agents.belief.team.direction import Direction
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Briefing
from agents.mapping.known_bodies import KnownBodies
from agents.mapping.surveyor import Surveyor
from agents.mapping.team_map import TeamMap
from agents.peer.person_senses import PersonSenses
from agents.robot.steering.control_step import DriverSeat, WatchedPerson
from agents.robot.steering.held_ground import HeldGround
from agents.robot.steering.steered_robot import SteeredRobot
from planning.links.link_model import LinkModel
from protocol.messages import MapObservation, Router


def build_steered_robot(
    briefing: Briefing,
    name: str,
    team_map: TeamMap,
    held: HeldGround,
    watched: Mapping[str, WatchedPerson],
    senses: Iterable[PersonSenses],
    reports: LatestReports,
    direction: Direction,
    silences: Silences,
    orders: StandingOrders,
    now_s: float,
    *,
    observe: Callable[[MapObservation, float], None],
    measure: Callable[[LinkModel, float], LinkModel],
) -> tuple[SteeredRobot, Surveyor]:
    """Build the component that steers the named robot, and the component that takes its scans.

    ``observe`` receives what the scans add to the map. ``measure`` takes a link model and a time, and returns the model
    with the links that are measured at that time.
    """
    team = briefing.team
    rates = briefing.rates
    own = briefing.team.robots[name]

    placed = tuple(Router(name=router, position=one.position) for router, one in team.routers.items() if one.position)
    seat = DriverSeat(
        briefing,
        name,
        lambda: team_map.tables,
        held,
        watched,
        needs_scans=own.scanner,
        measure=measure,
        put_down=lambda: placed if orders.latest is None else placed + orders.latest.nodes,
    )

    robot = SteeredRobot(
        robot=own,
        rates=rates,
        name=name,
        seat=seat,
        direction=direction,
        silences=silences,
        orders=orders,
        revision=lambda: team_map.revision,
        now_s=now_s,
        pass_on=reports.pass_on,
        naming=team.naming,
    )

    bodies = KnownBodies(team, rates, briefing.radio, name, reports, [one.located for one in senses])
    surveyor = Surveyor(
        traits=own,
        tables=lambda: team_map.tables,
        bodies=bodies,
        view=seat.scans,
        robot=robot,
        tell_own=observe,
        strangers=lambda: seat.strangers.names,
    )
    return robot, surveyor
