"""A scenario together with its map, as the commands and the editor pass it on."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.scenario import Scenario


@dataclass(frozen=True, eq=False)
class OpenedScenario:
    """A scenario with its map. ``prepare(file, announce, read)`` checks it."""

    file: Path
    """The scenario file, or the bare map as the user named it."""
    scenario: Scenario
    ground: Ground
    text: str | None = None
    """The text of the scenario that was made for a bare map; None for a scenario file."""
    chosen: tuple[str, ...] = ()
    """Sentences that tell the user what was chosen for a bare map."""

    @property
    def read(self) -> tuple[Scenario, Ground]:
        """The scenario and its map."""
        return self.scenario, self.ground
