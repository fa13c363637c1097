"""The mixes of robots and routers that are expected to cover a floor. No tour tests them."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from agents.core.naming import PERSONS, Naming
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from launcher.simulate.sizing.answer import TeamMix
from launcher.simulate.sizing.router_plan import RouterPlanner
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.describe.starter.chain_reach import ChainReach

MOST_MIXED: Final = 3
"""Greatest number of robots in a mix. A longer chain of robots lags behind the person so often that it saves no
router."""


@lru_cache(maxsize=1)
def find_mixes(reach: ChainReach, aim: float) -> tuple[TeamMix, ...]:
    """Find the fewest routers that reach the aim with 0, 1, 2… robots. Each further robot has to save a router."""
    planner = RouterPlanner(reach)
    mixes = list[TeamMix]()
    for robots in range(MOST_MIXED + 1):
        plan = planner.reach_aim(robots, aim)
        if plan is not None and (not mixes or plan.routers < mixes[-1].routers):
            mixes.append(TeamMix(robots=robots, routers=plan.routers, coverage=plan.coverage))
    return tuple(mixes)


def describe_mixes(mixes: Sequence[TeamMix], robots: int, aim: float, whole: str, naming: Naming = PERSONS) -> str:
    """Describe the mixes in which routers replace some of the answer's ``robots``; empty if there are none.

    ``whole`` is the word "floor" or "building".
    """
    share = f"{100.0 * aim:g} % of the {whole}"
    if not mixes:
        return f"No mix of up to {MOST_MIXED} robots and {MOST_ROUTERS} routers is expected to cover {share}."
    teams = [
        f"{counted(mix.routers, 'router')} and {counted(mix.robots, 'robot') if mix.robots else 'no robot'}"
        for mix in mixes
        if mix.routers and mix.robots < robots
    ]
    listed = ", or ".join(teams) + ("," if len(teams) > 1 else "")
    text = f"With routers placed beforehand, not simulated: {listed} are expected to cover {share}."
    return f"{text} Routers do not locate {naming.the}. `sightline place` says where they go." if teams else ""
