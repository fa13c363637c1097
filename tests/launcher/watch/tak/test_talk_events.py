"""What TAK is told of maydays and texts."""

from __future__ import annotations

from xml.etree.ElementTree import fromstring

from msgspec import structs

from agents.mission import GeographicAnchor
from agents.reporting.person_place import PersonPlace, place_at
from agents.reporting.whereabouts import PersonDisc
from launcher.watch.console.frames import TextLine
from launcher.watch.tak.talk_events import CANCELS, TalkEvents
from tests.launcher.crew_messages import CREW
from tests.stepped_estimates import KITLESS, LOST

ANCHOR = GeographicAnchor(latitude_deg=0.0, longitude_deg=0.0)
PLACES = {"anna": PersonPlace(PersonDisc((5.0, 0.0), 1.21))}


def line(person, channel="mayday", text="Help", **fields):
    usual = {"id": f"{person}/{text}", "sender": "program", "at_s": 61.0, "state": "received", "agents": (person,)}
    return TextLine(channel=channel, text=text, **usual | fields)


def due(told, *lines, kinds=("b-a-o-tbl", "b-a-o-can"), places=PLACES):
    events = map(fromstring, told.due(lines, lambda person: places.get(person, PersonPlace()), 1e9))
    return [event for event in events if event.get("type") in kinds]


def test_an_emergency_stands_until_all_calls_of_its_person_are_ended():
    told = TalkEvents(CREW, ANCHOR)
    call = line("anna")
    (first,) = due(told, call)
    assert (first.get("type"), first.find("detail/emergency").attrib) == ("b-a-o-tbl", {"type": "911 Alert"})
    assert (first.find("point").get("lon"), first.find("point").get("ce")) == ("0.0000449", "1.3")
    assert first.find("detail/link").get("uid") == "sightline.team.anna"
    assert "not acknowledged. At 01:46:40 UTC: Within 1.3 m of (5.0, 0.0). Help" in first.findtext("detail/remarks")

    ended = structs.replace(call, ending="waiting")
    again = line("anna", text="Again", acknowledgement="delivered")
    assert [event.get("type") for event in due(told, ended, again)] == ["b-a-o-tbl"]
    assert (told.calling([ended, again]), told.calling([ended])) == ({"anna"}, set())
    for _ in range(2):  # a later emergency is cancelled, too
        cancels = [event for _ in range(2 * CANCELS) for event in due(told, ended)]
        said = [(one.get("uid"), one.get("type"), one.find("detail/emergency").get("cancel")) for one in cancels]
        assert said == [(first.get("uid"), "b-a-o-can", "true")] * CANCELS
        due(told, ended, again)


def test_a_caller_who_was_never_found_has_an_emergency_that_says_so():
    anna, ben = due(TalkEvents(CREW, ANCHOR), line("anna"), line("ben"))
    assert anna.get("uid") != ben.get("uid")
    assert ben.find("point").get("ce") == "9999999.0"
    assert ben.find("detail/contact").get("callsign") == "team ben: MAYDAY, position unknown"


def test_without_a_kit_the_emergency_of_a_caller_with_steps_is_at_their_likely_position():
    places = {"anna": place_at([(0.0, KITLESS)], 0.0, 1.0), "ben": place_at([(0.0, LOST)], 0.0, 1.0)}
    anna, ben = due(TalkEvents(CREW, ANCHOR), line("anna"), line("ben"), places=places)
    assert (anna.find("point").get("lon"), anna.find("point").get("ce")) == ("0.0000719", "2.0")
    assert anna.findtext("detail/remarks").endswith(f"{KITLESS.text} Help")
    assert ben.find("point").get("ce") == "22.0"
    assert ben.find("detail/contact").get("callsign") == "team ben: MAYDAY, track lost"


def test_each_text_is_one_chat_message_whatever_it_holds():
    lines = [
        line("anna", "text", "</remarks> & ü\x00\x1b\U0001f692"),
        line("ben"),
        line("ben", "text", "Stay", state="waiting"),
        line("ben", "text", "Too long", state="refused"),
    ]
    told = TalkEvents(CREW, ANCHOR)
    chat = due(told, *lines, kinds=["b-t-f"])
    assert [(one.find("detail/__chat").get("senderCallsign"), one.findtext("detail/remarks")) for one in chat] == [
        ("team anna", "</remarks> & ü\ufffd\ufffd\U0001f692"),
        ("team ben", "MAYDAY: Help"),
        ("team base", "To ben: Stay"),
    ]
    assert due(told, *lines, kinds=["b-t-f"]) == []
    after_a_break = due(TalkEvents(CREW, ANCHOR), *lines, kinds=["b-t-f"])
    assert [one.get("uid") for one in after_a_break] == [one.get("uid") for one in chat]
    assert len({one.get("uid") for one in chat}) == 3
