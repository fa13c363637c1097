"""Cuts and joins the stairs of a model into *runs*, each of which leads from one level to the next.

One element of the model may climb several storeys, and must then be cut. The two flights and the landing between two
storeys may be three elements, and must then be joined.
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
from planning.building_limits import LiftKind
from planning.map_files.ifc.levels import HALL_M2, STEP_M, Levels, ModelLevel
from planning.map_files.ifc.meshes import Deck, footprint
from planning.map_files.ifc.treads import LANDING_DEPTH_M, find_treads, is_landing, is_spiral, slice_ramp, trace_stairs
from planning.map_files.storeys.flight_lines import as_ramp
from planning.map_files.storeys.shown_joints import Stairway

NEAR_STOREY_M: Final = 0.6
"""Greatest height difference between the first or last tread of a staircase and its floor."""

_FLUSH_M: Final = 0.1
_RISERS_M: Final = 0.45
"""Height of two risers. A flight's last tread may be this far below the next flight's first."""


class Stairs(NamedTuple):
    """A mesh with its treads, from the lowest up."""

    mesh: Floats
    treads: list[Deck]
    is_ramp: bool = False

    @property
    def is_floor(self) -> bool:
        """Whether these stairs are a ramp that stays within one level."""
        return self.is_ramp and bool(self.treads) and self.treads[-1].height_m - self.treads[0].height_m <= STEP_M


def find_stairs(stairs: Sequence[Floats], ramps: Sequence[Floats]) -> list[Stairs]:
    """Return stairs and ramps with the treads of their meshes. A rough model shows stairs as a slope."""
    stepped = ((mesh, find_treads(mesh)) for mesh in stairs)
    found = [Stairs(mesh, treads if len(treads) > 1 else slice_ramp(mesh)) for mesh, treads in stepped]
    return found + [Stairs(mesh, slice_ramp(mesh), is_ramp=True) for mesh in ramps]


@dataclass(frozen=True)
class Run:
    """Stairs or a ramp between two heights. Metres, frame of the model."""

    shape: BaseGeometry
    """The area that the run removes from the floors that it touches."""
    low_m: float
    high_m: float
    stairway: Stairway
    ends: tuple[BaseGeometry, ...] = ()
    """The areas at which the run is entered from its lower and its upper level; empty unless it joins two levels."""
    kind: LiftKind = "closed stairs"
    """The kind of connection that the run becomes if no flight fits it."""


class StairRuns:
    """The runs of a model.

    Attributes:
        runs: all runs, including those that join no levels.
        landings: the parts of stairs that are the floor of a level.
    """

    def __init__(self, stairs: Sequence[Stairs], escalators: Sequence[Floats], levels: Levels) -> None:
        self._levels = levels
        self._grounds = {name: levels.ground_of(level) for name, level in levels.found.items()}
        self.landings: list[Deck] = []
        self.runs = [run for whole in self._join(stairs) for run in self._cut(whole)]
        self.runs += map(self._make_escalator, escalators)

    def _level_at(self, tread: Deck, down_m: float = 0.0) -> ModelLevel | None:
        """Return the level that is reached from a tread. The level is expected ``down_m`` below the tread."""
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
        """If stairs end between two levels, join them with the landing and the flight that begin at their end."""
        slabs = [it for it in self._levels.decks if it.shape.area < HALL_M2 and not self._levels.at(it.height_m)]
        waiting = sorted((it for it in stairs if it.treads), key=lambda it: it.treads[0].height_m)
        yield from (it for it in stairs if not it.treads)
        while waiting:
            mesh, treads, is_ramp = waiting.pop(0)
            while not self._levels.at(treads[-1].height_m, _RISERS_M):
                landing = [it for it in slabs if _follows(it, treads[-1])][:1]
                last = (landing or treads)[-1]
                index = next((k for k, it in enumerate(waiting) if _follows(it.treads[0], last)), None)
                if index is None:
                    break
                onward = waiting.pop(index)
                mesh = np.concatenate([mesh, onward.mesh])
                treads = [*treads, *landing, *onward.treads]
                is_ramp &= onward.is_ramp
            yield Stairs(mesh, treads, is_ramp)

    def _cut(self, stairs: Stairs) -> Iterator[Run]:
        """Cut stairs into runs at each level where they have a landing, or where a separate flight begins."""
        mesh, treads, is_ramp = stairs
        if len(treads) < 2:
            yield self._leave_out(mesh, "the model shows no treads")
            return

        pieces: list[list[Deck]] = [[]]
        for tread, following in zip(treads, [*treads[1:], None], strict=True):
            level = self._level_at(tread)
            is_beside = level is not None and self._grounds[level.name].dwithin(tread.shape, NEAR_STOREY_M)
            up_m = tread.height_m - level.elevation_m if level and is_beside else math.inf
            if abs(up_m) <= _FLUSH_M and is_landing(tread.shape):
                self.landings.append(tread)
                pieces.append([])
                continue
            pieces[-1].append(tread)
            if following and -STEP_M <= up_m <= _FLUSH_M and _begins_anew(tread, following):
                pieces.append([])
        pieces = [piece for piece in pieces if piece]

        lows_m = mesh[..., 2].min(axis=1)
        highs_m = mesh[..., 2].max(axis=1)
        for piece in pieces:
            low_m = piece[0].height_m
            high_m = piece[-1].height_m
            own = mesh if len(pieces) == 1 else mesh[(lows_m >= low_m - STEP_M) & (highs_m <= high_m + _FLUSH_M)]
            shape = shapely.union_all([footprint(own), *(it.shape for it in piece)])
            landings = [it.shape for it in self.landings if low_m - STEP_M <= it.height_m <= high_m + STEP_M]
            shape = shapely.difference(shape, shapely.union_all(landings))

            stairway = self._trace(piece, shape)
            shapes = [it.shape for it in piece]
            ends = (shapes[0], shapes[-1]) if len(stairway.levels) == 2 else ()
            kind: LiftKind = "spiral stairs" if is_spiral(shapes) else "closed stairs"
            yield Run(shape, low_m, high_m, as_ramp(stairway) if is_ramp else stairway, ends, kind)

    def _make_escalator(self, mesh: Floats) -> Run:
        """Return an escalator's run. Its truss reaches below the lower level, and its balustrade above the upper."""
        shape = footprint(mesh).convex_hull
        low_m = float(mesh[..., 2].min())
        high_m = float(mesh[..., 2].max())
        foot = self._nearest(low_m + NEAR_STOREY_M)
        head = self._nearest(high_m - NEAR_STOREY_M)
        if foot is head:
            return self._leave_out(mesh, "they do not lead from one storey to another")
        stairway = Stairway(shape, (foot.name, head.name))
        return Run(shape, foot.elevation_m, head.elevation_m, stairway, (shape, shape), "escalator")

    def _trace(self, treads: Sequence[Deck], shape: BaseGeometry) -> Stairway:
        foot = self._level_at(treads[0], _FLUSH_M)
        head = self._level_at(treads[-1], -_FLUSH_M)
        if foot is None or head is None or foot.elevation_m >= head.elevation_m or len(treads) < 2:
            fault = "they do not lead from one storey to another"
            return Stairway(shape, ((foot or head or self._nearest(treads[0].height_m)).name,), fault=fault)
        return trace_stairs([it.shape for it in treads], (foot.name, head.name))

    def _leave_out(self, mesh: Floats, fault: str) -> Run:
        shape = footprint(mesh)
        low_m = float(mesh[..., 2].min())
        high_m = float(mesh[..., 2].max())
        return Run(shape, low_m, high_m, Stairway(shape, (self._nearest(low_m).name,), fault=fault))

    def _nearest(self, height_m: float) -> ModelLevel:
        return self._levels.at(height_m, math.inf)[0]


def _follows(deck: Deck, last: Deck) -> bool:
    return -_FLUSH_M <= deck.height_m - last.height_m <= _RISERS_M and deck.shape.dwithin(last.shape, STEP_M)


def _begins_anew(tread: Deck, following: Deck) -> bool:
    has_landing = is_landing(tread.shape) or is_landing(following.shape)
    return not has_landing and tread.shape.centroid.distance(following.shape.centroid) > LANDING_DEPTH_M
