"""The figures by which an evaluation compares methods. Terminal, report, plots and tables all read these lists."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from launcher.simulate.evaluation.outcomes import Outcome

PERCENT: Final = "%"


@dataclass(frozen=True)
class Figure:
    """A metric that has one value for each mission."""

    column: str
    """The figure's column in the CSV files. It is also the name of a field of an outcome, or of its ``locating``."""
    title: str
    unit: str
    """A figure that is shown in percent is stored as a share from 0 to 1."""
    decimals: int = 1

    @property
    def heading(self) -> str:
        """The title with the unit."""
        return f"{self.title}, {self.unit}"

    @property
    def scale(self) -> float:
        """The factor from the stored number to the shown one."""
        return 100.0 if self.unit == PERCENT else 1.0

    def read(self, outcome: Outcome) -> float | None:
        """The figure of a mission; None if it does not apply there."""
        holder = outcome.locating if self in LOCATING else outcome
        return None if holder is None else getattr(holder, self.column)

    def read_all(self, outcomes: Iterable[Outcome]) -> list[float]:
        """The figures of those missions to which it applies."""
        return [value for value in map(self.read, outcomes) if value is not None]


CONTACT: Final = Figure("chain", "contact", PERCENT)

HOLD_UP: Final = Figure("hold_up_s", "hold-up", "s")

STEERING: Final = (
    CONTACT,
    Figure("progress_m_min", "progress", "m/min"),
    Figure("held", "time held", PERCENT),
    HOLD_UP,
    Figure("policy_share", "policy's tasks", PERCENT),
)
"""The figures that judge a policy."""

LOCATING: Final = (
    Figure("error_median_m", "median error", "m", decimals=2),
    Figure("error_p95_m", "p95 error", "m", decimals=2),
    Figure("right_room", "right room", PERCENT),
    Figure("contained", "contained", PERCENT),
    Figure("area_median_m2", "region", "m²"),
    Figure("answered", "answered", PERCENT),
)
"""The figures that judge an estimator. The last two expose an estimator that only seems good because it reports huge
regions, or gives no answer."""
