"""The tours of the campaign :mod:`tests.campaigns.sizing`. Each is simulated once, and then kept in a file."""

from __future__ import annotations

import time
import zlib
from collections.abc import Callable, Mapping
from pathlib import Path

import msgspec
from msgspec import Struct, structs

from launcher.describe.scenario_file.preparation import Preparation
from launcher.simulate.sizing.answer import TourResult
from launcher.simulate.sizing.routes import TourRoute
from launcher.simulate.sizing.tours import run_tour
from launcher.simulate.workers.mission_pool import ForkedMissions


class KeptTour(Struct, frozen=True):
    """A line of the file."""

    case: str
    seed: int
    route: int
    """A checksum of the goals and of the length of the way, which tells the positions of the base station apart."""
    victim: str
    cost_s: float
    """Processor time."""
    result: TourResult
    """Without its paths."""


class NotKept(LookupError):
    """A tour is needed that the file lacks, and none may be simulated."""


class KeptTours:
    """Looks tours up in a file of JSON lines, and adds those that it lacks if ``simulates``."""

    def __init__(self, file: Path, *, simulates: bool) -> None:
        self._file = file
        self._simulates = simulates
        lines = msgspec.json.Decoder(KeptTour).decode_lines(file.read_bytes() if file.exists() else b"")
        self._kept = {
            (one.case, one.seed, one.route, one.victim, one.result.robots, one.result.tour): one for one in lines
        }

    def get(
        self,
        case: str,
        seed: int,
        robots: int,
        tour: int,
        routes: Mapping[str, TourRoute],
        victim: str,
        prepare: Callable[[], Preparation],
    ) -> KeptTour:
        """The tour as ``run_tour`` makes it. ``prepare`` is called only to simulate it.

        Raises:
            NotKept: see there.
        """
        ways = [(round(one.length_m), [(round(x, 1), round(y, 1)) for x, y in one.goals]) for one in routes.values()]
        route = zlib.crc32(repr(ways).encode())
        if (key := (case, seed, route, victim, robots, tour)) not in self._kept:
            if not self._simulates:
                raise NotKept(f"tour {tour} of seed {seed} with {robots} robots")
            result, cost_s = _simulate(prepare(), tour, routes, victim)
            self._kept[key] = KeptTour(case, seed, route, victim, round(cost_s, 1), _shorten(result))
            with self._file.open("ab") as lines:
                lines.write(msgspec.json.encode(self._kept[key]) + b"\n")
        return self._kept[key]


def _simulate(ready: Preparation, tour: int, routes: Mapping[str, TourRoute], victim: str) -> tuple[TourResult, float]:
    """The tour is forked as those of ``size`` are, so that it costs as much."""
    with ForkedMissions[None, tuple[TourResult, float]]() as pool:
        pool.begin(None, lambda tell: (run_tour(ready, tour, routes, victim, tell), time.process_time()))
        while not (ended := pool.wait(60.0)):
            pass
    return ended[0][1]


def _shorten(result: TourResult) -> TourResult:
    load = None if result.load is None else round(result.load, 3)
    return structs.replace(
        result, paths=(), counted_s=round(result.counted_s, 2), contact=round(result.contact, 4), load=load
    )
