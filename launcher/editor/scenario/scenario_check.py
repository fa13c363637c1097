"""Says what ``sightline check`` would refuse in a draft's scenario, on the floor that the draft would save."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path

from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.position_checks import check_positions
from launcher.editor.draft import ScenarioCopy
from launcher.editor.scenario.scenario_reading import describe_fault, parse_copy
from planning.environment import Environment


@lru_cache(maxsize=16)
def find_refusal(copy: ScenarioCopy, floor: Environment, *, with_chains: bool) -> str:
    """The sentence with which ``check`` would refuse a scenario on a floor; empty if there is none.

    Drivers, policies and credentials are not checked. ``with_chains`` is as in :func:`check_positions`.
    """
    try:
        check_positions(parse_copy(copy), Ground(Path(copy.file), floor), with_chains=with_chains)
    except ValueError as problem:
        return describe_fault(problem, copy)
    return ""
