"""Positions on the globe beside a closed form, and the events of a status."""

from __future__ import annotations

import math
from xml.etree.ElementTree import fromstring

import numpy as np
import pytest

from agents.mission import GeographicAnchor
from agents.reporting.person_place import place_at
from launcher.run.live.observer import Contact, PeerStatus, PersonDisc, Status
from launcher.watch.tak.events import describe_status, to_degrees
from tests.missions import make_mission
from tests.small_building import HOUSE
from tests.stepped_estimates import KITLESS, LOST


def earth_centred_m(latitude_deg, longitude_deg):
    latitude = math.radians(latitude_deg)
    longitude = math.radians(longitude_deg)
    flattening = 1.0 / 298.257223563
    squared = flattening * (2.0 - flattening)
    normal_m = 6378137.0 / math.sqrt(1.0 - squared * math.sin(latitude) ** 2)
    ring = math.cos(latitude)
    return normal_m * np.array(
        [ring * math.cos(longitude), ring * math.sin(longitude), (1 - squared) * math.sin(latitude)]
    )


@pytest.mark.parametrize(("latitude_deg", "longitude_deg"), [(39.95, -75.19), (-33.9, 151.2), (60.0, 179.9999), (0, 0)])
@pytest.mark.parametrize(("bearing_deg", "east_m", "north_m"), [(0.0, 30.0, 40.0), (90.0, 40.0, -30.0)])
def test_a_position_lies_as_far_east_and_north_as_the_map_says(
    latitude_deg, longitude_deg, bearing_deg, east_m, north_m
):
    anchor = GeographicAnchor(
        latitude_deg=latitude_deg, longitude_deg=longitude_deg, position=(5.0, 5.0), bearing_deg=bearing_deg
    )
    there = to_degrees(anchor, (35.0, 45.0))
    here = earth_centred_m(latitude_deg, longitude_deg)
    steps = ((0.0, 1e-5), (1e-5, 0.0))
    axes = [earth_centred_m(latitude_deg + north, longitude_deg + east) - here for north, east in steps]
    offset = earth_centred_m(*there) - here
    assert [offset @ axis / np.linalg.norm(axis) for axis in axes] == pytest.approx([east_m, north_m], abs=0.01)
    assert -180.0 <= there[1] <= 180.0


def test_the_person_has_a_bound_and_who_is_down_has_no_event():
    mission = make_mission((0.0, 0.0), (5.0, 0.0), [(1.0, 0.0)], announces=False)
    peers = (PeerStatus("base", True, "arrived", (0.0, 0.0), False), PeerStatus("robot1", False, "lost", (1, 0), False))
    status = Status(peers, None, None, "base", PersonDisc((5.0, 0.0), 1.21), Contact(True, 0.0, by_map=True))
    anchor = GeographicAnchor(latitude_deg=0.0, longitude_deg=0.0)
    base, person = map(fromstring, describe_status(status, mission, anchor, 1767225600.25))
    assert (base.get("uid"), person.get("uid")) == ("sightline.team.base", "sightline.team.agent")
    assert (person.get("time"), person.get("stale")) == ("2026-01-01T00:00:00.250Z", "2026-01-01T00:00:05.250Z")
    assert (person.find("point").get("ce"), person.find("point").get("lon")) == ("1.3", "0.0000449")
    assert person.find("detail/contact").get("callsign") == "team person: IN CONTACT, by the map"


def test_in_a_building_events_lie_above_each_other_and_name_the_storey():
    mission = make_mission((5.0, 0.0), (5.0, 0.0), [(1.0, 0.0)], announces=False)
    peers = PeerStatus("base", True, "arrived", (5.0, 0.0), False), PeerStatus("robot1", True, "", (1017.0, 3.0), False)
    status = Status(peers, None, None, "base", PersonDisc((1014.0, 0.0), 1.21, storeys=("first",)), Contact(True, 0.0))
    anchor = GeographicAnchor(latitude_deg=0.0, longitude_deg=0.0)
    events = [*map(fromstring, describe_status(status, mission, anchor, 0.0, building=HOUSE))]
    assert {event.find("point").get("hae") for event in events} == {"9999999.0"}, "elevations start at the ground floor"
    anchor = GeographicAnchor(latitude_deg=0.0, longitude_deg=0.0, height_m=120.0)
    events = [*map(fromstring, describe_status(status, mission, anchor, 0.0, building=HOUSE))]
    points = [(event.find("point").get("lon"), event.find("point").get("hae")) for event in events]
    assert points == [("0.0000449", "120.0"), ("0.0000719", "123.5"), ("0.0000449", "123.5")]
    assert [event.find("detail/remarks").text for event in events] == [
        "team base is on storey ground.",
        "team robot1 is on storey first.",
        "On storey first. Within 1.3 m of (5.0, 0.0).",
    ]


def test_a_person_with_steps_has_a_mark_with_its_radius_and_a_path_unless_the_track_is_lost():
    mission = make_mission((0.0, 0.0), (5.0, 0.0), [], announces=False)
    anchor = GeographicAnchor(latitude_deg=0.0, longitude_deg=0.0)

    def events(estimate):
        place = place_at([(0.0, estimate)], 0.0, 1.0)
        peers = (PeerStatus("base", True, "", (0.0, 0.0), False),)
        status = Status(peers, None, None, "base", None, Contact(True, 0.0), nearest=place.nearest, likely=place.likely)
        return map(fromstring, describe_status(status, mission, anchor, 0.0))

    base, person, path = events(KITLESS)
    assert base.find("detail/contact").get("callsign") == "team base"
    assert (person.find("point").get("lon"), person.find("point").get("ce")) == ("0.0000719", "2.0")
    assert person.findtext("detail/remarks") == KITLESS.text
    corners = [link.get("point") for link in path.findall("detail/link")]
    assert corners == ["0.0000090,0.0000090", "0.0000090,0.0000719", "0.0000452,0.0000719"]
    _, person = events(LOST)
    assert person.find("detail/contact").get("callsign") == "team person: IN CONTACT, track lost"
