"""Verdict, page and recording rest on what the team measured. Most walks here are staged records."""

from __future__ import annotations

import re

import numpy as np
import pytest
from msgspec import structs

from agents.core.records import Measured, Told
from launcher.review.judging.breaks.believed_path import BelievedPath
from launcher.review.judging.breaks.measured_contact import describe_contact
from launcher.review.judging.breaks.measured_links import MeasuredLinks
from launcher.review.judging.figures.contact_breaks import list_breaks
from launcher.review.judging.figures.report_alarms import list_alarms
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.pages.run_page import RunPage
from launcher.review.trace.mission_trace import MissionTrace
from protocol.messages import Alarm, AlarmReport
from tests.agents.reporting.recording.recorded_rows import rows
from tests.campaigns.measured_contact import walk
from tests.launcher.review.judging.breaks.measured_walk import RADIO, SIGNALS_DBM, a_walk, chain, link, review
from tests.launcher.review.judging.finished_recording import BASE, CORNER, events, finish
from tests.launcher.review.judging.made_traces import shown
from tests.launcher.review.judging.two_storeys import FIRST, at, house, walks
from tests.launcher.review.pages.whole_page import WholePage
from tests.missions import make_mission


def reported(said, **settings):
    records = [(at_s, "base", chain(holds, on)) for at_s, holds, on in said]
    return review(make_mission((0, 0), (1, 0), [(2, 0)], **settings), records, duration_s=11.0).metrics


def test_a_break_and_a_silence_count_against_contact():
    said = [(0.0, None, "map"), (1.0, True, "map"), (2.0, False, "map")]
    said += [(5.0, True, "measurements"), (9.5, True, "measurements"), (11.5, False, "measurements")]
    metrics = reported(said, agent_simulated=False)
    assert structs.astuple(metrics.reported) == pytest.approx((0.45, 0.1, 3.0))
    assert describe_contact([metrics.measured]) == (
        "45.0 % of the time since first contact, as the team reported it (10.0 % by the map alone)"
    )
    assert [(one.at_s, one.lasted_s) for one in metrics.measured.breaks] == [(2.0, 3.0), (7.0, 2.5)]
    assert reported(said, meeting="tcp/127.0.0.1:17454").reported == metrics.reported
    assert (reported(said).reported, reported(said).measured) == (None, None), "the truth is known, and nobody probes"


def test_a_team_that_never_had_contact():
    verdict = dict(tell_verdict({1: reported([(1.0, False, "map")], agent_simulated=False)}))
    assert verdict["Contact"] == "never, as the team reported it"
    assert "Breaks" not in verdict


def test_a_simulation_has_the_verdict_of_a_real_walk_with_the_truth_beside_it():
    real, simulated = (dict(tell_verdict({1: review(*a_walk(is_real=one)).metrics}, None)) for one in (True, False))
    assert real["Contact"] == "80.0 % of the time since first contact, measured by probes; first contact at 0.0 s"
    assert simulated["Contact"] == (
        "80.0 % of the time since first contact, measured by probes; in truth 78.0 % of the time; "
        "first contact at 0.0 s"
    )
    assert real["Breaks"] == "1, 2.0 s in total as measured"
    assert simulated["Breaks"] == "1, 2.0 s in total as measured, and 2.2 s in truth"
    assert real["Break 1"].startswith("4.0 s, for 2.0 s, near (4.5, 1.0) m: ")
    assert "within 2.0 m of (4.5, 1.0) m" in real["  details"]
    assert "In truth, contact broke at 3.5 s, for 2.2 s, at (3.0, 1.0) m: the person was down" in simulated["  details"]
    assert real["Alarms"] == simulated["Alarms"] == "1: chain_broken at 5.0 s"


def test_a_true_break_that_the_team_missed_is_listed_too():
    mission, records = a_walk(is_real=False)
    run = review(mission, [(*one[:2], chain(True)) if one[2] == chain(False) else one for one in records])
    assert [one.is_missed for one in list_breaks(run.metrics)] == [True]
    total = dict(tell_verdict({1: run.metrics}))["Breaks"]
    assert total == "1, 2.2 s in total by positions and walls; the team did not measure it"
    assert "The team did not measure this break" in RunPage("walk", run, complete=True).write()


@pytest.mark.parametrize("is_real", [True, False])
def test_the_page_leads_with_the_measured_contact_and_shows_the_break_on_the_graded_path(is_real: bool):
    run = review(*a_walk(is_real=is_real))
    source = RunPage("walk", run, complete=True).write()
    page = WholePage(source)
    assert re.findall("<dd>(.*?)</dd>", source) == [
        "80.0 %",
        *["78.0 %"] * (not is_real),
        "2.0 s",
        "1",
        *["3.5 m"] * (not is_real),
    ]
    assert re.findall(r'class="margin (\w+)"', source) == ["ample", "weak", "failing", "ample"]
    assert source.count('class="cross"') == source.count("<article") == 1 and {*page.links} == {"break1"} <= {*page.ids}
    assert "on the route for 8 s; median -60 dBm, weakest -78 dBm" in page.texts
    assert page.texts[page.texts.index("first message") + 1 :][:4] == [
        "5.0 s",
        "1.0 s",
        "chain_broken",
        "no <b>contact",
    ]
    assert shown(run.metrics).split()[:3] == ["contact", "80.0", "%"]
    assert not re.search(r"\b(nan|None|inf)\b", source)


def test_a_break_upstairs_has_its_storey():
    run = review(*a_walk(is_real=True, place=lambda at_s: at(8.0 + 0.5 * at_s, 6.0, FIRST)), house())
    (one,) = run.metrics.measured.breaks
    assert (one.position, one.room, one.storey) == (pytest.approx((10.0, 6.0)), "Attic", "first")
    assert RunPage("walk", run, complete=True).write().count('class="cross"') == 1


def test_the_path_has_a_gap_where_the_estimate_jumped():
    trace = review(*a_walk(is_real=True, place=lambda at_s: (0.1 * at_s + 7.0 * (at_s > 1), 1.0))).trace
    assert [len(piece) for piece in BelievedPath.of(trace).list_pieces()] == [2, 8]


def test_a_link_is_as_good_as_its_worse_end_and_a_robot_that_is_cut_off_gives_no_margin():
    said = [
        *((at_s, "robot1", (link("base", -55.0), link("agent", -40.0))) for at_s in (0.0, 2.0)),
        (0.0, "base", (link("robot1", -50.0), link("agent", -75.0))),
        *((at_s, "base", (link("robot1", None), link("agent", -75.0))) for at_s in (1.0, 2.0)),
    ]
    records = [(at_s, peer, Measured(links=links)) for at_s, peer, links in said]
    found = MeasuredLinks.of(MissionTrace.of(records, make_mission(BASE, BASE, [BASE], radio=RADIO), 6.0))
    moments = np.searchsorted(found.times_s, (0.5, 1.5, 2.5))
    (trunk,) = (one for one in found.links if one.ends == ("base", "robot1"))
    np.testing.assert_equal(trunk.signals_dbm[moments], (-55.0, np.nan, np.nan))
    np.testing.assert_equal(trunk.deliveries[moments], (1.0, 0.0, np.nan))
    np.testing.assert_equal(found.margins_of("agent")[moments], (40.0, 5.0, np.nan))


@pytest.mark.long
def test_the_probes_measure_a_break_late_and_contact_within_three_points_of_the_truth():
    metrics = walk("advice ignored", 2, 50.0)
    (true,) = metrics.chain_breaks
    (measured,) = metrics.measured.breaks
    assert true.at_s < measured.at_s < true.at_s + 1.5
    assert metrics.measured.share == pytest.approx(metrics.whole_run.chain_connected, abs=0.03)


def test_the_recording_of_a_real_walk_has_the_signals_the_path_and_the_events(tmp_path):
    mission, records = a_walk(is_real=True)
    file, _ = finish(tmp_path, mission, CORNER, records)
    times_s, signals_dbm = zip(*rows(file, "/published/signal/base/person", "Scalars:scalars"), strict=True)
    latest = np.searchsorted(times_s, np.arange(0.5, 10.0)) - 1
    np.testing.assert_equal(np.ravel(signals_dbm)[latest], np.array(SIGNALS_DBM, dtype=float))
    assert rows(file, "/world/measured/person/path/failing", "LineStrips2D:strips")[0][1] == [[[2.5, 1.0], [3.5, 1.0]]]
    assert rows(file, "/world/measured/person/breaks", "Points2D:positions")[0][1] == [[4.5, 1.0]]
    assert [at_s for at_s, _ in events(file, "contact")] == [0.0, 4.0, 6.0]
    assert events(file, "alarm") == [(5.0, "Alarm at 5.0 s, for 1.0 s: no <b>contact")]


@pytest.mark.parametrize(("broken_until_s", "causes"), [(4, ["router_silent"]), (9, ["router_silent", "chain_broken"])])
def test_a_chain_that_carries_soon_after_its_router_returns_has_no_alarm_of_its_own(broken_until_s, causes):
    def report(at_s: int) -> Told:
        silent = Alarm(cause="router_silent", who="hall", text="", remedy="", since_s=0.0)
        broken = Alarm(cause="chain_broken", text="", remedy="", since_s=0.0, abated=at_s > broken_until_s)
        alarms = (silent, structs.replace(broken, follows_from="hall")) if at_s <= 3 else (broken,)
        return Told(body=AlarmReport(epoch=1, alarms=alarms * (at_s <= broken_until_s + 3)))

    records = [*walks(base=BASE), *((float(at_s), "base", report(at_s)) for at_s in range(10))]
    assert [one.cause for one in list_alarms(MissionTrace.of(records, a_walk(is_real=True)[0], 10.0))] == causes


def test_only_a_simulated_walk_has_a_distance_among_its_figures():
    real, simulated = (dict(tell_figures(review(*a_walk(is_real=one)).metrics)) for one in (True, False))
    assert "distance walked" in simulated.keys() - real.keys()
