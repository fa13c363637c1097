"""Builds traces by hand, and measures them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from io import StringIO

import numpy as np
from msgspec import structs
from rich.console import Console

from agents.core.records import AnyRecord, Decision, Track
from agents.mission import Mission
from launcher.review.judging.report import Metrics, measure
from launcher.review.judging.text.report_table import render
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from protocol.messages import Authority, DeploymentOrder, Placement, Point, Warrant
from tests.agents.conftest import make_mission

CORNER = Environment([(0, 0), (10, 0), (10, 5), (5, 5), (5, 10), (0, 10)])
"""An L; (2, 9) and (9, 2) do not see each other, and (1, 1) sees both."""

Records = list[tuple[float, str, AnyRecord]]


def tracks(
    peer: str, where: Callable[[float], Point] | Point, start_s: float = 0.0, end_s: float = 10.0, rate_hz: float = 10.0
) -> Iterator[tuple[float, str, AnyRecord]]:
    for time_s in np.arange(start_s, end_s + 1e-9, 1.0 / rate_hz):
        place = where(float(time_s)) if callable(where) else where
        yield float(time_s), peer, Track(role="robot", position=place, velocity=(0, 0), radius_m=0.2, mode="moving")


def decide(time_s: float, number: int, relays: tuple[str, ...], changed: bool = False) -> tuple[float, str, AnyRecord]:
    deployment = DeploymentOrder(
        authority=Authority(epoch=0, leader="base", sequence=number),
        warrant=Warrant(lease_s=0.8, marks=()),
        decision=number,
        placements=tuple(
            Placement(robot=robot, position=(1.0, 1.0), spare=robot not in relays) for robot in ("robot1", "robot2")
        ),
        edges=(),
        cost=0.0,
        relays_needed=len(relays),
        reason=f"reason {number}",
    )
    return time_s, "base", Decision(deployment=deployment, planning_s=0.1, topology_changed=changed)


def judge(records: Records, duration_s: float = 10.0, **settings: str) -> Metrics:
    mission: Mission = structs.replace(make_mission(), **settings)
    return measure(MissionTrace.of(records, mission, duration_s), CORNER)


def shown(metrics: Metrics) -> str:
    paper = StringIO()
    Console(width=160, file=paper).print(render(metrics))
    return paper.getvalue()
