"""Draws short scenes in which people make ordinary moves at one door or corner, in front of Jackals.

Everybody walks along a corridor that runs east from the base station. Its north wall has an opening at
:data:`OPENING_M`. Positions are metres in the map frame.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Final, NamedTuple

import numpy as np
import shapely

from protocol.messages import Point

OPENING_M: Final = 9.0
"""The x of the opening's near corner."""

WALL_M: Final = 0.15
BESIDE_WALL_M: Final = 0.3
"""Least distance between a walker's centre and a wall."""

SPEED_M_S: Final = 1.3
DURATION_S: Final = 11.0
NAMES: Final = ("anna", "ben", "cleo")

FLOORS: Final = ("door", "bend", "branch", "junction")
"""A room beside the corridor; a left turn; a corridor that branches off; an end at a corridor that runs across."""

MOVES: Final = ("glance", "turn", "pace", "walk on", "turn back", "cross", "come out")
"""Whoever walks on or turns back parts from the others. Whoever comes out swaps places with one who goes in."""


class Walk(NamedTuple):
    """What one person or the passer-by does."""

    start: Point
    goals: tuple[Point, ...]
    pause_s: float = 0.0
    start_after_s: float = 1.5
    speed_m_s: float = SPEED_M_S


@dataclass(frozen=True)
class Scene:
    name: str
    floor: shapely.Polygon
    base: Point
    robots: tuple[Point, ...]
    """The starts of the Jackals."""
    persons: tuple[Walk, ...]
    passer_by: Walk | None = None
    has_tags: bool = False
    is_by_radio: bool = False
    duration_s: float = DURATION_S
    seed: int = 0


@dataclass(frozen=True)
class Layout:
    """A floor, and its places."""

    kind: str
    corridor_m: float
    opening_m: float

    @property
    def floor(self) -> shapely.Polygon:
        far_m = OPENING_M + self.opening_m
        end_m = far_m if self.kind in ("bend", "junction") else 22.0
        boxes = [(0.0, 0.0, end_m, self.corridor_m)]
        if self.kind == "door":
            boxes.append((OPENING_M, 0.0, far_m, self.corridor_m + 1.0))
            boxes.append((OPENING_M - 3.5, self.corridor_m + WALL_M, far_m + 3.5, self.corridor_m + 4.0))
        else:
            boxes.append((OPENING_M, -8.0 if self.kind == "junction" else 0.0, far_m, 11.0))
        return shapely.union_all([shapely.box(*box) for box in boxes]).simplify(0.0)

    def in_corridor(self, x_m: float, north_share: float) -> Point:
        return x_m, BESIDE_WALL_M + north_share * (self.corridor_m - 2.0 * BESIDE_WALL_M)

    def draw_hidden(self, depth_m: float, rng: np.random.Generator) -> Point:
        """A place that lies ``depth_m`` behind the corridor's north wall."""
        if self.kind == "door":
            return OPENING_M + rng.uniform(-1.0, self.opening_m), self.corridor_m + min(depth_m, 3.5)
        return OPENING_M + rng.uniform(BESIDE_WALL_M, self.opening_m - BESIDE_WALL_M), self.corridor_m + depth_m

    def draw_onward(self, rng: np.random.Generator) -> Point:
        """The goal of somebody who does not turn left, where there is another way."""
        if self.kind == "bend":
            return self.draw_hidden(8.0, rng)
        if self.kind == "junction":
            return OPENING_M + 0.5 * self.opening_m, -7.0
        return self.in_corridor(20.0, rng.random())


def draw_scene(seed: int) -> Scene:
    """One to three persons, one or two Jackals, and in half of the scenes a passer-by."""
    rng = np.random.default_rng(seed)
    kind = str(rng.choice(FLOORS, p=(0.4, 0.15, 0.25, 0.2)))
    layout = Layout(kind, rng.uniform(1.5, 2.2), rng.uniform(1.1, 1.4) if kind == "door" else rng.uniform(1.5, 2.2))

    # The first person always goes out of sight. The second walks beside them, and the third ahead.
    moves = [rng.choice(MOVES[:3]), *rng.choice([*MOVES, "walk on", "walk on"], rng.choice([0, 1, 1, 1, 2]))]
    north_share = rng.choice([0.15, 0.85])
    starts = [
        layout.in_corridor(6.0, north_share),
        layout.in_corridor(6.0 + rng.uniform(-0.4, 0.4), 1.0 - north_share),
        layout.in_corridor(7.2, rng.random()),
    ]
    persons = tuple(_draw_walk(move, start, layout, rng) for move, start in zip(moves, starts, strict=False))

    passer_by = None
    name = f"{kind}: {', '.join(moves)}"
    if rng.random() < 0.5:
        move = MOVES[rng.integers(len(MOVES) - 1)]
        passer_by = _draw_passer_by(move, layout, rng)
        name += f"; passer-by: {move}"

    # One robot may not reach somebody who starts in the room, beside its door. Such a scenario would be refused.
    is_beside_door = any(x < OPENING_M and y > layout.corridor_m for x, y in (walk.start for walk in persons))
    count = max(rng.integers(1, 3), 2 * is_beside_door)
    robots = tuple(layout.in_corridor(x_m, 0.5) for x_m in (3.5, 2.0)[:count])
    has_tags = bool(rng.random() < 0.25)
    is_by_radio = bool(rng.random() < 0.25)
    name += "; worn tags" * has_tags + "; by radio" * is_by_radio
    base = layout.in_corridor(0.6, 0.5)
    return Scene(name, layout.floor, base, robots, persons, passer_by, has_tags, is_by_radio, seed=seed)


def _draw_walk(move: str, start: Point, layout: Layout, rng: np.random.Generator) -> Walk:
    behind_corner = layout.draw_hidden(rng.uniform(0.6, 1.6), rng)
    at_opening = layout.in_corridor(OPENING_M + rng.uniform(0.0, 0.8), rng.random())
    near_base = layout.in_corridor(1.5, rng.choice([0.0, 1.0]))
    far_inside = layout.draw_hidden(rng.uniform(3.0, 8.0), rng)
    onward = layout.draw_onward(rng)
    ending = (at_opening, near_base, onward)[rng.integers(3)]
    goals = {
        "glance": (behind_corner, ending),
        "turn": (far_inside,),
        "pace": (behind_corner, at_opening) * 3,
        "walk on": (onward,),
        "turn back": (at_opening, near_base),
        "cross": (layout.in_corridor(OPENING_M - 0.5, 0.0), behind_corner, layout.in_corridor(OPENING_M, 0.0), onward),
        "come out": (ending,),
    }[move]

    pause_s = rng.choice([0.0, rng.uniform(0.2, 1.0)])
    if move == "come out":
        return Walk(behind_corner, goals, pause_s, start_after_s=rng.uniform(3.5, 5.5))
    return Walk(start, goals, pause_s)


def _draw_passer_by(move: str, layout: Layout, rng: np.random.Generator) -> Walk:
    """The passer-by walks along a wall, and begins beside the robots or just ahead of them."""
    north_share = rng.choice([0.0, 1.0])
    start = layout.in_corridor(rng.uniform(2.5, 5.0), north_share)
    walk = _draw_walk(move, start, layout, rng)
    goals = layout.in_corridor(OPENING_M - 1.0, north_share), *walk.goals
    return Walk(start, goals, walk.pause_s, rng.uniform(0.5, 3.0), rng.uniform(1.0, 1.5))


def write_scenario(scene: Scene, folder: Path) -> Path:
    (folder / "floor.json").write_text(json.dumps({"outer": scene.floor.exterior.coords[:-1], "holes": []}))
    tables = [
        f'map = "floor.json"\nduration_s = {scene.duration_s}\nseed = {scene.seed}',
        f"[base]\nposition = {json.dumps(scene.base)}",
        f'[robots]\nprofile = "jackal"\nscanner = true\nstarts = {json.dumps(scene.robots)}',
        '[radio]\nmodel = "path-loss"\nlinks = "radio"' if scene.is_by_radio else '[radio]\nmodel = "sight"',
        f"[world]\nbystanders = {int(scene.passer_by is not None)}",
    ]
    if scene.has_tags:
        tables.append('[ranging]\ntag = "helmet"')
    for name, walk in zip(NAMES, scene.persons, strict=False):
        tables.append(f"""\
[agents.{name}]
start = {json.dumps(walk.start)}
behaviour = "script"
goals = {json.dumps(walk.goals)}
pause_s = {walk.pause_s}
start_after_s = {walk.start_after_s}
speed_m_s = {walk.speed_m_s}
announces = false""")

    file = folder / "scene.toml"
    file.write_text("\n\n".join(tables))
    return file
