"""Contact, positions and alarms, as rosbags reads them from the bytes."""

import math

import pytest
from rosbags.typesys import Stores, get_typestore

from agents.ros2 import cdr
from agents.ros2.mission_status import MissionStatus
from protocol.messages import Alarm, AlarmReport, ChainReport, Envelope, EstimateReport, PersonContact
from tests.stepped_estimates import KITLESS, LOST

ROS = get_typestore(Stores.ROS2_JAZZY)


def chain(holds, epoch=1, **more):
    return ChainReport(epoch=epoch, leader="base", holds=holds, since_s=1.0, links=(), text="", **more)


def published(status, now_s, *reports):
    for report in reports:
        status.hear(Envelope(sender="base", incarnation=0, sequence=1, sent_at_s=0.0, body=report), now_s)
    return {
        topic: ROS.deserialize_cdr(cdr.encode(status.topics[topic], said), status.topics[topic].replace("/", "/msg/"))
        for topic, said in status.messages(now_s, 7_500_000_000)
    }


@pytest.mark.parametrize(("holds", "level"), [(True, "OK"), (None, "WARN"), (False, "ERROR")])
def test_contact_is_true_only_if_the_team_knows_it(holds, level):
    said = published(MissionStatus("map", ["agent"]), 0.0, chain(holds))
    contact = said["/diagnostics"].status[0]
    assert (said["/sightline/contact"].data, contact.level) == (holds is True, getattr(contact, level))


def test_what_a_team_has_reported_lapses_when_it_falls_silent():
    status = MissionStatus("map", ["agent"])
    stuck = Alarm(cause="robot_stuck", who="robot1", text="robot1 is stuck.", remedy="Free it.", since_s=1.0)
    estimate = EstimateReport(epoch=1, agent="agent", center=(3.0, 4.0), within_m=1.5, age_s=0.1)
    said = published(status, 0.0, chain(True), estimate, AlarmReport(epoch=1, alarms=(stuck,)))
    person = said["/sightline/person"]
    alarms = said["/diagnostics"].status[-1]
    assert (person.header.stamp.sec, person.pose.pose.position.y, person.pose.covariance[7]) == (7, 4.0, 2.25)
    assert (alarms.level, alarms.values[0].key) == (alarms.ERROR, "robot_stuck robot1")
    said = published(status, 3.0)
    assert "/sightline/person" not in said and not said["/sightline/contact"].data
    assert {one.level for one in said["/diagnostics"].status} == {alarms.STALE}


def test_a_lower_epoch_counts_only_when_the_higher_one_is_silent():
    status = MissionStatus("map", ["agent"])
    assert not published(status, 0.0, chain(False, 2), chain(True))["/sightline/contact"].data
    assert published(status, 3.0, chain(True))["/sightline/contact"].data


def test_each_person_of_a_crew_has_own_topics():
    holds = {"anna": True, "ben": False}
    crew = tuple(PersonContact(agent=name, state="kept", holds=holds[name], since_s=0.0, text="") for name in holds)
    said = published(MissionStatus("map", [*holds]), 0.0, chain(False, persons=crew))
    assert {name: said[f"/sightline/contact/{name}"].data for name in holds} == holds


def test_a_track_has_a_topic_of_its_own_because_it_guarantees_nothing():
    assert "/sightline/track" not in MissionStatus("map", ["agent"]).topics
    status = MissionStatus("map", ["agent"], with_steps=["agent"])
    said = published(status, 0.0, KITLESS)
    pose = said["/sightline/track"].pose
    position = said["/diagnostics"].status[1]
    assert "/sightline/person" not in said
    assert (pose.pose.position.x, position.level, position.message) == (8.0, position.OK, KITLESS.text)
    within_radius = 1.0 - math.exp(-0.5 * 2.0**2 / pose.covariance[0])  # Rayleigh's distribution
    assert within_radius == pytest.approx(0.95, abs=1e-3)
    assert published(status, 0.5, LOST)["/diagnostics"].status[1].level == position.WARN
