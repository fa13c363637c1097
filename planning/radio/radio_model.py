"""The parameters of the peers' radios, which the whole team knows."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import Literal

from planning.radio.radio_map import FLOOR_DB, RadioMap


@dataclass(frozen=True, kw_only=True)
class RadioModel:
    """The parameters that decide which packets arrive (:mod:`planning.radio.coverage`)."""

    model: Literal["ideal", "sight", "path-loss"] = "ideal"
    """``ideal``: every packet arrives; ``sight``: radio ends at walls; ``path-loss``: distance and walls weaken the
    signal. The frequency, powers and losses below apply to ``path-loss``."""
    frequency_ghz: float = 2.4
    power_dbm: float = 15.0
    """Transmitted power with the gain of both antennas."""
    sensitivity_dbm: float = -82.0
    """Received power that a packet needs. The default is the least that IEEE 802.11 requires at 6 Mbit/s."""
    wall_db: float = 7.0
    """Loss in each wall."""
    floor_db: float = FLOOR_DB
    """Loss in each floor between two storeys."""
    shadowing_db: float = 5.0
    """Standard deviation of the loss by furniture, people and pipes. The default is chosen, and not measured."""
    routers: tuple[tuple[float, float], ...] = ()
    """Positions of the routers, metres, map frame. They forward packets whichever model is used."""
    max_link_m: float | None = None
    """Greatest length of a link, metres, whichever model is used. None: only the model limits the length."""
    links: Literal["sight", "radio"] = "sight"
    """The condition for a link. ``sight``: a line of sight. ``radio``: packets get through; only with ``path-loss``."""
    learned: RadioMap | None = None
    """The radio map that an earlier mission has learned."""

    @property
    def budget_db(self) -> float:
        """The loss at which a packet has just the power that it needs, on average."""
        return self.power_dbm - self.sensitivity_dbm

    @cached_property
    def known(self) -> RadioMap:
        """The radio map with which a mission begins."""
        return self.learned or RadioMap.believed(self.wall_db, self.shadowing_db, self.floor_db)
