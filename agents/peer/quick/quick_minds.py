"""Composes the voters of a quick tour from the components of the full team.

The base station's mind is the team's only head: it has the one estimate, track and map, and it leads. A robot's mind
has only what moves that robot: its orders, its ground, its radio, its scanner and its steering. It reads all else from
the head.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from copy import copy

from agents.briefing import Briefing
from agents.leading.batteries.battery_watch import BatteryWatch
from agents.peer.quick.stand_ins import FixedAllegiance, PooledEstimate, SettledTree
from agents.peer.voter_factory import VoterBuilder, VoterFactory, VoterParts
from agents.steering.held_ground import HeldGround
from agents.team.link_meter import LinkMeter
from agents.team.standing_orders import StandingOrders


def compose_quick(
    factory: VoterFactory,
    briefing: Briefing,
    advised: Collection[str],
    starts_s: Mapping[str, float],
    has_majority: Callable[[], bool],
) -> dict[str, VoterParts]:
    """The components of each voter, by name.

    Args:
        factory: of the team's map.
        briefing: of a team that steers itself.
        advised: the persons who get advice. For any other it would change nothing.
        starts_s: when each voter starts.
        has_majority: says whether the head is joined to a majority of the voters at present.
    """
    base = briefing.team.base
    head = VoterBuilder(factory, briefing, FixedAllegiance(base, base, has_majority), 0, starts_s[base])
    for estimate in head.estimates.values():
        estimate.record_from(0.0)
    voters = {base: head.assemble([*head.knowing, *head.moving(), *head.leading(SettledTree(), advised)])}
    return voters | {
        name: _compose_robot(head, FixedAllegiance(name, base, has_majority), starts_s[name])
        for name in briefing.team.robots
    }


def _compose_robot(head: VoterBuilder, allegiance: FixedAllegiance, now_s: float) -> VoterParts:
    briefing, name, robot = head.briefing, allegiance.name, copy(head)
    robot.allegiance, robot.orders, robot.now_s = allegiance, StandingOrders(allegiance), now_s
    robot.held = HeldGround(name, 0, lambda: allegiance.followed)
    robot.meter = LinkMeter(briefing.team, briefing.ranging, name, head.needs_sight)
    robot.senses = {
        person: one.lent_to(
            name,
            one.estimate and PooledEstimate(one.estimate, briefing, one.person, name, one.sight),
        )
        for person, one in head.senses.items()
    }
    rangers = [one.ranger for one in robot.senses.values() if one.ranger is not None]
    moving = robot.moving()
    return robot.assemble(
        [robot.orders, *rangers, robot.meter, robot.held, *moving, BatteryWatch(briefing.team.robots, name)]
    )
