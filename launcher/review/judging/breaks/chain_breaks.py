"""Explains each true break of the chain: which link failed, whose motion broke it, and how far a robot fell short.

:mod:`launcher.review.judging.breaks.beliefs` looks up what the team believed.

The shortfall is the least distance that a single robot would have had to move, to see both the agent and a member that
was still joined to the base station. The shortfall is taken at the worst moment of the break, because at the first
moment it is almost zero. It is a straight-line distance, so the true path may be longer. In a building, only positions
on the agent's storey or flight are tried.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import TYPE_CHECKING, Final

import msgspec
import numpy as np
import shapely

from agents.core.records import Mishap
from launcher.review.judging.breaks.beliefs import TeamBelief, belief_at
from launcher.review.judging.breaks.break_diagnosis import BreakDiagnosis, diagnose
from launcher.review.judging.breaks.break_evidence import BreakEvidence
from launcher.review.judging.breaks.break_response import BreakResponse, find_response
from launcher.review.judging.breaks.injected_faults import InjectedFault, find_breaking_fault
from launcher.review.judging.safety.contacts import STANDING_M_S
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.robot_waits import RobotWait, main_hold_up
from planning.arrays import Bools, Floats
from planning.environment.named_rooms import Room, room_at
from planning.space import Space
from protocol.keys import AGENT
from protocol.messages import Point

if TYPE_CHECKING:
    from launcher.review.judging.true_links import TrueLinks

BEFORE_S: Final = 3.0
"""Length of a period before a break. The review measures how long the late robot stood still in this period."""

MOMENTS: Final = 6
"""Greatest number of moments of a break that are judged."""

LEAST_S: Final = 0.15
"""Shortest break that is reported. A line of sight that grazes a corner comes and goes in less time."""

NOTICED_S: Final = 1.0
"""A fault of a driver is recorded within this time of the driver's last pose."""


class ChainBreak(msgspec.Struct, frozen=True, kw_only=True):
    """An interval in which no chain of links joined the agent to the base station."""

    at_s: float
    lasted_s: float
    link: tuple[str, str]
    """The two ends of the link that failed, from the base station outward."""
    moved: tuple[str, ...]
    """The end of the link whose motion broke the link. Both ends are named if neither motion alone decides. Empty if an
    end was no longer present."""
    late: str = ""
    """The robot nearest to a position from which it would have kept the chain; empty if no single robot could have."""
    short_m: float | None = None
    """Lower bound on the distance of the robot ``late`` from a position that would have kept the chain, at the worst
    moment of the break."""
    stood_s: float | None = None
    """Time for which the robot ``late`` had stood in the 3 s before the break."""
    believed: TeamBelief | None = None
    """The team's belief at the break; None if the team knew nothing."""
    in_sight: bool = False
    """Whether the link's ends still saw each other, although the link carried nothing."""
    gone: tuple[str, ...] = ()
    """The ends of the link whose processes were down, or that reported no position."""
    by_radio: bool = False
    """Whether the mission's links are by radio. If so, the link failed because it grew too weak, and no robot is named
    as late."""
    shut: bool = False
    """Whether an obstacle appeared between the link's ends, and the link would have held without that obstacle."""
    agent: str = AGENT
    """The person who lost contact."""
    room: str = ""
    """The name of the room in which the person was; empty if the room has no name."""
    storey: str = ""
    """In a building, the name of the storey or the flight on which the person was."""
    held_up: tuple[RobotWait, ...] = ()
    """The longest hold-up of each robot in ``late`` and ``link``, sorted by length, the longest first. Hold-ups count
    from 3 s before the break until the break's end. Only robots that steer themselves record hold-ups."""
    closed_by: tuple[str, ...] = ()
    """The members whose motion restored contact; empty if contact never came back, or came back without motion."""
    response: BreakResponse | None = None
    """The team's response to the gap; None if the team recorded none."""
    dead_radio: str = ""
    """The end of the link whose radio could neither send nor receive, because of a fault."""
    lacks_pose: bool = False
    """Whether the agent is a robot whose driver gave no trusted pose. If so, the agent's links may in fact have
    held."""
    diagnosis: BreakDiagnosis | None = None
    """The measured margin, the robots' tasks, and a remedy; None if the team recorded neither margins nor tasks."""
    position: Point | None = None
    """The person's position; metres, map frame. None in stored outcomes that lack it."""
    fault: InjectedFault | None = None
    """The injected fault that caused the break."""
    is_off_route: bool = False
    """Whether the team measured its links, and its routes before the break did not use ``link``."""


def find_breaks(
    trails: Sequence[Trail],
    there: Bools,
    places: Floats,
    sights: Bools,
    times_s: Floats,
    lengths_s: Floats,
    links: TrueLinks,
    rooms: Sequence[Room] = (),
) -> Iterator[ChainBreak]:
    """Find the breaks after the chain was first made.

    Args:
        trails: the trails of n peers, one of whom is a person.
        there: (t, n) bool: whether each peer was present.
        places: (t, n, 2) float, metres: the peers' positions.
        sights: (t, n, n) bool: whether each pair of peers was linked.
        times_s: (t,) float, mission time of each row.
        lengths_s: (t,) float: seconds that each row stands for.
        links: which links truly held.
        rooms: the named rooms of the map.

    Complexity: O(t n²), plus one visibility polygon for each peer at a few moments of each break.
    """
    roles = [trail.role for trail in trails]
    base = roles.index("base_station")
    agent = roles.index("tracked_agent")
    joined = np.array([agent in ways_from(base, row) for row in sights], dtype=np.bool_)
    edges = np.flatnonzero(np.diff(joined, append=True))
    breaks = edges[joined[edges]] if len(edges) else edges

    for last in breaks.tolist():
        after = next((row for row in range(last + 1, len(joined)) if joined[row]), len(joined))
        lasted_s = float(lengths_s[last + 1 : after].sum())
        if lasted_s < LEAST_S:
            continue

        # Find the link that failed, and the end that moved.
        now = last + 1
        path = ways_from(base, sights[last])[agent]
        a, b = next((a, b) for a, b in pairwise(path) if not sights[now, a, b])
        before = links.at(times_s[last])
        then = links.at(times_s[now])
        moved = _who_moved(places[last], places[now], a, b, then) if there[now, [a, b]].all() else ()
        ends = places[now, [a]], places[now, [b]]

        # Find the robot that came nearest to keeping the chain.
        rows = np.unique(np.linspace(now, after - 1, MOMENTS).round().astype(int))
        found = (
            _find_late(trails, there[row], places[row], sights[row], base, agent, links.at(times_s[row]))
            for row in (rows if links.needs_sight else ())
        )
        late = max(filter(None, found), key=lambda one: one[1], default=None)
        stood_s = None
        if late is not None:
            stood_s = _stood_s(places[:now, late[0]], times_s[:now], lengths_s[:now], links.floor.space)

        # Find the members whose motion ended the break.
        closers: tuple[int, ...] = ()
        if after < len(joined):
            path = ways_from(base, sights[after])[agent]
            c, d = next((c, d) for c, d in pairwise(path) if not sights[after - 1, c, d])
            if there[after - 1, [c, d]].all():
                closers = _who_linked(places[after - 1], places[after], c, d, links.at(times_s[after]))

        x, y = places[last, agent].tolist()
        room = room_at(rooms, (x, y))
        yield ChainBreak(
            at_s=float(times_s[now] - 0.5 * lengths_s[now]),
            lasted_s=lasted_s,
            link=(trails[a].peer, trails[b].peer),
            moved=tuple(trails[index].peer for index in moved),
            late="" if late is None else trails[late[0]].peer,
            short_m=None if late is None else late[1],
            stood_s=stood_s,
            in_sight=bool(moved) and bool(then.floor.sees(places[now, a], places[now, b])),
            by_radio=not links.needs_sight,
            gone=tuple(trails[index].peer for index in (a, b) if not there[now, index]),
            shut=bool(moved) and bool(before.direct(*ends)[0] and not then.direct(*ends)[0]),
            agent=trails[agent].peer,
            room="" if room is None else room.name,
            storey=links.floor.space.name_level((x, y)),
            position=links.floor.space.in_frame((x, y)),
            closed_by=tuple(trails[index].peer for index in closers),
        )


def find_held_up(trace: MissionTrace, one: ChainBreak, rooms: Sequence[Room] = ()) -> tuple[RobotWait, ...]:
    """Return the longest hold-up of each robot involved in a break, for :attr:`ChainBreak.held_up`."""
    robots = (name for name in dict.fromkeys((one.late, *one.link)) if name in trace.steered and name not in one.gone)
    waits = (main_hold_up(trace, name, one.at_s - BEFORE_S, one.at_s + one.lasted_s, rooms) for name in robots)
    return tuple(sorted(filter(None, waits), key=lambda wait: -wait.lasted_s))


def find_dead_radio(trace: MissionTrace, one: ChainBreak) -> str:
    """Return the end of a break's link whose radio a fault had killed; empty if there is none."""
    begun_s = one.at_s + 1.0 / trace.control_hz
    faults = trace.leader_terms.mishaps
    is_over = {fault.who[0]: fault.over for at_s, fault in faults if fault.kind == "radio" and at_s <= begun_s}
    return next((name for name in one.link if not is_over.get(name, True)), "")


def lacks_pose(trace: MissionTrace, one: ChainBreak) -> bool:
    """Whether the agent of a break is a robot, and its driver stopped giving a trusted pose at the break."""
    if one.agent not in one.gone or not trace.persons[one.agent].is_robot:
        return False
    faults = (at_s for at_s, fault in trace.leader_terms.mishaps if _has_begun(fault, one.agent))
    return any(abs(at_s - one.at_s) <= NOTICED_S for at_s in faults)


def _has_begun(fault: Mishap, agent: str) -> bool:
    return fault.kind == "driver" and agent in fault.who and not fault.over


def explain_break(trace: MissionTrace, one: ChainBreak, rooms: Sequence[Room] = ()) -> ChainBreak:
    """Return a break of :func:`find_breaks`, completed from the records in its person's trace."""
    diagnosis = _find_diagnosis(trace, one)
    route_links = BreakEvidence(trace, one.at_s, one.lasted_s, one.link).route_links
    return msgspec.structs.replace(
        one,
        believed=belief_at(trace, one.at_s),
        held_up=find_held_up(trace, one, rooms),
        response=find_response(trace, one.at_s, one.at_s + one.lasted_s),
        dead_radio=find_dead_radio(trace, one),
        lacks_pose=lacks_pose(trace, one),
        is_off_route=bool(trace.measured and route_links) and frozenset(one.link) not in route_links,
        diagnosis=diagnosis,
        fault=find_breaking_fault(trace, one.at_s, [one.link], diagnosis.who if diagnosis else ""),
    )


def _find_diagnosis(trace: MissionTrace, one: ChainBreak) -> BreakDiagnosis | None:
    person = next(trail for trail in trace.trails if trail.peer == one.agent)
    failed = [name for name in (*one.gone, find_dead_radio(trace, one)) if name]
    found = diagnose(BreakEvidence(trace, one.at_s, one.lasted_s, one.link, person.position_at(one.at_s)), failed)
    if found is not None and lacks_pose(trace, one):
        remedy = "check its localiser, and the program that reports its pose"
        return msgspec.structs.replace(found, cause="pose_missing", who="", evidence="", remedy=remedy)
    return found


def ways_from(member: int, sees: Bools) -> dict[int, tuple[int, ...]]:
    """Return the path with the fewest hops from one member to each reachable member. ``sees`` (n, n) holds the links.

    This is a breadth-first search. Loading networkx would take longer than computing the whole review.
    """
    paths: dict[int, tuple[int, ...]] = {member: (member,)}
    reached = [member]
    for one in reached:
        for other in np.flatnonzero(sees[one]).tolist():
            if other not in paths:
                paths[other] = (*paths[one], other)
                reached.append(other)
    return paths


def _who_moved(before: Floats, now: Floats, a: int, b: int, links: TrueLinks) -> tuple[int, ...]:
    """Return the end of a link whose motion alone broke the link. If there is no such end, return both ends."""
    alone = [one for one, other in ((a, b), (b, a)) if not links.direct(now[[one]], before[[other]])[0]]
    return (alone[0],) if len(alone) == 1 else (a, b)


def _who_linked(before: Floats, now: Floats, a: int, b: int, links: TrueLinks) -> tuple[int, ...]:
    """Return the ends whose motion made a link.

    Return no end if the link appeared because a fault ended or an obstacle vanished.
    """
    return () if links.direct(before[[a]], before[[b]])[0] else _who_moved(now, before, a, b, links)


def _find_late(
    trails: Sequence[Trail],
    there: Bools,
    places: Floats,
    sees: Bools,
    base: int,
    agent: int,
    links: TrueLinks,
) -> tuple[int, float] | None:
    """Return the robot nearest to a position that closes the gap, and its distance; None if no single robot can."""
    if not there[[base, agent]].all():
        return None
    from_agent = _linked_region(links, places[agent])
    best: tuple[int, float] | None = None
    for member, path in ways_from(base, sees).items():
        if not there[member]:
            continue
        both = shapely.intersection(from_agent, _linked_region(links, places[member]))
        for robot, trail in enumerate(trails):
            if trail.role != "robot" or not there[robot] or robot in path or both.is_empty:
                continue
            short_m = _short_m(trail, places[robot], both, links.floor.space)
            if short_m is not None and (best is None or short_m < best[1]):
                best = robot, short_m
    return best


def _short_m(robot: Trail, place: Floats, region: shapely.Geometry, space: Space) -> float | None:
    """Return the distance in space from a robot to a region on one level; None if the robot cannot reach that level."""
    if space.building is None:
        return float(shapely.distance(shapely.points(place), region))
    position = place.tolist()
    corner = shapely.get_coordinates(region)[0].tolist()
    if not robot.climbs and not space.share_level(position, corner):
        return None
    nearest = shapely.get_coordinates(shapely.shortest_line(region, shapely.Point(space.project(position, corner))))[0]
    return space.distance_m(position, nearest.tolist())


def _linked_region(links: TrueLinks, place: Floats) -> shapely.Geometry:
    """Return the region that is in sight of a position and within the reach of a link."""
    from planning.environment.visible_region import visible_region

    seen = visible_region(links.floor, (float(place[0]), float(place[1])))
    return seen if links.reach_m == np.inf else shapely.intersection(seen, shapely.Point(place).buffer(links.reach_m))


def _stood_s(places: Floats, times_s: Floats, lengths_s: Floats, space: Space) -> float:
    """Return the time for which a robot stood in the last :data:`BEFORE_S` of its positions."""
    speeds_m_s = space.step_lengths_m(places) / np.diff(times_s)
    recent = times_s[1:] > times_s[-1] - BEFORE_S
    return float(lengths_s[1:][recent & (speeds_m_s < STANDING_M_S)].sum())
