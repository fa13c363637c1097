"""The records of a walk in which the team measures one break of contact."""

from __future__ import annotations

from msgspec import structs

from agents.core.records import Measured, Told
from agents.mission import Mission
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from planning.radio.radio_model import RadioModel
from protocol.messages import Alarm, AlarmReport, ChainReport, EstimateReport, MeasuredLink, TrackReport
from tests.launcher.review.judging.finished_recording import BASE, CORNER
from tests.launcher.review.judging.two_storeys import walks
from tests.missions import make_mission

RADIO = RadioModel(model="path-loss", links="radio", shadowing_db=0.0, sensitivity_dbm=-80.0)
SIGNALS_DBM = (-50.0, -60.0, -70.0, -78.0, None, None, -60.0, -60.0, -60.0, -60.0)
"""What the base station hears of the person in each second."""


def chain(holds, rests_on="measurements") -> Told:
    route = ("base", "agent") * bool(holds)
    return Told(
        body=ChainReport(
            epoch=1, leader="base", holds=holds, rests_on=rests_on, since_s=0, links=(), text="", route=route
        )
    )


def link(to: str, signal_dbm: float | None) -> MeasuredLink:
    return MeasuredLink(to=to, by="heard", delivery=float(signal_dbm is not None), signal_dbm=signal_dbm)


def a_walk(*, is_real: bool, place=lambda at_s: (0.5 + at_s, 1.0)) -> tuple[Mission, list]:
    """The team has no contact from 4 s to 6 s. A simulated person's peer is truly down from 3.5 s to 5.7 s."""
    records = [*walks(base=BASE)]
    for at_s, signal_dbm in enumerate(SIGNALS_DBM):
        estimate = EstimateReport(epoch=1, agent="agent", track=TrackReport(position=place(at_s), radius_m=2.0))
        alarm = Alarm(cause="chain_broken", text="no <b>contact", remedy="", since_s=0.0, abated=at_s > 6)
        said = [chain(signal_dbm is not None), Measured(links=(link("agent", signal_dbm),)), Told(body=estimate)]
        said.append(Told(body=AlarmReport(epoch=1, alarms=(alarm,) * (5 <= at_s <= 8))))
        records += ((float(at_s), "base", one) for one in said)
    if not is_real:
        records += (one for one in walks(agent=(3.0, 1.0)) if not 3.45 < one[0] < 5.65)
    mission = make_mission(BASE, (3.0, 1.0), [], radio=RADIO)
    return structs.replace(
        mission, announces=False, steps=True, agent_simulated=not is_real, agent_device=is_real
    ), records


def review(mission: Mission, records: list, floor=CORNER, duration_s: float = 10.0) -> MeasuredRun:
    trace = MissionTrace.of(records, mission, duration_s, space=floor.space)
    return MeasuredRun(mission, floor, trace, measure(trace, floor))
