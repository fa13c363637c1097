"""The contact that a team has reported, from a few reports."""

from __future__ import annotations

import pytest

from agents.records import Told
from launcher.review.judging.report_person import describe_reports, measure_reports
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import ChainReport
from tests.missions import make_mission


def reported(said, **settings):
    records = [
        (
            at_s,
            "base",
            Told(body=ChainReport(epoch=1, leader="base", holds=holds, rests_on=on, since_s=0, links=(), text="")),
        )
        for at_s, holds, on in said
    ]
    return measure_reports(MissionTrace.of(records, make_mission((0, 0), (1, 0), [(2, 0)], **settings), 11.0))


def test_a_break_and_a_silence_count_against_contact():
    said = [
        (0.0, None, "map"),
        (1.0, True, "map"),
        (2.0, False, "map"),
        (5.0, True, "measurements"),
        (9.5, True, "measurements"),
    ]
    found = reported(said, agent_simulated=False)
    assert (found.share, found.by_map, found.longest_break_s) == pytest.approx((0.45, 0.1, 3.0))
    assert describe_reports([found]) == (
        "the team reported contact 45.0 % of the time (10.0 % by the map alone), with a longest break of 3.0 s"
    )
    assert reported(said, meeting="tcp/127.0.0.1:17454") == found
    assert reported(said) is None, "the truth is known"


def test_a_team_that_never_had_contact():
    assert (
        describe_reports([reported([(1.0, False, "map")], agent_simulated=False)]) == "the team never reported contact"
    )
