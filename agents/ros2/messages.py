"""The ROS 2 message types that Sightline uses: their fields, their names on the wire, and their Python classes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import make_dataclass
from functools import cache, cached_property
from importlib.util import find_spec
from typing import Any, Final, NamedTuple

DEFINITIONS: Final[Mapping[str, str]] = {
    "builtin_interfaces/Time": "int32 sec, uint32 nanosec",
    "builtin_interfaces/Duration": "int32 sec, uint32 nanosec",
    "std_msgs/Header": "builtin_interfaces/Time stamp, string frame_id",
    "std_msgs/Bool": "bool data",
    "std_msgs/Float64": "float64 data",
    "std_msgs/String": "string data",
    "std_msgs/ColorRGBA": "float32 r, float32 g, float32 b, float32 a",
    "geometry_msgs/Point": "float64 x, float64 y, float64 z",
    "geometry_msgs/Vector3": "float64 x, float64 y, float64 z",
    "geometry_msgs/Quaternion": "float64 x, float64 y, float64 z, float64 w",
    "geometry_msgs/Pose": "geometry_msgs/Point position, geometry_msgs/Quaternion orientation",
    "geometry_msgs/PoseWithCovariance": "geometry_msgs/Pose pose, float64[36] covariance",
    "geometry_msgs/PoseWithCovarianceStamped": "std_msgs/Header header, geometry_msgs/PoseWithCovariance pose",
    "geometry_msgs/Transform": "geometry_msgs/Vector3 translation, geometry_msgs/Quaternion rotation",
    "geometry_msgs/TransformStamped": "std_msgs/Header header, string child_frame_id,"
    " geometry_msgs/Transform transform",
    "tf2_msgs/TFMessage": "geometry_msgs/TransformStamped[] transforms",
    "rosgraph_msgs/Clock": "builtin_interfaces/Time clock",
    "geometry_msgs/Twist": "geometry_msgs/Vector3 linear, geometry_msgs/Vector3 angular",
    "geometry_msgs/TwistStamped": "std_msgs/Header header, geometry_msgs/Twist twist",
    "geometry_msgs/TwistWithCovariance": "geometry_msgs/Twist twist, float64[36] covariance",
    "nav_msgs/Odometry": "std_msgs/Header header, string child_frame_id, geometry_msgs/PoseWithCovariance pose,"
    " geometry_msgs/TwistWithCovariance twist",
    "geometry_msgs/PoseStamped": "std_msgs/Header header, geometry_msgs/Pose pose",
    "nav_msgs/Path": "std_msgs/Header header, geometry_msgs/PoseStamped[] poses",
    "nav_msgs/MapMetaData": "builtin_interfaces/Time map_load_time, float32 resolution, uint32 width, uint32 height,"
    " geometry_msgs/Pose origin",
    "nav_msgs/OccupancyGrid": "std_msgs/Header header, nav_msgs/MapMetaData info, int8[] data",
    "sensor_msgs/LaserScan": "std_msgs/Header header, float32 angle_min, float32 angle_max, float32 angle_increment,"
    " float32 time_increment, float32 scan_time, float32 range_min, float32 range_max, float32[] ranges,"
    " float32[] intensities",
    "sensor_msgs/Range": "std_msgs/Header header, uint8 radiation_type, float32 field_of_view, float32 min_range,"
    " float32 max_range, float32 range, float32 variance",
    "sensor_msgs/BatteryState": "std_msgs/Header header, float32 voltage, float32 temperature, float32 current,"
    " float32 charge, float32 capacity, float32 design_capacity, float32 percentage, uint8 power_supply_status,"
    " uint8 power_supply_health, uint8 power_supply_technology, bool present, float32[] cell_voltage,"
    " float32[] cell_temperature, string location, string serial_number",
    "sensor_msgs/FluidPressure": "std_msgs/Header header, float64 fluid_pressure, float64 variance",
    "sensor_msgs/CompressedImage": "std_msgs/Header header, string format, uint8[] data",
    "visualization_msgs/UVCoordinate": "float32 u, float32 v",
    "visualization_msgs/MeshFile": "string filename, uint8[] data",
    "visualization_msgs/Marker": "std_msgs/Header header, string ns, int32 id, int32 type, int32 action,"
    " geometry_msgs/Pose pose, geometry_msgs/Vector3 scale, std_msgs/ColorRGBA color,"
    " builtin_interfaces/Duration lifetime, bool frame_locked, geometry_msgs/Point[] points,"
    " std_msgs/ColorRGBA[] colors, string texture_resource, sensor_msgs/CompressedImage texture,"
    " visualization_msgs/UVCoordinate[] uv_coordinates, string text, string mesh_resource,"
    " visualization_msgs/MeshFile mesh_file, bool mesh_use_embedded_materials",
    "visualization_msgs/MarkerArray": "visualization_msgs/Marker[] markers",
    "diagnostic_msgs/KeyValue": "string key, string value",
    "diagnostic_msgs/DiagnosticStatus": "byte level, string name, string message, string hardware_id,"
    " diagnostic_msgs/KeyValue[] values",
    "diagnostic_msgs/DiagnosticArray": "std_msgs/Header header, diagnostic_msgs/DiagnosticStatus[] status",
}
"""Fields of each message, as in the files of ros2/common_interfaces."""


class Field(NamedTuple):
    """One field of a message type."""

    name: str
    element: str
    """A primitive type such as ``float64``, or a message type."""
    length: int | None
    """Length of an array; 0 for a sequence of any length; None for a single value."""
    most_items: int = 0
    """Greatest length of a bounded sequence; else 0."""
    most_letters: int = 0
    """Greatest length of a bounded string; else 0."""


class OwnType(str):
    """The name of a message type, together with its fields. It can be used like any key of :data:`DEFINITIONS`."""

    fields: tuple[Field, ...]

    def __new__(cls, name: str, fields: Sequence[Field]) -> OwnType:
        """Give a name such as ``uwb_msgs/Distance`` its fields."""
        made = super().__new__(cls, name)
        made.fields = tuple(fields)
        return made

    @cached_property
    def python_class(self) -> type[Any]:
        """See :func:`message_type`. The class is not cached by name, because types of the same name may differ."""
        return _make_class(self)


def is_message(element: str) -> bool:
    """Whether the type of a field is a message type, and not a primitive one."""
    return "/" in element


def fields(name: str) -> Sequence[Field]:
    """The fields of a message type such as ``geometry_msgs/Twist``, in their order on the wire."""
    return name.fields if isinstance(name, OwnType) else _known_fields(name)


@cache
def _known_fields(name: str) -> Sequence[Field]:
    found = []
    for definition in DEFINITIONS[name].split(","):
        kind, field = definition.split()
        element, bracket, length = kind.partition("[")
        found.append(Field(field, element, int(length[:-1] or 0) if bracket else None))
    return tuple(found)


def wire_name(name: str) -> str:
    """The name of a type in DDS and rmw_zenoh: ``geometry_msgs::msg::dds_::Twist_`` for ``geometry_msgs/Twist``."""
    package, _, short = name.partition("/")
    return f"{package}::msg::dds_::{short}_"


def ros_name(on_wire: str) -> str:
    """The inverse of :func:`wire_name`."""
    return on_wire.replace("::msg::dds_::", "/").removesuffix("_")


def message_type(name: str) -> type[Any]:
    """The dataclass of a message type. Where Cyclone DDS is installed, the class is also a type of that library."""
    return name.python_class if isinstance(name, OwnType) else _known_class(name)


@cache
def _known_class(name: str) -> type[Any]:
    return _make_class(name)


def _make_class(name: str) -> type[Any]:
    short = f"{name.partition('/')[2]}_"
    if find_spec("cyclonedds") is None:  # rmw_zenoh needs no DDS
        return make_dataclass(short, [field.name for field in fields(name)])
    from cyclonedds.idl import make_idl_struct

    made: type[Any] = make_idl_struct(short, wire_name(name), {field.name: _idl_type(field) for field in fields(name)})
    return made


def message(name: str, **values: Any) -> Any:
    """A message with these values, and zeros for the rest.

    Args:
        name: the message type, such as ``geometry_msgs/Twist``.
        values: the values of its fields. A field that is itself a message takes a mapping or that message.
    """
    return _filled(name, values)


def _filled(name: str, values: dict[str, Any]) -> Any:
    """As :func:`message`, but without keywords, because a field may be called ``name``."""
    filled = {field.name: _value(field.element, field.length, values.pop(field.name, None)) for field in fields(name)}
    return message_type(name)(**filled, **values)


def _idl_type(field: Field) -> Any:
    from cyclonedds.idl import types

    if is_message(field.element):
        inner = message_type(field.element)
    else:
        inner = {"bool": bool, "string": str, "byte": types.uint8}.get(field.element) or getattr(types, field.element)
    if field.length is None:
        return inner
    return types.array[inner, field.length] if field.length else types.sequence[inner]


def _value(element: str, length: int | None, value: Any) -> Any:
    if length is not None:
        items = [0] * length if value is None else value
        return [_value(element, None, item) for item in items] if is_message(element) else items
    if not is_message(element):
        return {"bool": False, "string": ""}.get(element, 0) if value is None else value
    return _filled(element, dict(value or {})) if value is None or isinstance(value, Mapping) else value
