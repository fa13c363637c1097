"""A team of a base station, routers and a person: with no ranging kit, every view names a router and no position."""

import re
from xml.etree.ElementTree import fromstring

import pytest
import shapely

from agents.mission import GeographicAnchor
from agents.reporting.nearest_radio import choose_nearest
from agents.reporting.shown_coverage import covered_floor
from launcher.api import simulate_scenario
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.text.figure_text import tell_figures
from launcher.run.live.observer import TeamView
from launcher.watch.tak.events import describe_status
from protocol.messages import MeasuredLink
from tests.step_scenarios import CORRIDOR
from tests.terminal_text import rows_of

AT_HALL = r"Position unknown\. Nearest by signal: hall \(-\d+ dBm\), which stands in North corridor\."


@pytest.fixture(scope="module")
def walk(tmp_path_factory):
    (file := tmp_path_factory.mktemp("walk") / "walk.toml").write_text(CORRIDOR)
    said = []
    metrics = simulate_scenario(file, on_message=lambda *message: said.append(message))
    return prepare(file, lambda _: None).mission, said, metrics


def status_at(walk, at_s):
    view = TeamView(walk[0])
    for time_s, envelope in walk[1]:
        if time_s <= at_s:
            view.hear(envelope, time_s)
    return view.status(at_s)


def test_the_nearest_radio_is_neither_carried_nor_dead(walk):
    assert [status_at(walk, at_s).nearest.name for at_s in (2.0, 10.0, 15.0)] == ["base", "hall", "base"]
    routers = status_at(walk, 15.0).chain.routers
    assert [(one.state, one.is_heard) for one in routers] == [("placed", False), ("carried", True)]


def test_terminal_review_and_tak_name_the_router_and_no_position(walk):
    mission, said, metrics = walk
    status = status_at(walk, 10.0)
    assert {one.body.center for _, one in said if one.kind == "estimate"} == {None}
    assert rows_of(status, mission, 10.0)["Person"] == "Position unknown. Heard best by hall in North corridor."
    assert re.fullmatch(AT_HALL, metrics.maydays[0].where)
    events = map(fromstring, describe_status(status, mission, GeographicAnchor(latitude_deg=0, longitude_deg=0), 0.0))
    labels = {event.get("uid"): event.find("detail/contact").get("callsign") for event in events}
    assert labels.keys() == {"sightline.walk.base", "sightline.walk.hall"}
    assert "is nearest to walk person: IN CONTACT" in labels["sightline.walk.hall"]


def test_nothing_speaks_of_robots_searches_or_ranges(walk):
    _, said, metrics = walk
    alarms = [alarm for _, one in said if one.kind == "alarm" for alarm in one.body.alarms]
    assert {alarm.cause for alarm in alarms} == {"mayday", "router_silent"}
    texts = [*(getattr(one.body, "text", "") for _, one in said), *alarms, *tell_figures(metrics)]
    assert not [text for text in texts if re.search("robot|search|ranging|range to", str(text))]


def test_the_coverage_shrinks_when_the_router_dies(walk):
    def covered_m2(at_s):
        *_, report = (one.body for time_s, one in walk[1] if one.kind == "coverage" and time_s <= at_s)
        return covered_floor(report, shapely.box(-5.0, -5.0, 40.0, 25.0)).area

    assert covered_m2(16.0) < 0.9 * covered_m2(10.0)


def test_fading_does_not_change_the_nearest_radio():
    nearest = None
    names = ""
    for b_dbm in (-61.0, -58.0, -56.0, -62.0, -64.0):
        signals_dbm = {"a": -60.0, "b": b_dbm}
        links = {n: MeasuredLink(to="agent", by="heard", delivery=1.0, signal_dbm=s) for n, s in signals_dbm.items()}
        nearest = choose_nearest(links, {}, (), nearest)
        names += nearest.name
    assert names == "aabba"


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        ("[agent]", "robots.count = 2\n[agent]", "robots need the person's position"),
        ("[agent]", 'ranging.tag = "helmet"\n[agent]', "ranging.tag describes a kit"),
        ("[agent]", "[agent]\nannounces = true", "agent.announces"),
        ("[agent]", "[agent]\nsimulated = false", "add device = true"),
        ("[agent]", "[agent]\nsensors.dwm3001.height_m = 1.7", "measures ranges, and ranging.kit is false"),
        ('links = "radio"', 'links = "sight"', 'links = "radio"'),
        ('map = "office"', "", "no robots to explore"),
    ],
)
def test_what_contradicts_such_a_team_is_named(tmp_path, old, new, words):
    (file := tmp_path / "walk.toml").write_text(CORRIDOR.replace(old, new))
    with pytest.raises(ScenarioFault, match=words):
        prepare(file, lambda _: None)


@pytest.mark.long
def test_the_person_of_the_packaged_scenario_is_stopped_where_the_signal_ends():
    texts = set()
    metrics = simulate_scenario("laptops", on_message=lambda _, one: texts.add(getattr(one.body, "text", "")))
    assert "Wait here, or turn back. The radios reach no farther." in texts
    assert metrics.maydays[0].arrived_s < metrics.maydays[0].at_s + 1.0
    assert (metrics.failures, metrics.setbacks, metrics.errors) == ((), (), 0)
