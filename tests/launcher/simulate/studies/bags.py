"""Writes small bags of a robot that drives along a bare room. The rays are cast here, without the product."""

import math
import struct

import numpy as np
from rosbags import rosbag1, rosbag2
from rosbags.typesys import Stores, get_types_from_msg, get_typestore

ROOM = [(0.0, 0.0), (9.0, 0.0), (9.0, 5.0), (0.0, 5.0)]
START = (2.0, 2.0)
SPEED_M_S = 0.5
"""The odometry begins at 0, and the robot drives along x."""

AHEAD_M = 0.1
TURNED_DEG = 90
"""The scanner's place on the robot."""

BEARINGS_DEG = (np.arange(360) + TURNED_DEG + 180) % 360 - 180
"""Of the rays, from the robot's forward direction."""

RECORDER_S = 1_700_000_000
ROBOT_S = 5_000
"""The two clocks when the bag begins."""

_PARKED = {"pose": {"orientation": {"w": 1.0}}}


def cast(x, y, heading_rad, walker):
    rays = np.exp(1j * (np.radians(BEARINGS_DEG) + heading_rad + 1e-9))
    ranges_m = np.minimum((9.0 * (rays.real > 0) - x) / rays.real, (5.0 * (rays.imag > 0) - y) / rays.imag)
    if walker is not None:
        arms = (complex(*walker) - complex(x, y)) / rays
        hits = (abs(arms.imag) < 0.2) & (arms.real > 0)
        ranges_m[hits] = arms.real[hits] - np.sqrt(0.2**2 - arms.imag[hits] ** 2)
    return ranges_m


def write_bag(
    folder, storage="db3", topics=("/scan", "/odom", "/tf", "/tf_static"), recorded=lambda time_s: time_s, **drive
):
    """Write the messages of `_drive` on each topic that ends with their name, and return the bag's path.

    ``recorded`` gives the recorder's time for the robot's. A robot in the namespace ``/parked`` stands still.
    """
    is_ros1 = storage == "bag"
    store = get_typestore(Stores.ROS1_NOETIC if is_ros1 else Stores.ROS2_HUMBLE)
    path = folder / "drive"
    if is_ros1:
        store.register(get_types_from_msg("geometry_msgs/TransformStamped[] transforms", "tf2_msgs/msg/TFMessage"))
        writer = rosbag1.Writer(path := path.with_suffix(".bag"))
        encode = store.serialize_ros1
    else:
        plugin = rosbag2.StoragePlugin.MCAP if storage == "mcap" else rosbag2.StoragePlugin.SQLITE3
        writer = rosbag2.Writer(path, version=9, storage_plugin=plugin)
        encode = store.serialize_cdr
    connections = {}
    with writer:
        for time_s, name, kind, fields in _drive(**drive):
            for topic in (one for one in topics if one.endswith(name)):
                if topic not in connections:
                    connections[topic] = writer.add_connection(topic, kind, typestore=store)
                data = encode(_message(store, kind, fields | {"pose": _PARKED} if "/parked" in topic else fields), kind)
                writer.write(connections[topic], RECORDER_S * 10**9 + round(1e9 * recorded(time_s)), data)
    return path


def write_foreign_mcap(file, profile, schema_encoding, encoding):
    """A whole MCAP file with one message on ``/notes``."""

    def texts(*words):
        return b"".join(struct.pack("<I", len(word)) + word.encode() for word in words)

    one = struct.pack("<H", 1)
    magic = b"\x89MCAP0\r\n"
    records = {
        1: texts(profile, ""),
        3: one + texts("std_msgs/msg/Empty", schema_encoding, ""),
        4: one + one + texts("/notes", encoding, ""),
        5: one + bytes(20) + b"{}",
        15: bytes(4),
        2: bytes(20),
    }
    content = b"".join(struct.pack("<BQ", opcode, len(data)) + data for opcode, data in records.items())
    file.write_bytes(magic + content + magic)
    return file


def _drive(
    seconds=5.0,
    speed_m_s=SPEED_M_S,
    turning_rad_s=0.0,
    late_s=0.0,
    walker=lambda _: None,
    spoil=lambda ranges_m: ranges_m,
):
    def place_at(time_s):
        half_rad = 0.5 * turning_rad_s * time_s
        chord_m = speed_m_s * time_s * np.sinc(half_rad / math.pi)
        return chord_m * math.cos(half_rad), chord_m * math.sin(half_rad), 2.0 * half_rad

    mount = _link(0.0, "base_link", "laser", AHEAD_M, 0.0, math.radians(TURNED_DEG))
    yield 0.0, "tf_static", "tf2_msgs/msg/TFMessage", {"transforms": [mount]}
    for time_s in np.arange(0.0, seconds, 0.125).tolist():
        driven = _link(time_s, "odom", "base_link", *place_at(time_s))
        pose = {"position": driven["transform"]["translation"], "orientation": driven["transform"]["rotation"]}
        odometry = {"header": _header(time_s, "odom"), "child_frame_id": "base_link", "pose": {"pose": pose}}
        yield time_s, "odom", "nav_msgs/msg/Odometry", odometry
        links = [_link(time_s, "map", "odom", *START), driven]
        yield time_s, "tf", "tf2_msgs/msg/TFMessage", {"transforms": links}
        x, y, heading_rad = np.add((*START, 0.0), place_at(time_s - late_s))
        scanner = x + AHEAD_M * math.cos(heading_rad), y + AHEAD_M * math.sin(heading_rad)
        ranges_m = spoil(cast(*scanner, heading_rad, walker(time_s)))
        scan = {"header": _header(time_s - late_s, "laser"), "ranges": ranges_m.astype(np.float32)}
        scan |= {"angle_increment": math.radians(1.0), "range_min": 0.02, "range_max": 12.0}
        yield time_s, "scan", "sensor_msgs/msg/LaserScan", scan


def _header(time_s, frame):
    sec, nanosec = divmod(round(1e9 * (ROBOT_S + time_s)), 10**9)
    return {"stamp": {"sec": sec, "nanosec": nanosec}, "frame_id": frame}


def _link(time_s, parent, child, x, y, turn_rad=0.0):
    rotation = {"z": math.sin(turn_rad / 2), "w": math.cos(turn_rad / 2)}
    transform = {"translation": {"x": x, "y": y}, "rotation": rotation}
    return {"header": _header(time_s, parent), "child_frame_id": child, "transform": transform}


def _message(store, kind, given):
    """A message with the given fields, and zeros in all others."""
    values = {}
    for name, (node, detail) in store.fielddefs[kind][1]:
        if node.name == "NAME":
            values[name] = _message(store, detail, given.get(name, {}))
        elif node.name == "BASE":
            values[name] = given.get(name, 0)
        elif name == "transforms":
            values[name] = [_message(store, detail[0][1], one) for one in given[name]]
        else:
            (_, (number_type, _)), length = detail
            values[name] = given.get(name, np.zeros(length, number_type))
    return store.types[kind](**values)
