"""Opens a bag of ROS 1 or ROS 2, and decodes the messages that concern one laser scanner."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, Final, Literal, NamedTuple

from agents.ros2.options import Ros2Options
from launcher.simulate.studies.scans.mcap_kinds import name_foreign_content

Kind = Literal["scan", "odometry", "other_odometry", "tf", "tf_static"]
"""The kind of a message. ``other_odometry`` is odometry from outside the robot's namespace, which may belong to a
teammate."""

SUFFIXES: Final = (".bag", ".db3", ".mcap")


class UnfitBag(ValueError):
    """A bag cannot be played. The text names the file and a remedy."""


class BagMessage(NamedTuple):
    """One decoded message, and its arrival in seconds since the bag began."""

    kind: Kind
    topic: str
    arrived_s: float
    message: Any


def read_messages(path: Path, topic: str | None, options: Ros2Options) -> Iterator[BagMessage]:
    """The scans, the odometry and the transforms of one robot, in the order of their arrival.

    Args:
        path: a file of ROS 1, or a folder of ROS 2, or one file of such a folder.
        topic: the topic of the scans. If this is None, the bag's only topic of scans is used. If the bag has several,
            the options decide.
        options: the options of the robot's driver.

    Raises:
        UnfitBag: rosbags is not installed; the bag is absent, damaged or foreign; or a topic is absent or ambiguous.
    """
    try:
        from rosbags.highlevel import AnyReader
        from rosbags.typesys import Stores, get_typestore
    except ModuleNotFoundError:
        raise UnfitBag(f"{path}: reading a bag needs the extra sightline[bags]: pip install 'rosbags>=0.11'") from None

    _check_path(path)
    try:
        # Bags from before the ROS 2 release Iron hold no definitions of their messages.
        with AnyReader([path], default_typestore=get_typestore(Stores.ROS2_HUMBLE)) as reader:
            kinds = _choose_topics(path, reader.connections, topic, options)
            chosen = [one for one in reader.connections if one.topic in kinds]
            began_ns = reader.start_time
            lacking = sum(one.msgcount for one in chosen)
            for connection, arrived_ns, data in reader.messages(chosen):
                message = reader.deserialize(data, connection.msgtype)
                lacking = lacking - 1
                yield BagMessage(kinds[connection.topic], connection.topic, 1e-9 * (arrived_ns - began_ns), message)
    except (UnfitBag, PermissionError):
        raise
    except Exception as problem:  # damaged bytes can raise any kind of exception
        raise _unreadable(path, " ".join(str(problem).split()).rstrip(".") or type(problem).__name__) from problem

    if lacking > 0:
        raise _damaged(path, f"it lacks {lacking} of the messages that its index lists")


def _check_path(path: Path) -> None:
    if path.is_dir():
        if (path / "metadata.yaml").is_file():
            return
        if any(file.suffix in SUFFIXES[1:] for file in path.iterdir()):
            raise _damaged(path, "it has no metadata.yaml")
    elif path.is_file():
        if path.suffix in SUFFIXES:
            return
        if path.name.endswith(".bag.active"):
            raise _damaged(path, "its recorder has not closed it")
    raise UnfitBag(f"{path}: there is no bag; name the folder of a ROS 2 bag, or a .bag, .db3 or .mcap file")


def _unreadable(path: Path, why: str) -> UnfitBag:
    """Return the error for a bag on which the library rosbags has failed.

    That library also fails on intact files of other kinds.
    """
    for file in sorted(path.glob("*.mcap")) if path.is_dir() else [path]:
        if foreign := name_foreign_content(file):
            return UnfitBag(f"{file}: {foreign}")
    if "not supported" in why:
        remedy = "upgrade rosbags, or record only the scans, the odometry and tf, with the default settings"
        return UnfitBag(f"{path}: rosbags cannot read this kind of bag ({why}); {remedy}")
    return _damaged(path, why)


def _damaged(path: Path, why: str) -> UnfitBag:
    is_mcap = path.suffix == ".mcap" or (path.is_dir() and any(path.glob("*.mcap")))
    recover = "`mcap recover` and " if is_mcap else ""
    tool = "`rosbag reindex`" if ".bag" in path.suffixes else f"{recover}`ros2 bag reindex`"
    return UnfitBag(f"{path}: the bag is cut short or damaged ({why}); copy it again, or mend it with {tool}")


def _choose_topics(path: Path, connections: Sequence[Any], scan: str | None, options: Ros2Options) -> dict[str, Kind]:
    def carrying(*types: str) -> list[str]:
        return sorted({one.topic for one in connections if one.msgtype in types and one.msgcount})

    if not (scans := carrying("sensor_msgs/msg/LaserScan")):
        raise UnfitBag(f"{path}: the bag has no sensor_msgs/LaserScan; record the scanner's topic, too")
    if scan is None:
        found = _named(scans, options.scan) or scans
    else:
        found = [one for one in scans if one.lstrip("/") == scan.lstrip("/")]
    if len(found) != 1:
        fault = "scans on several topics" if found else f"no scans on {scan}"
        raise UnfitBag(f"{path}: the bag has {fault}; choose with --topic among {', '.join(scans)}")

    kinds: dict[str, Kind] = {found[0]: "scan"}
    offered = carrying("nav_msgs/msg/Odometry") if options.odometry else []
    odometry = _named(offered, options.odometry) or offered
    if len(odometry := _beside(odometry, found[0]) or odometry) > 1:
        remedy = f"choose with --set options.odometry=TOPIC among {', '.join(offered)}"
        raise UnfitBag(f"{path}: the bag has odometry on several topics; {remedy}")

    transforms = carrying("tf2_msgs/msg/TFMessage", "tf/msg/tfMessage")
    kinds |= dict.fromkeys(_beside(_named(transforms, "tf"), found[0]), "tf")
    kinds |= dict.fromkeys(_beside(_named(transforms, "tf_static"), found[0]), "tf_static")
    for topic in odometry:
        is_chosen = "/" in options.odometry and topic.lstrip("/") == options.odometry.lstrip("/")
        is_own = _outermost(topic) == _outermost(found[0]) or topic in _beside([topic, *transforms], found[0])
        kinds[topic] = "odometry" if is_chosen or is_own else "other_odometry"
    return kinds


def _outermost(topic: str) -> str:
    return topic.lstrip("/").partition("/")[0]


def _named(topics: Sequence[str], name: str) -> list[str]:
    """The topics with a full name, or with a relative name in any namespace."""
    return [one for one in topics if one == name or one.endswith(f"/{name}")]


def _beside(topics: Sequence[str], scan: str) -> list[str]:
    """The topics of the innermost namespace that also holds the scans. A bag may hold several robots."""
    around = [
        one for one in topics if f"/{scan.lstrip('/')}".startswith(f"/{one.lstrip('/')}".rpartition("/")[0] + "/")
    ]
    return [one for one in around if one.count("/") == max(other.count("/") for other in around)]
