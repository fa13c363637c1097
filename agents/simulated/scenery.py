"""The things and bystanders on the true floor of a simulated world. No voter is told of them."""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Any, Final

import msgspec

from planning.radio.radio_model import RadioModel
from protocol.messages import Point

BYSTANDER_RADIUS_M: Final = 0.2
BYSTANDER_SPEED_M_S: Final = 1.0


class Thing(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A shut door, a cart, the leg of a table, a pane of glass or a stairwell. It stops bodies."""

    outline: tuple[Point, ...]
    """The corners of a simple polygon; metres, map frame. It may reach into walls."""
    from_s: float = 0.0
    until_s: float | None = None
    """The mission times at which the thing appears and disappears. ``until_s`` is None if the thing stays."""
    stops_sight: bool = True
    """Whether the thing also stops radio and ranges, as a wall does."""
    stops_scans: bool = True
    """Whether the thing also stops the rays of scanners."""
    loss_db: float | None = None
    """The loss of a radio link that passes through the thing, instead of a wall's loss."""

    @property
    def span_s(self) -> tuple[float, float]:
        """The times between which the thing is there. A thing that is there at time 0 has always been there."""
        return self.from_s or -math.inf, math.inf if self.until_s is None else self.until_s


class SimulatorChoice(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The simulator that moves the robots (:mod:`agents.simulator`)."""

    simulator: str
    """``package.module:Class``, or ``mujoco``."""
    options: dict[str, Any] = {}
    folder: str = ""
    """The folder of the scenario. Modules are searched there after the Python path."""


class Scenery(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The things, bystanders and simulator of a scenario."""

    things: tuple[Thing, ...] = ()
    bystanders: int = 0
    bystander_speed_m_s: float = BYSTANDER_SPEED_M_S
    starts: tuple[Point, ...] = ()
    """The start of the base station, followed by the starts of the other peers; metres, map frame. Bystanders begin
    away from all starts, in the base station's region of the floor. The starts are kept here because the mission of a
    restarted peer has other starts."""
    simulator: SimulatorChoice | None = None
    """The third-party simulator; None if Sightline moves the robots itself."""
    radio: dict[str, float] = {}
    """The fields of :class:`~planning.radio.radio_model.RadioModel` whose true values differ from what the team
    believes."""
    gives_signal: bool = True
    """Whether the simulated radios tell their peers how strong each signal is."""
    traces_radio: bool = False
    """Whether the true radio is a :class:`~planning.radio.traced_coverage.TracedCoverage`."""

    def __bool__(self) -> bool:
        has_own_radio = self.radio or self.traces_radio or not self.gives_signal
        return bool(self.things or self.bystanders or self.simulator or has_own_radio)

    def true_radio(self, believed: RadioModel) -> RadioModel:
        """Return the true radio model. A learned loss of walls counts as true, but learned local corrections do not."""
        if (known := believed.learned) is not None:
            power_dbm = believed.power_dbm - known.offset_db
            believed = replace(believed, wall_db=known.wall_db, power_dbm=power_dbm, learned=None)
        differences: dict[str, Any] = self.radio
        return replace(believed, **differences)


NO_SCENERY: Final = Scenery()
