"""The message that makes a participant of DDS a node in the graph of ROS 2. Source: ros2/rmw_dds_common.

The ids in this message have 24 bytes in Humble, and 16 bytes since Iron, although the type's name is the same. A newer
node reads the long form as an empty list. A node of Humble reads wrong lengths from the short form, and may run out of
memory.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from typing import Any, Final

from agents.ros2.messages import Field, OwnType, message

TOPIC: Final = "ros_discovery_info"

SHORT_ID = 16
LONG_ID = 24


@cache
def entry_type(id_bytes: int) -> OwnType:
    """``rmw_dds_common/ParticipantEntitiesInfo`` with ids of :data:`SHORT_ID` or :data:`LONG_ID` bytes."""
    gid = OwnType("rmw_dds_common/Gid", [Field("data", "uint8", id_bytes)])
    names = [Field(name, "string", None, most_letters=256) for name in ("node_namespace", "node_name")]
    node = OwnType(
        "rmw_dds_common/NodeEntitiesInfo", [*names, Field("reader_gid_seq", gid, 0), Field("writer_gid_seq", gid, 0)]
    )
    return OwnType(
        "rmw_dds_common/ParticipantEntitiesInfo", [Field("gid", gid, None), Field("node_entities_info_seq", node, 0)]
    )


def node_entry(id_bytes: int, name: str, participant: bytes, readers: Iterable[bytes], writers: Iterable[bytes]) -> Any:
    """The message for one node without a namespace. Participant, readers and writers are given by their GUIDs."""

    def gid(guid: bytes) -> dict[str, bytes]:
        return {"data": guid.ljust(id_bytes, b"\0")}

    node = {
        "node_namespace": "/",
        "node_name": name,
        "reader_gid_seq": [*map(gid, readers)],
        "writer_gid_seq": [*map(gid, writers)],
    }
    return message(entry_type(id_bytes), gid=gid(participant), node_entities_info_seq=[node])
