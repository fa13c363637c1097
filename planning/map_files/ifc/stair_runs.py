"""Cuts and joins the stairs of a model into *runs*, each of which leads from one level to the next.

One element may climb several storeys, and the flights and the landing between two storeys may be three elements.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.map_files.ifc.levels import HALL_M2, STEP_M, Levels, ModelLevel
from planning.map_files.ifc.meshes import Deck, footprint
from planning.map_files.ifc.treads import trace_stairs
from planning.map_files.storeys.levels import Stairway

NEAR_STOREY_M: Final = 0.6
"""The first and the last tread of stairs between two storeys are no farther from their floors."""

_FLUSH_M: Final = 0.1
_LANDING_M: Final = 0.7
"""A tread that is so deep is a landing, and treads whose middles lie so far apart belong to two flights."""
_RISERS_M: Final = 0.45
"""Two risers: a flight's last tread may be that much below the next flight's first."""


class Stairs(NamedTuple):
    """A mesh with its treads, from the lowest up."""

    mesh: Floats
    treads: list[Deck]


@dataclass(frozen=True)
class Run:
    """Stairs or a ramp between two heights. Metres, frame of the model."""

    shape: BaseGeometry
    """What it takes from the floors that it touches."""
    low_m: float
    high_m: float
    stairway: Stairway


class StairRuns:
    """The runs of a model.

    Attributes:
        runs: also those that join no levels.
        landings: the parts of stairs that are the floor of a level.
    """

    def __init__(self, stairs: Sequence[Stairs], ramps: Sequence[Floats], levels: Levels) -> None:
        self._levels = levels
        self._grounds = {name: levels.ground_of(level) for name, level in levels.found.items()}
        self.landings: list[Deck] = []
        self.runs = [run for whole in self._join(stairs) for run in self._cut(whole)]
        self.runs += [self._leave_out(mesh, "ramps are not read") for mesh in ramps]

    def _level_at(self, tread: Deck, down_m: float = 0.0) -> ModelLevel | None:
        """The level that one steps on from a tread, which one expects so far below it."""
        near = self._levels.at(tread.height_m, NEAR_STOREY_M)
        return min(
            near,
            key=lambda it: (
                not self._grounds[it.name].dwithin(tread.shape, 1.0),
                abs(it.elevation_m + down_m - tread.height_m),
            ),
            default=None,
        )

    def _join(self, stairs: Sequence[Stairs]) -> Iterator[Stairs]:
        """Stairs that end between two levels go on with the landing and the flight that begin there."""
        slabs = [it for it in self._levels.decks if it.shape.area < HALL_M2 and not self._levels.at(it.height_m)]
        waiting = sorted((it for it in stairs if it.treads), key=lambda it: it.treads[0].height_m)
        yield from (it for it in stairs if not it.treads)
        while waiting:
            mesh, treads = waiting.pop(0)
            while not self._levels.at(treads[-1].height_m, _RISERS_M):
                landing = [it for it in slabs if _follows(it, treads[-1])][:1]
                last = (landing or treads)[-1]
                index = next((k for k, it in enumerate(waiting) if _follows(it.treads[0], last)), None)
                if index is None:
                    break
                onward = waiting.pop(index)
                mesh, treads = np.concatenate([mesh, onward.mesh]), [*treads, *landing, *onward.treads]
            yield Stairs(mesh, treads)

    def _cut(self, stairs: Stairs) -> Iterator[Run]:
        """Stairs end where they have a landing at a level, or where they begin anew at one."""
        mesh, treads = stairs
        if len(treads) < 2:
            yield self._leave_out(mesh, "the model shows no treads")
            return
        pieces: list[list[Deck]] = [[]]
        for tread, following in zip(treads, [*treads[1:], None], strict=True):
            level = self._level_at(tread)
            is_beside = level is not None and self._grounds[level.name].dwithin(tread.shape, NEAR_STOREY_M)
            up_m = tread.height_m - level.elevation_m if level and is_beside else math.inf
            if abs(up_m) <= _FLUSH_M and not tread.shape.buffer(-_LANDING_M / 2).is_empty:
                self.landings.append(tread)
                pieces.append([])
                continue
            pieces[-1].append(tread)
            if following and -STEP_M <= up_m <= _FLUSH_M and _begins_anew(tread, following):
                pieces.append([])
        pieces = [piece for piece in pieces if piece]
        lows_m, highs_m = mesh[..., 2].min(axis=1), mesh[..., 2].max(axis=1)
        for piece in pieces:
            low_m, high_m = piece[0].height_m, piece[-1].height_m
            own = mesh if len(pieces) == 1 else mesh[(lows_m >= low_m - STEP_M) & (highs_m <= high_m + _FLUSH_M)]
            shape = shapely.union_all([footprint(own), *(it.shape for it in piece)])
            landings = [it.shape for it in self.landings if low_m - STEP_M <= it.height_m <= high_m + STEP_M]
            shape = shapely.difference(shape, shapely.union_all(landings))
            yield Run(shape, low_m, high_m, self._trace(piece, shape))

    def _trace(self, treads: Sequence[Deck], shape: BaseGeometry) -> Stairway:
        foot, head = self._level_at(treads[0], _FLUSH_M), self._level_at(treads[-1], -_FLUSH_M)
        if foot is None or head is None or foot.elevation_m >= head.elevation_m or len(treads) < 2:
            fault = "they do not lead from one storey to another"
            return Stairway(shape, ((foot or head or self._nearest(treads[0].height_m)).name,), fault=fault)
        return trace_stairs([it.shape for it in treads], (foot.name, head.name))

    def _leave_out(self, mesh: Floats, fault: str) -> Run:
        shape, low_m, high_m = footprint(mesh), float(mesh[..., 2].min()), float(mesh[..., 2].max())
        return Run(shape, low_m, high_m, Stairway(shape, (self._nearest(low_m).name,), fault=fault))

    def _nearest(self, height_m: float) -> ModelLevel:
        return self._levels.at(height_m, math.inf)[0]


def _follows(deck: Deck, last: Deck) -> bool:
    return -_FLUSH_M <= deck.height_m - last.height_m <= _RISERS_M and deck.shape.dwithin(last.shape, STEP_M)


def _begins_anew(tread: Deck, following: Deck) -> bool:
    is_landing = any(not it.shape.buffer(-_LANDING_M / 2).is_empty for it in (tread, following))
    return not is_landing and tread.shape.centroid.distance(following.shape.centroid) > _LANDING_M
