"""Ranges out of messages. rosbags reads the definitions, makes the bytes, and computes the hashes by itself."""

from __future__ import annotations

import math
import re
from collections import deque
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest
from rosbags.typesys import Stores, get_typestore

from agents.driver import Pose, Ranged
from agents.ros2 import cdr
from agents.ros2.messages import message
from agents.ros2.ranging.definition import read_definition
from agents.ros2.ranging.radio import RangeRadio
from agents.ros2.ranging.topics import range_topics
from agents.ros2.type_hashes import type_hash
from tests.agents.ros2.range_messages import FRAME, ROS, SHOWN, UWB, frame, ranged


class Radio:
    """On a robot that drives along the x axis, so that its x in metres is its time in seconds."""

    def __init__(self, option: Any) -> None:
        self.waiting: deque[bytes] = deque()
        self.radio = RangeRadio(self, range_topics(option, "/robot2/{}".format))

    def subscription(self, _topic: str, kind: str, depth: int) -> Any:
        self.waiting = deque(maxlen=depth)
        return SimpleNamespace(take=lambda: cdr.decode(kind, self.waiting.popleft()) if self.waiting else None)

    def take(self, now_s: float, *messages: bytes) -> list[Ranged]:
        def sensor_pose(said: Any, mount: Any) -> Pose:
            return Pose(said.header.stamp.sec + 1e-9 * said.header.stamp.nanosec + mount[0], mount[1])

        self.waiting.extend(messages)
        return self.radio.take(sensor_pose, now_s)

    def ranges(self, now_s: float, *messages: bytes) -> dict[str, float]:
        return {one.to: one.range_m for one in self.take(now_s, *messages)}


def test_a_range_has_the_place_and_the_age_of_its_stamp() -> None:
    radio = Radio({"topic": "range", "at": [0.25, 0.5], "bound_m": 0.125})
    (one,) = radio.take(10.5, ranged(10.125, 3.0), ranged(10.25, 4.0))
    assert one == Ranged((10.5, 0.5), 4.0, pytest.approx(0.125), "agent", 0.25)
    assert radio.ranges(10.75, ranged(10.75, 5.0, ros=get_typestore(Stores.ROS2_HUMBLE))) == {"agent": 5.0}


def test_special_values_are_read_as_rep_117_says() -> None:
    radio = Radio("range")
    for now_s, value in enumerate((math.inf, math.nan, 0.25, 31.0, 0.0, -1.0), 1):
        assert radio.take(now_s, ranged(now_s, value)) == []
    (near,) = radio.take(8.0, ranged(8.0, -math.inf))
    assert near.range_m - near.bound_m <= 0.0 < 0.5 <= near.range_m + near.bound_m
    assert radio.ranges(9.0, ranged(9.0, 40.0, limits=(0.0, 0.0))) == {"agent": 40.0}


@pytest.mark.parametrize(("code", "unit"), [(655.35, "m"), (65.535, "m"), (65535, "cm"), (65535, "mm"), (2**32, "mm")])
def test_a_failure_code_is_no_range_without_limits_either(code: float, unit: str) -> None:
    radio = Radio({"topic": "range", "unit": unit, "height_m": 1.5})
    assert radio.take(1.0, ranged(1.0, code, limits=(0.0, 0.0))) == []
    assert radio.take(2.0, ranged(2.0, 0.05 * code, limits=(0.0, 0.0)))


def test_stale_and_repeated_ranges_are_not_new() -> None:
    radio = Radio({"topic": "range", "tags": ["anna", "base"]})
    burst = ranged(10.0, 2.0, "anna"), ranged(10.0, 3.0, "base"), ranged(10.0, 4.0, "a stranger")
    assert radio.ranges(10.0, *burst) == {"anna": 2.0, "base": 3.0}
    assert radio.take(10.125, *burst, ranged(9.875, 5.0, "anna")) == radio.take(20.0, *burst) == []
    assert radio.take(20.0, ranged(18.0, 2.0, "anna")) == [], "one late message is no fault"
    for stamp_s, side in ((19.0, "behind"), (3620.0, "ahead of")):
        with pytest.raises(ValueError, match=f"the stamps on /robot2/range are more than 0.3 s {side} the poses"):
            radio.take(20.0, ranged(stamp_s, 2.0, "anna"), ranged(stamp_s + 0.5, 2.0, "anna"))
    assert radio.ranges(21.0, ranged(21.0, 2.0, "anna")) == {"anna": 2.0}
    assert radio.ranges(1.0, ranged(1.0, 2.5, "anna")) == {"anna": 2.5}, "a simulator has started again"


def test_ranges_that_have_waited_for_a_busy_peer_are_dropped_without_blaming_the_clock() -> None:
    radio = Radio("range")
    for now_s in (10.0, 12.0):
        assert radio.take(now_s, *(ranged(now_s - 0.25 * age, 2.0) for age in range(7, 1, -1))) == []


def test_nothing_is_judged_before_the_time_of_the_robot_is_known() -> None:
    radio = Radio("range")
    assert radio.take(0.0, *(ranged(stamp_s, 2.0) for stamp_s in range(1, 9))) == radio.take(8.0) == []


def test_good_ranges_to_one_target_do_not_hide_the_faults_of_another() -> None:
    radio = Radio({"topic": "range", "tags": ["anna", "base"]})
    with pytest.raises(ValueError, match="behind the poses"):
        [radio.take(now_s, ranged(now_s - 5.0, 2.0, "anna"), ranged(now_s, 3.0, "base")) for now_s in range(10, 30)]


def test_a_range_without_a_stamp_is_new_only_if_it_has_changed() -> None:
    radio = Radio(UWB)
    assert radio.take(1.0) == radio.take(1.125, frame((700, 2000), (3, 5000))) == []
    assert radio.ranges(1.25, frame((3, 5000), (9, 1), (700, 2500))) == {"anna": 2.5}
    assert radio.take(1.375, frame((3, 0), (700, 2500))) == []
    assert radio.take(3.0, frame((700, 2600))) == [], "it may have waited since the last call"
    with pytest.raises(ValueError, match="the messages on /robot2/uwb do not fit the definition"):
        radio.take(3.125, frame((700, 2700))[:-4])
    with pytest.raises(ValueError, match="/robot2/uwb has only unknown tags, such as '9'"):
        Radio(UWB).take(1.0, frame((9, 1000)))


def test_the_index_of_an_array_is_a_tag() -> None:
    option = {"topic": "uwb", "type": "a/B", "definition": "std_msgs/Header header\nuint8[4] cm", "field": "cm"}
    radio = Radio({**option, "unit": "cm", "tags": {"2": "anna"}})
    kind = read_definition("a/B", option["definition"])
    said = cdr.encode(kind, message(kind, header={"stamp": {"sec": 5}}, cm=[10, 20, 200, 0]))
    assert radio.ranges(5.0, said) == {"anna": 2.0}


def test_the_bound_holds_the_distance_along_the_floor_for_a_tag_at_any_height() -> None:
    radio = Radio({"topic": "range", "to": "anna", "height_m": {"anna": 1.2}})
    chance = Random(1)
    for now_s in range(1, 200):
        true_m = 0.65 + 4.0 * chance.random() ** 2
        rise_m = chance.choice((-0.3, 0.4, 1.2))
        (one,) = radio.take(now_s, ranged(now_s, math.hypot(true_m, rise_m) + chance.uniform(-0.199, 0.199)))
        assert abs(one.range_m - true_m) <= one.bound_m <= 1.2 + 0.2


def test_a_definition_has_the_hash_and_the_bytes_that_ros_gives_it() -> None:
    kind = read_definition("uwb_msgs/Frame", SHOWN)
    assert type_hash(kind) == ROS.hash_rihs01("uwb_msgs/msg/Frame")
    assert cdr.encode(kind, cdr.decode(kind, frame((1, 2), (3, 4)))) == frame((1, 2), (3, 4))
    assert type_hash(read_definition("uwb_msgs/Frame", "int8 other")) != type_hash(kind)
    assert type_hash(range_topics("range", str)[0].kind) == ROS.hash_rihs01("sensor_msgs/msg/Range")


@pytest.mark.parametrize(
    ("change", "sentence"),
    [
        ({"topik": "uwb"}, "ranges is invalid (Object contains unknown field 'topik'); give a topic, or tables with"),
        ({"bound_m": math.nan}, "at 'bound_m'"),
        ({"topic": "a b"}, "ranges on 'a b': that is not a ROS topic"),
        ({"unit": "ft"}, "unit = 'ft' is unknown; choose one of m, cm, mm"),
        ({"type": "Frame"}, "type = 'Frame' is not a message type"),
        ({"definition": "msg/Frame.msg"}, "set definition to the text that `ros2 interface show uwb_msgs/msg/Frame`"),
        ({"definition": FRAME}, "the definition lacks the fields of uwb_msgs/Tag"),
        ({"definition": "int8 a\n---\nint8 b"}, "the line '---' of the definition is not a new field"),
        ({"definition": "wstring a"}, "has the type wstring, which Sightline cannot read"),
        ({"field": "tags.dis"}, "uwb_msgs/Tag has no field 'dis'; in field, name one of id, role, label, distance_mm"),
        ({"field": "tags"}, "name one of its fields, as in tags.distance_mm"),
        ({"field": "tags.label"}, "field = 'tags.label' is not a number"),
        ({"tag_field": "version"}, "only one of field and tag_field is in an array"),
        ({"tags": {}}, "the messages have ranges to several tags; say who carries which"),
        ({"tags": {"0x2BC": "anna"}}, "write the tags as decimal numbers"),
        ({"to": "anna"}, "remove one of the two"),
        ({"height_m": {"ana": 1.0}}, "height_m names 'ana', who is no target; name one of anna, robot3"),
    ],
)
def test_faulty_options_get_a_sentence(change: dict[str, Any], sentence: str) -> None:
    with pytest.raises(ValueError, match=re.escape(sentence)):
        range_topics([{**UWB, **change}], str)
