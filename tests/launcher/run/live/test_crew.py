"""What a listener makes of a crew, and how orders name its persons."""

from __future__ import annotations

from xml.etree.ElementTree import fromstring

import pytest

from agents.mission import GeographicAnchor
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.observer import Status, TeamView
from launcher.run.live.order_words import addressed, choose_person, read_order
from launcher.watch.console.feed import Feed
from launcher.watch.console.worded_estimates import worded
from launcher.watch.tak.events import describe_status
from protocol.messages import Instruction
from tests.launcher.crew_messages import CREW, HEARD, NAMES, SAID
from tests.terminal_text import rows_of


@pytest.fixture
def status() -> Status:
    view = TeamView(CREW)
    for event in HEARD:
        view.handle(event, 20.0)
    return view.status(20.0)


def test_the_panel_has_each_person_and_the_batteries(status: Status) -> None:
    rows = rows_of(status, CREW, 20.0)
    assert rows["Contact"].startswith("NO CONTACT since 13.0 s")
    assert rows["anna"].endswith("Within 0.5 m of (6.0, 6.0).")
    assert rows["ben"].startswith("NO CONTACT since 13.0 s") and "(given up)\nWithin 3.0 m of (8.5, 3.5)" in rows["ben"]
    assert "outside" in rows.values() and rows["Batteries"] == status.relief.text


def test_tak_gets_each_person_who_is_inside(status: Status) -> None:
    anchor = GeographicAnchor(latitude_deg=50.0, longitude_deg=8.0)
    events = [fromstring(event) for event in describe_status(status, CREW, anchor, 1e9)]
    persons = [(one[1][0].get("callsign"), one[0].get("ce")) for one in events if one.get("type") == "a-f-G-U-C"]
    assert persons == [(f"{CREW.team} anna: IN CONTACT", "0.5"), (f"{CREW.team} ben: NO CONTACT, given up", "3.0")]


def test_no_message_about_one_person_replaces_that_about_another() -> None:
    feed = Feed([entry.name for entry in CREW.roster])
    for event in HEARD:
        feed.hear(event)
    assert feed.take() == tuple(map(worded, SAID))


def test_locate_names_a_person_of_a_crew() -> None:
    order = addressed(read_order("locate", ["ben", "1,2"])[0], CREW)
    assert order == Instruction(what="locate", agent="ben", place=(1.0, 2.0))
    with pytest.raises(ScenarioFault, match="locate needs one of anna, ben, carl"):
        addressed(read_order("locate", ["1,2"])[0], CREW)
    with pytest.raises(ScenarioFault, match="no person 'robot1'"):
        addressed(read_order("locate", ["robot1", "1,2"])[0], CREW)


def test_an_order_is_about_a_person_if_it_names_one() -> None:
    for what in ("prefer", "leave", "go_on"):
        assert addressed(read_order(what, ["ben"])[0], CREW) == Instruction(what=what, agent="ben")
    assert addressed(read_order("leave", ["robot1"])[0], CREW) == Instruction(what="leave", robot="robot1")
    with pytest.raises(ScenarioFault, match="ben is a person"):
        addressed(read_order("hold", ["ben"])[0], CREW)
    with pytest.raises(ScenarioFault, match="no person 'robot1'; choose one of anna, ben, carl"):
        addressed(read_order("prefer", ["robot1"])[0], CREW)
    with pytest.raises(ScenarioFault, match="add --person"):
        choose_person(CREW, None, NAMES)
