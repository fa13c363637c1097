"""The obstacles that a partition without an elected leader has found, such as a door that has shut.

These obstacles do not become a revision of the map. The acting leader finds them in its members' tiles, and sends them
with its tasks. Every member adds them to the last revision. Once a leader is elected, the robots send the same tiles to
that leader, and the partition's own obstacles expire.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final

from agents.belief.team.direction import Direction
from agents.core.role import Compute, Effect, Event, Heard, JobDone
from agents.mapping.map_maker import MOST_SEEN, PERIOD_S
from agents.mapping.revising import FoundThings, find_things
from agents.mapping.team_map import TeamMap
from agents.mapping.tile_message import unpack_tile
from planning.arrays import Int8s
from planning.mapping.raster import Index, Tiles
from protocol.messages import MOST_PART_AREAS, MapArea, MapObservation

FINDING: Final = "finding the partition's obstacles"
"""Name of the job beside the control loop."""

OUTLASTS_S: Final = 4.0
"""Time for which a partition's obstacles stay after an election. The new leader needs it to add them to a revision."""


class PartMap:
    """Keeps the obstacles of this voter's partition in its map.

    The component requests no wake-ups, because every peer's role is woken often anyway, to control its body.

    Args:
        team_map: holds the map.
        direction: says whether this voter is the acting leader, and carries the obstacles.
    """

    hears = frozenset({"map_observation"})
    next_s = math.inf

    def __init__(self, team_map: TeamMap, direction: Direction) -> None:
        self._map = team_map
        self._direction = direction
        self._areas: tuple[MapArea, ...] = ()
        self._seen: list[tuple[Index, Int8s]] = []
        self._tiles: Tiles | None = None
        self._finds_s = -math.inf
        """When the next job may begin; infinite while one runs."""
        self._unled_s = -math.inf

    def observe(self, observation: MapObservation) -> None:
        """Take an observation that a robot has made. That robot may be this peer."""
        if self._direction.acts:
            tiles = (((one.column, one.row), unpack_tile(one)) for one in observation.tiles)
            self._seen = [*self._seen, *((index, cells) for index, cells in tiles if cells is not None)][-MOST_SEEN:]

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Adopt the acting leader's obstacles. If this voter is the acting leader, find the obstacles."""
        direction = self._direction
        last = self._direction.last
        if isinstance(event, Heard) and isinstance(event.envelope.body, MapObservation):
            self.observe(event.envelope.body)
        elif isinstance(event, JobDone) and event.job == FINDING:
            self._finds_s = now_s + PERIOD_S
            if direction.acts and not event.failure:
                found: FoundThings = event.result
                self._tiles = found.tiles
                self._use([one for one in found.things if one not in self._map.revised.areas][-MOST_PART_AREAS:])

        if not direction.acts:
            self._tiles = None
            self._seen = []
            # A voter that has just been elected has given no order yet, and its own last tasks have no obstacles.
            if last is not None and not last.term.epoch and direction.term is None:
                self._use(last.areas)
            elif self._areas and now_s > self._unled_s + OUTLASTS_S:
                self._use(())
        if direction.acts or (last is not None and not last.term.epoch):
            self._unled_s = now_s

        if not (direction.acts and self._seen and now_s >= self._finds_s):
            return ()
        seen = self._seen
        self._seen = []
        self._finds_s = math.inf
        areas = (*self._map.revised.areas, *self._areas)
        return (Compute(FINDING, find_things, (self._map.atlas.plan.world.free, areas, self._tiles, seen)),)

    def _use(self, areas: Iterable[MapArea]) -> None:
        # Another peer may have sent any area. Only obstacles are accepted, because they only make robots more careful.
        if (things := tuple(one for one in areas if one.kind in ("obstacle", "thin"))) != self._areas:
            self._areas = self._direction.areas = things
            self._map.add(things)
