"""The signal strengths that the built-in radio gives its peer, computed on the true floor."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from random import Random
from typing import Final

import numpy as np

from agents.belief.links.link_meter import LinkMeter
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Woken
from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.stage import Stage
from planning.radio.coverage import Coverage
from planning.radio.facing import Facing
from protocol.messages import Point

PERIOD_S: Final = 0.4

NOISE_DB: Final = 3.0
"""The standard deviation of a reading. Radios average over several packets, which removes most of the fading. The value
is chosen, and not measured."""

WEAKEST_DBM: Final = -130.0
"""Weakest signal that a message can report."""


class SignalStrengths:
    """Gives a voter's meter the signal strengths of the peers whose packets arrive.

    Args:
        name: this voter's name.
        others: the other peers.
        coverage: the true radio coverage.
        floor: the true floor at each time.
        stage: gives the true time and positions.
        meter: this voter's link meter.
        seed: determines the noise.
        persons: the other peers whose bodies may shadow their radios.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        name: str,
        others: Sequence[str],
        coverage: Coverage,
        floor: ChangingFloor,
        stage: Stage,
        meter: LinkMeter,
        seed: int,
        persons: Iterable[str] = (),
    ) -> None:
        self._name = name
        self._others = others
        self._stage = stage
        self._meter = meter
        self._coverage = coverage
        self._floor = floor
        self._facing = Facing(persons)
        self._reading = Rhythm(PERIOD_S, 0.0)
        self._noise = Random(f"{seed}/{name}/signals")

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Read the signals once a period. A peer that is not heard gives no signal, even if its radio is in reach."""
        if isinstance(event, Woken) and self._reading.due(now_s):
            here = self._stage.place_of(self._name)
            heard = event.delivery or {}
            places = {other: at for other in self._others if (at := self._stage.place_of(other))}
            self._coverage = self._coverage.facing(self._facing.note(places))
            places = {other: at for other, at in places.items() if other in heard}
            self._meter.built_in_signals_dbm = {} if here is None or not places else self._read(here, places)
        return ()

    def _read(self, here: Point, places: Mapping[str, Point]) -> dict[str, float]:
        self._coverage = self._floor.cover(self._coverage, self._stage.now_s())
        received_dbm = self._coverage.signals_dbm(np.tile(here, (len(places), 1)), [*places.values()])
        return {
            other: min(max(dbm + self._noise.gauss(0.0, NOISE_DB), WEAKEST_DBM), 0.0)
            for other, dbm in zip(places, received_dbm.tolist(), strict=True)
            if math.isfinite(dbm)
        }
