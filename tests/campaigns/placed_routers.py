"""Campaign: two Jackals and three routers that Sightline has placed, with a person who never waits.

    python -m tests.campaigns.placed_routers                   # 150 s on each large floor of the yardstick
    python -m tests.campaigns.placed_routers --duration 900    # walks of 15 minutes

The team believes in walls of 7 dB, and the true ones take 15 dB. With --measured, both the proposal and the team know
that. The person walks to the scenario's goals, and then to random ones.

Beside the time in contact stand the coverage that the proposal has promised, and what two baselines keep on the same
walk: the placed routers alone, and five radios that the person drops. Each baseline is given for the mission's own draw
of the shadowing, and as the mean of many draws. The command ends with status 1 if it misses the aim, or a run fails.
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from pathlib import Path

import numpy as np
from msgspec import structs
from scipy.sparse.csgraph import connected_components

from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.router_tables import RouterTable
from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.review.judging.report import measure
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.sizing.router_plan import RouterPlan, RouterPlanner
from launcher.simulate.virtual_team.simulation import simulate
from planning.radio.coverage import LIVE_SHARE, Coverage
from tests.figures.table import Table, conclude, judged, percent, seeded
from tests.yardstick.breadcrumbs import contact_with_breadcrumbs
from tests.yardstick.picture import draw_tour
from tests.yardstick.rows import SCENARIOS
from tests.yardstick.without_robots import RADIO_SEEDS, STEP_S, true_radio

FLOORS = ("large21_as_it_is", "large22_as_it_is", "large23")
ROBOTS = 2
ROUTERS = 3
AIM = 0.97

LEG_S = 10.0
"""Most legs take longer, so one further goal for each such time keeps the person walking."""

COLUMNS = (
    "time in contact, %", "predicted coverage, %", "predicted without robots, %", "contact with the routers alone, %",
    "routers alone, mean, %", "contact with five dropped radios, %", "dropped radios, mean, %",
)  # fmt: skip


def place_routers(floor: str, duration_s: float, *, is_measured: bool) -> tuple[OpenedScenario, RouterPlan]:
    """The scenario of a floor with the mixed team, and the proposal that it follows."""
    scenario, ground = read_with_map(file := SCENARIOS / f"{floor}.toml")
    radio = structs.replace(scenario.radio, **scenario.world.radio.differences) if is_measured else scenario.radio
    scenario = structs.replace(scenario, radio=radio, robots=structs.replace(scenario.robots, count=ROBOTS))
    reach = ChainReach(OpenedScenario(file, scenario, ground))
    plan = RouterPlanner(reach).place(ROBOTS, ROUTERS)
    routers = {f"router{row}": RouterTable(position=(x, y)) for row, (x, y) in enumerate(plan.members[1:].tolist(), 1)}
    further = np.random.default_rng(scenario.seed).choice(reach.spots, round(duration_s / LEG_S))
    agent = structs.replace(scenario.agent, goals=(*scenario.agent.goals, *map(tuple, further.tolist())))
    scenario = structs.replace(scenario, routers=routers, agent=agent, duration_s=duration_s)
    return OpenedScenario(file, scenario, ground), plan


def contact_with_routers(air: Coverage, members: np.ndarray, walk: np.ndarray) -> float:
    """The share of a walk (t, 2) that has a link to those members (m, 2) that are joined to the first."""

    def linked(ends: np.ndarray) -> np.ndarray:
        return np.array([air.direct_shares(np.tile(one, (len(ends), 1)), ends) >= LIVE_SHARE for one in members])

    parts = connected_components(linked(members))[1]
    return float(linked(walk)[parts == parts[0]].any(axis=0).mean())


def walk_floor(opened: OpenedScenario, plan: RouterPlan, pictures: Path | None) -> tuple[list[float], tuple[str, ...]]:
    """The shares of `COLUMNS` for one mission, and its failures."""
    ready = prepare(opened.file, lambda _: None, opened.read)
    floor = opened.ground.environment
    trace = simulate(ready.mission, floor, duration_s=opened.scenario.duration_s, casting=ready.casting)
    metrics = measure(trace, floor)
    if pictures is not None:
        draw_tour(trace, metrics, floor, pictures / f"{opened.file.stem}.png")
    (person,) = (one for one in trace.trails if one.role == "tracked_agent")
    walk = person.positions_at(np.arange(0.0, trace.duration_s, STEP_S))
    airs = [true_radio(opened.scenario, floor, trace.seed + more) for more in range(RADIO_SEEDS)]
    alone = [contact_with_routers(air, plan.members, walk) for air in airs]
    dropped = [contact_with_breadcrumbs(air.direct_shares, plan.members[0], walk, ROBOTS + ROUTERS) for air in airs]
    own = [counted_shares(metrics)[0].chain_connected, plan.coverage, plan.chances.mean()]
    return [*own, alone[0], np.mean(alone), dropped[0], np.mean(dropped)], (*metrics.failures, *metrics.first_errors)


def measure_floors(
    floors: Sequence[str], duration_s: float, pictures: Path | None = None, *, is_measured: bool = False
) -> Table:
    """A row for one walk on each floor, and one for their mean."""
    shares = {}
    failures = []
    for floor in floors:
        opened, plan = place_routers(floor, duration_s, is_measured=is_measured)
        shares[floor], failed = walk_floor(opened, plan, pictures)
        failures += seeded(floor, opened.scenario.seed, failed)
        print(floor, *map(percent, shares[floor]), *failed, sep=" | ", flush=True)
    shares["all"] = np.mean([*shares.values()], axis=0).tolist()
    rows = [(name, *map(percent, row)) for name, row in shares.items()]
    aim = judged(f"Contact for {AIM:.0%}", met=shares["all"][0] >= AIM) + "."
    return Table(("floor", *COLUMNS), rows, [f"Each floor has one walk of {duration_s:g} s."], failures, [aim])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--floors", nargs="+", default=FLOORS, choices=FLOORS)
    parser.add_argument("--duration", type=float, default=150.0, help="seconds of each walk")
    parser.add_argument("--measured", action="store_true", help="state the true loss of the walls")
    parser.add_argument("--pictures", type=Path, help="an existing folder for the tracks")
    options = parser.parse_args()
    return conclude(measure_floors(options.floors, options.duration, options.pictures, is_measured=options.measured))


if __name__ == "__main__":
    raise SystemExit(main())
