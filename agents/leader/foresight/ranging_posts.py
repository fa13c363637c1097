"""Chooses posts from which robots can locate a standing person well by ranging.

From poor posts, the feasible set is a ring or has a mirror image. The set's *reach* is how far it extends from the
person (:mod:`agents.belief.tracking.ambiguity`). While the reach would stay large, the robot that reduces it most gets
a post beside the person. That robot may be a distant spare, a relay that can take a step, or the only robot that sees
the person. No post cuts a member off from the base station. Robots that keep the set small keep their posts until the
person walks on.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from itertools import combinations
from typing import Final

import numpy as np

from agents.belief.tracking.ambiguity import Ambiguity
from agents.leader.foresight.choice import ChosenMove
from agents.leader.foresight.moves import RobotMoves
from agents.leader.foresight.scene import MoveScene, RangingPosts
from planning.arrays import Bools, Floats
from planning.environment.certain_sight import pulled_inside
from planning.trees.relays import count_links

GUESSES: Final = 6
"""Number of positions that represent where the person may stand."""

NEAR_M: Final = 4.0
"""New posts lie within this distance of a possible position of the person. A robot within this distance of its post
drives straight there."""

GOOD_REACH_M: Final = 1.2
"""A feasible set with at most this reach is small enough."""

NARROWING_SHARE: Final = 0.7
"""A robot takes another post only if that reduces the set's reach to less than this share of its current value."""

STANDING_S: Final = 20.0
"""Time for which the person is expected to stand. So a fair post nearby is better than a perfect post far away."""

EXCHANGE_M: Final = 2.5
"""Robots within this distance of each other may exchange posts, because each takes over the other's links quickly."""


RETRY_S: Final = 8.0
"""If the set is still wide after this time, the posts are chosen anew: a robot may be unable to reach its post."""


def choose_posts(scene: MoveScene, before: RangingPosts | None) -> RangingPosts | None:
    """The posts of this plan; None unless the person stands and is in contact.

    Ranges to a tag that is worn on the body are too inexact for this method. With such a tag,
    :mod:`agents.leader.foresight.spread_term` places the robots instead.

    Complexity: O(k² p) for k robots and p stops near the person.
    """
    target = scene.target
    if target.standing is None or target.region is None or scene.ranging.tag is not None:
        return None

    guesses = target.standing[np.linspace(0, len(target.standing) - 1, GUESSES).astype(np.int64)]
    person = pulled_inside(scene.network.target_links.sight, guesses)
    possible = np.array(target.region.samples)
    names = scene.team.names
    now_s = target.region.time_s

    # Keep the previous posts while they make the set small, or have not had the time to do so.
    if before is not None and before.names == names:
        since_s = now_s if np.ptp(possible, axis=0).max() < 2.0 * GOOD_REACH_M else before.since_s
        if now_s < since_s + RETRY_S and (posts := _Team(scene, person, possible, before.of_row).choose()):
            return RangingPosts(posts, names, since_s)

    posts = _Team(scene, person, possible, {}).choose()
    return RangingPosts(posts, names, now_s) if posts else None


class _Team:
    """The team among the stops near a person. Member 0 is the base station, and member 1 + r the robot of row r.

    A robot that has a post is assumed to stand at that post.
    """

    def __init__(self, scene: MoveScene, person: Floats, possible: Floats, posts: Mapping[int, Floats]) -> None:
        network = scene.network
        team = scene.team
        self._scene = scene

        deaf = {1 + row for row, name in enumerate(team.names) if name in scene.target.without_radio}
        busy = {*scene.homeward, *(row for other in scene.crew if other is not scene for row in other.rows)}
        self._free = [1 + row for row in scene.rows if row not in busy and 1 + row not in deaf]
        """The members that may get a post: they have a ranging radio, and serve only this person."""
        self._radios = [member for member in range(1 + len(team.names)) if member not in deaf]
        """The members that have a ranging radio."""
        self._posted = {member for member in self._free if member - 1 in posts}

        members = np.vstack([scene.model.base, team.positions])
        for member in self._posted:
            members[member] = posts[member - 1]
        stops = network.stops.positions[len(members) :]
        away_m = np.linalg.norm(stops[:, None] - person, axis=2).min(axis=1)
        self._stops = np.vstack([members, stops[(scene.model.waits_m < away_m) & (away_m < NEAR_M)]])
        self._at = [*range(len(members))]
        """The stop of each member."""
        self._ambiguity = Ambiguity(self._stops, person, possible, network.target_links)

    def choose(self) -> dict[int, Floats]:
        """Robot's row → its post, after at most one change; empty if the person or a post has no chain."""
        ambiguity = self._ambiguity
        joined = count_links(self._link(self._at), np.array(self._at) == 0) >= 0
        seeing = [member for member in self._radios if joined[member] and ambiguity.sees[member].any()]
        seeing.sort(key=lambda member: float(ambiguity.ranges_m[member].mean()))
        nearest = {*[member for member in seeing if member][:1]}
        if not seeing or not nearest <= set(self._free) or not joined[[*self._posted]].all():
            return {}

        posted = nearest | self._posted
        if (move := self._find_best_move(joined)) is not None:
            posted.add(move[0])
            self._at[move[0]] = move[1]

        # A robot that happens to be in a door must not stay there.
        if self._scene.model.mouths.contain(self._stops[[self._at[member] for member in posted]]).any():
            return {}

        # Release the robots whose ranges add little, the farthest first. The others keep their positions as posts.
        needed = self._radios
        enough_m = max(self._reach_m(self._radios), NARROWING_SHARE * GOOD_REACH_M)
        for member in reversed(seeing):
            rest = [one for one in needed if one != member]
            if member in self._free and member not in posted and self._reach_m(rest) <= enough_m:
                needed = rest
        posted |= set(needed) & set(seeing) & set(self._free)

        posted |= self._find_carriers(posted)
        return _move_up(self._scene, {member - 1: self._stops[self._at[member]] for member in sorted(posted)})

    def _find_carriers(self, posted: set[int]) -> set[int]:
        """The robots that join the posts to the base station. They get posts too, so that they do not drive off."""
        linked = self._link(self._at)
        usable = np.ones(len(self._at), dtype=np.bool_)
        others = [member for member in self._free if member not in posted]
        for member in sorted(others, key=lambda one: one - 1 in self._scene.team.relays):
            usable[member] = False
            hops = count_links(linked & usable & usable[:, None], np.arange(len(usable)) == 0)
            usable[member] = (hops[[*posted]] < 0).any()
        return {member for member in others if usable[member]}

    def _reach_m(self, members: list[int]) -> float:
        """The reach of the feasible set if only these members range the person."""
        return self._ambiguity.of([self._at[member] for member in members])

    def _find_best_move(self, joined: Bools) -> tuple[int, int] | None:
        """The member and the stop that narrow the set most; None if the set is small enough, or no move gains enough.

        A move has to reduce the reach from ``now_m`` to a ``reach_m`` below ``NARROWING_SHARE · now_m``. Then

            gain = (now_m - max(reach_m, NARROWING_SHARE · GOOD_REACH_M)) · exp(-driving time / STANDING_S)
        """
        now_m = self._reach_m(self._radios)
        best = None
        most_m = 0.0
        for member in self._free if now_m > GOOD_REACH_M else ():
            stops = np.flatnonzero(self._find_open(member, joined))
            if not len(stops):
                continue

            reach_m = self._ambiguity.with_each(stops, [one for one in self._radios if one != member])
            robot = self._scene.moves[member - 1]
            driven_m = robot.kind.graph.geodesics.lengths(robot.goals[0], self._stops[stops])
            gains_m = (now_m - np.maximum(reach_m, NARROWING_SHARE * GOOD_REACH_M)) * (
                reach_m < NARROWING_SHARE * now_m
            )
            gains_m *= np.exp(-driven_m / (robot.kind.speed_m_s * STANDING_S))
            if gains_m.max() > most_m:
                best = (member, int(stops[gains_m.argmax()]))
                most_m = gains_m.max()
        return best

    def _find_open(self, member: int, joined: Bools) -> Bools:
        """The stops that are free for a member, and from which it keeps the others joined to the base station."""
        scene = self._scene
        others = [one for one in self._at if one != member]
        taken = np.vstack([self._stops[others[1:]], scene.team.obstacles])
        is_open = scene.moves[member - 1].kind.graph.free.contains(self._stops)
        is_open &= self._ambiguity.sees.any(axis=1) & ~scene.model.are_taken(self._stops, taken)
        is_open[: len(self._at)] = False

        among = self._link(others)
        wanted = joined[others]
        linked = scene.network.links.linked(self._stops[others], self._stops)
        while wanted.any():  # one group of linked members after the other
            group = count_links(among, np.arange(len(others)) == wanted.argmax()) >= 0
            is_open &= linked[group].any(axis=0)
            wanted &= ~group
        return np.asarray(is_open)

    def _link(self, members: list[int]) -> Bools:
        return self._scene.network.as_drawn.linked(self._stops[members], self._stops[members])


def _move_up(scene: MoveScene, posts: dict[int, Floats]) -> dict[int, Floats]:
    """The same posts, exchanged so that no robot has to pass another robot, which may stand in the only door."""
    for first_row, second_row in combinations([*posts], 2):
        first = scene.moves[first_row]
        second = scene.moves[second_row]
        if first.kind == second.kind and _path_length_m(first, second.goals[0]) < EXCHANGE_M:
            kept_m = math.hypot(_path_length_m(first, posts[first_row]), _path_length_m(second, posts[second_row]))
            swapped_m = math.hypot(_path_length_m(first, posts[second_row]), _path_length_m(second, posts[first_row]))
            if swapped_m < kept_m:
                posts[first_row], posts[second_row] = posts[second_row], posts[first_row]
    return posts


def _path_length_m(robot: RobotMoves, position: Floats) -> float:
    geodesics = robot.kind.graph.geodesics
    return geodesics.length(robot.goals[0], geodesics.nearest(position))


def aim_at_posts(scene: MoveScene, chosen: Sequence[ChosenMove]) -> list[ChosenMove]:
    """The chosen moves, with the post as the goal of each robot that is near it.

    This is needed because the goals of moves lie on a lattice, and posts rarely do.
    """
    posts = {} if scene.ranging_posts is None else scene.ranging_posts.of_row
    near = {
        robot.row: post
        for robot, move in zip(scene.moves, chosen, strict=True)
        if move.chosen_by is not None
        and (post := posts.get(move.chosen_by)) is not None
        and _path_length_m(robot, post) < NEAR_M
    }
    return [move._replace(goal=near.get(row, move.goal)) for row, move in enumerate(chosen)]
