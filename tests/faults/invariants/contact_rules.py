"""The rule that a chain heals: once the person stands and the faults are over, contact returns.

The team gets :data:`HEALS_S`, plus the time that the live robots need to drive round the dead robots and form a chain.
This module finds that chain with shapely and networkx, and uses none of the team's planners. Positions are metres in
the map frame.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from itertools import combinations, compress
from typing import Final

import networkx as nx
import numpy as np
import shapely
from scipy.optimize import linear_sum_assignment

from agents.mission import Mission
from launcher.simulate.virtual_team import SimulatedTeam
from protocol.messages import Point
from tests.faults.invariants.violation import BrokenRule

HEALS_S: Final = 30.0
LOOK_S: Final = 0.5

SEARCH_S = 60.0
"""Extra time that the team gets to find a lost person."""

LOST_M = 4.0
"""A person counts as lost if they are farther than this from wherever a live member has last seen them."""

HOLDS_S: Final = 4.0
"""Time for which contact has to last to count as restored."""

ROOM_M: Final = 0.25
"""Clearance that a robot keeps beside its body on its way to the chain."""

NEVER_S: Final = 1e6


def find_drive_s(
    floor: shapely.Polygon,
    ends: tuple[Point, Point],
    robots: Mapping[Point, float],
    dead: Sequence[Point],
    radius_m: float,
) -> float:
    """Return the time that robots need to form a chain by sight, with relays at corners.

    The time is infinite if the robots are too few, or are shut in. The chain has the fewest robots, but is not always
    the quickest to form.

    Args:
        floor: the floor on which the robots drive and see.
        ends: the positions of the base station and the person.
        robots: position → speed in m/s.
        dead: the positions of robots that do not move.
        radius_m: the radius of the widest robot.
    """
    bodies = shapely.MultiPoint(list(dead)).buffer(radius_m, quad_segs=2)
    free = floor.difference(bodies).buffer(-radius_m - ROOM_M, join_style="mitre", mitre_limit=1.5)
    corners = [(float(x), float(y)) for x, y in np.unique(shapely.get_coordinates(free), axis=0)]

    paths = _join(corners, free.buffer(0.01))
    near = floor.difference(bodies.buffer(-0.5 * radius_m))
    for start in robots:
        paths.add_node(start)
        paths.add_edges_from(_join([start, *corners], near, only=start).edges(data=True))
    lengths_m = {start: nx.single_source_dijkstra_path_length(paths, start, weight="m") for start in robots}

    posts = [one for one in corners if any(one in reached for reached in lengths_m.values())]
    try:
        chain = nx.shortest_path(_join([*ends, *posts], floor.buffer(-0.05)), *ends)[1:-1]
    except nx.NetworkXNoPath:
        return math.inf
    if len(chain) > len(robots):
        return math.inf

    times_s = np.array([[lengths_m[one].get(post, NEVER_S) / robots[one] for post in chain] for one in robots])
    drive_s = float(times_s[linear_sum_assignment(times_s)].max()) if chain else 0.0
    return drive_s if drive_s < 0.1 * NEVER_S else math.inf


def _join(points: Sequence[Point], region: shapely.Geometry, only: Point | None = None) -> nx.Graph[Point]:
    """Return a graph of points, joined by the straight lines that stay in a region. Each edge has its length as ``m``.

    If ``only`` is given, the graph has only the lines of that point.
    """
    pairs = [pair for pair in combinations(points, 2) if only is None or only in pair]
    shapely.prepare(region)
    graph: nx.Graph[Point] = nx.Graph()
    graph.add_nodes_from(points)
    for pair, is_inside in zip(pairs, shapely.covers(region, shapely.linestrings(pairs)) if pairs else (), strict=True):
        if is_inside:
            graph.add_edge(*pair, m=math.dist(*pair))
    return graph


class ContactRules:
    """Checks twice a second whether lines of sight join the base station to a person who stands.

    Args:
        mission: a mission with one person, on a floor without obstacles or storeys.
        team: a team that has not started yet.
        floor: the true floor.
    """

    def __init__(self, mission: Mission, team: SimulatedTeam, floor: shapely.Polygon) -> None:
        self.healed_after_s = math.nan
        """The time that contact took to return, after the person had stopped and the faults were over. It is infinite
        if no chain is possible."""
        self._mission = mission
        self._team = team
        self._floor = floor
        self._ends = team.peers[mission.base_station.name], team.peers[mission.persons[0].name]
        self._place = self._ends[1].place
        self._moved_s = math.inf
        self._broken_s = 0.0
        self._drive_s = math.nan
        self._seen_at: dict[str, Point] = {}
        """Voter → the person's position when that voter last saw them."""
        team.time.call_at(LOOK_S, self._look)

    def _look(self) -> None:
        now_s = self._team.time.now_s
        base, person = self._ends
        self._team.time.call_at(now_s + LOOK_S, self._look)
        if person.place != self._place:
            self._place = person.place
            self._moved_s = now_s
            self._drive_s = math.nan
            self.healed_after_s = math.nan

        voters = [base, *(self._team.peers[robot.name] for robot in self._mission.robots)]
        lines = shapely.linestrings([(one.place, person.place) for one in voters])
        self._seen_at |= {one.name: person.place for one in compress(voters, shapely.covers(self._floor, lines))}

        since_s = max(self._moved_s, self._team.faults.quiet_since_s)
        if now_s <= since_s or not math.isnan(self.healed_after_s):
            return

        robots = voters[1:]
        live = [one for one in robots if one.runs and one.has_radio]
        ends = base.place, person.place
        if not base.runs or not nx.has_path(_join([*ends, *(one.place for one in live)], self._floor), *ends):
            self._broken_s = now_s

        if now_s >= max(since_s, self._broken_s) + HOLDS_S:
            self.healed_after_s = max(self._broken_s - since_s, 0.0)
        elif self._broken_s == now_s:
            if math.isnan(self._drive_s):
                builds = {one.place: self._mission.build_of(one.name) for one in live}
                speeds_m_s = {place: build.robot_speed_m_s for place, build in builds.items()}
                dead = [one.place for one in robots if one not in live]
                self._drive_s = find_drive_s(self._floor, ends, speeds_m_s, dead, self._mission.robot_radius_m)
                seen_at = (self._seen_at[one.name] for one in (base, *live) if one.name in self._seen_at)
                self._drive_s += SEARCH_S * all(math.dist(at, person.place) > LOST_M for at in seen_at)
            if math.isinf(self._drive_s) or not base.runs:
                self.healed_after_s = math.inf
            elif now_s > since_s + HEALS_S + self._drive_s:
                text = f"none after {now_s - since_s:.0f} s, with {self._drive_s:.0f} s for search and drive"
                raise BrokenRule("contact returns once the person stops", text)
