"""Who called for help, when and where: from a few records, and beside a simulated person's true track."""

from __future__ import annotations

import math
import re

import numpy as np
import pytest
from msgspec import structs

from agents.core.records import Carried, MaydaySent, Told
from agents.mission import Remark, Scripted
from agents.reporting.whereabouts import PersonDisc, describe_disc
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.pages.run_page import RunPage
from launcher.review.trace.maydays import describe_mayday, list_maydays
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.environment.named_rooms import Room
from protocol.messages import EstimateReport
from tests.launcher.crew_messages import CREW
from tests.missions import make_mission
from tests.stepped_estimates import KITLESS, LOST


def arrival(sender, text, took_s):
    return Carried(sender=sender, channel="mayday", length_bytes=len(text), text=text, links=2, took_s=took_s)


def test_each_call_has_its_caller_its_bound_and_its_fate():
    ring = (7.0, 6.0), (6.0, 7.0), (5.0, 6.0)
    estimate = EstimateReport(epoch=1, agent="anna", center=(6.0, 6.0), outline=(ring,), rooms=("Lab", "Hall"))
    records = [
        (9.0, "base", Told(body=estimate)),
        (10.0, "anna", MaydaySent(sender="watch", text="Help")),
        (10.0, "ben", MaydaySent(sender="ben", text="Help")),
        (14.0, "base", arrival("watch", "Help", 4.0)),
        (15.0, "base", MaydaySent(sender="base", text="Acknowledged: mayday at 10.0 s", agent="anna")),
        (15.1, "anna", arrival("base", "Acknowledged: mayday at 10.0 s", 0.1)),
        (20.0, "base", MaydaySent(sender="base", text="Ended: mayday at 10.0 s", agent="anna")),
        (30.0, "base", arrival("carl", "His recording is lost", 0.2)),
    ]
    rooms = [Room(name="Lab", outline=((4.0, 4.0), (8.0, 4.0), (8.0, 8.0), (4.0, 8.0)))]
    assert list(map(describe_mayday, list_maydays(MissionTrace.of(records, CREW), rooms))) == [
        "anna called at 10.0 s; arrived at 14.0 s; acknowledged at 15.0 s; ended at 20.0 s. "
        "In Lab or Hall. Within 1.5 m of (6.0, 6.0).",  # 1 m to a corner, and 1 s at 0.5 m/s
        "ben called at 10.0 s; the call never reached the base station. Position unknown.",
        "carl called at 29.8 s; not acknowledged. Position unknown.",
    ]


def test_a_call_from_beyond_a_gap_also_has_the_room_that_the_team_finds_afterwards():
    def told(room, x):
        ring = (x + 1.0, 6.0), (x, 7.0), (x - 1.0, 6.0)
        return Told(body=EstimateReport(epoch=1, agent="anna", center=(x, 6.0), outline=(ring,), rooms=(room,)))

    records = [
        (10.0, "base", told("Hall", 2.0)),
        (10.0, "anna", MaydaySent(sender="anna", text="Help")),
        (14.0, "base", arrival("anna", "Help", 4.0)),
        (20.0, "base", told("Lab", 6.0)),
    ]
    (call,) = list_maydays(MissionTrace.of(records, CREW), ())
    assert describe_mayday(call).endswith(
        "In Hall. Within 1.0 m of (2.0, 6.0). At 20.0 s: In Lab. Within 1.0 m of (6.0, 6.0)."
    )


def test_a_call_without_a_kit_has_the_track_in_fields_of_its_own():
    def call_with(*estimates):
        told = [(at_s, "base", Told(body=structs.replace(one, agent="anna"))) for at_s, one in estimates]
        records = [*told, (10.0, "anna", MaydaySent(sender="anna", text="Help"))]
        return list_maydays(MissionTrace.of(sorted(records, key=lambda one: one[0]), CREW), ())[0]

    call = call_with((10.0, KITLESS), (20.0, KITLESS))
    assert (call.center, call.within_m, call.room, call.where, call.where_later) == (None, None, None, KITLESS.text, "")
    assert (call.track.position, call.track.radius_m, call.track.likely[0].name) == ((8.0, 5.0), 2.0, "Lab")
    call = call_with((10.0, LOST), (10.5, LOST), (25.0, KITLESS))
    assert (call.track.is_lost, call.where, call.where_later) == (True, LOST.text, KITLESS.text)


def test_rounding_keeps_the_bound():
    assert describe_disc(PersonDisc((1.04, -0.04), 0.5)) == "within 0.6 m of (1.0, 0.0)"


@pytest.mark.long
@pytest.mark.parametrize("announces", [True, False])
def test_verdict_and_report_bound_where_a_walking_person_truly_was(announces):
    room = Environment([(0, 0), (12, 0), (12, 8), (0, 8)], name="room")
    says = tuple(Remark(at_s=at_s, text="<b>Help</b>", mayday=True) for at_s in (2.2, 3.9, 5.3))
    mission = make_mission(
        (1.0, 1.0), (3.0, 4.0), [(2.0, 1.0), (1.0, 6.0)], says=says, announces=announces, motion="steering"
    )
    mission = structs.replace(mission, behaviour=Scripted(goals=((11.0, 5.0),), pause_s=0.0, start_after_s=0.0))
    trace = simulate(mission, room, duration_s=7.0)
    metrics = measure(trace, room)
    track = next(trail for trail in trace.trails if trail.peer == "agent")
    assert [call.at_s for call in metrics.maydays] == pytest.approx([2.2, 3.9, 5.3], abs=0.11)
    for call in metrics.maydays:
        truth = [np.interp(call.at_s, track.times_s, axis) for axis in track.positions.T]
        assert math.dist(truth, call.center) <= call.within_m + 1e-3 < 2.0  # reports are in millimetres
    for (heading, text), call in zip(tell_verdict({1: metrics})[:3], metrics.maydays, strict=True):
        assert heading == "MAYDAY"
        assert re.fullmatch(rf"the person called at {call.at_s:.1f} s; .* Within .* m of .* “<b>Help</b>”", text)
    page = RunPage("run", MeasuredRun(mission, room, trace, metrics), complete=True).write()
    assert page.partition("</header>")[0].count("&lt;b&gt;Help") == 3
