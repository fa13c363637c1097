"""The records of a run without ground truth, with one break of contact."""

from __future__ import annotations

from dataclasses import replace

from msgspec import structs

from agents.core.records import Advised, Lateness, Measured, Obeyed, Told
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import ChainReport, DrivingReport, MeasuredLink, RobotTask
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.made_traces import tracks


def real_run(
    source="leash",
    signal_dbm=-75.0,
    advice="go",
    robot_until_s=10.0,
    device_until_s=10.0,
    activity="resting",
    goal=(1.0, 1.0),
    walks_m_s=1.0,
    delivery=1.0,
) -> MissionTrace:
    """From 5 to 8 s, robot1 does not hear the person, who is then 6 m away. Its radio needs -80 dBm."""
    resting = DrivingReport(activity=activity)
    records = [*tracks("base", (2.0, 9.0))]
    records += [(at_s, "agent", Lateness(late_s=(0.0,))) for at_s in range(11) if at_s <= device_until_s]
    for time_s, peer, track in tracks("robot1", (1.0, 1.0), end_s=robot_until_s):
        records.append((time_s, peer, structs.replace(track, driving=resting)))
    to_base = MeasuredLink(to="base", by="heard", delivery=1.0)
    for time_s in range(10):
        holds = not 5 <= time_s < 8
        chain = ChainReport(
            epoch=1,
            leader="base",
            holds=holds,
            since_s=0.0,
            links=(),
            text="",
            route=("base", "robot1", "agent") * holds,
            last_place=(7.0 - walks_m_s * max(4.0 - time_s, 0.0), 1.0),
        )
        link = MeasuredLink(to="agent", by="heard", delivery=delivery * holds, signal_dbm=signal_dbm if holds else None)
        records += [(time_s, "base", Told(body=chain)), (time_s, "robot1", Measured(links=(link, to_base)))]
    for time_s, decided in ((1.0, "posts"), (4.0, source), (5.5, "mender")):
        task = RobotTask(robot="robot1", goal=goal, source=decided, reason="keeps its own link")
        records.append((time_s, "robot1", Obeyed(task=task, leader="base")))
    records += [(at_s, "agent", Advised(what=advice, text="", is_own=False, source="margin")) for at_s in (2.0, 4.0)]
    mission = structs.replace(make_mission(), announces=False, agent_simulated=False, motion="steering")
    trace = MissionTrace.of(records, mission, 10.0)
    return replace(trace, radio=replace(trace.radio, model="path-loss", links="radio", sensitivity_dbm=-80.0))
