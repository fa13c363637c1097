"""The kinds of staged break. Each function makes one scene of a walk, and its cause is known by construction."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Final, TypeAlias

import numpy as np
import shapely
from numpy.random import Generator

from launcher.review.judging.breaks.break_causes import Cause
from planning.arrays import Floats
from tests.campaigns.break_causes.walks import DEAD_DB, START_ROW, STARTS_S, Walk, draw_walk

Tables: TypeAlias = dict[str, dict[str, Any]]
"""The heading of each table of a scenario → its keys."""

NOTICED_S: Final = 4.0
"""A break that begins later after a fault is not taken for the fault's."""


@dataclass(frozen=True)
class Scene:
    """A scenario, and the cause of its first break from ``from_s`` until ``until_s``."""

    cause: Cause
    tables: Tables
    who: str = ""
    """The peer that the diagnosis has to name."""
    from_s: float = 0.0
    until_s: float = np.inf
    control: Tables | None = None
    """The same without the cause. A break counts only if this team is in contact at that time."""


def _team(walk: Walk, routers: tuple[int, ...], **person: object) -> Tables:
    """The team believes in other walls than the true ones. Few persons count steps, which triples the cost."""
    radio = walk.radio
    random = np.random.default_rng([walk.seed, 1])
    return {
        "": {"map": walk.map_name, "seed": walk.seed, "duration_s": walk.time_s(len(walk.points)) + 14.0},
        "base": {"position": walk.points[0].tolist()},
        "agent": {
            "start": walk.points[START_ROW].tolist(),
            "behaviour": "script",
            "goals": [walk.points[-1].tolist()],
            "start_after_s": STARTS_S,
            "pause_s": 600.0,
            "speed_m_s": walk.speed_m_s,
            "announces": False,
            "steps": walk.seed % 20 in (1, 2, 3),
            **person,
        },
        **{f"routers.router{row}": {"position": walk.points[row].tolist()} for row in routers},
        "radio": {
            "model": "path-loss",
            "links": "radio",
            "power_dbm": radio.power_dbm,
            "shadowing_db": radio.shadowing_db,
            "wall_db": radio.wall_db + float(random.integers(-3, 3)),
        },
        "world.radio": {"wall_db": radio.wall_db},
        "ranging": {"kit": False},
    }


def _robots(walk: Walk, **robots: object) -> Tables:
    """As many robots as the walk needs routers. The person announces their position, which is cheap to simulate."""
    team = _team(walk, (), steps=False, announces=True)
    team[""]["duration_s"] = walk.time_s(len(walk.points)) + 6.0
    return {**team, "ranging": {}, "robots": {"count": len(walk.routers), "speed_m_s": 1.8, **robots}}


def _fault(cause: Cause, team: Tables, who: str, at_s: float, random: Generator) -> Scene:
    """The peer loses its power, or only its radio; for some seconds, or for good."""
    kind = {"kind": "kill", "noticed_after_s": 10.0} if random.random() < 0.7 else {"kind": "radio"}
    lasts = {"for_s": float(random.integers(4, 9))} if random.random() < 0.5 else {}
    fault = {**kind, **lasts, "who": who, "at_s": at_s}
    return Scene(cause, {**team, "[faults]": fault}, who, at_s - 0.5, at_s + NOTICED_S)


def _any_time_s(walk: Walk, random: Generator) -> float:
    return round(random.uniform(STARTS_S + 2.0, walk.time_s(len(walk.points)) + 3.0), 1)


def router_off(walk: Walk, random: Generator) -> Scene:
    rows = range(START_ROW, len(walk.points), 3)
    needed = [(one, row) for one in walk.routers for row in (*rows, -1) if walk.is_cut_without(one, row)]
    router, row = needed[random.integers(len(needed))]
    at_s = walk.time_s(row % len(walk.points)) + 0.5
    return _fault("router_silent", _team(walk, walk.routers), f"router{router}", at_s, random)


def router_off_early(walk: Walk, _: Generator) -> Scene:
    """The last router fails while the person does not need it yet."""
    team = _team(walk, walk.routers)
    who = f"router{walk.routers[-1]}"
    fault = {"kind": "kill", "who": who, "at_s": STARTS_S, "noticed_after_s": 10.0}
    return Scene("router_silent", {**team, "[faults]": fault}, who, control=team)


def device_off(walk: Walk, random: Generator) -> Scene:
    return _fault("device_silent", _team(walk, walk.routers), "agent", _any_time_s(walk, random), random)


def base_off(walk: Walk, random: Generator) -> Scene:
    return _fault("base_silent", _team(walk, walk.routers), "base", _any_time_s(walk, random), random)


def _too_few(walk: Walk, *, heeds: bool) -> Tables:
    """The last router is missing. In every third walk, a router beside the base station fails, which nobody needs."""
    team = _team(walk, walk.routers[:-1], heeds=heeds)
    if walk.seed % 3:
        return team
    fault = {"kind": "kill", "who": "spare", "at_s": STARTS_S, "noticed_after_s": 10.0}
    return {**team, "routers.spare": {"position": walk.points[1].tolist()}, "[faults]": fault}


def beyond_reach(walk: Walk, _: Generator) -> Scene:
    """The person follows the advice, but hurries, and loses contact all the same."""
    team = _too_few(walk, heeds=True)
    return Scene("out_of_reach", {**team, "agent": {**team["agent"], "speed_m_s": walk.speed_m_s + 1.0}})


def ignores_advice(walk: Walk, _: Generator) -> Scene:
    return Scene("advice_ignored", _too_few(walk, heeds=False), control=_too_few(walk, heeds=True))


def _across(walk: Walk, row: int, from_m: float, to_m: float) -> list[Floats]:
    """A thin wall at right angles to the path, between two distances to its left."""
    ahead = walk.points[row + 1] - walk.points[row - 1]
    left = np.array([-ahead[1], ahead[0]]) / np.hypot(*ahead)
    wall = shapely.LineString([walk.points[row] + from_m * left, walk.points[row] + to_m * left])
    return shapely.get_coordinates(wall.buffer(0.05, cap_style="flat"))[:-1].round(3).tolist()


def door_shuts(walk: Walk, random: Generator) -> Scene:
    """A steel shutter comes down behind the person, between any two radios."""
    row = int(random.integers(START_ROW + 2, len(walk.points) - 6))
    row += 2 * any(abs(row - one) < 2 for one in walk.routers)
    at_s = round(random.uniform(walk.time_s(row) + 3.0, walk.time_s(len(walk.points)) + 4.0), 1)
    shutter = {"outline": _across(walk, row, -8.0, 8.0), "from_s": at_s, "loss_db": float(random.integers(25, 46))}
    return Scene("obstacle", {**_team(walk, walk.routers), "[world.things]": shutter}, "", at_s - 0.5, at_s + NOTICED_S)


def _wall_with_door(walk: Walk, row: int) -> list[list[Floats]]:
    """The two halves of a wall across the path. The middle of each has to lie on the floor."""
    halves = []
    for side in (1.0, -1.0):
        outlines = (_across(walk, row, 0.6 * side, length_m * side) for length_m in (8.0, 6.0, 4.0, 2.0, 1.0))
        halves += [one for one in outlines if walk.floor.contains([np.mean(one, axis=0)])[0]][:1]
    return halves


def unknown_wall(walk: Walk, random: Generator) -> Scene:
    """The person passes the open door in a concrete wall that the plan lacks. It hides most of the rest of the path."""
    router = walk.routers[-1]
    team = _team(walk, walk.routers)
    lines = shapely.linestrings([(walk.points[router], one) for one in walk.points[router + 1 :]])
    walls = (_wall_with_door(walk, row) for row in range(min(router + 1, len(walk.points) - 2), len(walk.points) - 1))
    halves = max(walls, key=lambda found: sum(shapely.intersects(lines, shapely.Polygon(one)).sum() for one in found))
    loss_db = float(random.integers(25, 41))
    headings = ("[world.things]", "[ world.things ]")
    things = {heading: {"outline": one, "loss_db": loss_db} for heading, one in zip(headings, halves, strict=False)}
    return Scene("obstacle", team | things, control=team)


def interference(walk: Walk, random: Generator) -> Scene:
    """No packet arrives anywhere for some seconds. The list of causes has nothing for that."""
    at_s = _any_time_s(walk, random)
    fault = {"kind": "loss", "share": 1.0, "at_s": at_s, "for_s": float(random.integers(3, 8))}
    return Scene("unknown", {**_team(walk, walk.routers), "[faults]": fault}, "", at_s - 0.5, at_s + NOTICED_S)


def robot_dies(walk: Walk, random: Generator) -> Scene:
    """A robot fails when the person is beyond the base station's reach."""
    is_beyond = walk.margins_db(walk.points[0], walk.points) < DEAD_DB
    at_s = walk.time_s(int(random.choice(np.flatnonzero(is_beyond)))) + 1.0
    return _fault("robot_silent", _robots(walk), f"robot{random.integers(len(walk.routers)) + 1}", at_s, random)


def robot_stuck(walk: Walk, random: Generator) -> Scene:
    who = f"robot{random.integers(len(walk.routers)) + 1}"
    fault = {"kind": "stuck", "who": who, "at_s": round(random.uniform(STARTS_S, STARTS_S + 3.0), 1)}
    return Scene("robot_stuck", {**_robots(walk), "[faults]": fault}, who, control=_robots(walk))


def slow_robots(walk: Walk, random: Generator) -> Scene:
    """The robots have the speed of TurtleBots."""
    slow = _robots(walk, speed_m_s=round(random.uniform(0.15, 0.3), 2), body="differential")
    return Scene("robots_behind", slow, control=_robots(walk))


ROUTER_KINDS: Final[dict[str, Callable[[Walk, Generator], Scene]]] = {
    "a router goes off": router_off,
    "a router went off earlier": router_off_early,
    "the person's device goes off": device_off,
    "the base station goes off": base_off,
    "beyond the reach of all radios": beyond_reach,
    "the person ignores the advice": ignores_advice,
    "a steel door shuts": door_shuts,
    "a wall that the plan lacks": unknown_wall,
    "interference": interference,
}
ROBOT_KINDS: Final[dict[str, Callable[[Walk, Generator], Scene]]] = {
    "a relay robot dies": robot_dies,
    "a robot is stuck": robot_stuck,
    "slow robots": slow_robots,
}


def make_scene(kind: str, seed: int) -> Scene:
    """Robots are slow to simulate, so three of four walks with robots need only one."""
    walk = draw_walk(seed, 1 if kind in ROBOT_KINDS and seed % 4 != 1 else 2)
    return (ROUTER_KINDS | ROBOT_KINDS)[kind](walk, np.random.default_rng([seed, *kind.encode()]))
