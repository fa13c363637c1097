"""Draws a mission as a ``visualization_msgs/MarkerArray``: the team, its chain, and where each person may be."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from itertools import pairwise
from typing import Any, Final, TypeAlias

from agents.reporting.person_place import place_at
from agents.ros2.messages import message
from planning.building import Building
from planning.footprint import Footprint, outline_at
from planning.space import Space
from protocol.messages import ChainReport, Envelope, EstimateReport, Intent, Point, State, TrackReport

LINES: Final = 5
SPHERES: Final = 7
TEXT: Final = 9
"""The values of a marker's ``type`` for a list of lines, a list of spheres, and a text."""

SILENT_S: Final = 2.0
"""Greatest age of a report that is still shown."""

Color: TypeAlias = tuple[float, float, float]

SEES: Final[dict[bool | None, Color]] = {True: (0.1, 0.8, 0.2), False: (0.9, 0.1, 0.1), None: (0.9, 0.7, 0.1)}
"""Colour of a link, by whether its ends see each other. None: that is not known."""

TEAM: Final[Color] = (0.2, 0.5, 1.0)
AGENT: Final[Color] = (1.0, 0.4, 0.1)
LIKELY: Final[Color] = (1.0, 1.0, 1.0)

CIRCLE_SIDES: Final = 36

_LABELS: Final = {"agent": "person"}


class MissionMarkers:
    """Collects the messages of a team, and draws them.

    Args:
        frame: the frame of the map.
        radius_m: the radius of the spheres that stand for robots and persons.
        building: the building; None on a single floor.
        storey: in a building, the number of the storey that is drawn, together with the flights that end on it.
        footprints: name → footprint of each robot that is not a disc.
    """

    def __init__(
        self,
        frame: str,
        radius_m: float,
        building: Building | None = None,
        storey: int = 0,
        footprints: Mapping[str, Footprint] | None = None,
    ) -> None:
        self._frame = frame
        self._radius_m = radius_m
        self._space = Space.of(building)
        self._storey = storey
        self._footprints = footprints or {}
        self._headings_rad = dict[str, float]()
        self._bodies: dict[str, tuple[Point, Color, float]] = {}
        """Peer → its position, its colour, and the time of its report."""
        self._estimates: dict[str, tuple[EstimateReport, float]] = {}
        """Person → the latest estimate, and the time of its arrival."""
        self._chain: tuple[ChainReport, float] | None = None

    def hear(self, envelope: Envelope, now_s: float) -> None:
        """Process a message of a peer."""
        match envelope.body:
            case State(position=position, heading_rad=heading_rad):
                if heading_rad is not None and envelope.sender in self._footprints:
                    self._headings_rad[envelope.sender] = heading_rad
                self._bodies[envelope.sender] = position, TEAM, now_s
            case Intent(position=position):
                self._bodies[envelope.sender] = position, AGENT, now_s
            case EstimateReport() as estimate:
                before = self._estimates.get(estimate.agent)
                if before is None or estimate.epoch >= before[0].epoch:
                    self._estimates[estimate.agent] = estimate, now_s
            case ChainReport() as chain:
                if self._chain is None or chain.epoch >= self._chain[0].epoch:
                    self._chain = chain, now_s

    def draw(self, now_s: float) -> Any:
        """Return all fresh markers as one message. They expire unless they are published again within a second."""
        since_s = now_s - SILENT_S
        bodies = {peer: (place, color) for peer, (place, color, at_s) in self._bodies.items() if at_s >= since_s}
        markers = []

        if estimates := [estimate for estimate, at_s in self._estimates.values() if at_s >= since_s]:
            outlines = [ring for estimate in estimates for ring in estimate.outline if self._is_shown(ring[0])]
            rings = [pairwise(map(self._space.in_frame, (*ring, ring[0]))) for ring in outlines]
            sides = [(end, AGENT) for ring in rings for side in ring for end in side]
            markers.append(self._marker("estimate", LINES, sides, 0.05))
            if tracks := [one.track for one in estimates if one.track]:
                markers.append(self._marker("track", LINES, self._track_ends(tracks), 0.05))
            marks = {one.agent: place_at([(now_s, one)], now_s, 0.0).mark for one in estimates}
            bodies = {person: (mark.center, AGENT) for person, mark in marks.items() if mark} | bodies

        bodies = {peer: (self._space.in_frame(at), color) for peer, (at, color) in bodies.items() if self._is_shown(at)}
        if self._chain is not None and self._chain[1] >= since_s:
            links = [link for link in self._chain[0].links if bodies.keys() >= {*link.ends}]
            ends = [(bodies[end][0], SEES[link.sees]) for link in links for end in link.ends]
            markers.append(self._marker("chain", LINES, ends, 0.02))
            hops = (hop for route in self._chain[0].routes for hop in pairwise(route) if bodies.keys() >= {*hop})
            ends = [(bodies[end][0], SEES[True]) for hop in hops for end in hop]
            markers.append(self._marker("route", LINES, ends, 0.1))

        if outlined := sorted(self._headings_rad.keys() & bodies.keys()):
            lines = (outline_at(self._footprints[one], bodies[one][0], self._headings_rad[one]) for one in outlined)
            ends = [(end, TEAM) for line in lines for side in pairwise(line) for end in side]
            markers.append(self._marker("footprints", LINES, ends, 0.04))
        spheres = (body for peer, body in bodies.items() if peer not in outlined)
        markers.append(self._marker("team", SPHERES, spheres, 2.0 * self._radius_m))
        markers += [
            self._name(number, _LABELS.get(peer, peer), bodies[peer][0]) for number, peer in enumerate(sorted(bodies))
        ]
        return message("visualization_msgs/MarkerArray", markers=markers)

    def _track_ends(self, tracks: Sequence[TrackReport]) -> list[tuple[Point, Color]]:
        """The ends of the lines that make the circle of each track, and its path unless the track is lost."""
        sides: list[tuple[Point, Point]] = []
        for track in tracks:
            if self._is_shown(track.position):
                x, y = self._space.in_frame(track.position)
                radius_m = track.radius_m
                angles_rad = (math.tau * side / CIRCLE_SIDES for side in range(CIRCLE_SIDES + 1))
                sides += pairwise((x + radius_m * math.cos(one), y + radius_m * math.sin(one)) for one in angles_rad)
            legs = (leg for leg in pairwise(() if track.is_lost else track.path) if all(map(self._is_shown, leg)))
            sides += ((self._space.in_frame(start), self._space.in_frame(end)) for start, end in legs)
        return [(end, LIKELY) for side in sides for end in side]

    def _is_shown(self, position: Point) -> bool:
        return bool(self._space.are_on_storey(position, self._storey, with_stairs=True))

    def _marker(self, space: str, kind: int, points: Iterable[tuple[Point, Color]], size_m: float) -> dict[str, Any]:
        shown: Sequence[tuple[Point, Color]] = [*points]
        return {
            **self._common(space, 0, kind),
            "scale": {"x": size_m, "y": size_m, "z": size_m},
            "points": [{"x": x, "y": y} for (x, y), _ in shown],
            "colors": [_color(color) for _, color in shown],
        }

    def _name(self, number: int, peer: str, place: Point) -> dict[str, Any]:
        marker = self._common("names", number, TEXT)
        marker["pose"]["position"] = {"x": place[0], "y": place[1], "z": 1.0}
        return {**marker, "scale": {"z": 0.4}, "color": _color((1.0, 1.0, 1.0)), "text": peer}

    def _common(self, space: str, number: int, kind: int) -> dict[str, Any]:
        return {
            "header": {"frame_id": self._frame},
            "ns": space,
            "id": number,
            "type": kind,
            "pose": {"orientation": {"w": 1.0}},
            "lifetime": {"sec": 1},
        }


def _color(color: Color) -> dict[str, float]:
    return {"r": color[0], "g": color[1], "b": color[2], "a": 1.0}
