"""Runs one mission of the table `building` and its pair, and takes their figures."""

from __future__ import annotations

import time
from dataclasses import dataclass
from pathlib import Path

from launcher.describe.scenario_file.preparation import Preparation
from launcher.review.judging.report import measure
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.review.trace.hold_ups import longest_hold_up_s
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import SimulatedTeam, simulate
from protocol import keys
from tests.figures.building_scenarios import Case
from tests.figures.map_quality import Ghost, Sighting, find_ghosts, find_sightings, unplanned_things
from tests.figures.true_views import TrueViews, Truth

MAP_KINDS = ("map_observation", "map_patch")


@dataclass(frozen=True)
class Outcome:
    """The figures of the team with scanners, and two of the team with the true map, if there is one."""

    contact: float
    pace: float
    touches: tuple[int, int, int]
    """How often robots drove into walls or things, into the person, and into bystanders who stood."""
    hold_up_s: float
    sightings: list[Sighting]
    ghosts: list[Ghost]
    bytes_per_s: float
    """Of `MAP_KINDS`, for each robot."""
    processor_s: float
    failures: list[str]
    paired_contact: float | None
    paired_processor_s: float | None


def run_case(case: Case, seed: int, duration_s: float) -> Outcome:
    prepared = case.scanning
    trace, processor_s, map_bytes = run_mission(prepared, seed, duration_s)
    metrics = measure(trace, prepared.environment)
    floor = prepared.true_floor.polygon
    views = TrueViews(Truth.of(trace, floor, prepared.casting.truth.bystanders(seed)))
    things = list(views.truth.things)
    if prepared.scenario.map is not None:
        things += unplanned_things(prepared.environment.polygon, floor)
    failures = list(metrics.failures)
    paired_contact = None
    paired_s = None
    if case.knowing is not None:
        paired_trace, paired_s, _ = run_mission(case.knowing, seed, duration_s)
        paired = measure(paired_trace, case.knowing.environment)
        paired_contact = counted_shares(paired)[0].chain_connected
        failures += [f"with the true map, {failure}" for failure in paired.failures]
    return Outcome(
        contact=counted_shares(metrics)[0].chain_connected,
        pace=1.0 if metrics.waiting is None else metrics.waiting.pace,
        touches=(
            sum(one.episodes for one in (*(metrics.wall_contacts or ()), *(metrics.thing_contacts or ()))),
            sum(one.episodes for one in metrics.robot_drove),
            sum(one.robot_drove and one.bystander_stood for one in metrics.bystander_contacts or ()),
        ),
        hold_up_s=longest_hold_up_s(trace),
        sightings=find_sightings(views, things, trace.corrections),
        ghosts=find_ghosts(views, trace.corrections),
        bytes_per_s=map_bytes / duration_s / metrics.robots,
        processor_s=processor_s,
        failures=[f"{Path(prepared.scenario.world.map).stem}, seed {seed}: {failure}" for failure in failures],
        paired_contact=paired_contact,
        paired_processor_s=paired_s,
    )


def run_mission(prepared: Preparation, seed: int, duration_s: float) -> tuple[MissionTrace, float, int]:
    """The trace, the processor time in seconds, and the bytes of `MAP_KINDS` that all peers have published."""
    sizes = []

    def count(_peer: object, key: str, payload: bytes) -> None:
        if (address := keys.parse(key)) is not None and address.kind in MAP_KINDS:
            sizes.append(len(payload))

    def conduct(team: SimulatedTeam, ends_s: float) -> float:
        for peer in team.peers.values():
            peer.said = count
        team.time.run_until(ends_s)
        return ends_s

    mission = prepared.mission
    casting = prepared.casting
    began_s = time.process_time()
    trace = simulate(mission, prepared.environment, seed=seed, duration_s=duration_s, casting=casting, conduct=conduct)
    return trace, time.process_time() - began_s, sum(sizes)
