"""Plans an *itinerary* for an announced path: where each robot is at each moment, until the person has arrived.

A *moment* is one time step. The outlook (:mod:`agents.leader.foresight.outlook`) judges one moment at a time. It does
not know which robot can relieve which, nor that robots have to stay in sight of each other while they drive. The
itinerary knows both.

The *value* of a move is the sum of the values of all moments (:mod:`planning.readiness.worth`). The robot is assumed to
take its best path after the move, while the other robots keep to their paths. A moment with a whole chain has the
value 1. With the constants of ``ITINERARY``:

    value = (1 - delayed) · value if the robot is on time + delayed · value if it is ``delay`` moments late
    cost  = broken · step_s · (greatest value of all moves - value)

The best path after the chosen move then enters the itinerary. So each plan improves the itinerary, robot by robot, and
the next plan goes on from there. While the itinerary has a break, several robots also try other paths at once. Robots
with time to spare remain free to get ready for whatever comes after the announced path.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

import numpy as np
import scipy
from scipy.sparse.csgraph import shortest_path

from agents.leader.foresight.constants import FORESIGHT_COSTS, ITINERARY
from agents.leader.foresight.moves import MoveModel, RobotMoves
from agents.policies.fleet import RobotKind
from planning.arrays import Float32s, Floats, Ints
from planning.links.link_model import LinkModel
from planning.paths.polyline import length, walk
from planning.readiness import worth
from planning.readiness.best_way import LegLists, find_values, list_legs, value_moves
from planning.readiness.moves import drive
from planning.readiness.worth import AGENT, BASE, FIRST_ROBOT
from protocol.messages import Point


@dataclass(frozen=True, eq=False)
class Itinerary:
    """The paths of the robots for one announced path. One plan passes them to the next."""

    end: Point
    """The end of the announced path, metres, map frame."""
    left_s: float
    """Time from the first moment until the person arrives. If the person is delayed, the whole itinerary is too."""
    ways: Floats
    """(k, T, 2) float, metres, map frame: the paths of the robots, in any order."""


class ItineraryMaker:
    """Makes itineraries on one map.

    Args:
        model: the model of the moves; an itinerary has the same time step.
        links: the link model between members of the team.
        agent_links: the link model between a member and the person.
        agent_speed_m_s: greatest speed of the person.

    Complexity: O(N e) for N placements with e links.
    """

    def __init__(self, model: MoveModel, links: LinkModel, agent_links: LinkModel, agent_speed_m_s: float) -> None:
        self.graph = model.graph
        self.maps = (links.tables, agent_links.tables)
        self.apart_m = model.apart_m
        self.step_s = model.step_s
        self._base = model.base
        self._agent_speed_m_s = agent_speed_m_s
        graph = model.graph
        ends = (model.graph.positions, model.graph.positions)
        hops = shortest_path(links.add_routers(links.restrict(graph.visible, *ends), *ends), unweighted=True)
        self.between = np.clip(hops - 1.0, 0.0, worth.FAR - 1.0).astype(np.uint8, order="C")
        """(N, N): how many relays it takes between two placements."""
        self._legs: dict[RobotKind, LegLists] = {}

    def legs(self, kind: RobotKind) -> LegLists:
        """The *legs* of a kind of robot: its drives between placements, with their durations in moments."""
        if kind not in self._legs:
            self._legs[kind] = list_legs(kind.graph.distances / (self.step_s * kind.speed_m_s))
        return self._legs[kind]

    def draft(self, way: Floats, lead_s: float, moves: list[RobotMoves], before: Itinerary | None) -> Draft | None:
        """The itinerary that a plan begins with; None if the person has arrived by its first moment.

        Args:
            way: (m, 2) float, metres: the announced path, from where the person is.
            lead_s: time from the start of that path to the first moment.
            moves: the moves of all robots that take part.
            before: the itinerary of the last plan.
        """
        left_s = length(way) / self._agent_speed_m_s - lead_s
        end = (float(way[-1, 0]), float(way[-1, 1]))
        if left_s <= 0.0:
            return None

        count = int(min(left_s + ITINERARY.after_s, ITINERARY.longest_s) / self.step_s)
        moments = np.arange(1 + max(count, FORESIGHT_COSTS.moments + ITINERARY.onward))
        places = np.array([own.goals[0] for own in moves])
        ways = np.empty((FIRST_ROBOT + len(moves), len(moments), 2))
        ways[BASE], ways[FIRST_ROBOT:] = self._base, places[:, None]
        ways[AGENT] = walk(way, (lead_s + self.step_s * moments) * self._agent_speed_m_s)

        # Plan afresh if the last itinerary was for another path or team, or if the path has become longer.
        passed_s = -np.inf if before is None or before.end != end else before.left_s - left_s
        if before is None or passed_s < -self.step_s or len(before.ways) != len(moves):
            draft = Draft(self, ways, end, left_s, trusted=True)
            draft.improve(moves, np.argsort(np.hypot(*(places - ways[AGENT, 0]).T), kind="stable").tolist())
            return draft.rethink(moves, ITINERARY.tries)

        # Otherwise continue the last itinerary.
        moments += round(passed_s / self.step_s)
        kept = before.ways[:, np.clip(moments, 0, before.ways.shape[1] - 1)]
        # Match robots to paths by position, not by name: robots exchange their goals.
        squares = np.square(places[:, None] - kept[:, 0]).sum(axis=2)
        ways[FIRST_ROBOT:] = kept[scipy.optimize.linear_sum_assignment(squares)[1]]
        trusted = passed_s <= ITINERARY.trusted_s
        return Draft(self, ways, end, left_s, trusted=trusted).rethink(moves, 1 if trusted else 0)


class Valued(NamedTuple):
    """The values of the c moves of one robot, each with the robot's best path after that move."""

    member: int
    kind: RobotKind
    values: Floats
    """(c,) float: the value of each move, in moments with a whole chain."""
    tracks: Floats
    """(c, t, 2) float, metres: the robot's positions during each move, from the first moment on."""
    onward: Ints
    """(c, 3): when the robot goes on after each move, to which placement, and when it arrives there
    (:func:`planning.readiness.best_way.value_moves`)."""
    takes: Ints
    """(T, N): the best leg from each placement at each moment; negative if the robot waits
    (:func:`planning.readiness.best_way.find_values`)."""


class Draft:
    """An itinerary that is being improved while the robots choose their moves.

    Args:
        maker: holds the map.
        ways: (2 + k, T, 2) float, metres: the paths of base station, person and robots. The draft changes them.
        end: the end of the announced path.
        left_s: time from the first moment until the person arrives.
        trusted: whether plans come often enough for robots to keep to the itinerary.
    """

    def __init__(self, maker: ItineraryMaker, ways: Floats, end: Point, left_s: float, *, trusted: bool) -> None:
        self._cost_per_moment = ITINERARY.broken * maker.step_s * trusted
        self._maker = maker
        self._ways = ways
        self._places = maker.graph.positions
        self.itinerary = Itinerary(end, left_s, ways[FIRST_ROBOT:])

        members, moments = ways.shape[:2]
        self._lacking = np.empty((members, moments, len(self._places)), dtype=np.uint8)
        self._links = np.empty((moments, members, members), dtype=np.bool_)
        for member in range(members):
            self._update_links(member)

        near = np.square(ways[AGENT, :, None] - self._places).sum(axis=2) < maker.apart_m**2
        self._in_way: Float32s = np.float32(ITINERARY.in_way) * near
        self._moment_values = np.array([1.0, *(ITINERARY.partly * 0.5 ** np.arange(8))], dtype=np.float32)

    def loss_s(self) -> float:
        """The loss of the itinerary, in seconds.

        loss_s = step_s · (moments with a broken chain + parted · Σ moments for which each robot is cut off)
        """
        groups = worth.find_groups(self._links, AGENT)[1:]
        broken = ~((groups == BASE) & self._links[1:, AGENT]).any(axis=1)
        return self._maker.step_s * float(broken.sum() + ITINERARY.parted * (groups > BASE).sum())

    def improve(self, moves: list[RobotMoves], order: list[int]) -> None:
        """Give each robot in ``order`` its best path from its position. Repeat a few times while the loss falls."""
        before_s = np.inf
        for _ in range(ITINERARY.rounds):
            if not 0.0 < (loss_s := self.loss_s()) < before_s:
                return
            before_s = loss_s
            for row in order:
                self.enter(self._value(row, moves[row], slice(1), 0.0), 0)

    def rethink(self, moves: list[RobotMoves], tries: int) -> Draft:
        """Try new paths for two to four robots at once. Returns a clearly better draft, or else this draft.

        Improving one path at a time can get stuck: a robot never leaves a position where it is needed, so no other
        robot comes to relieve it. Here some robots are drawn at random, and drop their paths together. Each of them
        stays in place, or counts as absent, until its turn. Equal arguments give equal random draws.
        """
        best = self
        least_s = self.loss_s() - ITINERARY.better_s
        rng = np.random.default_rng(round(100.0 * self.itinerary.left_s))
        for _ in range(tries):
            if least_s < 0.0:
                break

            ways = best._ways.copy()
            rows = rng.permutation(len(moves))[: rng.integers(2, 5)].tolist()
            for row in rows:
                ways[FIRST_ROBOT + row] = moves[row].goals[0] if rng.random() < 0.5 else ways[BASE]

            other = Draft(self._maker, ways, self.itinerary.end, self.itinerary.left_s, trusted=True)
            for row in rows:
                other.enter(other._value(row, moves[row], slice(1), 0.0), 0)
            other.improve(moves, rng.permutation(len(moves)).tolist())
            if (loss_s := other.loss_s()) < least_s:
                best = other
                least_s = loss_s
        return best

    def value(self, row: int, own: RobotMoves) -> Valued:
        """Find the value of each move of a robot. O(T e) for e legs."""
        return self._value(row, own, slice(None), ITINERARY.bound)

    def price(self, valued: Valued) -> Floats:
        """The cost of each valued move, (c,); 0 for the best."""
        return np.asarray(self._cost_per_moment * (valued.values.max() - valued.values))

    def enter(self, valued: Valued, chosen: int) -> None:
        """Enter a robot's chosen move, and its best path from there, into the itinerary."""
        way = self._ways[valued.member]
        track = valued.tracks[chosen]
        legs = self._maker.legs(valued.kind)
        now, place, then = valued.onward[chosen].tolist()
        way[: now + 1] = track[np.minimum(np.arange(now + 1), len(track) - 1)]

        # Follow the best legs from placement to placement, until the robot stays.
        geodesics = valued.kind.graph.geodesics
        step_m = self._maker.step_s * valued.kind.speed_m_s
        while True:
            driven_m = step_m * np.arange(1.0, then - now)[None]
            goal = valued.kind.graph.positions[[place]]
            way[now + 1 : then] = drive(way[now], goal, driven_m, geodesics.environment.triangles, geodesics.paths)[0]
            way[then:] = goal
            leaves = np.flatnonzero(valued.takes[then:, place] >= 0)
            if len(leaves) == 0:
                break
            now = then + int(leaves[0])
            leg = valued.takes[now, place]
            place = legs.ends[leg]
            then = now + legs.moments[leg]
        self._update_links(valued.member)

    def _value(self, row: int, own: RobotMoves, among: slice, bound: float) -> Valued:
        """Find the values of some of a robot's moves. The robot cannot change its goal for ``bound`` moments."""
        maker = self._maker
        member = FIRST_ROBOT + row
        parted = ITINERARY.parted
        groups = worth.find_groups(self._links, member)
        worths, partly = worth.weigh_places(self._lacking, self._links, groups, self._moment_values, parted)
        away = own.onward_m[among] / np.float32(maker.step_s * own.kind.speed_m_s)
        # The slack is for a robot that has set off already, and for the rounded durations of legs.
        earliest = np.minimum(0.9 * away[0], len(worths)).astype(np.int64) - 3
        values, sums, takes = find_values(worths, self._in_way, earliest, *maker.legs(own.kind), ITINERARY.driving)

        goals = own.goals[among, None]
        here = np.broadcast_to(goals[0], goals.shape)
        tracks = np.concatenate([here, own.tracks[among], goals.repeat(ITINERARY.onward, axis=1)], axis=1)
        partly = np.ascontiguousarray(partly[: tracks.shape[1], away.argmin(axis=1)].T)
        on_track = worth.weigh_tracks(tracks, partly, self._ways, self._links, groups, parted, *maker.maps)

        free = np.maximum(own.arrives_s[among] / maker.step_s, bound)
        (on_time, onward), (late, _) = (
            value_moves(on_track, free + delay, FORESIGHT_COSTS.moments, away, values, sums, ITINERARY.driving)
            for delay in (0.0, ITINERARY.delay)
        )
        return Valued(member, own.kind, on_time + ITINERARY.delayed * (late - on_time), tracks, onward, takes)

    def _update_links(self, member: int) -> None:
        """Update the tables of links and of missing relays after the path of one member has changed."""
        links, agent_links = self._maker.maps
        model = agent_links if member == AGENT else links
        self._lacking[member] = worth.count_lacking(self._ways[member], self._places, self._maker.between, model)
        worth.link_member(self._ways, member, self._links, links, agent_links)
