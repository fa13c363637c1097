"""Messages as bytes, against rosbags, which knows the messages of ROS by itself."""

from __future__ import annotations

from random import Random
from typing import Any

import numpy as np
import pytest

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

from rosbags.typesys import Stores, get_typestore

from agents.ros2 import cdr
from agents.ros2.messages import DEFINITIONS, message, message_type
from agents.ros2.type_hashes import type_hash

STORES = {"humble": Stores.ROS2_HUMBLE, "kilted": Stores.ROS2_KILTED}


@pytest.fixture(scope="module", params=STORES)
def ros(request: pytest.FixtureRequest) -> Any:
    return get_typestore(STORES[request.param])


def shared_with(ros: Any) -> list[str]:
    """Our types that this release of ROS has in the same form. Humble's Range has no variance."""
    has_variance = "variance" in dict(ros.fielddefs["sensor_msgs/msg/Range"][1])
    return [name for name in DEFINITIONS if has_variance or name != "sensor_msgs/Range"]


def draw(ros: Any, name: str, chance: Random) -> Any:
    """A message of rosbags with values of all sizes."""
    package = name.split("/")[0]
    short = name.split("/")[-1]
    full = f"{package}/msg/{short}"
    values = []
    for _, (node, kind) in ros.fielddefs[full][1]:
        if node.name == "BASE":
            values.append(draw_plain(kind[0], chance))
        elif node.name == "NAME":
            values.append(draw(ros, kind, chance))
        else:
            (inner, element), length = kind
            count = length or chance.randrange(4)
            if inner.name == "NAME":
                values.append([draw(ros, element, chance) for _ in range(count)])
            else:
                values.append(np.array([draw_plain(element[0], chance) for _ in range(count)], element[0]))
    return ros.types[full](*values)


def draw_plain(kind: str, chance: Random) -> Any:
    if kind == "string":
        return "ä frame"[: chance.randrange(8)]
    if kind == "byte":  # rosbags takes it for signed, and ROS 2 for unsigned
        return chance.randrange(128)
    if kind == "bool":
        return chance.random() < 0.5
    if kind.startswith("float"):
        return float(np.dtype(kind).type(chance.gauss(0.0, 1e3)))
    limits = np.iinfo(kind)
    return chance.randint(int(limits.min), int(limits.max))


def plain(value: Any) -> Any:
    """A message of either library as names and values."""
    names = getattr(value, "__dataclass_fields__", None)
    if names is not None:
        return {name: plain(getattr(value, name)) for name in names if not (name.startswith("__") or name.isupper())}
    return [plain(item) for item in value] if isinstance(value, list | tuple | np.ndarray) else value


def test_messages_are_those_of_ros(ros: Any) -> None:
    for name in shared_with(ros):
        full = name.replace("/", "/msg/")
        for seed in range(3):
            theirs = draw(ros, name, Random(seed))
            data = bytes(ros.serialize_cdr(theirs, full))
            ours = message_type(name).deserialize(data)
            assert plain(ours) == plain(theirs)
            assert ours.serialize() == data


def test_what_is_not_given_is_zero() -> None:
    said = message("nav_msgs/Odometry", header={"frame_id": "map"}, pose={"pose": {"position": {"x": 1.5}}})
    assert (said.header.frame_id, said.pose.pose.position.x, said.child_frame_id) == ("map", 1.5, "")
    assert [*said.pose.covariance] == [0.0] * 36
    assert message_type("nav_msgs/Odometry").deserialize(said.serialize()) == said
    with pytest.raises(TypeError, match="speed"):
        message("geometry_msgs/Twist", speed=1.0)


def test_cdr_without_dds_is_that_of_ros(ros: Any) -> None:
    for name in shared_with(ros):
        full = name.replace("/", "/msg/")
        for seed in range(3):
            theirs = draw(ros, name, Random(seed))
            data = bytes(ros.serialize_cdr(theirs, full))
            assert plain(cdr.decode(name, data)) == plain(theirs)
            assert plain(cdr.decode(name, bytes(ros.serialize_cdr(theirs, full, little_endian=False)))) == plain(theirs)
            assert cdr.encode(name, cdr.decode(name, data + b"\0\0\0")) == data, "padding at the end does no harm"


def test_type_hashes_are_those_of_ros(ros: Any) -> None:
    for name in shared_with(ros):
        assert type_hash(name) == ros.hash_rihs01(name.replace("/", "/msg/"))


def test_bytes_that_are_no_message_are_refused() -> None:
    data = cdr.encode("nav_msgs/Path", message("nav_msgs/Path", header={"frame_id": "map"}, poses=[{}]))
    endless = data[:20] + b"\xff\xff\xff\xff" + data[24:]
    for wrong in (
        *(data[:end] for end in range(len(data))),
        endless,
        b'{"x": 1}',
        data.replace(b"map", b"\xff\xff\xff"),
    ):
        with pytest.raises(ValueError, match="is not a nav_msgs/Path"):
            cdr.decode("nav_msgs/Path", wrong)
