"""Plans a team's motion from its present positions to the planned positions, and certifies that motion."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

import networkx as nx
import numpy as np
import shapely

from launcher.plan.move_order import order_moves
from launcher.plan.plan_facts import MotionFacts, MoveFacts, PathFacts, name_agents, name_routers
from launcher.plan.standing_room import stand_apart
from planning.arrays import Floats
from planning.certificate import Certificate, certify
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.motion import Motion, plan_motion

if TYPE_CHECKING:
    from launcher.plan.present_tree import TreeEdges
    from planning.paths.geodesic import GeodesicMap
    from protocol.messages import Point


@dataclass(frozen=True, slots=True, eq=False)
class StandingTeam:
    """The starts and goals of all k members: the base station, agents, robots and routers, in this order.

    Attributes:
        names: the members' names.
        starts: (k, 2) float, metres, map frame.
        goals: (k, 2) float, metres. The goal of a member that stays is its start.
        radii_m: (k,) float, metres.
        tree: pairs of rows that are to see each other in the end.
    """

    names: tuple[str, ...]
    starts: Floats
    goals: Floats
    radii_m: Floats
    tree: TreeEdges

    @classmethod
    def sent(
        cls,
        base: Point,
        agents: Sequence[tuple[Point, Point]],
        robots: Sequence[tuple[Point, Point | None]],
        tree: TreeEdges,
        radius_m: float,
        environment: Environment,
        free: Environment,
        routers: Sequence[Point] = (),
        by_radio: LinkModel | None = None,
    ) -> StandingTeam:
        """Make the team of a plan.

        Base station and routers take no room. The size of an agent is unknown, so it gets a robot's radius. If the
        agent stands still near a wall or another member, its radius is reduced to fit. Robots that are sent to the same
        position stand beside each other.

        Args:
            base: the position of the base station, metres.
            agents: start and goal of each agent.
            robots: start and goal of each robot; the goal is None if it idles.
            tree: as in :class:`StandingTeam`.
            radius_m: the robots' radius.
            environment: the map as drawn.
            free: the free space of robots' centres.
            routers: the routers' positions.
            by_radio: the radio's link model; None if a link needs a line of sight.
        """
        fixed = 1 + len(agents)
        starts = np.array([base, *(start for start, _ in (*agents, *robots)), *routers], dtype=np.float64)
        sent = [goal for _, goal in agents] + [start if goal is None else goal for start, goal in robots]
        last = fixed + len(robots)
        radii = np.full(len(starts), radius_m)
        radii[0] = radii[last:] = 0.0
        for row, (start, goal) in enumerate(agents, 1):
            if start == goal:
                wall = float(shapely.distance(environment.polygon.boundary, shapely.Point(start)))
                room = [math.dist(start, place) - radius_m for place in starts[fixed:last]]
                room += [0.5 * math.dist(start, starts[other]) for other in range(1, fixed) if other != row]
                radii[row] = max(0.0, min([radius_m, wall, *room]))

        def fits(row: int, place: Floats, chosen: Floats) -> bool:
            seen = chosen[[v if u == row else u for u, v in tree if row in (u, v)]]
            return bool(
                free.contains(place[None])[0] and np.all((by_radio or LinkModel(environment)).direct(place[None], seen))
            )

        idle = [fixed + number for number, (_, goal) in enumerate(robots) if goal is None]
        stand = [*range(fixed), *idle, *range(last, len(starts))]
        goals = stand_apart([base, *sent, *routers], stand, radii, fits)
        named = name_agents([goal for _, goal in agents])
        names = ["base", *(name for name, _ in named), *(f"robot {number}" for number in range(1, len(robots) + 1))]
        names += [name for name, _ in name_routers(routers)]
        return cls(tuple(names), starts, goals, radii, tree)

    def links_at_start(self, environment: Environment) -> TreeEdges:
        """Return a tree of short lines of sight at the start. It joins as many members as possible to the base."""
        seen = environment.visibility_matrix(self.starts)
        graph: nx.Graph[int] = nx.Graph()
        graph.add_node(0)
        graph.add_weighted_edges_from(
            (int(u), int(v), math.dist(self.starts[u], self.starts[v])) for u, v in np.argwhere(np.triu(seen, 1))
        )
        component = graph.subgraph(nx.node_connected_component(graph, 0))
        return tuple((min(link), max(link)) for link in nx.minimum_spanning_tree(component).edges)


@dataclass(frozen=True, slots=True, eq=False)
class CertifiedMotion:
    """A team's motion to its deployment, and the certificate of that motion.

    Attributes:
        team: the starts and goals.
        motion: the schedule, and how it was found.
        certificate: the result of checking the schedule.
        joined: the names of the members that stay connected throughout, directly or over other members. These are the
            members of the planned tree that are connected to the base station at the start. If there are fewer than
            two, the motion need not keep any line of sight.
        links_before: the lines of sight that join those members at the start.
        speed_m_s: the robots' speed.
    """

    team: StandingTeam
    motion: Motion
    certificate: Certificate
    joined: tuple[str, ...]
    links_before: TreeEdges
    speed_m_s: float

    @classmethod
    def of(
        cls,
        team: StandingTeam,
        environment: Environment,
        geodesics: GeodesicMap,
        speed_m_s: float,
        *,
        by_sight: bool = True,
    ) -> CertifiedMotion:
        """Plan the motion of a team, and certify it.

        Args:
            team: the starts and goals.
            environment: the map as drawn.
            geodesics: shortest paths of robots' centres.
            speed_m_s: the robots' speed.
            by_sight: whether links are lines of sight. The motion planner cannot preserve links by radio.
        """
        links = team.links_at_start(environment) if by_sight else ()
        wanted = {0, *(row for link in team.tree for row in link)} & {0, *(row for link in links for row in link)}
        joined = tuple(team.names[row] for row in sorted(wanted))
        motion = plan_motion(
            environment,
            team.starts,
            team.goals,
            team.radii_m,
            members=team.names,
            speed_m_s=speed_m_s,
            joined=joined,
            geodesics=geodesics,
            yielding=[name for name in team.names if name.startswith("robot")],
        )
        several = len(joined) > 1
        certificate = certify(
            motion.schedule, environment, links=None if several else (), ends=joined if several else None
        )
        return cls(team, motion, certificate, joined, links, speed_m_s)

    def stays(self, row: int) -> bool:
        """Whether a member does not move."""
        return self.motion.schedule.paths[row].length_m <= 0.0

    def facts(self) -> MotionFacts:
        """The motion as ``plan`` prints it."""
        motion = self.motion
        schedule = self.motion.schedule
        names = self.team.names
        assert schedule.stages is not None
        return MotionFacts(
            way=motion.way,
            arrives=motion.arrives,
            reason=motion.reason,
            proven=motion.proven,
            between=motion.between,
            break_s=motion.break_s,
            certified=self.certificate.valid,
            violations=tuple(violation.text for violation in self.certificate.violations),
            joined=self.joined,
            speed_m_s=self.speed_m_s,
            duration_s=schedule.end_s - schedule.start_s,
            length_m=motion.length_m,
            geodesic_m=motion.geodesic_m,
            moves=tuple(
                MoveFacts(
                    member=names[move.member],
                    stages=move.stages,
                    length_m=move.length_m,
                    begin_s=move.begin_s,
                    end_s=move.end_s,
                    waits_s=move.waits_s,
                    waits_for=tuple(names[member] for member in move.waits_for),
                )
                for move in order_moves(schedule)
            ),
            schedule=tuple(
                PathFacts(
                    member=name,
                    radius_m=float(radius_m),
                    waypoints=path.waypoints.tolist(),
                    times_s=path.times_s.tolist(),
                    stages=stages.tolist(),
                )
                for name, path, radius_m, stages in zip(
                    schedule.members, schedule.paths, schedule.radii_m, schedule.stages, strict=True
                )
            ),
        )
