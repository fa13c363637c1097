"""Messages of tf, made by hand."""

from agents.ros2.messages import message


def said(parent, child, translation=(0.0, 0.0, 0.0), rotation=(0.0, 0.0, 0.0, 1.0)):
    moved = {
        "translation": dict(zip("xyz", translation, strict=True)),
        "rotation": dict(zip("xyzw", rotation, strict=True)),
    }
    one = {"header": {"frame_id": parent}, "child_frame_id": child, "transform": moved}
    return message("tf2_msgs/TFMessage", transforms=[one])
