"""Finds the robots that were in a keep-out zone with any part of their bodies. Driving into one fails a mission.

A *visit* is a run of records in which a robot may have touched a zone. Zones that adjoin count as one area, so a robot
that was put into one zone may leave through the next.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Literal, TypeAlias

import msgspec
import numpy as np
import shapely
from numpy.typing import NDArray
from shapely.geometry.base import BaseGeometry

from launcher.review.judging.safety.contacts import TOUCHING_M
from launcher.review.judging.safety.pose_steps import find_jumps
from launcher.review.trace.mission_trace import MissionTrace, Trail
from launcher.review.trace.shown_positions import tell_framed
from launcher.wording import counted
from planning.arrays import Floats, Ints
from planning.world.zones import Zones

EntryKind: TypeAlias = Literal["drove", "placed", "uncertain"]


class ZoneEntry(msgspec.Struct, frozen=True, kw_only=True):
    """The visits of one kind that a robot made to one keep-out zone."""

    robot: str
    zone: str
    """The name of the zone in which the visits began."""
    kind: EntryKind
    """``drove``: the robot drove in. ``placed``: it came in by a jump of its position, or started there.
    ``uncertain``: its driver's poses put it into the zone, but by less than their stated error."""
    episodes: int
    seconds: float
    """The time that the robot spent in keep-out zones in these visits."""
    depth_m: float
    """How far the body reached into a zone, by its recorded poses."""
    first_s: float
    """Mission time of the first record in the zone."""
    first_position: tuple[float, float]
    """Position of the robot's centre at ``first_s``; metres, map frame."""
    storey: str = ""
    """In a building, the name of the storey or the flight at ``first_position``."""
    has_left: bool = True
    """Whether the robot was out again before its records ended."""

    @property
    def fails(self) -> bool:
        """Whether these visits fail the mission."""
        return self.kind == "drove"


def find_zone_entries(trace: MissionTrace) -> tuple[ZoneEntry, ...] | None:
    """Return the entries of all robots, by time; None if the mission has no keep-out zone."""
    building = trace.space.building
    shapes = {
        name: Zones(tuple(zone for zone in trace.zones if zone.name == name), building=building).keep_out
        for name in dict.fromkeys(zone.name for zone in trace.zones if zone.keeps_out)
    }
    if not shapes:
        return None

    keep_out = shapely.union_all([*shapes.values()])
    entries = []
    for robot in trace.recorded_robots:
        depths_m = _measure_depths_m(robot, keep_out)
        visits: dict[tuple[str, EntryKind], list[Ints]] = {}
        for kind, rows in _judge_visits(robot, depths_m, trace.control_hz):
            gaps_m = shapely.distance([*shapes.values()], _place_bodies(robot, rows[:1])[0])
            visits.setdefault(([*shapes][gaps_m.argmin()], kind), []).append(rows)
        entries += [_sum_up(robot, *key, same, depths_m, trace.control_hz) for key, same in visits.items()]
    return tuple(sorted(entries, key=lambda entry: entry.first_s))


def describe_zone_entry(entry: ZoneEntry) -> str:
    """Return a sentence that names the robot, the zone, the time, and how far or how long the robot was inside."""
    zone = f"the keep-out zone '{entry.zone}' {counted(entry.episodes, 'time')}"
    first = f"first at {entry.first_s:.1f} s, at {tell_framed(entry.first_position, entry.storey)}"
    depth = f"{entry.depth_m:.{2 if entry.depth_m >= 0.01 else 4}f} m deep"
    match entry.kind:
        case "drove":
            return f"{entry.robot} drove into {zone}, {depth} and for {entry.seconds:.1f} s, {first}"
        case "uncertain":
            doubt = f"its poses put it {depth}, which is within their stated error"
            return f"{entry.robot} may have entered {zone}, {first}: {doubt}"
        case "placed":
            outcome = "was out after" if entry.has_left else "was still inside after"
            return (
                f"{entry.robot} came into {zone} by a start or a jump of its position, {first}, "
                f"and {outcome} {entry.seconds:.1f} s"
            )


def _place_bodies(robot: Trail, rows: Ints) -> NDArray[np.object_]:
    """Return the footprint at each of some records (m,); only the centre where the body counts as a disc."""
    bodies = np.asarray(shapely.points(robot.positions[rows]))
    if robot.footprint and robot.headings_rad is not None:
        has_heading = ~np.isnan(robot.headings_rad[rows])
        bodies[has_heading] = robot.hull.place(
            robot.positions[rows[has_heading]], robot.headings_rad[rows[has_heading]]
        )
    return bodies


def _measure_depths_m(robot: Trail, keep_out: BaseGeometry) -> Floats:
    """Return (n,) how far a robot reaches into a shape at each record, in metres; outside, minus its distance.

    If a point lies a metres inside the body and b metres inside the shape, no shift shorter than a + b parts the two.
    The depth is the greatest such sum over the body's centre, and the corners and the middle of the overlap. A
    footprint without a heading counts as the disc that it covers at every heading.
    """
    border = keep_out.boundary
    signs = np.where(shapely.contains_xy(keep_out, *robot.positions.T), 1.0, -1.0)
    centres_m = signs * shapely.distance(border, shapely.points(robot.positions))
    depths_m: Floats = centres_m + robot.hull.inner_m

    rows = np.flatnonzero(centres_m + robot.radius_m >= -robot.pose_error_m)
    bodies = _place_bodies(robot, rows)
    has_area = shapely.area(bodies) > 0.0
    for row, body in zip(rows[has_area], bodies[has_area], strict=True):
        if (overlap := shapely.intersection(body, keep_out)).is_empty:
            depths_m[row] = -body.distance(keep_out)
        else:
            points = shapely.points(shapely.get_coordinates([overlap, overlap.point_on_surface()]))
            sums_m = shapely.distance(points, body.boundary) + shapely.distance(points, border)
            depths_m[row] = max(depths_m[row], sums_m.max())
    return depths_m


def _judge_visits(robot: Trail, depths_m: Floats, control_hz: float) -> Iterator[tuple[EntryKind, Ints]]:
    """Yield the kind of each visit, and those of its records whose poses put the robot into a zone.

    A jump into a zone excuses the rest of the visit, in which the robot drives out.
    """
    is_inside = depths_m > TOUCHING_M
    is_certain = depths_m > TOUCHING_M + robot.pose_error_m
    is_placed = is_inside & find_jumps(robot, control_hz)
    visits = np.cumsum(depths_m < -robot.pose_error_m)

    for visit in np.unique(visits[is_inside]):
        rows = np.flatnonzero(is_inside & (visits == visit))
        is_excused = np.logical_or.accumulate(is_placed[rows])
        if (is_certain[rows] & ~is_excused).any():
            yield "drove", rows
        else:
            yield "placed" if is_excused.any() else "uncertain", rows


def _sum_up(
    robot: Trail, zone: str, kind: EntryKind, visits: Sequence[Ints], depths_m: Floats, control_hz: float
) -> ZoneEntry:
    rows = np.concatenate(visits)
    first = robot.position(rows[0])
    return ZoneEntry(
        robot=robot.peer,
        zone=zone,
        kind=kind,
        episodes=len(visits),
        seconds=len(rows) / control_hz,
        depth_m=float(depths_m[rows].max()),
        first_s=float(robot.times_s[rows[0]]),
        first_position=robot.space.in_frame(first),
        storey=robot.space.name_level(first),
        has_left=bool(rows[-1] < len(depths_m) - 1),
    )
