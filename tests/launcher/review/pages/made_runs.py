"""Runs and walks for the tests of report pages, made by hand."""

from __future__ import annotations

from msgspec import structs

from agents.core.records import LogLine, Mishap, Told
from agents.mission import Mission
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import MapCorrections
from tests.agents.conftest import make_mission
from tests.corrected_maps import box
from tests.launcher.review.judging.locating.estimate_traces import an_estimate
from tests.launcher.review.judging.made_traces import CORNER, Records, decide, tracks
from tests.launcher.review.judging.two_storeys import FIRST, at, upwards
from tests.launcher.review.trace.leader_records import killed_leader
from tests.stepped_estimates import KITLESS, LOST

HOSTILE = "</style><script>alert(1)</script><img src=x onerror=alert(1)>"


def a_mission() -> Records:
    """The leader is killed from 5 s to 9 s, which breaks the chain, and somebody's texts are hostile."""
    records = [*killed_leader(), *tracks("base", (3.0, 9.0), end_s=4.9), *tracks("base", (3.0, 9.0), 9.0, 12.0)]
    records += tracks("agent", lambda time_s: (1.0 + 0.1 * time_s, 1.0), end_s=12.0)
    records += [*tracks("robot1", (2.0, 9.0), end_s=12.0), *tracks("robot2", (3.0, 8.0), end_s=12.0)]
    records += [decide(2.0, 1, ("robot1",), changed=True)]
    records += [(0.5 * beat, "robot1", an_estimate(0.5 * beat)) for beat in range(1, 24)]
    records += [(8.0, "robot1", LogLine(level="error", text=HOSTILE))]
    return [*records, (9.0, "launcher", Mishap(kind="crash", who=("robot2",), text=HOSTILE))]


def a_run(records: Records, mission: Mission | None = None) -> MeasuredRun:
    mission = mission or structs.replace(make_mission(), announces=False)
    trace = MissionTrace.of(records, mission, 12.0)
    return MeasuredRun(mission, CORNER, trace, measure(trace, CORNER))


def a_run_with_steps() -> MeasuredRun:
    """The track is lost from 4 s to 8 s."""
    told = [(float(at_s), "base", Told(body=LOST if 4 <= at_s < 8 else KITLESS)) for at_s in range(12)]
    return a_run([*a_mission(), *told], structs.replace(make_mission(), announces=False, steps=True))


CART = MapCorrections(revision=(1, 1), areas=(box("obstacle", *at(5.0, 5.0, FIRST), *at(6.0, 6.0, FIRST)),))


def way(time_s):
    """Up the stairs, and then out of their sight."""
    return upwards(3.03 + time_s) if time_s < 6.0 else at(9.03, time_s - 4.0, FIRST)
