"""The study of topology. It runs the same simulated missions with trees from the leader's optimum and from auctions."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import astuple, dataclass, fields
from itertools import product
from pathlib import Path
from statistics import mean, median
from typing import Final

from msgspec import structs

from agents.core.records import AnyRecord
from agents.mission import Mission, Wandering
from agents.peer.composition import Casting
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.studies import drawing
from launcher.simulate.virtual_team import SimulatedTeam
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from protocol.keys import route
from protocol.messages import TreeMethod

SCENARIOS: Final = ("room3", "maze", "office")
METHODS: Final[tuple[TreeMethod, ...]] = ("optimum", "auction")
LOSSES: Final = (0.0, 0.2)
"""Probabilities that a peer misses a message."""

KINDS: Final = frozenset({"topology", "confirmation", "auction", "bid"})
"""Kinds of messages in a negotiation."""


@dataclass(frozen=True)
class MissionOutcome:
    """One mission by one method."""

    scenario: str
    method: TreeMethod
    seed: int
    loss: float
    chain_share: float
    """Share of time since the first deployment in which true lines of sight joined base and agent."""
    changes: int
    """Number of proposals that came into force."""
    given_up: int
    new_links: float
    """Mean number of new links per change."""
    cost_m: float
    """Mean cost of the chains at each change of links, as the leader computed it; 0 without one."""
    rounds: int
    """Greatest number of rounds of one proposal."""
    commit_ms: float
    """Median time from a proposal's first message until its tree is in force."""
    slowest_ms: float
    driven_m: float
    """Distance that all robots together have driven."""
    messages_per_s: float
    """Rate of the messages of :data:`KINDS`, from all peers together."""
    bytes_per_s: float


def study_topology(
    folder: Path,
    seeds: int = 2,
    duration_s: float = 60.0,
    scenarios: Sequence[str] = SCENARIOS,
    losses: Sequence[float] = LOSSES,
    tell: Callable[[str], None] = print,
) -> str:
    """Run the same missions by both methods, and sum up.

    Args:
        folder: the output folder. It is created, and files of the same names in it are replaced.
        seeds: the number of missions for each scenario and loss.
        duration_s: the virtual duration of each mission.
        scenarios: the names of packaged scenarios. Their persons wander, and announce their routes.
        losses: shares of messages that each peer misses.
        tell: takes a message at each step.

    Returns:
        The text of ``summary.md``.
    """
    folder.mkdir(parents=True, exist_ok=True)

    outcomes: list[MissionOutcome] = []
    for scenario in scenarios:
        ready = prepare(find_scenario(scenario), lambda _text: None)
        for method in METHODS:
            tell(f"{scenario}, {method}: {seeds * len(losses)} missions of {duration_s:g} s")
            mission = structs.replace(
                ready.mission, behaviour=Wandering(around_corner_share=0.5), announces=True, topology=method
            )
            casting = Casting(
                mission, ready.environment, true_floor=ready.casting.true_floor, scenery=ready.casting.scenery
            )
            casting.team_planner()  # built here, so that the missions share it
            outcomes += [
                live_through(scenario, structs.replace(mission, seed=seed), casting, loss, duration_s)
                for loss, seed in product(losses, range(seeds))
            ]

    columns = [field.name for field in fields(MissionOutcome)]
    drawing.write_table(folder / "missions.csv", columns, [astuple(outcome) for outcome in outcomes])
    text = sum_up(outcomes, seeds, duration_s)
    (folder / "summary.md").write_text(text, encoding="utf-8")
    return text


def live_through(scenario: str, mission: Mission, casting: Casting, loss: float, duration_s: float) -> MissionOutcome:
    """Run one mission, and measure it. ``casting`` is the factory of the same team, with any seed."""
    records: list[tuple[float, str, AnyRecord]] = []
    counts: Counter[str] = Counter()
    sizes: Counter[str] = Counter()

    def count(_peer: SimulatedPeer, key: str, payload: bytes) -> None:
        kind, _ = route(key)
        counts[kind] += 1
        sizes[kind] += len(payload)

    team = SimulatedTeam(
        mission, casting.recast(mission), lambda at_s, peer, what: records.append((at_s, peer, what)), loss=loss
    )
    for peer in team.peers.values():
        peer.said = count
    team.time.run_until(duration_s)

    metrics = measure(
        MissionTrace.of(records, mission, duration_s, casting.true_floor, casting.scenery, casting.environment.space),
        casting.environment,
    )
    made = [proposal for proposal in metrics.trees if proposal.in_force]
    costs = [change.total_cost_m for change in metrics.topology_changes if change.total_cost_m is not None]
    since = metrics.since_first_deployment
    return MissionOutcome(
        scenario=scenario,
        method=mission.topology,
        seed=mission.seed,
        loss=loss,
        chain_share=0.0 if since is None else since.chain_connected or 0.0,
        changes=len(made),
        given_up=len(metrics.trees) - len(made),
        new_links=mean([len(proposal.new) for proposal in made] or [0]),
        cost_m=mean(costs or [0.0]),
        rounds=max((proposal.rounds for proposal in metrics.trees), default=0),
        commit_ms=1e3 * median([proposal.duration_s for proposal in made] or [0.0]),
        slowest_ms=1e3 * max((proposal.duration_s for proposal in made), default=0.0),
        driven_m=metrics.total_distance_m,
        messages_per_s=sum(counts[kind] for kind in KINDS) / duration_s,
        bytes_per_s=sum(sizes[kind] for kind in KINDS) / duration_s,
    )


def sum_up(outcomes: Sequence[MissionOutcome], seeds: int, duration_s: float) -> str:
    """The text of ``summary.md``."""
    parts = [
        "# Topology study\n",
        f"{seeds} missions of {duration_s:g} s for each scenario, loss and method; the person wanders and announces "
        "the route. Figures are means, unless they are marked as worst.\n",
        "| scenario | loss | method | contact, % (worst) | changes | aborted | new links per change | cost, m "
        "| driven, m | to commit, ms (worst) | rounds | messages/s | kB/s |",
        "|---|---|---|---|---|---|---|---|---|---|---|---|---|",
    ]

    names = dict.fromkeys(outcome.scenario for outcome in outcomes)
    losses = dict.fromkeys(outcome.loss for outcome in outcomes)
    for scenario, loss, method in product((*names, "all"), losses, METHODS):
        own = [
            outcome
            for outcome in outcomes
            if outcome.scenario in (scenario, outcome.scenario if scenario == "all" else "")
            and (outcome.loss, outcome.method) == (loss, method)
        ]
        shares = [100 * outcome.chain_share for outcome in own]
        costs = [outcome.cost_m for outcome in own if outcome.cost_m > 0.0]

        cells = (
            scenario,
            f"{100 * loss:g} %",
            method,
            f"{mean(shares):.1f} ({min(shares):.1f})",
            f"{mean(outcome.changes for outcome in own):.1f}",
            f"{mean(outcome.given_up for outcome in own):.1f}",
            f"{mean(outcome.new_links for outcome in own):.1f}",
            f"{mean(costs or [0.0]):.1f}",
            f"{mean(outcome.driven_m for outcome in own):.0f}",
            f"{mean(outcome.commit_ms for outcome in own):.0f} ({max(outcome.slowest_ms for outcome in own):.0f})",
            str(max(outcome.rounds for outcome in own)),
            f"{mean(outcome.messages_per_s for outcome in own):.1f}",
            f"{1e-3 * mean(outcome.bytes_per_s for outcome in own):.1f}",
        )
        parts.append("| " + " | ".join(cells) + " |")
    return "\n".join(parts) + "\n"
