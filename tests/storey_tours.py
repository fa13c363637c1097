"""Tours over three storeys, on floors of the shared data: the measure of what a team does in a building."""

from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np

from agents.simulated.person.drawing_places import draw_places
from launcher.describe.scenario_file.ground import read_with_map
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length, walk


class TourBuilding(NamedTuple):
    maps: tuple[str, str, str]
    height_m: float
    stairs: tuple[tuple[tuple[float, float], tuple[float, float]], ...]
    """The foot and the head of the flight from each storey to the next."""
    base: tuple[float, float]
    start: tuple[float, float]


BUILDINGS = {
    "floors": TourBuilding(
        tuple(f"maps/floors/floor{number}.json" for number in (11, 12, 15)),
        3.5,
        (((0.8, 8.5), (0.8, 13.5)),) * 2,
        (20.0, 5.7),
        (18.0, 5.7),
    ),
    "hotel": TourBuilding(
        tuple(f"maps/buildings/hotel.building.yaml#L{number}" for number in (1, 2, 3)),
        3.5,
        (((19.0, -20.5), (19.0, -15.5)),) * 2,
        (18.0, -31.0),
        (16.0, -30.0),
    ),
}

STOREYS = ("ground", "first", "second")


def write_tour(folder: Path, data: Path, building: str, team: str, seed: int, more: str = "") -> Path:
    """The file of a tour. Its person walks to a place on a storey, and then takes the stairs up or down.

    The team is "climbing" (six robots, by radio), "wheels" (three on each storey, by radio) or "sight" (twelve climb).
    """
    free = _read_floor(folder, data, building).inflated(0.36)
    chance = np.random.default_rng(seed)
    goals = []
    storey = 0
    places = draw_places(free, chance, 2000)
    for _ in range(12):
        storey += 1 if storey == 0 else -1 if storey == 2 else int(chance.choice([-1, 1, 1]))
        own = places[free.building.layers_of(places) == storey]
        goals += [_text(free, place) for place in chance.choice(own, 1)]
    robots = f"count = {6 if team == 'climbing' else 12}\nclimbs = true"
    if team == "wheels":
        robots = f"starts = [{', '.join(_text(free, place) for place in _wait_at_stairs(free, building))}]"
    radio = 'model = "sight"' if team == "sight" else 'model = "path-loss"\nlinks = "radio"'
    ranging = "" if team == "sight" else '[ranging]\ntag = "helmet"\n[ranging.simulated]\nmodel = "building"\n'
    person = (
        f'behaviour = "script"\npause_s = 1.0\ngoals = [{", ".join(goals)}]\nheeds = {str(team == "sight").lower()}'
    )
    file = folder / f"{building}_{team}_{seed}.toml"
    file.write_text(_describe(data, building, seed, person + more, robots) + f"[radio]\n{radio}\n{ranging}")
    return file


def _describe(data: Path, name: str, seed: int, person: str, robots: str) -> str:
    building = BUILDINGS[name]
    text = f'name = "tour"\nduration_s = 150\nseed = {seed}\n'
    for number, (storey, file) in enumerate(zip(STOREYS, building.maps, strict=True)):
        text += f'[storeys.{storey}]\nmap = "{data / file}"\nelevation_m = {number * building.height_m}\n'
    for number, (foot, head) in enumerate(building.stairs):
        text += f"[[stairs]]\nends = {[[*foot, STOREYS[number]], [*head, STOREYS[number + 1]]]}\n"
    text += f"[base]\nposition = {[*building.base]}\n[agent]\nstart = {[*building.start]}\n{person}\n"
    text += "announces = false\nspeed_m_s = 1.3\nradius_m = 0.17\n"
    text += f"[robots]\n{robots}\nspeed_m_s = 1.5\nradius_m = 0.17\n"
    return text + 'body = "differential"\nscanner = true\npose_noise_m = 0.02\n'


@cache
def _read_floor(folder: Path, data: Path, building: str):
    file = folder / f"{building}.toml"
    file.write_text(_describe(data, building, 0, 'behaviour = "tour"', "count = 1"))
    return read_with_map(file)[1].environment


def _wait_at_stairs(free, name: str) -> list[np.ndarray]:
    """Three starts on each storey: in front of its stairs, and on the way to them or from them."""
    building = free.building
    paths = GeodesicMap(free)
    landings = [gate.at(gate.storey, -1.3) for gate in building.gates]
    lower = paths.path(paths.nearest(BUILDINGS[name].base), landings[0])
    middle = paths.path(*landings[1:3])
    top = paths.path(landings[3], paths.nearest(building.place(BUILDINGS[name].base, 2)))
    return [
        *walk(lower, np.array([0.4, 0.7, 1.0]) * length(lower)),
        *walk(middle, np.array([0.0, 0.5, 1.0]) * length(middle)),
        *walk(top, [0.0, 2.0, 4.0]),
    ]


def _text(free, place) -> str:
    x, y = free.building.in_frame(tuple(place))
    return f'[{x:.2f}, {y:.2f}, "{STOREYS[free.building.layer_of(tuple(place))]}"]'
