"""Calls a policy, checks the posts that it returns, and completes them to a plan."""

from __future__ import annotations

import math
import reprlib
from collections.abc import Iterable, Iterator, Mapping
from itertools import islice, pairwise, takewhile
from typing import Final

import numpy as np
import shapely

from agents.core.user_tracebacks import FailedPolicy, locate, name_policy
from agents.core.wording import describe_place
from agents.policies.checked_policy import CheckedPolicy
from agents.policies.policy import Policy
from agents.policies.site import Site
from agents.policies.situation import PlannedPosts, Posts, Situation
from planning.paths.polyline import length, walk
from planning.trees.deployment import NO_CHAIN
from protocol.messages import ChainReason, Placement, Plan, Point

QUEUE_STEP_M: Final = 0.25
"""Spacing of the positions on a spare's path that are tried in place of an occupied goal."""


class UnfitPosts(ValueError):
    """The result of a policy cannot be sent to the robots. The text says what is wrong and how to correct it."""


def ask_policy(policy: Policy, site: Site, situation: Situation, *, moves_kept_goals: bool = True) -> PlannedPosts:
    """Call a policy, and return its result with a plan that gives each robot exactly one position.

    A robot that the policy leaves out keeps its goal. With ``moves_kept_goals``, that goal too is moved to a free
    position when the person or another robot's goal comes near it.

    Raises:
        UnfitPosts: the result has the wrong type, names an unavailable robot, has a goal off the map where no robot
            can stand, or has a relay without a link to the previous relay.
        FailedPolicy: the policy raises an exception, exits, or does not return.
    """
    check = _Check(policy, site, moves_kept_goals=moves_kept_goals)
    posts = check.ask(situation)
    if isinstance(posts, PlannedPosts):
        return posts
    return PlannedPosts.of(check.complete(posts, situation), attended=posts.attended)


def sketch_plan(policy: Policy, site: Site, situation: Situation) -> Plan:
    """As :func:`ask_policy` for a policy that steers alone, but in less time.

    Unless the policy returns a plan of its own, the result has only the goals, and the links up to the last relay.
    """
    check = _Check(policy, site, moves_kept_goals=False)
    posts = check.ask(situation)
    if isinstance(posts, PlannedPosts):
        return posts.plan

    placements = check.place(posts, situation)
    chain = [site.roadmap.team.base, *(one.robot for one in placements if not one.spare)]
    return Plan(placements=placements, edges=tuple(pairwise(chain)), cost=0.0, relays_needed=len(chain) - 1)


class _Check:
    """Calls one policy on one site, and checks its result."""

    def __init__(self, policy: Policy, site: Site, *, moves_kept_goals: bool) -> None:
        self._policy = policy
        self._site = site
        self._moves_kept_goals = moves_kept_goals
        self._kind = policy.kind if isinstance(policy, CheckedPolicy) else type(policy)
        self._label = f"the policy {name_policy(self._kind)}"

    def place(self, posts: Posts, situation: Situation) -> tuple[Placement, ...]:
        """One goal for each robot, the relays first, for posts that a policy has returned without a plan."""
        site = self._site
        relays = {name: self._checked(name, place, situation) for name, place in posts.relays.items()}
        members = [site.base, *relays.values()]

        # The policy repeats the previous chain. A failed robot or a shut door may have broken it, so cut it at the gap.
        if {name: self._read(name, place) for name, place in posts.relays.items()} == situation.relays:
            intact_links = [*takewhile(lambda pair: site.joins(*pair), pairwise(members))]
            relays = dict(islice(relays.items(), len(intact_links)))
            members = members[: 1 + len(intact_links)]
            posts = Posts(relays, posts.spares)

        for (before, place), name in zip(pairwise(members), relays, strict=True):
            if not site.joins(before, place):
                lacks = "out of reach of" if site.environment.line_of_sight(before, place) else "out of sight of"
                raise UnfitPosts(
                    f"{self._label} sends {name} to {self._name_place(place)}, {lacks} the previous chain member at "
                    f"{self._name_place(before)}: choose positions that see each other, as Site.chain does"
                )

        placements = [Placement(robot=name, position=place) for name, place in relays.items()]
        return *placements, *self._spares(situation, posts, relays.values())

    def complete(self, posts: Posts, situation: Situation) -> Plan:
        """Build the plan for posts that a policy has returned without a plan."""
        site = self._site
        placements = self.place(posts, situation)
        relays = {one.robot: one.position for one in placements if not one.spare}
        members = [site.base, *relays.values()]

        reaches = site.joins(members[-1], situation.agent)
        if reaches:
            members.append(situation.agent)
        weights = [float(site.links.direct_weights(one, [other])[0]) for one, other in pairwise(members)]
        edges, routers = site.routing.links([*relays.items()], situation.whereabouts if reaches else None)
        needed = site.relays_needed(situation.whereabouts)
        return Plan(
            placements=placements,
            edges=edges,
            routers=routers,
            cost=float(sum(weight for weight in weights if math.isfinite(weight))),
            relays_needed=0 if needed == NO_CHAIN else needed,
            why=ChainReason(agent=situation.agent),
        )

    def ask(self, situation: Situation) -> Posts:
        """Call the policy, and check the types in its result."""
        try:
            posts: object = self._policy.plan(situation)
        except (FailedPolicy, KeyboardInterrupt):
            raise
        except BaseException as problem:  # such as the CancelledError of asyncio
            place = locate(self._kind, problem)
            raise FailedPolicy(f"{place}: {self._label} raised {type(problem).__name__}: {problem}") from problem

        if not isinstance(posts, Posts):
            raise UnfitPosts(f"{self._label} returns {reprlib.repr(posts)}: return Posts(relays, spares) from plan")
        parts: dict[str, object] = {"relays": posts.relays, "spares": posts.spares}
        for part, places in parts.items():
            if not isinstance(places, Mapping):
                raise UnfitPosts(
                    f"{self._label} gives {reprlib.repr(places)} as {part}: give a dict from the name of a robot to "
                    "its position, such as {'robot1': (5.0, 11.0)}"
                )
        return posts

    def _spares(self, situation: Situation, posts: Posts, taken: Iterable[Point]) -> list[Placement]:
        """A position for each robot that is not a relay, by rising right of way.

        A movable goal is kept clear of all other goals. The robot that is nearest to its goal chooses first, and gets
        the right of way, so that no robot has to overtake another.
        """
        sent = (
            {}
            if situation.previous is None
            else {placement.robot: placement.position for placement in situation.previous.placements}
        )
        wanted = {
            name: self._checked(name, posts.spares.get(name, sent.get(name, here)), situation)
            for name, here in situation.robots.items()
            if name not in posts.relays
        }
        drives_m = {
            name: self._site.geodesics.length(self._site.inside(situation.robots[name]), goal)
            for name, goal in wanted.items()
        }

        # Kept goals that may not move are fixed first. Those that may move yield to the goals of this plan.
        occupied = [*taken, *situation.obstacles]
        found = []
        for name in sorted(wanted, key=lambda one: ((one in posts.spares) != self._moves_kept_goals, drives_m[one])):
            place = wanted[name]
            if self._moves_kept_goals or name in posts.spares:
                place = self._clear(place, [*occupied, situation.agent], situation.robots[name])
            occupied.append(place)
            found.append(Placement(robot=name, position=place, spare=True))

        if unknown := posts.spares.keys() - situation.robots.keys():
            raise self._unknown(min(unknown), situation)
        return sorted(found, key=lambda one: drives_m[one.robot], reverse=True)

    def _clear(self, wanted: Point, occupied: list[Point], here: Point) -> Point:
        """The last position on the path from ``here`` to ``wanted`` that is clear of ``occupied`` and of doors.

        So robots with one goal line up on their way to it. If the whole path is taken, the nearest clear placement
        serves; and if there is none, ``here``.
        """
        site = self._site

        def is_clear(place: Point) -> bool:
            return all(math.dist(place, other) >= site.apart_m for other in occupied)

        def list_others() -> Iterator[Point]:
            if site.geodesics.joins(here, wanted):
                path = site.geodesics.path(wanted, site.inside(here))
                queue = walk(path, np.arange(QUEUE_STEP_M, length(path), QUEUE_STEP_M))
                yield from map(site.inside, queue[~site.roadmap.mouths.contain(queue)])
            for row in np.argsort(site.placements.distances_from(wanted), kind="stable"):
                yield site.inside(site.placements.positions[row])

        return wanted if is_clear(wanted) else next(filter(is_clear, list_others()), here)

    def _read(self, name: str, place: Point) -> Point:
        """The two numbers of a goal from the policy, which may be a tuple, a list, an array or a tensor."""
        try:
            x, y = (float(value) for value in place)
        except (TypeError, ValueError) as problem:
            raise UnfitPosts(
                f"{self._label} sends {name} to {reprlib.repr(place)}, which is not a position: give (x, y) in metres"
            ) from problem
        return x, y

    def _checked(self, name: str, place: Point, situation: Situation) -> Point:
        """Validate a goal from the policy, which may be any object. Returns the nearest position for a robot."""
        if name not in situation.robots:
            raise self._unknown(name, situation)

        x, y = self._read(name, place)
        inside = self._site.inside((x, y)) if math.isfinite(x + y) else (math.inf, math.inf)
        is_near = math.dist(inside, (x, y)) <= self._site.placements.radius_m
        is_accepted = is_near or (math.isfinite(x + y) and self._is_on_map((x, y)))
        if not is_accepted:
            raise UnfitPosts(
                f"{self._label} sends {name} to {self._name_place((x, y))}, where no robot can stand: choose a "
                "placement, or a position that Site.inside returns"
            )
        return inside

    def _is_on_map(self, place: Point) -> bool:
        """Whether a position is within the bounds of a storey, if only in a wall. Others come from a wrong frame."""
        bounds = shapely.envelope(shapely.get_parts(self._site.environment.polygon))
        return bool(shapely.intersects_xy(bounds, *place).any()) or self._site.may_be_floor(place)

    def _name_place(self, place: Point) -> str:
        floor = self._site.environment
        return describe_place(place, floor.rooms if floor.building else ())

    def _unknown(self, name: str, situation: Situation) -> UnfitPosts:
        return UnfitPosts(
            f"{self._label} sends {name}, which is not available: choose among {', '.join(situation.robots)}"
        )
