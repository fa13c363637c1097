"""Finds the first stage of a motion from which on two members see each other.

A link of the team's tree holds from a stage on if the certificate of motions (:mod:`planning.certificate`) says so. The
leader and the peers at both ends use the same test. The test covers all positions that the two members can have within
two successive stages. If one member gets farther ahead than that, the two may lose sight of each other. Other links
then keep the network connected.

The person's motion has no certificate. So a relay is checked at the beginning and the end of each of its stages. It is
linked with the person if, from each of these points, it sees some position where the person may be. Before the first
range the person may be anywhere, so every relay is linked with the person.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

import numpy as np
from msgspec import structs

from agents.belief.team.motion_message import InvalidMotion, end_stage, to_schedule
from planning.certificate import certify
from planning.links.link_model import LinkModel
from planning.motion_plan import InvalidSchedule
from planning.paths.polyline import length, walk
from protocol.messages import LinkView, MemberWay, NamedEdge, NewLink, OrderedMotion, Point

AHEAD_M: Final = 16.0
"""The person may be anywhere on this length at the beginning of their announced path."""

PIECE_M: Final = 0.5
"""Spacing of the positions that are checked on an announced path."""


@dataclass(frozen=True, eq=False)
class Scene:
    """The map, the positions and the motion by which links are judged."""

    links: LinkModel
    """The links that plans rely on."""
    motion: OrderedMotion | None
    """The motion that is under way or proposed; None if everybody stands."""
    places: Mapping[str, Point]
    """The positions of the base station and the robots. For a member that takes part in the motion, the motion's
    positions are used instead."""
    agent: str
    """Name of the person."""
    may_be: Sequence[Point] | None = field(default=())
    """Positions where the person may be, now or on their path. None means that the person may be anywhere. The sequence
    is empty while a person who announces their path has not been heard."""
    routers: Collection[str] = ()
    """Names of the routers among ``places``."""
    crew: Mapping[str, Sequence[Point] | None] = field(default_factory=dict)
    """Each person of a crew → the positions where they may be, as in ``may_be``."""
    intended: Sequence[Mapping[str, Point]] = ()
    """The intended positions of robots that steer themselves, at some later moments. A link may hold at any of these
    moments."""

    @property
    def persons(self) -> Mapping[str, Sequence[Point] | None]:
        """Each person → the positions where they may be, as in ``may_be``, with or without a crew."""
        return self.crew or {self.agent: self.may_be}


def places_on(way: Sequence[Point]) -> tuple[Point, ...]:
    """Return evenly spaced positions on the first part of an announced path."""
    pieces = walk(way, np.arange(0.0, min(AHEAD_M, length(way)) + PIECE_M, PIECE_M))
    return tuple((float(x), float(y)) for x, y in pieces)


def stages_in_sight(scene: Scene, links: Sequence[NamedEdge]) -> list[int | None]:
    """The first stage from which on each link holds; None if it does not hold even at the end of the motion.

    A link that holds only at the end gets the last stage's number plus one. If everybody stands, each result is 0 or
    None.

    Complexity: O(log n) certificates of two members for each link and n stages.
    """
    return [_first_stage(scene, link) for link in links]


def judge_links(scene: Scene, name: str, links: Sequence[NewLink]) -> tuple[LinkView, ...]:
    """A peer's verdict on its own links."""
    return tuple(_judge(scene, name, link) for link in links)


def _judge(scene: Scene, name: str, link: NewLink) -> LinkView:
    other = next((end for end in link.ends if end != name), name)
    if other == name:
        return LinkView(peer=name, verdict="refuses", reason=f"{name} cannot be linked to itself")
    stage = _first_stage(scene, link.ends)
    if stage is None:
        what = "at their current positions" if scene.motion is None else "at their final positions"
        too_far = ", or are too far apart" if scene.links.is_limited else ""
        return LinkView(
            peer=other, verdict="refuses", reason=f"{name} and {other} do not see each other {what}{too_far}"
        )
    if link.since is None or scene.motion is None:
        return LinkView(peer=other, verdict="will" if scene.intended and stage else "sees")
    begins = max(link.since.stage, scene.motion.first_stage)  # finished stages are not in the motion any more
    if stage > begins:
        reason = f"{name} and {other} see each other from stage {stage} on, not from stage {link.since.stage}"
        return LinkView(peer=other, verdict="refuses", reason=reason)
    return LinkView(peer=other, verdict="will" if begins > scene.motion.first_stage else "sees")


def _first_stage(scene: Scene, link: NamedEdge) -> int | None:
    if scene.intended:
        moments = (replace(scene, places={**scene.places, **places}, intended=()) for places in ({}, *scene.intended))
        return next((number for number, one in enumerate(moments) if _first_stage(one, link) is not None), None)

    for person in scene.crew.keys() & link:
        scene = replace(scene, agent=person, may_be=scene.crew[person])
    motion = scene.motion
    links = scene.links
    moving = {}
    if motion is not None:
        # A router stands still, so it counts as scheduled even if the motion does not schedule it.
        ways = (structs.replace(way, scheduled=True) if way.member in scene.routers else way for way in motion.ways)
        moving = {way.member: way for way in ways if way.scheduled}

    if scene.agent in link:
        (relay,) = (end for end in link if end != scene.agent)
        if motion is not None and relay in moving:
            return _first_stage_with_agent(scene, motion, moving[relay])
        return 0 if relay in scene.places and _sees_some(scene, scene.places[relay]) else None

    if motion is None or any(end not in moving for end in link):
        known = {**scene.places, **{name: way.waypoints[-1] for name, way in moving.items()}}
        if any(end not in known for end in link):
            return None
        sees = links.direct(known[link[0]], known[link[1]])
        return (0 if motion is None else end_stage(motion)) if sees else None

    both = [moving[end] for end in link]
    if not _links_all(links) and not links.direct(both[0].waypoints[-1], both[1].waypoints[-1]):
        return None

    # If two members see each other from a stage on, they also do from any later stage on. So bisect.
    low, high = 0, len(both[0].stages) - 1
    while low < high:
        middle = (low + high) // 2
        if _see_each_other(links, motion, both, middle):
            high = middle
        else:
            low = middle + 1
    return motion.first_stage + low


def _links_all(links: LinkModel) -> bool:
    return links.sight.is_convex and not links.is_limited


def _see_each_other(links: LinkModel, motion: OrderedMotion, ways: Sequence[MemberWay], first: int) -> bool:
    """Whether two members see each other from this stage on; ``first`` counts from the first stage in the motion."""
    if _links_all(links):
        return True
    rest = tuple(
        # Discs do not matter here, only lines of sight.
        structs.replace(
            way,
            radius_m=0.0,
            waypoints=way.waypoints[way.stages[first] :],
            stages=tuple(mark - way.stages[first] for mark in way.stages[first:]),
        )
        for way in ways
    )
    try:
        schedule = to_schedule(structs.replace(motion, ways=rest))
        return certify(
            schedule, links.sight, links=[(rest[0].member, rest[1].member)], max_link_m=links.max_length_m
        ).valid
    except (InvalidMotion, InvalidSchedule):
        return False


def _first_stage_with_agent(scene: Scene, motion: OrderedMotion, relay: MemberWay) -> int | None:
    sees = [_sees_some(scene, relay.waypoints[mark]) for mark in relay.stages]
    if not sees[-1]:
        return None
    blind = [stage for stage, seen in enumerate(sees) if not seen]
    return motion.first_stage + (blind[-1] + 1 if blind else 0)


def _sees_some(scene: Scene, place: Point) -> bool:
    links = scene.links
    if scene.may_be is None or (scene.may_be and _links_all(links)):
        return True
    return bool(scene.may_be) and bool(np.any(links.direct(np.array(place), np.array(scene.may_be))))
