"""The simulated radio that answers range requests (:mod:`agents.belief.locating.ranging`)."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from functools import cache
from random import Random
from typing import Final

import numpy as np

from agents.core.postures import tag_height_m
from agents.core.role import Effect, Event, Heard, Publish, Woken
from agents.mission import Mission
from agents.simulated.building_ranges import BuildingRanges
from agents.slant import USUAL_ANTENNA_M
from planning.environment import Environment
from planning.environment.walls_crossed import trace_links
from planning.radio.reach import nominal_reach_m
from protocol.messages import Point, RangeReply, RangeRequest

WALLS_PER_FLOOR: Final = 2
"""Number of walls that affect a range as much as one floor does. The ratio is about the same for Wi-Fi."""


class Transponder:
    """Answers range requests as a radio would: a person's tag, or a team member's radio in a check.

    Args:
        mission: gives the bound, noise and faults of the ranges, and the seed of the noise.
        environment: the true floor. Its walls stop ranges, and its unexplored space does not.
        owner: the team member whose radio this is; empty for the person's tag.
        asker: the only peer that this radio answers, so that each peer has its own noise. If empty, it answers all.
        sees: says whether the line between two positions is free now. If None, the walls of the floor decide.
        person: the person whose ranges are simulated; the first person if empty.
        now_s: returns the mission time, which determines the person's posture.
    """

    hears = frozenset({"range_request"})

    def __init__(
        self,
        mission: Mission,
        environment: Environment,
        owner: str = "",
        *,
        asker: str = "",
        sees: Callable[[Point, Point], bool] | None = None,
        person: str = "",
        now_s: Callable[[], float] = lambda: 0.0,
    ) -> None:
        self._ranging = mission.ranging
        self._floor = environment.unwalled or environment
        self._sees: Callable[[Point, Point], bool] = sees or self._floor.sees
        self._space = self._floor.space
        self._reach_m = nominal_reach_m(mission.radio)

        self._person = person = person or mission.tracked_agent.name
        traits = mission.person_traits[person]
        self._postures = traits.manners.postures
        self._now_s = now_s
        self.upright_tag_m = None if owner else traits.tag_height_m
        """The tag's height while the person stands; None if heights are ignored."""

        seed = f"{mission.seed}/{person}" if person in mission.crew else mission.seed
        self._noise = Random(f"{seed}/{owner}/ranging" if owner else f"{seed}/ranging{asker}")
        self._errors_m = cache(mission.ranging_errors_m)
        """Asker → the bound and the noise of its radio."""
        self._own_bias_m = 0.0 if owner else mission.ranging.simulated.bias_m.get(person, 0.0)
        self._building: BuildingRanges | None = None
        if mission.ranging.simulated.model == "building":
            self._building = BuildingRanges(
                mission.seed, None if owner else mission.ranging.tag, self._noise, self._space
            )

        self._waiting: dict[str, RangeRequest] = {}
        """The last request of each peer, kept until the next wake-up gives the body's position."""

    @property
    def next_s(self) -> float:
        """The time of the next wake-up: at once while a request waits, and otherwise never."""
        return -math.inf if self._waiting else math.inf

    def handle(self, event: Event, now_s: float) -> Iterator[Effect]:  # noqa: ARG002 - requests have no age here
        """Keep requests, and answer them when woken."""
        match event:
            case Woken(position):
                waiting = self._waiting
                self._waiting = {}
                for asker, request in waiting.items():
                    if (range_m := self.read_m(asker, request.position, position)) is not None:
                        yield Publish(self._reply(asker, request, range_m))
            case Heard(address, envelope) if isinstance(envelope.body, RangeRequest) and not address.operator:
                if envelope.body.agent == self._person:
                    self._waiting[address.speaker] = envelope.body

    def read_m(self, asker: str, anchor: Point, position: Point) -> float | None:
        """Return the range in metres from an asker at ``anchor`` to a radio at ``position``; None without an answer."""
        if self._building is not None:
            self._building.follow(position)
        if (error_m := self._error_m(asker, anchor, position)) is None:
            return None
        return max(0.0, self._ranging.simulated.scale.get(asker, 1.0) * self.slant_m(anchor, position) + error_m)

    def slant_m(self, anchor: Point, position: Point, heights_m: tuple[float, float] | None = None) -> float:
        """Return the true distance between the antennas, in metres. Any thread may call this.

        ``heights_m`` are the heights of the radio and of the upright tag. They default to the built-in radio's.
        """
        apart_m = self._space.distance_m(anchor, position)
        antenna_m, upright_m = heights_m or (USUAL_ANTENNA_M, self.upright_tag_m)
        if upright_m is None:
            return apart_m
        rise_m = tag_height_m(self._postures, upright_m, self._now_s()) - antenna_m
        climb_m = float(np.diff(self._space.elevations_m([anchor, position]))[0])
        return math.sqrt(max(apart_m**2 + rise_m * (rise_m + 2.0 * climb_m), 0.0))

    def answers(self, anchor: Point, position: Point) -> bool:
        """Whether a radio at ``anchor`` gets an answer from one at ``position``."""
        if self._space.distance_m(anchor, position) > self._reach_m:
            return False
        if self._building is not None:
            return self._draw_error_m(self._building, anchor, position) is not None
        return self._ranging.simulated.through_walls or self._sees(anchor, position)

    def _reply(self, asker: str, request: RangeRequest, range_m: float) -> RangeReply:
        bound_m = self._errors_m(asker)[0]
        return RangeReply(asker=asker, correlation=request.correlation, range_m=range_m, bound_m=bound_m)

    def _draw_error_m(self, ranges: BuildingRanges, anchor: Point, position: Point) -> float | None:
        """The error that the building adds. A position on another storey counts at its distance in three dimensions."""
        walls = self._walls(anchor, position)
        x, y = self._space.as_seen_from(anchor, np.array([position]))[0].tolist()
        return ranges.error_m(anchor, (x, y), walls)

    def _walls(self, anchor: Point, position: Point) -> int:
        """The number of walls between two positions. If only things block the line of sight, they count as one wall."""
        if self._sees(anchor, position):
            return 0
        _, walls, floors, _ = trace_links(self._floor, anchor, position)
        return max(int(walls[0]) + round(WALLS_PER_FLOOR * float(floors[0])), 1)

    def _error_m(self, asker: str, anchor: Point, position: Point) -> float | None:
        """The error of a range, apart from its scale error; None if there is no answer."""
        faults = self._ranging.simulated
        bias_m = faults.bias_m.get(asker, 0.0) + self._own_bias_m
        if self._building is not None and self._space.distance_m(anchor, position) <= self._reach_m:
            drawn_m = self._draw_error_m(self._building, anchor, position)
            return None if drawn_m is None else drawn_m + bias_m

        if not self.answers(anchor, position):
            return None
        error_m = self._errors_m(asker)[1] * (2.0 * self._noise.random() - 1.0) + bias_m
        if faults.wall_m and not self._sees(anchor, position):
            error_m += faults.wall_m
        if faults.outliers and self._noise.random() < faults.outliers:
            error_m += faults.outlier_m
        return error_m
