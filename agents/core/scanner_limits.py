"""The scan rate, range and field of view of a robot's laser scanner."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

ScanModel: TypeAlias = Literal["ideal", "lds", "rplidar", "hokuyo"]


@dataclass(frozen=True, slots=True)
class ScannerLimits:
    """One model of scanner. The defaults describe the built-in scanner."""

    rate_hz: float = 5.0
    reach_m: float = 8.0
    field_deg: float = 360.0
    """The field of view, which is centred on the robot's heading."""
    model: ScanModel = "ideal"
    """The scanner model whose flaws are simulated (:mod:`agents.simulated.bodies.scanner_flaws`)."""

    @property
    def sees_behind(self) -> bool:
        """Whether the scanner looks all round. Otherwise its robot would reverse blindly."""
        return self.field_deg >= 360.0


BUILT_IN_SCANNER: Final = ScannerLimits()
