"""The records of a walk among fixed radios, without simulating the peers. The person's true track is not among them."""

from __future__ import annotations

from collections.abc import Callable, Iterator

import numpy as np

from agents.belief.locating.step_reporter import StepReporter
from agents.core.records import Measured, Stepped, Track
from agents.core.role import Woken
from agents.mission import Mission
from agents.simulated.person.phone import SimulatedPhone
from agents.simulated.signal_strengths import NOISE_DB
from launcher.review.trace.mission_trace import MissionTrace
from planning.radio.coverage import Coverage
from planning.radio.facing import headings_along
from protocol.messages import MeasuredLink
from tests.yardstick.without_robots import STEP_S

REPORTS = 4
"""A peer reports its links at every fourth position of the walk."""

PACKETS = 8
"""Number of packets that are sent in that time. A link holds if at least two arrive."""


def stage_walk(
    mission: Mission, walk: np.ndarray, air: Coverage, is_off: Callable[[str, float], bool] = lambda *_: False
) -> MissionTrace:
    """The trace of a walk (t, 2). `is_off` says whether a fixed peer is switched off at a time."""
    records = [*_measure_links(mission, walk, air, is_off), *(_count_steps(mission, walk) if mission.steps else ())]
    return MissionTrace.of(records, mission, len(walk) * STEP_S)


def _count_steps(mission: Mission, walk: np.ndarray) -> Iterator[tuple[float, str, Stepped]]:
    phone = SimulatedPhone(f"{mission.seed}/agent/phone", mission.north_deg and np.radians(mission.north_deg))
    reporter = StepReporter("agent", phone.read, 0.0)
    for tick, (x, y) in enumerate(walk.tolist()):
        for said in reporter.handle(Woken((x, y)), tick * STEP_S):
            reporter._forget_before(said.body.marks[-1].time_s)  # as if the team had confirmed them
            yield tick * STEP_S, "agent", Stepped(steps=said.body)


def _measure_links(
    mission: Mission, walk: np.ndarray, air: Coverage, is_off: Callable[[str, float], bool]
) -> Iterator[tuple[float, str, Measured | Track]]:
    chance = np.random.default_rng(mission.seed)
    fixed = {"base": mission.base_station.start, **mission.routers}
    air = air.facing(dict(zip(map(tuple, walk.tolist()), headings_along(walk).tolist(), strict=True)))
    walk = walk[::REPORTS]
    ends = {name: np.tile(position, (len(walk), 1)) for name, position in fixed.items()} | {"agent": walk}
    for name, position in fixed.items():
        others = [other for other in ends if other != name]
        shares = chance.binomial(PACKETS, [air.direct_shares(ends[name], ends[other]) for other in others]) / PACKETS
        signals_dbm = chance.normal([air.signals_dbm(ends[name], ends[other]) for other in others], NOISE_DB).round()
        role = "base_station" if name == "base" else "router"
        for row in range(len(walk)):
            if not is_off(name, time_s := row * REPORTS * STEP_S):
                links = tuple(
                    MeasuredLink(to=other, by="heard", delivery=share, signal_dbm=signal_dbm)
                    if share > 1 / PACKETS and not is_off(other, time_s)
                    else MeasuredLink(to=other, by="heard", delivery=0.0)
                    for other, share, signal_dbm in zip(
                        others, shares[:, row].tolist(), signals_dbm[:, row].tolist(), strict=True
                    )
                )
                yield time_s, name, Measured(links=links)
                yield time_s, name, Track(role=role, position=position, velocity=(0, 0), radius_m=0.0, mode="arrived")
